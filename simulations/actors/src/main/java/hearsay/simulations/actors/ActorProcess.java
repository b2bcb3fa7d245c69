package hearsay.simulations.actors;

import static java.util.Objects.requireNonNull;

import akka.actor.testkit.typed.javadsl.ActorTestKit;
import akka.actor.typed.ActorRef;
import akka.actor.typed.Behavior;
import hearsay.client.actor.NodeMessage;
import hearsay.client.actor.NodeView;
import hearsay.client.connection.Endpoint;
import hearsay.client.mailbox.NodeMailbox;
import hearsay.node.actor.NodeActor;
import hearsay.node.config.ConfigException;
import hearsay.node.link.LinkListener;
import hearsay.node.parts.NodeComponents;
import hearsay.sentinel.actor.SentinelActor;
import hearsay.sentinel.actor.SentinelListener;
import hearsay.sentinel.member.Sentinel;
import hearsay.simulations.observer.eventlog.NodeNames;
import hearsay.simulations.testkit.embedded.ConfigErrors;
import hearsay.simulations.testkit.embedded.MemoryMachine;
import hearsay.simulations.testkit.group.MemberView;
import hearsay.simulations.testkit.group.ProcessView;
import hearsay.simulations.testkit.group.SentinelView;
import hearsay.simulations.testkit.group.ServerView;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// A node or a Sentinel in the user's test kit, from its start to its stop.
final class ActorProcess implements NodeActor.Owner, SentinelListener {

    static final Duration TIMEOUT = Duration.ofSeconds(30);
    static final Duration POLL_PERIOD = Duration.ofMillis(10);

    private final MemoryMachine machine;
    private final boolean isSentinel;
    private final NodeMailbox mailbox;
    private final MemoryNetwork.Endpoint links;
    private final PublishingLog log;

    /// Completes when the actor has stopped and its ports are free.
    private final CompletableFuture<?> stopped;

    private @Nullable ActorRef<NodeMessage> ref;

    // These fields are used only in the actor's turn.
    private @Nullable NodeComponents components;
    private @Nullable Sentinel sentinel;
    private boolean isListening;

    ActorProcess(
            MemoryMachine machine, boolean isSentinel, MemoryNetwork network, NodeNames names) {
        this.machine = machine;
        this.isSentinel = isSentinel;
        mailbox = new NodeMailbox(port(), this::computeView);
        links = network.new Endpoint(port(), mailbox);
        log = new PublishingLog(port(), names, mailbox::publish);
        stopped = mailbox.stopped().whenComplete((_, _) -> disconnect()).toCompletableFuture();
    }

    void spawn(ActorTestKit testKit, String name) {
        ref = testKit.spawn(behavior(), name);
    }

    private Behavior<NodeMessage> behavior() {
        try {
            return isSentinel
                    ? mailbox.around(
                            machine.sentinel(links, log, this),
                            SentinelActor.Message.class,
                            SentinelActor.Signal.SERVE)
                    : mailbox.around(
                            machine.node(links, log, this),
                            NodeActor.Message.class,
                            NodeActor.Signal.SERVE);
        } catch (ConfigException e) {
            throw ConfigErrors.toArgumentError(e);
        }
    }

    /// Waits until the actor has loaded its data and accepts clients.
    void awaitServing() {
        await("accept clients", this::isServing);
    }

    private boolean isServing() {
        return isListening && log.hasRole() && (isSentinel || !components().storage().isLoading());
    }

    /// Waits until a replica has synchronized, and a cluster node is linked to all others.
    void awaitJoined() {
        await(
                "join its group",
                () -> {
                    var membership = components().membership();
                    if (membership == null) return isMasterOrSynced(ServerView.of(components()));
                    var view = MemberView.of(components(), membership.member());
                    return isMasterOrSynced(view)
                            && view.isOk()
                            && view.unlinked().isEmpty()
                            && view.suspected().isEmpty();
                });
    }

    private static boolean isMasterOrSynced(ProcessView view) {
        return view.isMaster() || view.isInSync();
    }

    /// Waits until a Sentinel is connected to all instances of its group.
    void awaitMonitoring(String masterName, int replicas, int otherSentinels) {
        await(
                "reach its group",
                () -> {
                    var view =
                            SentinelView.of(
                                    requireNonNull(sentinel),
                                    masterName,
                                    components().server().nowMillis());
                    return view.isQuiet()
                            && view.replicas() >= replicas
                            && view.sentinels() >= otherSentinels;
                });
    }

    private void await(String goal, Supplier<Boolean> condition) {
        long startNanos = System.nanoTime();
        while (!inTurn(condition).orElseThrow(() -> failure("stopped before it could " + goal))) {
            if (System.nanoTime() - startNanos > TIMEOUT.toNanos())
                throw failure("did not " + goal + " within " + TIMEOUT.toSeconds() + " s");
            LockSupport.parkNanos(POLL_PERIOD.toNanos());
        }
    }

    /// Returns the current view; empty if the actor has stopped.
    Optional<NodeView> view() {
        return inTurn(this::computeView);
    }

    private NodeView computeView() {
        if (sentinel == null) return Views.ofNode(components());
        return Views.ofSentinel(sentinel, components().server().nowMillis());
    }

    /// Stops the actor after the messages that are in its mailbox, and waits for that.
    void stop() {
        mailbox.execute(mailbox::stop);
        join(stopped.handle((_, _) -> true));
    }

    private <T> Optional<T> inTurn(Supplier<T> query) {
        var result = CompletableFuture.supplyAsync(query, mailbox);
        join(CompletableFuture.anyOf(result, stopped));
        return result.isDone() ? Optional.of(result.join()) : Optional.empty();
    }

    private void join(Future<?> future) {
        try {
            future.get(TIMEOUT.toSeconds(), TimeUnit.SECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException("interrupted while waiting for node " + port(), e);
        } catch (ExecutionException e) {
            throw new IllegalStateException("node " + port() + " failed: " + e.getCause(), e);
        } catch (TimeoutException _) {
            throw failure("did not answer within " + TIMEOUT.toSeconds() + " s");
        }
    }

    private IllegalStateException failure(String problem) {
        return new IllegalStateException(
                "node %s %s; its last warning: %s".formatted(port(), problem, log.lastWarning()));
    }

    private void disconnect() {
        links.close();
        machine.detachFromBus();
    }

    int port() {
        return machine.address().port();
    }

    boolean isSentinel() {
        return isSentinel;
    }

    ActorRef<NodeMessage> ref() {
        return requireNonNull(ref);
    }

    private NodeComponents components() {
        return requireNonNull(components);
    }

    @Override
    public void onCreated(NodeComponents created) {
        components = created;
        machine.skipStartupDelay(created);
    }

    @Override
    public void onCreated(NodeComponents created, Sentinel core) {
        components = created;
        sentinel = core;
    }

    @Override
    public void onReady(LinkListener clients) {
        mailbox.open(clients);
        links.listen(clients);
        isListening = true;
    }

    @Override
    public void onExit(boolean failed) {
        mailbox.stop();
    }

    @Override
    public void onStopped(boolean failed) {
        mailbox.stop();
    }

    @Override
    public void onCrash(int exitStatus) {
        // The Sentinel's remaining effects in this turn must not reach anybody.
        links.close();
        mailbox.stop();
    }
}
