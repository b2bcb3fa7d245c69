package hearsay.simulations.run.realtime;

import hearsay.simulations.console.CommandFailedException;
import hearsay.simulations.console.ProgramName;
import hearsay.simulations.launcher.command.LaunchPlan;
import hearsay.simulations.launcher.packets.NetworkPrivileges;
import hearsay.simulations.simulator.run.scenario.Scenario;
import hearsay.simulations.simulator.world.SentinelPlan;
import hearsay.simulations.simulator.world.WorldPlan;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.random.RandomGenerator;

/// Launches the processes that a scenario's world describes.
///
/// @param world any world except virtual time
/// @param tls true if nodes and clients use TLS
/// @param login true if clients and replicas must authenticate, with a generated password
/// @param server the program to run in place of the redis-server on the PATH
public record ScenarioLauncher(
        WorldKind world, boolean tls, boolean login, int timeoutSeconds, Optional<Path> server) {

    private static final int PASSWORD_BYTES = 16;
    private static final String SYNC_DELAY = "repl-diskless-sync-delay";

    /// Creates a launcher without TLS or authentication.
    public ScenarioLauncher(WorldKind world, int timeoutSeconds) {
        this(world, false, false, timeoutSeconds, Optional.empty());
    }

    /// Checks that the scenario can run here, before anything starts.
    ///
    /// @throws CommandFailedException naming what is missing
    public void checkPrerequisites(Scenario scenario) {
        if (world.hasPrivateNetwork()) NetworkPrivileges.require();
        List<String> reasons = findObstacles(scenario);
        if (!reasons.isEmpty())
            throw new CommandFailedException(
                    CommandFailedException.INVALID_FILE,
                    """
                    %1$s cannot run on %2$s: %3$s.
                      %4$s sim %1$s   runs it in virtual time\
                    """
                            .formatted(
                                    scenario.name(),
                                    world.displayName(),
                                    String.join(".\n  ", reasons),
                                    ProgramName.NAME));
        if (server.isEmpty()) world.requirePrograms(!scenario.world().sentinelPlan().isNone());
    }

    /// Returns the reasons why this world cannot run the scenario.
    public List<String> findObstacles(Scenario scenario) {
        List<String> missing =
                new ArrayList<>(RealProcessSupport.unsupportedFeatures(scenario, world));
        boolean hasSentinels = !scenario.world().sentinelPlan().isNone();
        if (hasSentinels && (tls || login)) missing.add("Sentinels with TLS or a password");
        List<String> reasons = new ArrayList<>(RealProcessSupport.refusedFaults(scenario, world));
        if (!missing.isEmpty()) reasons.addFirst("it needs " + String.join(", and ", missing));
        return reasons;
    }

    /// Launches the nodes and Sentinels of a plan, and waits until they are healthy.
    public void launch(ProcessGroup group, WorldPlan plan) throws InterruptedException {
        try {
            if (server.isPresent()) group.cluster().useServer(server.get().toString());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        group.launch(launchPlan(plan, group.directory()));
    }

    private static LaunchPlan topologyOf(WorldPlan plan, Path directory) {
        if (plan.observedNodes().isEmpty()) return LaunchPlan.of(plan.topology());
        try {
            Path nodeList =
                    Files.writeString(directory.resolve("like.txt"), NodeListWriter.format(plan));
            return LaunchPlan.like(nodeList.toString(), Optional.empty(), true, plan.nodeTimeout());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    LaunchPlan launchPlan(WorldPlan plan, Path directory) {
        var directives = new TreeMap<>(plan.directives());
        if (world.usesRedisServer())
            directives.keySet().removeIf(RealProcessSupport::isHearsayDirective);
        var up = world.configure(topologyOf(plan, directory), plan.firstPort(), timeoutSeconds);
        up.tls(tls).withSavePoints();
        // The launcher shortens this wait, but a scenario has stock settings.
        directives.putIfAbsent(SYNC_DELAY, plan.stock().get(SYNC_DELAY).orElseThrow());
        if (login) up.directive("requirepass", randomPassword());
        // On a private network, digest requests come from this machine but not through its
        // loopback device.
        up.directive("enable-debug-command", world.hasPrivateNetwork() ? "yes" : "local");
        directives.forEach((name, values) -> {
            for (String value : WorldPlan.valuesOf(values))
                up.directive(name, value.isBlank() ? List.of("") : WorldPlan.wordsOf(value));
        });
        if (!plan.isCluster()) return withSentinels(up, plan);
        // Redis logs failure suspicions only at debug level.
        return up.directive("loglevel", "debug");
    }

    private static LaunchPlan withSentinels(LaunchPlan up, WorldPlan plan) {
        SentinelPlan sentinels = plan.sentinelPlan();
        for (int node = 0; node < plan.nodeCount(); node++)
            up.directive(
                    plan.firstPort() + node,
                    "replica-priority",
                    sentinels.priority(node - plan.masters()));
        return up.quorum(sentinels.quorum())
                .parallelSyncs(sentinels.parallelSyncs())
                .failoverTimeout(sentinels.failoverTimeout());
    }

    private static String randomPassword() {
        var password = new byte[PASSWORD_BYTES];
        RandomGenerator.of("SecureRandom").nextBytes(password);
        return HexFormat.of().formatHex(password);
    }
}
