package hearsay.simulations.explain.read;

import static java.nio.charset.StandardCharsets.UTF_8;

import hearsay.simulations.observer.serverlog.SentinelLine;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/// Recognizes the messages of Redis, Valkey and their Sentinels, by the table in `messages.txt`.
final class MessageParser {

    private static final String CLUSTER = "cluster";

    /// The number of leading characters by which rows are looked up.
    private static final int KEY_LENGTH = 2;

    /// Matches the literal start of a pattern, which is compared before the pattern is tried.
    private static final Pattern LITERAL = Pattern.compile("(?:[^\\\\(\\[.*+?{|](?![*?{]))*");

    /// Matches the words that Valkey, and Redis before 5.0, have for "master" and "replica", unless
    /// they are part of a host's name.
    private static final Pattern SYNONYM =
            Pattern.compile(
                    "(?<![-.\\w])(?:primary|Primary|PRIMARY|slave|Slave|SLAVE(?:OF| OF)?)(?![-\\w]|[:.]\\w)");

    /// Valkey puts the name of a thread or a channel before some messages.
    private static final List<String> TAGS =
            List.of("Replica bio thread: ", "Dual channel replication: ", "<Dual Channel> ");

    private static final Pattern NUMBERED_ROUTINE =
            Pattern.compile("\\d+ changes in \\d+ seconds\\. Saving\\.*");

    private static final Pattern PEER_VOTE = Pattern.compile("(\\S+) voted for (\\S+) (\\d+)");

    /// @param pattern null if the literal is the whole pattern
    private record Row(String meaning, String literal, @Nullable Pattern pattern) {}

    private static final Map<Integer, List<Row>> ROWS = readTable();

    private MessageParser() {}

    /// Returns the meaning of a message; null if it is unknown.
    static @Nullable Message parse(String logged) {
        if (logged.length() < KEY_LENGTH) return Message.ROUTINE;
        if (SentinelLine.isEvent(logged)) return SentinelMessages.parse(logged);
        if (logged.contains("No space left on device") || logged.endsWith("Disk quota exceeded"))
            return Message.of(Signal.DISK_FULL);
        String text = toRedisWording(logged);
        if (text.length() < KEY_LENGTH) return null;
        if (RoutineMessages.contains(text)) return Message.ROUTINE;
        for (Row row : ROWS.getOrDefault(keyOf(text), List.of())) {
            if (!text.startsWith(row.literal())) continue;
            Matcher matcher = row.pattern() == null ? null : row.pattern().matcher(text);
            if (matcher != null && !matcher.lookingAt()) continue;

            if (row.meaning().equals(CLUSTER)) return ClusterMessages.parse(logged);
            var values = new ArrayList<String>();
            for (int i = 1; matcher != null && i <= matcher.groupCount(); i++)
                values.add(Objects.requireNonNullElse(matcher.group(i), ""));
            return new Message(Signal.valueOf(row.meaning()), List.copyOf(values));
        }
        return parseByEnd(text);
    }

    /// Parses the few messages that start with a number or an ID.
    private static @Nullable Message parseByEnd(String text) {
        if (NUMBERED_ROUTINE.matcher(text).matches()) return Message.ROUTINE;
        Matcher vote = PEER_VOTE.matcher(text);
        if (vote.matches())
            return Message.of(Signal.PEER_VOTE, vote.group(2), vote.group(3), vote.group(1));
        if (text.contains(" Failure loading rdb format") || text.contains(", disconnecting it: "))
            return Message.of(Signal.PROBLEM);
        if (!text.endsWith(" replicas are in sync when shutting down.")) return null;
        String[] words = text.split(" ", -1);
        return Message.of(Signal.SHUTDOWN_SYNC, words[0], words[2]);
    }

    private static String toRedisWording(String logged) {
        String text = logged;
        for (String tag : TAGS) if (text.startsWith(tag)) text = text.substring(tag.length());
        if (!text.contains("rimary")
                && !text.contains("PRIMARY")
                && !text.contains("lave")
                && !text.contains("SLAVE")) return text;
        return SYNONYM.matcher(text)
                .replaceAll(word ->
                        switch (word.group()) {
                            case "primary" -> "master";
                            case "Primary" -> "Master";
                            case "PRIMARY" -> "MASTER";
                            case "slave" -> "replica";
                            case "Slave" -> "Replica";
                            case "SLAVE" -> "REPLICA";
                            default -> "REPLICAOF";
                        });
    }

    static int keyOf(String text) {
        return text.charAt(0) << Character.SIZE | text.charAt(1);
    }

    private static Map<Integer, List<Row>> readTable() {
        var rows = new HashMap<Integer, List<Row>>();
        for (String line : linesOf("messages.txt")) {
            String[] columns = line.split(" +", 2);
            for (String regex : columns[1].split(" \\| ", -1)) {
                Row row = parseRow(columns[0], regex);
                rows.computeIfAbsent(keyOf(row.literal()), _ -> new ArrayList<>()).add(row);
            }
        }
        return rows;
    }

    /// Returns the lines of a table, without its comments.
    static List<String> linesOf(String resource) {
        try (InputStream in = MessageParser.class.getResourceAsStream(resource)) {
            return new String(Objects.requireNonNull(in).readAllBytes(), UTF_8)
                    .lines()
                    .filter(line -> !line.isEmpty() && !line.startsWith("#"))
                    .toList();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static Row parseRow(String meaning, String regex) {
        if (regex.startsWith("\\Q")) return new Row(meaning, regex.substring(2), null);
        String literal = LITERAL.matcher(regex).results().findFirst().orElseThrow().group();
        return new Row(meaning, literal, literal.equals(regex) ? null : Pattern.compile(regex));
    }
}
