package hearsay.simulations.simulator.judge.trace;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import hearsay.simulations.observer.eventlog.DeliveredMessage;
import hearsay.simulations.observer.eventlog.EventLog;
import hearsay.simulations.observer.eventlog.EventLogEntry;
import hearsay.simulations.observer.eventlog.EventLogFormatter;
import hearsay.simulations.observer.eventlog.Excerpt;
import hearsay.simulations.observer.traffic.Traffic;
import java.io.BufferedWriter;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Predicate;

/// Writes a run's event log to a directory, in several formats.
///
/// | file          | contents |
/// |---------------|------------|
/// | `events.txt`  | one event per line, see [EventLogFormatter] |
/// | `events.jsonl`| machine-readable, see [JsonLinesWriter] |
/// | `shiviz.log`  | for https://bestchai.bitbucket.io/shiviz, see [ShivizWriter] |
/// | `trace.json`  | for https://ui.perfetto.dev, see [TraceWriter] |
/// | `7000.log`    | the log of each real server |
public final class EventLogFiles {

    private EventLogFiles() {}

    /// @param directory created if it does not exist
    /// @param traffic if it was not seen, messages are inferred from the log
    /// @param failureTimes the times at which client operations failed
    /// @param untilNanos the time at which the run ended
    public static void write(
            Path directory,
            EventLog eventLog,
            Traffic traffic,
            long[] failureTimes,
            long untilNanos)
            throws IOException {
        Files.createDirectories(directory);
        for (var log : eventLog.serverLogs().entrySet())
            Files.writeString(directory.resolve(log.getKey() + ".log"), log.getValue(), ISO_8859_1);
        List<EventLogEntry> entries = eventLog.entries();
        List<DeliveredMessage> deliveries =
                traffic.orInferredFrom(eventLog).deliveredBetweenNodes();
        try (BufferedWriter file = Files.newBufferedWriter(directory.resolve("events.txt"))) {
            new EventLogFormatter(eventLog).write(entries, _ -> true, file);
        }
        try (BufferedWriter file = Files.newBufferedWriter(directory.resolve("events.jsonl"))) {
            new JsonLinesWriter(eventLog).write(entries, file);
        }
        try (BufferedWriter file = Files.newBufferedWriter(directory.resolve("shiviz.log"))) {
            Predicate<EventLogEntry> noise = Excerpt::isNoise;
            new ShivizWriter(eventLog)
                    .write(entries.stream().filter(noise.negate()).toList(), deliveries, file);
        }
        try (BufferedWriter file = Files.newBufferedWriter(directory.resolve("trace.json"))) {
            new TraceWriter(eventLog).write(entries, deliveries, failureTimes, untilNanos, file);
        }
    }
}
