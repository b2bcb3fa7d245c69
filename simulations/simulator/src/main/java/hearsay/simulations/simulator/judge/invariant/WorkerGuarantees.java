package hearsay.simulations.simulator.judge.invariant;

import hearsay.client.demonstration.Breach;
import hearsay.client.demonstration.Entry;
import hearsay.client.demonstration.Promise;
import hearsay.simulations.observer.eventlog.EventLogEntry;
import hearsay.simulations.simulator.judge.history.History;
import hearsay.simulations.simulator.judge.metric.Metric;
import hearsay.simulations.simulator.judge.metric.MetricId;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;

/// Checks the guarantees declared by the code that workers run. A violation with a cause that the
/// guarantee excludes, such as a failover, appears only in the summary.
final class WorkerGuarantees extends InvariantCheck {

    static final Invariant INVARIANT =
            new Invariant(
                    "kept-promises",
                    "The guarantees that worker code declares hold across all workers.");

    private final CauseFinder causeFinder = new CauseFinder();

    WorkerGuarantees() {
        super(INVARIANT, EventKind.EVENT_LOG);
    }

    @Override
    void onLogEntry(EventLogEntry entry) {
        causeFinder.onLogEntry(entry);
    }

    @Override
    void onEnd(History history, Incidents incidents) {
        var entries = history.workerRecords().entries();
        Map<String, Integer> counts = new TreeMap<>();
        for (var entry : entries) counts.merge(entry.what(), 1, Integer::sum);
        counts.forEach((name, count) -> addMetric(MetricId.workerEvents(name).of(count)));
        // Two guarantees may share a metric.
        Map<String, Long> metrics = new TreeMap<>();
        for (var guarantee : history.workerRecords().guarantees()) {
            metrics.putAll(guarantee.metrics(entries));
            if (guarantee.isInvariant()) checkGuarantee(guarantee, entries);
        }
        metrics.forEach((name, count) -> addMetric(Metric.count(name, count)));
    }

    private void checkGuarantee(Promise guarantee, List<Entry> entries) {
        examined(entries.size());
        for (var violation : guarantee.breaches(entries)) {
            if (causeFinder.findCause(violation, guarantee.exceptions()).isPresent()) continue;
            String reason =
                    causeFinder
                            .findCause(violation)
                            .map(cause -> ": " + cause)
                            .orElse(", and no fault explains it");
            reportViolation(
                    violation.fromNanos(), subject(violation), describe(violation) + reason + ".");
        }
    }

    private static String subject(Breach violation) {
        return "worker " + violation.involved().getLast().worker();
    }

    private String describe(Breach violation) {
        var text = new StringBuilder(violation.what());
        if (violation.nanos() > 0)
            text.append(String.format(Locale.ROOT, " for %.3f s", violation.nanos() / 1e9));
        text.append(" (");
        for (int i = 0; i < violation.involved().size(); i++) {
            var entry = violation.involved().get(i);
            if (i > 0) text.append(", ");
            text.append("worker ").append(entry.worker()).append(' ').append(entry.what());
            text.append(' ').append(entry.of());
            if (entry.number() != 0) text.append(' ').append(entry.number());
            text.append(" since ").append(clock().format(entry.fromNanos())).append(" s");
        }
        return text.append(')').toString();
    }
}
