package example.shop;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.simulations.junit.HearsaySentinel;
import hearsay.simulations.junit.MessageType;
import hearsay.simulations.junit.Sentinels;
import hearsay.simulations.junit.Simulated;
import hearsay.tiers.ComputeOnly;
import org.junit.jupiter.api.Test;

@HearsaySentinel
@Simulated(seeds = 3)
@ComputeOnly
class SimulatedSentinelProtocolIT {
    @Test
    void replica_is_promoted_only_when_its_order_arrives(Sentinels sentinels) {
        var protocol = sentinels.protocol();
        var orders = protocol.messages(MessageType.REPLICAOF);
        var hold = orders.hold();
        sentinels.kill("master");
        var order = orders.next();
        var replica = sentinels.nodes("" + order.to()).get(0);
        assertThat(order.master()).isEmpty();
        assertThat(protocol.view(replica, replica).isMaster()).isFalse();
        assertThat(protocol.messages(MessageType.LEADER_ACK).list())
                .anyMatch(vote -> vote.ports("leader").contains(order.from()));

        hold.end();

        assertThat(protocol.events("+switch-master").next().master()).isPresent();
    }
}
