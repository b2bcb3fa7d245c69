package hearsay.simulations.simulator.command.sim;

import hearsay.simulations.console.Table;
import hearsay.simulations.helpers.Browser;
import hearsay.simulations.helpers.FrameCpuTime;
import hearsay.simulations.simulator.experiment.runner.SeedRuns;
import hearsay.simulations.simulator.output.page.RunData;
import hearsay.simulations.simulator.output.page.SavedPage;
import hearsay.simulations.simulator.output.report.CommandLineBuilder;
import hearsay.simulations.simulator.run.scenario.Scenario;
import hearsay.simulations.simulator.run.syntax.ScenarioCatalogue;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

/// A benchmark of the report page. It is not a test, and runs only on request:
///
/// ```
/// mvn test -pl simulations/simulator -am -Dtest=PageSpeed -Dsurefire.failIfNoSpecifiedTests=false
/// cat simulations/simulator/target/surefire-reports/*.PageSpeed-output.txt
/// ```
///
/// The measured pages are generated once, into `simulations/simulator/target/page-speed`.
@DisplayName("Page performance")
class PageSpeed {

    private static final Path OUTPUT_DIR = Path.of("target", "page-speed");
    private static final long SEED = 7;
    private static final int REPETITIONS = 7;
    private static final int STEPS = 300;

    /// A hundred nodes for an hour, with one crash every five minutes.
    private static final String LARGE_SCENARIO =
            """
            about = "A hundred nodes for an hour: every five minutes another one dies."
            world { masters = 50, replicas = 1, node-timeout = 5s }
            lasts = 1h
            workloads = [{ kind = counters, rate = 20 }]
            faults = [{ every = 5m, from = 1m, until = 56m, crash = any node, for = 1m }]
            invariants { linearizable = off }
            """;

    @BeforeAll
    static void createOutputDirectory() throws IOException {
        Files.createDirectories(OUTPUT_DIR);
    }

    /// Load time is wall-clock time until the first paint.
    @Test
    void measure_load_and_scrub_times() throws IOException {
        var table = new Table("page", "size", "opens in", "a frame: median", "p99", "longest");
        var slowest = new StringBuilder();
        try (Browser browser = Browser.start()) {
            for (Page page : List.of(smallPage(), largePage())) {
                URI fullRange = URI.create(page.file.toUri() + "#from=0&to=" + page.seconds);
                String loadTime = medianLoadMillis(fullRange, browser) + " ms";
                List<FrameCpuTime> scrubFrames = scrub("#lanes", browser);
                addRow(page.name + ", dragged over the lanes", page, loadTime, scrubFrames, table);
                browser.open(page.file.toUri());
                List<FrameCpuTime> panFrames = scrub("#overview", browser);
                addRow(page.name + ", its window moved", page, "", panFrames, table);
                slowest.append(formatLongestFrames(scrubFrames))
                        .append('\n')
                        .append(formatLongestFrames(panFrames))
                        .append('\n');
            }
        }
        System.out.println(table);
        System.out.println("The longest frames:\n" + slowest);
    }

    /// Measures the time from the click until both runs are displayed, after the warm-up that
    /// happens while a user views the page.
    @Test
    void measure_branch_latency() throws Exception {
        var table = new Table("branch of kill-master at", "both are seen after");
        Scenario scenario = ScenarioCatalogue.scenario("kill-master");
        var command = new CommandLineBuilder("kill-master", new TreeMap<>(), List.of());
        var run = new RunData(SeedRuns.recorded(scenario, SEED), command.simCommand(SEED));
        try (var site = new ScenarioSite(run, command, Optional.of(0));
                Browser browser = Browser.start()) {
            site.warmUp().join();
            for (int seconds : new int[] {0, 8, 12, 22, 37, 52}) {
                browser.open(URI.create(site.address() + "#t=" + seconds));
                browser.executeScript(
                        "sessionStorage.clicked = performance.timeOrigin + performance.now();"
                                + "document.querySelector('.whatif .go').click()");
                browser.awaitText("#comparison", "the same history");
                String millis =
                        browser.executeScript(
                                "return Math.round(performance.timeOrigin - sessionStorage.clicked + "
                                        + FIRST_PAINT
                                        + ")");
                table.addRow(seconds + " s", millis + " ms");
            }
        }
        System.out.println(table);
    }

    /// JavaScript expression for the time of the first paint, in milliseconds since the page began
    /// to load.
    private static final String FIRST_PAINT =
            "Math.max(performance.getEntriesByType('navigation')[0].loadEventEnd,"
                    + " performance.getEntriesByName('first-contentful-paint')[0]?.startTime ?? 0)";

    private record Page(String name, Path file, int seconds) {}

    private static Page smallPage() throws IOException {
        return new Page(
                "90 s, 6 nodes",
                savePage("small.html", ScenarioCatalogue.scenario("kill-master")),
                90);
    }

    private static Page largePage() throws IOException {
        Path scenario = OUTPUT_DIR.resolve("large.conf");
        Files.writeString(scenario, LARGE_SCENARIO);
        return new Page(
                "1 h, 100 nodes",
                savePage(
                        "large.html", ScenarioCatalogue.find(scenario.toString(), new TreeMap<>())),
                3600);
    }

    private static Path savePage(String name, Scenario scenario) throws IOException {
        Path file = OUTPUT_DIR.resolve(name);
        if (!Files.exists(file))
            new SavedPage(file).write(new RunData(SeedRuns.recorded(scenario, SEED), ""));
        return file;
    }

    /// Returns the median load time in milliseconds.
    private static int medianLoadMillis(URI page, Browser browser) {
        return IntStream.range(0, REPETITIONS)
                .map(_ -> {
                    browser.open(page);
                    return Integer.parseInt(
                            browser.executeScript("return Math.round(" + FIRST_PAINT + ")"));
                })
                .sorted()
                .toArray()[REPETITIONS / 2];
    }

    /// Drags forwards and back, at two speeds.
    private static List<FrameCpuTime> scrub(String css, Browser browser) {
        List<FrameCpuTime> frames = new ArrayList<>(browser.drag(css, 0.2, 0.9, STEPS));
        frames.addAll(browser.drag(css, 0.9, 0.3, STEPS / 4));
        return frames;
    }

    private static void addRow(
            String name, Page page, String loadTime, List<FrameCpuTime> frames, Table table)
            throws IOException {
        List<FrameCpuTime> sorted = sorted(frames);
        table.addRow(
                name,
                String.format(Locale.ROOT, "%.1f MB", Files.size(page.file) / 1e6),
                loadTime,
                millis(sorted, 50),
                millis(sorted, 99),
                millis(sorted, 100));
    }

    private static List<FrameCpuTime> sorted(List<FrameCpuTime> frames) {
        return frames.stream()
                .sorted(Comparator.comparingDouble(FrameCpuTime::totalMillis))
                .toList();
    }

    private static String formatLongestFrames(List<FrameCpuTime> frames) {
        return sorted(frames).reversed().stream()
                .limit(3)
                .map(FrameCpuTime::toString)
                .toList()
                .toString();
    }

    private static String millis(List<FrameCpuTime> sorted, int percent) {
        int rank = (int) Math.ceil(percent / 100.0 * sorted.size());
        return String.format(
                Locale.ROOT, "%.1f ms", sorted.get(Math.max(1, rank) - 1).totalMillis());
    }
}
