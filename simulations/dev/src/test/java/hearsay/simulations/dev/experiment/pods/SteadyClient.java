package hearsay.simulations.dev.experiment.pods;

import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import redis.clients.jedis.exceptions.JedisException;

/// Adds a unique member to a set 20 times a second, and rewrites some of the data each time. It
/// asks for the master only after an error.
final class SteadyClient implements AutoCloseable {

    private static final int RATE = 20;

    private static final String KEY = AdvisedDeployment.TAG + "acknowledged";
    private static final int TIMEOUT_MILLIS = 250;

    private final AdvisedDeployment deployment;
    private final ScheduledExecutorService thread = Executors.newSingleThreadScheduledExecutor();
    private final Set<String> acknowledged = ConcurrentHashMap.newKeySet();
    private volatile long lastSuccessNanos = System.nanoTime();
    private volatile long longestGapNanos;
    private long lastAttemptNanos;
    private int master;

    SteadyClient(AdvisedDeployment deployment, MixedData data, int updates) {
        this.deployment = deployment;
        var _ =
                thread.scheduleAtFixedRate(
                        () -> write(data, updates), 0, 1000 / RATE, TimeUnit.MILLISECONDS);
    }

    double outageMillis() {
        return Math.max(longestGapNanos, System.nanoTime() - lastSuccessNanos) / 1e6;
    }

    boolean wasServedSince(long nanos) {
        return lastSuccessNanos - nanos > 0;
    }

    /// Counts the acknowledged writes that the master lacks.
    long countLost() {
        Set<String> expected = Set.copyOf(acknowledged);
        Set<String> stored =
                deployment.at(deployment.master(), 10_000, jedis -> jedis.smembers(KEY));

        return expected.stream().filter(member -> !stored.contains(member)).count();
    }

    private void write(MixedData data, int updates) {
        // The executor would otherwise make up for an outage with a burst.
        if (System.nanoTime() - lastAttemptNanos < 100_000_000 / RATE) return;
        String member = Long.toString(System.nanoTime());
        try {
            deployment.at(
                    master,
                    TIMEOUT_MILLIS,
                    jedis -> {
                        jedis.sadd(KEY, member);
                        recordSuccess(member);
                        return data.update(jedis, updates);
                    });
        } catch (JedisException _) {
            findMaster();
        }
        lastAttemptNanos = System.nanoTime();
    }

    private synchronized void recordSuccess(String member) {
        acknowledged.add(member);
        longestGapNanos = Math.max(longestGapNanos, System.nanoTime() - lastSuccessNanos);
        lastSuccessNanos = System.nanoTime();
    }

    private void findMaster() {
        try {
            master = deployment.master();
        } catch (JedisException _) {
            // The next write asks again.
        }
    }

    @Override
    public void close() {
        thread.close();
    }
}
