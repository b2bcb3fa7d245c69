package hearsay.simulations.launcher.workers;

import akka.actor.typed.ActorRef;
import akka.actor.typed.Behavior;
import akka.actor.typed.PostStop;
import akka.actor.typed.javadsl.Behaviors;
import hearsay.simulations.syntax.InvalidScenarioException;
import java.io.UncheckedIOException;
import java.util.function.Supplier;

/// Owns a machine's [Simulator] for one campaign, and the [SeedWorker]s that feed it. If the
/// simulator fails, the pool reports that and stops.
final class WorkerPool {

    sealed interface Command {}

    private record Started(int threads) implements Command {}

    private record Failed(Throwable cause) implements Command {}

    private WorkerPool() {}

    static Behavior<Command> create(
            String campaignId,
            String host,
            Supplier<Simulator> simulators,
            ActorRef<Dispatcher.Command> dispatcher) {
        return Behaviors.setup(context -> {
            Simulator simulator;
            try {
                simulator = simulators.get();
            } catch (InvalidScenarioException | UncheckedIOException e) {
                return fail(host, e, dispatcher);
            }
            context.pipeToSelf(
                    simulator.threads(),
                    (threads, error) -> error == null ? new Started(threads) : new Failed(error));
            var failures = context.messageAdapter(Throwable.class, Failed::new);
            return Behaviors.receive(Command.class)
                    .onMessage(
                            Started.class,
                            started -> {
                                // The spare workers keep the cores busy while others await an
                                // acknowledgement.
                                int workers = started.threads + Math.ceilDiv(started.threads, 4);
                                for (int i = 0; i < workers; i++)
                                    context.spawnAnonymous(
                                            SeedWorker.create(
                                                    campaignId, host, simulator, failures));
                                return Behaviors.same();
                            })
                    .onMessage(Failed.class, failed -> fail(host, failed.cause, dispatcher))
                    .onSignal(
                            PostStop.class,
                            _ -> {
                                simulator.close();
                                return Behaviors.same();
                            })
                    .build();
        });
    }

    private static Behavior<Command> fail(
            String host, Throwable cause, ActorRef<Dispatcher.Command> dispatcher) {
        String reason = cause instanceof Error ? cause.toString() : "" + cause.getMessage();
        dispatcher.tell(new Dispatcher.ReportFailure(host, reason));
        return Behaviors.stopped();
    }
}
