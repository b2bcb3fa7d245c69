package hearsay.simulations.simulator.world.binary;

import hearsay.simulations.simulator.world.scheduler.ScheduledTask;
import hearsay.simulations.simulator.world.scheduler.Simulation;
import java.nio.channels.ByteChannel;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/// Gives one process its turns: as soon as it has events, and when its deadline is due. A paused
/// process gets none, and its events wait.
final class TurnRunner {

    /// The monotonic clock starts at an uptime of one day, because servers take 0 for "never".
    private static final long UPTIME_NANOS = Duration.ofDays(1).toNanos();

    interface Listener {

        /// Called before each turn. Events that it posts are part of the turn.
        void beforeTurn();

        /// Returns the name of the process and the end of its log, for the message of a failure.
        String describe();

        /// @param effects the effects of the turn, without WAIT
        void afterTurn(List<Message> effects, boolean hasExited);
    }

    private final MessageChannel channel;
    private final Simulation simulation;
    private final LongSupplier wallNanos;
    private final Listener listener;
    private final List<Message> events = new ArrayList<>();
    private @Nullable ScheduledTask timer;
    private long deadlineNanos;
    private boolean isDue;
    private boolean isPaused;
    private boolean isHeld;
    private boolean isClosed;

    TurnRunner(
            ByteChannel channel, Simulation simulation, LongSupplier wallNanos, Listener listener) {
        this.channel = new MessageChannel(channel);
        this.simulation = simulation;
        this.wallNanos = wallNanos;
        this.listener = listener;
    }

    void post(Message event) {
        if (isClosed) return;
        events.add(event);
        wake();
    }

    /// Gives the process a turn after the current event of the simulation.
    void wake() {
        if (isDue) return;
        isDue = true;
        simulation.execute(this::runTurn);
    }

    private void runTurn() {
        if (isPaused || isHeld || isClosed || !isDue) return;
        listener.beforeTurn();
        isDue = false;
        long monotonicNanos = UPTIME_NANOS + simulation.eventQueue().nanos();
        events.add(
                new Message(
                        MessageKind.RUN,
                        0,
                        monotonicNanos,
                        wallNanos.getAsLong(),
                        Message.NO_PAYLOAD));
        List<Message> effects = exchange();
        events.clear();
        boolean hasExited = effects.isEmpty() || effects.getLast().kind() != MessageKind.WAIT;
        if (hasExited) close();
        else setDeadline(effects.removeLast().first());
        listener.afterTurn(effects, hasExited);
    }

    private List<Message> exchange() {
        try {
            return channel.exchange(events);
        } catch (ServerException e) {
            throw e.withLine(listener.describe());
        }
    }

    private void setDeadline(long monotonicNanos) {
        if (monotonicNanos == deadlineNanos) return;
        deadlineNanos = monotonicNanos;
        if (timer != null) timer.cancel();
        if (monotonicNanos != Long.MAX_VALUE)
            timer = simulation.eventQueue().at(monotonicNanos - UPTIME_NANOS, this::wake);
    }

    void pause() {
        isPaused = true;
    }

    void resume() {
        isPaused = false;
        if (isDue) simulation.execute(this::runTurn);
    }

    /// Withholds all turns until [#release], whether or not the process is paused.
    void hold() {
        isHeld = true;
    }

    void release() {
        if (!isHeld) return;
        isHeld = false;
        if (isDue) simulation.execute(this::runTurn);
    }

    void close() {
        isClosed = true;
        if (timer != null) timer.cancel();
        channel.close();
    }
}
