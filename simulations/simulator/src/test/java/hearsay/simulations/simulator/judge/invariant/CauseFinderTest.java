package hearsay.simulations.simulator.judge.invariant;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.client.demonstration.Breach;
import hearsay.client.demonstration.Disturbance;
import hearsay.client.demonstration.Entry;
import hearsay.node.port.Log;
import hearsay.simulations.faults.testbed.Fact;
import hearsay.simulations.observer.eventlog.EventLog;
import hearsay.simulations.observer.eventlog.EventLogEntry;
import hearsay.simulations.observer.eventlog.WorldEvent;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

/// Times are in seconds. Worker 2 holds a lock from 30, and worker 3 from 31.
@DisplayName("The cause of a broken promise")
class CauseFinderTest {

    private static final Breach TWO_HOLDERS =
            new Breach(
                    "Two workers held the lock at once",
                    List.of(lockHold(2, 30, 32), lockHold(3, 31, 33)),
                    seconds(31),
                    seconds(32));

    @Test
    void blames_pause_before_worker_recorded_lock() {
        var causeFinder =
                finderOf(
                        List.of(
                                logEntry(25, "worker 2", WorldEvent.WORKER_PAUSES, "stands still"),
                                logEntry(30, "worker 2", WorldEvent.WORKER_RESUMES, "goes on")));

        assertThat(causeFinder.findCause(TWO_HOLDERS, Set.of(Disturbance.PAUSE)))
                .contains("the first had been paused for 5.0 s");
    }

    @Test
    void ignores_pause_that_ended_long_before_acquisition() {
        var causeFinder =
                finderOf(
                        List.of(
                                logEntry(15, "worker 2", WorldEvent.WORKER_PAUSES, "stands still"),
                                logEntry(20, "worker 2", WorldEvent.WORKER_RESUMES, "goes on")));

        assertThat(causeFinder.findCause(TWO_HOLDERS)).isEmpty();
    }

    @Test
    void classifies_restart_as_master_as_restart_not_failover() {
        var causeFinder =
                finderOf(
                        List.of(
                                logEntry(
                                        30,
                                        "7002",
                                        WorldEvent.BECOMES_MASTER,
                                        "starts as a master")));

        assertThat(causeFinder.findCause(TWO_HOLDERS, EnumSet.of(Disturbance.FAILOVER))).isEmpty();
        assertThat(causeFinder.findCause(TWO_HOLDERS)).contains("7002 had restarted");
    }

    private static Entry lockHold(int worker, long from, long until) {
        return new Entry(worker, "holds the lock", "stock", 0, seconds(from), seconds(until));
    }

    private static CauseFinder finderOf(List<EventLogEntry> entries) {
        var log = new EventLog(() -> 0);
        entries.forEach(log::add);
        return CauseFinder.of(log);
    }

    private static EventLogEntry logEntry(long second, String source, String type, String text) {
        return new EventLogEntry(
                seconds(second),
                source,
                Log.Level.NOTICE,
                WorldEvent.of(type, text)
                        .with(text.startsWith("starts") ? Fact.Kind.INITIAL_ROLE : Fact.Kind.NONE));
    }

    private static long seconds(long seconds) {
        return seconds * 1_000_000_000;
    }
}
