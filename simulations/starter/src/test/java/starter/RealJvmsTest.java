package starter;

import static org.junit.jupiter.api.Assertions.assertEquals;

import hearsay.simulations.junit.Cluster;
import hearsay.simulations.junit.ClusterBus;
import hearsay.simulations.junit.HearsayCluster;
import org.junit.jupiter.api.Test;

@HearsayCluster(jvms = 3, bus = ClusterBus.AKKA, nodeTimeoutMillis = 3000)
class RealJvmsTest {
    @Test
    void a_replica_takes_over(Cluster cluster) {
        var replica = cluster.replica(0);
        cluster.awaitAkkaMembers(3);
        cluster.killMaster(0); // SIGKILL
        assertEquals(replica, cluster.awaitFailover(0));
        cluster.awaitAkkaMembers(2);
    }
}
