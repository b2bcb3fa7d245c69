package hearsay.simulations.simulator.run;

import hearsay.simulations.simulator.answer.Verdict;
import hearsay.simulations.simulator.experiment.runner.SeedRuns;
import hearsay.simulations.simulator.output.report.AnswerText;
import hearsay.simulations.simulator.run.syntax.ScenarioCatalogue;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;

/// The outcome of a built-in scenario with seed 1. The tests of one JVM share these runs.
///
/// @param screen the answer as `sim` prints it
record BuiltInRun(String hash, int exitCode, String screen) {
    private static final Map<String, BuiltInRun> RUNS = new ConcurrentHashMap<>();

    static Stream<String> names() {
        return Stream.concat(
                ScenarioCatalogue.names().stream(), ScenarioCatalogue.knownBugNames().stream());
    }

    static BuiltInRun of(String name) {
        return RUNS.computeIfAbsent(name, BuiltInRun::run);
    }

    private static BuiltInRun run(String name) {
        var result = SeedRuns.of(ScenarioCatalogue.scenario(name), 1);
        return new BuiltInRun(
                result.hashText(),
                Verdict.of(result).exitCode(),
                ScenarioFixture.screenOf(AnswerText.of(result, false), result));
    }
}
