package example.shop;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import hearsay.simulations.junit.Cluster;
import hearsay.simulations.junit.HearsayCluster;
import hearsay.simulations.junit.MessageType;
import hearsay.simulations.junit.Simulated;
import hearsay.tiers.ComputeOnly;
import java.time.Duration;
import org.junit.jupiter.api.Test;

@HearsayCluster(replicas = 1, nodeTimeoutMillis = 10_000)
@Simulated(seeds = 3)
@ComputeOnly
class SimulatedProtocolIT {
    @Test
    void master_votes_once_per_epoch(Cluster cluster) {
        var protocol = cluster.protocol();
        var voter = cluster.master(16383);
        var candidates = cluster.nodes("replica of slot 0, replica of slot 8000");
        for (var each : candidates) cluster.inject("hold = " + each.port() + ", direction = from");
        for (var each : candidates) each.call("CLUSTER", "FAILOVER", "FORCE");
        var requests = protocol.messages(MessageType.AUTH_REQ).to(voter);
        var votes = protocol.messages(MessageType.AUTH_ACK).from(voter);
        var first = requests.next().deliver();
        assertThat(votes.next().to()).isEqualTo(first.from());

        var second = requests.next().deliver();

        assertThat(second.epoch()).isEqualTo(first.epoch());
        assertThat(protocol.events("refuses-vote").from(voter).next().ports("candidate"))
                .containsExactly(second.from());
        votes.never(Duration.ofMillis(50));
        assertThat(protocol.view(voter, voter).epoch()).isEqualTo(first.epoch());
        assertThat(protocol.view(voter, cluster.master(0)).slots().get(0)).isTrue();
        assertThatThrownBy(second::deliver).hasMessageContaining("is not being held");
    }

    @Test
    void heal_delivers_a_delayed_message(Cluster cluster) {
        var sender = cluster.master(0);
        var pongs =
                cluster.protocol()
                        .messages(MessageType.PONG)
                        .to(sender)
                        .where(pong -> pong.text("connection").equals("inbound"));
        cluster.bus().from(sender).delay(MessageType.PING, Duration.ofHours(1)).awaitCaught(1);
        int receiver =
                cluster.protocol()
                        .messages(MessageType.PING)
                        .where(ping -> ping.is("held"))
                        .next()
                        .to();
        cluster.protocol().clear();

        cluster.heal();

        assertThat(pongs.where(pong -> pong.from() == receiver).next().is("held")).isFalse();
    }
}
