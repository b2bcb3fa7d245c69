package hearsay.simulations.observer.serverlog;

import hearsay.gossip.eventlog.ClusterLogEvent;
import hearsay.gossip.model.NodeId;
import java.util.Optional;
import java.util.regex.Pattern;

/// Recognizes the cluster events in the log messages of Redis 6.2 and later, and of Valkey.
public final class ClusterLogParser {

    private static final Pattern ID_WITHOUT_NAME = Pattern.compile("\\b[0-9a-z]{40}\\b(?! \\()");

    private static final Pattern REPLACED_PEER =
            Pattern.compile("^PONG contains mismatching sender ID. About node ([0-9a-z]{40})");

    private ClusterLogParser() {}

    /// Returns the event that a message reports; empty if it reports none that is known.
    ///
    /// @param message the [text][LoggedLine#text] of a line
    public static Optional<ClusterLogEvent> parse(String message) {
        return ClusterLogEvent.parse(message)
                .or(() -> ClusterLogEvent.parse(withNodeNames(message)))
                .or(() -> ClusterLogEvent.parse(ValkeyLogWording.toRedis(message)));
    }

    /// Returns the peer at whose address another node has answered, if the message reports that.
    public static Optional<NodeId> findReplacedPeer(String message) {
        return REPLACED_PEER
                .matcher(message)
                .results()
                .findFirst()
                .map(match -> new NodeId(match.group(1)));
    }

    /// Converts a line to the Redis 7.2 format. Earlier versions do not put node names after IDs,
    /// and have a space before the reason for clearing FAIL.
    private static String withNodeNames(String message) {
        return ID_WITHOUT_NAME
                .matcher(message)
                .replaceAll("$0 ()")
                .replaceFirst("^(Clear FAIL state .*:) (replica|master without)", "$1$2");
    }
}
