package hearsay.node.fault;

import static java.nio.charset.StandardCharsets.US_ASCII;

import hearsay.node.link.Link;
import hearsay.node.link.LinkListener;
import hearsay.node.link.Links;
import hearsay.node.resp.Arguments;
import hearsay.node.resp.BufferPool;
import hearsay.node.resp.ProtocolException;
import hearsay.node.resp.Requests;
import java.util.Arrays;
import java.util.regex.Pattern;

/// Tells the connections of replicas, Sentinels, MIGRATE and Hearsay's own tools from those of
/// applications. They all use the client port, and a replica's first command is a plain PING.
///
/// Only the marker exempts a connection for good. A reserved client name exempts it while it has
/// that name, and an internal command exempts only itself and the handshake that precedes it.
public final class InternalLinks {

    /// The client name of control connections.
    public static final String CLIENT_NAME = "hearsay-control";

    /// The client name of a managed primary's control connections.
    public static final String PRIMARY_CLIENT_NAME = CLIENT_NAME + "-primary";

    /// An array of negative length, which every version of Redis skips without a reply. The number
    /// is arbitrary, so that no application sends it by accident.
    private static final byte[] MARKER = "*-4327729\r\n".getBytes(US_ASCII);

    private static final Pattern SENTINEL_NAME =
            Pattern.compile("sentinel-[0-9a-f]{8}-(cmd|pubsub)");

    /// The number of commands within which a handshake identifies itself: AUTH, SELECT and one
    /// more.
    private static final int HANDSHAKE_COMMANDS = 3;

    private InternalLinks() {}

    /// Returns links that start with a marker, so that no fault hits them and they are not logged.
    public static Links mark(Links links) {
        return (host, port, timeoutMillis, listener) ->
                links.open(host, port, timeoutMillis, new MarkingListener(listener));
    }

    /// Returns the bytes with which an internal connection starts.
    public static byte[] marker() {
        return MARKER.clone();
    }

    static boolean isMarked(byte[] firstBytes) {
        return firstBytes.length >= MARKER.length
                && Arrays.equals(firstBytes, 0, MARKER.length, MARKER, 0, MARKER.length);
    }

    /// Returns whether the first bytes of an unmarked connection identify it as internal.
    static boolean isInternalHandshake(byte[] firstBytes) {
        var requests = new Requests(new BufferPool());
        requests.add(firstBytes, 0, firstBytes.length);
        try {
            for (int i = 0; i < HANDSHAKE_COMMANDS; i++) {
                var request = requests.next();
                if (request == null) return false;
                if (isInternal(request)) return true;
            }
            return false;
        } catch (ProtocolException _) {
            return false;
        }
    }

    private static boolean isInternal(Arguments request) {
        if (request.equalsIgnoreCase(0, FaultControl.COMMAND)) return true;
        if (request.equalsIgnoreCase(0, "RESTORE-ASKING")) return true;
        if (!request.equalsIgnoreCase(0, "HELLO") && !request.equalsIgnoreCase(0, "CLIENT"))
            return false;
        for (int i = 1; i + 1 < request.count(); i++)
            if (request.equalsIgnoreCase(i, "SETNAME")) return isInternalName(request.text(i + 1));
        return false;
    }

    /// Returns whether only servers and Hearsay's tools send this command.
    static boolean isInternalCommand(Arguments request) {
        return switch (request.length(0)) {
            case 4 -> request.equalsIgnoreCase(0, "SYNC");
            case 5 -> request.equalsIgnoreCase(0, "PSYNC");
            case 7 -> request.equalsIgnoreCase(0, FaultControl.COMMAND);
            case 8 -> request.equalsIgnoreCase(0, "REPLCONF");
            case 14 -> request.equalsIgnoreCase(0, "RESTORE-ASKING");
            default -> false;
        };
    }

    /// Returns whether a command can be part of an internal handshake.
    static boolean isSetUpCommand(Arguments request) {
        return request.equalsIgnoreCase(0, "AUTH")
                || request.equalsIgnoreCase(0, "HELLO")
                || request.equalsIgnoreCase(0, "SELECT")
                || request.equalsIgnoreCase(0, "CLIENT");
    }

    static boolean isInternalName(String clientName) {
        return clientName.equals(CLIENT_NAME)
                || clientName.equals(PRIMARY_CLIENT_NAME)
                || (clientName.startsWith("sentinel-")
                        && SENTINEL_NAME.matcher(clientName).matches());
    }

    private record MarkingListener(LinkListener listener) implements LinkListener {

        @Override
        public void opened(Link link) {
            link.write(MARKER, 0, MARKER.length);
            listener.opened(link);
        }

        @Override
        public void refused(String reason) {
            listener.refused(reason);
        }

        @Override
        public void received(Link link, Incoming bytes) {
            listener.received(link, bytes);
        }

        @Override
        public void closed(Link link) {
            listener.closed(link);
        }
    }
}
