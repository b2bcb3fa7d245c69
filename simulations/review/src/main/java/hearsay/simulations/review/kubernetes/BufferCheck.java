package hearsay.simulations.review.kubernetes;

import hearsay.node.config.ConfigNumbers;
import hearsay.simulations.faults.text.ByteSizes;
import hearsay.simulations.review.manifest.ServerConfig;
import hearsay.simulations.review.manifest.ServerSpec;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;

/// Checks whether a full sync fits into a replica's output buffer, and the data into `maxmemory`
/// and the volume.
record BufferCheck(
        String setName,
        ServerSpec server,
        RecoveryCosts costs,
        DataProfile data,
        Findings findings) {

    /// An empty server uses 1 to 3 MB, which count toward `maxmemory`.
    private static final long SERVER_OVERHEAD_BYTES = 4 << 20;

    /// A cache is meant to be full, so it passes if it can keep this share of its data.
    private static final double CACHE_KEPT_SHARE = 0.9;

    /// A limit of 0 bytes is no limit.
    ///
    /// @param onReplica the bytes that the replica buffers before any wait at the master
    private record BufferLimit(long hard, long soft, long softSeconds, double onReplica) {

        /// Returns the highest write rate at which a sync of this duration stays within the limit.
        double maxWrites(double seconds) {
            double byHard = hard == 0 ? Double.POSITIVE_INFINITY : (onReplica + hard) / seconds;
            return soft == 0 || seconds <= softSeconds
                    ? byHard
                    : Math.min(byHard, (onReplica + soft) / (seconds - softSeconds));
        }
    }

    void run() {
        if (data.size().isEmpty()) {
            for (Topic topic : List.of(Topic.BUFFERS, Topic.MEMORY))
                findings.add(
                        topic,
                        Outcome.UNKNOWN,
                        "buffers and memory depend on the data. Provide the largest shard's used_memory and its peak replication traffic per second, as in --data 20gb --writes 5mb.");
            return;
        }
        double seconds = costs.buffering().seconds(data.size().getAsLong());
        readLimit()
                .ifPresentOrElse(
                        limit -> checkBuffer(limit, seconds),
                        () ->
                                findings.add(
                                        Topic.BUFFERS,
                                        Outcome.UNKNOWN,
                                        "the client-output-buffer-limit of %s cannot be read. State it, as in --assume 'client-output-buffer-limit=replica 256mb 64mb 60'."
                                                .formatted(setName)));
        checkMaxMemory(data.size().getAsLong());
        checkVolume(data.size().getAsLong());
    }

    private void checkMaxMemory(long size) {
        long maxMemory = server.config().configuration().getLong("maxmemory", Long.MAX_VALUE);
        long overhead =
                SERVER_OVERHEAD_BYTES
                        + server.config().configuration().getLong("repl-backlog-size", 1 << 20);
        boolean isCache =
                server.config()
                        .get("maxmemory-policy", "noeviction")
                        .orElse("")
                        .startsWith("allkeys");
        if (isCache && maxMemory - overhead >= size * CACHE_KEPT_SHARE) return;
        if (maxMemory < size)
            findings.add(
                    Topic.MEMORY,
                    Outcome.UNSUITABLE,
                    "the maxmemory of %s is %s, so a master with %s of data evicts keys or refuses writes."
                            .formatted(setName, ByteSizes.format(maxMemory), data.describeSize()));
        else if (maxMemory - size < overhead)
            findings.add(
                    Topic.MEMORY,
                    Outcome.UNKNOWN,
                    "the maxmemory of %s is %s, which leaves a master with %s of data no room for its backlog and its connections. Raise it."
                            .formatted(setName, ByteSizes.format(maxMemory), data.describeSize()));
    }

    private void checkVolume(long size) {
        long storage = server.storage().orElse(Long.MAX_VALUE);
        if ((server.mayPersist() || server.copiesInMemoryFiles() > 0) && storage / 2 < size)
            findings.add(
                    Topic.MEMORY,
                    Outcome.UNKNOWN,
                    "the volume of %s has %s, and a sync or a rewrite keeps two files of %s of data. They fit only if the data compresses well."
                            .formatted(setName, ByteSizes.format(storage), data.describeSize()));
    }

    private void checkBuffer(BufferLimit limit, double seconds) {
        double safeWrites = limit.maxWrites(seconds * data.margin());
        if (Double.isInfinite(safeWrites)) return;
        String facts =
                "a full sync of %s takes %s, so the client-output-buffer-limit of %s allows writes of %s/s"
                        .formatted(
                                data.describeSize(),
                                Cost.format(seconds),
                                setName,
                                ByteSizes.format(limit.maxWrites(seconds)));
        if (data.writes().isEmpty()) {
            findings.add(
                    Topic.BUFFERS,
                    Outcome.UNKNOWN,
                    facts
                            + ". Provide the peak growth of master_repl_offset per second with --writes.");
            return;
        }
        long writes = data.writes().getAsLong();
        if (writes <= safeWrites) {
            findings.add(Topic.BUFFERS, Outcome.OK, facts + ".");
            return;
        }
        boolean overflows = writes > limit.maxWrites(seconds);
        findings.add(
                Topic.BUFFERS,
                overflows ? Outcome.UNSUITABLE : Outcome.UNKNOWN,
                "%s. With %s/s, %s. Set client-output-buffer-limit replica %smb 0 0."
                        .formatted(
                                facts,
                                ByteSizes.format(writes),
                                overflows
                                        ? "the master drops the replica and every sync starts again"
                                        : "that is too close to call",
                                (long) Math.ceil(writes * seconds * data.margin() / (1 << 20))));
    }

    private Optional<BufferLimit> readLimit() {
        String[] words =
                server.config()
                        .get(ServerConfig.REPLICA_BUFFER_LIMIT, "256mb 64mb 60")
                        .orElse("")
                        .split(" ", -1);
        if (words.length != 3 || !words[2].matches("\\d{1,9}")) return Optional.empty();
        OptionalLong hard = ConfigNumbers.parseMemory(words[0]);
        OptionalLong soft = ConfigNumbers.parseMemory(words[1]);
        if (hard.orElse(-1) < 0 || soft.orElse(-1) < 0) return Optional.empty();
        return Optional.of(
                new BufferLimit(
                        hard.getAsLong(),
                        soft.getAsLong(),
                        Long.parseLong(words[2]),
                        replicaBuffer(hard.getAsLong())));
    }

    private double replicaBuffer(long hardLimit) {
        long stated =
                ConfigNumbers.parseMemory(
                                server.config()
                                        .get("replica-full-sync-buffer-limit", "0")
                                        .orElse("?"))
                        .orElse(-1);
        if (!server.buffersOnReplica() || stated < 0) return 0;
        long limit = stated == 0 ? hardLimit : stated;
        return limit == 0 ? Double.POSITIVE_INFINITY : (double) limit;
    }
}
