package hearsay.simulations.simulator.output.page;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.simulations.helpers.Browser;
import hearsay.simulations.simulator.experiment.runner.SeedRuns;
import hearsay.simulations.simulator.run.RunResult;
import hearsay.simulations.simulator.run.scenario.Scenario;
import hearsay.simulations.simulator.run.syntax.ScenarioCatalogue;
import hearsay.simulations.simulator.run.syntax.ScenarioFile;
import hearsay.tiers.ComputeOnly;
import hearsay.tiers.Eventually;
import java.io.IOException;
import java.math.BigDecimal;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestInstance.Lifecycle;
import org.junit.jupiter.api.io.TempDir;
import org.openqa.selenium.Keys;

@DisplayName("A saved page, opened from disk in a browser")
@TestInstance(Lifecycle.PER_CLASS)
@ComputeOnly
class SavedPageIT {

    private static final String XSS_PAYLOAD =
            "<img src=x onerror=document.title='broken'></script>";

    private Path tempDir;
    private Browser browser;
    private Path reportFile;
    private RunResult result;

    @BeforeAll
    void runScenarioAndSavePage(@TempDir Path directory) throws IOException {
        tempDir = directory;
        browser = Browser.start();
        Scenario scenario =
                ScenarioCatalogue.find(
                                "kill-master",
                                new TreeMap<>(Map.of("rate", "50", "down", "5s", "timeout", "2s")))
                        .withDuration(Duration.ofSeconds(25));
        result = SeedRuns.recorded(scenario, 7);
        reportFile = tempDir.resolve("report.html");
        new SavedPage(reportFile)
                .write(new RunData(result, "./hearsay sim kill-master --seed 7 " + XSS_PAYLOAD));
    }

    @AfterAll
    void closeBrowser() {
        if (browser != null) browser.close();
    }

    private URI uriWith(String fragment) {
        return URI.create(reportFile.toUri() + fragment);
    }

    private long electedMillis() {
        return firstEventMillis("elected", result);
    }

    private static long firstEventMillis(String type, RunResult result) {
        return result.eventLog().entries().stream()
                .filter(entry -> entry.is(type))
                .map(entry -> result.clock().millis(entry.nanos()))
                .findFirst()
                .orElseThrow();
    }

    @Test
    void opens_with_summary_at_first_fault() {
        browser.open(uriWith(""));
        assertThat(browser.text("#answer h1")).isEqualTo("kill-master");
        assertThat(browser.text("#findings .findings"))
                .contains("refuses writes, because", "The timeline");
        assertThat(browser.text("#cluster .now")).contains("7000 killed");
        assertThat(browser.texts("#cluster .node .below")).contains("down");
    }

    @Test
    void arrow_keys_step_through_events() {
        browser.open(uriWith(""));
        browser.press(Keys.ARROW_RIGHT);
        browser.awaitText("#cluster .now", "suspects 7000");
        browser.press(Keys.ARROW_LEFT);
        browser.awaitText("#cluster .now", "7000 killed");
    }

    @Test
    void clicking_node_shows_its_view() {
        browser.open(uriWith("#t=%.3f".formatted((electedMillis() - 300) / 1000.0)));
        browser.clickText("7004");
        browser.awaitText("#cluster .whose", "The cluster as 7004 sees it");
        browser.awaitText("#cluster .node .below", "failed for");
        assertThat(browser.texts("#beliefs tr.eyes td.fail")).containsExactly("✕");
        browser.press(Keys.ESCAPE);
        browser.awaitText("#cluster .whose", "This is the actual state");
    }

    @Test
    void down_node_has_no_view_and_button_restores_actual_state() {
        browser.open(uriWith("#t=%.3f".formatted((electedMillis() - 300) / 1000.0)));
        browser.clickText("7000");
        browser.awaitText(
                "#cluster .whose", "7000 is down and has no view: this is the actual state");
        browser.clickText("7004");
        browser.awaitText("#cluster .whose", "The cluster as 7004 sees it");
        browser.clickText("Back to the actual state");
        browser.awaitText("#cluster .whose", "This is the actual state");
    }

    @Test
    void shows_countdown_to_suspicion_and_vote_request() {
        browser.open(
                uriWith(
                        "#t=%.3f"
                                .formatted((firstEventMillis("suspects", result) - 501) / 1000.0)));
        browser.awaitText("#cluster .waiting", "suspects 7000 in 50");
        browser.open(
                uriWith(
                        "#t=%.3f"
                                .formatted(
                                        (firstEventMillis("asks-for-votes", result) - 301)
                                                / 1000.0)));
        browser.awaitText("#cluster .waiting", "7003 asks for votes in 30");
    }

    @Test
    void rule_comparison_page_explains_bug_and_denied_vote() throws IOException {
        RunResult buggyRun = runKnownBug("redis");
        Path comparisonFile = tempDir.resolve("museum.html");
        new SavedPage(comparisonFile)
                .write(
                        RuleComparisonData.of(
                                new RuleComparisonData.Bug(
                                        "A vote is refused for good.", "https://…"),
                                new RuleComparisonData.RuleRun(
                                        buggyRun, "Redis 7.2 still", "Writes wait."),
                                new RuleComparisonData.RuleRun(
                                        runKnownBug("refusals-explained"), "Valkey", "They go on."),
                                Duration.ofSeconds(12),
                                "./hearsay sim museum/outdated-replica"));
        long refusedMillis = firstEventMillis("refuses-vote", buggyRun);
        browser.open(
                URI.create(
                        comparisonFile.toUri()
                                + "#t=%.3f".formatted((refusedMillis + 1) / 1000.0)));

        assertThat(browser.text("#comparison .sentences")).contains("A vote is refused for good.");
        assertThat(browser.texts("#pair h2"))
                .containsExactly("Valkey: fixed", "Redis 7.2 still: has the bug");
        assertThat(browser.text("#pair")).contains("Writes wait.", "They go on.");
        browser.awaitText("#cluster .says", "refuses its vote to 7003");
        browser.awaitText("#cluster p.tally", "refuses: it knows only epoch 1 of slot 0, not 7");
    }

    /// Runs the first 16 s of a known-bug scenario under the given rules, which includes the first
    /// vote.
    private static RunResult runKnownBug(String rules) {
        Scenario scenario =
                ScenarioCatalogue.find(
                        "museum/outdated-replica", new TreeMap<>(Map.of("rules", rules)));
        return SeedRuns.recorded(scenario.withDuration(Duration.ofSeconds(16)), 1);
    }

    @Test
    void url_fragment_selects_time_and_observer() {
        String moment = "#t=%.3f&eyes=7001".formatted((electedMillis() + 100) / 1000.0);
        browser.open(uriWith(moment));
        browser.awaitText("#cluster .whose", "The cluster as 7001 sees it");
        assertThat(browser.texts("#beliefs tr.eyes td.fail")).hasSize(1);
    }

    @Test
    void link_with_the_time_of_the_event_log_shows_that_event_at_that_time() {
        String printed = BigDecimal.valueOf(electedMillis(), 3).toPlainString();
        browser.open(uriWith("#t=" + printed));
        browser.awaitText("#transport output", printed + " s");
        browser.type("#events input", "has a majority of votes");
        browser.awaitText("#events .hint", "1 event");
        assertThat(browser.texts("#events .line time")).containsExactly(printed + " s");
        assertThat(browser.text("#cluster .now")).contains(printed + " s", "7003");
    }

    @Test
    void link_with_negative_times_shows_the_boot() {
        browser.open(uriWith("#t=-1.5&from=-2&to=3"));
        browser.awaitText("#transport output", "-1.500 s");
        assertThat(browser.executeScript("return document.getElementById('overview').title"))
                .startsWith("-2.0 s to 3.0 s");
    }

    @Test
    void filters_events_by_text() {
        browser.open(uriWith(""));
        browser.type("#events input", "suspects 7000");
        browser.awaitText("#events .hint", "5 events");
        assertThat(browser.texts("#events .line span"))
                .hasSize(5)
                .allMatch(line -> line.startsWith("suspects 7000"));
    }

    @Test
    void makes_no_network_requests_and_escapes_user_text() {
        browser.open(uriWith(""));
        assertThat(browser.text("#foot code")).endsWith(XSS_PAYLOAD);
        assertThat(browser.executeScript("return document.title"))
                .isEqualTo("kill-master – Hearsay");
        assertThat(browser.executeScript("return document.images.length")).isEqualTo("0");
        assertThat(
                        browser.executeScript(
                                "return performance.getEntriesByType('resource').filter(each =>"
                                        + " !each.name.startsWith('data:')).length"))
                .isEqualTo("0");
    }

    @Test
    void truncated_data_shows_regeneration_command() throws IOException {
        String page = Files.readString(reportFile);
        openModified(page.substring(0, page.length() - 20_000));
        browser.awaitText("#notice", "This file is incomplete");
        assertThat(browser.text("#notice")).contains("./hearsay sim kill-master --seed 7");
    }

    /// None of the page's scripts run in this case; the browser shows the static content.
    @Test
    void file_truncated_before_data_shows_incomplete_notice() throws IOException {
        String page = Files.readString(reportFile);
        for (String marker : List.of("</title>", "type=\"importmap\"", "<section id=\"events\"")) {
            openModified(page.substring(0, page.indexOf(marker)));
            browser.awaitText("body", "This file is incomplete");
        }
    }

    @Test
    void unsupported_format_version_shows_regeneration_command() throws IOException {
        openModified(Files.readString(reportFile).replace("{\"format\":1,", "{\"format\":0,"));
        browser.awaitText("#notice", "This page has data of format 0 (run), and can show format 1");
        assertThat(browser.text("#notice")).contains("./hearsay sim kill-master --seed 7");
    }

    private void openModified(String page) throws IOException {
        Path modifiedFile = tempDir.resolve("changed.html");
        Files.writeString(modifiedFile, page);
        browser.open(modifiedFile.toUri());
    }

    @Test
    void shows_worker_lanes_and_violated_guarantee() throws IOException {
        Path lockFile = tempDir.resolve("lock.html");
        Scenario scenario = ScenarioCatalogue.scenario("lock");
        new SavedPage(lockFile)
                .write(new RunData(SeedRuns.recorded(scenario, 1), "./hearsay sim lock"));
        browser.open(lockFile.toUri());
        assertThat(browser.text("#findings .findings p")).startsWith("Two workers held the lock");
        assertThat(
                        browser.executeScript(
                                "return document.querySelector('#workers').clientHeight > 100"))
                .isEqualTo("true");
        assertThat(browser.text("#events")).contains("worker 1 holds the lock stock");
    }

    @Test
    void lanes_show_loading_syncing_and_probes() throws IOException {
        String text =
                """
                about = test
                world {
                  masters = 1, redis-conf { appendonly = yes, repl-diskless-sync-delay = 0 }
                  data { size = 400mb, snapshot = 100mb, load = 100mb }
                  kubernetes { start-delay = 1s, readiness { check = synced, period = 1s } }
                }
                lasts = 26s, settles = 0s
                faults = [{ at = 1s, delete-pod = 7001 }]
                """;
        Scenario scenario = ScenarioFile.read(text, "test.conf", new TreeMap<>());
        Path file = tempDir.resolve("pod.html");
        new SavedPage(file).write(new RunData(SeedRuns.recorded(scenario, 1), ""));
        browser.open(file.toUri());
        browser.awaitText("#legend", "fails a probe");

        // The lanes are a canvas, so this records its labels during the redraw that scrolling
        // causes.
        browser.executeScript(
                """
                const draw = document.querySelector('#lanes').getContext('2d');
                const fillText = draw.fillText.bind(draw);
                window.labels = new Set();
                draw.fillText = (label, ...place) => { labels.add(label); fillText(label, ...place); };
                document.querySelector('#lanes-box').dispatchEvent(new Event('scroll'));
                """);

        // The role fits only after the sync, and the first duration only in a narrower window.
        browser.executeScript("location.hash = 'from=0&to=18'");

        Eventually.holds(() ->
                assertThat(browser.executeScript("return [...labels].join()"))
                        .contains(
                                "loading for 4.0 s",
                                "syncing for 9.",
                                "redis-1",
                                "replica of redis-0")
                        .doesNotContain("7000", "7001"));
        assertThat(browser.texts("#legend span"))
                .contains("syncing", "loading", "pod not ready")
                .doesNotContain("partitioned");
    }

    @Test
    void legend_explains_the_colours_of_lanes_and_shards() {
        browser.open(reportFile.toUri());
        browser.awaitText("#legend", "killed");

        assertThat(browser.texts("#legend span"))
                .contains(
                        "master (a colour for each shard)",
                        "replica",
                        "down",
                        "election message",
                        "clients served",
                        "outage")
                .doesNotContain("Sentinel", "TILT");
        assertThat(browser.texts("#loading")).isEmpty();
    }

    @Test
    void shows_loading_until_the_data_is_drawn() throws IOException {
        Path file = tempDir.resolve("not-started.html");
        Files.writeString(
                file, Files.readString(reportFile).replace("import \"hearsay/page\";", ""));

        browser.open(file.toUri());

        assertThat(browser.text("body").strip()).isEqualTo("Loading…");
    }

    @Test
    void groups_similar_nodes_into_expandable_lane() throws IOException {
        var settings = Map.of("masters", "31", "dead", "2", "rate", "20", "lasts", "8s");
        Scenario scenario = ScenarioCatalogue.find("mass-failure", new TreeMap<>(settings));
        Path largeFile = tempDir.resolve("many.html");
        new SavedPage(largeFile).write(new RunData(SeedRuns.recorded(scenario, 7), ""));
        browser.open(largeFile.toUri());
        String heightScript = "return document.querySelector('#lanes-box').scrollHeight";
        int collapsedHeight = Integer.parseInt(browser.executeScript(heightScript));
        assertThat(collapsedHeight).isLessThan(200);
        browser.executeScript(
                """
                const lanes = document.querySelector('#lanes');
                const { left, top } = lanes.getBoundingClientRect();
                const at = { clientX: left + 40, clientY: top + 40, button: 0, bubbles: true };
                lanes.dispatchEvent(new PointerEvent('pointerdown', at));
                return 'clicked';
                """);
        assertThat(Integer.parseInt(browser.executeScript(heightScript)))
                .isGreaterThan(collapsedHeight);
    }
}
