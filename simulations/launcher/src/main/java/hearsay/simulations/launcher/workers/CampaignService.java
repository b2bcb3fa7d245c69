package hearsay.simulations.launcher.workers;

import akka.actor.typed.ActorRef;
import akka.actor.typed.Behavior;
import akka.actor.typed.javadsl.AbstractBehavior;
import akka.actor.typed.javadsl.ActorContext;
import akka.actor.typed.javadsl.Behaviors;
import akka.actor.typed.javadsl.Receive;
import akka.actor.typed.javadsl.TimerScheduler;
import hearsay.simulations.console.ProgramVersion;
import hearsay.simulations.launcher.machines.JsonSerializable;
import java.time.Duration;
import java.util.Map;
import java.util.function.Function;

/// Starts a machine's [Dispatcher] and [WorkerPool] for each campaign, on lease. The command renews
/// the leases every second. A renewal also replaces whatever was lost to a crash or a restart, and
/// the actors of a command that has exited stop by themselves.
public final class CampaignService extends AbstractBehavior<CampaignService.Command> {

    public sealed interface Command {}

    /// Asks this machine to dispatch a campaign to the given machines.
    ///
    /// @param id unique for each pair of campaign and dispatching machine
    /// @param hosts the services that are to run seeds, by host name
    public record Dispatch(
            String id,
            CampaignSpec spec,
            ActorRef<Coordinator.Command> coordinator,
            Map<String, ActorRef<Command>> hosts)
            implements Command, JsonSerializable {}

    record Work(String id, CampaignSpec spec, String host, ActorRef<Dispatcher.Command> dispatcher)
            implements Command, JsonSerializable {}

    private record LeaseExpired(ActorRef<?> child) implements Command {}

    public static final String NAME = "campaigns";

    /// Long enough to outlast a full garbage collection in the command.
    static final Duration LEASE = Duration.ofSeconds(15);

    private final TimerScheduler<Command> timers;
    private final Function<CampaignSpec, Simulator> simulators;

    public static Behavior<Command> create(Function<CampaignSpec, Simulator> simulators) {
        return Behaviors.setup(context ->
                Behaviors.withTimers(timers -> new CampaignService(context, timers, simulators)));
    }

    private CampaignService(
            ActorContext<Command> context,
            TimerScheduler<Command> timers,
            Function<CampaignSpec, Simulator> simulators) {
        super(context);
        this.timers = timers;
        this.simulators = simulators;
    }

    @Override
    public Receive<Command> createReceive() {
        return newReceiveBuilder().onMessage(Command.class, this::on).build();
    }

    private Behavior<Command> on(Command command) {
        switch (command) {
            case Dispatch(var id, var spec, var coordinator, var hosts) -> {
                var dispatcher = lease("dispatcher-" + id, Dispatcher.create(id, coordinator));
                hosts.forEach(
                        (host, service) -> service.tell(new Work(id, spec, host, dispatcher)));
            }
            case Work(var id, var spec, var host, var dispatcher) -> {
                // An agent that was restarted with another build is offered work until the command
                // has polled the hosts again. The command then reports the exclusion.
                if (!ProgramVersion.fullVersion().equals(spec.version())) return this;
                lease(
                        "workers-" + id,
                        WorkerPool.create(id, host, () -> simulators.apply(spec), dispatcher));
            }
            case LeaseExpired(var child) -> getContext().stop(child);
        }
        return this;
    }

    /// Starts the named child unless it is running, and renews its lease.
    private <T> ActorRef<T> lease(String name, Behavior<T> behavior) {
        ActorRef<T> child =
                getContext()
                        .getChild(name)
                        .map(ActorRef::<T>unsafeUpcast)
                        .orElseGet(() -> getContext().spawn(behavior, name));
        timers.startSingleTimer(name, new LeaseExpired(child), LEASE);
        return child;
    }
}
