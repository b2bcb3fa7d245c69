package hearsay.simulations.simulator.world.network;

import hearsay.simulations.simulator.world.scheduler.EventQueue;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/// The kernel's networking state for one process: its ports and sockets.
///
/// While the process is paused, the kernel keeps accepting connections and buffering incoming data;
/// the process receives these events in order when it resumes. Sends that the process issued as it
/// was being paused also go out then.
final class Kernel {

    /// A listener on a port.
    interface PortAcceptor {

        /// Returns the socket that accepts `initiator`, or null if this listener does not accept
        /// that kind of socket.
        @Nullable Socket accept(Socket initiator);

        /// Returns whether the accept queue is full, so that a SYN is dropped.
        default boolean isFull() {
            return false;
        }
    }

    /// An event that waits for the process.
    ///
    /// @param source the socket that it makes ready, or any other object
    /// @param isAccept true if the process reads from the socket only in a later iteration
    private record PendingEvent(Object source, boolean isAccept, Runnable action) {}

    private final NetworkMachine machine;
    private final EventQueue eventQueue;
    private final DeliveryTracker deliveries;
    private final Function<NetworkMachine, @Nullable Kernel> kernelLookup;
    private final Map<Integer, PortAcceptor> acceptors = new LinkedHashMap<>();
    private final List<Socket> sockets = new ArrayList<>();
    private final ArrayDeque<PendingEvent> pendingEvents = new ArrayDeque<>();
    private final ArrayDeque<Runnable> deferredActions = new ArrayDeque<>();

    /// The sockets of the same process that go on while these are paused; null until it needs one.
    private @Nullable Kernel blockingSockets;

    private boolean attached = true;
    private boolean paused;
    private boolean catchingUp;
    private boolean hasEventLoop;
    private boolean hasWoken;

    /// The loop that takes over all events and output if the work of the process takes time.
    private @Nullable TimedLoop timedLoop;

    /// Whether the process is reading events that it has missed. Redis writes its replies only at
    /// the end of such an iteration, after any save.
    private boolean isInIteration;

    /// @param kernelLookup finds the kernel of the process running on a machine
    Kernel(
            NetworkMachine machine,
            EventQueue eventQueue,
            DeliveryTracker deliveries,
            Function<NetworkMachine, @Nullable Kernel> kernelLookup) {
        this.machine = machine;
        this.eventQueue = eventQueue;
        this.deliveries = deliveries;
        this.kernelLookup = kernelLookup;
    }

    NetworkMachine machine() {
        return machine;
    }

    EventQueue eventQueue() {
        return eventQueue;
    }

    DeliveryTracker deliveries() {
        return deliveries;
    }

    /// Returns the state of the outgoing sockets on which the process makes blocking calls.
    Kernel blockingSockets() {
        if (blockingSockets == null) {
            blockingSockets = new Kernel(machine, eventQueue, deliveries, kernelLookup);
            blockingSockets.attached = attached;
        }
        return blockingSockets;
    }

    // Process lifecycle.

    void pause() {
        for (var socket : sockets) socket.onInterrupted();
        paused = true;
        if (timedLoop != null) timedLoop.pause();
    }

    void resume() {
        if (!paused) return;
        paused = false;
        if (timedLoop != null) timedLoop.resume();
        endIteration();
        if (pendingEvents.isEmpty() || catchingUp) return;
        catchingUp = true;
        eventQueue.after(0, this::catchUp);
    }

    private void catchUp() {
        catchingUp = false;
        if (paused) return;
        endIteration();
        if (pendingEvents.isEmpty()) return;
        int count = Integer.MAX_VALUE;
        if (hasEventLoop) {
            count = orderIteration();
            isInIteration = true;
            // The process first finishes this iteration, with its timers and its saves.
            catchingUp = true;
            eventQueue.after(1, this::catchUp);
        }
        // Handling an event may pause or terminate the process.
        for (; count > 0 && !paused && attached; count--) {
            var event = pendingEvents.peek();
            if (event == null) return;
            event.action.run();
            pendingEvents.poll();
        }
    }

    private void endIteration() {
        isInIteration = false;
        while (!deferredActions.isEmpty()) deferredActions.remove().run();
    }

    /// Moves the events of the next iteration of an event loop to the front, and returns their
    /// number. As with epoll, the process takes the sockets in the order in which they became
    /// ready, and reads all that each of them has.
    private int orderIteration() {
        var bySource = new LinkedHashMap<Object, List<PendingEvent>>();
        var later = new ArrayList<PendingEvent>();
        for (var event : pendingEvents) {
            var own = bySource.computeIfAbsent(event.source, _ -> new ArrayList<>());
            (!own.isEmpty() && own.getFirst().isAccept ? later : own).add(event);
        }
        pendingEvents.clear();
        bySource.values().forEach(pendingEvents::addAll);
        pendingEvents.addAll(later);
        return pendingEvents.size() - later.size();
    }

    void useEventLoop() {
        hasEventLoop = true;
    }

    void useTimedLoop(TimedLoop loop) {
        timedLoop = loop;
        if (paused) loop.pause();
        for (var event : pendingEvents) loop.dispatch(new Inbox(), event.action);
        pendingEvents.clear();
    }

    @Nullable TimedLoop timedLoop() {
        return timedLoop;
    }

    void onDelivered() {
        hasWoken = true;
    }

    boolean takeWakeUp() {
        boolean result = hasWoken;
        hasWoken = false;
        return result;
    }

    boolean defersOutput() {
        return paused || (timedLoop == null ? isInIteration : timedLoop.defersOutput());
    }

    boolean isAttached() {
        return attached;
    }

    void detach(boolean abruptly) {
        if (!attached) return;
        if (!paused) endIteration();
        attached = false;
        if (timedLoop != null) timedLoop.pause();
        timedLoop = null;
        deliveries.recordExit();
        for (var socket : sockets) socket.onInterrupted();
        machine.onDetached(abruptly);
        closeAll(abruptly);
        if (blockingSockets != null) blockingSockets.closeAll(abruptly);
    }

    private void closeAll(boolean abruptly) {
        attached = false;
        pendingEvents.clear();
        deferredActions.clear();
        acceptors.clear();
        for (var socket : sockets) {
            if (abruptly) socket.dropSilently();
            else socket.shutdown();
        }
        sockets.clear();
    }

    // Incoming events and outgoing actions.

    /// Returns whether an incoming event can be delivered to the process immediately.
    boolean canReceive() {
        return !paused && pendingEvents.isEmpty() && timedLoop == null;
    }

    /// Delivers an event to the process: immediately if it is running, otherwise after it resumes.
    void dispatch(Runnable event) {
        dispatch(event, false, event);
    }

    /// See [PendingEvent] for the parameters.
    void dispatch(Object source, boolean isAccept, Runnable event) {
        if (!attached) return;
        if (canReceive()) event.run();
        else if (timedLoop != null)
            timedLoop.dispatch(
                    source instanceof Socket socket ? socket.inbox() : new Inbox(), event);
        else pendingEvents.add(new PendingEvent(source, isAccept, event));
    }

    /// Delivers an event to the process asynchronously, never within the current call.
    void dispatchLater(Runnable event) {
        eventQueue.after(0, () -> dispatch(event));
    }

    /// Runs an action for the process: immediately, or on resume if it is paused.
    void runOrDefer(Runnable action) {
        if (!defersOutput()) action.run();
        else if (timedLoop != null) timedLoop.defer(action);
        else deferredActions.add(action);
    }

    // Ports and sockets.

    /// @throws IllegalStateException if the port is already in use
    void listen(int port, PortAcceptor acceptor) {
        if (acceptors.putIfAbsent(port, acceptor) != null)
            throw new IllegalStateException("Address already in use: " + machine + ":" + port);
        deliveries.recordReachabilityChange();
    }

    /// Returns the listener on a port of another machine, or null if there is none.
    @Nullable PortAcceptor acceptor(NetworkMachine remote, int port) {
        var other = kernelLookup.apply(remote);
        return other == null ? null : other.acceptors.get(port);
    }

    List<Socket> sockets() {
        List<Socket> all = new ArrayList<>(sockets);
        if (blockingSockets != null) all.addAll(blockingSockets.sockets);
        return all;
    }

    void add(Socket socket) {
        socket.index = sockets.size();
        sockets.add(socket);
    }

    void remove(Socket socket) {
        if (!attached) return;
        var last = sockets.removeLast();
        if (last == socket) return;
        sockets.set(socket.index, last);
        last.index = socket.index;
    }
}
