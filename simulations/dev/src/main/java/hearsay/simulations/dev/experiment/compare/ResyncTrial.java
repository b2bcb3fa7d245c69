package hearsay.simulations.dev.experiment.compare;

import hearsay.simulations.launcher.process.ClusterOverview;
import hearsay.simulations.launcher.program.RespConnection;
import hearsay.simulations.run.realtime.Polling;
import hearsay.simulations.run.realtime.ProcessGroup;
import java.io.IOException;
import java.time.Duration;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.TimeUnit;

/// Cuts a replica off from its master with a [CuttableProxy]. Reproduces the resync-after-cut
/// scenario on redis-server, where Hearsay's own network layer cannot inject the cut.
final class ResyncTrial {

    /// The write interval. The rate and the value size match the scenario.
    private static final long WRITE_INTERVAL_NANOS = TimeUnit.SECONDS.toNanos(1) / 125;

    private static final String VALUE = "x".repeat(1000);
    private static final int KEY_COUNT = 100;

    /// Durations of the write load before the cut, and after it before checking whether the replica
    /// had to reconnect.
    private static final Duration LOAD_BEFORE_CUT = Duration.ofSeconds(2);

    private static final Duration LOAD_AFTER_CUT = Duration.ofSeconds(6);

    private ResyncTrial() {}

    /// Cuts the replica off for the given duration, under continuous writes to the master.
    ///
    /// @param pair a master and its replica
    static ResyncKind run(ProcessGroup pair, Duration cutDuration)
            throws IOException, InterruptedException {
        int masterPort = pair.members().getFirst().port();
        int replicaPort = pair.members().getLast().port();
        try (var proxy = new CuttableProxy(masterPort);
                var master = pair.connect(masterPort);
                var replica = pair.connect(replicaPort)) {
            replica.call("REPLICAOF", ProcessGroup.HOST, Integer.toString(proxy.port()));
            awaitLink(pair);
            writeFor(master, LOAD_BEFORE_CUT);
            Map<String, String> before = master.callForFields("INFO", "stats");
            proxy.cut();
            writeFor(master, cutDuration);
            proxy.heal();
            writeFor(master, LOAD_AFTER_CUT);
            awaitLink(pair);
            Map<String, String> after = master.callForFields("INFO", "stats");
            if (!Objects.equals(before.get("sync_full"), after.get("sync_full")))
                return ResyncKind.FULL;
            return Objects.equals(before.get("sync_partial_ok"), after.get("sync_partial_ok"))
                    ? ResyncKind.NONE
                    : ResyncKind.PARTIAL;
        }
    }

    private static void writeFor(RespConnection master, Duration duration)
            throws IOException, InterruptedException {
        long startNanos = System.nanoTime();
        for (int i = 0; i * WRITE_INTERVAL_NANOS < duration.toNanos(); i++) {
            TimeUnit.NANOSECONDS.sleep(startNanos + i * WRITE_INTERVAL_NANOS - System.nanoTime());
            master.call("SET", "key:" + i % KEY_COUNT, VALUE);
        }
    }

    private static void awaitLink(ProcessGroup pair) throws InterruptedException {
        pair.await(
                Polling.TIMEOUT,
                ClusterOverview::isHealthy,
                "The replica did not reconnect to its master");
    }
}
