package hearsay.simulations.run;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.gossip.eventlog.ClusterLogEvent;
import hearsay.node.port.Log;
import hearsay.simulations.observer.eventlog.EntryContent;
import hearsay.simulations.observer.eventlog.EventLogEntry;
import hearsay.simulations.observer.eventlog.MemberEvent;
import hearsay.simulations.observer.eventlog.WorldEvent;
import hearsay.simulations.run.ElectionComparison.WorldLogs;
import java.util.List;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@DisplayName("Elections in two worlds with the same faults")
class ElectionComparisonTest {

    private static final List<EventLogEntry> TWO_ELECTIONS =
            List.of(
                    becomesMaster("7000"),
                    entry(2, "7000", WorldEvent.of(WorldEvent.CRASH, "is killed")),
                    elected(6, "7003", 7),
                    entry(20, "7003", WorldEvent.of(WorldEvent.PAUSE, "is stopped")),
                    elected(26, "7000", 8),
                    entry(30, "7003", WorldEvent.of(WorldEvent.RESUME, "goes on")));

    @Test
    void runs_match_on_same_winners_regardless_of_starting_epoch() {
        var laterEpochs =
                List.of(becomesMaster("7000"), elected(5, "7003", 31), elected(27, "7000", 32));
        assertThat(compare(TWO_ELECTIONS, laterEpochs))
                .isEqualTo(
                        """
                        Elections on jvms and redis-server: the same nodes and epochs in 1 of 1 runs.
                        """);
    }

    @Test
    void reports_first_difference_with_preceding_faults() {
        var skippedEpoch =
                List.of(becomesMaster("7000"), elected(6, "7003", 7), elected(27, "7000", 9));
        assertThat(compare(TWO_ELECTIONS, skippedEpoch))
                .isEqualTo(
                        """
                        Elections on jvms and redis-server: the same nodes and epochs in 0 of 1 runs.

                        Seed 4, after
                            2.000  7000      crash            is killed
                           20.000  7003      pause            is stopped
                          jvms: 7000 is elected (epoch +1)
                          redis-server: 7000 is elected (epoch +2)
                        """);
    }

    @Test
    void runs_with_different_initial_masters_are_not_comparable() {
        assertThat(compare(TWO_ELECTIONS, List.of(becomesMaster("7003"))))
                .contains("in 0 of 1 runs", "Not comparable: 1");
    }

    private static String compare(List<EventLogEntry> jvms, List<EventLogEntry> redis) {
        return new ElectionComparison(
                        new WorldLogs("jvms", List.of(jvms)),
                        new WorldLogs("redis-server", List.of(redis)),
                        4)
                .toString();
    }

    private static EventLogEntry becomesMaster(String node) {
        return entry(0, node, WorldEvent.of(WorldEvent.BECOMES_MASTER, "is a master"));
    }

    private static EventLogEntry elected(long seconds, String node, long epoch) {
        return entry(seconds, node, new MemberEvent(new ClusterLogEvent.EpochTaken(epoch)));
    }

    private static EventLogEntry entry(long seconds, String node, EntryContent content) {
        return new EventLogEntry(seconds * 1_000_000_000, node, Log.Level.NOTICE, content);
    }
}
