package hearsay.simulations.launcher.deployment.input;

import static java.nio.charset.StandardCharsets.UTF_8;

import hearsay.simulations.faults.text.TextFileReader;
import hearsay.simulations.launcher.deployment.Inventory;
import hearsay.simulations.launcher.deployment.Member;
import hearsay.simulations.launcher.deployment.Notice;
import hearsay.simulations.launcher.deployment.places.PlacesFile;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/// Sample inputs, and shorthands for reading them.
final class InputFixtures {

    static final String NODES =
            """
            %1$s 10.0.0.1:6379@16379 myself,master - 0 0 1 connected 0-5460
            %2$s 10.0.0.2:6379@16379 master - 0 1700000000000 2 connected 5461-10922
            %3$s 10.0.0.3:6379@16379 master - 0 1700000000000 3 connected 10923-16383
            %4$s 10.0.0.4:6379@16379 slave %1$s 0 1700000000000 1 connected
            %5$s 10.0.0.5:6379@16379 slave %2$s 0 1700000000000 2 connected
            %6$s 10.0.0.6:6379@16379 slave %3$s 0 1700000000000 3 connected
            """
                    .formatted(id('a'), id('b'), id('c'), id('d'), id('e'), id('f'));

    private InputFixtures() {}

    static String id(char digit) {
        return String.valueOf(digit).repeat(40);
    }

    static Inventory read(String text) {
        return InventoryReader.read(
                TextFileReader.decodePasted(text.getBytes(UTF_8), "input"),
                "input",
                Optional.empty());
    }

    static Inventory read(String text, String places) {
        return InventoryReader.read(
                text,
                "input",
                Optional.of(
                        PlacesFile.parse(
                                TextFileReader.decodePasted(places.getBytes(UTF_8), "places"),
                                "places")));
    }

    static List<Member> members(String text) {
        return read(text).deployments().getFirst().members();
    }

    /// Returns the notices that prevent the verdict "safe".
    static String doubts(Inventory inventory) {
        return inventory.notices().stream()
                .filter(notice ->
                        notice.kind() != Notice.Kind.WARNING
                                && notice.kind() != Notice.Kind.ASSUMPTION)
                .map(Notice::text)
                .collect(Collectors.joining("\n"));
    }
}
