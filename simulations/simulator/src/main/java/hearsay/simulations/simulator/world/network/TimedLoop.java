package hearsay.simulations.simulator.world.network;

import hearsay.simulations.simulator.world.scheduler.EventQueue;
import hearsay.simulations.simulator.world.scheduler.ScheduledTask;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Redis' event loop for a process whose work takes time.
///
/// ```
/// poll │ read A, work │ accept, work │ read B, work │ timers │ AOF, replies │ poll …
/// ```
///
/// A round reads once from each socket that was ready when it began. A heartbeat therefore waits
/// for rounds, and not for all that clients have sent. As with level-triggered epoll, a socket
/// keeps its place in the order for as long as every poll finds it ready.
///
/// The process does its work in an instant, and then declares the time with [#spend]. Nobody sees
/// the results early, because output waits for the end of the round.
///
/// Writing the replies is the last part of that time. A client that answers within it is ready at
/// the next poll. Otherwise it misses a round, so the clients form two groups that take turns, and
/// a heartbeat waits only half as long.
public final class TimedLoop {

    /// Redis' `PROTO_IOBUF_LEN`.
    static final int READ_BYTES = 16 * 1024;

    /// The process that runs the loop.
    public interface Owner {

        /// Returns whether the requests from this address count in the backlog.
        boolean isApplication(String address);

        /// Returns the real connections that one from this address stands for.
        double connectionWeight(String address);

        /// Returns the bytes on each of those connections that a simulated byte stands for.
        double byteWeight(String address, boolean isOutbound);

        int acceptsPerRound();

        int tcpBacklog();

        /// Returns the most time that it takes to write a round's replies to a connection.
        long writeNanos(String address);

        void onAccepted(String address);

        void onBacklogGrown(long requests);

        /// Called after the timers of each round, like Redis' `beforeSleep`.
        void beforeSleep();
    }

    private enum Phase {
        IDLE,
        READING,
        TIMERS,
        BEFORE_SLEEP
    }

    private final EventQueue eventQueue;
    private final Owner owner;
    private final List<Inbox> readyList = new ArrayList<>();
    private final ArrayDeque<Inbox> round = new ArrayDeque<>();
    private final Inbox clientPort = new Inbox();
    private final Inbox busPort = new Inbox();
    private final ArrayDeque<Inbox> unacceptedClients = new ArrayDeque<>();
    private final ArrayDeque<Runnable> timers = new ArrayDeque<>();
    private final ArrayDeque<Runnable> output = new ArrayDeque<>();
    private Phase phase = Phase.IDLE;
    private @Nullable ScheduledTask nextStep;
    private boolean isPaused;
    private boolean isDelivering;
    private boolean isSending;
    private long unreadRequests;
    private double unacceptedWeight;
    private long lastReadArrivedNanos;

    /// The declared time that has not begun to pass.
    private long owedNanos;

    /// The declared time that passes after the replies of this round have been sent.
    private long writeNanos;

    /// The time to write the replies to the last read, until its work has been declared.
    private long nextWriteNanos;

    private long workEndNanos;
    private long roundNanos;
    private long nanosSinceIdle;

    public TimedLoop(EventQueue eventQueue, Owner owner) {
        this.eventQueue = eventQueue;
        this.owner = owner;
    }

    /// Declares the time of the work that the process has just done.
    public void spend(long nanos) {
        if (nanos == 0) return;
        owedNanos += nanos;
        roundNanos += nanos;
        nanosSinceIdle += nanos;
        if (phase == Phase.IDLE) phase = Phase.READING;
        wakeUp();
    }

    /// Returns the declared time that has yet to pass.
    public long remainingNanos() {
        return owedNanos + writeNanos + Math.max(0, workEndNanos - eventQueue.nanos());
    }

    /// Returns the time that has been declared in the current round.
    public long roundNanos() {
        return roundNanos;
    }

    /// Returns the time that has been declared since the loop last found nothing to do.
    public long nanosSinceIdle() {
        return nanosSinceIdle;
    }

    /// Returns whether a round has yet to reach [Owner#beforeSleep].
    public boolean isInRound() {
        return phase == Phase.READING || phase == Phase.TIMERS;
    }

    /// Runs a timer that is due: at once if the loop is idle, or else after the reads of a round.
    public void runTimer(Runnable timer) {
        if (phase == Phase.IDLE) timer.run();
        else timers.add(timer);
    }

    public long unreadRequests() {
        return unreadRequests;
    }

    /// Returns the arrival time of the oldest request that is unread or being worked on, or the
    /// current time if there is none.
    public long oldestArrivalNanos() {
        long oldest = eventQueue.nanos();
        if (lastReadArrivedNanos > 0) oldest = lastReadArrivedNanos;
        for (var inboxes : List.of(readyList, unacceptedClients))
            for (Inbox inbox : inboxes) {
                var first = inbox.events.peek();
                if (first != null && first.requests() > 0)
                    oldest = Math.min(oldest, first.arrivedNanos());
            }
        return oldest;
    }

    /// Runs an action whose output does not wait for the end of the round.
    public void sendAtOnce(Runnable action) {
        isSending = true;
        action.run();
        isSending = false;
    }

    /// Sends the output of the current round.
    public void flush() {
        sendAtOnce(() -> {
            while (!isPaused && !output.isEmpty()) output.remove().run();
        });
    }

    // Calls from the kernel.

    boolean isApplication(String address) {
        return owner.isApplication(address);
    }

    double byteWeight(String address, boolean isOutbound) {
        return owner.byteWeight(address, isOutbound);
    }

    /// Linux queues one connection more than the backlog.
    public boolean isAcceptQueueFull() {
        return Math.round(unacceptedWeight) > owner.tcpBacklog();
    }

    void onConnected(Inbox inbox, boolean isBus, Runnable accept) {
        inbox.awaitsAccept = true;
        double weight = owner.connectionWeight(inbox.address);
        if (!isBus) {
            unacceptedClients.add(inbox);
            unacceptedWeight += weight;
            clientPort.isScaled |= weight > 1;
        }
        Runnable action =
                () -> {
                    inbox.awaitsAccept = false;
                    if (!inbox.isEmpty()) list(inbox);
                    accept.run();
                    if (isBus) return;
                    unacceptedClients.remove();
                    unacceptedWeight -= weight;
                    owner.onAccepted(inbox.address);
                };
        add(isBus ? busPort : clientPort, weight, 0, action);
    }

    /// See [Inbox.Event] for the parameters.
    void add(Inbox inbox, double size, int requests, Runnable action) {
        inbox.events.add(new Inbox.Event(size, requests, eventQueue.nanos(), action));
        list(inbox);
        if (requests == 0) return;
        unreadRequests += requests;
        owner.onBacklogGrown(unreadRequests);
    }

    /// Delivers an event without data. It takes a read of its own, unless a read has caused it.
    void dispatch(Inbox inbox, Runnable action) {
        if (isDelivering) action.run();
        else add(inbox, READ_BYTES, 0, action);
    }

    /// Sends a packet of the cluster bus. Redis only installs a write handler for it, which runs in
    /// the next round.
    void whenWritable(Inbox inbox, Runnable write) {
        inbox.writes.add(write);
        list(inbox);
    }

    /// Drops the unread input of a closed connection once a write to it has failed, as Redis does.
    void onWritten(Inbox inbox) {
        if (inbox.writesUntilError == 0 || --inbox.writesUntilError > 0) return;
        // The last event is the end of the connection.
        while (inbox.events.size() > 1) unreadRequests -= inbox.events.remove().requests();
    }

    boolean defersOutput() {
        return phase != Phase.IDLE && !isSending;
    }

    void defer(Runnable action) {
        output.add(action);
    }

    /// Stops the loop, and with it the time of the work in progress.
    void pause() {
        isPaused = true;
        owedNanos = remainingNanos() - writeNanos;
        workEndNanos = 0;
        if (nextStep != null) nextStep.cancel();
        nextStep = null;
    }

    void resume() {
        isPaused = false;
        if (phase == Phase.IDLE) flush();
        wakeUp();
    }

    private void list(Inbox inbox) {
        if (inbox.awaitsAccept) return;
        if (!inbox.isListed) readyList.add(inbox);
        inbox.isListed = true;
        wakeUp();
    }

    private void wakeUp() {
        if (nextStep == null && !isPaused) nextStep = eventQueue.after(0, this::step);
    }

    /// Takes one step. The process has its turn between two steps.
    private void step() {
        nextStep = null;
        reserveWriteTime();
        if (owedNanos > 0) {
            workEndNanos = eventQueue.nanos() + owedNanos;
            owedNanos = 0;
            nextStep = eventQueue.at(workEndNanos, this::step);
            return;
        }
        lastReadArrivedNanos = 0;
        switch (phase) {
            case IDLE -> poll();
            case READING -> readOrRunTimers();
            case TIMERS -> beforeSleep();
            case BEFORE_SLEEP -> writeOrPoll();
        }
        if (phase != Phase.IDLE) wakeUp();
    }

    private void reserveWriteTime() {
        long nanos = Math.min(nextWriteNanos, owedNanos / 2);
        owedNanos -= nanos;
        writeNanos += nanos;
        nextWriteNanos = 0;
    }

    private void writeOrPoll() {
        flush();
        if (writeNanos == 0) poll();
        owedNanos += writeNanos;
        writeNanos = 0;
    }

    private void poll() {
        for (Inbox inbox : readyList) {
            inbox.isListed = !inbox.isEmpty();
            inbox.dueWrites = inbox.writes.size();
            if (inbox.isListed) round.add(inbox);
        }
        readyList.removeIf(Inbox::isEmpty);
        phase = round.isEmpty() && timers.isEmpty() ? Phase.IDLE : Phase.READING;
        roundNanos = 0;
        if (phase == Phase.IDLE) nanosSinceIdle = 0;
    }

    private void readOrRunTimers() {
        if (!round.isEmpty()) {
            serve(round.remove());
        } else if (timers.isEmpty()) {
            beforeSleep();
        } else {
            phase = Phase.TIMERS;
            for (int count = timers.size(); count > 0; count--) timers.remove().run();
        }
    }

    private void beforeSleep() {
        phase = Phase.BEFORE_SLEEP;
        owner.beforeSleep();
    }

    private void serve(Inbox inbox) {
        for (; inbox.dueWrites > 0; inbox.dueWrites--) inbox.writes.removeFirst().run();
        double room = inbox.partRead + (inbox == clientPort ? owner.acceptsPerRound() : READ_BYTES);
        isDelivering = true;
        while (!isPaused && !inbox.events.isEmpty() && inbox.events.element().size() <= room) {
            Inbox.Event event = inbox.events.remove();
            room -= event.size();
            unreadRequests -= event.requests();
            if (event.requests() > 0 && lastReadArrivedNanos == 0) {
                lastReadArrivedNanos = event.arrivedNanos();
                nextWriteNanos = owner.writeNanos(inbox.address);
            }
            event.action().run();
        }
        isDelivering = false;
        inbox.partRead = inbox.isScaled && !inbox.events.isEmpty() ? room : 0;
    }
}
