package hearsay.simulations.simulator.command.sim;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.simulations.console.statistics.Distribution;
import hearsay.simulations.helpers.Browser;
import hearsay.simulations.simulator.experiment.runner.Experiment;
import hearsay.simulations.simulator.experiment.runner.SeedRange;
import hearsay.simulations.simulator.experiment.runner.SeedResult;
import hearsay.simulations.simulator.experiment.runner.Variant;
import hearsay.simulations.simulator.experiment.runner.VariantResults;
import hearsay.simulations.simulator.judge.metric.MetricId;
import hearsay.simulations.simulator.judge.metric.Unit;
import hearsay.simulations.simulator.output.page.ManyRunsData;
import hearsay.simulations.simulator.output.page.SavedPage;
import hearsay.simulations.simulator.output.report.CommandLineBuilder;
import hearsay.simulations.simulator.output.report.MetricTable;
import hearsay.simulations.simulator.output.report.SeedsPage;
import hearsay.simulations.simulator.run.scenario.Scenario;
import hearsay.simulations.simulator.run.syntax.ScenarioCatalogue;
import hearsay.tiers.ComputeOnly;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.Writer;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestInstance.Lifecycle;
import org.junit.jupiter.api.io.TempDir;
import org.openqa.selenium.Keys;
import picocli.CommandLine;

@DisplayName("The page for many seeds")
@TestInstance(Lifecycle.PER_CLASS)
@ComputeOnly
class SeedsPageIT {

    private static final int SEED_COUNT = 30;
    private static final Map<String, String> SETTINGS =
            Map.of("rate", "20", "down", "5s", "timeout", "2s");

    private Scenario scenario;
    private Browser browser;
    private List<SeedResult> summaries;
    private VariantResults results;
    private Path pageFile;

    @BeforeAll
    void runCampaignAndSavePage(@TempDir Path tempDir) throws Exception {
        browser = Browser.start();
        scenario =
                ScenarioCatalogue.find("kill-master", new TreeMap<>(SETTINGS))
                        .withDuration(Duration.ofSeconds(18));
        results =
                new Experiment(List.of(Variant.of(scenario, SeedRange.of(1, SEED_COUNT))))
                        .run()
                        .first();
        summaries = results.runs();
        var seeds = new SeedsPage(results, command());
        ManyRunsData page = seeds.toPage();
        seeds.embedWorstRuns(page);
        pageFile = tempDir.resolve("seeds.html");
        new SavedPage(pageFile).write(page);
    }

    @AfterAll
    void closeBrowser() {
        if (browser != null) browser.close();
    }

    private static CommandLineBuilder command() {
        return new CommandLineBuilder("kill-master", new TreeMap<>(SETTINGS), List.of());
    }

    private Distribution failovers() {
        return Objects.requireNonNull(
                new MetricTable(summaries).varyingMetrics().get(MetricId.FAILOVER));
    }

    private long worstSeed() {
        return failovers().sorted().getLast().seed();
    }

    @Test
    void shows_summary_and_reference_values() {
        browser.open(pageFile.toUri());
        assertThat(browser.text("#findings")).contains("refuses writes for", "at worst");
        assertThat(browser.texts(".spread h2")).startsWith("failover", "time to first write");
        assertThat(browser.text(".spread .known")).startsWith("2.5 s to 5.0 s: what the times in");
    }

    @Test
    void point_of_a_sweep_opens_its_worst_run(@TempDir Path directory) {
        Path file = directory.resolve("sweep.html");
        new CommandLine(new SimCommand())
                .setOut(new PrintWriter(Writer.nullWriter()))
                .execute(
                        "kill-master",
                        "--set=rate=20",
                        "--sweep=timeout=1s,2s",
                        "--seeds=77..77",
                        "--report=" + file);
        browser.open(file.toUri());

        browser.clickText("seed 77");
        browser.awaitText("#cluster .now", "7000 killed");
        browser.clickText("all settings");
        browser.awaitText(".sweep h2", "outage");
    }

    @Test
    void warning_follows_the_findings_as_text_and_without_a_scroll_bar(@TempDir Path directory)
            throws IOException {
        String text =
                """
                world { masters = 1, redis-conf.tcp-keepalive = 5 }, limits = ["worst outage < 1s"]
                faults = [{ at = 1s, send = 7001, command = "FLUSHALL <b>now</b>" }]
                """;
        for (String mode :
                List.of("--seed=1", "--seeds=2", "--sweep=maxclients=500,600 --seeds=1")) {
            openPageOf(directory, text, mode);

            assertThat(String.join("\n", browser.texts(".overall")))
                    .containsSubsequence(
                            "UNDECIDED:",
                            "<b>now</b>",
                            "worst outage < 1s",
                            "met",
                            "Warning (ignored-directive)");
            assertThat(
                            browser.executeScript(
                                    "return [...document.querySelectorAll('#answer *')].every(each => getComputedStyle(each).overflowY === 'visible')"))
                    .isEqualTo("true");
        }
    }

    @Test
    void memory_is_plotted_first_with_its_limit(@TempDir Path directory) throws IOException {
        String text =
                "world { masters = 1, memory = 4gb, data.size = 2gb }, limits = [\"worst outage < 1s\"]";

        openPageOf(directory, text, "--sweep=world.memory=3gb,4gb --seeds=1");
        assertThat(browser.text(".decision")).contains("2.0 GB of 3.0 GB");
        assertThat(browser.text(".sweep"))
                .startsWith("peak memory")
                .contains("limit: 3.0 GB", "limit: 4.0 GB");
        openPageOf(directory, text, "--seeds=2");
        assertThat(browser.text(".spread h2")).contains("peak memory", "limit: 4.0 GB");
        openPageOf(directory, text, "--seed=1");
        assertThat(browser.text("#question")).contains("in GB", "limit");
    }

    @Test
    void outage_without_an_end_is_not_plotted_below_its_limit(@TempDir Path directory)
            throws IOException {
        openPageOf(
                directory,
                "world { masters = 1 }, faults = [{ at = 1s, crash = 7000 }], limits = [\"worst outage < 1m\"]",
                "--seeds=2");

        assertThat(browser.texts(".spread td")).startsWith("never", "never", "never");
    }

    @Test
    void numbers_have_the_format_of_the_terminal() {
        browser.open(pageFile.toUri());
        List<Double> values = List.of(0.0, 0.26, 3.0, 12.34, 99.97, 999.7, 4350.0, 26115.6);
        for (Unit unit : Unit.values())
            assertThat(
                            browser.executeScript(
                                    "return import('hearsay/answer').then(({ amount }) => %s.map(number => amount({ number, unit: '%s' })).join('|'))"
                                            .formatted(values, unit.symbol())))
                    .isEqualTo(String.join("|", values.stream().map(unit::format).toList()));
    }

    private void openPageOf(Path directory, String text, String options) throws IOException {
        Path file =
                Files.writeString(
                        directory.resolve("test.conf"),
                        "about = test, lasts = 4s, settles = 3s, workloads = [{ kind = sets, rate = 20 }]\n"
                                + text);
        Path page = Files.createTempFile(directory, "page", ".html");
        new CommandLine(new SimCommand())
                .setOut(new PrintWriter(Writer.nullWriter()))
                .execute(
                        Stream.concat(
                                        Stream.of(file.toString(), "--report=" + page),
                                        Stream.of(options.split(" ")))
                                .toArray(String[]::new));
        browser.open(page.toUri());
    }

    @Test
    void opens_worst_seed_and_navigates_back() {
        browser.open(pageFile.toUri());
        browser.clickText("seed " + worstSeed());
        browser.awaitText("#cluster .now", "7000 killed");
        assertThat(browser.text("#answer .title")).contains("seed " + worstSeed());
        browser.clickText("all 30 runs");
        browser.awaitText(".spread h2", "failover");
    }

    /// Clicks the point of that seed on the first metric's curve.
    private void clickOnCurve(long seed) {
        List<Distribution.Point> sorted = failovers().sorted();
        int rank = 0;
        while (sorted.get(rank).seed() != seed) rank++;
        double quantile = (rank + 1.0) / sorted.size();
        double low = Math.min(2500, sorted.getFirst().value());
        double high = Math.max(5000, sorted.getLast().value());
        double margin = 0.04 * (high - low);
        double xFraction = (sorted.get(rank).value() - low + margin) / (high - low + 2 * margin);
        browser.clickWithin(".spread .u-over", xFraction, 1 - quantile / 1.03);
    }

    /// A click snaps to a nearby embedded run, so the test picks the seed furthest from any.
    @Test
    void clicking_non_embedded_seed_shows_replay_command() {
        browser.open(pageFile.toUri());
        String embeddedRuns =
                browser.executeScript(
                        "return Object.keys(JSON.parse(document.getElementById('data').textContent).runs).join()");
        List<Distribution.Point> sorted = failovers().sorted();
        long farthestSeed =
                sorted.stream()
                        .filter(sample -> !isEmbedded(embeddedRuns, sample))
                        .max(
                                Comparator.comparingDouble(sample ->
                                        sorted.stream()
                                                .filter(other -> isEmbedded(embeddedRuns, other))
                                                .mapToDouble(other ->
                                                        Math.abs(other.value() - sample.value()))
                                                .min()
                                                .orElse(0)))
                        .orElseThrow()
                        .seed();
        clickOnCurve(farthestSeed);
        browser.awaitText(
                ".chosen",
                "sim kill-master --set down=5s --set rate=20 --set timeout=2s --watch --seed "
                        + farthestSeed);
        browser.press(Keys.ESCAPE);
        assertThat(browser.executeScript("return document.querySelector('.chosen').hidden"))
                .isEqualTo("true");
    }

    private static boolean isEmbedded(String embeddedRuns, Distribution.Point sample) {
        return List.of(embeddedRuns.split(",", -1)).contains("virtual " + sample.seed());
    }

    @Test
    void served_page_reruns_selected_seed() throws Exception {
        ManyRunsData page = new SeedsPage(results, command()).toPage();
        try (var site = new SeedsSite(results, page, command(), Optional.of(0))) {
            browser.open(URI.create(site.address()));
            browser.clickText("seed " + worstSeed());
            browser.awaitText("#cluster .now", "7000 killed");
            assertThat(browser.texts(".whatif .go")).containsExactly("Run it");
        }
    }

    @Test
    void page_for_thousand_seeds_stays_under_five_megabytes() throws Exception {
        // The file already contains the embedded runs; each further seed adds only its metrics.
        String metrics = new SeedsPage(results, command()).toPage().json();
        assertThat(Files.size(pageFile) + 1000.0 / SEED_COUNT * metrics.length())
                .isLessThan(5_000_000);
    }
}
