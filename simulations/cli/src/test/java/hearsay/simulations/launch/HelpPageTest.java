package hearsay.simulations.launch;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.simulations.Launcher;
import java.util.List;
import java.util.Objects;
import java.util.regex.Pattern;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@DisplayName("hearsay --help")
class HelpPageTest {

    private static final Pattern COMMAND =
            Pattern.compile("(?m)^(?:[A-Z][a-z]+ +| {10})([a-z]+) +[A-Z]");

    private final String page = Launcher.commandLine().getUsageMessage();

    @Test
    void fits_on_one_screen() {
        List<String> lines = page.lines().toList();
        assertThat(lines).hasSizeLessThanOrEqualTo(40);
        assertThat(lines).allSatisfy(line -> assertThat(line).hasSizeLessThanOrEqualTo(100));
    }

    @Test
    void has_one_line_for_each_command() {
        var commands =
                Launcher.commandLine().getSubcommands().entrySet().stream()
                        .filter(each -> !each.getValue().getCommandSpec().usageMessage().hidden())
                        .map(each -> each.getValue().getCommandName())
                        .distinct()
                        .toList();
        assertThat(COMMAND.matcher(page).results().map(found -> found.group(1)))
                .containsExactlyInAnyOrderElementsOf(commands);
    }

    @Test
    void the_help_of_experiment_has_one_line_for_each_command() {
        var experiment =
                Objects.requireNonNull(Launcher.commandLine().getSubcommands().get("experiment"));
        var list =
                experiment
                        .getUsageMessage()
                        .lines()
                        .dropWhile(line -> !line.equals("Commands:"))
                        .skip(1)
                        .takeWhile(line -> !line.isEmpty());
        assertThat(list).hasSameSizeAs(experiment.getSubcommands().keySet());
    }

    @Test
    void each_experiment_has_the_option_help_though_it_has_a_version_of_its_own() {
        var experiment =
                Objects.requireNonNull(Launcher.commandLine().getSubcommands().get("experiment"));
        assertThat(experiment.getSubcommands().values())
                .isNotEmpty()
                .allSatisfy(each -> assertThat(each.getUsageMessage()).contains("--help"));
    }
}
