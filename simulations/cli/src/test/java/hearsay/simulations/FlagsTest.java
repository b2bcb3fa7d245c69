package hearsay.simulations;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import picocli.CommandLine;

class FlagsTest {

    /// Flags with one meaning whose values differ by command: where it runs, the file or directory
    /// for its scenarios, and one or several versions.
    private static final Set<String> SEVERAL_FORMS = Set.of("--on", "--save", "--version");

    @Test
    void a_flag_takes_the_same_kind_of_value_in_every_command_for_users() {
        var labels = new TreeMap<String, Set<String>>();
        Launcher.commandLine()
                .getSubcommands()
                .values()
                .forEach(command -> collectLabels(command, labels));

        assertThat(labels).containsKey("--parallel");
        labels.values().removeIf(kinds -> kinds.size() == 1);
        assertThat(labels.keySet()).as("%s", labels).isEqualTo(SEVERAL_FORMS);
    }

    private static void collectLabels(CommandLine command, Map<String, Set<String>> labels) {
        var spec = command.getCommandSpec();
        if (spec.usageMessage().hidden()) return;
        for (var option : spec.options())
            if (!option.hidden())
                labels.computeIfAbsent(option.longestName(), _ -> new TreeSet<>())
                        .add(option.arity().max() == 0 ? "" : option.paramLabel());
        command.getSubcommands().values().forEach(subcommand -> collectLabels(subcommand, labels));
    }

    @ParameterizedTest
    @CsvSource({
        "sim --strict calm, --strict, true",
        "sim calm --strict, --strict, true",
        "sim --strict=false calm, --strict, false"
    })
    void a_flag_with_an_optional_value_does_not_take_the_next_word(
            String line, String flag, String value) {
        String[] arguments = line.split(" ", -1);
        var path = Launcher.commandLineFor(arguments).parseArgs(arguments).asCommandLineList();

        var parsed = path.getLast().getParseResult();
        assertThat(parsed.matchedOption(flag).stringValues()).containsExactly(value);
        assertThat(parsed.unmatched()).isEmpty();
    }
}
