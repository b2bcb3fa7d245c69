package hearsay.simulations.launcher.deployment.input;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/// Splits pasted text into lines, removes what terminals, mail and Markdown have added, and takes
/// out the prompts.
final class Transcript {

    /// Minimum terminal width that wrap detection accepts. Narrower terminals are rare.
    private static final int MIN_TERMINAL_WIDTH = 40;

    private static final Pattern ANSI_ESCAPE = Pattern.compile("\u001b\\[[0-9;?]{0,20}[A-Za-z]");
    private static final Pattern EMBEDDED_BREAK = Pattern.compile("\\\\n|<br ?/?>");
    private static final Pattern DECORATION =
            Pattern.compile("```\\w*+|[-=~*_+|:` ]{3,}+|</?\\w++>");

    private Transcript() {}

    /// @param unwrap true to join each line of the greatest length with the next one, which undoes
    ///   a terminal's hard wrapping
    static List<Line> lines(String text, boolean unwrap) {
        List<String> raw = ANSI_ESCAPE.matcher(text).replaceAll("").lines().toList();
        int width = unwrap ? detectWrapWidth(raw) : Integer.MAX_VALUE;
        List<Line> lines = new ArrayList<>();
        Prompt prompt = Prompt.NONE;
        int next = 0;
        while (next < raw.size()) {
            int number = next + 1;
            var joined = new StringBuilder(raw.get(next++));
            while (next < raw.size() && raw.get(next - 1).length() == width)
                joined.append(raw.get(next++));
            String[] parts = EMBEDDED_BREAK.split(joined, -1);
            // A comment may mention "\n", as one in the redis.conf of Redis 8.8 does. More breaks
            // indicate a whole file or INFO reply on one line, which also starts with "#".
            if (parts.length == 2 && isInCommentBlock(raw, number - 1))
                parts = new String[] {joined.toString()};
            for (String part : parts) {
                String plain = stripMarkup(part);
                if (plain.isEmpty() || DECORATION.matcher(plain).matches()) continue;
                Optional<Prompt> parsedPrompt = Prompt.parse(number, plain);
                if (parsedPrompt.isPresent()) prompt = parsedPrompt.get();
                else lines.add(new Line(number, plain, prompt));
            }
        }
        return lines;
    }

    private static boolean isInCommentBlock(List<String> lines, int index) {
        return index > 0
                && index + 1 < lines.size()
                && lines.subList(index - 1, index + 2).stream()
                        .allMatch(line -> line.startsWith("#"));
    }

    private static int detectWrapWidth(List<String> lines) {
        int longest = lines.stream().mapToInt(String::length).max().orElse(0);
        return longest < MIN_TERMINAL_WIDTH ? Integer.MAX_VALUE : longest;
    }

    private static String stripMarkup(String line) {
        String plain =
                line.replace("\\r", "")
                        .replace("^M", "")
                        .replace("&gt;", ">")
                        .replace("&lt;", "<")
                        .replace("&quot;", "\"")
                        .replace("&nbsp;", " ")
                        .strip();
        // Strip Markdown bold, which users add to highlight a line.
        if (plain.length() > 4 && plain.startsWith("**") && plain.endsWith("**"))
            plain = plain.substring(2, plain.length() - 2);
        int start = 0;
        // Mail quotes with ">". redis-cli starts the headings of a check with ">>>".
        while (start < plain.length()
                && !plain.startsWith(">>> ", start)
                && (plain.charAt(start) == '>' || plain.charAt(start) == ' ')) start++;
        return plain.substring(start);
    }
}
