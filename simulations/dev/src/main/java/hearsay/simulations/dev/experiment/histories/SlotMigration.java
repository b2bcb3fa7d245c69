package hearsay.simulations.dev.experiment.histories;

import hearsay.gossip.model.SlotRange;
import hearsay.gossip.model.SlotSet;
import hearsay.gossip.routing.HashSlot;
import hearsay.simulations.dev.experiment.histories.runner.Step;
import hearsay.simulations.launcher.reshard.ClusterNodesLine;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;

/// Migrates slots and their keys in the same order as redis-cli: sets the target to IMPORTING, sets
/// the source to MIGRATING, moves the keys, and announces the new owner to the target and then to
/// the source.
final class SlotMigration {

    private static final String TIMEOUT_MILLIS = "5000";

    /// Time allowed for a claim to reach the former owner of the slots.
    private static final int CLAIM_TIMEOUT_MILLIS = 3_000;

    private final ComparedCluster cluster;

    SlotMigration(ComparedCluster cluster) {
        this.cluster = cluster;
    }

    /// Migrates the slots of a step.
    ///
    /// @return each distinct result of a slot migration, with the number of slots that had it
    String move(Step.Move move) {
        var results = new TreeMap<String, Integer>();
        for (int slot = move.first(); slot < move.first() + move.count(); slot++)
            results.merge(cluster.normalize(move(slot, move.to().index())), 1, Integer::sum);
        return results.toString();
    }

    /// Takes all slots away from a master. Migrating thousands would take too long, so the target
    /// claims all but one under a new epoch, which drops their keys. The last slot, with a key if
    /// possible, is migrated.
    String drain(Step.Drain drain) throws InterruptedException {
        int from = drain.from().index();
        int to = drain.to().index();
        SlotSet slots = slotsOf(from);
        if (slots.isEmpty()) return "no slots";
        if (from == to || cluster.selfOf(to).filter(ClusterNodesLine::isMaster).isEmpty())
            return "not another master";
        int last =
                ComparedCluster.SLOTS.stream()
                        .filter(slots::contains)
                        .findFirst()
                        .orElse(slots.next(0));
        List<String> replies = new ArrayList<>();
        for (SlotRange range : slots.without(last).ranges()) {
            String bounds = range.first() + " " + range.last();
            // One transaction, so that no heartbeat assigns the slots again in between.
            cluster.call(to, "MULTI");
            cluster.call(to, "CLUSTER DELSLOTSRANGE", bounds);
            cluster.call(to, "CLUSTER ADDSLOTSRANGE", bounds);
            cluster.call(to, "CLUSTER BUMPEPOCH");
            replies.add(cluster.call(to, "EXEC"));
        }
        cluster.await(CLAIM_TIMEOUT_MILLIS, () -> slotsOf(from).size() <= 1);
        return String.join(" ", replies) + " " + move(last, to);
    }

    private SlotSet slotsOf(int node) {
        return cluster.selfOf(node).map(ClusterNodesLine::slots).orElse(SlotSet.EMPTY);
    }

    private String move(int slot, int to) {
        Optional<Integer> owner = cluster.ownerOf(slot);
        if (owner.isEmpty()) return "no owner";
        int from = owner.get();
        if (from == to) return "already there";
        if (cluster.isDown(from) || cluster.isDown(to)) return "down";
        String reply = set(slot, to, "IMPORTING", cluster.idOf(from));
        if (!reply.equals("OK")) return reply;
        reply = set(slot, from, "MIGRATING", cluster.idOf(to));
        if (!reply.equals("OK")) return setStable(slot, to, reply);
        for (String key : ComparedCluster.KEYS) {
            if (HashSlot.of(key) != slot) continue;
            String port = cluster.port(to);
            reply =
                    cluster.call(
                            from,
                            "MIGRATE",
                            cluster.servers.host(to),
                            port,
                            "",
                            "0",
                            TIMEOUT_MILLIS,
                            "KEYS",
                            key);
            if (!reply.equals("OK") && !reply.equals("NOKEY"))
                return setStable(slot, from, setStable(slot, to, reply));
        }
        String id = cluster.idOf(to);
        reply = set(slot, to, "NODE", id) + " " + set(slot, from, "NODE", id);
        return reply;
    }

    private String set(int slot, int node, String state, String id) {
        return cluster.call(node, "CLUSTER", "SETSLOT", Integer.toString(slot), state, id);
    }

    private String setStable(int slot, int node, String error) {
        String reply = cluster.call(node, "CLUSTER", "SETSLOT", Integer.toString(slot), "STABLE");
        return reply.equals("OK") ? error : error + ", " + reply;
    }
}
