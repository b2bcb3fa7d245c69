package hearsay.gossip.eventlog;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.gossip.eventlog.ClusterLogEvent.CantFailoverReason;
import hearsay.gossip.eventlog.ClusterLogEvent.FailClearReason;
import hearsay.gossip.eventlog.ClusterLogEvent.State;
import hearsay.gossip.model.NodeId;
import hearsay.gossip.model.SlotSet;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Stream;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@DisplayName("Cluster log events")
class ClusterLogEventTest {

    private static final NodeId A = new NodeId("a".repeat(40));
    private static final NodeId B = new NodeId("0b".repeat(20));
    private static final LoggedNodeName NAMED_NODE = new LoggedNodeName(A, "anna-1");
    private static final LoggedNodeName UNNAMED_NODE = new LoggedNodeName(B, "");
    private static final SlotSet SLOTS = SlotSet.range(0, 5460).with(7000).withRange(16000, 16383);

    /// One instance of each event type in declaration order; for types with an enum component, one
    /// per value.
    private static final List<ClusterLogEvent> ALL =
            Stream.<List<? extends ClusterLogEvent>>of(
                            List.of(
                                    new ClusterLogEvent.IdentityCreated(A),
                                    new ClusterLogEvent.IdentityLoaded(A),
                                    new ClusterLogEvent.IdentityReset(B),
                                    new ClusterLogEvent.OwnAddressLearned("10.0.0.1"),
                                    new ClusterLogEvent.HandshakeKnown(NAMED_NODE),
                                    new ClusterLogEvent.AddressChanged(UNNAMED_NODE, "::1", 7000),
                                    new ClusterLogEvent.LinkFreed("to", A, 4_096),
                                    new ClusterLogEvent.Suspected(A),
                                    new ClusterLogEvent.SuspicionLifted(NAMED_NODE),
                                    new ClusterLogEvent.ReportHeard(NAMED_NODE, UNNAMED_NODE),
                                    new ClusterLogEvent.ReportWithdrawn(UNNAMED_NODE, NAMED_NODE),
                                    new ClusterLogEvent.MarkedFailed(NAMED_NODE),
                                    new ClusterLogEvent.FailHeard(NAMED_NODE, UNNAMED_NODE),
                                    new ClusterLogEvent.FailIgnored(A, B)),
                            forEachValue(
                                    FailClearReason.values(),
                                    reason -> new ClusterLogEvent.FailCleared(NAMED_NODE, reason)),
                            List.of(
                                    new ClusterLogEvent.ElectionScheduled(742, 1, -1),
                                    new ClusterLogEvent.RankGrew(2, 1_000),
                                    new ClusterLogEvent.ElectionStarted(7),
                                    new ClusterLogEvent.ElectionOvertaken(7, NAMED_NODE, 8)),
                            forEachValue(
                                    CantFailoverReason.values(),
                                    ClusterLogEvent.ElectionStalled::new),
                            List.of(
                                    new ClusterLogEvent.VotesMissing(2, 1),
                                    new ClusterLogEvent.VoteReceived(NAMED_NODE, 7),
                                    new ClusterLogEvent.ElectionWon(),
                                    new ClusterLogEvent.VoteGranted(UNNAMED_NODE, 7),
                                    new ClusterLogEvent.VoteDenied(NAMED_NODE, "its master is up"),
                                    new ClusterLogEvent.EpochTaken(7),
                                    new ClusterLogEvent.EpochBumped(8),
                                    new ClusterLogEvent.EpochCollision(NAMED_NODE, Long.MAX_VALUE),
                                    new ClusterLogEvent.EpochSet(3),
                                    new ClusterLogEvent.EpochReset(),
                                    new ClusterLogEvent.SlotsTaken(SLOTS, 7),
                                    new ClusterLogEvent.SlotsRebound(NAMED_NODE, SlotSet.EMPTY, 7),
                                    new ClusterLogEvent.SlotMigrating(7, NAMED_NODE),
                                    new ClusterLogEvent.SlotImporting(7, UNNAMED_NODE),
                                    new ClusterLogEvent.SlotStable(16383),
                                    new ClusterLogEvent.SlotAssigned(0, NAMED_NODE),
                                    new ClusterLogEvent.OpenSlotsInherited(
                                            NAMED_NODE, UNNAMED_NODE),
                                    new ClusterLogEvent.ImportEnded(7),
                                    new ClusterLogEvent.Follows(NAMED_NODE),
                                    new ClusterLogEvent.FollowsGrandmaster(UNNAMED_NODE),
                                    new ClusterLogEvent.Migrates(B),
                                    new ClusterLogEvent.UpdateSent(A, B),
                                    new ClusterLogEvent.UpdateDiscarded(),
                                    new ClusterLogEvent.KeysAdopted(0),
                                    new ClusterLogEvent.KeysOfAnother(16383),
                                    new ClusterLogEvent.UnownedKeysDeleted(1)),
                            forEachValue(State.values(), ClusterLogEvent.StateChanged::new),
                            List.of(
                                    new ClusterLogEvent.ManualFailoverAccepted(),
                                    new ClusterLogEvent.ForcedFailoverAccepted(),
                                    new ClusterLogEvent.TakeoverAccepted(),
                                    new ClusterLogEvent.ManualFailoverRequested(NAMED_NODE),
                                    new ClusterLogEvent.PausedOffsetHeard(123_456),
                                    new ClusterLogEvent.CaughtUp(),
                                    new ClusterLogEvent.ManualFailoverTimedOut()))
                    .<ClusterLogEvent>flatMap(List::stream)
                    .toList();

    private static <C> List<ClusterLogEvent> forEachValue(
            C[] values, Function<C, ClusterLogEvent> event) {
        return Stream.of(values).map(event).toList();
    }

    @Test
    void every_event_round_trips_through_its_log_line() {
        for (ClusterLogEvent event : ALL) {
            assertThat(ClusterLogEvent.parse(event.line())).as(event.line()).contains(event);
        }
    }

    @Test
    void samples_cover_every_event_type() {
        assertThat(ALL.stream().map(Object::getClass).distinct().toList())
                .isEqualTo(List.of(ClusterLogEvent.class.getPermittedSubclasses()));
    }

    @Test
    void log_lines_match_redis() {
        assertThat(new ClusterLogEvent.VoteGranted(NAMED_NODE, 7).line())
                .isEqualTo("Failover auth granted to " + A + " (anna-1) for epoch 7");
        assertThat(
                        new ClusterLogEvent.FailCleared(
                                        UNNAMED_NODE, FailClearReason.MASTER_NOT_REPLACED)
                                .line())
                .isEqualTo(
                        "Clear FAIL state for node "
                                + B
                                + " (): is reachable again and nobody is serving its slots after"
                                + " some time.");
        assertThat(new ClusterLogEvent.ElectionScheduled(742, 1, 42).line())
                .isEqualTo("Start of election delayed for 742 milliseconds (rank #1, offset 42).");
        assertThat(new ClusterLogEvent.SlotsTaken(SLOTS, 7).line())
                .isEqualTo("Slots 0-5460 7000 16000-16383 are mine under configEpoch 7.");
    }

    @Test
    void log_levels_match_redis() {
        assertThat(new ClusterLogEvent.ElectionWon().level()).isEqualTo(Level.NOTICE);
        assertThat(new ClusterLogEvent.VoteDenied(NAMED_NODE, "").level()).isEqualTo(Level.WARNING);
        assertThat(new ClusterLogEvent.Suspected(A).level()).isEqualTo(Level.DEBUG);
        assertThat(new ClusterLogEvent.StateChanged(State.FAIL).level()).isEqualTo(Level.WARNING);
        assertThat(new ClusterLogEvent.StateChanged(State.OK).level()).isEqualTo(Level.NOTICE);
    }

    @Test
    void parse_returns_empty_for_unknown_lines() {
        assertThat(ClusterLogEvent.parse("Ready to accept connections tcp")).isEmpty();
        assertThat(ClusterLogEvent.parse("Failover auth granted to nobody for epoch 7")).isEmpty();
        assertThat(ClusterLogEvent.parse("")).isEmpty();
    }
}
