package hearsay.simulations.review.trial;

import hearsay.simulations.simulator.run.RunPlan;
import hearsay.simulations.simulator.run.ScenarioRun;
import hearsay.simulations.simulator.run.scenario.Scenario;
import hearsay.simulations.simulator.run.syntax.RealServers;
import hearsay.simulations.simulator.run.syntax.ScenarioFile;
import hearsay.simulations.simulator.world.World;
import hearsay.simulations.simulator.world.binary.ServerException;
import hearsay.simulations.simulator.world.binary.ServerProgram;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;

/// The scenario of one trial. `hearsay sim` replays its text with the same events.
///
/// @param name suitable as a file name
/// @param servers the arguments of `--server`; none for the model
public record TrialScenario(String name, String text, List<Optional<ServerProgram>> servers) {

    public Scenario parse() {
        return RealServers.apply(ScenarioFile.read(text, name + ".conf", new TreeMap<>()), servers);
    }

    /// Runs the scenario for as long as the observer advances its world.
    ///
    /// @throws ServerException if a real server crashes, even if the others make up for it
    public <T> T observe(Function<World, T> observer) {
        Scenario scenario = parse();
        return ScenarioRun.start(
                RunPlan.of(scenario.with(List.<String>of()), scenario.seed().orElseThrow()),
                run -> {
                    var world = run.takeOver();
                    T result = observer.apply(world);
                    for (var entry : world.eventLog().entries())
                        if (entry.isServerCrash())
                            throw new ServerException(
                                    "In the trial %s, on %s %s"
                                            .formatted(name, entry.source(), entry.text()));
                    return result;
                });
    }
}
