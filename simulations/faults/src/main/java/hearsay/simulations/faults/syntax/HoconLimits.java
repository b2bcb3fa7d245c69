package hearsay.simulations.faults.syntax;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigException;
import com.typesafe.config.ConfigObject;
import com.typesafe.config.ConfigRenderOptions;
import com.typesafe.config.ConfigUtil;
import com.typesafe.config.ConfigValue;
import hearsay.simulations.faults.text.TextFileReader;
import hearsay.simulations.syntax.InvalidScenarioException;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;

/// Refuses HOCON that would exhaust the stack or the heap of its parser, which has no limits of its
/// own.
public final class HoconLimits {

    /// The deepest scenario needs fewer than 10 levels, and the parser's stack holds about 1,000.
    private static final int MAX_DEPTH = 100;

    /// The parser takes quadratic time to join the words of an unquoted text.
    private static final int MAX_UNQUOTED_LENGTH = 100_000;

    private static final long MAX_CHARACTERS = (long) TextFileReader.MAX_MEGABYTES << 20;
    private static final Pattern SUBSTITUTION = Pattern.compile("\\$\\{\\??([^${}]++)}");

    private final Config source;
    private final String file;
    private final Map<String, Long> lengthsByPath = new HashMap<>(); // never iterated

    private HoconLimits(Config source, String file) {
        this.source = source;
        this.file = file;
    }

    /// Checks the levels of nesting, which are the open brackets and the dots in a path, and the
    /// length of unquoted text.
    ///
    /// @throws InvalidScenarioException if one is beyond its limit
    public static void requireParsable(String text, String file) {
        Deque<Integer> openDepths = new ArrayDeque<>(List.of(0));
        int dotCount = 0;
        int unquotedLength = 0;
        boolean isInSubstitution = false;
        for (int i = 0; i < text.length(); i = Math.max(i + 1, endOfLiteral(text, i))) {
            char c = text.charAt(i);
            if (c == '.') dotCount++;
            int depth = openDepths.element() + dotCount + 1;
            if (depth > MAX_DEPTH && (isInSubstitution || "{[=:".indexOf(c) >= 0))
                throw error(
                        file,
                        lineOf(text, i),
                        "values are nested more than %s levels deep; check the brackets"
                                .formatted(MAX_DEPTH));
            if (++unquotedLength > MAX_UNQUOTED_LENGTH)
                throw error(
                        file,
                        lineOf(text, i),
                        "an unquoted text has more than %s characters; put it in quotes"
                                .formatted(MAX_UNQUOTED_LENGTH));
            if (c == '{' || c == '[') openDepths.push(depth);
            if ((c == '}' || c == ']') && openDepths.size() > 1) openDepths.pop();
            if ("{[]},\n".indexOf(c) >= 0) {
                dotCount = 0;
                unquotedLength = 0;
                isInSubstitution = text.startsWith("${", i - 1);
            }
        }
    }

    private static int lineOf(String text, int index) {
        return (int) text.substring(0, index + 1).lines().count();
    }

    /// Measures a text as it will be once its substitutions are resolved. Thirty values that each
    /// repeat the previous one twice would make a gigabyte.
    ///
    /// @param source has the values of the substitutions
    /// @throws InvalidScenarioException if it would be larger than a file may be
    public static void requireSmallExpansion(Config config, Config source, String file) {
        if (config.isResolved()) return;
        var _ = new HoconLimits(source, file).substitutedLength(render(config.root()), 0);
    }

    /// Returns the number of characters that replace the substitutions in a text.
    private long substitutedLength(String text, int depth) {
        if (depth > MAX_DEPTH)
            throw error(
                    file,
                    0,
                    "more than %s substitutions depend on each other; write the values out"
                            .formatted(MAX_DEPTH));
        long length = 0;
        for (var match = SUBSTITUTION.matcher(text); match.find(); ) {
            length += lengthOf(match.group(1), depth);
            if (length > MAX_CHARACTERS)
                throw error(
                        file,
                        0,
                        "the substitutions expand to more than %s MB; shorten ${%s}, or use it less often"
                                .formatted(TextFileReader.MAX_MEGABYTES, match.group(1)));
        }
        return length;
    }

    private long lengthOf(String path, int depth) {
        // The 0 ends a cycle, which the parser either resolves or reports.
        Long known = lengthsByPath.putIfAbsent(path, 0L);
        if (known != null) return known;
        String text = find(path).map(HoconLimits::render).orElse("");
        long length = text.length() + substitutedLength(text, depth + 1);
        lengthsByPath.put(path, length);
        return length;
    }

    /// Returns the value at a path, or the unresolved value that contains it.
    private Optional<ConfigValue> find(String path) {
        ConfigValue value = source.root();
        try {
            for (String key : ConfigUtil.splitPath(path))
                if (value instanceof ConfigObject object) value = object.get(key);
            return Optional.ofNullable(value);
        } catch (ConfigException.NotResolved _) {
            return Optional.ofNullable(value);
        } catch (ConfigException.BadPath _) {
            return Optional.empty();
        }
    }

    private static String render(ConfigValue value) {
        return value.render(ConfigRenderOptions.concise());
    }

    private static InvalidScenarioException error(String file, int line, String text) {
        return new InvalidScenarioException(
                List.of(new InvalidScenarioException.Problem(file, line, text)));
    }

    /// Returns the index after the comment or quoted string that starts at `start`, or `start` if
    /// none starts there.
    private static int endOfLiteral(String text, int start) {
        if (text.startsWith("\"\"\"", start)) return indexAfter(text, "\"\"\"", start + 3);
        if (text.startsWith("#", start) || text.startsWith("//", start))
            return indexAfter(text, "\n", start);
        if (text.charAt(start) != '"') return start;
        for (int i = start + 1; i < text.length(); i++) {
            char c = text.charAt(i);
            if (c == '"' || c == '\n') return i + 1;
            if (c == '\\') i++;
        }
        return text.length();
    }

    private static int indexAfter(String text, String end, int from) {
        int index = text.indexOf(end, from);
        return index < 0 ? text.length() : index + end.length();
    }
}
