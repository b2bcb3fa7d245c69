package hearsay.simulations.simulator.answer;

import hearsay.simulations.faults.text.Durations;
import hearsay.simulations.observer.eventlog.WorldEvent;
import hearsay.simulations.simulator.judge.history.History;
import hearsay.simulations.simulator.judge.metric.MetricId;
import hearsay.simulations.simulator.load.workload.Workload;
import hearsay.simulations.simulator.run.RunResult;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.OptionalDouble;

/// Describes the client load, which determines how many writes are lost.
///
/// A client sends one request at a time. While a master is partitioned, clients that need it, or
/// that are on its side and need another master, block until they time out. A few clients that send
/// 500 requests per second therefore soon send only 35, and have little to lose. Six hundred
/// clients with the same total rate keep going for longer.
final class ClientLoad {

    private static final double NANOS_PER_SECOND = 1e9;

    private ClientLoad() {}

    /// Returns text such as `30 clients, which send 1,000 requests per second and time out after 2
    /// s`, with a note if they could not sustain that rate.
    static String describe(List<Workload> workloads, OptionalDouble blockedRate) {
        int clientCount = workloads.stream().mapToInt(Workload::clients).sum();
        double rate = workloads.stream().mapToDouble(Workload::rate).sum();
        long timeoutNanos =
                workloads.stream()
                        .mapToLong(workload -> workload.timeout().toNanos())
                        .max()
                        .orElse(0);
        boolean isUnlimited = workloads.stream().anyMatch(workload -> workload.rate() == 0);
        String rateText = isUnlimited ? "requests as fast as they can" : formatRate(rate);
        if (workloads.stream().anyMatch(workload -> !workload.rateChanges().isEmpty()))
            rateText += " at first";
        return String.format(
                        Locale.ROOT,
                        "%,d clients, which send %s and time out after %s",
                        clientCount,
                        rateText,
                        Durations.formatNanos(timeoutNanos))
                + (blockedRate.isEmpty()
                        ? ""
                        : ". Until a replica took over, most of them were blocked, and together they sent only %s; more clients would lose more"
                                .formatted(formatRate(blockedRate.getAsDouble())));
    }

    /// Returns the request rate of blocked clients during the longest failover. Empty if the
    /// request rate stayed above half of what it was, or if the rate is irrelevant: a killed master
    /// loses only what it has not yet replicated.
    static OptionalDouble findBlockedRate(RunResult result) {
        var takeover =
                result.shards().failovers().stream()
                        .filter(each -> each.failedNanos().isPresent())
                        .max(Comparator.comparingLong(each -> each.durationNanos().orElseThrow()));
        var lostByPartition = MetricId.lostBy(WorldEvent.PARTITION).find(result.metrics());
        if (takeover.isEmpty() || lostByPartition.isEmpty()) return OptionalDouble.empty();
        long failedNanos = takeover.get().failedNanos().orElseThrow();
        long electedNanos = takeover.get().electedNanos();
        double rateBefore =
                requestRate(
                        result.history(), failedNanos - (electedNanos - failedNanos), failedNanos);
        double rateDuring = requestRate(result.history(), failedNanos, electedNanos);
        return rateDuring > rateBefore / 2
                ? OptionalDouble.empty()
                : OptionalDouble.of(rateDuring * result.scale());
    }

    private static double requestRate(History history, long fromNanos, long untilNanos) {
        long requestCount = 0;
        for (int i = 0; i < history.size(); i++)
            if (history.invokedNanos(i) >= fromNanos && history.invokedNanos(i) < untilNanos)
                requestCount++;
        return requestCount / ((untilNanos - fromNanos) / NANOS_PER_SECOND);
    }

    private static String formatRate(double rate) {
        return String.format(Locale.ROOT, "%,.0f requests per second", rate);
    }
}
