package hearsay.gossip.migration;

import hearsay.gossip.model.SlotSet;
import hearsay.gossip.version.Difference;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/// The commands with which an operator starts, watches and cancels an atomic migration, and the
/// meaning of their replies.
public enum MigrationDialect {
    /// CLUSTER MIGRATESLOTS, sent to the source. A failure is final.
    VALKEY,
    /// CLUSTER MIGRATION, sent to the target, which retries until it succeeds or is cancelled.
    REDIS;

    /// How far a migration has come.
    public enum Outcome {
        RUNNING,
        SUCCEEDED,
        /// The migration, or with Redis an attempt, has failed or was cancelled.
        FAILED
    }

    /// @param state the server's name for the state
    /// @param error the server's reason for a failure, or ""
    public record Report(Outcome outcome, String state, String error) {

        /// Returns whether the target may own the slots although no success was reported.
        public boolean mayHaveSucceeded() {
            return state.equals("unknown") || error.contains("may have succeeded");
        }
    }

    /// Returns the dialect of a server with these differences, or empty if it has no atomic
    /// migration.
    public static Optional<MigrationDialect> of(Set<Difference> differences) {
        if (differences.contains(Difference.EXPORTS_SLOTS_ATOMICALLY)) return Optional.of(VALKEY);
        if (differences.contains(Difference.IMPORTS_SLOTS_ATOMICALLY)) return Optional.of(REDIS);
        return Optional.empty();
    }

    /// Returns the node that the operator's commands go to.
    public <N> N driver(N source, N target) {
        return this == VALKEY ? source : target;
    }

    public String[] startCommand(SlotSet slots, String targetId) {
        var words = new ArrayList<>(List.of("CLUSTER"));
        words.addAll(
                this == VALKEY
                        ? List.of("MIGRATESLOTS", "SLOTSRANGE")
                        : List.of("MIGRATION", "IMPORT"));
        for (var range : slots.ranges()) {
            words.add(Integer.toString(range.first()));
            words.add(Integer.toString(range.last()));
        }
        if (this == VALKEY) words.addAll(List.of("NODE", targetId));
        return words.toArray(String[]::new);
    }

    /// @param startReply the reply to the [start command][#startCommand]
    public String[] statusCommand(String startReply) {
        return this == VALKEY
                ? new String[] {"CLUSTER", "GETSLOTMIGRATIONS"}
                : new String[] {"CLUSTER", "MIGRATION", "STATUS", "ID", startReply};
    }

    /// Returns the command that cancels the migration. Valkey's cancels all that leave the source.
    public String[] cancelCommand(String startReply) {
        return this == VALKEY
                ? new String[] {"CLUSTER", "CANCELSLOTMIGRATIONS"}
                : new String[] {"CLUSTER", "MIGRATION", "CANCEL", "ID", startReply};
    }

    /// Interprets the reply to the [status command][#statusCommand].
    ///
    /// @param rows the names and values of each migration's fields, newest migration first
    public Report parseStatus(List<List<String>> rows, SlotSet slots) {
        var ranges = new MigrationSpec("", slots.ranges()).rangesText();
        for (var row : rows) {
            var fields = new TreeMap<String, String>();
            for (int i = 0; i + 1 < row.size(); i += 2) fields.put(row.get(i), row.get(i + 1));
            var state = fields.getOrDefault("state", "");
            if (this == REDIS) return redisReport(state, fields);
            if ("EXPORT".equals(fields.get("operation"))
                    && ranges.equals(fields.get("slot_ranges")))
                return valkeyReport(state, fields.getOrDefault("message", "").strip());
        }
        return new Report(Outcome.FAILED, "unknown", "the node no longer lists the migration");
    }

    private static Report valkeyReport(String state, String message) {
        return switch (state) {
            case "success" -> new Report(Outcome.SUCCEEDED, state, "");
            case "failed" -> new Report(Outcome.FAILED, state, message);
            case "cancelled" -> new Report(Outcome.FAILED, state, "it was cancelled");
            default -> new Report(Outcome.RUNNING, state, "");
        };
    }

    private static Report redisReport(String state, Map<String, String> fields) {
        var error = fields.getOrDefault("last_error", "");
        if (state.equals("completed")) return new Report(Outcome.SUCCEEDED, state, "");
        boolean hasFailed =
                state.equals("failed")
                        || state.equals("canceled")
                        || !fields.getOrDefault("retries", "0").equals("0");
        return new Report(hasFailed ? Outcome.FAILED : Outcome.RUNNING, state, error);
    }
}
