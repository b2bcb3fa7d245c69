package hearsay.simulations.simulator.command.specification;

import hearsay.gossip.version.Release;
import hearsay.node.version.ServerVersion;
import hearsay.simulations.simulator.command.sim.ServerOption;
import hearsay.simulations.simulator.run.scenario.Scenario;
import hearsay.simulations.simulator.run.syntax.RealServers;
import hearsay.simulations.simulator.world.binary.LogVocabulary;
import hearsay.simulations.simulator.world.binary.ServerPlan;
import hearsay.simulations.simulator.world.binary.ServerProgram;
import hearsay.simulations.simulator.world.doubt.Doubt;
import hearsay.simulations.simulator.world.doubt.Doubt.Kind;
import hearsay.simulations.simulator.world.preload.PreloadedProgram;
import hearsay.simulations.syntax.InvalidScenarioException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/// A real server, or a version of the model.
///
/// @param name as it was given to `--server`
/// @param version empty for a real server, and for the version that each test names
public record TestedServer(
        String name, Optional<ServerProgram> program, Optional<ServerVersion> version) {

    private static final String DEVELOPMENT_RELEASE = "255.255.255";

    private static final String VERSION_DIRECTIVE = "hearsay-version";

    /// A test of a server's endless loop should fail soon.
    private static final Duration TURN_TIMEOUT = Duration.ofSeconds(10);

    /// @throws InvalidScenarioException if the name is neither a version nor a suitable program
    public static TestedServer find(String name) {
        Optional<ServerVersion> version = ServerVersion.fromId(name);
        return new TestedServer(
                name,
                version.isPresent()
                        ? Optional.empty()
                        : ServerOption.find(name).map(found -> found.withTurnTimeout(TURN_TIMEOUT)),
                version);
    }

    /// Returns the same program, taken for the release with this number.
    ///
    /// @throws InvalidScenarioException if the number is invalid, or if this is the model
    TestedServer asRelease(String number) {
        if (program.isEmpty() || !number.matches("\\d{1,3}(\\.\\d{1,3}){2}"))
            throw new InvalidScenarioException(
                    List.of(
                            new InvalidScenarioException.Problem(
                                    "--server",
                                    0,
                                    "'%s@%s' is invalid; expected a real server and three numbers, as in src/valkey-server@9.1.0"
                                            .formatted(name, number))));
        return new TestedServer(
                name,
                Optional.of(
                        PreloadedProgram.asRelease(program.get(), number)
                                .withTurnTimeout(TURN_TIMEOUT)),
                version);
    }

    /// Returns the events of which a real baseline has a log line that this real server lacks.
    Set<String> eventsLostSince(TestedServer baseline) {
        if (program.isEmpty() || baseline.program.isEmpty()) return Set.of();
        return LogVocabulary.of(program.get()).lostSince(LogVocabulary.of(baseline.program.get()));
    }

    String label() {
        return program.isPresent()
                ? ServerPlan.describe(List.of(program))
                : version.map(each -> "model of " + each).orElse("model");
    }

    /// @throws InvalidScenarioException if the scenario cannot run on it
    Scenario apply(Scenario scenario) {
        if (program.isPresent()) return RealServers.apply(scenario, List.of(program));
        var world = scenario.world().withDirective(VERSION_DIRECTIVE, modelFor(scenario).id());
        // Single nodes may still run real servers.
        return RealServers.apply(scenario.withWorld(world), List.of());
    }

    /// Returns the release that runs, or is imitated, in the result of [#apply].
    Release releaseIn(Scenario scenario) {
        return program.map(ServerProgram::release).orElseGet(() -> modelFor(scenario).release());
    }

    private ServerVersion modelFor(Scenario scenario) {
        return version.or(() ->
                        ServerVersion.fromId(
                                scenario.world().directives().getOrDefault(VERSION_DIRECTIVE, "")))
                .orElse(ServerVersion.DEFAULT);
    }

    /// @param label the name under which the answer shows this server
    Optional<Doubt> doubt(String label) {
        return program.filter(build -> build.release().number().equals(DEVELOPMENT_RELEASE))
                .map(build ->
                        "%s is a development build, so it counts as newer than every release. State the release that it is based on, as in %s@%s."
                                .formatted(
                                        label,
                                        name(),
                                        build.release().isValkey() ? "9.1.0" : "8.4.0"))
                .map(Kind.REAL_SERVERS::of);
    }
}
