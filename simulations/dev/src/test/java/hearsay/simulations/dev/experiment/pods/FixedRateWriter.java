package hearsay.simulations.dev.experiment.pods;

import hearsay.simulations.dev.experiment.pods.OutageSetting.Topology;
import hearsay.tiers.Eventually;
import java.time.Duration;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Executors;
import java.util.function.Function;
import redis.clients.jedis.ClientSetInfoConfig;
import redis.clients.jedis.DefaultJedisClientConfig;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.exceptions.JedisException;
import redis.clients.jedis.exceptions.JedisMovedDataException;

/// Writes unique keys with Jedis at a fixed rate. Each request has its own thread and connection,
/// so none waits for another. It is retried until its timeout, unless the master has refused it for
/// lack of replicas.
final class FixedRateWriter {

    private static final int REQUESTS = OutageSetting.SECONDS * OutageSetting.RATE;
    private static final int RETRY_MILLIS = 100;

    private final OutageSetting setting;
    private final int entryPort;
    private final Queue<String> acknowledged = new ConcurrentLinkedQueue<>();

    FixedRateWriter(OutageSetting setting, int entryPort) {
        this.setting = setting;
        this.entryPort = entryPort;
    }

    /// Returns the percentage of the requests that succeeded.
    double run() throws InterruptedException {
        long startNanos = System.nanoTime();
        try (var threads = Executors.newVirtualThreadPerTaskExecutor()) {
            for (int i = 0; i < REQUESTS; i++) {
                String key = "key" + i;
                // Faults begin at whole seconds, and would otherwise always race with a request.
                long dueNanos = startNanos + (long) ((i + 0.5) * 1e9 / OutageSetting.RATE);
                Thread.sleep(Duration.ofNanos(dueNanos - System.nanoTime()));
                var _ = threads.submit(() -> write(key, dueNanos) && acknowledged.add(key));
            }
        }
        return 100.0 * acknowledged.size() / REQUESTS;
    }

    long countLostWrites() {
        return Eventually.get(() ->
                acknowledged.stream()
                        .filter(key -> !atMaster(5000, jedis -> jedis.exists(key)))
                        .count());
    }

    private boolean write(String key, long dueNanos) throws InterruptedException {
        while (true) {
            int leftMillis =
                    setting.timeoutMillis() - (int) ((System.nanoTime() - dueNanos) / 1_000_000);
            if (leftMillis <= 0) return false;
            try {
                return atMaster(leftMillis, jedis -> jedis.set(key, "1")).equals("OK");
            } catch (JedisException e) {
                if (String.valueOf(e.getMessage()).startsWith("NOREPLICAS")) return false;
                Thread.sleep(RETRY_MILLIS);
            }
        }
    }

    private <T> T atMaster(int timeoutMillis, Function<Jedis, T> command) {
        int port = entryPort;
        if (setting.topology() == Topology.SENTINELS)
            port =
                    Integer.parseInt(
                            at(
                                            port,
                                            timeoutMillis,
                                            sentinel ->
                                                    sentinel.sentinelGetMasterAddrByName(
                                                            PlainDeployment.GROUP))
                                    .get(1));
        try {
            return at(port, timeoutMillis, command);
        } catch (JedisMovedDataException moved) {
            return at(moved.getTargetNode().getPort(), timeoutMillis, command);
        }
    }

    static <T> T at(int port, int timeoutMillis, Function<Jedis, T> command) {
        var config =
                DefaultJedisClientConfig.builder()
                        .timeoutMillis(timeoutMillis)
                        .clientSetInfoConfig(ClientSetInfoConfig.DISABLED)
                        .build();
        try (var jedis = new Jedis(PlainDeployment.HOST, port, config)) {
            return command.apply(jedis);
        }
    }
}
