package hearsay.simulations.timeline;

import hearsay.simulations.text.Durations;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.ToIntFunction;
import java.util.stream.Stream;

/// The lines of a timeline, of which some may have been left out.
///
/// @param omittedCount the number of changes in the lines that were left out
public record TimelineText(List<Line> lines, int omittedCount) {
    public static final TimelineText NONE = new TimelineText(List.of(), 0);

    private static final String REPLY_INDENT = " ".repeat(12);
    private static final int MAX_REPLY_LINES = 3;
    private static final int MAX_LINE_LENGTH = 170;

    public static TimelineText of(Timeline timeline) {
        return new TimelineText(timeline.lines(), 0);
    }

    /// Keeps the lines that matter most, and of those the ones nearest to the start and the end.
    ///
    /// @param maxRows the rows on the screen, including one that counts the rest
    /// @param rowsOf returns the rows that a line of text takes
    public TimelineText shortened(int maxRows, ToIntFunction<String> rowsOf) {
        Map<Line, Line> kept = new IdentityHashMap<>(); // never iterated
        int omitted = omittedCount;
        int room = maxRows - 1;
        for (Line line : byPriority()) {
            Line brief = withShortReply(line);
            int rows = format(brief).stream().mapToInt(rowsOf).sum();
            if (line.weight() > 0 && rows <= room) {
                kept.put(line, brief);
                room -= rows;
            } else omitted += line.changeCount();
        }
        return new TimelineText(
                lines.stream().flatMap(line -> Stream.ofNullable(kept.get(line))).toList(),
                omitted);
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

    private static Line withShortReply(Line line) {
        int count = line.reply().size();
        int shown = count <= MAX_REPLY_LINES + 1 ? count : MAX_REPLY_LINES;
        List<String> reply = new ArrayList<>(line.reply().subList(0, shown));
        reply.replaceAll(TimelineText::cut);
        if (shown < count) reply.add("… %s more lines".formatted(count - shown));
        return new Line(
                line.nanos(),
                line.subjects(),
                cut(line.text()),
                reply,
                line.changeCount(),
                line.weight(),
                line.isNotable());
    }

    private static String cut(String text) {
        return text.length() <= MAX_LINE_LENGTH ? text : text.substring(0, MAX_LINE_LENGTH) + "…";
    }

    public boolean isEmpty() {
        return lines.isEmpty() && omittedCount == 0;
    }

    public List<String> format() {
        if (isEmpty()) return List.of();
        List<String> text = new ArrayList<>();
        lines.forEach(line -> text.addAll(format(line)));
        if (omittedCount > 0)
            text.add(
                    " ".repeat(10)
                            + "(%s more %s.)"
                                    .formatted(
                                            omittedCount,
                                            omittedCount == 1 ? "change" : "changes"));
        return text;
    }

    private static List<String> format(Line line) {
        List<String> text = new ArrayList<>();
        text.add(
                "%8s  %s"
                        .formatted(
                                Durations.formatSeconds(line.nanos() / 1e9, 1), line.sentence()));
        line.reply().forEach(part -> text.add(REPLY_INDENT + part));
        return text;
    }
}
