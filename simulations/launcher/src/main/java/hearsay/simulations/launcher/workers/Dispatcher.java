package hearsay.simulations.launcher.workers;

import akka.Done;
import akka.actor.typed.ActorRef;
import akka.actor.typed.Behavior;
import akka.actor.typed.delivery.ConsumerController;
import akka.actor.typed.delivery.WorkPullingProducerController;
import akka.actor.typed.delivery.WorkPullingProducerController.RequestNext;
import akka.actor.typed.javadsl.ActorContext;
import akka.actor.typed.javadsl.AskPattern;
import akka.actor.typed.javadsl.Behaviors;
import akka.actor.typed.receptionist.ServiceKey;
import hearsay.simulations.launcher.machines.JsonSerializable;
import hearsay.simulations.simulator.experiment.runner.SeedResult;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// The producer of a campaign's reliable delivery. Whenever a worker has demand, it pulls seeds
/// from the [Coordinator]. Akka redelivers the unconfirmed items of a worker that stops or whose
/// machine is lost.
final class Dispatcher {

    sealed interface Command {}

    /// Passes a worker's message on to the coordinator, which other machines cannot connect to.
    record Submit(String host, List<SeedResult> results, ActorRef<Done> replyTo)
            implements Command, JsonSerializable {}

    record ReportFailure(String host, String reason) implements Command, JsonSerializable {}

    private record Demand(RequestNext<WorkItem> request) implements Command {}

    private record Pulled(RequestNext<WorkItem> request, Coordinator.Seeds work)
            implements Command {}

    /// @param probeText see [Coordinator.Seeds]
    record WorkItem(List<Long> seeds, @Nullable String probeText, ActorRef<Command> replyTo)
            implements JsonSerializable {}

    /// Timeout for the coordinator's replies, which wait for its journal.
    static final Duration TIMEOUT = Duration.ofSeconds(10);

    private Dispatcher() {}

    /// Returns the key under which a campaign's workers register with the receptionist.
    static ServiceKey<ConsumerController.Command<WorkItem>> workersKey(String campaignId) {
        return ServiceKey.create(ConsumerController.serviceKeyClass(), campaignId);
    }

    static Behavior<Command> create(String campaignId, ActorRef<Coordinator.Command> coordinator) {
        return Behaviors.setup(context -> {
            var producer =
                    context.spawn(
                            WorkPullingProducerController.create(
                                    WorkItem.class,
                                    campaignId,
                                    workersKey(campaignId),
                                    Optional.empty()),
                            "producer");
            context.watch(producer);
            producer.tell(
                    new WorkPullingProducerController.Start<>(
                            context.messageAdapter(
                                    WorkPullingProducerController.<WorkItem>requestNextClass(),
                                    Demand::new)));
            return Behaviors.receiveMessage(command -> {
                on(command, context, coordinator);
                return Behaviors.same();
            });
        });
    }

    private static void on(
            Command command,
            ActorContext<Command> context,
            ActorRef<Coordinator.Command> coordinator) {
        switch (command) {
            case Demand(var request) ->
                    context.ask(
                            Coordinator.Seeds.class,
                            coordinator,
                            TIMEOUT,
                            Coordinator.Pull::new,
                            (reply, _) -> reply == null ? command : new Pulled(request, reply));
            case Pulled(var request, var work) ->
                    request.sendNextTo()
                            .tell(new WorkItem(work.seeds(), work.probeText(), context.getSelf()));
            case Submit(var host, var results, var replyTo) ->
                    AskPattern.<Coordinator.Command, Done>ask(
                                    coordinator,
                                    ack -> new Coordinator.Submit(host, results, ack),
                                    TIMEOUT,
                                    context.getSystem().scheduler())
                            .thenAccept(replyTo::tell);
            case ReportFailure(var host, var reason) ->
                    coordinator.tell(new Coordinator.ReportFailure(host, reason));
        }
    }
}
