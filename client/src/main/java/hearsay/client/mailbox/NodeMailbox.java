package hearsay.client.mailbox;

import static java.util.Objects.requireNonNull;

import akka.actor.typed.ActorRef;
import akka.actor.typed.Behavior;
import akka.actor.typed.BehaviorInterceptor;
import akka.actor.typed.PostStop;
import akka.actor.typed.Signal;
import akka.actor.typed.TypedActorContext;
import akka.actor.typed.javadsl.ActorContext;
import akka.actor.typed.javadsl.Behaviors;
import hearsay.client.actor.NodeEvent;
import hearsay.client.actor.NodeMessage;
import hearsay.client.actor.NodeMessage.Execute;
import hearsay.client.actor.NodeMessage.GetView;
import hearsay.client.actor.NodeMessage.Subscribe;
import hearsay.client.actor.NodeView;
import hearsay.client.connection.Reply;
import hearsay.node.link.LinkListener;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// Adds [NodeMessage] to the protocol of a node's or a Sentinel's actor.
///
/// It intercepts the actor's behavior, so the process is still one actor, and a node that is
/// launched without it pays nothing. Only [#execute] and [#stopped] may be called outside the
/// actor's turn.
public final class NodeMailbox implements Executor {

    private record Task(Runnable action) {}

    private record ClientStopped(ActorRef<?> client) {}

    private final int port;
    private final Supplier<NodeView> view;
    private final Map<ActorRef<?>, ActorLink> links = new LinkedHashMap<>();
    private final Set<ActorRef<NodeEvent>> subscribers = new LinkedHashSet<>();
    private final Deque<NodeMessage> pending = new ArrayDeque<>();
    private final CompletableFuture<ActorRef<Object>> self = new CompletableFuture<>();
    private final CompletableFuture<Boolean> stopped = new CompletableFuture<>();
    private @Nullable LinkListener clients;
    private int linkCount;
    private boolean isStopping;

    /// @param view called in the actor's turn, and only after [#open]
    public NodeMailbox(int port, Supplier<NodeView> view) {
        this.port = port;
        this.view = view;
    }

    /// Returns the extended behavior, which may be spawned once.
    ///
    /// @param serve the message on which the actor serves its clients
    public <M> Behavior<NodeMessage> around(Behavior<M> behavior, Class<M> messageType, M serve) {
        return Behaviors.intercept(() -> new Interceptor<>(messageType, serve), behavior).narrow();
    }

    /// Starts to handle messages, beginning with those that arrived while the node was starting.
    public void open(LinkListener listener) {
        clients = listener;
    }

    public void publish(NodeEvent event) {
        for (var subscriber : subscribers) subscriber.tell(event);
    }

    /// Stops the actor at the end of this turn.
    public void stop() {
        isStopping = true;
    }

    /// Returns a stage that completes when the actor has stopped, or fails if it could not start.
    public CompletionStage<?> stopped() {
        return stopped;
    }

    /// Runs a task in a later turn of the actor, unless it stops first.
    @Override
    public void execute(Runnable task) {
        if (stopped.isDone()) return;
        var _ = self.thenAccept(actor -> actor.tell(new Task(task)));
    }

    private void onClientStopped(ActorRef<?> client) {
        subscribers.remove(client);
        var link = links.remove(client);
        if (link != null) link.onClientStopped();
    }

    private ActorLink linkOf(ActorRef<Reply> client) {
        return links.computeIfAbsent(
                client,
                _ -> new ActorLink(client, requireNonNull(clients), this, port, ++linkCount));
    }

    private final class Interceptor<M> extends BehaviorInterceptor<Object, M> {

        private final Class<M> messageType;
        private final M serve;

        Interceptor(Class<M> messageType, M serve) {
            super(Object.class);
            this.messageType = messageType;
            this.serve = serve;
        }

        @Override
        public Behavior<M> aroundStart(
                TypedActorContext<Object> context, PreStartTarget<M> target) {
            self.complete(context.asJava().getSelf());
            try {
                return target.start(context);
            } catch (RuntimeException e) {
                stopped.completeExceptionally(e);
                throw e;
            }
        }

        @Override
        public Behavior<M> aroundReceive(
                TypedActorContext<Object> context, Object message, ReceiveTarget<M> target) {
            if (isStopping) return Behaviors.stopped();
            Behavior<M> next = Behaviors.same();
            switch (message) {
                case NodeMessage request -> {
                    if (request.replyTo().path().address().hasGlobalScope())
                        return Behaviors.unhandled();
                    pending.add(request);
                }
                case Task(var action) -> action.run();
                case ClientStopped(var client) -> onClientStopped(client);
                default -> {
                    if (!messageType.isInstance(message)) return Behaviors.unhandled();
                    next = target.apply(context, messageType.cast(message));
                }
            }
            while (clients != null && !isStopping && !pending.isEmpty())
                handle(context.asJava(), pending.remove(), target);
            return isStopping ? Behaviors.stopped() : next;
        }

        private void handle(
                ActorContext<Object> context, NodeMessage request, ReceiveTarget<M> target) {
            switch (request) {
                case Execute(var command, var replyTo) -> {
                    context.watchWith(replyTo, new ClientStopped(replyTo));
                    linkOf(replyTo).send(command);
                    // Serve it now, so that the sender's next message sees its effect.
                    target.apply(context, serve);
                }
                case GetView(var replyTo) -> replyTo.tell(view.get());
                case Subscribe(var replyTo) -> {
                    context.watchWith(replyTo, new ClientStopped(replyTo));
                    subscribers.add(replyTo);
                }
            }
        }

        @Override
        public Behavior<M> aroundSignal(
                TypedActorContext<Object> context, Signal signal, SignalTarget<M> target) {
            var next = target.apply(context, signal);
            if (signal instanceof PostStop) {
                links.values().forEach(ActorLink::abort);
                stopped.complete(true);
            }
            return next;
        }
    }
}
