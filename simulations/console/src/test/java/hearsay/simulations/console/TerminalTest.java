package hearsay.simulations.console;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class TerminalTest {

    private static final Terminal NARROW = new Terminal(20, false);

    @Test
    void a_number_stays_with_its_unit() {
        assertThat(NARROW.wrap("The outage lasts 4.2 s in all."))
                .isEqualTo("The outage lasts\n  4.2 s in all.\n");
    }

    @Test
    void a_command_stays_on_one_line() {
        String line = "replay: hearsay replay 7 kill-master --set 'buffer=2gb 0 0'\n";
        assertThat(NARROW.wrap(line)).isEqualTo(line);
    }

    @Test
    void a_pipe_has_no_colour_and_is_wrapped_only_on_request() {
        assertThat(Terminal.detect(Optional.empty(), Map.of())).isEqualTo(Terminal.NONE);
        assertThat(Terminal.detect(Optional.empty(), Map.of("COLUMNS", "72")))
                .isEqualTo(new Terminal(72, false));
    }

    @Test
    void a_screen_has_colour_unless_the_environment_forbids_it() {
        var screen = Optional.of("80");
        assertThat(Terminal.detect(screen, Map.of("NO_COLOR", "", "COLUMNS", "x")))
                .isEqualTo(new Terminal(80, true));
        assertThat(Terminal.detect(screen, Map.of("NO_COLOR", "1")).hasColour()).isFalse();
        assertThat(Terminal.detect(screen, Map.of("TERM", "dumb")).hasColour()).isFalse();
    }

    @Test
    void a_wide_table_wraps_its_headings_before_its_rows() {
        var table = new Table("n", "result", "worst lost writes");
        table.addRow("1", "meets all limits", "0");
        table.addRow("2", "meets all limits", "0");

        assertThat(table.format(31).lines())
                .containsExactly(
                        "n  result            worst lost",
                        "                     writes",
                        "1  meets all limits  0",
                        "2  meets all limits  0");
    }
}
