package hearsay.node.remote;

import akka.actor.Address;
import akka.actor.typed.Props;
import akka.actor.typed.javadsl.Behaviors;
import akka.cluster.ClusterEvent;
import akka.cluster.typed.Cluster;
import akka.cluster.typed.Subscribe;
import hearsay.node.remote.MembershipChange.Kind;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.function.Consumer;

/// Follows Akka's cluster events only to report them, with the actors that the [NodeDirectory]
/// lists. Thread-safe.
public final class MembershipMonitor {
    private final Jvm jvm;
    private final Consumer<MembershipChange> listener;
    private volatile List<NodeDirectory.Entry> entries = List.of();

    /// @param listener called on Akka's threads
    public MembershipMonitor(Jvm jvm, Consumer<MembershipChange> listener) {
        this.jvm = jvm;
        this.listener = listener;

        var subscriber =
                jvm.spawn(
                        Behaviors.<ClusterEvent.ClusterDomainEvent>receiveMessage(event -> {
                            on(event);
                            return Behaviors.same();
                        }),
                        "membership",
                        Props.empty());
        Cluster.get(jvm.system())
                .subscriptions()
                .tell(Subscribe.create(subscriber, ClusterEvent.ClusterDomainEvent.class));
    }

    public void setEntries(List<NodeDirectory.Entry> current) {
        entries = current;
    }

    public MembershipView view() {
        var state = Cluster.get(jvm.system()).state();
        var members = new ArrayList<MembershipView.Member>();
        for (var member : state.getMembers())
            members.add(
                    new MembershipView.Member(
                            Jvm.toText(member.address()),
                            member.status().toString().toLowerCase(Locale.ROOT),
                            !state.getUnreachable().contains(member),
                            actorsOf(member.address())));
        return new MembershipView(
                Jvm.toText(jvm.system().address()),
                state.leader().isEmpty() ? "" : Jvm.toText(state.getLeader()),
                members);
    }

    private void on(ClusterEvent.ClusterDomainEvent event) {
        switch (event) {
            case ClusterEvent.MemberUp up -> report(Kind.UP, up.member().address());
            case ClusterEvent.UnreachableMember lost ->
                    report(Kind.UNREACHABLE, lost.member().address());
            case ClusterEvent.ReachableMember back ->
                    report(Kind.REACHABLE, back.member().address());
            case ClusterEvent.MemberRemoved gone -> report(Kind.REMOVED, gone.member().address());
            case ClusterEvent.LeaderChanged change when change.leader().isDefined() ->
                    report(Kind.LEADER, change.getLeader());
            default -> {}
        }
    }

    private void report(Kind kind, Address address) {
        var actors = actorsOf(address);
        listener.accept(
                new MembershipChange(
                        kind,
                        Jvm.toText(address)
                                + (actors.isEmpty()
                                        ? ""
                                        : " (" + String.join(", ", actors) + ")")));
    }

    private List<String> actorsOf(Address address) {
        String name = Jvm.toText(address);
        return entries.stream()
                .filter(entry -> entry.jvm().equals(name))
                .map(NodeDirectory.Entry::name)
                .distinct()
                .toList();
    }
}
