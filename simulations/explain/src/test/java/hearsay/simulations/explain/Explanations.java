package hearsay.simulations.explain;

import static java.nio.charset.StandardCharsets.UTF_8;

import hearsay.simulations.explain.read.LogCollector;
import hearsay.simulations.explain.read.Logs;
import hearsay.simulations.explain.read.Timeouts;
import hearsay.simulations.explain.report.Explanation;
import java.io.ByteArrayInputStream;
import java.util.List;
import java.util.Map;

/// Explains logs that are in memory.
final class Explanations {

    private Explanations() {}

    static Logs read(Map<String, List<String>> files) {
        var collector = new LogCollector(List.copyOf(files.keySet()), _ -> true, _ -> {});
        files.forEach((name, lines) ->
                collector.read(
                        name, new ByteArrayInputStream(String.join("\n", lines).getBytes(UTF_8))));
        return collector.finish();
    }

    static Explanation of(Map<String, List<String>> files, Timeouts timeouts) {
        return Explanation.of(read(files), timeouts);
    }
}
