package hearsay.simulations.launcher.command;

import hearsay.gossip.topology.ClusterPlan;
import hearsay.simulations.launcher.process.ClusterCertificates;
import hearsay.simulations.launcher.process.ClusterFormation;
import hearsay.simulations.launcher.process.LaunchedMember;
import hearsay.simulations.launcher.process.PendingLaunch;
import hearsay.simulations.launcher.process.ProcessDirectory;
import hearsay.simulations.launcher.process.SavedRoles;
import java.io.PrintWriter;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/// Restarts nodes in their directories, with their data, and waits until they answer. Replicas
/// start only when the masters have loaded their data, and Sentinels start last.
final class NodeRestarter {

    private NodeRestarter() {}

    /// @param groups the nodes, grouped by the process they share
    /// @return the nodes with their new processes
    static List<LaunchedMember> restart(
            ClusterDirectoryOption cluster, List<List<LaunchedMember>> groups, int timeoutSeconds)
            throws InterruptedException {
        return restart(cluster, groups, timeoutSeconds, group -> spawn(cluster, group));
    }

    /// @param starter starts the process of a group
    static List<LaunchedMember> restart(
            ClusterDirectoryOption cluster,
            List<List<LaunchedMember>> groups,
            int timeoutSeconds,
            Consumer<List<LaunchedMember>> starter)
            throws InterruptedException {
        var roles = new SavedRoles(cluster.directory(), cluster.state());
        Map<SavedRoles.Role, List<List<LaunchedMember>>> waves = new TreeMap<>();
        for (List<LaunchedMember> group : groups)
            waves.computeIfAbsent(
                            Collections.min(group.stream().map(roles::of).toList()),
                            _ -> new ArrayList<>())
                    .add(group);
        List<LaunchedMember> restarted = new ArrayList<>();
        for (List<List<LaunchedMember>> wave : waves.values())
            restarted.addAll(startWave(cluster, wave, timeoutSeconds, starter));
        restarted.sort(Comparator.comparingInt(LaunchedMember::port));
        return restarted;
    }

    private static List<LaunchedMember> startWave(
            ClusterDirectoryOption cluster,
            List<List<LaunchedMember>> groups,
            int timeoutSeconds,
            Consumer<List<LaunchedMember>> starter)
            throws InterruptedException {
        Map<Integer, Long> logSizes = new LinkedHashMap<>();
        List<LaunchedMember> restarted = new ArrayList<>();
        for (List<LaunchedMember> group : groups) {
            for (LaunchedMember old : group)
                logSizes.put(
                        old.port(),
                        new ProcessDirectory(old.directory(cluster.directory())).logSize());
            starter.accept(group);
            List<Integer> ports = group.stream().map(LaunchedMember::port).toList();
            cluster.state().members().stream()
                    .filter(member -> ports.contains(member.port()))
                    .forEach(restarted::add);
        }
        try (var formation =
                new ClusterFormation(
                        cluster.directory(),
                        new ClusterPlan(1, 0, restarted.getFirst().port(), true),
                        restarted,
                        System::nanoTime,
                        TimeUnit.SECONDS.toNanos(timeoutSeconds))) {
            formation.waitForLoading();
            formation.awaitPong(logSizes);
        }
        return restarted;
    }

    /// Starts a new process for nodes that shared one, without waiting until they answer.
    static List<LaunchedMember> spawn(ClusterDirectoryOption cluster, List<LaunchedMember> nodes) {
        return PendingLaunch.restart(cluster.directory(), cluster.state(), nodes);
    }

    /// Returns whether a stopped master has got the snapshot of a replica.
    ///
    /// @see SavedRoles#restoreFromReplica
    static boolean restoreFromReplica(LaunchedMember master, SavedRoles roles, PrintWriter out) {
        Optional<LaunchedMember> source = roles.restoreFromReplica(master);
        source.ifPresent(replica ->
                out.printf(
                        "Master %s was not running. It gets the newer snapshot of its replica %s.%n",
                        master.port(), replica.port()));
        return source.isPresent();
    }

    /// Renews the certificates if necessary, because a node does not start with an expired one.
    static void renewCertificates(ClusterDirectoryOption cluster, PrintWriter out) {
        ClusterCertificates.of(cluster.directory())
                .flatMap(certificates -> certificates.renewIfExpiring(Instant.now()))
                .ifPresent(out::println);
    }

    /// Groups nodes by process.
    static List<List<LaunchedMember>> groupByProcess(List<LaunchedMember> members) {
        Map<Long, List<LaunchedMember>> groups = new LinkedHashMap<>();
        for (LaunchedMember member : members)
            groups.computeIfAbsent(member.pid(), _ -> new ArrayList<>()).add(member);
        return List.copyOf(groups.values());
    }
}
