package starter;

import static org.junit.jupiter.api.Assertions.assertEquals;

import hearsay.simulations.junit.Cluster;
import hearsay.simulations.junit.HearsayCluster;
import hearsay.simulations.junit.MessageType;
import java.time.Duration;
import org.junit.jupiter.api.Test;

@HearsayCluster(replicas = 1, nodeTimeoutMillis = 10_000)
class ProtocolTest {
    @Test
    void a_master_votes_once_per_epoch(Cluster cluster) {
        var voter = cluster.master(16383);
        var requests = cluster.protocol().messages(MessageType.AUTH_REQ).to(voter);
        var votes = cluster.protocol().messages(MessageType.AUTH_ACK).from(voter);
        for (var replica : cluster.nodes("replica of slot 0, replica of slot 8000")) {
            cluster.inject("hold = " + replica.port() + ", direction = from");
            replica.call("CLUSTER", "FAILOVER", "FORCE");
        }
        var first = requests.next().deliver();
        assertEquals(first.from(), votes.next().to());
        assertEquals(first.epoch(), requests.next().deliver().epoch());
        votes.never(Duration.ofMillis(200));
    }
}
