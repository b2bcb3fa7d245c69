package hearsay.simulations.junit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.Test;

@HearsayCluster(replicas = 1, nodeTimeoutMillis = 10_000)
class ProtocolRecorderIT {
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

    @Test
    void never_fails_on_a_message_and_refuses_a_misspelt_event(Cluster cluster) {
        var protocol = cluster.protocol();
        cluster.master(0).call("PUBLISH", "news", "text");
        assertThat(protocol.messages(MessageType.PUBLISH).next().text("message")).isEqualTo("text");

        assertThatThrownBy(
                        () -> protocol.messages(MessageType.PUBLISH).never(Duration.ofMillis(500)))
                .isInstanceOf(AssertionError.class);
        assertThatThrownBy(() -> protocol.events("electd"))
                .hasMessageContaining("expected 'elected'");
    }

    @Test
    void message_types_have_the_names_of_scenarios() {
        assertThat(Arrays.toString(MessageType.values()))
                .isEqualTo(Arrays.toString(hearsay.simulations.faults.fault.MessageType.values()));
    }

    @Test
    void dropped_message_is_recorded_but_not_also_delayed(Cluster cluster) {
        var sender = cluster.master(0);
        var receiver = cluster.master(16383);
        var sent = cluster.protocol().messages(MessageType.PUBLISH).to(receiver);
        var drop = cluster.bus().to(receiver).times(1).drop(MessageType.PUBLISH);
        var delay = cluster.bus().to(receiver).delay(MessageType.PUBLISH, Duration.ofMillis(10));

        sender.call("PUBLISH", "news", "dropped");
        sender.call("PUBLISH", "news", "delayed");

        assertThat(List.of(sent.next().is("held"), sent.next().is("held")))
                .containsExactly(false, true);
        assertThat(List.of(drop.caught(), delay.caught())).containsExactly(1, 1);
    }

    @Test
    void never_sees_an_election_from_before_the_recording(Cluster cluster) {
        cluster.inject("failover = master of slot 0");
        cluster.awaitFailover(0);

        var elections = cluster.protocol().events("elected");
        var votes = cluster.protocol().messages(MessageType.AUTH_ACK);
        assertThatThrownBy(() -> elections.never(Duration.ZERO)).isInstanceOf(AssertionError.class);
        assertThatThrownBy(() -> votes.never(Duration.ZERO)).isInstanceOf(AssertionError.class);

        cluster.protocol().clear();
        elections.never(Duration.ZERO);
    }

    @Test
    void never_is_refused_at_a_dead_node(Cluster cluster) {
        var dead = cluster.master(0);
        cluster.protocol().messages(MessageType.PING).from(dead).next();
        cluster.protocol().messages(MessageType.PING).from(dead).next();
        dead.kill();
        cluster.protocol().clear();

        assertThatThrownBy(() ->
                        cluster.protocol()
                                .events("failed")
                                .from(dead)
                                .never(Duration.ofMillis(100)))
                .hasMessageContaining("could not have occurred");
    }

    @Test
    void after_hides_what_came_before(Cluster cluster) {
        var requests = cluster.protocol().events("asks-for-votes");
        cluster.inject("failover = master of slot 0");

        requests.after(cluster.protocol().events("elected").next()).never(Duration.ZERO);
        assertThat(requests.list()).isNotEmpty();
    }
}
