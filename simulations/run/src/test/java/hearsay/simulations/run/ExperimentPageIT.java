package hearsay.simulations.run;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.simulations.helpers.Browser;
import hearsay.simulations.run.realtime.WorldKind;
import hearsay.simulations.simulator.experiment.runner.Experiment;
import hearsay.simulations.simulator.experiment.runner.SeedRange;
import hearsay.simulations.simulator.experiment.runner.SeedRuns;
import hearsay.simulations.simulator.experiment.runner.Variant;
import hearsay.simulations.simulator.output.page.ReportOption;
import hearsay.simulations.simulator.run.RunResult;
import hearsay.simulations.simulator.run.scenario.Scenario;
import hearsay.simulations.simulator.run.syntax.ScenarioCatalogue;
import hearsay.tiers.ComputeOnly;
import java.io.PrintWriter;
import java.io.Writer;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.LongStream;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

@DisplayName("The page of an experiment in two worlds")
@ComputeOnly
class ExperimentPageIT {

    private static final Map<String, String> SETTINGS =
            Map.of("rate", "20", "down", "5s", "timeout", "2s");

    @Command
    private static final class ReportOptions {
        @Mixin private ReportOption report = new ReportOption();
    }

    /// Simulated runs with other seeds replace real processes, which would take minutes.
    @Test
    void shows_both_distributions_with_distance_and_verdict(@TempDir Path directory)
            throws Exception {
        Path file = directory.resolve("both.html");
        try (Browser browser = Browser.start()) {
            writeReport(file);
            browser.open(file.toUri());
            assertThat(browser.text("#answer .sentences"))
                    .startsWith("For the time to first write, virtual time is accurate to within");
            assertThat(browser.texts(".answers th"))
                    .containsExactly("virtual time", "Hearsay JVMs");
            assertThat(browser.text(".spread table"))
                    .contains("virtual time (20)", "Hearsay JVMs (12)", "distance", "(p ");
            browser.click(".worst button:last-child");
            browser.awaitText("#cluster .now", "7000 killed");
            assertThat(browser.currentUrl()).contains("on=jvms");
        }
    }

    private static void writeReport(Path file) throws Exception {
        Scenario scenario =
                ScenarioCatalogue.find("kill-master", new TreeMap<>(SETTINGS))
                        .withDuration(Duration.ofSeconds(18));
        var nullWriter = new PrintWriter(Writer.nullWriter());
        var virtualResults =
                new Experiment(List.of(Variant.of(scenario, SeedRange.of(1, 20)))).run().first();
        List<RunResult> jvmResults =
                LongStream.range(100, 112)
                        .mapToObj(seed -> SeedRuns.recorded(scenario, seed))
                        .toList();
        var options = new ReportOptions();
        new CommandLine(options).parseArgs("--report", file.toString());
        var page =
                new ExperimentPage(
                        options.report, scenario, "kill-master", SETTINGS, "hearsay run …");
        page.add(virtualResults);
        page.add(WorldKind.JVMS, jvmResults);
        page.addComparison(
                new WorldComparison(
                        List.of(
                                new WorldMetrics("virtual", virtualResults.metrics()),
                                new WorldMetrics(
                                        "jvms",
                                        jvmResults.stream().map(RunResult::metrics).toList()))));
        page.write(nullWriter);
    }
}
