package hearsay.simulations.dev.experiment.pods;

import hearsay.simulations.claims.plain.ServerProcess;
import java.util.HashMap;
import java.util.Map;
import java.util.Random;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.Pipeline;
import redis.clients.jedis.params.XAddParams;

/// Writes strings, hashes, sorted sets and streams of about 2 KB each, in equal numbers.
final class MixedData {

    private static final int BATCH_KEYS = 500;
    private static final int ELEMENTS = 4;
    private static final int ELEMENT_BYTES = 500;

    private final Random random = new Random(1);
    private final String pool = new String(random.ints(1 << 17, '0', 'z').toArray(), 0, 1 << 17);
    private int keyCount;

    /// Adds keys until the server uses this much memory or evicts, and returns their number.
    int fill(Jedis master, long bytes) {
        while (true) {
            var info = ServerProcess.fields(master.info());
            if (Long.parseLong(info.getOrDefault("used_memory", "")) >= bytes
                    || !"0".equals(info.get("evicted_keys"))) return keyCount;
            try (Pipeline batch = master.pipelined()) {
                for (int i = 0; i < BATCH_KEYS; i++) write(batch, keyCount++);
            }
            master.waitReplicas(1, 1000);
        }
    }

    /// Rewrites random keys, and returns their number.
    int update(Jedis master, int count) {
        try (Pipeline batch = master.pipelined()) {
            for (int i = 0; i < count; i++) write(batch, random.nextInt(keyCount));
        }
        return count;
    }

    private void write(Pipeline batch, int number) {
        String key = AdvisedDeployment.TAG + number;
        Map<String, String> fields = new HashMap<>();
        Map<String, Double> scores = new HashMap<>();
        for (int i = 0; i < ELEMENTS; i++) {
            int offset = number % (pool.length() / 2) + i * ELEMENT_BYTES;
            String text = pool.substring(offset, offset + ELEMENT_BYTES);
            fields.put("field" + i, text);
            scores.put(text, random.nextDouble());
        }
        switch (number % 4) {
            case 0 -> batch.set(key, String.join("", fields.values()));
            case 1 -> batch.hset(key, fields);
            case 2 -> batch.zadd(key, scores);
            default -> batch.xadd(key, XAddParams.xAddParams().maxLen(1), fields);
        }
    }
}
