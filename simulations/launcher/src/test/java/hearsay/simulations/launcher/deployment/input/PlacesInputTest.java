package hearsay.simulations.launcher.deployment.input;

import static hearsay.simulations.launcher.deployment.input.InputFixtures.NODES;
import static hearsay.simulations.launcher.deployment.input.InputFixtures.doubts;
import static hearsay.simulations.launcher.deployment.input.InputFixtures.read;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import hearsay.simulations.launcher.deployment.Inventory;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

class PlacesInputTest {

    private static final String POD_HEADER =
            "NAME      READY   STATUS    RESTARTS      AGE   IP         NODE     NOMINATED NODE   READINESS GATES\n";
    private static final String POD_ROW =
            "redis-#   1/1     Running   2 (5h ago)    9d    10.0.0.#   node-#   <none>           <none>\n";
    private static final String ZONES =
            "NAME     STATUS   ROLES    AGE   VERSION   ZONE   REGION\n"
                    + rows("node-#   Ready    <none>   9d    v1.31.0   z#     eu\n");

    private static String rows(String template) {
        return IntStream.rangeClosed(1, 6)
                .mapToObj(i -> template.replace("#", "" + i))
                .collect(Collectors.joining());
    }

    static Stream<String> forms() {
        return Stream.of(
                rows("10.0.0.# node-# z#\n"),
                "Our production machines and their zones\n\n"
                        + rows("10.0.0.#:6379\tnode-#\t\tz#   // rack\r\n"),
                rows("\"10.0.0.#\",\"node-#\",\"z#\"\n"),
                "sep=;\nAddress;Machine;Zone;\n" + rows("10.0.0.#;node-#;z#;\n"),
                "Zone,Comment,Host,IP\n" + rows("z#,\"a, b\",node-#,10.0.0.#\n"),
                "| ip | node | az |\n|---|---|---|\n" + rows("| 10.0.0.# | node-# | z# |\n"),
                "10.0.0.* other elsewhere\n10.0.0.0/8 other elsewhere\n"
                        + rows("10.0.0.#:6379@16379 -> node-# z#\n"),
                "$ kubectl get pods -o wide\n"
                        + POD_HEADER
                        + rows(POD_ROW)
                        + "$ kubectl get nodes\n"
                        + ZONES,
                ZONES + "NAMESPACE   " + POD_HEADER + rows("shop        " + POD_ROW),
                (POD_HEADER + rows(POD_ROW) + ZONES).replaceAll(" +", " "),
                rows(POD_ROW) + ZONES,
                POD_HEADER
                        + rows(POD_ROW)
                        + "NAME   STATUS   LABELS\n"
                        + rows("node-#   Ready   a=b,topology.kubernetes.io/zone=z#,c=d\n"));
    }

    @ParameterizedTest
    @MethodSource("forms")
    void all_supported_formats_give_same_places(String places) {
        Inventory inventory = read(NODES, places);

        assertThat(inventory.deployments().getFirst().members())
                .extracting(member ->
                        member.place().machine() + " " + member.place().zone().orElse("") + "\n")
                .containsExactlyElementsOf(
                        rows("node-# z#\n").lines().map(line -> line + "\n").toList());
        assertThat(doubts(inventory)).isEmpty();
    }

    @Test
    void matches_host_names_to_pod_names() {
        String withHostnames =
                NODES.replaceAll("10.0.0.(\\d)", "redis-$1.redis.shop.svc.cluster.local");

        assertThat(
                        read(withHostnames, POD_HEADER + rows(POD_ROW))
                                .deployments()
                                .getFirst()
                                .machines())
                .containsKeys("node-1", "node-6");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    10.0.0.6 node-6 eu-west | 10.0.0.60 node-6 eu-west | has no place for 10.0.0.6:6379
                    node-6 eu-west          | node-6                   | has no zone for node-6
                    node-6 eu-west          | node-6 eu-wset           | may be one name with a typo
                    node-6 eu-west          | node-6 EU_west           | may be one name with a typo
                    node-6 eu-west          | Node-5 eu-west           | may be one name with a typo
                    node-6 eu-west          | node-5 us-east           | is in several zones
                    10.0.0.6 node-6         | 10.0.0.5 node-6          | different places
                    10.0.0.6 node-6 eu-west | node-5 Ready 9d eu-west  | could be a place
                    """)
    void mistake_in_places_file_raises_doubt(
            String original, String replacement, String expectedDoubt) {
        assertThat(
                        doubts(
                                read(
                                        NODES,
                                        rows("10.0.0.# node-# eu-west\n")
                                                .replace(original, replacement))))
                .contains(expectedDoubt);
    }

    @Test
    void rejects_unmatched_or_incomplete_places_file() {
        assertThatThrownBy(() -> read(NODES, "10.9.9.9 a b\n"))
                .hasMessageContaining("matches no member");
        assertThatThrownBy(() -> read(NODES, "10.0.0.1 a b\n\n10.0.0.2\n"))
                .hasMessageStartingWith("places, line 3: expected");
    }
}
