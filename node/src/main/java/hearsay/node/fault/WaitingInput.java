package hearsay.node.fault;

import hearsay.node.resp.Arguments;
import hearsay.node.resp.ProtocolException;
import hearsay.node.resp.Requests;
import java.util.ArrayDeque;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/// The log entries of the commands that have arrived at a node, but wait behind one that is blocked
/// or held by a fault. They will probably run, so a count that left them out would be wrong.
///
/// The requests stay in their buffer. There is one entry for each of the first requests in it.
final class WaitingInput {

    private final ArrayDeque<LogEntry> entries = new ArrayDeque<>();

    /// The number of bytes at the end of the buffer that have no entry. Valid if there are entries.
    private int unscannedBytes;

    private boolean mayChangeIdentity;

    void onInput(int length) {
        if (!entries.isEmpty()) unscannedBytes += length;
    }

    /// Returns the entry for the next request of the buffer, or null if it has none.
    @Nullable LogEntry poll() {
        var entry = entries.poll();
        if (entries.isEmpty()) mayChangeIdentity = false;
        return entry;
    }

    /// Returns an entry to the front, because its request has been put back.
    ///
    /// @param bytesBehind the number of bytes in the buffer after that request
    void putBack(LogEntry entry, int bytesBehind) {
        if (entries.isEmpty()) unscannedBytes = bytesBehind;
        entries.addFirst(entry);
        mayChangeIdentity |= entry.command.mayChangeIdentity();
    }

    /// Creates entries for the complete requests in the buffer that have none yet.
    void scan(Requests buffer, Function<Arguments, LogEntry> newEntry) {
        int length = entries.isEmpty() ? buffer.pendingBytes() : unscannedBytes;
        if (length == 0 || length > buffer.pendingBytes()) return;
        var tail = buffer.tail(length);
        try {
            for (var request = tail.next(); request != null; request = tail.next()) {
                var entry = newEntry.apply(request);
                if (mayChangeIdentity) entry.setClientUnknown();
                mayChangeIdentity |= entry.command.mayChangeIdentity();
                entries.add(entry);
                unscannedBytes = tail.pendingBytes();
            }
        } catch (ProtocolException _) {
            // The node will close the connection when it gets this far.
        }
    }

    boolean isEmpty() {
        return entries.isEmpty();
    }

    /// Removes the entries from the log, because the connection has ended before their turn.
    void withdrawAll() {
        entries.forEach(LogEntry::withdraw);
        entries.clear();
    }
}
