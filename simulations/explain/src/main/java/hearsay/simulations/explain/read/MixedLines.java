package hearsay.simulations.explain.read;

import hearsay.simulations.faults.text.InputException;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/// Refuses lines that cannot all come from one process. Containers all have the process ID 1, so
/// their lines look alike once they are merged.
final class MixedLines {
    private static final long SAME_MOMENT_MILLIS = 200;
    private static final long WINDOW_MILLIS = 60_000;

    /// CLUSTER RESET changes a role without a line, so a single change proves nothing.
    private static final int MAX_SILENT_CHANGES = 2;

    private MixedLines() {}

    static void check(ProcessLog process) {
        if (process.isSentinel()) checkSuspicions(process.events());
        else checkRoles(process.events());
    }

    private static void checkRoles(List<Event> events) {
        Deque<Long> changes = new ArrayDeque<>();
        for (int i = 1; i < events.size(); i++) {
            SourceLine line = events.get(i).line();
            String roles = "" + events.get(i - 1).line().role() + line.role();
            if (!(roles.equals("MS") || roles.equals("SM")) || hasReason(events, i)) continue;
            changes.removeIf(millis -> line.loggedMillis() - millis > WINDOW_MILLIS);
            changes.add(line.loggedMillis());
            if (changes.size() > MAX_SILENT_CHANGES)
                throw refusal(
                        line.file(),
                        line.number(),
                        "it alternates between master and replica without a reason");
        }
    }

    private static boolean hasReason(List<Event> events, int index) {
        SourceLine line = events.get(index).line();
        return events.subList(Math.max(0, index - 3), Math.min(events.size(), index + 4)).stream()
                .filter(event ->
                        Math.abs(event.line().loggedMillis() - line.loggedMillis())
                                        <= SAME_MOMENT_MILLIS
                                || event.equals(events.get(index - 1)))
                .anyMatch(event ->
                        line.role() == 'M'
                                ? event.is(
                                        Signal.ELECTION_WON,
                                        Signal.TAKEOVER,
                                        Signal.PROMOTED_BY_COMMAND,
                                        Signal.NEW_HISTORY,
                                        Signal.ROLE_CHANGED)
                                : event.is(
                                        Signal.FOLLOWS,
                                        Signal.FOLLOWS_BY_COMMAND,
                                        Signal.ROLE_CHANGED,
                                        Signal.CONNECTING,
                                        Signal.READY));
    }

    private static void checkSuspicions(List<Event> events) {
        Map<String, Long> suspected = new HashMap<>(); // never iterated
        for (Event event : events) {
            if (event.is(Signal.MASTER_UP, Signal.MASTER_SWITCHED, Signal.MONITORS))
                suspected.remove(event.value(1));
            if (!event.is(Signal.MASTER_DOWN)) continue;
            Long since = suspected.put(event.value(1), event.line().loggedMillis());
            if (since != null && Math.abs(event.line().loggedMillis() - since) < 1000)
                throw refusal(
                        event.line().file(),
                        event.line().number(),
                        "it marks a master as down twice");
        }
    }

    static InputException refusal(String file, long number, String reason) {
        return new InputException(
                file,
                "seems to mix the lines of several nodes: at line %s, %s. Give each node its own file, or its lines a prefix (kubectl logs --prefix)."
                        .formatted(number, reason));
    }
}
