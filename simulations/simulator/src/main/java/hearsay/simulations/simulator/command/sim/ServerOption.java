package hearsay.simulations.simulator.command.sim;

import hearsay.simulations.simulator.run.scenario.Scenario;
import hearsay.simulations.simulator.run.syntax.RealServers;
import hearsay.simulations.simulator.world.binary.ServerException;
import hearsay.simulations.simulator.world.binary.ServerProgram;
import hearsay.simulations.simulator.world.preload.LocalServerFinder;
import hearsay.simulations.syntax.InvalidScenarioException;
import java.io.PrintWriter;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/// The picocli mixin for `--server`.
public final class ServerOption {

    private static final String MODEL = "model";

    @Option(
            names = "--server",
            paramLabel = "PROGRAM",
            description =
                    "Runs this real redis-server or valkey-server in virtual time, in place of the model (Linux)."
                            + " If repeated, the nodes take the programs in turn; 'model' is the model.")
    private List<String> names = new ArrayList<>();

    private @Nullable List<Optional<ServerProgram>> programs;

    public List<String> names() {
        return List.copyOf(names);
    }

    /// Returns whether no node is modelled.
    public boolean areAllReal() {
        return !names.isEmpty() && !names.contains(MODEL);
    }

    /// Returns the programs, of which an empty one is the model; none if the option was not given.
    ///
    /// @throws InvalidScenarioException if a program is unsuitable
    public synchronized List<Optional<ServerProgram>> programs() {
        if (programs == null) programs = names.stream().map(ServerOption::find).toList();
        return programs;
    }

    /// Returns the guard for the scenarios of a command with this option.
    public ScenarioGuard newGuard(ScenarioGuard.Mode mode, PrintWriter messages) {
        return new ScenarioGuard(
                mode, programs().stream().flatMap(Optional::stream).toList(), messages);
    }

    /// Returns the scenario on the requested servers, or unchanged if the option was not given.
    ///
    /// @throws InvalidScenarioException if a program or the scenario is unsuitable
    public Scenario applyTo(Scenario scenario) {
        return RealServers.apply(scenario, programs());
    }

    /// Returns the option as the arguments of another command.
    public List<String> toArguments() {
        return names.stream().flatMap(name -> Stream.of("--server", name)).toList();
    }

    /// Returns the program of a name; empty for the model.
    ///
    /// @throws InvalidScenarioException if it is unsuitable
    public static Optional<ServerProgram> find(String name) {
        if (name.equals(MODEL)) return Optional.empty();
        try {
            ServerProgram program = new LocalServerFinder().find(name);
            var _ = program.release();
            Approvals.ofUser().add(Approvals.keyOfProgram(program.path()));
            return Optional.of(program);
        } catch (ServerException e) {
            throw new InvalidScenarioException(
                    List.of(
                            new InvalidScenarioException.Problem(
                                    "--server", 0, String.valueOf(e.getMessage()))));
        }
    }
}
