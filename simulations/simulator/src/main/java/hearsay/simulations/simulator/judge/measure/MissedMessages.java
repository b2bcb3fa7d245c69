package hearsay.simulations.simulator.judge.measure;

import hearsay.simulations.observer.timeline.StateKind;
import hearsay.simulations.observer.timeline.Timeline;
import hearsay.simulations.simulator.judge.history.ClientCall;
import hearsay.simulations.simulator.judge.history.History;
import hearsay.simulations.simulator.judge.history.Operation;
import hearsay.simulations.simulator.judge.history.Subscription;
import hearsay.simulations.simulator.judge.metric.Metric;
import hearsay.simulations.simulator.judge.metric.MetricId;
import hearsay.simulations.simulator.judge.metric.Reading;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/// Counts for each subscriber the acknowledged messages that it never received.
public final class MissedMessages {

    /// A subscriber needs a moment to connect, and a message a moment to arrive.
    private static final long MARGIN_NANOS = 100_000_000;

    private static final Set<StateKind> FAULTS =
            Set.of(StateKind.DOWN, StateKind.PAUSED, StateKind.FAULT, StateKind.ACTION);

    private MissedMessages() {}

    public static List<Metric> of(History history, Timeline timeline) {
        if (history.subscriptions().isEmpty()) return List.of();
        long missed = 0;
        for (Subscription subscription : history.subscriptions())
            for (String channel : subscription.channels())
                missed += count(history.of(channel), subscription);
        long until =
                history.subscriptions().stream()
                        .mapToLong(Subscription::untilNanos)
                        .max()
                        .orElseThrow();
        boolean missesFault =
                timeline.spans().stream()
                        .anyMatch(span ->
                                FAULTS.contains(span.kind())
                                        && span.fromNanos() >= until - MARGIN_NANOS);
        return List.of(
                MetricId.MISSED_MESSAGES.of(
                        missesFault
                                ? Reading.atLeast(missed, "a fault came after the last message")
                                : Reading.exact(missed)));
    }

    private static long count(List<Operation> operations, Subscription subscription) {
        Set<Long> due = new HashSet<>(); // never iterated
        long delivered = 0;
        for (Operation operation : operations)
            if (operation.call() == ClientCall.PUBLISH
                    && operation.isOk()
                    && operation.invokedNanos() >= subscription.fromNanos() + MARGIN_NANOS
                    && operation.completedNanos() <= subscription.untilNanos() - MARGIN_NANOS)
                due.add(operation.argument());
        Set<Long> deliveries = new HashSet<>(); // never iterated
        for (Operation operation : operations)
            if (operation.call() == ClientCall.MESSAGE
                    && due.contains(operation.argument())
                    && deliveries.add(
                            operation.argument() * subscription.clientCount()
                                    + operation.client() % subscription.clientCount())) delivered++;
        return (long) due.size() * subscription.clientCount() - delivered;
    }
}
