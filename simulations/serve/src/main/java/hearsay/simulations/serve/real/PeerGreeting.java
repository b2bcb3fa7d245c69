package hearsay.simulations.serve.real;

import java.nio.charset.StandardCharsets;
import java.util.Optional;
import java.util.regex.Pattern;

/// Finds out from the first bytes of a connection which server has opened it. The source address
/// does not tell, because all servers share it.
final class PeerGreeting {
    private static final int MAX_BYTES = 16 << 10;

    /// Matches the header of a bus message up to the sender's port. Valkey's light header has 0
    /// there.
    private static final Pattern BUS_HEADER = Pattern.compile("(?s)RCmb.{6}(?!\0\0)(.)(.)");

    private static final Pattern REPLICA_OR_SENTINEL =
            Pattern.compile(
                    "\nlistening-port\r\n\\$\\d\r\n(\\d+)\r|\n(sentinel-\\w{8})-(?:cmd|pubsub)\r");

    private final StringBuilder start = new StringBuilder();
    private final boolean isBus;
    private Optional<String> sender = Optional.empty();

    PeerGreeting(boolean isBus) {
        this.isBus = isBus;
    }

    static String nameOfSentinel(String id) {
        return "sentinel-" + id.substring(0, 8);
    }

    void append(byte[] bytes) {
        int length = Math.min(bytes.length, MAX_BYTES - start.length());
        if (sender.isPresent() || length == 0) return;
        start.append(new String(bytes, 0, length, StandardCharsets.ISO_8859_1));
        var match = (isBus ? BUS_HEADER : REPLICA_OR_SENTINEL).matcher(start);
        if (!match.find()) return;
        if (isBus) {
            int port = (match.group(1).charAt(0) << 8) | match.group(2).charAt(0);
            sender = Optional.of(Integer.toString(port));
        } else {
            sender = Optional.of(match.group(match.group(1) == null ? 2 : 1));
        }
    }

    /// Returns the port that the server announces, or the name of a Sentinel.
    Optional<String> sender() {
        return sender;
    }
}
