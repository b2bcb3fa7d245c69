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

        assertThat(labels).containsKey("--parallel").doesNotContainKeys("--threads", "--at-once");
        labels.values().removeIf(kinds -> kinds.size() == 1);
        assertThat(labels.keySet()).as("%s", labels).isEqualTo(SEVERAL_FORMS);
    }

    private static void collectLabels(CommandLine command, Map<String, Set<String>> labels) {
        var spec = command.getCommandSpec();
        if (spec.usageMessage().hidden() || spec.name().equals("dev")) return;
        for (var option : spec.options())
            if (!option.hidden())
                labels.computeIfAbsent(option.longestName(), name -> new TreeSet<>())
                        .add(option.arity().max() == 0 ? "" : option.paramLabel());
        command.getSubcommands().values().forEach(subcommand -> collectLabels(subcommand, labels));
    }

    @ParameterizedTest
    @CsvSource({
        "sim calm --threads 3 --all, --parallel, 3",
        "experiment --at-once=3 calm, --parallel, 3",
        "experiment histories --at-once 3, --parallel, 3",
        "experiment kill-master --out runs.json, --out-file, runs.json",
        "fix --key node.key --tls, --cert-key, node.key",
        "replay 1 calm --from 5s, --since, 5s",
        "fault silence --user app, --client-user, app",
        "up --real=7001 --masters 3, --real-ports, 7001",
        "sim --strict calm, --strict, true",
        "sim calm --strict, --strict, true",
        "sim --strict=false calm, --strict, false",
        "clients --watch 12s ioredis, --recovery-timeout, 12s"
    })
    void a_released_flag_sets_the_current_one(String line, String flag, String value) {
        String[] arguments = line.split(" ", -1);
        var path = Launcher.commandLineFor(arguments).parseArgs(arguments).asCommandLineList();

        var parsed = path.getLast().getParseResult();
        assertThat(parsed.matchedOption(flag).stringValues()).containsExactly(value);
        assertThat(parsed.unmatched()).isEmpty();
    }
}
