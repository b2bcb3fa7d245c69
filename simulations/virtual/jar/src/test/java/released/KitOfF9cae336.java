package released;

import hearsay.gossip.bus.BusMessage;
import hearsay.simulations.junit.ClientFault;
import hearsay.simulations.junit.Cluster;
import hearsay.simulations.junit.ClusterOptions;
import hearsay.simulations.junit.Redis;
import java.util.List;
import redis.clients.jedis.HostAndPort;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.exceptions.JedisConnectionException;

/// A program for the test kit of f9cae336. Never change it to make a test pass.
public final class KitOfF9cae336 {

    private KitOfF9cae336() {}

    public static void main(String[] arguments) {
        loseReply();
        missWithClientFault();
        missWithOtherFaults();
    }

    private static void loseReply() {
        try (var redis = Redis.start()) {
            var log = redis.recordCommands();
            redis.inject(ClientFault.dropReply().command("INCR").times(1));
            var address = HostAndPort.from(redis.address());
            try (var jedis = new Jedis(address.getHost(), address.getPort(), 60_000)) {
                jedis.incr("orders");
            } catch (JedisConnectionException e) {
                System.out.println("executed without a reply: " + log.executions("INCR", "orders"));
            }
        }
    }

    private static void missWithClientFault() {
        try (var redis = Redis.start()) {
            redis.inject(ClientFault.dropReply());
        } catch (AssertionError e) {
            System.out.println("an unmatched client fault is an error");
        }
    }

    private static void missWithOtherFaults() {
        try (var cluster = Cluster.start(new ClusterOptions(1, 1, 60_000, List.of()))) {
            var replica = cluster.replica(0);
            cluster.bus().drop(BusMessage.Type.VOTE).end();
            cluster.moveSlots(0, 9, cluster.master(0));
            cluster.pause(replica);
            cluster.pause(replica);
            cluster.kill(replica);
            cluster.isolate(replica);
        }
        System.out.println("other faults need no effect");
    }
}
