import static org.junit.jupiter.api.Assertions.assertEquals;

import hearsay.simulations.junit.ClientFault;
import hearsay.simulations.junit.Cluster;
import hearsay.simulations.junit.HearsayCluster;
import org.junit.jupiter.api.Test;
import redis.clients.jedis.*;

@HearsayCluster
class IncrTwiceTest {
    @Test
    void jedis_applies_an_incr_twice_when_its_reply_is_lost(Cluster cluster) {
        var log = cluster.recordCommands();
        cluster.inject(ClientFault.dropReply().command("INCR").key("counter").times(1));
        try (var jedis = RedisClusterClient.create(HostAndPort.from(cluster.address()))) {
            assertEquals(2, jedis.incr("counter"));
        }
        assertEquals(2, log.executions("INCR", "counter"));
    }
}
