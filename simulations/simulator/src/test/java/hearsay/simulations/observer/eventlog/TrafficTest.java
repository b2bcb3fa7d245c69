package hearsay.simulations.observer.eventlog;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.gossip.bus.BusMessage;
import hearsay.gossip.bus.Header;
import hearsay.gossip.bus.Payload;
import hearsay.gossip.eventlog.ClusterLogEvent;
import hearsay.gossip.eventlog.ClusterLogEvent.ElectionStarted;
import hearsay.gossip.eventlog.ClusterLogEvent.ElectionWon;
import hearsay.gossip.eventlog.ClusterLogEvent.FailHeard;
import hearsay.gossip.eventlog.ClusterLogEvent.MarkedFailed;
import hearsay.gossip.eventlog.ClusterLogEvent.VoteGranted;
import hearsay.gossip.eventlog.LoggedNodeName;
import hearsay.gossip.model.SlotSet;
import hearsay.simulations.observer.traffic.BusReader;
import hearsay.simulations.observer.traffic.RecordedMessage;
import hearsay.simulations.observer.traffic.Traffic;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@DisplayName("Message arrows between nodes")
class TrafficTest {

    private final EventLogFixture fixture = new EventLogFixture();

    @Test
    void creates_arrows_only_for_delivered_messages() {
        var vote = new BusMessage.Vote(header(7));
        var traffic = new Traffic(3, 0);
        var reader = new BusReader(fixture.eventLog.names());
        reader.read(10, 20, "7001", "7003", vote, traffic);
        reader.read(10, RecordedMessage.NEVER, "7002", "7003", vote, traffic);
        reader.read(
                30,
                40,
                "7001",
                "7002",
                new BusMessage.Fail(header(7), EventLogFixture.id(7000)),
                traffic);

        assertThat(traffic.deliveredBetweenNodes())
                .containsExactly(
                        new DeliveredMessage(
                                "7001", 10, "7003", 20, "FAILOVER_AUTH_ACK in epoch 7"),
                        new DeliveredMessage("7001", 30, "7002", 40, "FAIL about 7000"));
    }

    @Test
    void publications_are_not_recorded() {
        var traffic = new Traffic(3, 0);
        var publication = new BusMessage.Publish(header(7), Payload.of("x"), Payload.of("x"));
        new BusReader(fixture.eventLog.names()).read(1, 2, "7001", "7002", publication, traffic);

        assertThat(traffic.notable()).isEmpty();
        assertThat(traffic.routine()).isEmpty();
    }

    @Test
    void infers_arrows_from_log_without_bus_messages() {
        logEvent(1, 7002, new MarkedFailed(nodeName(7000)));
        logEvent(2, 7003, new FailHeard(nodeName(7002), nodeName(7000)));
        logEvent(2, 7001, new FailHeard(nodeName(7005), nodeName(7000)));
        logEvent(3, 7003, new ElectionStarted(7));
        logEvent(4, 7001, new VoteGranted(nodeName(7003), 7));
        logEvent(5, 7003, new ElectionStarted(8));
        logEvent(6, 7001, new VoteGranted(nodeName(7003), 8));
        logEvent(6, 7002, new VoteGranted(nodeName(7003), 8));
        logEvent(7, 7003, new ElectionWon());

        assertThat(Traffic.unseen().orInferredFrom(fixture.eventLog).deliveredBetweenNodes())
                .extracting(arrow ->
                        "%d %s -> %d %s: %s"
                                .formatted(
                                        arrow.sentNanos() / 1_000_000,
                                        arrow.from(),
                                        arrow.receivedNanos() / 1_000_000,
                                        arrow.to(),
                                        arrow.text()))
                .containsExactly(
                        "1 7002 -> 2 7003: FAIL about 7000",
                        "3 7003 -> 4 7001: FAILOVER_AUTH_REQUEST in epoch 7",
                        "5 7003 -> 6 7001: FAILOVER_AUTH_REQUEST in epoch 8",
                        "5 7003 -> 6 7002: FAILOVER_AUTH_REQUEST in epoch 8",
                        "6 7001 -> 7 7003: FAILOVER_AUTH_ACK in epoch 8",
                        "6 7002 -> 7 7003: FAILOVER_AUTH_ACK in epoch 8");
    }

    private void logEvent(long millis, int port, ClusterLogEvent event) {
        fixture.at(millis).nodeLog("" + port).logEvent(event);
    }

    private static LoggedNodeName nodeName(int port) {
        return new LoggedNodeName(EventLogFixture.id(port), "");
    }

    private static Header header(long epoch) {
        return new Header(
                EventLogFixture.id(7001),
                epoch,
                1,
                0,
                SlotSet.EMPTY,
                null,
                "",
                7001,
                0,
                17001,
                0,
                true,
                0);
    }
}
