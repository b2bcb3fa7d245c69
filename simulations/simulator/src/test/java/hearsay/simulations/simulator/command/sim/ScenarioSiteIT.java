package hearsay.simulations.simulator.command.sim;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.simulations.helpers.Browser;
import hearsay.simulations.simulator.experiment.runner.SeedRuns;
import hearsay.simulations.simulator.output.page.RunData;
import hearsay.simulations.simulator.output.report.CommandLineBuilder;
import hearsay.simulations.simulator.run.scenario.Scenario;
import hearsay.simulations.simulator.run.syntax.ScenarioCatalogue;
import hearsay.tiers.ComputeOnly;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.openqa.selenium.Keys;

@DisplayName("The page of a simulated run")
@ComputeOnly
class ScenarioSiteIT {

    @Test
    void injecting_fault_from_page_shows_both_runs() throws Exception {
        var settings = new TreeMap<>(Map.of("rate", "50", "down", "5s", "timeout", "2s"));
        Scenario scenario =
                ScenarioCatalogue.find("kill-master", settings)
                        .withDuration(Duration.ofSeconds(25));
        var command = new CommandLineBuilder("kill-master", settings, List.of());
        var run = new RunData(SeedRuns.recorded(scenario, 7), command.simCommand(7));
        try (Browser browser = Browser.start();
                var site = new ScenarioSite(run, command, Optional.of(0))) {
            browser.open(URI.create(site.address()));
            browser.select(".whatif select[aria-label='Fault']", "Pause");
            browser.clickText("7003");
            browser.click(".whatif .go");

            browser.awaitText("#pair h2", "pause = 7003, for = 5s");
            assertThat(browser.text("#comparison")).contains("original run", "hash ");
            assertThat(browser.text("#differences")).contains("failover");
            assertThat(browser.texts("#cluster .node .below")).contains("paused", "down");
            assertThat(browser.currentUrl()).contains("?branch=1");

            browser.clickText("Back to the original run");
            browser.awaitText("#cluster .now", "7000 killed");

            browser.open(URI.create(site.address() + "?branch=9"));
            assertThat(browser.text("body")).startsWith("There is no branch 9.");
        }
    }

    @Test
    void shows_error_for_invalid_fault() throws Exception {
        Scenario scenario =
                ScenarioCatalogue.scenario("kill-master").withDuration(Duration.ofSeconds(12));
        var command = new CommandLineBuilder("kill-master", new TreeMap<>(), List.of());
        var run = new RunData(SeedRuns.recorded(scenario, 7), command.simCommand(7));
        try (Browser browser = Browser.start();
                var site = new ScenarioSite(run, command, Optional.of(0))) {
            browser.open(URI.create(site.address()));
            browser.type(".whatif input[size='5']", " apples");
            browser.click(".whatif .go");
            browser.awaitText(".whatif .refused", "apples");
        }
    }

    @Test
    void console_asks_at_the_moment_of_the_page_and_offers_to_branch_a_write() throws Exception {
        Scenario scenario =
                ScenarioCatalogue.scenario("kill-master").withDuration(Duration.ofSeconds(16));
        var command = new CommandLineBuilder("kill-master", new TreeMap<>(), List.of());
        var run = new RunData(SeedRuns.recorded(scenario, 7), command.simCommand(7));

        try (Browser browser = Browser.start();
                var site = new ScenarioSite(run, command, Optional.of(0))) {
            browser.open(URI.create(site.address()));
            browser.clickText("7002");
            browser.type(".console input", "GET b" + Keys.ENTER);
            browser.awaitText(".console li", "7000 is down at this moment");
            assertThat(browser.text(".console li")).contains("10.000 s", "MOVED 3300");
            assertThat(browser.texts(".label.step")).containsExactly("1. MOVED", "2. no reply");

            browser.type(".console input", "ECHO <i>text</i>" + Keys.ENTER);
            browser.awaitText(".console li:first-child pre", "<i>text</i>");

            browser.type(".console input", "SET a \"x y\"" + Keys.ENTER);
            browser.clickText("Branch it");
            browser.awaitText("#pair h2", "send = 7002, command = \"SET a \\\"x y\\\"\"");
        }
    }
}
