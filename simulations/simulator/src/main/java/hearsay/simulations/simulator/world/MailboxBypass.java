package hearsay.simulations.simulator.world;

import hearsay.simulations.simulator.world.scheduler.Simulation;
import java.util.ArrayDeque;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/// Delivers messages to a process without Akka's mailbox, whose thread safety costs more than most
/// turns of an idle node. The timing is the same as with the mailbox: in order, after the tasks
/// already queued in the simulation, and all in one batch.
final class MailboxBypass<M> implements Consumer<M> {

    private final Simulation simulation;
    private final PausableMailbox<M> mailbox;
    private final Consumer<M> handler;
    private final Runnable onFailure;

    /// The first waiting message. There is nearly always just one, which avoids touching the queue.
    private @Nullable M firstMessage;

    private final ArrayDeque<M> overflow = new ArrayDeque<>();
    private boolean hasOverflow;
    private final Runnable drainTask = this::drain;
    private boolean isScheduled;

    /// @param handler the process's message handler
    /// @param onFailure called after the handler has thrown and the mailbox has recorded the
    ///   failure
    MailboxBypass(
            Simulation simulation,
            PausableMailbox<M> mailbox,
            Consumer<M> handler,
            Runnable onFailure) {
        this.simulation = simulation;
        this.mailbox = mailbox;
        this.handler = handler;
        this.onFailure = onFailure;
    }

    @Override
    public void accept(M message) {
        if (firstMessage == null && !hasOverflow) {
            firstMessage = message;
        } else {
            overflow.add(message);
            hasOverflow = true;
        }
        if (isScheduled) return;
        isScheduled = true;
        simulation.execute(drainTask);
    }

    private @Nullable M poll() {
        var next = firstMessage;
        firstMessage = null;
        if (next != null || !hasOverflow) return next;
        next = overflow.poll();
        hasOverflow = !overflow.isEmpty();
        return next;
    }

    private void drain() {
        try {
            for (var next = poll(); next != null; next = poll()) {
                if (mailbox.admit(next)) handler.accept(next);
            }
        } catch (RuntimeException e) {
            mailbox.fail(e);
            onFailure.run();
        }
        isScheduled = false;
    }
}
