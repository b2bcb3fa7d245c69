package hearsay.simulations.simulator.run.syntax;

import hearsay.simulations.faults.fault.Quantities;
import hearsay.simulations.faults.syntax.ScenarioSection;
import hearsay.simulations.simulator.load.workload.ConnectionOptions;
import hearsay.simulations.simulator.load.workload.RetryOptions;
import java.time.Duration;
import java.util.Optional;

/// Parses and formats the `retry` section of a workload.
///
/// ```
/// retry { attempts = 3, backoff = 0s, max-backoff = 1m, jitter = 50%, reconnect = no }
/// ```
final class RetryReader {

    private RetryReader() {}

    /// An application that only names its library calls it once for each request.
    static boolean applies(ScenarioSection workload) {
        return workload.has("retry") || LibraryReader.isImitation(workload.section("connection"));
    }

    static Optional<RetryOptions> read(ScenarioSection workload, ConnectionOptions connection) {
        ScenarioSection section = workload.section("retry");
        if (!applies(workload)) return Optional.empty();
        int attempts = section.integer("attempts", workload.has("retry") ? 3 : 1);
        var backoff = section.duration("backoff", Duration.ZERO);
        var maxBackoff = section.duration("max-backoff", Duration.ofMinutes(1));
        double jitter = section.fraction("jitter", 0.5);
        boolean reconnect = section.flag("reconnect", !connection.isShared());
        section.close();
        if (!reconnect && !connection.isShared())
            section.errors()
                    .add(
                            section.originOf("reconnect"),
                            "only a shared connection can be kept after a timeout; expected reconnect = yes or connection.mode = shared");
        return section.build(
                () -> new RetryOptions(attempts, backoff, maxBackoff, jitter, reconnect));
    }

    /// Returns the section with a leading comma.
    static String format(RetryOptions retry) {
        return ", retry { attempts = %s, backoff = %s, max-backoff = %s, jitter = %s, reconnect = %s }"
                .formatted(
                        retry.attempts(),
                        Quantities.of(retry.backoff()),
                        Quantities.of(retry.maxBackoff()),
                        retry.jitter(),
                        retry.reconnect() ? "yes" : "no");
    }
}
