package hearsay.gossip.wire;

import hearsay.gossip.model.NodeId;
import hearsay.gossip.model.SlotSet;

/// Field offsets in a cluster bus packet. Numbers are big-endian.
///
/// ```
///   0 RCmb | length | version, port, type, count | currentEpoch | configEpoch | offset
///  40 sender's id | its slots | its master's id | its ip | …, other port, bus port, flags, state
/// 2256 payload, by type:
///      PING, PONG, MEET         `count` gossip entries, then extensions
///      FAIL                     id
///      UPDATE                   epoch, id, slots
///      PUBLISH, PUBLISHSHARD    length of channel, length of message, both
///      MODULE                   the module's id, length, type, payload
/// ```
///
/// Source: `clusterMsg` in cluster.h of Redis 7.2, bus protocol version 1.
final class PacketLayout {

    // spotless:off
    static final int SIGNATURE     = 0;
    static final int LENGTH        = 4;
    static final int VERSION       = 8;
    static final int PORT          = 10;
    static final int TYPE          = 12;
    static final int COUNT         = 14;
    static final int CURRENT_EPOCH = 16;
    static final int CONFIG_EPOCH  = 24;
    static final int OFFSET        = 32;
    static final int SENDER        = 40;
    static final int SLOTS         = 80;
    static final int MASTER        = 2128;
    static final int IP            = 2168;
    static final int EXTENSIONS    = 2214;
    static final int OTHER_PORT    = 2246;
    static final int BUS_PORT      = 2248;
    static final int FLAGS         = 2250;
    static final int STATE         = 2252;
    static final int MFLAGS        = 2253;
    static final int DATA          = 2256;

    static final int ENTRY_BYTES            = 104;
    static final int ENTRY_PING       = 40;
    static final int ENTRY_PONG       = 44;
    static final int ENTRY_IP         = 48;
    static final int ENTRY_PORT       = 94;
    static final int ENTRY_BUS_PORT   = 96;
    static final int ENTRY_FLAGS      = 98;
    static final int ENTRY_OTHER_PORT = 100;

    static final int EXTENSION_TYPE = 4;
    static final int EXTENSION_DATA = 8;
    static final int HOSTNAME       = 0;
    static final int NODENAME       = 1;
    static final int FORGOTTEN      = 2;
    static final int SHARD_ID       = 3;
    static final int ZONE = 8;

    static final int MODULE_LENGTH = 8;
    static final int MODULE_TYPE   = 12;
    static final int MODULE_DATA   = 13;
    // spotless:on

    /// The packet signature, `RCmb`.
    static final int RCMB = 'R' << 24 | 'C' << 16 | 'm' << 8 | 'b';

    static final int PROTOCOL_VERSION = 1;

    static final int ID_BYTES = NodeId.LENGTH;

    /// Size of an IP address field, which holds NUL-terminated text.
    static final int IP_BYTES = 46;

    static final int UPDATE_BYTES = Long.BYTES + ID_BYTES + SlotSet.BYTES;

    /// Size of the forgotten-node extension: a node id and its blacklist TTL in seconds.
    static final int FORGOTTEN_BYTES = ID_BYTES + Long.BYTES;

    static final int PUBLISH_HEADER_BYTES = 8;

    /// A flag in the first byte of the message flags, alongside those of
    /// [hearsay.gossip.bus.Header].
    static final int HAS_EXTENSIONS = 1 << 2;

    static final int FAILED_STATE = 1;

    private PacketLayout() {}

    /// Rounds up to a multiple of eight, the alignment of extensions.
    static int align8(int bytes) {
        return (bytes + 7) / 8 * 8;
    }
}
