package hearsay.simulations.virtual;

import hearsay.simulations.console.CommandFailedException;
import hearsay.simulations.simulator.command.specification.ProtocolTest;
import hearsay.simulations.syntax.InvalidScenarioException;
import hearsay.simulations.testkit.hosting.Experiments;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/// The test kit's way to the simulator's experiments. The kit finds this class by its name.
public final class VirtualExperiments implements Experiments {

    @Override
    public Experiments.Plan locate(Experiments.Plan plan) throws IOException {
        return new Experiments.Plan(
                ScenarioResources.locate(plan.scenario(), plan.isProtocolTest()),
                plan.isProtocolTest(),
                plan.arguments());
    }

    @Override
    public List<String> list(Experiments.Plan plan) throws IOException {
        if (!plan.isProtocolTest() && !Files.isDirectory(Path.of(plan.scenario())))
            return List.of(plan.scenario());
        try {
            return ProtocolTest.expand(plan.scenario());
        } catch (InvalidScenarioException e) {
            throw new IllegalArgumentException(e.text());
        }
    }

    @Override
    public Experiments.Answer run(Experiments.Plan plan) throws IOException, InterruptedException {
        try {
            return new PlannedExperiment(plan).run();
        } catch (InvalidScenarioException | CommandFailedException e) {

            throw new IllegalArgumentException(JavaWording.of(String.valueOf(e.getMessage())));
        }
    }
}
