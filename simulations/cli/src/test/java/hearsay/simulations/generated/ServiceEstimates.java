package hearsay.simulations.generated;

import static java.lang.Double.POSITIVE_INFINITY;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/// Estimates the metrics of the service more finely than the oracles, but without a safety margin.
/// The estimates can explain why an earlier pass was wrong, and raise no alarm.
final class ServiceEstimates {
    /// Each key gets a write about every 2 ms. No write waits behind another.
    private static final String DENSE_PROBE =
            "load = kind = sets, reads = 0, clients = 1, keys = 4, rate = 2000, timeout = 100ms, retry.attempts = 1, connection.mode = pooled, connection.library = hearsay";

    /// A younger request may merely be on its way when the scenario ends.
    private static final double IN_FLIGHT_SECONDS = 0.1;

    private ServiceEstimates() {}

    /// Makes only the estimates that these limits need.
    static Findings of(Run run, List<Rung> limits, Cli cli) {
        var findings = new Findings();
        Draft draft = run.draft();
        if (draft.mayEndEarly()) return findings;
        List<String> metrics = limits.stream().map(Rung::metric).toList();
        if (metrics.contains("outage"))
            addOutage(cli.record(draft.with(DENSE_PROBE), List.of()), findings);
        if (metrics.contains("needless failovers")
                && draft.has("managed")
                && !draft.has("failover")) addNeedless(run, cli, findings);
        // Unique writes show the losses that later writes to a register hide.
        if (draft.has("^workload.kind = registers")
                && metrics.stream().anyMatch(metric -> metric.startsWith("lost")))
            LossRecount.check(cli.record(draft.with("workload.kind = sets"), List.of()), findings);
        if (draft.has("^workload.until"))
            RequestRecount.check(cli.record(draft.without("^workload.until"), List.of()), findings);
        if (draft.has("^workload.(rate-changes|pipeline)")) return findings;
        if (metrics.stream().anyMatch(metric -> metric.matches("availability|latency.*"))) {
            Run punctual =
                    draft.hasIndependentArrivals()
                            ? run
                            : cli.record(draft.with("workload.arrivals = independent"), List.of());
            addLatencies(run, punctual, findings);
            addAvailability(punctual, findings);
        }
        return findings;
    }

    /// Adds the longest time from the sending of a write to the next success on its key.
    private static void addOutage(Run run, Findings findings) {
        String keys = run.draft().has("workload.kind = sets") ? "set-2:" : "set:";
        var byKey =
                run.requests().stream()
                        .filter(call -> call.key().startsWith(keys))
                        .sorted(Comparator.comparingDouble(Call::start))
                        .collect(Collectors.groupingBy(Call::key));
        double longest = 0;
        for (List<Call> writes : byKey.values()) {
            double nextSuccess = run.end();
            for (Call write : writes.reversed()) {
                if (write.isOk()) nextSuccess = Math.min(nextSuccess, write.end());
                longest = Math.max(longest, nextSuccess - write.start());
            }
        }
        findings.addEstimate(Range.atLeast("outage", 1000 * longest));
    }

    /// Repeats the scenario with a service that never gives up on a master that is still running.
    private static void addNeedless(Run run, Cli cli, Findings findings) {
        if (run.promotions().isEmpty()) return;
        double promoted = run.promotions().getFirst().time();
        if (run.events("crash|power-cut|ended|gave-up").stream()
                .anyMatch(exit -> exit.time() <= promoted)) return;
        Draft patient = run.draft().with("world.managed.down-after = 60s").with("lasts = 40s");
        Run repeated = cli.record(patient, List.of());
        if (repeated.requests().stream()
                .anyMatch(call ->
                        call.isOk()
                                && call.node().equals("7000")
                                && call.start() > promoted
                                && call.end() < repeated.end()))
            findings.addEstimate(Range.atLeast("needless failovers", 1));
    }

    /// A request that a full queue dropped has failed.
    private static void addAvailability(Run run, Findings findings) {
        long served =
                run.requests().stream()
                        .filter(call -> Double.isFinite(successTime(call, run)))
                        .count();
        long dropped = run.draft().has("^workload.queue") ? countUnsent(run) : 0;
        double percent = 100.0 * served / Math.max(1, run.requests().size() + dropped);
        findings.addEstimate(new Range("availability", percent, percent));
    }

    /// Returns when a request and its WAIT had succeeded; infinity if they failed, or if only the
    /// final healing released them.
    private static double successTime(Call request, Run run) {
        Call last = run.lastCallOf(request);
        double end = run.end();
        boolean wasHealed =
                last.end() > end
                        && request.start() < end - IN_FLIGHT_SECONDS
                        && run.events("fault|heal|start|resume").stream()
                                .anyMatch(event -> Math.abs(event.time() - end) < 0.001);
        return last.isServed() && !run.failedInWait(request) && !wasHealed
                ? last.end()
                : POSITIVE_INFINITY;
    }

    /// The history lacks due times, but clients that do not wait send the same requests when they
    /// are due.
    private static void addLatencies(Run run, Run punctual, Findings findings) {
        List<Double> millis = new ArrayList<>();
        Map<String, List<Call>> dueByClient = byClient(punctual);
        byClient(run)
                .forEach((client, calls) -> {
                    List<Call> due = dueByClient.getOrDefault(client, List.of());
                    for (int i = 0; i < calls.size(); i++) {
                        double start = (i < due.size() ? due : calls).get(i).start();
                        millis.add(1000 * (successTime(calls.get(i), run) - start));
                    }
                });
        for (long i = countUnsent(run); i > 0; i--) millis.add(POSITIVE_INFINITY);
        if (millis.isEmpty()) return;
        millis.sort(Comparator.naturalOrder());
        findings.addEstimate(Range.atLeast("latency median", millis.get(millis.size() / 2)));
        findings.addEstimate(Range.atLeast("latency p99", millis.get(millis.size() * 99 / 100)));
    }

    /// Compares the first workload's requests with its rate. The jitter explains a small
    /// difference.
    private static long countUnsent(Run run) {
        Draft draft = run.draft();
        double seconds =
                draft.seconds("workload.until", draft.lasts()) - draft.seconds("workload.from", 0);
        double due = number(run, "rate") * seconds;
        double missing = due - ownRequests(run).size();
        return missing > Math.sqrt(due) ? (long) missing : 0;
    }

    private static Map<String, List<Call>> byClient(Run run) {
        return ownRequests(run).stream()
                .sorted(Comparator.comparingDouble(Call::start))
                .collect(Collectors.groupingBy(Call::client));
    }

    private static List<Call> ownRequests(Run run) {
        double clients = number(run, "clients");
        return run.requests().stream()
                .filter(call -> Integer.parseInt(call.client().substring(1)) < clients)
                .toList();
    }

    private static double number(Run run, String key) {
        return Double.parseDouble(run.draft().values("workload." + key).getFirst());
    }
}
