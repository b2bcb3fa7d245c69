package hearsay.simulations.simulator.load.pattern;

import hearsay.client.demonstration.Demonstration;
import java.util.Collections;
import java.util.SortedMap;
import java.util.TreeMap;

/// Maps workload kinds in a scenario to pattern demonstrations: `workloads = [{ kind = lock }]`.
public final class Demonstrations {

    public static final SortedMap<String, Class<? extends Demonstration>> BY_KIND =
            Collections.unmodifiableSortedMap(buildRegistry());

    private Demonstrations() {}

    private static SortedMap<String, Class<? extends Demonstration>> buildRegistry() {
        var byKind = new TreeMap<String, Class<? extends Demonstration>>();
        byKind.put("cache", CacheDemo.class);
        byKind.put("conversation", ScriptedSession.class);
        byKind.put("counter", CounterDemo.class);
        byKind.put("delayed-jobs", DelayedJobsDemo.class);
        byKind.put("fenced-lock", FencingDemo.class);
        byKind.put("hot-key", HotKeyDemo.class);
        byKind.put("leaderboard", LeaderboardDemo.class);
        byKind.put("lock", LockDemo.class);
        byKind.put("naive-limiter", NaiveLimiterDemo.class);
        byKind.put("naive-lock", NaiveLockDemo.class);
        byKind.put("nearby", GeoSearchDemo.class);
        byKind.put("payment", PaymentDemo.class);
        byKind.put("rate-limiter", RateLimiterDemo.class);
        byKind.put("redlock", RedlockDemo.class);
        byKind.put("replica-reads", ReplicaReadsDemo.class);
        byKind.put("sessions", SessionsDemo.class);
        byKind.put("stampede", StampedeDemo.class);
        byKind.put("stock", InventoryDemo.class);
        byKind.put("work-queue", WorkQueueDemo.class);
        byKind.put("write-behind", WriteBehindDemo.class);
        return byKind;
    }
}
