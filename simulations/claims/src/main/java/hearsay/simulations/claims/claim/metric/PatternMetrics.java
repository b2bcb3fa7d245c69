package hearsay.simulations.claims.claim.metric;

import hearsay.client.demonstration.Breach;
import hearsay.client.demonstration.CountsAll;
import hearsay.client.demonstration.EachLeadsTo;
import hearsay.client.demonstration.Never;
import hearsay.client.demonstration.NotBefore;
import hearsay.client.demonstration.OneAtATime;
import hearsay.client.demonstration.OnlyOnce;
import hearsay.client.demonstration.Promise;
import hearsay.client.demonstration.ReadsTheLast;
import hearsay.client.demonstration.Regularly;
import hearsay.client.demonstration.Usually;
import hearsay.simulations.simulator.judge.history.ClientCall;
import hearsay.simulations.simulator.judge.history.Operation;
import hearsay.simulations.simulator.judge.history.OperationOutcome;
import hearsay.simulations.simulator.judge.history.RedisReply;
import hearsay.simulations.simulator.judge.metric.Metric;
import hearsay.simulations.simulator.judge.metric.MetricId;
import hearsay.simulations.simulator.run.RunResult;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/// Metrics of application patterns: messaging, and the guarantees of locks, caches and queues.
final class PatternMetrics {

    static final MetricId MESSAGES_SENT = MetricId.count("messages sent");
    static final MetricId MESSAGES_MISSED = MetricId.count("messages missed");

    private PatternMetrics() {}

    /// Counts the messages that were sent but not received: by a subscriber of their channel, or by
    /// any reader of their stream.
    static List<Metric> missedMessages(RunResult run) {
        long missed = 0;
        long sent = 0;
        for (String key : run.history().keys()) {
            Set<Long> messages = new HashSet<>();
            Map<Integer, Set<Long>> received = new HashMap<>();
            for (Operation operation : run.history().of(key))
                recordMessage(operation, messages, received);
            sent += messages.size();
            for (Set<Long> delivered : received.values())
                missed += messages.stream().filter(id -> !delivered.contains(id)).count();
        }
        return List.of(MESSAGES_SENT.of(sent), MESSAGES_MISSED.of(missed));
    }

    /// All readers of a stream count as one receiver, because each message is delivered to only one
    /// of them.
    private static void recordMessage(
            Operation operation, Set<Long> sent, Map<Integer, Set<Long>> received) {
        if (!operation.isOk()) return;
        if (operation.call() == ClientCall.XADD || operation.call() == ClientCall.PUBLISH)
            sent.add(operation.argument());
        if (operation.call() == ClientCall.MESSAGE)
            received.computeIfAbsent(operation.client(), _ -> new HashSet<>())
                    .add(operation.argument());
        if (operation.call() == ClientCall.XREADGROUP
                && operation.outcome() instanceof OperationOutcome.Ok(RedisReply.Numbers numbers))
            for (long message : numbers.values())
                received.computeIfAbsent(0, _ -> new HashSet<>()).add(message);
    }

    /// Reports violations of the guarantees that worker code declares, each named after its
    /// violation message. `two workers held the lock at once` is the longest duration of that
    /// violation, and `a job was done twice` is a count.
    static List<Metric> violations(RunResult run) {
        var records = run.history().workerRecords();
        Map<String, List<Breach>> byViolation = new TreeMap<>();
        for (Promise promise : records.guarantees()) {
            // A guarantee that held is reported as 0, to distinguish it from one that was not
            // checked.
            violationMessage(promise)
                    .ifPresent(
                            text -> byViolation.putIfAbsent(toMetricName(text), new ArrayList<>()));
            for (Breach breach : promise.breaches(records.entries()))
                byViolation
                        .computeIfAbsent(toMetricName(breach.what()), _ -> new ArrayList<>())
                        .add(breach);
        }
        List<Metric> metrics = new ArrayList<>();
        byViolation.forEach(
                (violationName, breaches) -> metrics.add(toMetric(violationName, breaches)));
        return metrics;
    }

    /// Returns the message with which a guarantee reports its violations, if that message is
    /// constant.
    private static Optional<String> violationMessage(Promise promise) {
        return switch (promise) {
            case Promise.Excepted excepted -> violationMessage(excepted.promise());
            case Usually usually -> violationMessage(usually.promise());
            case OneAtATime lock -> Optional.of(lock.violation());
            case CountsAll counts -> Optional.of(counts.did());
            case EachLeadsTo leads -> Optional.of(leads.did());
            case Never never -> Optional.of(never.did());
            case NotBefore notBefore -> Optional.of(notBefore.did());
            case OnlyOnce once -> Optional.of(once.did());
            case ReadsTheLast reads -> Optional.of(reads.did());
            case Regularly regularly -> Optional.of(regularly.did());
            default -> Optional.empty();
        };
    }

    private static String toMetricName(String violationMessage) {
        return violationMessage.substring(0, 1).toLowerCase(Locale.ROOT)
                + violationMessage.substring(1);
    }

    private static Metric toMetric(String violationName, List<Breach> breaches) {
        long longestNanos = breaches.stream().mapToLong(Breach::nanos).max().orElse(0);
        return longestNanos == 0
                ? Metric.count(violationName, breaches.size())
                : MetricId.millis(violationName).of(longestNanos / 1e6);
    }
}
