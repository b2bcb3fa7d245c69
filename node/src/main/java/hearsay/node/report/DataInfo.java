package hearsay.node.report;

import hearsay.gossip.version.Difference;
import hearsay.node.info.InfoText;
import hearsay.node.keyspace.ActiveExpiry;
import hearsay.node.keyspace.Keyspaces;
import hearsay.node.server.ClientEviction;
import hearsay.node.server.CommandStatistics;
import hearsay.node.server.Eviction;
import hearsay.node.server.Sessions;
import hearsay.node.server.Statistics;
import hearsay.node.version.ServerVersion;

/// The INFO sections on the node's data and activity: Stats, Keyspace, and the defaults for
/// Replication and Cluster while neither is in use.
///
/// Stats omits `expire_cycle_cpu_milliseconds`, `eventloop_duration_sum` and
/// `instantaneous_eventloop_duration_usec`, which are not measured, and the reply buffer resize
/// counts, because our buffers are pooled.
final class DataInfo {

    private final Sessions sessions;
    private final Statistics statistics;
    private final CommandStatistics commands;
    private final Keyspaces keyspaces;
    private final ActiveExpiry expiry;
    private final Eviction eviction;
    private final ClientEviction clientEviction;
    private final ServerVersion version;

    DataInfo(
            Sessions sessions,
            Statistics statistics,
            CommandStatistics commands,
            Keyspaces keyspaces,
            ActiveExpiry expiry,
            Eviction eviction,
            ClientEviction clientEviction,
            ServerVersion version) {
        this.sessions = sessions;
        this.statistics = statistics;
        this.commands = commands;
        this.keyspaces = keyspaces;
        this.expiry = expiry;
        this.eviction = eviction;
        this.clientEviction = clientEviction;
        this.version = version;
    }

    /// Reports the single thread that serves clients.
    void writeThreads(InfoText text) {
        text.line(
                "io_thread_0",
                ("clients=" + sessions.all().size())
                        + (",reads=" + statistics.reads)
                        + (",writes=" + statistics.writes));
    }

    void writeStats(InfoText text) {
        text.line("total_connections_received", statistics.connectionsReceived);
        text.line("total_commands_processed", statistics.commandsProcessed);
        text.line("instantaneous_ops_per_sec", statistics.commandsPerSecond());
        writeTraffic(text);
        text.line("rejected_connections", statistics.rejectedConnections);
        text.line("sync_full", statistics.fullSyncs);
        text.line("sync_partial_ok", statistics.partialSyncsAccepted);
        text.line("sync_partial_err", statistics.partialSyncsRefused);
        if (version.has(Difference.INFO_SUBKEYS)) {
            text.line("expired_subkeys", keyspaces.expiredFields());
        }
        text.line("expired_keys", keyspaces.expiredKeys());
        if (version.has(Difference.INFO_VOLATILE_ITEMS)) {
            text.line("expired_fields", keyspaces.expiredFields());
        }
        text.decimal("expired_stale_perc", expiry.stalePercent());
        text.line("expired_time_cap_reached_count", expiry.timeoutCount());
        text.line("evicted_keys", eviction.evictedKeys());
        text.line("evicted_clients", clientEviction.evictedCount());
        text.gaugeIfRegistered("evicted_scripts");
        text.line("total_eviction_exceeded_time", eviction.totalOverLimitMillis());
        text.line("current_eviction_exceeded_time", eviction.currentOverLimitMillis());
        text.line("keyspace_hits", keyspaces.hits());
        text.line("keyspace_misses", keyspaces.misses());
        text.gauges("pubsub_channels", "pubsub_patterns", "pubsubshard_channels");
        text.gauges("latest_fork_usec", "total_forks", "migrate_cached_sockets");
        text.line("slave_expires_tracked_keys", keyspaces.replicaLocalExpiryCount());
        text.gauges("active_defrag_hits", "active_defrag_misses");
        text.gauges("active_defrag_key_hits", "active_defrag_key_misses");
        text.gauges("total_active_defrag_time", "current_active_defrag_time");
        text.gauges("tracking_total_keys", "tracking_total_items", "tracking_total_prefixes");
        text.line("unexpected_error_replies", statistics.unexpectedErrorReplies);
        text.line("total_error_replies", statistics.errorReplies);
        text.gauge("dump_payload_sanitizations");
        text.line("total_reads_processed", statistics.reads);
        text.line("total_writes_processed", statistics.writes);
        text.gauges("io_threaded_reads_processed", "io_threaded_writes_processed");
        if (version.has(Difference.INFO_DISCONNECTIONS)) {
            text.line(
                    "client_query_buffer_limit_disconnections",
                    statistics.queryLimitDisconnections);
            text.line(
                    "client_output_buffer_limit_disconnections",
                    statistics.outputLimitDisconnections);
        }
        text.line("eventloop_cycles", statistics.cycles);
        text.line("eventloop_duration_cmd_sum", commands.micros());
        text.line("instantaneous_eventloop_cycles_per_sec", statistics.cyclesPerSecond());
        text.gauges("acl_access_denied_auth", "acl_access_denied_cmd");
        text.gauges("acl_access_denied_key", "acl_access_denied_channel");
    }

    private void writeTraffic(InfoText text) {
        long replicationIn = statistics.replicationInputBytes;
        long replicationOut = statistics.replicationOutputBytes;
        text.line("total_net_input_bytes", statistics.inputBytes + replicationIn);
        text.line("total_net_output_bytes", statistics.outputBytes + replicationOut);
        text.line("total_net_repl_input_bytes", replicationIn);
        text.line("total_net_repl_output_bytes", replicationOut);
        text.decimal("instantaneous_input_kbps", statistics.inputKilobytesPerSecond());
        text.decimal("instantaneous_output_kbps", statistics.outputKilobytesPerSecond());
        text.decimal(
                "instantaneous_input_repl_kbps", statistics.replicationInputKilobytesPerSecond());
        text.decimal(
                "instantaneous_output_repl_kbps", statistics.replicationOutputKilobytesPerSecond());
    }

    void writeErrorStats(InfoText text) {
        commands.errors()
                .forEach((code, count) ->
                        text.line("errorstat_" + sanitize(code), "count=" + count));
    }

    void writeKeyspace(InfoText text) {
        for (var db : keyspaces.all()) {
            int keyCount =
                    version.has(Difference.EXPORTS_SLOTS_ATOMICALLY) ? db.visibleSize() : db.size();
            if (keyCount == 0) continue;
            text.line(
                    "db" + db.index(),
                    "keys="
                            + keyCount
                            + ",expires="
                            + db.expiringKeyCount()
                            + ",avg_ttl="
                            + db.meanTimeToLiveMillis()
                            + formatExpiringHashes(db.expiringHashCount()));
        }
    }

    /// Formats the number of hashes with expiring fields, for versions that support them.
    private String formatExpiringHashes(int count) {
        if (version.has(Difference.INFO_SUBKEYS)) return ",subexpiry=" + count;
        return version.has(Difference.INFO_VOLATILE_ITEMS)
                ? ",keys_with_volatile_items=" + count
                : "";
    }

    /// Replaces characters that would break an INFO line with underscores.
    private static String sanitize(String name) {
        return name.replace('#', '_').replace(':', '_').replace('\n', '_').replace('\r', '_');
    }
}
