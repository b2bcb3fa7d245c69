package hearsay.simulations.simulator.judge.invariant;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.node.port.Log;
import hearsay.simulations.faults.testbed.Fact;
import hearsay.simulations.observer.eventlog.EntryContent;
import hearsay.simulations.observer.eventlog.EventLogEntry;
import hearsay.simulations.observer.eventlog.LogLine;
import hearsay.simulations.observer.eventlog.WorldEvent;
import org.junit.jupiter.api.Test;

class AtomicFileReplacementTest {

    private static EventLogEntry entry(EntryContent content) {
        return new EventLogEntry(1, "7003", Log.Level.WARNING, content);
    }

    @Test
    void an_earlier_loss_of_the_disk_does_not_excuse_a_refused_command_in_the_aof() {
        var check = new AtomicFileReplacement();

        check.onLogEntry(
                entry(WorldEvent.of(WorldEvent.FAULT, "lost its disk").with(Fact.Kind.FILES_LOST)));
        check.onLogEntry(
                entry(
                        new LogLine(
                                "== CRITICAL == This server is sending an error to its AOF-loading-client: 'no'")));

        assertThat(check.verdict()).isInstanceOf(InvariantResult.Violated.class);
    }
}
