package hearsay.simulations;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.simulations.evidence.Checkout;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;

/// Checks the table from which the `hearsay` script takes the JVM options of a command.
class CommandOptionsTest {

    private static final Path OPTIONS = Checkout.ROOT.resolve("simulations/cli/src/main/options");
    private static final Path DEV_OPTIONS =
            Checkout.ROOT.resolve("simulations/dev/src/main/options");

    @Test
    void every_command_has_chosen_its_jvm_options() throws IOException {
        List<String> patterns = rows().stream().map(row -> row[1]).toList();

        assertThat(commandNames())
                .contains("check protocol", "dev measure")
                .allMatch(name -> patterns.contains(name + " *"), "has a line in options/commands");
    }

    @Test
    void every_option_file_in_the_table_exists() throws IOException {
        for (String[] row : rows())
            for (String file : row[0].split(",", -1))
                assertThat(pathOf(file + ".options")).exists();
    }

    private static Path pathOf(String file) {
        return file.startsWith("dev/")
                ? DEV_OPTIONS.resolve(file.substring("dev/".length()))
                : OPTIONS.resolve(file);
    }

    /// Returns all commands and their aliases. Those of a group count one by one.
    private static Set<String> commandNames() {
        Set<String> names = new TreeSet<>();
        for (var command : AllCommands.commandLine().getSubcommands().entrySet()) {
            String name = command.getKey();
            Set<String> children = command.getValue().getSubcommands().keySet();
            switch (name) {
                case "node", "sentinel" -> {}
                case "cluster", "check", "dev" ->
                        children.forEach(child -> names.add(name + " " + child));
                default -> names.add(name);
            }
        }
        return names;
    }

    private static List<String[]> rows() throws IOException {
        var lines = new ArrayList<>(Files.readAllLines(pathOf("commands")));
        lines.addAll(Files.readAllLines(pathOf("dev/commands")));
        return lines.stream()
                .filter(line -> !line.isEmpty() && !line.startsWith("#"))
                .map(line -> line.split(" +", 2))
                .toList();
    }
}
