package hearsay.simulations.simulator.output.page;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

@DisplayName("The --report option")
class ReportOptionTest {

    @Command
    private static final class TestCommand {
        @Parameters(arity = "0..1")
        private String scenario = "";

        @Mixin private ReportOption report = new ReportOption();
    }

    private static TestCommand parse(String... args) {
        var command = new TestCommand();
        new CommandLine(command).parseArgs(args);
        return command;
    }

    @Test
    void file_name_is_optional_in_any_position() {
        assertThat(parse("kill-master", "--report").report.toArgs()).containsExactly("--report");
        TestCommand optionFirst = parse("--report", "kill-master");
        assertThat(optionFirst.scenario).isEqualTo("kill-master");
        assertThat(optionFirst.report.toArgs()).containsExactly("--report");
        assertThat(parse("--report", "own.conf").scenario).isEqualTo("own.conf");
    }

    @Test
    void requires_html_extension() {
        assertThat(parse("--report", "a.html", "kill-master").report.toArgs())
                .containsExactly("--report", "a.html");
        assertThat(parse("kill-master", "--report=a.html").report.validationError()).isEmpty();
        assertThat(parse("kill-master", "--report", "a").report.validationError())
                .isEqualTo("--report must end in .html, as in a.html");
    }

    @Test
    void report_is_off_by_default() {
        assertThat(parse("kill-master").report.isRequested()).isFalse();
    }
}
