package hearsay.simulations.console;

import java.io.PrintWriter;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// The width of the screen that text goes to, and whether it shows colours.
public record Terminal(int columns, boolean hasColour) {

    /// A pipe or a file. Each sentence stays on one line there, so that `grep` finds it.
    public static final Terminal NONE = new Terminal(Integer.MAX_VALUE, false);

    private static final int MIN_COLUMNS = 40;
    private static final String HANGING_INDENT = "  ";

    /// Matches what must stay on one line, after its leading spaces: a command, which extends to
    /// the end of its line, an option with its value, a number with its unit, or a word.
    private static final Pattern UNBREAKABLE =
            Pattern.compile(
                    " *(?:\\S*hearsay (?:sim|replay|run|check) .*"
                            + "|\\(?--[a-z-]+ (?:\"[^\"]*\"|'[^']*')?\\S*"
                            + "|\\S*\\d (?:%|(?:m?s|[KMGT]B)\\b)\\S*"
                            + "|\\S+)");

    public static Terminal of(PrintWriter out) {
        return out instanceof StandardOutput standard ? standard.terminal() : NONE;
    }

    /// @param screenColumns the width that the launcher has measured; empty unless standard output
    ///   is a terminal
    static Terminal detect(Optional<String> screenColumns, Map<String, String> environment) {
        int columns =
                Stream.concat(Stream.ofNullable(environment.get("COLUMNS")), screenColumns.stream())
                        .filter(text -> text.matches("[1-9][0-9]{0,5}"))
                        .map(Integer::parseInt)
                        .findFirst()
                        .orElse(NONE.columns);
        boolean hasColour =
                screenColumns.isPresent()
                        && environment.getOrDefault("NO_COLOR", "").isEmpty()
                        && !"dumb".equals(environment.get("TERM"));
        return new Terminal(Math.max(MIN_COLUMNS, columns), hasColour);
    }

    /// Breaks the lines that are too long, and indents their continuations. Each line of the result
    /// ends with a newline.
    public String wrap(String text) {
        var wrapped = new StringBuilder();
        for (String line : text.lines().toList()) {
            String indent = " ".repeat(line.length() - line.stripLeading().length());
            breakLine(line, columns, indent + HANGING_INDENT)
                    .forEach(part -> wrapped.append(part).append('\n'));
        }
        return wrapped.toString();
    }

    static List<String> breakLine(String text, int width, String indent) {
        if (text.length() <= width) return List.of(text);
        List<String> lines = new ArrayList<>();
        var line = new StringBuilder();
        for (String word : wordsOf(text)) {
            // A command that fits on no line gains nothing from a new one.
            boolean fitsBelow = indent.length() + word.strip().length() <= width;
            if (line.length() + word.length() > width && fitsBelow && !line.isEmpty()) {
                lines.add(line.toString());
                line = new StringBuilder(indent).append(word.strip());
            } else line.append(word);
        }
        lines.add(line.toString());
        return lines;
    }

    static List<String> wordsOf(String text) {
        return UNBREAKABLE.matcher(text).results().map(MatchResult::group).toList();
    }

    /// @param style the parameters of an ANSI SGR sequence, such as `1;31` for bold red
    public String paint(String text, String style) {
        return hasColour ? "\033[" + style + "m" + text + "\033[0m" : text;
    }
}
