package hearsay.simulations.dev.experiment.pods;

import hearsay.simulations.simulator.run.scenario.Study;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.random.RandomGenerator;

/// A drawn deployment, and the question that its operator puts to a study.
///
/// @param changes the lines in which its redis.conf differs from stock
/// @param timeoutSeconds today's node timeout or down-after time
/// @param sweep a parameter with two values
/// @param given the other parameters that the operator sets
/// @param limits exclusive upper bounds by metric, with times in milliseconds
record AdviceSetting(
        Study study,
        String version,
        boolean isCluster,
        int replicas,
        List<String> changes,
        int timeoutSeconds,
        String sweep,
        Map<String, String> given,
        Map<String, Integer> limits) {

    static final int SEEDS = 5;

    static final String OUTAGE = "outage";
    static final String LOST = "lost writes";
    static final String LOST_BY_CRASH = "lost by crash";
    static final String NEEDLESS = "needless failovers";
    static final String UNFINISHED_SYNCS = "unfinished full syncs";

    private static final List<String> CHANGES =
            List.of(
                    "save \"\"",
                    "appendonly yes",
                    "repl-backlog-size 16mb",
                    "repl-diskless-sync no",
                    "repl-diskless-sync-delay 1",
                    "replica-lazy-flush yes");

    static AdviceSetting draw(Study study, String version, RandomGenerator random) {
        List<String> changes = new ArrayList<>(CHANGES);
        changes.removeIf(_ -> random.nextInt(3) > 0);
        Map<String, String> given = new TreeMap<>();
        Map<String, Integer> limits = new TreeMap<>();
        String sweep =
                switch (study) {
                    case NODE_TIMEOUT, DOWN_AFTER -> {
                        given.put("restart", random.nextInt(10, 21) + "s");
                        given.put("longest-pause", random.nextInt(2, 6) + "s");
                        limits.putAll(
                                Map.of(
                                        OUTAGE,
                                        1000 * random.nextInt(10, 21),
                                        NEEDLESS,
                                        1,
                                        LOST_BY_CRASH,
                                        5));
                        yield "%s=%ss,%ss"
                                .formatted(
                                        study == Study.DOWN_AFTER ? "down-after" : "timeout",
                                        random.nextInt(1, 8),
                                        random.nextInt(8, 21));
                    }
                    case MIN_REPLICAS -> {
                        given.put("min-replicas-max-lag", "" + random.nextInt(2, 5));
                        limits.put(LOST, random.nextInt(80, 200));
                        yield "min-replicas-to-write=0,1";
                    }
                    case MEMORY -> {
                        changes.add("maxmemory " + random.nextInt(130, 180) + "mb");
                        changes.add("maxmemory-policy allkeys-lru");
                        given.put("buffer", (16 << random.nextInt(5)) + "mb");
                        limits.put(UNFINISHED_SYNCS, 1);
                        yield "memory=%smb,%smb"
                                .formatted(random.nextInt(150, 230), random.nextInt(230, 400));
                    }
                    case UPGRADE -> {
                        var targets = new ArrayList<>(List.of("redis-8.8", "valkey-9.1"));
                        targets.remove(version);
                        given.put("to", targets.get(random.nextInt(targets.size())));
                        limits.putAll(Map.of(OUTAGE, 1000 * random.nextInt(2, 6), LOST, 5));
                        yield "failover-first=no,yes";
                    }
                    case RETRIES -> {
                        changes.add("enable-debug-command local");
                        given.put("capacity", "" + LettuceLoad.CAPACITY);
                        given.put(
                                "rate",
                                "" + 3 * LettuceLoad.CAPACITY * random.nextInt(25, 46) / 100);
                        given.put("stall", random.nextInt(2, 5) + "s");
                        yield "attempts=%s,%s"
                                .formatted(random.nextInt(1, 3), random.nextInt(3, 7));
                    }
                };
        boolean isCluster = study != Study.DOWN_AFTER && study != Study.MIN_REPLICAS;
        return new AdviceSetting(
                study,
                version,
                isCluster,
                isCluster ? 1 : random.nextInt(1, 3),
                changes,
                random.nextInt(5, 16),
                sweep,
                given,
                limits);
    }

    /// Returns a given parameter that is a whole number of seconds.
    int seconds(String parameter) {
        return Integer.parseInt(given.getOrDefault(parameter, "").replace("s", ""));
    }
}
