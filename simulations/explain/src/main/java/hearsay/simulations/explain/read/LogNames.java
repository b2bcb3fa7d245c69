package hearsay.simulations.explain.read;

import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// Derives the names of nodes from the names of files, the prefixes of lines and the titles of
/// excerpts.
final class LogNames {

    /// The start of the key of an origin that the prefixes of its lines name.
    static final String LABEL_KEY = "label ";

    private static final int MAX_LENGTH = 40;

    /// Matches what rotation, compression and `kubectl logs --previous` add to a file's name.
    private static final Pattern ROTATION =
            Pattern.compile(
                    "(?i)(?:[-_.](?:previous|prev|old))?(?:\\.(?:log|txt|out|csv|tsv|jsonl?|ndjson))?"
                            + "(?:(?<=\\.log|\\.txt|\\.out)[-._][\\d_-]+)?(?:\\.gz)?$");

    /// Matches the parts of a prefix that change from line to line, or that name no node.
    private static final Pattern NOISE =
            Pattern.compile(
                    String.join(
                            "|",
                            "\\d{4}[-/]\\d\\d[-/]\\d\\d[T ]?",
                            "(?:\\p{L}{3}, )?\\p{L}{3}\\.? +\\d\\d?,?(?: \\d{4})?(?: @)? (?=\\d\\d:)",
                            "\\d\\d?:\\d\\d:\\d\\d(?:[.,]\\d+)?(?:Z|[-+]\\d\\d:?\\d\\d| [AaPp][Mm]| UTC)?",
                            "\\[\\d+\\]",
                            "\\b(?:stdout|stderr)\\b(?: [FP]\\b)?",
                            "\\b\\d{10,}\\b",
                            "^\\s*\\d+[:\\s-]\\s*$",
                            "(?<=\\.log)[-:]\\d+[-:]$",
                            "^monotonic: .*"));

    private static final Pattern POD = Pattern.compile("\\[pod/([^/\\]]+)/([^\\]]+)\\]");
    private static final Pattern TAIL_HEADING = Pattern.compile("==> (.*) <==");
    private static final Pattern PROMPT =
            Pattern.compile(
                    "(?:\\b(?:kubectl|k|oc|docker|podman|compose|crictl)\\b.* logs|(?:^|[$#>%`]|sudo) *(?:cat|tail|less))"
                            + "(?: +-[nc] +\\S+| +-\\S+(?: +\\d+)?)* +(?!of )([^-\\s]\\S*)");

    /// Matches the words before the name in a title such as "Here are the logs of redis-1".
    private static final Pattern INTRODUCTION =
            Pattern.compile("(?i)^.*\\b(?:logs?|output|tail) (?:of|from|for|on) (?:the )?");

    private static final Pattern PUNCTUATION = Pattern.compile("^[^\\p{L}\\d]+|[^\\p{L}\\d]+$");

    private LogNames() {}

    /// Returns a file's path without the suffixes that differ between the files of one log.
    static String keyOf(String file) {
        String key = ROTATION.matcher(file).replaceFirst("");
        return key.isEmpty() ? file : key;
    }

    /// Returns the name of a file's node, which includes the directory if another log has the same
    /// file name.
    static String ofFile(String file, List<String> allFiles) {
        String key = keyOf(file);
        String name = lastParts(key, 1);
        boolean isAmbiguous =
                allFiles.stream()
                        .map(LogNames::keyOf)
                        .anyMatch(other -> !other.equals(key) && lastParts(other, 1).equals(name));
        return Printable.of(isAmbiguous ? lastParts(key, 2) : name);
    }

    private static String lastParts(String path, int count) {
        int start = path.length();
        for (int i = 0; i < count && start > 0; i++) start = path.lastIndexOf('/', start - 1);
        return path.substring(start + 1);
    }

    /// Returns the node that a collector's prefix names; empty if it names none.
    static String ofPrefix(String prefix) {
        Matcher pod = POD.matcher(prefix);
        if (pod.find())
            return shorten(
                    pod.group(2).contains("sentinel") && !pod.group(1).contains("sentinel")
                            ? pod.group(1) + "/" + pod.group(2)
                            : pod.group(1));
        return shorten(keyOf(trim(NOISE.matcher(prefix).replaceAll(" "))));
    }

    /// Returns the node that a line above an excerpt names; empty if the line is prose.
    static String ofTitle(String title) {
        for (Pattern pattern : List.of(TAIL_HEADING, PROMPT)) {
            Matcher matcher = pattern.matcher(title);
            if (matcher.find()) return shorten(lastParts(keyOf(matcher.group(1)), 1));
        }
        String name = trim(INTRODUCTION.matcher(title).replaceFirst(""));
        return name.length() > MAX_LENGTH || name.split(" ", -1).length > 4
                ? ""
                : Printable.of(name);
    }

    private static String trim(String text) {
        return PUNCTUATION.matcher(text).replaceAll("").replaceAll("\\s+", " ");
    }

    private static String shorten(String name) {
        return Printable.of(name.substring(Math.max(0, name.length() - 2 * MAX_LENGTH)));
    }
}
