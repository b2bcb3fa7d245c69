package hearsay.simulations.simulator.run;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.simulations.console.Terminal;
import hearsay.simulations.simulator.answer.OutcomeReport;
import hearsay.simulations.simulator.experiment.runner.SeedRuns;
import hearsay.simulations.simulator.judge.metric.MetricId;
import hearsay.simulations.simulator.output.report.AnswerText;
import hearsay.simulations.simulator.output.report.ViolationFormatter;
import hearsay.simulations.simulator.run.scenario.Scenario;
import hearsay.simulations.simulator.run.syntax.ScenarioFormatter;
import java.util.List;
import java.util.TreeMap;

/// Short forms for tests that write a scenario, run it and read its answer.
public final class ScenarioFixture {

    private ScenarioFixture() {}

    public static Scenario parse(String text) {
        return QuickScenario.read("about = test\n" + text, "test.conf", new TreeMap<>());
    }

    public static RunResult run(String text) {
        return SeedRuns.of(parse(text), 1);
    }

    public static String answer(RunResult result) {
        return String.join("\n", OutcomeReport.of(result));
    }

    public static double metric(MetricId id, RunResult result) {
        return id.require(result.metrics());
    }

    /// Returns the names of the invariants that are violated or undecided.
    public static List<String> failedInvariants(RunResult result) {
        return result.verdicts().stream()
                .filter(verdict -> verdict.isFailure())
                .map(verdict -> verdict.invariant().name())
                .toList();
    }

    static Scenario saveAndLoad(Scenario scenario) {
        return QuickScenario.read(ScenarioFormatter.of(scenario), "test.conf", new TreeMap<>());
    }

    /// Formats an answer in 100 columns, with the closing lines of `sim`.
    static String screenOf(AnswerText answer, RunResult result) {
        return answer.evidence(ViolationFormatter.formatBriefly(result))
                .origin(
                        result.scenario().name()
                                + ", seed 1, on "
                                + result.scenario().world().describeServers())
                .footer("hash")
                .footer("replay")
                .format(new Terminal(100, false));
    }

    static void assertFitsOnOneScreen(String screen) {
        assertThat(screen.lines())
                .as(screen)
                .hasSizeLessThanOrEqualTo(24)
                .allMatch(line -> line.length() <= 100);
    }
}
