package hearsay.simulations.simulator.experiment.runner;

import hearsay.simulations.simulator.run.RunResult;
import hearsay.simulations.simulator.run.scenario.Scenario;
import hearsay.simulations.simulator.run.scenario.Schedule;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.LongFunction;
import java.util.stream.Collectors;

/// One scenario of an [Experiment], with its seeds and the place where they run.
///
/// @param settings distinguish it from the other variants; empty if there are none
public record Variant(
        Map<String, String> settings, Scenario scenario, SeedRange seeds, Executor executor) {

    public sealed interface Executor {}

    /// Simulates on the cores of this machine. An exception ends the experiment.
    public record Local(LongFunction<SeedResult> simulation) implements Executor {}

    /// @param runtime identifies the runtime with its options and programs; "" for virtual time
    public record External(String runtime, SeedRunner runner) implements Executor {}

    public static Variant of(Scenario scenario, SeedRange seeds) {
        scenario.schedule().requireOneCase();
        scenario.world().requireApplicableRules();
        Scenario judged = scenario.withCriteria(scenario.criteria().withRequestedStrictness());
        var runner = new LocalSeedRunner(seed -> SeedRuns.of(scenario, seed));
        return new Variant(Map.of(), judged, seeds, new Local(runner::runSeed));
    }

    public Variant withSettings(Map<String, String> newSettings) {
        return new Variant(newSettings, scenario, seeds, executor);
    }

    /// For callers that need more of a run than its summary. Several threads call the function at
    /// once.
    public Variant simulatedBy(LongFunction<SeedResult> simulation) {
        return new Variant(settings, scenario, seeds, new Local(simulation));
    }

    public Variant runBy(String runtime, SeedRunner runner) {
        return new Variant(settings, scenario, seeds, new External(runtime, runner));
    }

    String runtime() {
        return executor instanceof External external ? external.runtime : "";
    }

    public boolean isInVirtualTime() {
        return runtime().isEmpty();
    }

    /// Repeats one of its simulated runs, with all that a page shows.
    public RunResult replay(long seed) {
        return SeedRuns.recorded(scenario, seed);
    }

    /// Returns the case of an `each` target that it tries; "" if the scenario has none.
    public String eachCase() {
        return scenario.parameters().containsKey(Schedule.EACH)
                ? ""
                : settings.getOrDefault(Schedule.EACH, "");
    }

    /// Returns the settings that the user can choose, which are all but the [#eachCase].
    public Map<String, String> choice() {
        Map<String, String> chosen = new LinkedHashMap<>(settings);
        if (!eachCase().isEmpty()) chosen.remove(Schedule.EACH);
        return Collections.unmodifiableMap(chosen);
    }

    /// Returns the settings as in `timeout=1s replicas=2`.
    public String label() {
        return settings.entrySet().stream().map(Object::toString).collect(Collectors.joining(" "));
    }
}
