package hearsay.node.remote;

import akka.actor.ActorSystem;
import akka.actor.Props;
import akka.actor.typed.ActorRef;
import akka.actor.typed.Behavior;
import akka.actor.typed.SupervisorStrategy;
import akka.actor.typed.javadsl.AbstractBehavior;
import akka.actor.typed.javadsl.ActorContext;
import akka.actor.typed.javadsl.Adapter;
import akka.actor.typed.javadsl.Behaviors;
import akka.actor.typed.javadsl.Receive;
import akka.actor.typed.javadsl.TimerScheduler;
import akka.cluster.ClusterEvent.ClusterDomainEvent;
import akka.cluster.ClusterEvent.MemberRemoved;
import akka.cluster.ClusterEvent.ReachabilityEvent;
import akka.cluster.ClusterEvent.ReachableMember;
import akka.cluster.ClusterEvent.UnreachableMember;
import akka.cluster.DowningProvider;
import akka.cluster.Member;
import akka.cluster.typed.Cluster;
import akka.cluster.typed.Down;
import akka.cluster.typed.Subscribe;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import scala.Option;
import scala.concurrent.duration.FiniteDuration;

/// Removes a JVM from the Akka cluster only when its port *refuses* a connection, which proves that
/// the process is gone. A paused, slow or partitioned JVM stays an unreachable member and returns
/// when it responds again. The cluster therefore never splits permanently and never waits for dead
/// members.
///
/// A machine that is down does not refuse connections. If `hearsay.downing.silence` is a duration
/// rather than `off`, a member is also removed after being unreachable for that long. Both sides of
/// a partition then remove each other, and the program that sets this option must rejoin them.
///
/// `DowningProvider` exists only in the classic API, so the typed actor is adapted to `Props`.
public final class RefusedPortDowning extends DowningProvider {

    private final ActorSystem system;

    public RefusedPortDowning(ActorSystem system) {
        this.system = system;
    }

    @Override
    public FiniteDuration downRemovalMargin() {
        return FiniteDuration.Zero();
    }

    @Override
    public Option<Props> downingActorProps() {
        var config = system.settings().config();
        var probeInterval = config.getDuration("hearsay.downing.knock-every");
        boolean timeoutDisabled = config.getString("hearsay.downing.silence").equals("off");
        var unreachableTimeout =
                timeoutDisabled
                        ? Optional.<Duration>empty()
                        : Optional.of(config.getDuration("hearsay.downing.silence"));
        return Option.apply(Adapter.props(() -> Watcher.create(probeInterval, unreachableTimeout)));
    }

    private sealed interface Command {}

    private record MembershipChanged(ClusterDomainEvent event) implements Command {}

    private record ProbeMember(Member member) implements Command {}

    private record ProbeReported(PeerProbe.Event event) implements Command {}

    private record UnreachableTimeout(Member member) implements Command {}

    /// Probes the ports of unreachable members without blocking, using one [PeerProbe] each.
    private static final class Watcher extends AbstractBehavior<Command> {

        private record Probe(Member member, ActorRef<Void> actor) {}

        private final TimerScheduler<Command> timers;
        private final Cluster cluster;
        private final ActorRef<PeerProbe.Event> probeEvents;
        private final Duration probeInterval;
        private final Optional<Duration> unreachableTimeout;
        private final Map<Long, Probe> activeProbes = new LinkedHashMap<>();
        private long lastProbeId;

        static Behavior<Command> create(Duration probeInterval, Optional<Duration> timeout) {
            Behavior<Command> watcher =
                    Behaviors.setup(context ->
                            Behaviors.withTimers(timers ->
                                    new Watcher(context, timers, probeInterval, timeout)));
            return Behaviors.supervise(watcher).onFailure(SupervisorStrategy.restart());
        }

        private Watcher(
                ActorContext<Command> context,
                TimerScheduler<Command> timers,
                Duration probeInterval,
                Optional<Duration> unreachableTimeout) {
            super(context);
            this.timers = timers;
            this.probeInterval = probeInterval;
            this.unreachableTimeout = unreachableTimeout;
            probeEvents = context.messageAdapter(PeerProbe.Event.class, ProbeReported::new);
            cluster = Cluster.get(context.getSystem());
            var events = context.messageAdapter(ClusterDomainEvent.class, MembershipChanged::new);
            var subscriptions = cluster.subscriptions();
            subscriptions.tell(Subscribe.create(events.narrow(), ReachabilityEvent.class));
            subscriptions.tell(Subscribe.create(events.narrow(), MemberRemoved.class));
        }

        @Override
        public Receive<Command> createReceive() {
            return newReceiveBuilder().onMessage(Command.class, this::on).build();
        }

        private Behavior<Command> on(Command command) {
            switch (command) {
                case MembershipChanged(UnreachableMember event) -> onUnreachable(event.member());
                case MembershipChanged(ReachableMember event) -> cancel(event.member());
                case MembershipChanged(MemberRemoved event) -> cancel(event.member());
                case MembershipChanged _ -> {
                    return Behaviors.unhandled();
                }
                case ProbeMember(var member) -> startProbe(member);
                case ProbeReported(PeerProbe.Connected connected) ->
                        onProbeResult(connected.id(), false);
                case ProbeReported(PeerProbe.Disconnected lost) ->
                        onProbeResult(lost.id(), lost.refused());
                case UnreachableTimeout(var member) -> down(member);
            }
            return this;
        }

        private void onUnreachable(Member member) {
            scheduleProbe(member);
            unreachableTimeout.ifPresent(delay ->
                    timers.startSingleTimer(
                            timeoutKey(member), new UnreachableTimeout(member), delay));
        }

        private static String timeoutKey(Member member) {
            return "timeout of " + member.uniqueAddress();
        }

        private void scheduleProbe(Member member) {
            timers.startSingleTimer(member.uniqueAddress(), new ProbeMember(member), probeInterval);
        }

        private void cancel(Member member) {
            timers.cancel(member.uniqueAddress());
            timers.cancel(timeoutKey(member));
            for (var probes = activeProbes.values().iterator(); probes.hasNext(); ) {
                var probe = probes.next();
                if (!probe.member.equals(member)) continue;
                getContext().stop(probe.actor);
                probes.remove();
            }
        }

        private void startProbe(Member member) {
            long id = ++lastProbeId;
            var actor =
                    PeerProbe.spawn(getContext(), id, member.address(), probeInterval, probeEvents);
            activeProbes.put(id, new Probe(member, actor));
        }

        private void onProbeResult(long id, boolean refused) {
            var probe = activeProbes.remove(id);
            if (probe == null) return;
            getContext().stop(probe.actor);
            var member = probe.member;
            if (refused) {
                getContext().getLog().info("The JVM at {} is gone", member.address());
                down(member);
            }
            scheduleProbe(member);
        }

        private void down(Member member) {
            cluster.manager().tell(new Down(member.address()));
        }
    }
}
