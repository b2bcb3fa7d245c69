package hearsay.simulations.dev.experiment.pods;

import hearsay.node.host.FreePorts;
import hearsay.simulations.claims.plain.ServerProcess;
import hearsay.simulations.launcher.program.RespConnection;
import hearsay.tiers.ExternalTools;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Random;
import java.util.concurrent.locks.LockSupport;

/// Runs a slow full sync of [TypedData] between two plain servers, in real time.
final class TypedSync {

    /// @param info the master's INFO ALL before the sync
    /// @param size its `used_memory`
    /// @param peak the most anonymous memory of the master with its child, or of the replica
    record Result(String info, long size, double snapshotSeconds, double loadSeconds, long peak) {}

    private static final String HOST = "127.0.0.1";
    private static final int TIMEOUT_MILLIS = 300_000;
    private static final int BATCH = 2000;
    private static final long STEP_NANOS = 50_000_000;

    /// Reading the memory of a process walks its page table, which is too slow for every step.
    private static final double SAMPLE_SECONDS = 0.4;

    /// jemalloc takes this long to return the pages that filling the server has freed.
    static final int WARM_UP_SECONDS = 11;

    private static final double SNAPSHOT_MICROS = 15e6;

    /// The shortest sleep, given the kernel's timer slack.
    private static final double MIN_SLEEP_MICROS = 100;

    private final TypedData data;
    private final RespConnection master;
    private final RespConnection replica;
    private final Random random = new Random(1);
    private final int[] changesByKey;
    private long startNanos;
    private long changes;
    private long peak;
    private double sampledSeconds;

    private TypedSync(TypedData data, RespConnection master, RespConnection replica) {
        this.data = data;
        this.master = master;
        this.replica = replica;
        changesByKey = new int[data.keys()];
    }

    static Result run(TypedData data, Path directory) throws IOException, InterruptedException {
        int masterPort = FreePorts.reserve();
        int replicaPort = FreePorts.reserve();
        try (var master = start(data, directory.resolve("master"), masterPort);
                var replica = start(data, directory.resolve("replica"), replicaPort)) {
            master.awaitLoaded();
            replica.awaitLoaded();
            try (var toMaster = RespConnection.to(HOST, masterPort, TIMEOUT_MILLIS);
                    var toReplica = RespConnection.to(HOST, replicaPort, TIMEOUT_MILLIS)) {
                var sync = new TypedSync(data, toMaster, toReplica);
                sync.populate();
                return sync.measure(masterPort);
            }
        } finally {
            FreePorts.release(masterPort);
            FreePorts.release(replicaPort);
        }
    }

    private static ServerProcess start(TypedData data, Path directory, int port)
            throws IOException {
        return new ServerProcess(
                ExternalTools.requireServer(data.version()).toString(),
                directory,
                List.of(
                        "bind " + HOST,
                        "port " + port,
                        "save \"\"",
                        "repl-diskless-sync-delay 0",
                        "client-output-buffer-limit replica 1gb 0 0"));
    }

    /// Fills the master, and resets the counters, so that its INFO shows only the later writes.
    private void populate() throws IOException {
        int count = data.keys() * data.elements();
        for (int first = 0; first < count; first += BATCH) {
            int end = Math.min(count, first + BATCH);
            for (int i = first; i < end; i++)
                master.write(data.put(i % data.keys(), i / data.keys(), random));
            master.skip(end - first);
        }
        master.call("SAVE");
        master.call("CONFIG", "RESETSTAT");
        double micros = SNAPSHOT_MICROS / data.keys();
        // A negative delay sleeps once in that many keys.
        long delay = Math.round(micros > MIN_SLEEP_MICROS ? micros : -MIN_SLEEP_MICROS / micros);
        master.call("CONFIG", "SET", "rdb-key-save-delay", Long.toString(delay));
    }

    private Result measure(int masterPort) throws IOException {
        startNanos = System.nanoTime();
        while (seconds() < WARM_UP_SECONDS) step();
        var info = new StringBuilder();
        master.callForFields("INFO", "all")
                .forEach((name, value) -> info.append(name).append(':').append(value).append('\n'));
        long size = Long.parseLong(field(master, "used_memory"));
        replica.call("REPLICAOF", HOST, Integer.toString(masterPort));
        writeWhile(master, "total_forks", "0");
        double snapshot = writeWhile(master, "rdb_bgsave_in_progress", "1");
        double load = writeWhile(replica, "master_link_status", "down");
        return new Result(info.toString(), size, snapshot, load, peak);
    }

    /// Samples the memory while a field of a server's INFO has a value, and returns the seconds
    /// that this lasted.
    private double writeWhile(RespConnection server, String name, String value) throws IOException {
        double start = seconds();

        while (field(server, name).equals(value)) {
            step();
            if (seconds() - sampledSeconds >= SAMPLE_SECONDS) sample();
        }
        sample();
        return seconds() - start;
    }

    private void sample() throws IOException {
        sampledSeconds = seconds();
        for (RespConnection server : List.of(master, replica))
            peak = Math.max(peak, PlainSync.memoryOf(field(server, "process_id")));
    }

    private void step() throws IOException {
        if (seconds() * 1000 > TIMEOUT_MILLIS)
            throw new AssertionError("The sync did not finish: " + data);
        LockSupport.parkNanos(STEP_NANOS);
        int count = 0;
        for (long due = (long) (seconds() * data.rate()); changes < due; changes++) {
            int key = random.nextInt(data.keys());
            for (String[] command : data.change(key, changesByKey[key]++, random)) {
                master.write(command);
                count++;
            }
        }
        master.skip(count);
    }

    private double seconds() {
        return (System.nanoTime() - startNanos) / 1e9;
    }

    private static String field(RespConnection server, String name) throws IOException {
        return server.callForFields("INFO").getOrDefault(name, "");
    }
}
