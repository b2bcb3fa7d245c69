package hearsay.simulations.simulator.world.network;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;

/// The events that wait at one socket for a [TimedLoop].
final class Inbox {

    /// An event that the process has yet to read.
    ///
    /// @param size its share of one read: bytes for a connection, and connections for a listening
    ///   socket
    /// @param requests the number of an application's requests that end in it
    record Event(double size, int requests, long arrivedNanos, Runnable action) {}

    final ArrayDeque<Event> events = new ArrayDeque<>();

    /// The output that waits until the loop finds the socket writable.
    final List<Runnable> writes = new ArrayList<>();

    /// The number of `writes` that were waiting when the current round began.
    int dueWrites;

    /// The remote address of a byte stream; otherwise empty.
    String address = "";

    /// Whether an event may stand for several real ones, of which a read can take a part.
    boolean isScaled;

    /// The part of the first event that earlier reads have taken.
    double partRead;

    boolean isListed;
    boolean awaitsAccept;

    /// The number of writes up to the one that fails; 0 while the peer has not closed.
    int writesUntilError;

    boolean isEmpty() {
        return events.isEmpty() && writes.isEmpty();
    }
}
