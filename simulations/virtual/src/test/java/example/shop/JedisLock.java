package example.shop;

import hearsay.client.demonstration.Demonstration;
import hearsay.client.demonstration.OneAtATime;
import hearsay.client.demonstration.Promise;
import hearsay.client.demonstration.Settings;
import hearsay.client.demonstration.Worker;
import java.util.List;
import redis.clients.jedis.HostAndPort;
import redis.clients.jedis.JedisCluster;
import redis.clients.jedis.params.SetParams;

/// A lock that expires while its holder is paused.
public class JedisLock implements Demonstration {

    private final JedisCluster jedis;

    public JedisLock(Settings settings) {
        jedis = new JedisCluster(new HostAndPort("localhost", (int) settings.whole("port", 7000)));
    }

    @Override
    public void work(Worker worker) throws InterruptedException {
        if (jedis.set("lock", "taken", SetParams.setParams().nx().px(5000)) == null) return;
        var holds = worker.begins("holds the lock", "stock");
        Thread.sleep(1000);
        holds.end();
        jedis.del("lock");
    }

    @Override
    public List<Promise> promises() {
        return List.of(new OneAtATime("holds the lock", "held the lock"));
    }
}
