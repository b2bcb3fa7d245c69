package hearsay.simulations.check;

import hearsay.simulations.eventlog.EventLogEntry;
import hearsay.simulations.eventlog.LogLine;
import hearsay.simulations.eventlog.WorldEvent;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/// Checks that files that are replaced atomically, such as `dump.rdb`, `nodes.conf` and the AOF
/// manifest, are either the old or the new version after a crash and refer to no missing file, so
/// that the node can start.
final class AtomicFileReplacement extends InvariantCheck {

    static final Invariant INVARIANT =
            new Invariant(
                    "whole-files",
                    "Files are replaced atomically, so a node can load them after a crash.");

    private static final List<String> LOAD_ERROR_PREFIXES =
            List.of(
                    "Fatal error loading the DB",
                    "Unrecoverable error: corrupted cluster config file",
                    "Can't open or create the append-only file",
                    "Bad file format reading the append only file",
                    "The AOF file appendonly.aof");

    /// A real server logs this if a command in its AOF fails, and then starts with other data.
    private static final String REPLAY_ERROR = "sending an error to its AOF-loading-client: ";

    /// Nodes on which a fault deleted a file or made it unreadable.
    private final Set<String> damagedNodes = new HashSet<>(); // never iterated

    /// Nodes that restarted as another version, which may be unable to read the old files.
    private final Set<String> upgradedNodes = new HashSet<>(); // never iterated

    AtomicFileReplacement() {
        super(INVARIANT, EventKind.EVENT_LOG);
    }

    @Override
    void onLogEntry(EventLogEntry entry) {
        switch (entry.content()) {
            case LogLine(String text) -> {
                if (LOAD_ERROR_PREFIXES.stream().anyMatch(text::startsWith))
                    onLoadError(entry, text);
                if (text.contains(REPLAY_ERROR)) onReplayError(entry, text);
            }
            case WorldEvent action -> {
                switch (action.type()) {
                    case WorldEvent.FAULT -> {
                        if (action.text().endsWith(" is lost")
                                || action.text().endsWith(" is unreadable")) {
                            damagedNodes.add(entry.source());
                        }
                    }
                    case WorldEvent.UPGRADE -> upgradedNodes.add(entry.source());
                    case WorldEvent.HALF_REPLACED -> reportViolation(entry, action.text());
                    case WorldEvent.FATAL_ERROR -> {
                        if (action.text().contains("corrupted")) onLoadError(entry, action.text());
                    }
                    default -> {}
                }
            }
            default -> {}
        }
    }

    /// A lost file is no excuse, because the node wrote whatever AOF it has now.
    private void onReplayError(EventLogEntry entry, String line) {
        if (upgradedNodes.contains(entry.source())) return;
        String error = line.substring(line.indexOf(REPLAY_ERROR) + REPLAY_ERROR.length());
        reportViolation(
                entry,
                "%s refuses a command in its own AOF: \"%s\"".formatted(entry.source(), error));
    }

    private void onLoadError(EventLogEntry entry, String reason) {
        if (damagedNodes.contains(entry.source())) return;
        if (upgradedNodes.contains(entry.source())
                && IncompatibleSnapshotMatcher.find(reason).isPresent()) return;
        reportViolation(entry, entry.source() + " cannot start: " + reason);
    }
}
