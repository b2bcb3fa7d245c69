package released;

import hearsay.simulations.junit.Cluster;
import hearsay.simulations.junit.ClusterOptions;
import java.util.List;

/// A program for the test kit of d8e96002. Never change it to make a test pass.
public final class KitOfD8e96002 {

    private KitOfD8e96002() {}

    public static void main(String[] arguments) {
        try (var cluster = Cluster.start(new ClusterOptions(3, 1, 60_000, List.of()))) {
            int slot = Cluster.slot("b");
            cluster.master(slot).call("INCR", "b");
            var loss = cluster.loseWrites("master of key b");
            cluster.master(slot).call("INCR", "b");
            cluster.master(slot).call("INCR", "b");
            System.out.println("lost: " + loss.failover());

            var master = cluster.master(slot);
            System.out.println("left: " + master.call("GET", "b").text());
            master.call("EXPIRE", "b", "3000");
            var jump = cluster.inject("clock-jump = master of key b, by = 1h");
            System.out.println("clocks: " + jump.applied());
            System.out.println("exists an hour later: " + master.call("EXISTS", "b").text());

            cluster.inject("full-disk = master of slot 16383").optional().end();
            cluster.optionally(() -> cluster.inject("drop-reply = all, command = DECR"));
        }
    }
}
