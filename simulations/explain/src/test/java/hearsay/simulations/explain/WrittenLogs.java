package hearsay.simulations.explain;

import hearsay.simulations.explain.cause.Cause;
import hearsay.simulations.explain.cause.Finding;
import hearsay.simulations.explain.read.Timeouts;
import hearsay.simulations.explain.report.Explanation;
import hearsay.simulations.explain.report.ExplanationText;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Writes short logs, and explains them as those of 10.0.0.1, 10.0.0.2 and so on.
final class WrittenLogs {
    static final String BANNER = "oO0OoO0OoO0Oo Redis is starting oO0OoO0OoO0Oo";
    static final String CONNECTING = "Connecting to MASTER 10.0.0.1:6379";

    private WrittenLogs() {}

    static String start(int pid, int seconds) {
        return at(
                pid + ":M",
                seconds,
                BANNER,
                "Running mode=standalone, port=6379.",
                "Ready to accept connections tcp");
    }

    static String losesMaster(int seconds) {
        return at(
                "1:S",
                seconds,
                "Connection with master lost.",
                CONNECTING,
                "Error condition on socket for SYNC: Connection refused");
    }

    static String at(String writer, int seconds, String... messages) {
        String header = LogDamage.shift(writer + " 04 Mar 2026 10:00:00.000 * ", 1000L * seconds);
        return Stream.of(messages)
                .map(message -> header + message + "\n")
                .collect(Collectors.joining());
    }

    static Explanation explain(String... logs) {
        Map<String, List<String>> files = new TreeMap<>();
        for (String log : logs)
            files.put("10.0.0.%s.log".formatted(files.size() + 1), log.lines().toList());
        return Explanations.of(files, Timeouts.UNKNOWN);
    }

    static List<Cause> causesOf(Explanation answer) {
        return answer.incidents().stream()
                .flatMap(incident -> incident.findings().stream())
                .map(Finding::cause)
                .toList();
    }

    static String textOf(Explanation answer) {
        return ExplanationText.of(answer, true);
    }
}
