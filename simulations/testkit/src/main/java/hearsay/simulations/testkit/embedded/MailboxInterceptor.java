package hearsay.simulations.testkit.embedded;

import akka.actor.typed.Behavior;
import akka.actor.typed.BehaviorInterceptor;
import akka.actor.typed.PostStop;
import akka.actor.typed.Signal;
import akka.actor.typed.TypedActorContext;
import akka.actor.typed.javadsl.Behaviors;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;

/// Intercepts a process's mailbox. Drops all messages once the process is killed, and runs a
/// callback after each message that it lets through.
final class MailboxInterceptor<M> extends BehaviorInterceptor<M, M> {

    private final Consumer<M> afterMessage;
    private final CompletableFuture<Void> stopped = new CompletableFuture<>();
    private final Consumer<RuntimeException> onStartFailure;
    private volatile boolean killed;

    /// @param afterMessage runs on the process's own thread after each message
    /// @param onStartFailure receives an exception from the actor's constructor
    MailboxInterceptor(
            Class<M> type, Consumer<M> afterMessage, Consumer<RuntimeException> onStartFailure) {
        super(type);
        this.onStartFailure = onStartFailure;
        this.afterMessage = afterMessage;
    }

    void kill() {
        killed = true;
    }

    /// Returns a future that completes when the actor and all its children have stopped.
    CompletableFuture<Void> stopped() {
        return stopped;
    }

    @Override
    public Behavior<M> aroundStart(TypedActorContext<M> context, PreStartTarget<M> target) {
        try {
            return target.start(context);
        } catch (RuntimeException e) {
            stopped.complete(null);
            onStartFailure.accept(e);
            return Behaviors.stopped();
        }
    }

    @Override
    public Behavior<M> aroundReceive(
            TypedActorContext<M> context, M message, ReceiveTarget<M> target) {
        if (killed) return Behaviors.stopped();
        var next = target.apply(context, message);
        afterMessage.accept(message);
        return next;
    }

    @Override
    public Behavior<M> aroundSignal(
            TypedActorContext<M> context, Signal signal, SignalTarget<M> target) {
        var next = target.apply(context, signal);
        if (signal instanceof PostStop) stopped.complete(null);
        return next;
    }
}
