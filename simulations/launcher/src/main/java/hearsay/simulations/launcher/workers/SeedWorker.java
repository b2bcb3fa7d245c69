package hearsay.simulations.launcher.workers;

import akka.Done;
import akka.actor.typed.ActorRef;
import akka.actor.typed.Behavior;
import akka.actor.typed.SupervisorStrategy;
import akka.actor.typed.delivery.ConsumerController;
import akka.actor.typed.javadsl.ActorContext;
import akka.actor.typed.javadsl.Behaviors;
import hearsay.simulations.launcher.workers.Dispatcher.WorkItem;
import hearsay.simulations.simulator.experiment.runner.SeedResult;
import java.util.List;

/// A consumer of a campaign's reliable delivery. It runs one work item at a time, and confirms it
/// when the coordinator has stored the results.
final class SeedWorker {

    sealed interface Command {}

    private record Delivered(ConsumerController.Delivery<WorkItem> delivery) implements Command {}

    private record Simulated(
            ConsumerController.Delivery<WorkItem> delivery, List<SeedResult> results)
            implements Command {}

    private record Stored(ConsumerController.Delivery<WorkItem> delivery) implements Command {}

    private record NotStored() implements Command {}

    private record SimulatorFailed(Throwable cause) implements Command {}

    private SeedWorker() {}

    /// A worker whose results are not acknowledged restarts with a new consumer, so that its items
    /// are redelivered.
    ///
    /// @param failures receives the error if the simulator fails
    static Behavior<Command> create(
            String campaignId, String host, Simulator simulator, ActorRef<Throwable> failures) {
        return Behaviors.supervise(
                        Behaviors.<Command>setup(
                                context -> start(context, campaignId, host, simulator, failures)))
                .onFailure(
                        IllegalStateException.class,
                        SupervisorStrategy.restart().withLoggingEnabled(false));
    }

    private static Behavior<Command> start(
            ActorContext<Command> context,
            String campaignId,
            String host,
            Simulator simulator,
            ActorRef<Throwable> failures) {
        var deliveries =
                context.messageAdapter(
                        ConsumerController.<WorkItem>deliveryClass(), Delivered::new);
        context.spawnAnonymous(ConsumerController.create(Dispatcher.workersKey(campaignId)))
                .tell(new ConsumerController.Start<>(deliveries));
        return Behaviors.receiveMessage(command -> {
            switch (command) {
                case Delivered(var delivery) ->
                        context.pipeToSelf(
                                simulator.run(
                                        delivery.message().seeds(), delivery.message().probeText()),
                                (results, error) ->
                                        error == null
                                                ? new Simulated(delivery, results)
                                                : new SimulatorFailed(error));
                case Simulated(var delivery, var results) ->
                        context.ask(
                                Done.class,
                                delivery.message().replyTo(),
                                Dispatcher.TIMEOUT,
                                replyTo -> new Dispatcher.Submit(host, results, replyTo),
                                (done, _) -> done == null ? new NotStored() : new Stored(delivery));
                case Stored(var delivery) ->
                        delivery.confirmTo().tell(ConsumerController.confirmed());
                case NotStored() -> throw new IllegalStateException("the results were not stored");
                case SimulatorFailed(var cause) -> failures.tell(cause);
            }
            return Behaviors.same();
        });
    }
}
