package hearsay.simulations.explain.read;

import hearsay.simulations.observer.serverlog.LoggedLine;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.time.format.DateTimeParseException;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// A log line from a record of a CSV or JSON export.
///
/// @param number the record's line in the file
/// @param source the node that its fields name; empty if they name none
/// @param millis the server's own timestamp, or else the record's; [#NO_TIME] if it has neither
/// @param bareText the message as exported if it lacks a server's header, and otherwise empty
record ExportedLine(long number, String source, long millis, String text, String bareText) {
    static final long NO_TIME = Long.MIN_VALUE;

    private static final Pattern MESSAGE =
            key("message|msg|log|line|content|textpayload|body|raw|logentry|logmessage");
    private static final Pattern TIME =
            key("timestamp|time|date|ts|realtimetimestamp|timegenerated");
    private static final Pattern PID = key("pid");
    private static final Pattern POD = key("pod(\\.?name)?");
    private static final Pattern CONTAINER = key("container(\\.?name)?");

    /// Without a pod, all of these that a record has name its node together.
    private static final List<Pattern> PLACES =
            List.of(
                    key("logstream(name)?"),
                    key("host(\\.?name)?|instance|node(name)?|computer|server"),
                    CONTAINER,
                    key("systemdunit|unit|service|filename|file\\.path|source"));

    /// Matches the value of an unnamed column that may name a node: no time, number or level.
    private static final Pattern NAME =
            Pattern.compile(
                    "(?i)(?!(debug|verbose|info|notice|warn(ing)?|error|unknown|stdout|stderr)$)([a-z][\\w./-]{0,80}|\\d+(\\.\\d+){3})");

    private static final DateTimeFormatter SERVER_TIME =
            DateTimeFormatter.ofPattern("dd MMM yyyy HH:mm:ss.SSS", Locale.ENGLISH)
                    .withZone(ZoneOffset.UTC);

    /// Keys are compared in lower case, by their last parts, and without `@`, `_` and blanks.
    private static Pattern key(String names) {
        return Pattern.compile("(.*\\.)?(" + names + ")");
    }

    static String normalize(String key) {
        return key.toLowerCase(Locale.ROOT).replaceAll("[^a-z0-9.]", "");
    }

    static boolean isMessageKey(String key) {
        return MESSAGE.matcher(normalize(key)).matches();
    }

    /// Returns the lines of a record's message.
    ///
    /// @param fields by normalized key; the key of an unnamed column is its number
    static List<ExportedLine> of(long number, Map<String, String> fields) {
        Optional<String> message =
                fields.values().stream()
                        .filter(value -> LoggedLine.parse(value).isPresent())
                        .findFirst()
                        .or(() -> find(fields, MESSAGE));
        String source = sourceOf(fields);
        return message.stream()
                .flatMap(String::lines)
                .map(LineReader::clean)
                .map(text -> {
                    Optional<LoggedLine> line = LoggedLine.parse(text);
                    if (line.isEmpty())
                        return new ExportedLine(
                                        number,
                                        source,
                                        find(fields, TIME)
                                                .map(ExportedLine::parseTime)
                                                .orElse(NO_TIME),
                                        text,
                                        text)
                                .withHeader(find(fields, PID));
                    boolean isUnnamedSentinel =
                            line.get().role() == 'X'
                                    && !source.isEmpty()
                                    && !source.contains("sentinel");
                    return new ExportedLine(
                            number,
                            isUnnamedSentinel ? source + "/sentinel" : source,
                            line.get().clock() == LoggedLine.Clock.UTC_SECONDS
                                    ? NO_TIME
                                    : line.get().millis(),
                            text,
                            "");
                })
                .toList();
    }

    /// Gives a message the header that syslog or a collector has taken off.
    private ExportedLine withHeader(Optional<String> pid) {
        if (millis == NO_TIME) return this;
        return new ExportedLine(
                number,
                source,
                millis,
                "[%s] %s * %s"
                        .formatted(
                                pid.filter(digits -> digits.matches("\\d{1,9}")).orElse("1"),
                                SERVER_TIME.format(Instant.ofEpochMilli(millis)),
                                text),
                text);
    }

    private static String sourceOf(Map<String, String> fields) {
        Optional<String> pod = find(fields, POD);
        Stream<String> parts =
                pod.isPresent()
                        ? Stream.concat(
                                pod.stream(),
                                find(fields, CONTAINER)
                                        .filter(name -> name.contains("sentinel"))
                                        .stream())
                        : Stream.concat(
                                PLACES.stream().flatMap(place -> find(fields, place).stream()),
                                fields.entrySet().stream()
                                        .filter(field -> field.getKey().matches("\\d+"))
                                        .map(Map.Entry::getValue)
                                        .filter(NAME.asMatchPredicate()));
        // Datadog quotes its values twice.
        return Printable.of(
                parts.map(part -> part.replace("\"", ""))
                        .filter(part -> !part.matches("std(out|err)"))
                        .distinct()
                        .collect(Collectors.joining("/")));
    }

    private static Optional<String> find(Map<String, String> fields, Pattern key) {
        return fields.entrySet().stream()
                .filter(field ->
                        key.matcher(field.getKey()).matches() && !field.getValue().isBlank())
                .map(Map.Entry::getValue)
                .findFirst();
    }

    /// Parses ISO 8601, or the seconds since 1970 with any number of further digits.
    private static long parseTime(String text) {
        if (text.matches("\\d{10}\\.?\\d*"))
            return Long.parseLong((text.replace(".", "") + "000").substring(0, 13));
        String iso = text.strip().replace(' ', 'T');
        try {
            return OffsetDateTime.parse(iso.matches(".*T[\\d:.]*") ? iso + "Z" : iso)
                    .toInstant()
                    .toEpochMilli();
        } catch (DateTimeParseException | ArithmeticException _) {
            return NO_TIME;
        }
    }
}
