package hearsay.simulations.launcher.workers;

import hearsay.simulations.console.ProgramVersion;
import hearsay.simulations.simulator.run.scenario.Scenario;
import hearsay.simulations.simulator.run.syntax.RealServers;
import hearsay.simulations.simulator.run.syntax.ScenarioFile;
import hearsay.simulations.simulator.run.syntax.ScenarioFormatter;
import hearsay.simulations.simulator.world.binary.ServerException;
import hearsay.simulations.simulator.world.binary.ServerPlan;
import hearsay.simulations.simulator.world.binary.ServerProgram;
import hearsay.simulations.simulator.world.preload.PreloadedProgram;
import hearsay.simulations.syntax.InvalidScenarioException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/// Everything that a machine needs to run the seeds of a campaign.
///
/// @param scenarioText the scenario with its parameters applied
/// @param threads maximum number of concurrent seeds per machine
/// @param version the command's full version; only a machine with the same one may run seeds
/// @param servers the arguments of `--server`; empty for the model
public record CampaignSpec(
        String scenarioName,
        String scenarioText,
        int threads,
        String version,
        List<Server> servers) {

    /// A program on the machine that has started the campaign.
    ///
    /// @param path empty for the model
    /// @param release such as `Redis 7.2.11`
    public record Server(String path, String release) {

        private static final Server MODEL = new Server("", "the model");

        private static Server of(ServerProgram program) {
            return new Server(program.path().toString(), program.describe());
        }

        /// Finds the same release on this machine: at the same path, or else on the PATH.
        private Optional<ServerProgram> find() {
            if (path.isEmpty()) return Optional.empty();
            String name =
                    Files.exists(Path.of(path)) ? path : path.substring(path.lastIndexOf('/') + 1);
            String problem;
            try {
                ServerProgram program = PreloadedProgram.find(name);
                if (program.describe().equals(release)) return Optional.of(program);
                problem = "%s is %s.".formatted(program.path(), program.describe());
            } catch (ServerException e) {
                problem = String.valueOf(e.getMessage());
            }
            throw new InvalidScenarioException(
                    List.of(
                            new InvalidScenarioException.Problem(
                                    "--server",
                                    0,
                                    "the campaign needs %s at %s or on the PATH, but %s"
                                            .formatted(release, path, problem))));
        }
    }

    public CampaignSpec {
        servers = List.copyOf(servers);
    }

    public static CampaignSpec of(Scenario scenario, int threads) {
        ServerPlan plan = scenario.world().servers();
        List<Server> servers =
                Stream.concat(
                                plan.initial().stream()
                                        .map(program ->
                                                program.map(Server::of).orElse(Server.MODEL)),
                                plan.upgrades().stream().map(Server::of))
                        .toList();
        return new CampaignSpec(
                scenario.name(),
                ScenarioFormatter.of(scenario),
                threads,
                ProgramVersion.fullVersion(),
                plan.hasRealServers() ? servers : List.of());
    }

    /// Returns the scenario, on this machine's copies of the servers.
    ///
    /// @throws InvalidScenarioException if one of them is missing
    Scenario toScenario() {
        return RealServers.apply(
                ScenarioFile.read(
                        scenarioText, scenarioName + ".conf", new TreeMap<>(), !servers.isEmpty()),
                servers.stream().map(Server::find).toList());
    }
}
