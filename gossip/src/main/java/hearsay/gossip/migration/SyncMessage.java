package hearsay.gossip.migration;

import org.jspecify.annotations.Nullable;

/// A subcommand of CLUSTER SYNCSLOTS that the two sides exchange on an established link.
public enum SyncMessage {
    ACK,
    SNAPSHOT_EOF,
    REQUEST_PAUSE,
    PAUSED,
    REQUEST_FAILOVER,
    FAILOVER_GRANTED;

    /// Returns the message with this subcommand, ignoring case, or null.
    public static @Nullable SyncMessage of(String subcommand) {
        for (var message : values())
            if (message.subcommand().equalsIgnoreCase(subcommand)) return message;
        return null;
    }

    public String subcommand() {
        return name().replace('_', '-');
    }
}
