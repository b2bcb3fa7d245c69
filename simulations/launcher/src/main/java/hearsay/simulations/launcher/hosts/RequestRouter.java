package hearsay.simulations.launcher.hosts;

import akka.actor.typed.ActorRef;
import akka.actor.typed.ActorSystem;
import akka.actor.typed.Behavior;
import akka.actor.typed.javadsl.AskPattern;
import akka.actor.typed.javadsl.Behaviors;
import akka.pattern.StatusReply;
import hearsay.simulations.launcher.machines.AgentRequest;
import hearsay.simulations.launcher.machines.JsonSerializable;
import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/// Serves the [AgentRequest]s for this machine, and relays those for other machines, which cannot
/// connect to a command's port to reply.
final class RequestRouter {

    record Call(
            HostAddress target,
            AgentRequest<?> request,
            int timeoutSeconds,
            ActorRef<StatusReply<JsonSerializable>> replyTo)
            implements JsonSerializable {}

    static final String NAME = "requests";

    private RequestRouter() {}

    static Behavior<Call> create(HostAddress self, AgentNodeService service) {
        return Behaviors.receive((context, call) -> {
            ActorSystem<?> system = context.getSystem();
            CompletionStage<StatusReply<JsonSerializable>> reply =
                    call.target.equals(self)
                            ? CompletableFuture.supplyAsync(
                                    () -> serve(call.request, service, system),
                                    // A command may take minutes, and must not delay pings.
                                    task ->
                                            Thread.ofPlatform()
                                                    .daemon()
                                                    .name("request")
                                                    .start(task))
                            : send(
                                    system,
                                    call.target,
                                    call.target,
                                    call.request,
                                    call.timeoutSeconds);
            var _ = reply.thenAccept(call.replyTo::tell);
            return Behaviors.same();
        });
    }

    private static StatusReply<JsonSerializable> serve(
            AgentRequest<?> request, AgentNodeService service, ActorSystem<?> system) {
        try {
            return StatusReply.success(service.handle(request, system.startTime()));
        } catch (IOException | RuntimeException e) {
            return StatusReply.error(e.toString());
        }
    }

    /// Sends a request for `target` to the router of the agent `via`.
    static CompletionStage<StatusReply<JsonSerializable>> send(
            ActorSystem<?> system,
            HostAddress via,
            HostAddress target,
            AgentRequest<?> request,
            int timeoutSeconds) {
        return AskPattern.ask(
                Remoting.<Call>actorAt(system, via, NAME),
                replyTo -> new Call(target, request, timeoutSeconds, replyTo),
                Duration.ofSeconds(timeoutSeconds),
                system.scheduler());
    }
}
