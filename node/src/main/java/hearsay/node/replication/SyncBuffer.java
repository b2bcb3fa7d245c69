package hearsay.node.replication;

import hearsay.gossip.version.Difference;
import hearsay.node.config.ConfigNumbers;
import hearsay.node.config.OutputLimits.ClientClass;
import hearsay.node.config.Settings;
import java.util.OptionalLong;

/// The buffer in which a replica keeps the stream during a full sync, so that its master need not.
///
/// Valkey fills it in a [DualChannelSync]. Redis 8 has an undocumented protocol for this, of which
/// we model only the effect. Our replica announces the limit of its buffer as a capability, which
/// real servers ignore. Our master still sends the stream after the snapshot, but does not count
/// the part that would be in that buffer against its output limits.
///
/// Source: the behaviour of Redis 8.8. It needs a diskless sync, and `repl-rdb-channel` on both
/// sides.
final class SyncBuffer {

    private static final String CAPABILITY = "sync-buffer=";

    private SyncBuffer() {}

    static boolean hasRdbChannel(Settings settings) {
        return settings.server().version().has(Difference.RDB_CHANNEL_REPLICATION)
                && settings.getBoolean("repl-rdb-channel");
    }

    /// Returns the most bytes that a replica buffers. Beyond that, the stream waits at the master.
    static long limit(Settings settings) {
        long limit = settings.replication().fullSyncBufferLimit();
        if (limit == 0) limit = settings.clientOutputBufferLimit(ClientClass.REPLICA).hardBytes();
        return limit <= 0 ? Long.MAX_VALUE : limit;
    }

    /// Returns the limit for the handshake, or 0 for none.
    static long announcedLimit(Settings settings) {
        return hasRdbChannel(settings) ? limit(settings) : 0;
    }

    static String capability(long limit) {
        return CAPABILITY + limit;
    }

    /// Returns the limit that a capability announces, or nothing for any other capability.
    static OptionalLong parseCapability(String capability) {
        return capability.startsWith(CAPABILITY)
                ? ConfigNumbers.parseMemory(capability.substring(CAPABILITY.length()))
                : OptionalLong.empty();
    }
}
