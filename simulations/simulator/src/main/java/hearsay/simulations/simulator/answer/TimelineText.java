package hearsay.simulations.simulator.answer;

import hearsay.simulations.faults.text.Durations;
import hearsay.simulations.simulator.run.RunResult;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Set;
import java.util.function.ToIntFunction;

/// The lines of a timeline, of which some may have been left out.
///
/// @param omittedCount the number of changes in the lines that were left out
/// @param isBrief whether long lines and replies are cut
public record TimelineText(List<Line> lines, int omittedCount, boolean isBrief) {
    public static final TimelineText NONE = new TimelineText(List.of(), 0, false);

    private static final String REPLY_INDENT = " ".repeat(12);
    private static final int MAX_REPLY_LINES = 3;
    private static final int MAX_LINE_LENGTH = 180;

    public static TimelineText of(RunResult run) {
        return new TimelineText(LineFolder.fold(run.service()), 0, false);
    }

    /// Keeps the lines that matter most, and of those the ones nearest to the start and the end. No
    /// line takes the room that was too small for a weightier one.
    ///
    /// @param maxRows the rows on the screen, including one that counts the rest
    /// @param rowsOf returns the rows that a line of text takes
    public TimelineText shortened(int maxRows, ToIntFunction<String> rowsOf) {
        Set<Line> kept = Collections.newSetFromMap(new IdentityHashMap<>()); // never iterated
        int room = maxRows - 1;
        int minWeight = 1;
        for (Line line : byPriority()) {
            if (line.weight() < minWeight || room == 0) break;
            int rows = format(line, true).stream().mapToInt(rowsOf).sum();
            if (rows > room) minWeight = line.weight();
            else if (kept.add(line)) room -= rows;
        }
        int omitted =
                lines.stream()
                        .filter(line -> !kept.contains(line))
                        .mapToInt(Line::changeCount)
                        .sum();
        return new TimelineText(
                lines.stream().filter(kept::contains).toList(), omittedCount + omitted, true);
    }

    private List<Line> byPriority() {
        List<Line> ordered = new ArrayList<>();
        for (int weight :
                lines.stream()
                        .map(Line::weight)
                        .distinct()
                        .sorted(Comparator.reverseOrder())
                        .toList()) {
            var equal =
                    new ArrayDeque<>(
                            lines.stream().filter(line -> line.weight() == weight).toList());
            for (boolean isFirst = true; !equal.isEmpty(); isFirst = !isFirst)
                ordered.add(isFirst ? equal.removeFirst() : equal.removeLast());
        }
        return ordered;
    }

    public boolean isEmpty() {
        return lines.isEmpty() && omittedCount == 0;
    }

    public List<String> format() {
        List<String> text = new ArrayList<>();
        lines.forEach(line -> text.addAll(format(line, isBrief)));
        if (omittedCount > 0)
            text.add(
                    " ".repeat(10) + "(%s.)".formatted(Words.counted(omittedCount, "more change")));
        return text;
    }

    private static List<String> format(Line line, boolean cuts) {
        List<String> reply = line.reply();
        int shown = cuts && reply.size() > MAX_REPLY_LINES + 1 ? MAX_REPLY_LINES : reply.size();
        List<String> text = new ArrayList<>();
        text.add(
                "%8s  %s"
                        .formatted(
                                Durations.formatSeconds(line.nanos() / 1e9, 1),
                                StateText.of(line, true)));
        reply.subList(0, shown).forEach(part -> text.add(REPLY_INDENT + part));
        if (shown < reply.size())
            text.add(REPLY_INDENT + "… %s more lines".formatted(reply.size() - shown));
        if (cuts)
            text.replaceAll(row ->
                    row.length() <= MAX_LINE_LENGTH
                            ? row
                            : row.substring(0, MAX_LINE_LENGTH) + "…");
        return text;
    }
}
