package hearsay.simulations.launcher.hosts;

import akka.Done;
import akka.actor.typed.ActorRef;
import akka.actor.typed.ActorSystem;
import akka.actor.typed.Behavior;
import akka.actor.typed.eventstream.EventStream;
import akka.actor.typed.javadsl.AbstractBehavior;
import akka.actor.typed.javadsl.ActorContext;
import akka.actor.typed.javadsl.Behaviors;
import akka.actor.typed.javadsl.Receive;
import akka.actor.typed.receptionist.Receptionist;
import akka.actor.typed.receptionist.ServiceKey;
import akka.cluster.ClusterEvent;
import akka.cluster.Member;
import akka.cluster.MemberStatus;
import akka.cluster.typed.Cluster;
import akka.cluster.typed.GetCurrentState;
import akka.cluster.typed.Subscribe;
import akka.remote.artery.ThisActorSystemQuarantinedEvent;
import hearsay.simulations.launcher.machines.JsonSerializable;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Tracks which hosts are present, and heals the group.
///
/// A host is *counted* when the receptionist lists it as reachable and it has sent a [Greeting]. An
/// agent is *ready* when it and every reachable member of its Akka cluster count each other.
///
/// Akka never merges two clusters, but a partition leaves two, and so do agents that start at the
/// same time. Agents therefore keep greeting the hosts of the [Roster] that they do not count. When
/// a greeting reveals a larger cluster, the agent moves to it.
final class Membership extends AbstractBehavior<Membership.Command> {

    sealed interface Command {}

    record ListHosts(ActorRef<Group> replyTo) implements Command, JsonSerializable {}

    /// Names a joining machine and adds it to the roster.
    record Admit(HostAddress address, ActorRef<KnownHost> replyTo)
            implements Command, JsonSerializable {}

    record Remove(KnownHost host, ActorRef<Done> replyTo) implements Command, JsonSerializable {}

    /// @param members the sender's Akka cluster; empty while it is joining
    /// @param counted the hosts that the sender counts
    record Greeting(
            HostInfo sender,
            Roster roster,
            Set<HostAddress> members,
            Set<HostAddress> counted,
            boolean wantsReply)
            implements Command, JsonSerializable {}

    record Listed(Map<HostAddress, ActorRef<Command>> agents) implements Command {}

    /// @param active the members that are reachable and not leaving
    record MembersChanged(Set<HostAddress> members, Set<HostAddress> active) implements Command {}

    /// The peer drops all messages of this actor system, and sends it none.
    record QuarantinedBy(HostAddress peer) implements Command {}

    record Tick() implements Command {}

    /// @param hosts the counted hosts, in order
    /// @param absent the other hosts of the roster
    record Group(List<HostInfo> hosts, List<KnownHost> absent, String joinCommand)
            implements JsonSerializable {}

    /// The agent's process, which outlives this actor and its actor system.
    interface Owner {

        Roster roster();

        String joinCommand();

        void onRosterChanged(Roster roster);

        /// Reports the counted hosts. The first call means that the agent is ready.
        void onHostsChanged(List<KnownHost> hosts);

        /// Leaves the current cluster, and joins that of the given members.
        void moveTo(Set<HostAddress> members);
    }

    static final String NAME = "membership";

    private static final ServiceKey<Command> AGENTS = ServiceKey.create(Command.class, "agents");

    private final HostInfo self;
    private final HostAddress address;
    private final Owner owner;
    private final Function<HostAddress, ActorRef<Command>> resolver;
    private final Map<HostAddress, Greeting> greetings = new HashMap<>();
    private Map<HostAddress, ActorRef<Command>> listed = Map.of();
    private MembersChanged cluster = new MembersChanged(Set.of(), Set.of());
    private Set<HostAddress> counted = Set.of();
    private boolean ready;

    static Behavior<Command> create(HostInfo self, Owner owner) {
        return Behaviors.setup(context -> {
            ActorSystem<?> system = context.getSystem();
            var listings = context.messageAdapter(Receptionist.Listing.class, Membership::toListed);
            context.watch(context.spawn(followCluster(context.getSelf()), "cluster"));
            system.receptionist().tell(Receptionist.register(AGENTS, context.getSelf()));
            system.receptionist().tell(Receptionist.subscribe(AGENTS, listings));
            var quarantines =
                    context.messageAdapter(
                            ThisActorSystemQuarantinedEvent.class,
                            event ->
                                    new QuarantinedBy(
                                            Remoting.hostAddress(event.remoteAddress().address())));
            system.eventStream()
                    .tell(
                            new EventStream.Subscribe<>(
                                    ThisActorSystemQuarantinedEvent.class, quarantines));
            Duration interval =
                    system.settings().config().getDuration("hearsay.agent.greeting-interval");
            return Behaviors.withTimers(timers -> {
                timers.startTimerWithFixedDelay(new Tick(), interval);
                return new Membership(
                        context, self, owner, peer -> Remoting.actorAt(system, peer, NAME));
            });
        });
    }

    /// Fetches the cluster's state after every event. `Cluster.state()` may lag behind the event.
    private static Behavior<Object> followCluster(ActorRef<Command> parent) {
        return Behaviors.setup(context -> {
            var subscriptions = Cluster.get(context.getSystem()).subscriptions();
            subscriptions.tell(
                    Subscribe.create(
                            context.getSelf().narrow(), ClusterEvent.ClusterDomainEvent.class));
            return Behaviors.receiveMessage(message -> {
                if (message instanceof ClusterEvent.CurrentClusterState state)
                    parent.tell(toMembers(state));
                else subscriptions.tell(new GetCurrentState(context.getSelf().narrow()));
                return Behaviors.same();
            });
        });
    }

    private static Listed toListed(Receptionist.Listing listing) {
        Map<HostAddress, ActorRef<Command>> agents = new HashMap<>();
        for (ActorRef<Command> agent : listing.getServiceInstances(AGENTS))
            if (agent.path().address().hasGlobalScope())
                agents.put(Remoting.hostAddress(agent.path().address()), agent);
        return new Listed(agents);
    }

    private static MembersChanged toMembers(ClusterEvent.CurrentClusterState state) {
        var result = new MembersChanged(new HashSet<>(), new HashSet<>());
        for (Member member : state.getMembers()) {
            result.members.add(Remoting.hostAddress(member.address()));
            boolean isStaying =
                    Set.of(MemberStatus.joining(), MemberStatus.weaklyUp(), MemberStatus.up())
                            .contains(member.status());
            if (isStaying && !state.getUnreachable().contains(member))
                result.active.add(Remoting.hostAddress(member.address()));
        }
        return result;
    }

    /// @param resolver finds the actor of a host that the receptionist does not list
    Membership(
            ActorContext<Command> context,
            HostInfo self,
            Owner owner,
            Function<HostAddress, ActorRef<Command>> resolver) {
        super(context);
        this.self = self;
        this.address = self.host().address();
        this.owner = owner;
        this.resolver = resolver;
    }

    @Override
    public Receive<Command> createReceive() {
        return newReceiveBuilder().onMessage(Command.class, this::on).build();
    }

    private Behavior<Command> on(Command command) {
        switch (command) {
            case ListHosts(var replyTo) -> replyTo.tell(group());
            case Admit(var joiner, var replyTo) -> {
                KnownHost host = owner.roster().nameFor(joiner);
                merge(Roster.of(List.of(host)));
                replyTo.tell(host);
            }
            case Remove(var host, var replyTo) -> {
                replyTo.tell(Done.done());
                merge(owner.roster().remove(host));
                greet(host.address(), false);
            }
            case Greeting greeting -> onGreeting(greeting);
            case Listed(var agents) -> {
                // A greeting is void when its sender has left or restarted.
                listed.forEach((peer, actor) -> {
                    if (!actor.equals(agents.get(peer))) greetings.remove(peer);
                });
                listed = agents;
                greetUnsettled();
            }
            case MembersChanged changed -> cluster = changed;
            case QuarantinedBy(var peer) -> onQuarantine(peer);
            case Tick() -> greetUnsettled();
        }
        recount();
        return this;
    }

    private void onGreeting(Greeting greeting) {
        HostAddress peer = greeting.sender.host().address();
        greetings.put(peer, greeting);
        merge(greeting.roster);
        if (greeting.wantsReply) greet(peer, false);
        boolean isApart = !greeting.members.contains(address) && !cluster.members.contains(peer);
        if (isApart
                && !isRemoved(greeting.sender)
                && shouldDissolve(cluster.members, greeting.members))
            owner.moveTo(greeting.members);
    }

    /// No greeting crosses a quarantine, and the split-brain resolver reacts only to one by a
    /// fellow member. An agent that is alone therefore needs a new actor system.
    private void onQuarantine(HostAddress peer) {
        boolean isAgent =
                owner.roster().hosts().stream().anyMatch(host -> host.address().equals(peer));
        if (isAgent && cluster.members.equals(Set.of(address))) owner.moveTo(Set.of(peer));
    }

    /// Returns true if, of two clusters that should be one, ours is the one to dissolve. Of equally
    /// large ones, that with the lowest address stays.
    static boolean shouldDissolve(Set<HostAddress> ours, Set<HostAddress> theirs) {
        if (ours.isEmpty()) return false;
        if (ours.size() != theirs.size()) return ours.size() < theirs.size();
        var order = Comparator.comparing(HostAddress::toString);
        return order.compare(Collections.min(ours, order), Collections.min(theirs, order)) > 0;
    }

    private void merge(Roster other) {
        Roster merged = owner.roster().merge(other);
        if (merged.equals(owner.roster())) return;
        owner.onRosterChanged(merged);
        greetUnsettled();
    }

    private void greetUnsettled() {
        Set<HostAddress> peers = new HashSet<>(listed.keySet());
        for (KnownHost host : owner.roster().hosts()) peers.add(host.address());
        peers.remove(address);
        for (HostAddress peer : peers) {
            Greeting last = greetings.get(peer);
            if (last == null || !countsEachOther(peer) || !last.roster.equals(owner.roster()))
                greet(peer, true);
        }
    }

    private void greet(HostAddress peer, boolean wantsReply) {
        Optional.ofNullable(listed.get(peer))
                .orElseGet(() -> resolver.apply(peer))
                .tell(new Greeting(self, owner.roster(), cluster.members, counted, wantsReply));
    }

    private boolean countsEachOther(HostAddress peer) {
        Greeting last = greetings.get(peer);
        return counted.contains(peer) && last != null && last.counted.contains(address);
    }

    private void recount() {
        Set<HostAddress> before = counted;
        List<KnownHost> hosts = hosts().stream().map(HostInfo::host).toList();
        counted = hosts.stream().map(KnownHost::address).collect(Collectors.toSet());
        for (HostAddress peer : counted)
            if (!before.contains(peer) && !peer.equals(address)) greet(peer, false);
        boolean wasReady = ready;
        ready |=
                cluster.active.contains(address)
                        && cluster.active.stream()
                                .allMatch(peer -> peer.equals(address) || countsEachOther(peer));
        if (ready && !(wasReady && counted.equals(before))) owner.onHostsChanged(hosts);
    }

    private List<HostInfo> hosts() {
        Stream<HostInfo> others =
                greetings.values().stream()
                        .map(Greeting::sender)
                        .filter(peer ->
                                listed.containsKey(peer.host().address()) && !isRemoved(peer));
        return Stream.concat(Stream.of(self), others)
                .sorted(Comparator.comparing(HostInfo::host, KnownHost.ORDER))
                .toList();
    }

    private boolean isRemoved(HostInfo peer) {
        return owner.roster().removed().contains(peer.host());
    }

    private Group group() {
        List<HostInfo> hosts = hosts();
        List<KnownHost> absent = new ArrayList<>(owner.roster().hosts());
        absent.removeAll(hosts.stream().map(HostInfo::host).toList());
        return new Group(hosts, absent, owner.joinCommand());
    }
}
