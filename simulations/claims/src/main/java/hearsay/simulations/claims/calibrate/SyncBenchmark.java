package hearsay.simulations.claims.calibrate;

import hearsay.simulations.claims.plain.ServerProcess;
import hearsay.simulations.console.CommandFailedException;
import hearsay.simulations.launcher.program.LocalSystem;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.LocalTime;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// Measures [SyncTimes] with a real master and replica on loopback.
///
/// @param port the master's; the replica listens on none
record SyncBenchmark(String program, Path directory, int port, int valueSize) {

    private static final Pattern LOG_TIME = Pattern.compile("\\d\\d:\\d\\d:\\d\\d\\.\\d{3}");
    private static final Pattern LOAD_TIME =
            Pattern.compile("DB loaded from disk: ([\\d.]+) seconds");

    /// A generous guess at a key's memory besides its value, so that a fill never overshoots.
    private static final int MAX_OVERHEAD_BYTES = 200;

    /// Fills a master to about this `used_memory`, and returns the median of the runs.
    SyncTimes measure(long size, int runCount) throws IOException, InterruptedException {
        List<SyncTimes> runs = new ArrayList<>();
        try (ServerProcess master = start("master", port)) {
            fill(master, size);
            for (int i = 0; i < runCount; i++) runs.add(run(master));
        }
        LocalSystem.deleteRecursively(directory.resolve("master"));
        return SyncTimes.median(runs);
    }

    private ServerProcess start(String name, int tcpPort) throws IOException, InterruptedException {
        var server =
                new ServerProcess(
                        program,
                        directory.resolve(name),
                        List.of(
                                "bind 127.0.0.1",
                                "port " + tcpPort,
                                "save \"\"",
                                "repl-timeout 3600",
                                "repl-diskless-sync-delay 0",
                                "replica-lazy-flush no"));
        try {
            server.awaitLoaded();
            return server;
        } catch (RuntimeException | InterruptedException e) {
            server.close();
            throw e;
        }
    }

    private void fill(ServerProcess master, long size) throws IOException {
        long keyCount = 0;
        while (true) {
            long missing = (size - usedMemory(master)) / (valueSize * 3L / 2 + MAX_OVERHEAD_BYTES);
            if (missing <= keyCount / 1000) return;
            master.fill("key:", keyCount, missing, valueSize);
            keyCount += missing;
        }
    }

    private static long usedMemory(ServerProcess server) {
        return Long.parseLong(
                ServerProcess.fields(server.call("INFO", "memory"))
                        .getOrDefault("used_memory", "0"));
    }

    /// Syncs an empty replica through a file, restarts it from that file, and syncs it again
    /// through a socket.
    private SyncTimes run(ServerProcess master) throws IOException, InterruptedException {
        long size = usedMemory(master);
        double diskSync;
        double transfer;
        try (ServerProcess replica = start("replica", 0)) {
            diskSync = sync(master, replica, "no");
            transfer = between(replica, "sync: receiving \\d+ bytes", "sync: (Flushing|Loading)");
        }
        double fork = Long.parseLong(master.info("latest_fork_usec")) / 1e6;
        double snapshot = between(master, "Background saving started", "DB saved on disk");
        SyncTimes times;
        try (ServerProcess replica = start("replica", 0)) {
            double load = loadSeconds(replica);
            // A write of its own rules out a partial sync.
            replica.call("SET", "diverged", "yes");
            double disklessSync = sync(master, replica, "yes");
            double free = between(replica, "sync: Flushing old data", "");
            times =
                    new SyncTimes(
                            size, fork, snapshot, transfer, load, free, diskSync, disklessSync);
        }
        LocalSystem.deleteRecursively(directory.resolve("replica"));
        return times;
    }

    private double sync(ServerProcess master, ServerProcess replica, String diskless)
            throws InterruptedException {
        master.call("CONFIG", "SET", "repl-diskless-sync", diskless);
        master.await(
                "finish its snapshot", () -> master.info("rdb_bgsave_in_progress").equals("0"));
        long startNanos = System.nanoTime();
        replica.call("REPLICAOF", "127.0.0.1", Integer.toString(port));
        replica.await("sync", () -> replica.info("master_link_status").equals("up"));
        return (System.nanoTime() - startNanos) / 1e9;
    }

    private static double loadSeconds(ServerProcess server) throws IOException {
        Matcher time = LOAD_TIME.matcher(String.join("\n", server.logLines()));
        if (!time.find()) throw missingLine("DB loaded from disk");
        return Double.parseDouble(time.group(1));
    }

    /// Returns the seconds from the last log line that matches `start` to the next that matches
    /// `end`.
    private static double between(ServerProcess server, String start, String end)
            throws IOException {
        List<String> lines = server.logLines();
        int first = lines.size() - 1;
        while (first >= 0 && !Pattern.compile(start).matcher(lines.get(first)).find()) first--;
        if (first < 0) throw missingLine(start);
        String last =
                lines.stream()
                        .skip(first + 1L)
                        .filter(Pattern.compile(end).asPredicate())
                        .findFirst()
                        .orElseThrow(() -> missingLine(end));
        Duration time = Duration.between(timeOf(lines.get(first)), timeOf(last));
        return (time.isNegative() ? time.plusDays(1) : time).toMillis() / 1e3;
    }

    private static LocalTime timeOf(String line) {
        Matcher time = LOG_TIME.matcher(line);
        if (!time.find()) throw missingLine("a time of day");
        return LocalTime.parse(time.group());
    }

    private static CommandFailedException missingLine(String text) {
        return new CommandFailedException(
                "The server's log has no line with '%s'. Use Redis 7.2 or Valkey.".formatted(text));
    }
}
