package hearsay.simulations.dev.experiment.pods;

import hearsay.node.host.FreePorts;
import hearsay.simulations.claims.plain.ServerProcess;
import hearsay.simulations.launcher.program.RespConnection;
import hearsay.tiers.ExternalTools;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.IntStream;

/// Runs a diskless full sync between two plain servers, and measures the master's memory.
///
/// The run advances in steps instead of seconds, so a busy machine hardly changes it. In each step,
/// the link carries a fixed share of the snapshot, and the master gets the writes that belong to
/// that time. Everything else, such as the fork and the load, takes no steps.
///
/// A master that crosses its memory limit counts as killed, but runs on to show how much it needs.
final class PlainSync {

    /// The figures that a user can read from the master before the sync.
    ///
    /// @param resident the anonymous memory of the process
    /// @param writes the replication stream in bytes per second
    record Baseline(long usedMemory, long resident, long writes) {}

    /// @param peak the most anonymous memory that the master and its child used together
    record Result(Baseline baseline, SyncOutcome outcome, long peak) {}

    /// This many consecutive overflows of the output buffer count as a loop. A retry needs more
    /// memory than the first attempt, by an amount that depends on when the allocator returns the
    /// old buffer, so it takes several retries to see a loop's peak.
    static final int ATTEMPTS = 5;

    /// The allocator returns freed memory by the wall clock. Retries at full speed would inherit
    /// the buffers of several attempts, which does not happen on a real link.
    private static final long RETRY_STEP_NANOS = 40_000_000;

    private static final String HOST = "127.0.0.1";
    private static final int STEPS_PER_SNAPSHOT = 100;
    private static final int WARM_UP_WRITES = 200;
    private static final int HANDSHAKE_BYTES = 256;
    private static final int TIMEOUT_MILLIS = 300_000;

    private final SyncSetting setting;
    private final RespConnection master;
    private final String pid;
    private final String value;
    private final Random random = new Random(1);
    private final List<Integer> shuffledKeys;
    private final long deadlineNanos = System.nanoTime() + TIMEOUT_MILLIS * 1_000_000L;
    private long peak;

    private PlainSync(SyncSetting setting, RespConnection master) throws IOException {
        this.setting = setting;
        this.master = master;
        pid = Long.toString(info("server", "process_id"));
        value = "v".repeat(setting.valueSize());
        shuffledKeys = new ArrayList<>(IntStream.range(0, setting.keys()).boxed().toList());
        Collections.shuffle(shuffledKeys, random);
    }

    static Result run(SyncSetting setting, Path directory)
            throws IOException, InterruptedException {
        int port = FreePorts.reserve();
        try (var master = start(setting, directory.resolve("master"), port);
                var replica = start(setting, directory.resolve("replica"), 0);
                var relay = new ServerSocket()) {
            relay.bind(new InetSocketAddress(HOST, 0));
            relay.setSoTimeout(TIMEOUT_MILLIS);
            master.awaitLoaded();
            replica.awaitLoaded();
            try (var connection = RespConnection.to(HOST, port, TIMEOUT_MILLIS)) {
                var sync = new PlainSync(setting, connection);
                Baseline baseline = sync.populate();
                replica.call("REPLICAOF", HOST, Integer.toString(relay.getLocalPort()));
                SyncOutcome outcome = sync.serve(relay, new InetSocketAddress(HOST, port));
                if (outcome == SyncOutcome.LOOPS) requireOverflows(master.logLines());
                return new Result(
                        baseline,
                        sync.peak > setting.memory() ? SyncOutcome.KILLED : outcome,
                        sync.peak);
            }
        } finally {
            FreePorts.release(port);
        }
    }

    private static ServerProcess start(SyncSetting setting, Path directory, int port)
            throws IOException {
        return new ServerProcess(
                ExternalTools.requireServer(setting.version()).toString(),
                directory,
                List.of(
                        "bind " + HOST,
                        "port " + port,
                        "save \"\"",
                        "enable-debug-command local",
                        "rdbcompression no",
                        "repl-timeout 3600",
                        "repl-backlog-size 1mb",
                        "repl-diskless-sync-delay 0",
                        "repl-diskless-load on-empty-db",
                        "client-output-buffer-limit replica %s 0 0".formatted(setting.buffer())));
    }

    private static void requireOverflows(List<String> log) {
        if (log.stream().filter(line -> line.contains("output buffer limits")).count() < ATTEMPTS)
            throw new AssertionError("The replica was lost without an overflow: " + log);
    }

    private Baseline populate() throws IOException {
        master.call(
                "DEBUG",
                "POPULATE",
                Integer.toString(setting.keys()),
                "key",
                Integer.toString(setting.valueSize()));
        long inputBefore = info("stats", "total_net_input_bytes");
        write(WARM_UP_WRITES);
        long input = info("stats", "total_net_input_bytes") - inputBefore;
        return new Baseline(
                info("memory", "used_memory"),
                memoryOf(pid),
                input * setting.writeRate() / WARM_UP_WRITES);
    }

    private SyncOutcome serve(ServerSocket relay, InetSocketAddress address) throws IOException {
        for (int attempt = 1; attempt <= ATTEMPTS; attempt++) {
            try (var link = new SteppedLink(relay.accept(), address)) {
                while (info("stats", "total_forks") < attempt) link.pass(HANDSHAKE_BYTES);
                if (catchesUp(link, attempt > 1)) return SyncOutcome.SYNCS;
            }
        }
        return SyncOutcome.LOOPS;
    }

    /// Takes steps until the replica has acknowledged every write, or the master has dropped it.
    private boolean catchesUp(SteppedLink link, boolean isRetry) throws IOException {
        double writesPerStep = setting.writeRate() * setting.transferSeconds() / STEPS_PER_SNAPSHOT;
        for (int step = 0; ; step++) {
            if (isRetry) LockSupport.parkNanos(RETRY_STEP_NANOS);
            write((int) ((step + 1) * writesPerStep) - (int) (step * writesPerStep));
            peak = Math.max(peak, memoryOf(pid));
            if (isDropped()) return false;
            for (long left = setting.snapshotBytes() / STEPS_PER_SNAPSHOT; left > 0; ) {
                int passed = link.pass(left);
                left -= passed;
                if (passed > 0) continue;
                if (isDropped()) return false;
                if (isAcknowledged()) return true;
            }
        }
    }

    private boolean isDropped() throws IOException {
        return info("replication", "connected_slaves") == 0;
    }

    private boolean isAcknowledged() throws IOException {
        Map<String, String> fields = master.callForFields("INFO", "replication");
        return fields.getOrDefault("slave0", "")
                .contains("state=online,offset=" + fields.get("master_repl_offset") + ",");
    }

    private void write(int count) throws IOException {
        for (int i = 0; i < count; i++)
            master.write(
                    "SET", "key:" + shuffledKeys.get(random.nextInt(setting.writtenKeys())), value);
        master.skip(count);
    }

    /// Also enforces the run's deadline, because every loop that waits reads INFO.
    private long info(String section, String field) throws IOException {
        if (System.nanoTime() - deadlineNanos > 0)
            throw new AssertionError("The sync neither finished nor failed: " + setting);
        return Long.parseLong(master.callForFields("INFO", section).getOrDefault(field, ""));
    }

    /// Reads the master first, so that a page which the child releases meanwhile cannot count
    /// twice.
    static long memoryOf(String pid) throws IOException {
        long bytes = proportionalAnonymousBytes(pid);
        for (String child :
                Files.readString(Path.of("/proc", pid, "task", pid, "children")).split(" ", -1)) {
            try {
                if (!child.isBlank()) bytes += proportionalAnonymousBytes(child);
            } catch (IOException _) {
                // A child that has exited uses no memory.
            }
        }
        return bytes;
    }

    private static long proportionalAnonymousBytes(String process) throws IOException {
        for (String line : Files.readAllLines(Path.of("/proc", process, "smaps_rollup")))
            if (line.startsWith("Pss_Anon:"))
                return 1024 * Long.parseLong(line.replaceAll("\\D", ""));
        throw new IOException("smaps_rollup of process " + process + " has no Pss_Anon");
    }
}
