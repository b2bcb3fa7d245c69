package hearsay.node.remote;

import java.util.Optional;
import java.util.stream.Stream;

/// A change in the Akka cluster, and its line in a node's log.
///
/// @param jvm the JVM's address, followed by its actors if they are known
public record MembershipChange(Kind kind, String jvm) {
    private static final String PREFIX = "Akka cluster: the JVM ";

    public enum Kind {
        UP(" is up"),
        UNREACHABLE(" is unreachable"),
        REACHABLE(" is reachable again"),
        REMOVED(" was removed"),
        LEADER(" is the leader");

        private final String suffix;

        Kind(String suffix) {
            this.suffix = suffix;
        }
    }

    public String text() {
        return PREFIX + jvm + kind.suffix;
    }

    public static Optional<MembershipChange> parse(String text) {
        if (!text.startsWith(PREFIX)) return Optional.empty();
        String rest = text.substring(PREFIX.length());
        return Stream.of(Kind.values())
                .filter(kind -> rest.endsWith(kind.suffix))
                .findFirst()
                .map(kind ->
                        new MembershipChange(
                                kind, rest.substring(0, rest.length() - kind.suffix.length())));
    }
}
