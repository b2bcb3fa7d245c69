package hearsay.simulations.observer.timeline;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.node.port.Log;
import hearsay.simulations.observer.eventlog.EventLogEntry;
import hearsay.simulations.observer.eventlog.LogLine;
import hearsay.simulations.observer.eventlog.NodeNames;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class StateReaderTest {
    private static final long LOST_NANOS = 1_000_000_000;

    @ParameterizedTest
    @ValueSource(ints = {0, 1, 2, 3, 4})
    void partial_sync_ignores_the_order_of_two_logs_within_a_millisecond(int position) {
        assertThat(reconnect(position, "Successful partial resynchronization with master.", 0))
                .containsExactly(StateKind.LINK_DOWN, StateKind.PARTIALLY_SYNCED);
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1, 2, 3})
    void full_sync_ignores_the_order_of_two_logs_within_a_millisecond(int position) {
        assertThat(reconnect(position, "Full resync from master: 8de1:14", 5_000_000_000L))
                .containsExactly(StateKind.LINK_DOWN, StateKind.WAITING, StateKind.SYNCING);
    }

    /// @param position the number of the replica's lines that precede the master's
    private static List<StateKind> reconnect(int position, String reply, long replyDelayNanos) {
        List<EventLogEntry> entries = new ArrayList<>();
        entries.add(line(LOST_NANOS, "7001", "Connection with master lost."));
        entries.add(line(LOST_NANOS, "7001", "MASTER <-> REPLICA sync started"));
        entries.add(line(LOST_NANOS, "7001", "Trying a partial resynchronization (request a:1)."));
        entries.add(line(LOST_NANOS + replyDelayNanos, "7001", reply));
        entries.add(
                position,
                line(LOST_NANOS, "7000", "Replica 127.0.0.1:7001 asks for synchronization"));
        entries.addFirst(line(1, "7001", "MASTER <-> REPLICA sync: Finished with success"));
        entries.addFirst(line(0, "7001", "Connecting to MASTER 127.0.0.1:7000"));
        return Timeline.of(entries, new NodeNames()).listedSince(LOST_NANOS).stream()
                .map(Span::kind)
                .toList();
    }

    private static EventLogEntry line(long nanos, String node, String text) {
        return new EventLogEntry(nanos, node, Log.Level.NOTICE, new LogLine(text));
    }
}
