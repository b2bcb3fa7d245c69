package hearsay.simulations.observer.eventlog;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.gossip.eventlog.ClusterLogEvent;
import hearsay.gossip.eventlog.ClusterLogEvent.ElectionScheduled;
import hearsay.gossip.eventlog.ClusterLogEvent.ElectionStarted;
import hearsay.gossip.eventlog.ClusterLogEvent.ElectionWon;
import hearsay.gossip.eventlog.ClusterLogEvent.EpochTaken;
import hearsay.gossip.eventlog.ClusterLogEvent.FailHeard;
import hearsay.gossip.eventlog.ClusterLogEvent.Follows;
import hearsay.gossip.eventlog.ClusterLogEvent.MarkedFailed;
import hearsay.gossip.eventlog.ClusterLogEvent.ReportHeard;
import hearsay.gossip.eventlog.ClusterLogEvent.SlotsTaken;
import hearsay.gossip.eventlog.ClusterLogEvent.State;
import hearsay.gossip.eventlog.ClusterLogEvent.StateChanged;
import hearsay.gossip.eventlog.ClusterLogEvent.Suspected;
import hearsay.gossip.eventlog.ClusterLogEvent.VoteDenied;
import hearsay.gossip.eventlog.ClusterLogEvent.VoteGranted;
import hearsay.gossip.eventlog.ClusterLogEvent.VoteReceived;
import hearsay.gossip.eventlog.LoggedNodeName;
import hearsay.gossip.model.SlotSet;
import hearsay.node.port.Log.Level;
import java.lang.reflect.Constructor;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@DisplayName("Cluster events in the event log")
class MemberEventTest {

    private final EventLogFixture fixture = new EventLogFixture();

    @Test
    void formats_failover_as_transcript() {
        fixture.at(2_000).note("7000", WorldEvent.of(WorldEvent.CRASH, "is killed (SIGKILL)"));
        logEvent(4_113, 7001, new Suspected(EventLogFixture.id(7000)));
        logEvent(4_115, 7002, new Suspected(EventLogFixture.id(7000)));
        logEvent(4_190, 7002, new ReportHeard(nodeName(7001), nodeName(7000)));
        logEvent(4_190, 7002, new MarkedFailed(nodeName(7000)));
        logEvent(4_191, 7003, new FailHeard(nodeName(7002), nodeName(7000)));
        logEvent(4_191, 7003, new ElectionScheduled(612, 0, 5120));
        logEvent(4_192, 7001, new StateChanged(State.FAIL));
        logEvent(4_803, 7003, new ElectionStarted(7));
        logEvent(4_804, 7001, new VoteGranted(nodeName(7003), 7));
        logEvent(4_804, 7002, new VoteDenied(nodeName(7003), "its master is up"));
        logEvent(4_805, 7003, new VoteReceived(nodeName(7001), 7));
        logEvent(4_806, 7003, new ElectionWon());
        logEvent(4_806, 7003, new EpochTaken(7));
        logEvent(4_806, 7003, new SlotsTaken(SlotSet.range(0, 5460), 7));
        logEvent(4_907, 7001, new StateChanged(State.OK));
        logEvent(9_000, 7000, new Follows(nodeName(7003)));

        assertThat(fixture.transcript())
                .isEqualTo(
                        """
                            2.000  7000      crash            is killed (SIGKILL)
                            4.113  7001      suspects         suspects 7000: no PONG within the node timeout (PFAIL)
                            4.115  7002      suspects         suspects 7000: no PONG within the node timeout (PFAIL)
                            4.190  7002      reports          hears from 7001 that 7000 does not answer
                            4.190  7002      failed           declares 7000 failed: a majority of masters cannot reach it (FAIL)
                            4.191  7003      hears-fail       hears from 7002 that 7000 has failed
                            4.191  7003      plans-election   will ask for votes in 612 ms (rank 0, replication offset 5120)
                            4.192  7001      state-fail       refuses clients: cluster_state:fail
                            4.803  7003      asks-for-votes   asks for votes in epoch 7
                            4.804  7001      votes            votes for 7003 in epoch 7
                            4.804  7002      refuses-vote     refuses its vote to 7003: its master is up
                            4.805  7003      gets-vote        gets the vote of 7001 in epoch 7
                            4.806  7003      elected          has a majority of votes: it is a master now
                            4.806  7003      takes-epoch      takes config epoch 7, in which it was elected
                            4.806  7003      takes-slots      takes slots 0-5460 with config epoch 7
                            4.907  7001      state-ok         serves clients: cluster_state:ok
                            9.000  7000      follows          follows 7003
                        """);
    }

    @Test
    void writes_event_details_as_json() {
        logEvent(4_804, 7001, new VoteGranted(nodeName(7003), 7));
        logEvent(4_806, 7003, new SlotsTaken(SlotSet.range(0, 1).with(5), 7));
        assertThat(fixture.jsonLines().lines())
                .satisfiesExactly(
                        vote ->
                                assertThat(vote)
                                        .endsWith(
                                                "\"details\":{\"candidate\":\"7003\",\"epoch\":7}}"),
                        slots ->
                                assertThat(slots)
                                        .endsWith(
                                                "\"details\":{\"slots\":\"0-1 5\",\"epoch\":7}}"));
    }

    @Test
    void logs_suspicion_at_notice_and_reports_at_verbose() {
        assertThat(MemberEvent.level(new Suspected(EventLogFixture.id(7000))))
                .isEqualTo(Level.NOTICE);
        assertThat(MemberEvent.level(new ReportHeard(nodeName(7001), nodeName(7000))))
                .isEqualTo(Level.VERBOSE);
        assertThat(MemberEvent.level(new VoteReceived(nodeName(7001), 1))).isEqualTo(Level.VERBOSE);
    }

    /// Covers every event type. A type without its own text would fall back to its log line.
    @Test
    void every_event_kind_has_distinct_text() throws Exception {
        List<String> texts = new ArrayList<>();
        for (Class<?> kind : ClusterLogEvent.class.getPermittedSubclasses()) {
            ClusterLogEvent event = exampleEvent(kind);
            assertThat(MemberEventText.of(event))
                    .as(kind.getSimpleName())
                    .isNotEqualTo(event.line());
            assertThat(EventNames.triggers()).contains(EventNames.of(event));
            assertThat(EventNames.of(event))
                    .matches("[a-z]+(-[a-z]+)*")
                    .hasSizeLessThanOrEqualTo(15);
            texts.add(MemberEventText.of(event));
        }
        assertThat(texts).doesNotHaveDuplicates();
    }

    private static ClusterLogEvent exampleEvent(Class<?> kind) throws Exception {
        Constructor<?> constructor = kind.getDeclaredConstructors()[0];
        Object[] values =
                Stream.of(constructor.getParameterTypes())
                        .map(MemberEventTest::exampleValue)
                        .toArray();
        return (ClusterLogEvent) constructor.newInstance(values);
    }

    private static Object exampleValue(Class<?> type) {
        if (type == long.class) return 7L;
        if (type == int.class) return 7;
        if (type == String.class) return "something";
        if (type == LoggedNodeName.class) return nodeName(7003);
        if (type == SlotSet.class) return SlotSet.range(0, 5460);
        if (type.isEnum()) return type.getEnumConstants()[0];
        return EventLogFixture.id(7004);
    }

    private void logEvent(long millis, int port, ClusterLogEvent event) {
        fixture.at(millis).nodeLog("" + port).logEvent(event);
    }

    private static LoggedNodeName nodeName(int port) {
        return new LoggedNodeName(EventLogFixture.id(port), "");
    }
}
