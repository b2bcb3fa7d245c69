package hearsay.simulations.simulator.output.page;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.tiers.ComputeOnly;
import java.io.IOException;
import java.nio.file.Files;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@DisplayName("The example report in the README")
@ComputeOnly
class ExampleReportIT {

    private static final String REGENERATE_HINT =
            "regenerate it with the command in CONTRIBUTING.md, under Documentation";

    @Test
    void checked_in_report_is_up_to_date() throws IOException {
        String page = ExampleReport.renderPage(ExampleReport.run());
        assertThat(Files.readString(ExampleReport.REPORT).equals(page))
                .as(REGENERATE_HINT)
                .isTrue();
    }

    @Test
    void checksums_match_report_and_screenshot() throws IOException {
        assertThat(Files.readString(ExampleReport.CHECKSUMS))
                .as(REGENERATE_HINT)
                .isEqualTo(ExampleReport.checksums());
    }
}
