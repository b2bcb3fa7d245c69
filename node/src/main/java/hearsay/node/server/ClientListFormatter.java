package hearsay.node.server;

import hearsay.gossip.version.Difference;
import hearsay.node.config.ByteStrings;
import hearsay.node.resp.Arguments;
import hearsay.node.resp.FieldText;
import hearsay.node.transaction.Watches;
import hearsay.node.version.ServerVersion;
import java.nio.charset.StandardCharsets;

/// Formats a session as one line of CLIENT LIST.
///
/// Source: Redis documentation of CLIENT LIST; the newer fields follow the replies of newer server
/// versions.
final class ClientListFormatter {

    private final ServerVersion version;
    private final TurnClock clock;
    private final CurrentRequest currentRequest;
    private final MemoryUsage memory;
    private final ReplyPeaks peaks;
    private final Watches<Session> watches;
    private final FieldText line = new FieldText("=", " ");

    ClientListFormatter(
            ServerVersion version,
            TurnClock clock,
            CurrentRequest currentRequest,
            MemoryUsage memory,
            ReplyPeaks peaks,
            Watches<Session> watches) {
        this.version = version;
        this.peaks = peaks;
        this.watches = watches;
        this.clock = clock;
        this.currentRequest = currentRequest;
        this.memory = memory;
    }

    String of(Session session) {
        var current = currentRequest.requestOf(session);
        long argvBytes = argvSize(session, current);
        var transaction = session.transaction();
        long queuedBytes = transaction == null ? 0 : transaction.memoryBytes();
        var requests = session.requests();
        var replies = session.replies();
        long unsentBytes = session.link().unsent();
        long nowSeconds = clock.nowMillis() / 1000;
        line.clear();
        line.add("id", session.id());
        line.add("addr", session.link().remoteAddress());
        line.add("laddr", session.link().localAddress());
        line.add("fd", session.link().descriptor());
        line.add("name", session.name());
        line.add("age", nowSeconds - session.createdMillis() / 1000);
        line.add("idle", nowSeconds - session.lastInteractionMillis() / 1000);
        line.add("flags", SessionFlags.of(session));
        if (version.has(Difference.CLIENT_LIST_CAPABILITIES))
            line.add("capa", session.capabilities());
        line.add("db", session.database());
        line.add("sub", session.channelCount());
        line.add("psub", session.patterns());
        line.add("ssub", session.shardChannelCount());
        line.add("multi", transaction == null ? -1 : transaction.count());
        if (version.has(Difference.CLIENT_LIST_WATCHES)) line.add("watch", watches.count(session));
        int queryBufferBytes =
                session == currentRequest.session()
                        ? requests.retainedBytes()
                        : requests.unparsedBytes();
        line.add("qbuf", queryBufferBytes);
        line.add("qbuf-free", requests.capacity() - queryBufferBytes);
        line.add("argv-mem", argvBytes);
        line.add("multi-mem", queuedBytes);
        line.add("rbs", replies.capacity());
        line.add("rbp", peaks.of(session));
        line.add("obl", replies.length());
        line.add("oll", unsentBytes > 0 ? 1 : 0);
        line.add("omem", unsentBytes);
        line.add("tot-mem", memory.of(session) + argvBytes);
        line.add("events", unsentBytes > 0 ? "rw" : "r");
        line.add("cmd", session.lastCommand());
        var user = session.user();
        line.add("user", user == null ? "(superuser)" : ByteStrings.toText(user.name()));
        var tracking = session.tracking();
        line.add("redir", tracking == null ? -1 : tracking.redirectClientId());
        line.add("resp", replies.protocol());
        line.add("lib-name", session.libraryName());
        line.add("lib-ver", session.libraryVersion());
        if (version.has(Difference.CLIENT_LIST_IO_THREAD)) line.add("io-thread", 0);
        if (version.has(Difference.CLIENT_LIST_TRAFFIC)) {
            line.add("tot-net-in", session.inputBytes());
            line.add("tot-net-out", session.outputBytes());
            line.add("tot-cmds", session.commandCount());
        }
        var bytes = line.toBytes();
        return new String(bytes, 0, bytes.length - 1, StandardCharsets.UTF_8);
    }

    private static long argvSize(
            Session session, @org.jspecify.annotations.Nullable Arguments current) {
        return current == null ? session.requests().partialRequestBytes() : current.size();
    }
}
