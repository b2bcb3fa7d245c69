package hearsay.simulations.dev.experiment.histories;

import hearsay.simulations.dev.experiment.histories.runner.Step;
import hearsay.simulations.dev.experiment.histories.runner.TargetProcess;
import hearsay.simulations.faults.fault.Fault;
import hearsay.simulations.launcher.reshard.ClusterNodesLine;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.BooleanSupplier;
import java.util.stream.Collectors;

/// Executes the steps of a cluster history.
final class ClusterOperator {

    /// A manual failover times out after five seconds.
    private static final int FAILOVER_TIMEOUT_MILLIS = 5_500;

    /// Time allowed for a demoted master to connect to its successor, which it tries once a second.
    private static final int LINK_TIMEOUT_MILLIS = 2_500;

    private static final String PROMOTED = "OK, promoted";

    private final ComparedCluster cluster;

    /// The values that settings had before a step changed them.
    private final Map<String, String> originalSettings = new TreeMap<>();

    ClusterOperator(ComparedCluster cluster) {
        this.cluster = cluster;
    }

    /// Executes a step, and returns it with the replies that an operator would see.
    String perform(Step step) throws IOException, InterruptedException {
        String reply = "";
        switch (step) {
            case Step.Inject(Fault.Crash _, var node) -> cluster.kill(node.index());
            case Step.Revert(Fault.Crash _, var node) -> cluster.start(node.index());
            case Step.Inject(Fault.Pause _, var node) -> cluster.pause(node.index());
            case Step.Revert(Fault.Pause _, var node) -> cluster.resume(node.index());
            case Step.Inject(Fault.Partition _, var node) -> cluster.setCut(node.index(), true);
            case Step.Revert(Fault.Partition _, var node) -> cluster.setCut(node.index(), false);
            case Step.Wipe(var node) -> wipe(node.index());
            case Step.Inject(Fault.ManualFailover(var kind), var node) ->
                    reply = failover(node.index(), kind);
            case Step.RepeatFailover(var node, int count) ->
                    reply = repeatFailover(node.index(), count);
            case Step.Replicate(var node, var master) ->
                    reply =
                            cluster.call(
                                    node.index(),
                                    "CLUSTER",
                                    "REPLICATE",
                                    cluster.idOf(master.index()));
            case Step.Meet(var node, var other) -> reply = meet(node.index(), other.index());
            case Step.Forget(var node, var observer) -> reply = forget(node.index(), observer);
            case Step.ResetNode(var node, boolean hard) -> reply = reset(node.index(), hard);
            case Step.Move move -> reply = new SlotMigration(cluster).move(move);
            case Step.Drain drain -> reply = new SlotMigration(cluster).drain(drain);
            case Step.Set set -> reply = setConfig(set.name(), set.value());
            default -> throw new IllegalArgumentException("not a cluster step: " + step.format());
        }
        return step.format() + ": " + cluster.normalize(reply);
    }

    /// Reverts pauses and settings, so that the processes can run another history.
    void restoreAll() {
        for (int node : ComparedCluster.allNodes()) {
            cluster.resume(node);
            originalSettings.forEach(
                    (name, value) -> cluster.call(node, "CONFIG", "SET", name, value));
        }
    }

    private void wipe(int node) throws IOException, InterruptedException {
        cluster.kill(node);
        cluster.servers.deleteFiles(node);
        cluster.start(node);
        cluster.drawId(node);
    }

    /// Sends CLUSTER FAILOVER, and waits until the node is promoted or has given up. A promotion
    /// counts only with a newer epoch than the master's: Redis can reuse the votes of an earlier
    /// election, and then stays master for a few milliseconds, which polling would see only
    /// sometimes.
    private String failover(int node, Fault.ManualFailover.Kind kind) throws InterruptedException {
        long epoch = cluster.selfOf(node).map(ClusterNodesLine::configEpoch).orElse(0L);
        String reply =
                kind == Fault.ManualFailover.Kind.NORMAL
                        ? cluster.call(node, "CLUSTER", "FAILOVER")
                        : cluster.call(node, "CLUSTER", "FAILOVER", kind.name());
        if (!reply.equals("OK")) return reply;
        BooleanSupplier isPromoted =
                () ->
                        cluster.selfOf(node)
                                .filter(self -> self.isMaster() && self.configEpoch() > epoch)
                                .isPresent();
        return cluster.await(FAILOVER_TIMEOUT_MILLIS, isPromoted) ? PROMOTED : "OK, not promoted";
    }

    /// Lets a replica and its master take turns. Each failover starts as soon as all running nodes
    /// have seen the previous one and the demoted master is in sync.
    private String repeatFailover(int node, int count) throws InterruptedException {
        Optional<Integer> master =
                cluster.selfOf(node).flatMap(self -> cluster.nodeOf(self.masterId()));
        if (master.isEmpty()) return "no master";
        List<String> replies = new ArrayList<>();
        for (int i = 0; i < count; i++) {
            int candidate = i % 2 == 0 ? node : master.get();
            if (i > 0) cluster.await(LINK_TIMEOUT_MILLIS, () -> isKnownAsReplica(candidate));
            replies.add(failover(candidate, Fault.ManualFailover.Kind.NORMAL));
            if (!replies.getLast().equals(PROMOTED)) break;
        }
        return String.join("; ", replies);
    }

    private boolean isKnownAsReplica(int node) {
        return cluster.isLinkUp(node)
                && cluster.runningNodes().stream()
                        .flatMap(observer -> cluster.nodesSeenBy(observer).stream())
                        .noneMatch(line -> line.id().equals(cluster.idOf(node)) && line.isMaster());
    }

    private String meet(int node, int other) {
        return cluster.call(
                node, "CLUSTER", "MEET", cluster.servers.host(other), cluster.port(other));
    }

    /// Forgets the oldest ID of the node that an observer still knows, as an operator does who
    /// replaces a node.
    private String forget(int node, Optional<TargetProcess> observer) {
        List<Integer> observers =
                observer.map(at -> List.of(at.index()))
                        .orElseGet(() ->
                                cluster.runningNodes().stream().filter(at -> at != node).toList());
        List<String> known =
                observers.stream()
                        .flatMap(at -> cluster.nodesSeenBy(at).stream())
                        .map(ClusterNodesLine::id)
                        .toList();
        String id =
                cluster.idsOf(node).stream()
                        .filter(known::contains)
                        .findFirst()
                        .orElse(cluster.idOf(node));
        return observers.stream()
                .map(at -> cluster.call(at, "CLUSTER", "FORGET", id))
                .collect(Collectors.joining(" "));
    }

    /// Sends CLUSTER RESET. A master that refuses because it has keys is flushed first.
    private String reset(int node, boolean hard) throws InterruptedException {
        String command = hard ? "CLUSTER RESET HARD" : "CLUSTER RESET SOFT";
        String reply = cluster.call(node, command);
        if (!reply.equals("OK"))
            reply += " " + cluster.call(node, "FLUSHALL") + " " + cluster.call(node, command);
        if (hard && reply.endsWith("OK")) cluster.drawId(node);
        return reply;
    }

    private String setConfig(String name, String value) {
        List<String> replies = new ArrayList<>();
        for (int node : cluster.runningNodes()) {
            String before = cluster.call(node, "CONFIG", "GET", name);
            String prefix = "[" + name + ", ";
            if (before.startsWith(prefix))
                originalSettings.putIfAbsent(
                        name, before.substring(prefix.length(), before.length() - 1));
            replies.add(cluster.call(node, "CONFIG", "SET", name, value));
        }
        return String.join(" ", replies);
    }
}
