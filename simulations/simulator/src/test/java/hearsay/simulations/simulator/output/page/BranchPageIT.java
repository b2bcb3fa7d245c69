package hearsay.simulations.simulator.output.page;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.simulations.helpers.Browser;
import hearsay.simulations.simulator.experiment.branch.Branch;
import hearsay.simulations.simulator.experiment.branch.BranchPoint;
import hearsay.simulations.simulator.experiment.runner.SeedRuns;
import hearsay.simulations.simulator.run.QuickScenario;
import hearsay.simulations.simulator.run.scenario.Scenario;
import hearsay.simulations.simulator.run.syntax.ScenarioCatalogue;
import hearsay.tiers.ComputeOnly;
import java.net.URI;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@DisplayName("The page that compares two histories of one seed")
@ComputeOnly
class BranchPageIT {

    private static final List<String> FAULTS = List.of("pause = 7001, for = 8s");

    private static final String SCALES_SCRIPT =
            """
            const [one, other] = [...document.querySelectorAll('.clients-of')]
                .map(run => [...run.querySelectorAll('.uplot')].slice(0, 2).map(chart => chart.ariaLabel).join());
            return one === other && /latency in ms, from 0.1 to \\d+/.test(one) || one + ' / ' + other;
            """;

    @Test
    void shows_both_runs_on_one_scale_and_offers_reproducible_scenario(@TempDir Path tempDir)
            throws Exception {
        try (Browser browser = Browser.start()) {
            Scenario scenario =
                    ScenarioCatalogue.find(
                            "kill-master",
                            new TreeMap<>(Map.of("rate", "50", "down", "5s", "timeout", "2s")));
            // The failover is over 20 s after the start.

            Branch branch =
                    Branch.of(
                            scenario, 7, List.of(new BranchPoint(Duration.ofSeconds(20), FAULTS)));
            Path file = tempDir.resolve("branch.html");
            new SavedPage(file).write(BranchData.of(branch, "./hearsay sim …", ""));
            browser.emulateScreen(1280, 800, 1);
            browser.open(URI.create(file.toUri().toString()));

            assertThat(browser.text("#comparison")).contains("until 20.000 s the same history");
            assertThat(browser.texts("#pair h2"))
                    .containsExactly("Original run", "With pause = 7001, for = 8s");
            assertThat(browser.texts("#pair .headline")).hasSize(2).doesNotHaveDuplicates();
            assertThat(browser.texts("#differences tr"))
                    .anyMatch(row -> row.startsWith("operations without answer"))
                    .allSatisfy(row -> assertThat(row.split("\t")).doesNotHaveDuplicates());
            assertThat(browser.executeScript(SCALES_SCRIPT)).isEqualTo("true");
            assertThat(lanesAreAligned(browser)).as("the lanes' positions").isEqualTo("true");

            String saved =
                    browser.executeScript("return document.querySelector('a[download]').href");
            String text =
                    URLDecoder.decode(
                            saved.substring(saved.indexOf(',') + 1).replace("+", "%2B"),
                            StandardCharsets.UTF_8);
            Scenario reparsed = QuickScenario.read(text, "what-if.conf", new TreeMap<>());
            assertThat(SeedRuns.of(reparsed, reparsed.seed().orElseThrow()).hash())
                    .isEqualTo(branch.changed().hash());
        }
    }

    /// Returns whether the lanes of both runs have the same time axis, and are visible without
    /// scrolling in either direction.
    private static String lanesAreAligned(Browser browser) {
        return browser.executeScript(
                """
                const [one, other] = [...document.querySelectorAll('#pair article')]
                    .map(article => article.querySelector('canvas').getBoundingClientRect());
                return one.left === other.left && one.right === other.right && other.bottom < innerHeight
                    && document.documentElement.scrollWidth <= innerWidth;
                """);
    }
}
