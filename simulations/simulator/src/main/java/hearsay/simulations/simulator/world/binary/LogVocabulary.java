package hearsay.simulations.simulator.world.binary;

import hearsay.simulations.faults.syntax.ScenarioSection;
import hearsay.simulations.observer.eventlog.EventNames;
import hearsay.simulations.observer.serverlog.ClusterLogParser;
import hearsay.simulations.observer.serverlog.SentinelLine;
import hearsay.simulations.observer.serverlog.SentinelLogParser;
import hearsay.simulations.observer.serverlog.ServerEvent;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Pattern;

/// The events for which an executable has a log line that the parsers recognize.
///
/// Most events, such as a refused vote, change no state that [LogAudit] could see. But the format
/// string of each line is in the executable. It is filled with sample values and given to the
/// parsers of the log, so there is no second list of wordings.
public final class LogVocabulary {

    private static final String SAMPLE_ID = "a".repeat(40);

    /// The values of `%s` on which some parser depends.
    private static final List<String> SAMPLE_TEXTS = List.of("replica", "ok", "fail", SAMPLE_ID);

    private static final Pattern NUMBER = Pattern.compile("%[lzj]*[dui]");
    private static final Pattern MESSAGE =
            Pattern.compile("[+-][a-z-]+|(?=.* [a-z]{2})(?:[A-Z%*]|config).*");
    private static final int MAX_FORMAT_LENGTH = 250;

    /// The events that are derived from a Sentinel's, with the latter.
    private static final Map<String, String> MILESTONES =
            Map.of(
                    "sentinel-elected", "+elected-leader",
                    "sentinel-orders-promotion", "+failover-state-wait-promotion",
                    "sentinel-sees-promotion", "+promoted-slave",
                    "sentinel-switches", "+switch-master",
                    "sentinel-gives-up", "-failover-abort-not-elected");

    private static final Map<Path, LogVocabulary> BY_PROGRAM =
            new ConcurrentHashMap<>(); // never iterated

    /// The distinct readings of each event's formats, such as the reasons for refusing a vote.
    private final SortedMap<String, Set<String>> variants = new TreeMap<>();

    private LogVocabulary() {}

    /// @throws ServerException if the executable cannot be read
    public static LogVocabulary of(ServerProgram program) {
        return BY_PROGRAM.computeIfAbsent(program.path(), LogVocabulary::read);
    }

    /// Returns whether an event of the steps is read from a line that a program lacks.
    public static boolean lacks(ServerProgram program, String event) {
        String source = sourceOf(event);
        boolean isLogged = SentinelLine.isEvent(source) || EventNames.isClusterEvent(source);
        return isLogged && !of(program).variants.containsKey(source);
    }

    /// Returns the events of which the baseline has a line that is reworded or removed here.
    public SortedSet<String> lostSince(LogVocabulary baseline) {
        SortedSet<String> lost = new TreeSet<>();
        baseline.variants.forEach((event, before) -> {
            if (!variants.getOrDefault(event, Set.of()).containsAll(before)) lost.add(event);
        });
        return lost;
    }

    /// Returns the name under which [#eventOf] reports an event of the steps.
    public static String sourceOf(String event) {
        return MILESTONES.getOrDefault(event, event);
    }

    /// Names what the simulator reads from a log message; empty if it reads nothing.
    public static Optional<String> eventOf(String message) {
        if (SentinelLine.isEvent(message)) return SentinelLine.read(message, SentinelLine::type);
        ServerEvent event = ServerEvent.parse(message);
        if (event != ServerEvent.OTHER) return Optional.of(ScenarioSection.keyword(event));
        return ClusterLogParser.parse(message)
                .map(EventNames::of)
                .or(() -> ClusterLogParser.findReplacedPeer(message).map(_ -> "replaced-peer"))
                .or(() -> ServerEvent.masterOf(message).map(_ -> "master-address"))
                .or(() -> SentinelLogParser.contextOf(message));
    }

    private static LogVocabulary read(Path program) {
        var vocabulary = new LogVocabulary();
        var text = new StringBuilder();
        var chunk = new byte[BusProtection.CHUNK_BYTES];
        try (InputStream in = Files.newInputStream(program)) {
            for (int length = in.read(chunk); length >= 0; length = in.read(chunk))
                for (int i = 0; i < length; i++) {
                    if (chunk[i] >= ' ') text.append((char) chunk[i]);
                    else if (!text.isEmpty()) {
                        if (chunk[i] == 0 && mayBeFormat(text)) vocabulary.add(text.toString());
                        text.setLength(0);
                    }
                }
        } catch (IOException e) {
            throw new ServerException(program + " could not be read: " + e);
        }
        return vocabulary;
    }

    private static boolean mayBeFormat(CharSequence text) {
        return text.length() >= "+set".length()
                && text.length() <= MAX_FORMAT_LENGTH
                && MESSAGE.matcher(text).matches();
    }

    private void add(String format) {
        String filled =
                NUMBER.matcher(format.replace("%.40s", SAMPLE_ID).replace("(%s)", "()"))
                        .replaceAll("1");
        for (String sample :
                SAMPLE_TEXTS.stream().map(text -> filled.replace("%s", text)).distinct().toList()) {
            Optional<String> event = eventOf(sample);
            if (event.isPresent())
                variants.computeIfAbsent(event.get(), _ -> new HashSet<>())
                        .add(ClusterLogParser.parse(sample).map(Object::toString).orElse(""));
        }
    }
}
