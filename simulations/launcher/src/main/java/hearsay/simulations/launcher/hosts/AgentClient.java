package hearsay.simulations.launcher.hosts;

import akka.actor.typed.ActorRef;
import akka.actor.typed.ActorSystem;
import akka.actor.typed.Behavior;
import akka.actor.typed.javadsl.AskPattern;
import akka.pattern.StatusReply;
import com.typesafe.config.Config;
import hearsay.simulations.console.CommandFailedException;
import hearsay.simulations.launcher.hosts.Membership.Group;
import hearsay.simulations.launcher.machines.AgentOperations;
import hearsay.simulations.launcher.machines.AgentRequest;
import hearsay.simulations.launcher.machines.AgentRequest.Ping;
import hearsay.simulations.launcher.machines.JsonSerializable;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Supplier;
import java.util.stream.Stream;

/// A blocking client for the agents. It talks to one of them, the gateway, which relays to the
/// others. That is this machine's agent if it runs: another one can reply only if no firewall
/// blocks the command's port.
final class AgentClient {

    /// Timeout for requests that an agent answers from memory, including the first connection.
    static final int PING_TIMEOUT_SECONDS = 15;

    /// Interval for repeating such requests, because the first message to a restarted agent is
    /// lost.
    private static final int RETRY_MILLIS = 1_000;

    private final ActorSystem<?> system;

    /// The candidates for the gateway, which is the first of them.
    private volatile List<HostAddress> agents;

    AgentClient(ActorSystem<?> system, List<HostAddress> agents) {
        this.system = system;
        this.agents = agents;
    }

    /// Starts a command's actor system, with the directory's key and at its agent's IP address.
    static AgentClient start(AgentDirectory directory, Behavior<?> guardian, Config overrides)
            throws IOException {
        List<HostAddress> agents = directory.hosts().stream().map(KnownHost::address).toList();
        return new AgentClient(
                Remoting.start(
                        guardian,
                        "command.conf",
                        overrides,
                        directory.authority(),
                        agents.getFirst().ip(),
                        0),
                agents);
    }

    ActorSystem<?> system() {
        return system;
    }

    HostAddress gateway() {
        return agents.getFirst();
    }

    /// Returns the group as the first agent that answers sees it, and makes that agent the gateway.
    Optional<Group> findGroup() {
        for (HostAddress agent : agents) {
            if (!agent.isListening()) continue;
            Optional<Group> group = askMembership(agent, Membership.ListHosts::new);
            if (group.isEmpty()) continue;
            Stream<HostAddress> present =
                    group.get().hosts().stream().map(info -> info.host().address());
            agents =
                    Stream.of(Stream.of(agent), agents.stream(), present)
                            .flatMap(part -> part)
                            .distinct()
                            .toList();
            return group;
        }
        return Optional.empty();
    }

    /// @throws CommandFailedException if no agent answers
    Group group() {
        return findGroup()
                .orElseThrow(() ->
                        agents.stream().noneMatch(HostAddress::isListening)
                                ? AgentOperations.noAgent()
                                : new CommandFailedException(
                                        CommandFailedException.NO_CLUSTER,
                                        "The agent at %s does not answer. It may run another version of Hearsay. Start it again with: %s"
                                                .formatted(gateway(), gateway().hostCommand())));
    }

    /// Sends an idempotent request to an agent's [Membership].
    <R> Optional<R> askMembership(
            HostAddress agent,
            akka.japi.function.Function<ActorRef<R>, Membership.Command> request) {
        ActorRef<Membership.Command> membership = Remoting.actorAt(system, agent, Membership.NAME);
        Duration timeout = Duration.ofSeconds(PING_TIMEOUT_SECONDS);
        return repeat(
                () -> AskPattern.ask(membership, request, timeout, system.scheduler()),
                PING_TIMEOUT_SECONDS);
    }

    /// Sends a request at most once, and only to an agent that has just answered a ping: a request
    /// that waited in a queue for its agent could take effect long after its timeout. Further pings
    /// end the wait if the agent is lost.
    ///
    /// @throws IOException if there is no reply, or the agent could not serve the request
    @SuppressWarnings("unchecked") // AgentNodeService replies with the request's type argument.
    <R extends JsonSerializable> R call(
            HostAddress host, AgentRequest<R> request, int timeoutSeconds) throws IOException {
        Optional<?> incarnation = ping(host, Math.min(timeoutSeconds, PING_TIMEOUT_SECONDS));
        if (incarnation.isEmpty()) throw new IOException("its agent is stopped or unreachable");
        var reply =
                RequestRouter.send(system, gateway(), host, request, timeoutSeconds)
                        .toCompletableFuture();
        while (await(reply).isEmpty()) {
            if (reply.isCompletedExceptionally())
                throw new IOException("no reply within " + timeoutSeconds + " s");
            if (!ping(host, PING_TIMEOUT_SECONDS).equals(incarnation) && !reply.isDone())
                throw new IOException("its agent was lost");
        }
        if (reply.join().isError()) throw new IOException(reply.join().getError().getMessage());
        return (R) reply.join().getValue();
    }

    /// Returns the reply to a quick request, or empty if there is none.
    <R extends JsonSerializable> Optional<R> tryCall(KnownHost host, AgentRequest<R> request) {
        try {
            return Optional.of(call(host.address(), request, PING_TIMEOUT_SECONDS));
        } catch (IOException _) {
            return Optional.empty();
        }
    }

    private Optional<JsonSerializable> ping(HostAddress host, int timeoutSeconds) {
        return repeat(
                () ->
                        RequestRouter.send(system, gateway(), host, new Ping(), timeoutSeconds)
                                .thenApply(StatusReply::getValue),
                timeoutSeconds);
    }

    /// Repeats a request until any attempt is answered.
    private static <R> Optional<R> repeat(
            Supplier<CompletionStage<R>> request, int timeoutSeconds) {
        var first = new CompletableFuture<R>();
        for (long millis = 0;
                !first.isDone() && millis < timeoutSeconds * 1000L;
                millis += RETRY_MILLIS) {
            var _ = request.get().thenAccept(first::complete);
            await(first);
        }
        return Optional.ofNullable(first.getNow(null));
    }

    private static <R> Optional<R> await(CompletableFuture<R> reply) {
        try {
            return Optional.of(reply.get(RETRY_MILLIS, TimeUnit.MILLISECONDS));
        } catch (TimeoutException | ExecutionException _) {
            return Optional.empty();
        } catch (InterruptedException _) {
            throw CommandFailedException.interrupted();
        }
    }
}
