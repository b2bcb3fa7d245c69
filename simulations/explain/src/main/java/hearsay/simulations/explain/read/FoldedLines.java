package hearsay.simulations.explain.read;

import java.util.Collection;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/// Keeps one line of each wording, and counts the others.
public final class FoldedLines {
    private static final int MAX_WORDINGS = 5000;

    /// A line, and the number of lines that differ from it only in their numbers or their far end.
    public record Group(SourceLine first, long count) {
        /// Returns whether a line may be in a period. Only the time of the first one is known.
        public boolean mayOverlap(long fromMillis, long toMillis) {
            return count > 1
                    || (first.loggedMillis() >= fromMillis && first.loggedMillis() <= toMillis);
        }
    }

    private final Map<String, Group> groups = new LinkedHashMap<>();

    /// Past the limit, all new wordings share one group.
    void add(SourceLine line) {
        String wording = line.wording();
        groups.merge(
                groups.size() < MAX_WORDINGS || groups.containsKey(wording) ? wording : "",
                new Group(line, 1),
                (earlier, _) -> new Group(earlier.first(), earlier.count() + 1));
    }

    /// Returns the groups of which some line is not among these events, the most frequent first.
    List<Group> without(Collection<Event> cited) {
        Map<String, Long> counts =
                cited.stream()
                        .collect(
                                Collectors.groupingBy(
                                        event -> event.line().wording(),
                                        Collectors.summingLong(Event::count)));
        return groups.entrySet().stream()
                .filter(entry -> counts.getOrDefault(entry.getKey(), 0L) < entry.getValue().count)
                .map(Map.Entry::getValue)
                .sorted(Comparator.comparingLong(Group::count).reversed())
                .toList();
    }
}
