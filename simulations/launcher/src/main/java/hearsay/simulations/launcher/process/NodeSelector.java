package hearsay.simulations.launcher.process;

import hearsay.gossip.model.SlotSet;
import hearsay.simulations.console.CommandFailedException;
import hearsay.simulations.faults.fault.LiveTargetResolver;
import hearsay.simulations.faults.fault.TargetSelector;
import hearsay.simulations.faults.fault.TargetSelector.Role;
import hearsay.simulations.launcher.process.ClusterOverview.Row;
import hearsay.simulations.launcher.process.NodeStatus.Condition;
import hearsay.simulations.launcher.process.NodeStatus.NodeReport;
import hearsay.simulations.launcher.reshard.ClusterNodesLine;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedSet;
import java.util.SplittableRandom;
import java.util.TreeSet;
import java.util.function.Supplier;

/// Resolves targets to the nodes of a launched cluster; see [LiveTargetResolver]. An invalid target
/// is a [CommandFailedException] that lists the nodes.
public final class NodeSelector {

    private final ClusterOverview overview;
    private final LiveTargetResolver<Row> targets;

    public NodeSelector(ClusterOverview overview) {
        this.overview = overview;
        targets =
                new LiveTargetResolver<>(
                        overview.rows().stream().map(row -> toTargetNode(row, overview)).toList(),
                        new SplittableRandom());
    }

    /// Returns the nodes with their ports as values.
    public static List<LiveTargetResolver.Node<Integer>> snapshot(ClusterOverview overview) {
        return overview.rows().stream()
                .map(row -> toTargetNode(row, overview).map(node -> node.member().port()))
                .toList();
    }

    /// Returns the nodes that command-line arguments select, at least one.
    public List<Row> resolve(List<String> args) {
        return translateErrors(() -> targets.select(LiveTargetResolver.parse(args)));
    }

    public List<Row> resolve(TargetSelector target) {
        return translateErrors(() -> targets.select(target));
    }

    public Row resolveOne(List<String> args) {
        return translateErrors(() -> targets.selectOne(LiveTargetResolver.parse(args)));
    }

    public Row resolveOne(TargetSelector target) {
        return translateErrors(() -> targets.selectOne(target));
    }

    /// Returns the ports before and after each word `from`. Sides are non-empty and disjoint.
    public List<SortedSet<Integer>> resolveSides(List<String> args) {
        List<SortedSet<Integer>> sides = new ArrayList<>();
        for (TargetSelector target : translateErrors(() -> LiveTargetResolver.parseSides(args))) {
            var side = new TreeSet<Integer>();
            for (Row row : resolve(target)) {
                int port = row.member().port();
                if (sides.stream().anyMatch(earlier -> earlier.contains(port)))
                    throw new CommandFailedException(port + " cannot be on both sides.");
                side.add(port);
            }
            sides.add(side);
        }
        return sides;
    }

    private <T> T translateErrors(Supplier<T> lookup) {
        try {
            return lookup.get();
        } catch (IllegalArgumentException e) {
            throw new CommandFailedException(
                    e.getMessage() + ". The nodes are:\n" + overview.table().toString().strip());
        }
    }

    /// Without cluster mode a master serves every key, and the Sentinels or the managed primary
    /// decide between masters.
    private static LiveTargetResolver.Node<Row> toTargetNode(Row row, ClusterOverview overview) {
        int port = row.member().port();
        boolean isClustered = overview.rows().stream().anyMatch(other -> other.line().isPresent());
        long sentinelVotes =
                port == overview.managedMasterPort()
                        ? 1
                        : overview.sentinels().stream()
                                .filter(other -> other.masterPort() == port)
                                .count();
        return new LiveTargetResolver.Node<>(
                row,
                row.member().host(),
                port,
                row.id(),
                row.isSentinel() ? Role.SENTINEL : row.isMaster() ? Role.MASTER : Role.REPLICA,
                overview.rows().stream()
                        .filter(other ->
                                row.isReplica() && other.member().port() == row.masterPort())
                        .findFirst(),
                isClustered ? row.slots() : SlotSet.ALL,
                row.line().map(ClusterNodesLine::configEpoch).orElse(sentinelVotes),
                row.report().map(NodeReport::offset).orElse(-1L),
                row.condition() == Condition.RUNNING,
                row.member().machine());
    }
}
