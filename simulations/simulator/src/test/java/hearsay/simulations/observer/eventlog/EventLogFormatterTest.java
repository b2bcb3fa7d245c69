package hearsay.simulations.observer.eventlog;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.gossip.model.NodeId;
import hearsay.node.port.Log.Level;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@DisplayName("The event log as human-readable text")
class EventLogFormatterTest {

    private final EventLogFixture fixture = new EventLogFixture();

    @Test
    void formats_one_event_per_line_in_columns() {
        fixture.at(0).note("world", WorldEvent.of("start", "3 masters, 3 replicas"));
        fixture.at(2_000).note("7000", WorldEvent.of(WorldEvent.CRASH, "is killed"));
        fixture.at(4_113)
                .note("7001", WorldEvent.of("suspects", "suspects " + EventLogFixture.id(7000)));
        fixture.at(1_204_190)
                .note("7002", WorldEvent.of("fails", "declares 7000 failed\nby 2 of 3"));

        assertThat(fixture.transcript())
                .isEqualTo(
                        """
                            0.000  world     start            3 masters, 3 replicas
                            2.000  7000      crash            is killed
                            4.113  7001      suspects         suspects 7000
                         1204.190  7002      fails            declares 7000 failed by 2 of 3
                        """);
    }

    @Test
    void long_value_shifts_only_its_own_line() {
        fixture.at(1).note("client-1234567", WorldEvent.of("a-word-that-is-too-long", "something"));
        fixture.at(1).note("7000", WorldEvent.of("votes", ""));
        assertThat(fixture.transcript())
                .isEqualTo(
                        """
                            0.001  client-1234567  a-word-that-is-too-long  something
                            0.001  7000      votes
                        """);
    }

    @Test
    void excerpt_omits_noise_and_marks_skipped_lines() {
        fixture.at(500).note("7002", WorldEvent.of("fails", "an older scenario"));
        fixture.at(1_000).note("7000", WorldEvent.of(WorldEvent.PAUSE, "is stopped"));
        for (int i = 0; i < 3; i++)
            fixture.at(2_000 + i).note("7001", WorldEvent.of("votes", "" + i));
        fixture.at(2_500).note("7001", new LogLine("10 changes in 60 seconds. Saving..."));
        fixture.at(2_600).note("7001", Level.WARNING, WorldEvent.of("elected", "wins epoch 7"));
        fixture.at(3_000).note("world", WorldEvent.of("violation", "two masters of slot 0"));
        fixture.at(4_000).note("7000", WorldEvent.of(WorldEvent.RESUME, "goes on"));
        fixture.at(5_000).note("7000", WorldEvent.of("follows", "follows 7003"));

        assertThat(fixture.excerpt(3_000, 3, 1))
                .isEqualTo(
                        """
                                   … 1 line
                            1.000  7000      pause            is stopped
                                   … 2 lines
                            2.002  7001      votes            2
                            2.600  7001      elected          wins epoch 7
                            3.000  world     violation        two masters of slot 0
                            4.000  7000      resume           goes on
                                   … 1 line
                        """);
    }

    @Test
    void excerpt_collapses_repeated_events() {
        for (int i = 0; i < 50; i++)
            fixture.at(1_000 + 100 * i).note("7003", WorldEvent.of("waits", "needs votes"));
        fixture.at(6_500).note("7001", WorldEvent.of("votes", "votes for 7003"));
        fixture.at(6_500).note("7001", WorldEvent.of("votes", "votes for 7003"));

        assertThat(fixture.excerpt(7_000, 10, 10))
                .isEqualTo(
                        """
                            1.000  7003      waits            needs votes
                                   … 49 times more, until 5.900
                            6.500  7001      votes            votes for 7003
                                   … once more, until 6.500
                        """);
    }

    @Test
    void excerpt_shows_no_events_when_none_are_in_range() {
        assertThat(fixture.excerpt(1_000, 5, 5)).isEmpty();
        fixture.at(2_000).note("7000", WorldEvent.of("votes", "later"));
        assertThat(fixture.excerpt(1_000, 5, 0)).isEqualTo("           … 1 line\n");
    }

    @Test
    void shows_unknown_node_by_id_prefix() {
        var unknownId = new NodeId("fedcba9876543210fedcba9876543210fedcba98");
        fixture.at(0).note("7000", WorldEvent.of("suspects", "suspects " + unknownId));
        assertThat(fixture.transcript()).endsWith("suspects fedcba98\n");
    }
}
