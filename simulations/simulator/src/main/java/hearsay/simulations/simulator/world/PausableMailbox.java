package hearsay.simulations.simulator.world;

import akka.actor.typed.Behavior;
import akka.actor.typed.BehaviorInterceptor;
import akka.actor.typed.TypedActorContext;
import akka.actor.typed.javadsl.Behaviors;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Intercepts a node's mailbox. While the process is paused, messages from its timers and file
/// operations are buffered here; once it is dead, nothing gets through.
///
/// Timer ticks of a paused process do not pile up: they are coalesced into one.
///
/// Most messages bypass the mailbox through a [MailboxBypass], which also consults this
/// interceptor.
final class PausableMailbox<M> extends BehaviorInterceptor<M, M> {

    private final M tick;
    private final List<M> buffered = new ArrayList<>();
    private boolean paused;
    private boolean dead;
    private @Nullable RuntimeException failure;

    /// @param tick the message that the process sends itself periodically
    PausableMailbox(Class<M> messages, M tick) {
        super(messages);
        this.tick = tick;
    }

    void pause() {
        paused = true;
    }

    /// @return the buffered messages, which must be redelivered to the node
    List<M> resume() {
        paused = false;
        var messages = List.copyOf(buffered);
        buffered.clear();
        return messages;
    }

    void kill() {
        dead = true;
        buffered.clear();
    }

    /// Records a failure outside the mailbox. The actor rethrows it on its next message.
    void fail(RuntimeException cause) {
        failure = cause;
    }

    /// Returns whether the process may handle the message now. If it is only paused, the message is
    /// buffered.
    boolean admit(M message) {
        if (dead || failure != null) return false;
        if (!paused) return true;
        if (!message.equals(tick) || !buffered.contains(message)) buffered.add(message);
        return false;
    }

    @Override
    public Behavior<M> aroundReceive(
            TypedActorContext<M> context, M message, ReceiveTarget<M> target) {
        if (dead) return Behaviors.stopped();
        if (failure != null) throw failure;
        return admit(message) ? target.apply(context, message) : Behaviors.same();
    }
}
