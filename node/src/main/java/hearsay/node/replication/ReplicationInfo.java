package hearsay.node.replication;

import hearsay.gossip.version.Difference;
import hearsay.node.config.ReplicationSettings;
import hearsay.node.info.InfoText;
import hearsay.node.version.ServerVersion;

/// Writes the Replication section of INFO.
///
/// Source: Redis documentation of INFO, "replication".
final class ReplicationInfo {

    private ReplicationInfo() {}

    /// @param offset this replica's replication offset
    static void writeMasterLink(
            MasterLink link,
            long offset,
            ReplicationSettings settings,
            long nowMillis,
            ServerVersion version,
            InfoText text) {
        text.line("master_host", link.host());
        text.line("master_port", link.port());
        text.line("master_link_status", link.isUp() ? "up" : "down");
        text.line(
                "master_last_io_seconds_ago",
                link.isUp() ? (nowMillis - link.lastIoMillis()) / 1000 : -1);
        var snapshot = link.snapshot();
        text.line("master_sync_in_progress", snapshot == null ? 0 : 1);
        text.line("slave_read_repl_offset", offset + link.unappliedBytes());
        text.line("slave_repl_offset", offset);
        if (snapshot != null) {
            // The progress of a diskless load is reported in the Persistence section.
            long size = snapshot.size();
            double percent = size == 0 ? 0 : 100.0 * snapshot.bytesWritten() / size;
            text.line("master_sync_total_bytes", size);
            text.line("master_sync_read_bytes", snapshot.bytesWritten());
            text.line("master_sync_left_bytes", size - snapshot.bytesWritten());
            text.decimal("master_sync_perc", percent);
            text.line("master_sync_last_io_seconds_ago", (nowMillis - link.lastIoMillis()) / 1000);
        }
        writeReplicaBuffer(link.statistics(), version, text);
        boolean reportsAttempts = version.has(Difference.INFO_SYNC_ATTEMPTS);
        if (reportsAttempts) {
            text.line("master_current_sync_attempts", link.statistics().attempts());
            text.line("master_total_sync_attempts", link.statistics().totalAttempts());
        }
        if (!link.isUp()) {
            long downSinceMillis = link.downSinceMillis();
            text.line(
                    "master_link_down_since_seconds",
                    downSinceMillis == 0 ? -1 : (nowMillis - downSinceMillis) / 1000);
        } else if (reportsAttempts) {
            long upMillis = nowMillis - link.statistics().upSinceMillis();
            text.line("master_link_up_since_seconds", upMillis / 1000);
            text.line("master_client_io_thread", 0);
        }
        if (reportsAttempts) {
            text.line("total_disconnect_time_sec", link.statistics().downMillis(nowMillis) / 1000);
        }
        text.line("slave_priority", settings.priority());
        text.line("slave_read_only", settings.readOnly() ? 1 : 0);
        text.line("replica_announced", settings.announced() ? 1 : 0);
    }

    private static void writeReplicaBuffer(
            MasterLinkStatistics statistics, ServerVersion version, InfoText text) {
        String name;
        if (version.has(Difference.INFO_REPLICAS_BUFFER)) name = "replicas_repl_buffer_";
        else if (version.has(Difference.INFO_FULL_SYNC_BUFFER)) name = "replica_full_sync_buffer_";
        else return;
        text.line(name + "size", statistics.bufferedBytes());
        text.line(name + "peak", statistics.peakBufferedBytes());
    }

    static void writeReplicas(
            Replicas replicas,
            ReplicationSettings settings,
            long nowMillis,
            ServerVersion version,
            InfoText text) {
        text.line("connected_slaves", replicas.count());
        if (settings.minReplicasToWrite() > 0 && settings.minReplicasMaxLagSeconds() > 0) {
            text.line("min_slaves_good_slaves", replicas.goodCount());
        }
        int index = 0;
        for (var replica : replicas.all()) {
            text.line(
                    "slave" + index++,
                    ("ip=" + replica.address())
                            + (",port=" + replica.listeningPort)
                            + (",state=" + replica.stateName())
                            + (",offset=" + replica.acknowledgedOffset)
                            + (",lag=" + replica.lagSeconds(nowMillis))
                            + typeSuffix(replica, version));
        }
        if (version.has(Difference.DUAL_CHANNEL_REPLICATION))
            text.line("replicas_waiting_psync", replicas.psyncWaits().size());
    }

    private static String typeSuffix(Replica replica, ServerVersion version) {
        if (version.has(Difference.INFO_REPLICAS_BUFFER)) return ",type=" + replica.typeName();
        return version.has(Difference.INFO_FULL_SYNC_BUFFER) ? ",io-thread=0" : "";
    }

    /// @param failoverState the value of `master_failover_state`
    static void writeStream(
            ReplicationStream stream, String failoverState, long backlogSize, InfoText text) {
        var backlog = stream.backlog();
        text.line("master_failover_state", failoverState);
        text.line("master_replid", stream.history().id());
        text.line("master_replid2", stream.history().secondId());
        text.line("master_repl_offset", stream.offset());
        text.line("second_repl_offset", stream.history().secondOffset());
        text.line("repl_backlog_active", backlog == null ? 0 : 1);
        text.line("repl_backlog_size", backlogSize);
        text.line("repl_backlog_first_byte_offset", backlog == null ? 0 : backlog.firstOffset());
        text.line("repl_backlog_histlen", backlog == null ? 0 : backlog.histLength());
    }
}
