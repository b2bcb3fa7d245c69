package released;

import hearsay.gossip.bus.BusMessage;
import hearsay.simulations.junit.Cluster;
import hearsay.simulations.junit.ClusterOptions;
import java.util.List;

/// A program for the test kit of e13f11ed and 6dde047e. Never change it to make a test pass.
public final class KitOfE13f11ed {

    private KitOfE13f11ed() {}

    public static void main(String[] arguments) {
        try (var cluster = Cluster.start(new ClusterOptions(3, 1, 60_000, List.of()))) {
            cluster.bus().drop(BusMessage.Type.VOTE).end();

            int slot = Cluster.slot("b");
            var master = cluster.master(slot);
            var replica = cluster.replica(slot);
            System.out.println("slot " + slot + ": " + master.call("SET", "b", "apples").text());
            cluster.awaitReplicated(slot);
            System.out.println("replica promoted: " + cluster.failover(slot).equals(replica));
            System.out.println("after the failover: " + replica.call("GET", "b").text());

            cluster.kill(master);
            cluster.kill(master);
            System.out.println("up after kill: " + master.isUp());
            cluster.restart(master);
            cluster.awaitHealthy();

            var target = cluster.master(16_383);
            cluster.migrate(slot, target).finish();
            System.out.println("after the migration: " + target.call("GET", "b").text());
        }
    }
}
