package hearsay.simulations.dev.benchmark;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@DisplayName("The metrics page")
class MetricsPageTest {

    private static final String PAGE =
            """
            # Benchmarks

            What others wrote here.

            ## Ranks

            | | hearsay |
            |---|---|
            | ZADD | 1.00 |

            ## Scripts

            | | hearsay |
            |---|---|
            | GET | 2.00 |
            """;

    @Test
    void replaces_existing_section_in_place() {
        assertThat(MetricsPage.replaceSection(PAGE, "Ranks", "## Ranks\n\nnew: $1\n"))
                .isEqualTo(
                        """
                        # Benchmarks

                        What others wrote here.

                        ## Ranks

                        new: $1

                        ## Scripts

                        | | hearsay |
                        |---|---|
                        | GET | 2.00 |
                        """);
    }

    @Test
    void replaces_last_section_without_duplicating_it() {
        assertThat(MetricsPage.replaceSection(PAGE, "Scripts", "## Scripts\n\nnew\n"))
                .endsWith("| ZADD | 1.00 |\n\n## Scripts\n\nnew\n");
    }

    @Test
    void appends_new_section() {
        assertThat(MetricsPage.replaceSection(PAGE, "Memory", "## Memory\n\nnew\n"))
                .isEqualTo(PAGE + "\n## Memory\n\nnew\n");
    }

    @Test
    void preserves_other_sections_with_crlf_line_endings() {
        var page = PAGE.replace("\n", "\r\n");
        var replaced = MetricsPage.replaceSection(page, "Ranks", "## Ranks\n\nnew\n");
        assertThat(replaced).contains("## Ranks\n\nnew\n\n## Scripts\r\n").doesNotContain("1.00");
    }
}
