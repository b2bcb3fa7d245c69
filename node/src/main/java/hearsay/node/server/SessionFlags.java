package hearsay.node.server;

/// Formats the `flags` field of CLIENT LIST, one letter per flag.
///
/// Source: Redis documentation of CLIENT LIST.
public final class SessionFlags {

    /// All flag letters that any server reports, including those that Hearsay never sets.
    public static final String ALL_FLAGS = "bcdeirtuxABEIMNOPRSTU";

    private SessionFlags() {}

    public static String of(Session session) {
        var flags = new StringBuilder();
        switch (session.kind()) {
            case NORMAL, AOF -> {}
            case PUBSUB -> flags.append('P');
            case REPLICA -> flags.append('S');
            case MASTER -> flags.append('M');
            case MONITOR -> flags.append('O');
            case SLOT_IMPORT -> flags.append('i');
            case SLOT_EXPORT -> flags.append('E');
        }
        if (session.transaction() != null) flags.append('x');
        if (session.isBlocked()) flags.append('b');
        var tracking = session.tracking();
        if (tracking != null) {
            flags.append('t');
            if (tracking.isRedirectBroken()) flags.append('R');
            if (tracking.isBroadcast()) flags.append('B');
        }
        if (session.isWatchDirty()) flags.append('d');
        if (session.isClosing()) flags.append(session.isCloseAsap() ? 'A' : 'c');
        if (session.link().remoteAddress().startsWith("/")) flags.append('U');
        if (session.isReadOnly()) flags.append('r');
        if (session.isNoEvict()) flags.append('e');
        if (session.isNoTouch()) flags.append('T');
        return flags.isEmpty() ? "N" : flags.toString();
    }
}
