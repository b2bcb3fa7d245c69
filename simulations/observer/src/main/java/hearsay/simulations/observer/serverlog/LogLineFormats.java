package hearsay.simulations.observer.serverlog;

import hearsay.node.port.Log;
import hearsay.simulations.observer.serverlog.LoggedLine.Clock;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/// Finds a server's log line within a line of text.
///
/// | format | example |
/// |---|---|
/// | Redis' | `7:M TIME * text`, where [TimestampScanner] reads the time |
/// | Redis 2's and the Windows ports' | `[7] TIME * text` |
/// | a signal handler's | `7:signal-handler (1795176000) text` |
/// | Valkey's `logfmt` | `pid=7 role=primary timestamp="TIME" level=notice message="text"` |
/// | Valkey's `json` | `{"pid":7,"role":"primary","timestamp":"TIME","level":"notice","message":"text"}` |
/// | `syslog-enabled yes` | `TIME host redis[7]: text` |
/// | Docker's `json-file` | `{"log":"any of these\n","stream":"stdout"}` |
///
/// Redis' format is scanned without a regular expression, because logs have millions of lines.
final class LogLineFormats {

    private static final String ROLES = "MSCX";
    private static final String LEVELS = ".-*#";
    private static final String SIGNAL_HANDLER = ":signal-handler (";
    private static final int MAX_PID_DIGITS = 9;

    private static final String STRING = "\"((?:[^\"\\\\]++|\\\\.)*+)\"";
    private static final Pattern OLD_START = Pattern.compile("\\[(\\d{1,9})\\] (?=\\d\\d )");
    private static final Pattern HANDLER_REST = Pattern.compile("(\\d{9,11})\\) (.*)");
    private static final Pattern LOGFMT =
            Pattern.compile(
                    "pid=(\\d{1,9}) role=(\\S+) timestamp=\"([^\"]*)\" level=(\\w+) message=\"(.*)\"");
    private static final Pattern JSON =
            Pattern.compile(
                    "\\{\"pid\": ?(\\d{1,9}), ?\"role\": ?\"([^\"]*)\", ?\"timestamp\": ?\"([^\"]*)\", ?\"level\": ?\"(\\w+)\", ?\"message\": ?"
                            + STRING);
    private static final Pattern DOCKER = Pattern.compile("\\{\"log\": ?" + STRING);
    private static final Pattern SYSLOG =
            Pattern.compile(" (\\S+ (?:redis|valkey|sentinel)[\\w-]*)\\[(\\d{1,9})\\]: (.*)");
    private static final Pattern ESCAPE = Pattern.compile("\\\\(u\\p{XDigit}{4}|.)");

    private LogLineFormats() {}

    static @Nullable LoggedLine parse(String line) {
        if (!line.startsWith("{\"log\":")) return parseUnwrapped(line);
        Matcher docker = DOCKER.matcher(line);
        return docker.lookingAt() ? parseUnwrapped(unescape(docker.group(1))) : null;
    }

    private static @Nullable LoggedLine parseUnwrapped(String line) {
        for (int colon = line.indexOf(':', 1); colon > 0; colon = line.indexOf(':', colon + 1)) {
            LoggedLine parsed = parseAt(line, colon);
            if (parsed != null) return parsed;
        }
        if (line.contains(" message=\"")) return parseStructured(line, LOGFMT, false);
        if (line.contains("\"message\":")) return parseStructured(line, JSON, true);
        Matcher old = line.contains("] ") ? OLD_START.matcher(line) : null;
        if (old != null && old.find()) {
            String prefix = line.substring(0, old.start());
            return parseRest(
                    prefix, Long.parseLong(old.group(1)), LoggedLine.UNKNOWN_ROLE, line, old.end());
        }
        return line.contains("]: ") ? parseSyslog(line) : null;
    }

    /// Parses a line in which this colon may follow the process ID.
    private static @Nullable LoggedLine parseAt(String line, int colon) {
        int start = colon;
        while (start > 0 && colon - start < MAX_PID_DIGITS && isDigit(line.charAt(start - 1)))
            start--;
        if (start == colon || colon + 3 >= line.length()) return null;
        char role = Character.toUpperCase(line.charAt(colon + 1));
        boolean isHandler = line.startsWith(SIGNAL_HANDLER, colon);
        if (!isHandler && (ROLES.indexOf(role) < 0 || !isBlank(line.charAt(colon + 2))))
            return null;
        String prefix = line.substring(0, start);
        long pid = Long.parseLong(line, start, colon, 10);
        if (isHandler) return parseHandler(prefix, pid, line, colon + SIGNAL_HANDLER.length());
        return parseRest(prefix, pid, role, line, colon + 2);
    }

    /// Parses the time, the level and the text, which begin at `start`.
    private static @Nullable LoggedLine parseRest(
            String prefix, long pid, char role, String line, int start) {
        var time = new TimestampScanner(line, start);
        if (!time.scan()) return null;
        int sign = time.position();
        while (sign < line.length() && isBlank(line.charAt(sign))) sign++;
        // Markdown takes the sign of a notice for emphasis, or escapes it.
        if (line.startsWith("\\", sign)) sign++;
        int level = sign < line.length() ? LEVELS.indexOf(line.charAt(sign)) : -1;
        return new LoggedLine(
                prefix,
                pid,
                role,
                time.millis(),
                time.clock(),
                switch (level) {
                    case 0 -> Log.Level.DEBUG;
                    case 1 -> Log.Level.VERBOSE;
                    case 3 -> Log.Level.WARNING;
                    default -> Log.Level.NOTICE;
                },
                line.substring(level < 0 ? sign : sign + 1).strip());
    }

    private static @Nullable LoggedLine parseHandler(
            String prefix, long pid, String line, int start) {
        Matcher rest = HANDLER_REST.matcher(line).region(start, line.length());
        if (!rest.lookingAt()) return null;
        return new LoggedLine(
                prefix,
                pid,
                LoggedLine.UNKNOWN_ROLE,
                1000 * Long.parseLong(rest.group(1)),
                Clock.UTC_SECONDS,
                Log.Level.WARNING,
                rest.group(2).strip());
    }

    private static @Nullable LoggedLine parseStructured(
            String line, Pattern format, boolean isEscaped) {
        Matcher fields = format.matcher(line);
        if (!fields.find()) return null;
        var time = new TimestampScanner(fields.group(3), 0);
        if (!time.scan()) return null;
        return new LoggedLine(
                line.substring(0, fields.start()),
                Long.parseLong(fields.group(1)),
                switch (fields.group(2).toLowerCase(Locale.ROOT)) {
                    case "primary", "master" -> 'M';
                    case "replica" -> 'S';
                    case "sentinel" -> 'X';
                    default -> 'C';
                },
                time.millis(),
                time.clock(),
                switch (fields.group(4)) {
                    case "debug" -> Log.Level.DEBUG;
                    case "verbose" -> Log.Level.VERBOSE;
                    case "warning" -> Log.Level.WARNING;
                    default -> Log.Level.NOTICE;
                },
                isEscaped ? unescape(fields.group(5)) : fields.group(5));
    }

    private static @Nullable LoggedLine parseSyslog(String line) {
        var time = new TimestampScanner(line, 0);
        if (!time.scan()) return null;
        Matcher rest = SYSLOG.matcher(line).region(time.position(), line.length());
        if (!rest.lookingAt()) return null;
        String text = rest.group(3).strip();
        return new LoggedLine(
                rest.group(1),
                Long.parseLong(rest.group(2)),
                rest.group(1).endsWith("sentinel") ? 'X' : LoggedLine.UNKNOWN_ROLE,
                time.millis(),
                time.clock(),
                Log.Level.NOTICE,
                text);
    }

    /// Decodes the content of a JSON string. An escaped control character becomes a space.
    private static String unescape(String json) {
        if (json.indexOf('\\') < 0) return json;
        return ESCAPE.matcher(json)
                .replaceAll(escape -> {
                    String code = escape.group(1);
                    char value =
                            code.length() > 1
                                    ? (char) Integer.parseInt(code.substring(1), 16)
                                    : Character.isLetter(code.charAt(0)) ? ' ' : code.charAt(0);
                    return Matcher.quoteReplacement(String.valueOf(value));
                })
                .strip();
    }

    private static boolean isDigit(char c) {
        return c >= '0' && c <= '9';
    }

    private static boolean isBlank(char c) {
        return c == ' ' || c == '\t';
    }
}
