package hearsay.simulations.run.realtime;

import hearsay.gossip.model.SlotSet;
import hearsay.gossip.topology.ClusterPlan;
import hearsay.simulations.faults.fault.LiveTargetResolver.Node;
import hearsay.simulations.faults.fault.TargetResolver;
import hearsay.simulations.faults.fault.TargetSelector;
import hearsay.simulations.faults.fault.TargetSelector.Role;
import hearsay.simulations.faults.testbed.Roles;
import hearsay.simulations.launcher.process.ClusterOverview;
import hearsay.simulations.launcher.process.ClusterOverview.Row;
import hearsay.simulations.simulator.world.Location;
import hearsay.simulations.simulator.world.SentinelPlan;
import hearsay.simulations.simulator.world.WorldPlan;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.random.RandomGenerator;

/// The current roles of a group's processes, as reported by its nodes.
///
/// @param plan provides the machines and zones, although in reality all nodes run on this machine
record ReportedRoles(ProcessGroup group, WorldPlan plan, RolePoller poller) implements Roles {

    @Override
    public List<Integer> resolve(
            TargetSelector target, List<Integer> it, List<Integer> winner, RandomGenerator rng) {
        var nodes = new Snapshot(this, snapshot());
        return new TargetResolver<>(nodes, nodes.at(it), nodes.at(winner), rng)
                .resolve(target).stream().map(Node::port).toList();
    }

    @Override
    public List<Node<Integer>> snapshot() {
        ClusterOverview overview = poller.overview();
        return overview.rows().stream().map(row -> toNode(row, overview)).toList();
    }

    /// Without cluster mode, a master has the slots that it would have in a cluster. Among several
    /// claimants, the one that the most Sentinels name wins.
    private Node<Integer> toNode(Row row, ClusterOverview overview) {
        int port = row.member().port();
        SlotSet slots = row.slots();
        long epoch = row.line().map(line -> line.configEpoch()).orElse(0L);
        if (!plan.isCluster() && row.isMaster()) {
            var range = ClusterPlan.splitSlots(plan.masters()).get(plan.shardIndexOf(port));
            slots = SlotSet.range(range.first(), range.last());
            epoch =
                    overview.sentinels().stream()
                            .filter(sentinel -> sentinel.masterPort() == port)
                            .count();
        }
        return new Node<>(
                port,
                row.member().host(),
                port,
                row.id(),
                row.isSentinel() ? Role.SENTINEL : row.isMaster() ? Role.MASTER : Role.REPLICA,
                Optional.of(row.masterPort()).filter(master -> row.isReplica() && master != 0),
                slots,
                epoch,
                row.report().map(report -> report.offset()).orElse(-1L),
                group.isAlive(port),
                "");
    }

    /// A migration asks for IDs between its commands, and must not wait for a new poll each time.
    @Override
    public Optional<String> idOf(int port) {
        return poller.recentOverview().rows().stream()
                .filter(row -> row.member().port() == port && !row.id().isEmpty())
                .map(Row::id)
                .findFirst();
    }

    @Override
    public boolean isSentinel(int port) {
        return group.member(port).kind().isSentinel();
    }

    @Override
    public String placeOf(int port, TargetSelector.Area area) {
        int plannedPort =
                isSentinel(port)
                        ? SentinelPlan.FIRST_PORT + SentinelPorts.of(plan).indexOf(port)
                        : port;
        Location location = plan.locations().get(plannedPort);
        return location == null ? "" : location.name(area);
    }

    /// The roles at one moment, for resolving one target.
    private record Snapshot(Roles places, List<Node<Integer>> nodes)
            implements TargetResolver.Roles<Node<Integer>> {

        List<Node<Integer>> at(List<Integer> ports) {
            return nodes.stream().filter(node -> ports.contains(node.port())).toList();
        }

        @Override
        public List<Node<Integer>> findByPort(int port) {
            return at(List.of(port));
        }

        @Override
        public Optional<Node<Integer>> masterOf(int slot) {
            return all(Role.MASTER).stream()
                    .filter(node -> node.slots().contains(slot))
                    .max(Comparator.comparingLong(Node::epoch));
        }

        @Override
        public List<Node<Integer>> replicasOf(List<Node<Integer>> masters) {
            return masters.stream()
                    .flatMap(master ->
                            nodes.stream()
                                    .filter(node ->
                                            node.master().equals(Optional.of(master.port()))))
                    .toList();
        }

        @Override
        public List<Node<Integer>> voters() {
            return all(Role.MASTER).stream().filter(node -> !node.slots().isEmpty()).toList();
        }

        @Override
        public List<Node<Integer>> all(Role role) {
            return nodes.stream()
                    .filter(node ->
                            role == Role.NODE ? node.role() != Role.SENTINEL : node.role() == role)
                    .toList();
        }

        @Override
        public boolean isUp(Node<Integer> node) {
            return node.isUp();
        }

        @Override
        public String placeOf(Node<Integer> node, TargetSelector.Area area) {
            return places.placeOf(node.port(), area);
        }

        @Override
        public Comparator<Node<Integer>> bestFirst() {
            return Comparator.<Node<Integer>>comparingLong(Node::offset)
                    .reversed()
                    .thenComparing(Node::id);
        }
    }
}
