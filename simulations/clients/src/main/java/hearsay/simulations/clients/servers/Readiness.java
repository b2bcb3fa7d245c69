package hearsay.simulations.clients.servers;

import hearsay.simulations.faults.fault.Topology;
import hearsay.simulations.launcher.reshard.ClusterNodesLine;
import java.io.IOException;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;

/// Finds out whether servers are ready for clients. It asks them over RESP, as a client would, so
/// that recovery is timed alike on in-process nodes and on real servers.
public record Readiness(SituationGroup group) {

    private static final long AWAIT_TIMEOUT_SECONDS = 90;
    private static final long POLL_MILLIS = 100;

    /// A condition that counts as false while it throws.
    interface Condition {
        boolean holds() throws IOException, InterruptedException;
    }

    /// Returns the master of a slot if the servers are ready: it answers, every node that a client
    /// can ask names it, and no other shard is about to fail over.
    public OptionalInt servingMaster(int slot) {
        try {
            Set<Integer> named = namedMasters(slot);
            if (named.size() != 1) return OptionalInt.empty();
            int master = named.iterator().next();
            return isMaster(master) ? OptionalInt.of(master) : OptionalInt.empty();
        } catch (IOException _) {
            return OptionalInt.empty();
        }
    }

    private Set<Integer> namedMasters(int slot) throws IOException {
        var named = new HashSet<Integer>();
        switch (group.topology().kind()) {
            case CLUSTER -> {
                for (int port : group.responsiveDataNodes()) {
                    for (var line : clusterNodes(port)) {
                        if (line.slots().isEmpty()) continue;
                        if (!group.isResponsive(line.port())) return Set.of();
                        if (line.slots().contains(slot)) named.add(line.port());
                    }
                    if (named.size() > 1) return Set.of();
                    if (!"ok"
                            .equals(
                                    group.callForFields(port, "CLUSTER", "INFO")
                                            .get("cluster_state"))) return Set.of();
                }
            }
            case SENTINEL -> {
                for (int port : group.sentinels())
                    if (group.isResponsive(port))
                        named.add(
                                Integer.valueOf(
                                        group.callForList(
                                                        port,
                                                        "SENTINEL",
                                                        "GET-MASTER-ADDR-BY-NAME",
                                                        SituationGroup.MASTER_NAME)
                                                .getLast()));
                if (named.isEmpty())
                    for (int port : group.responsiveDataNodes())
                        if (isMaster(port)) named.add(port);
            }
            case MANAGED ->
                    group.testbed()
                            .roles()
                            .ownerOf(0)
                            .ifPresent(master -> named.add(master.port()));
        }
        return named;
    }

    private boolean isMaster(int port) throws IOException {
        return "master".equals(group.callForFields(port, "INFO", "replication").get("role"));
    }

    private List<ClusterNodesLine> clusterNodes(int port) throws IOException {
        return ClusterNodesLine.parseAll(group.call(port, "CLUSTER", "NODES"));
    }

    /// Waits until the servers could fail over, and returns the master of the slot.
    public int awaitHealthy(int slot) throws IOException, InterruptedException {
        await("every node knows all others in their roles", this::areRolesKnown);
        awaitReplicated();
        var master = new AtomicInteger();
        await(
                "all nodes agree on the master",
                () -> {
                    master.set(servingMaster(slot).orElse(0));
                    return master.get() != 0;
                });
        return master.get();
    }

    private boolean areRolesKnown() throws IOException {
        int replicas = group.topology().masters() * group.topology().replicas();
        if (group.topology().kind() == Topology.Kind.CLUSTER)
            for (int port : group.dataNodes()) {
                var lines = clusterNodes(port);
                if (lines.stream().anyMatch(ClusterNodesLine::isFailing)) return false;
                if (lines.stream().filter(line -> !line.masterId().isEmpty()).count() != replicas)
                    return false;
                if (!listsAllReplicas(port, lines)) return false;
            }
        for (int port : group.sentinels()) {
            String state = group.call(port, "INFO", "sentinel");
            if (!state.contains("status=ok")
                    || !state.contains(
                            "slaves=%s,sentinels=%s"
                                    .formatted(replicas, group.topology().sentinels())))
                return false;
        }
        int replicating = 0;
        for (int port : group.dataNodes()) if (!isMaster(port)) replicating++;
        return replicating == replicas;
    }

    /// CLUSTER SLOTS omits a replica until gossip has brought a replication offset above 0. A
    /// client that starts before then behaves differently in a failover.
    private boolean listsAllReplicas(int port, List<ClusterNodesLine> lines) throws IOException {
        List<String> slotMap = group.callForList(port, "CLUSTER", "SLOTS");
        return lines.stream()
                .filter(line -> !line.masterId().isEmpty())
                .allMatch(line -> slotMap.contains(line.id()));
    }

    /// Waits until the replicas have all writes made so far, so that a crash loses none.
    private void awaitReplicated() throws IOException, InterruptedException {
        var offsets = new HashMap<String, Long>();
        for (int port : group.responsiveDataNodes()) {
            var info = group.callForFields(port, "INFO", "replication");
            offsets.merge(info.getOrDefault("master_replid", ""), offsetOf(info), Math::max);
        }
        for (int port : group.responsiveDataNodes())
            await(
                    "all replicas are in sync",
                    () -> {
                        var info = group.callForFields(port, "INFO", "replication");
                        return "up".equals(info.getOrDefault("master_link_status", "up"))
                                && offsetOf(info)
                                        >= offsets.getOrDefault(
                                                info.getOrDefault("master_replid", ""), 0L);
                    });
    }

    private static long offsetOf(Map<String, String> info) {
        return Long.parseLong(info.getOrDefault("master_repl_offset", "0"));
    }

    /// @param description completes "waiting until"
    static void await(String description, Condition condition)
            throws IOException, InterruptedException {
        long deadline = System.nanoTime() + TimeUnit.SECONDS.toNanos(AWAIT_TIMEOUT_SECONDS);
        String lastError = "";
        while (System.nanoTime() < deadline) {
            try {
                if (condition.holds()) return;
            } catch (IOException e) {
                lastError = ": " + e.getMessage();
            }
            Thread.sleep(POLL_MILLIS);
        }
        throw new IOException(
                "timed out after %s s, waiting until %s%s"
                        .formatted(AWAIT_TIMEOUT_SECONDS, description, lastError));
    }
}
