package hearsay.simulations.testkit.group;

import hearsay.node.fault.ClientFaultRule;
import hearsay.simulations.faults.fault.ClientFaultSyntax;
import hearsay.simulations.faults.fault.Fault;
import hearsay.simulations.faults.fault.Topology;
import hearsay.simulations.faults.testbed.Cut;
import hearsay.simulations.faults.testbed.Effect;
import hearsay.simulations.faults.testbed.LiveRoles;
import hearsay.simulations.faults.testbed.LiveTestbed;
import hearsay.simulations.faults.testbed.Network;
import hearsay.simulations.faults.testbed.Operator;
import hearsay.simulations.faults.testbed.Roles;
import hearsay.simulations.faults.testbed.Route;
import hearsay.simulations.faults.testbed.RuntimeKind;
import hearsay.simulations.faults.testbed.Target;
import hearsay.simulations.testkit.hosting.ClusterGroup;
import hearsay.simulations.testkit.hosting.ManagedGroup;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

/// The nodes of a group, as the nemesis sees them. A subclass adds the faults that differ between
/// real and virtual time. Thread-safe.
public abstract class GroupTestbed implements LiveTestbed, Network {

    /// Explains why a link condition had no effect.
    protected static final String NO_TRAFFIC =
            "it hit no traffic between nodes; to affect clients, use a client fault such as delay-reply or drop-reply";

    private final Group group;

    protected GroupTestbed(Group group) {
        this.group = group;
    }

    @Override
    public RuntimeKind runtime() {
        return RuntimeKind.EMBEDDED;
    }

    @Override
    public Topology.Kind topology() {
        if (group instanceof ClusterGroup) return Topology.Kind.CLUSTER;
        if (group instanceof ManagedGroup) return Topology.Kind.MANAGED;
        return roles().isSentinel(ports().getLast())
                ? Topology.Kind.SENTINEL
                : Topology.Kind.STANDALONE;
    }

    @Override
    public List<Integer> ports() {
        return Arrays.stream(group.ports()).boxed().toList();
    }

    @Override
    public Roles roles() {
        return new LiveRoles(() ->
                group.nodes().stream()
                        .map(group::snapshot)
                        .map(node -> node.map(GroupNode::port))
                        .toList());
    }

    @Override
    public Optional<Network> network() {
        return Optional.of(this);
    }

    @Override
    public Operator operator() {
        return new GroupOperator(group);
    }

    @Override
    public Effect addClientFault(ClientFaultRule rule, Target target) {
        long id =
                group.addClientFault(
                        rule.action().keyword(),
                        ClientFaultSyntax.toOptions(rule),
                        target.ports().stream().mapToInt(Integer::intValue).toArray());
        Runnable undo = () -> group.removeClientFault(id);
        return new Effect(
                undo,
                undo,
                () -> group.clientFault(id).applied(),
                () -> {
                    long matches = group.clientFault(id).matched();
                    return matches == 0
                            ? "no command or connection matched it; check its matchers against the command log. A handshake command such as INFO must be named"
                            : "skip or probability spared all its matches (%s)".formatted(matches);
                });
    }

    @Override
    public Effect loseWrites(int master) {
        var loss = group.loseWrites(master);
        return new Effect(loss::failover, loss::cancel, loss::lost, loss::whyNoneLost);
    }

    /// Bus messages can still flow in the other direction of a one-way cut, whereas streams stall
    /// in both, as TCP does without acknowledgements.
    @Override
    public Effect cut(Cut cut) {
        return cut(cut.route());
    }

    @Override
    public Effect hold(Target target) {
        return cut(target.route());
    }

    @Override
    public Effect holdMessages(Target target, Fault.HoldMessages fault) {
        group.forgetOrderedFailovers();
        var backend = group.backend();
        Effect effect = backend.onWiretap(wiretap -> wiretap.hold(target, fault).toEffect());
        Runnable unsubscribe =
                backend.onWiretap(
                        wiretap -> wiretap.subscribe(_ -> backend.eventLog().signalChange()));
        return effect.withUndo(() ->
                backend.onWiretap(_ -> {
                    unsubscribe.run();
                    effect.undo().run();
                    return true;
                }));
    }

    @Override
    public int releaseMessages(Route route, int count) {
        return group.backend().onWiretap(wiretap -> wiretap.release(route, count));
    }

    private Effect cut(Route route) {
        return group.cut(route);
    }

    @Override
    public void sleep(long nanos) throws InterruptedException {
        TimeUnit.NANOSECONDS.sleep(nanos);
    }

    @Override
    public void awaitKnownAsReplica(int port) {
        ((HostedCluster) group).awaitKnownAsReplica(port);
    }

    @Override
    public void awaitOwner(int slot, int port) {
        ((HostedCluster) group).awaitOwner(slot, port);
    }

    @Override
    public int awaitFailover(int slot, int oldMaster) {
        return group.awaitOrderedFailover(slot, oldMaster);
    }
}
