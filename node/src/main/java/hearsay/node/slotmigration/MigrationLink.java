package hearsay.node.slotmigration;

import hearsay.gossip.model.Address;
import hearsay.node.link.Link;
import hearsay.node.link.LinkListener;
import hearsay.node.resp.Arguments;
import hearsay.node.resp.ProtocolException;
import hearsay.node.server.Server;
import hearsay.node.server.Session;
import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// A connection that this node opens for a migration. The peer first answers with reply lines, and
/// after [#expectCommands] sends commands.
///
/// The connection is a [Session], so that CLIENT LIST shows it, CLIENT KILL closes it and the
/// output buffer limit of replicas applies. Its output leaves at the end of the turn, after the
/// AOF.
final class MigrationLink implements LinkListener {

    interface Listener {
        void onConnected();

        void onRefused(String reason);

        void onLine(String line);

        void onCommand(Arguments command);
    }

    /// Longer reply lines are truncated.
    private static final int MAX_LINE_BYTES = 4096;

    private final Server server;
    private final Listener listener;
    private final ByteArrayOutputStream line = new ByteArrayOutputStream();
    private @Nullable Session session;
    private boolean expectsCommands;
    private boolean isClosed;

    MigrationLink(Server server, Listener listener) {
        this.server = server;
        this.listener = listener;
    }

    /// Starts connecting as a replica would: with `tls-replication` and within `repl-timeout`.
    void open(Address address) {
        var settings = server.settings();
        int port = settings.tls().replication() ? address.tlsPort() : address.port();
        long timeoutMillis = settings.replication().timeoutSeconds() * 1000L;
        server.environment().links().open(address.ip(), port, timeoutMillis, this);
    }

    /// Returns the session, or null until the link has opened.
    @Nullable Session session() {
        return session;
    }

    void expectCommands() {
        expectsCommands = true;
    }

    /// Returns the AUTH command with `masteruser` and `masterauth`, or an empty list without a
    /// password.
    static List<String> authCommand(Server server) {
        var settings = server.settings().replication();
        if (settings.masterauth().isEmpty()) return List.of();
        return settings.masteruser().isEmpty()
                ? List.of("AUTH", settings.masterauth())
                : List.of("AUTH", settings.masteruser(), settings.masterauth());
    }

    /// Sends a command on a migration's session, whichever side opened it.
    ///
    /// @param words byte strings, because a password may contain any bytes
    static void send(Server server, Session session, List<String> words) {
        var out = server.pushBuffer(session);
        out.array(words.size());
        for (var word : words) out.bulk(word.getBytes(StandardCharsets.ISO_8859_1));
    }

    /// Closes the link, or abandons the attempt to open it. The listener is not called again.
    void close() {
        isClosed = true;
        if (session != null && !session.isClosed()) server.sessions().closeAsap(session);
    }

    @Override
    public void opened(Link link) {
        if (isClosed) {
            link.close(true);
            return;
        }
        var opened = server.sessions().open(link, server.now());
        opened.kind(Session.Kind.SLOT_EXPORT);
        opened.authenticated(true);
        server.limits().apply(opened);
        session = opened;
        listener.onConnected();
        server.flush();
    }

    @Override
    public void refused(String reason) {
        if (isClosed) return;
        server.now();
        listener.onRefused(reason);
        server.flush();
    }

    @Override
    public void received(Link link, Incoming incoming) {
        var current = session;
        if (isClosed || current == null || current.isClosing()) return;
        current.lastInteractionMillis(server.now());
        var bytes = new byte[incoming.length()];
        incoming.copyTo(bytes, 0);
        int position = 0;
        while (position < bytes.length && !expectsCommands && !isClosed)
            readLineByte(bytes[position++]);
        if (position < bytes.length && !isClosed) readCommands(current, bytes, position);
        server.flush();
    }

    private void readLineByte(byte next) {
        if (next != '\n') {
            if (line.size() < MAX_LINE_BYTES) line.write(next);
            return;
        }
        var text = line.toString(StandardCharsets.UTF_8).strip();
        line.reset();
        listener.onLine(text);
    }

    private void readCommands(Session current, byte[] bytes, int from) {
        var requests = current.requests();
        try {
            requests.add(bytes, from, bytes.length - from);
            for (var next = requests.next(); next != null && !isClosed; next = requests.next())
                listener.onCommand(next);
            requests.release();
        } catch (ProtocolException error) {
            server.log()
                    .warning(
                            "Protocol error ("
                                    + error.getMessage()
                                    + ") from slot migration target");
            server.sessions().closeAsap(current);
        }
    }

    /// Closing the session notifies all components, including the migration's.
    @Override
    public void closed(Link link) {
        if (session == null || session.isClosed()) return;
        server.now();
        server.onClosed(session);
        server.flush();
    }
}
