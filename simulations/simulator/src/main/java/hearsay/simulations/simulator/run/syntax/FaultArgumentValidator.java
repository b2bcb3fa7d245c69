package hearsay.simulations.simulator.run.syntax;

import hearsay.simulations.faults.syntax.FaultKeywords;
import hearsay.simulations.faults.syntax.KeywordAliases;
import hearsay.simulations.faults.syntax.SpellingSuggester;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/// Checks a fault typed on the command line: `pause = 7003, for = 5s`. For users who have never
/// written a scenario, errors suggest the intended line where it can be guessed.
final class FaultArgumentValidator {

    private static final Pattern BARE_WORDS = Pattern.compile("([A-Za-z-]+)(?:\\s+([^=:\\s].*))?");
    private static final Pattern FIRST_KEY = Pattern.compile("\\{?\\s*([A-Za-z-]+)\\s*[=:].*");
    private static final Pattern TRAILING_DURATION = Pattern.compile("\\s+for\\s+(\\S+)$");
    private static final Pattern QUOTED = Pattern.compile("\"[^\"]*\"");

    /// The required parameter of some faults, with a typical value.
    private static final Map<String, String> REQUIRED_PARAMETERS =
            new TreeMap<>(
                    Map.ofEntries(
                            Map.entry("bandwidth", "bytes = 1000000"),
                            Map.entry("clock-drift", "ppm = 500"),
                            Map.entry("clock-jump", "by = 1h"),
                            Map.entry("delay", "latency = 50ms"),
                            Map.entry("delay-command", "by = 3s"),
                            Map.entry("delay-reply", "by = 3s"),
                            Map.entry("error-reply", "error = LOADING"),
                            Map.entry("slow-reply", "bytes = 100"),
                            Map.entry("drop", "type = auth-ack"),
                            Map.entry("duplication", "probability = 20%"),
                            Map.entry("lose-file", "file = nodes.conf"),
                            Map.entry("loss", "probability = 20%"),
                            Map.entry("reshard", "slots = 0-99"),
                            Map.entry("move-slots", "slots = 0-99"),
                            Map.entry("slow-lookup", "takes = 2s"),
                            Map.entry("slow-disk", "sync = 2s"),
                            Map.entry("unreadable-file", "file = dump.rdb")));

    private FaultArgumentValidator() {}

    /// Returns an error about the overall form of the line, or empty if it looks like a fault.
    /// Individual words may still be invalid.
    static Optional<String> validate(String text) {
        String line = text.strip();
        if (line.isEmpty())
            return Optional.of("no fault was given; expected for instance pause = 7003, for = 5s");
        if (QUOTED.matcher(line).replaceAll("").contains(";"))
            return Optional.of("this is more than one fault; expected --fault before each of them");
        Matcher words = BARE_WORDS.matcher(line);
        if (words.matches())
            return Optional.of("expected " + suggestSyntax(words.group(1), words.group(2)));
        Matcher firstKey = FIRST_KEY.matcher(line);
        if (!firstKey.matches()) return Optional.empty();
        String keyword = firstKey.group(1);
        String requiredParameter = REQUIRED_PARAMETERS.get(keyword);
        if (requiredParameter != null
                && !line.contains(requiredParameter.substring(0, requiredParameter.indexOf(' '))))
            return Optional.of(
                    "%s needs another parameter; expected for instance %s, %s"
                            .formatted(keyword, line, requiredParameter));
        return isKnown(keyword) ? Optional.empty() : Optional.of(unknown(keyword));
    }

    /// Suggests the correct syntax for input such as `pause 7003 for 5s`.
    private static String suggestSyntax(String keyword, @Nullable String rest) {
        String fault =
                isFault(keyword)
                        ? keyword
                        : SpellingSuggester.to(keyword, faultKeywords()).orElse("pause");
        if (rest == null) return "%1$s = 7003, or %1$s = master of slot 0".formatted(fault);
        return fault + " = " + TRAILING_DURATION.matcher(rest).replaceFirst(", for = $1");
    }

    private static String unknown(String keyword) {
        return "there is no fault '%s'; expected %s"
                .formatted(
                        keyword,
                        SpellingSuggester.to(keyword, faultKeywords())
                                .orElse("one of " + String.join(", ", faultKeywords())));
    }

    private static List<String> faultKeywords() {
        return FaultReader.SCENARIO_KEYWORDS;
    }

    private static boolean isFault(String keyword) {
        return FaultKeywords.PARSERS.containsKey(KeywordAliases.keywordOf(keyword));
    }

    /// Returns whether a line may start with this keyword. It may start with its time instead of
    /// the fault.
    private static boolean isKnown(String keyword) {
        return isFault(keyword)
                || keyword.equals("for")
                || keyword.equals("random")
                || FaultReader.TIME_KEYS.contains(keyword);
    }
}
