package hearsay.node.persistence;

/// RDB opcodes for records other than keys, and the prefix bytes of length and string encodings.
final class RdbOpcode {

    /// A running atomic slot import; only in Valkey's own format.
    static final int SLOT_IMPORT = 243;

    /// The sizes of a slot's tables, which Redis 7.4 and later write in cluster mode.
    static final int SLOT_INFO = 244;

    static final int FUNCTION2 = 245;
    static final int FUNCTION_PRE_GA = 246;
    static final int MODULE_AUX = 247;
    static final int IDLE = 248;
    static final int FREQ = 249;
    static final int AUX = 250;
    static final int RESIZEDB = 251;
    static final int EXPIRETIME_MS = 252;
    static final int EXPIRETIME = 253;
    static final int SELECTDB = 254;
    static final int EOF = 255;

    /// The largest length that is encoded in one byte.
    static final int MAX_6BIT_LENGTH = 0x3f;

    /// First bytes of lengths longer than 14 bits.
    static final int LENGTH_32 = 0x80;

    static final int LENGTH_64 = 0x81;

    /// First bytes of specially encoded strings: integers and LZF-compressed data.
    static final int INT8 = 0xc0;

    static final int INT16 = 0xc1;
    static final int INT32 = 0xc2;
    static final int LZF = 0xc3;

    private RdbOpcode() {}
}
