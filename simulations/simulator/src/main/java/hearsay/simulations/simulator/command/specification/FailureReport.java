package hearsay.simulations.simulator.command.specification;

import hearsay.simulations.console.JsonObject;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// The evidence that every output shows below the reason for a failure.
///
/// @param line that of the failed step; empty if no step has failed
record FailureReport(String file, Optional<Integer> line, List<String> excerpt, List<Path> logs) {

    /// Saves the logs of a run. A full disk costs the logs, but not the result.
    static FailureReport save(
            ProtocolTest test, ServerColumn server, RunEvidence evidence, LogDirectory directory) {
        List<String> excerpt = new ArrayList<>(evidence.describe());
        List<Path> logs = List.of();
        try {
            logs = directory.save(test.scenario().name() + "-" + server.label(), evidence);
        } catch (IOException e) {
            excerpt.add("The logs could not be written: " + e);
        }
        return new FailureReport(test.file(), evidence.failedLine(), excerpt, logs);
    }

    String toText() {
        List<String> lines = new ArrayList<>(excerpt);
        lines.add("test: " + file + line.map(number -> ":" + number).orElse(""));
        logs.forEach(log -> lines.add("log: " + log));
        return String.join("\n", lines);
    }

    JsonObject toJson() {
        return new JsonObject()
                .put("file", file)
                .put("line", line.orElse(null))
                .put("logs", logs.stream().map(Path::toString).toList())
                .put("text", toText());
    }
}
