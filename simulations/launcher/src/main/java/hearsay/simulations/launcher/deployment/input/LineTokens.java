package hearsay.simulations.launcher.deployment.input;

import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.function.Function;
import java.util.regex.Pattern;

/// The tokens of all lines that are not parsed yet, for parsers of formats that span lines.
final class LineTokens {

    /// The numbering, type names and RESP markers that clients print around the values of a reply.
    private static final Pattern REPLY_NOISE =
            Pattern.compile("\\d{1,5}[).#~]|=>|:|\\(integer\\)|[*$]\\d{1,9}");

    private static final Pattern EMPTY_REPLY =
            Pattern.compile("\\((?:empty (?:array|hash|set|list or set)|nil)\\)");
    private static final Pattern FIELD_SEPARATOR = Pattern.compile("[\\s\"'`|]+");

    private final List<Line> sourceLines = new ArrayList<>();
    private final List<String> tokens = new ArrayList<>();
    private final List<Line> tokenLines = new ArrayList<>();
    private final BitSet consumed = new BitSet();

    private LineTokens(List<Line> lines, Function<String, List<String>> splitter) {
        for (Line line : lines) {
            if (line.rest().isEmpty() || line.isComment()) continue;
            sourceLines.add(line);
            for (String token : splitter.apply(line.rest())) {
                tokens.add(token);
                tokenLines.add(line);
            }
        }
    }

    static LineTokens of(List<Line> lines, Function<String, List<String>> splitter) {
        return new LineTokens(lines, splitter);
    }

    /// Flattens nested replies, whether redis-cli printed them for a terminal, for a pipe, as JSON
    /// or as CSV. Empty values are dropped, because pasting often loses them anyway.
    static LineTokens ofReplies(List<Line> lines) {
        return new LineTokens(lines, LineTokens::splitReply);
    }

    /// Splits at white space, quotes and the bars of a Markdown table.
    static List<String> splitFields(String text) {
        return FIELD_SEPARATOR.splitAsStream(text).filter(token -> !token.isEmpty()).toList();
    }

    private static List<String> splitReply(String line) {
        String text = EMPTY_REPLY.matcher(line).replaceAll(" ");
        List<String> values = new ArrayList<>();
        int position = 0;
        while (position < text.length()) {
            char first = text.charAt(position);
            int end = position + 1;
            // Skip a trailing comment.
            if (first == '#' && position > 0 && text.charAt(position - 1) == ' ') break;
            if (first == '"' || first == '\'') {
                while (end < text.length() && text.charAt(end) != first) end++;
                if (end > position + 1) values.add(text.substring(position + 1, end));
                end++;
                // JSON puts a colon between a name and its value.
                if (text.startsWith(":", end)) end++;
            } else if (!isSeparator(first)) {
                while (end < text.length() && !isSeparator(text.charAt(end))) end++;
                String token = text.substring(position, end);
                // Split at commas, except in the flags field of a Sentinel reply.
                for (String part :
                        token.matches("[a-z_,]++") ? new String[] {token} : token.split(",", -1))
                    if (!part.isEmpty() && !REPLY_NOISE.matcher(part).matches()) values.add(part);
            }
            position = end;
        }
        values.removeIf(","::equals);
        return values;
    }

    private static boolean isSeparator(char c) {
        return Character.isWhitespace(c) || "\"[]{}`".indexOf(c) >= 0;
    }

    int size() {
        return tokens.size();
    }

    /// Returns the token at this index, or an empty string if there is none or it is consumed.
    String get(int index) {
        return index < 0 || index >= size() || consumed.get(index) ? "" : tokens.get(index);
    }

    Line line(int index) {
        return tokenLines.get(index);
    }

    boolean startsLine(int index) {
        return index == 0 || !line(index).equals(line(index - 1));
    }

    /// Returns whether both tokens exist and are in the output of the same command.
    boolean isSameOutput(int first, int second) {
        return second < size() && line(first).prompt().equals(line(second).prompt());
    }

    void consume(int from, int to) {
        consumed.set(from, to);
    }

    /// Removes the consumed tokens from their lines.
    void updateLines() {
        int next = 0;
        for (Line line : sourceLines) {
            int first = next;
            List<String> remaining = new ArrayList<>();
            for (; next < size() && line(next).equals(line); next++)
                if (!consumed.get(next)) remaining.add(tokens.get(next));
            if (remaining.isEmpty() || remaining.size() < next - first)
                line.leave(String.join(" ", remaining));
        }
    }
}
