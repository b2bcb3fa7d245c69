package hearsay.simulations.simulator.output.page;

import hearsay.simulations.console.JsonObject;
import hearsay.simulations.faults.fault.MessageType;
import hearsay.simulations.faults.syntax.ScenarioSection;
import hearsay.simulations.observer.eventlog.ScenarioClock;
import hearsay.simulations.observer.eventlog.WorldEvent;
import hearsay.simulations.observer.protocol.Occurrence;
import hearsay.simulations.observer.traffic.RecordedMessage;
import hearsay.simulations.simulator.run.RunResult;
import hearsay.simulations.simulator.run.step.StepFormatter;
import hearsay.simulations.simulator.run.step.StepReport;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import java.util.zip.GZIPOutputStream;

/// Page data for the steps of a run and their sequence diagram.
public final class StepsData {
    private static final List<String> PROCESS_EVENTS =
            List.of(
                    WorldEvent.CRASH,
                    WorldEvent.POWER_CUT,
                    WorldEvent.START,
                    WorldEvent.PAUSE,
                    WorldEvent.RESUME);

    private static final int MAX_NEWS = 40;

    private StepsData() {}

    /// Returns the data as gzip in Base64, for a page with hundreds of diagrams.
    public static String packed(RunResult run) {
        var bytes = new ByteArrayOutputStream();
        try (var gzip = new GZIPOutputStream(bytes)) {
            gzip.write(of(run).toString().getBytes(StandardCharsets.UTF_8));
        } catch (IOException impossible) {
            throw new UncheckedIOException(impossible);
        }
        return Base64.getEncoder().encodeToString(bytes.toByteArray());
    }

    public static JsonObject of(RunResult run) {
        List<Occurrence> trace =
                Stream.of(run.steps().trace().stream(), processEvents(run), news(run))
                        .flatMap(part -> part)
                        .sorted(Comparator.comparingLong(Occurrence::nanos))
                        .toList();
        return new JsonObject()
                .put(
                        "nodes",
                        trace.stream()
                                .flatMap(each -> Stream.of(each.node(), each.receiver()))
                                .filter(port -> port > 0)
                                .distinct()
                                .sorted()
                                .toList())
                .put("results", results(run))
                .put("trace", trace.stream().map(each -> of(each, run.clock())).toList());
    }

    /// Returns what was done to processes during the steps, so that a silent node has a lane too.
    private static Stream<Occurrence> processEvents(RunResult run) {
        long endNanos = endOf(run);
        return run.eventLog().entries().stream()
                .filter(entry ->
                        entry.nanos() <= endNanos
                                && PROCESS_EVENTS.contains(entry.type())
                                && entry.source().matches("\\d{1,5}"))
                .map(entry ->
                        new Occurrence(
                                entry.nanos(),
                                entry.type(),
                                Integer.parseInt(entry.source()),
                                0,
                                Map.of()));
    }

    /// Returns the last heartbeats with news that no step has matched. Steps see heartbeats as
    /// routine.
    private static Stream<Occurrence> news(RunResult run) {
        List<Occurrence> trace = run.steps().trace();
        long endNanos = endOf(run);
        List<Occurrence> news =
                run.traffic().notable().stream()
                        .filter(message -> message.sentNanos() <= endNanos)
                        .flatMap(message -> toHeartbeat(message).stream())
                        .filter(beat ->
                                trace.stream()
                                        .noneMatch(other ->
                                                other.nanos() == beat.nanos()
                                                        && other.node() == beat.node()
                                                        && other.receiver() == beat.receiver()))
                        .toList();
        return news.stream().skip(Math.max(0, news.size() - MAX_NEWS));
    }

    private static Optional<Occurrence> toHeartbeat(RecordedMessage message) {
        String[] parts = message.content().text().split(": ", 2);
        return MessageType.find(parts[0])
                .filter(type -> type.isRoutine() && parts.length == 2)
                .map(type ->
                        new Occurrence(
                                message.sentNanos(),
                                type.keyword(),
                                Integer.parseInt(message.from()),
                                Integer.parseInt(message.to()),
                                Map.of("news", parts[1])));
    }

    private static long endOf(RunResult run) {
        return run.steps().results().stream().mapToLong(StepReport.Result::nanos).max().orElse(0);
    }

    public static List<JsonObject> results(RunResult run) {
        return run.steps().results().stream()
                .map(result ->
                        new JsonObject()
                                .put("line", result.step().line())
                                .put("text", StepFormatter.summary(result.step()))
                                .put("status", ScenarioSection.keyword(result.status()))
                                .put("isAction", result.step().pattern().isEmpty())
                                .put("t", PageData.time(run.clock(), result.nanos()))
                                .put("detail", result.detail()))
                .toList();
    }

    private static JsonObject of(Occurrence occurrence, ScenarioClock clock) {
        return new JsonObject()
                .put("t", PageData.time(clock, occurrence.nanos()))
                .put("name", occurrence.label())
                .put("isFault", PROCESS_EVENTS.contains(occurrence.name()))
                .put("from", occurrence.node())
                .put("to", occurrence.receiver())
                .put("fields", occurrence.fields());
    }
}
