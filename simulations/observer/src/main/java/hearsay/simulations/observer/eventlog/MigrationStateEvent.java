package hearsay.simulations.observer.eventlog;

import hearsay.gossip.migration.MigrationState;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// One side of an atomic slot migration has entered a state. It is parsed from the node's log line,
/// so that simulated nodes, launched ones and real Valkey servers all produce it.
///
/// @param isExport true on the source, false on the target and its replicas
/// @param slots the ranges, as in `0-99 200-299`
/// @param reason why the migration failed, or ""
public record MigrationStateEvent(boolean isExport, String slots, String state, String reason)
        implements EntryContent {

    private static final String TYPE_PREFIX = "migration-";

    /// The event types, one for each state: `migration-snapshotting`.
    static final List<String> TYPES =
            Stream.of(MigrationState.values())
                    .map(state -> TYPE_PREFIX + state.id())
                    .distinct()
                    .toList();

    private static final Pattern LINE =
            Pattern.compile(
                    "(?:Connecting s|New s|S)lot (?:migration|import job created:) \\{name: \\S+ operation: (export|import),.*? slots: ([-\\d ]+)\\}(.*)",
                    Pattern.DOTALL);
    private static final Pattern TRANSITION = Pattern.compile(" state transition: \\S+ -> (\\S+)");
    private static final Pattern END =
            Pattern.compile(" finished\\. State: (\\S+), Message: ?(.*)", Pattern.DOTALL);

    /// Returns the event that a log line reports, or empty if it reports none.
    public static Optional<MigrationStateEvent> parse(String line) {
        if (!line.contains("{name: ")) return Optional.empty();
        var job = LINE.matcher(line);
        if (!job.matches()) return Optional.empty();
        boolean isExport = job.group(1).equals("export");
        var end = END.matcher(job.group(3));
        if (end.matches()) {
            var reason = end.group(2).equals("none") ? "" : end.group(2).strip();
            return Optional.of(
                    new MigrationStateEvent(isExport, job.group(2), end.group(1), reason));
        }
        return enteredState(line, job.group(3))
                .map(state -> new MigrationStateEvent(isExport, job.group(2), state, ""));
    }

    /// A final state is taken from the line that follows its transition, which has the reason.
    private static Optional<String> enteredState(String line, String rest) {
        if (line.startsWith("Connecting")) return Optional.of(MigrationState.CONNECTING.id());
        if (line.startsWith("New")) {
            boolean isMirrored = line.contains("source_node_id: unknown");
            var first =
                    isMirrored
                            ? MigrationState.OCCURRING_ON_PRIMARY
                            : MigrationState.WAITING_FOR_ACK;
            return Optional.of(first.id());
        }
        var transition = TRANSITION.matcher(rest);
        if (!transition.matches()) return Optional.empty();
        return Stream.of(MigrationState.values())
                .filter(state -> !state.isFinal() && state.id().equals(transition.group(1)))
                .map(MigrationState::id)
                .findFirst();
    }

    @Override
    public String type() {
        return TYPE_PREFIX + state;
    }

    @Override
    public String text() {
        return "%s of slots %s: %s%s"
                .formatted(
                        isExport ? "export" : "import",
                        slots,
                        state,
                        reason.isEmpty() ? "" : " (" + reason + ")");
    }

    @Override
    public List<Detail> details() {
        return List.of(
                new Detail("operation", isExport ? "export" : "import"),
                new Detail("slots", slots));
    }
}
