package hearsay.simulations.observer.serverlog;

import java.util.Optional;
import java.util.regex.Pattern;

/// Recognizes the log message of a node that cannot load a snapshot written by another version.
public final class IncompatibleSnapshotMatcher {

    private static final Pattern REASON =
            Pattern.compile(
                    "Can't handle RDB format version [0-9]+|Wrong signature trying to load DB from"
                            + " file");

    private IncompatibleSnapshotMatcher() {}

    /// Returns the matching part of a log line; empty if there is none.
    public static Optional<String> find(String line) {
        var reason = REASON.matcher(line);
        return reason.find() ? Optional.of(reason.group()) : Optional.empty();
    }
}
