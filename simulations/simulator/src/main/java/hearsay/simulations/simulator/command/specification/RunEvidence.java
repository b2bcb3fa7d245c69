package hearsay.simulations.simulator.command.specification;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import hearsay.node.port.Log;
import hearsay.simulations.observer.eventlog.EventLog;
import hearsay.simulations.observer.eventlog.EventLogEntry;
import hearsay.simulations.observer.eventlog.EventLogFormatter;
import hearsay.simulations.observer.eventlog.EventNames;
import hearsay.simulations.observer.protocol.ProtocolEvents;
import hearsay.simulations.simulator.run.RunResult;
import hearsay.simulations.simulator.run.step.StepFormatter;
import hearsay.simulations.simulator.run.step.StepReport;
import hearsay.simulations.simulator.world.binary.CrashReport;
import hearsay.simulations.simulator.world.binary.ServerException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/// The records of a run that help to debug its failure.
record RunEvidence(EventLog log, StepReport steps) {

    private static final int MAX_STEPS = 8;
    private static final int MAX_WARNINGS_PER_NODE = 3;
    private static final int MAX_LINE_LENGTH = 240;

    static RunEvidence of(RunResult run) {
        return new RunEvidence(run.eventLog(), run.steps());
    }

    static RunEvidence of(ServerException problem) {
        return new RunEvidence(
                problem.eventLog().orElseGet(() -> new EventLog(() -> 0)), StepReport.NONE);
    }

    Optional<Integer> failedLine() {
        return steps.failure().map(failure -> failure.step().line());
    }

    /// Returns the stack traces, the last steps and the last warnings, each under a heading.
    List<String> describe() {
        List<String> lines = new ArrayList<>();
        Set<List<String>> shownTraces = new HashSet<>(); // never iterated
        log.serverLogs()
                .forEach((node, text) -> {
                    List<String> trace = CrashReport.stackTraceIn(text.toString());
                    if (shownTraces.add(trace))
                        addSection(lines, "Stack trace of " + node + ":", trace);
                });
        addSection(lines, "The last steps that passed:", lastSteps());
        addSection(lines, "The servers' last warnings:", lastWarnings());
        return lines;
    }

    /// Writes the log of each real server and the event log, and returns the files.
    List<Path> writeLogs(Path directory) throws IOException {
        List<Path> files = new ArrayList<>();
        for (var server : log.serverLogs().entrySet())
            files.add(
                    Files.writeString(
                            directory.resolve(server.getKey() + ".log"),
                            server.getValue(),
                            ISO_8859_1));
        String events = new EventLogFormatter(log).of(log.entries());
        files.add(Files.writeString(directory.resolve("events.txt"), events));
        return files;
    }

    private List<String> lastSteps() {
        return steps.results().reversed().stream()
                .filter(result -> result.status() == StepReport.Status.PASSED)
                .limit(MAX_STEPS)
                .map(result ->
                        format(
                                result.nanos(),
                                "line " + result.step().line(),
                                StepFormatter.summary(result.step())))
                .toList()
                .reversed();
    }

    /// The run goes on after a failed step, to heal its faults. Warnings from then explain nothing.
    private List<String> lastWarnings() {
        long endNanos = steps.failure().map(StepReport.Result::nanos).orElse(Long.MAX_VALUE);
        Map<String, Set<String>> shownByNode = new HashMap<>(); // never iterated
        Map<String, List<EventLogEntry>> byText = new LinkedHashMap<>();
        for (EventLogEntry entry : log.entries().reversed()) {
            // Servers log a refused vote as a warning, but the event log does not.
            boolean isWarning =
                    entry.level() == Log.Level.WARNING || entry.is(EventNames.REFUSES_VOTE);
            if (!isWarning || log.clock().nanos(entry.nanos()) < 0 || entry.nanos() > endNanos)
                continue;
            String text = ProtocolEvents.serverLineOf(entry).orElse("");
            Set<String> shown = shownByNode.computeIfAbsent(entry.source(), _ -> new HashSet<>());
            if (!text.isEmpty() && shown.size() < MAX_WARNINGS_PER_NODE && shown.add(text))
                byText.computeIfAbsent(text, _ -> new ArrayList<>()).add(entry);
        }
        List<String> lines = new ArrayList<>();
        byText.forEach((text, entries) -> {
            List<String> nodes = entries.stream().map(EventLogEntry::source).sorted().toList();
            lines.add(
                    format(
                            entries.getFirst().nanos(),
                            String.join(", ", nodes),
                            log.names().replaceIds(text)));
        });
        return lines.reversed();
    }

    private String format(long nanos, String source, String text) {
        return String.format(Locale.ROOT, "%6s s  %s: %s", log.clock().format(nanos), source, text);
    }

    private static void addSection(List<String> lines, String heading, List<String> content) {
        if (!content.isEmpty()) lines.add(heading);
        for (String line : content) {
            String shown =
                    line.length() > MAX_LINE_LENGTH
                            ? line.substring(0, MAX_LINE_LENGTH) + "…"
                            : line;
            lines.add("  " + shown.replaceAll("\\p{Cc}", "?"));
        }
    }
}
