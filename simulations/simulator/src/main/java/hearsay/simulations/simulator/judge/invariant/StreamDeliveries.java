package hearsay.simulations.simulator.judge.invariant;

import hearsay.simulations.simulator.judge.history.ClientCall;
import hearsay.simulations.simulator.judge.history.History;
import hearsay.simulations.simulator.judge.history.Operation;
import hearsay.simulations.simulator.judge.history.OperationOutcome;
import hearsay.simulations.simulator.judge.history.RedisReply.Numbers;
import hearsay.simulations.simulator.judge.metric.MetricId;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;

/// Checks that no stream message is delivered to its consumer group as new twice, and that no
/// subscriber receives a pub/sub message twice.
///
/// Like every write, a delivery is replicated after the reply. A delivery lost in a failover is
/// therefore repeated, and all are repeated if the group was lost and a reader recreates it. Such
/// cases are counted but are not violations.
///
/// Source: Redis documentation, "Redis Streams", "Consumer groups" and "Persistence, replication
/// and message safety".
final class StreamDeliveries extends InvariantCheck {

    static final Invariant INVARIANT =
            new Invariant(
                    "stream-groups",
                    "No message is delivered twice as new to a consumer group, or twice to a subscriber.");

    private record Delivery(int client, long message) {}

    private int redeliveryCount;

    StreamDeliveries() {
        super(INVARIANT);
    }

    @Override
    void onEnd(History history, Incidents incidents) {
        if (history.containsCall(ClientCall.MESSAGE)
                || history.containsCall(ClientCall.XREADGROUP)) {
            for (var key : history.keys()) checkKey(history.of(key), incidents);
        }
        addMetric(MetricId.REDELIVERIES.of(redeliveryCount));
    }

    private void checkKey(List<Operation> operations, Incidents incidents) {
        // A message whose XADD or PUBLISH has an unknown outcome may exist twice.
        Set<Long> acknowledged = new HashSet<>(); // never iterated
        for (var operation : operations) {
            if (isSend(operation) && operation.isOk()) {
                acknowledged.add(operation.argument());
            }
        }
        // Each unanswered attempt of a retried message allows one more copy.
        Map<Long, Integer> unanswered = new HashMap<>(); // never iterated
        for (var operation : operations)
            if (isSend(operation) && operation.outcome() instanceof OperationOutcome.Unknown)
                unanswered.merge(operation.argument(), 1, Integer::sum);
        Map<Delivery, List<Operation>> deliveries = new HashMap<>(); // never iterated
        for (var operation : operations)
            for (Delivery delivery : deliveriesOf(operation)) {
                examined();
                if (!acknowledged.contains(delivery.message)) continue;
                var earlier = deliveries.computeIfAbsent(delivery, _ -> new ArrayList<>());
                int copyCount = 1 + unanswered.getOrDefault(delivery.message, 0);
                if (earlier.size() >= copyCount)
                    checkRepeat(delivery, operation, earlier, copyCount, incidents);
                earlier.add(operation);
            }
    }

    private static List<Delivery> deliveriesOf(Operation operation) {
        if (operation.call() == ClientCall.MESSAGE)
            return List.of(new Delivery(operation.client(), operation.argument()));
        if (operation.call() == ClientCall.XREADGROUP
                && operation.outcome() instanceof OperationOutcome.Ok(Numbers numbers)) {
            List<Delivery> deliveries = new ArrayList<>();
            for (long message : numbers.values()) deliveries.add(new Delivery(0, message));
            return deliveries;
        }
        return List.of();
    }

    private static boolean isSend(Operation operation) {
        return operation.call() == ClientCall.XADD || operation.call() == ClientCall.PUBLISH;
    }

    /// A failover can repeat each copy of a message, so only the deliveries that it cannot have
    /// lost count against the copies.
    private void checkRepeat(
            Delivery delivery,
            Operation operation,
            List<Operation> earlier,
            int copyCount,
            Incidents incidents) {
        List<Operation> kept =
                earlier.stream().filter(each -> !mayBeLost(each, operation, incidents)).toList();
        if (kept.size() < copyCount) {
            redeliveryCount++;
            return;
        }
        Operation previous = kept.getLast();
        reportViolation(
                operation.completedNanos(),
                operation.key(),
                String.format(
                        Locale.ROOT,
                        "message %s of %s was delivered to client %s at %s s and again to client %s at %s s",
                        delivery.message,
                        operation.key(),
                        previous.client(),
                        clock().formatMicros(previous.completedNanos()),
                        operation.client(),
                        clock().formatMicros(operation.completedNanos())));
    }

    private static boolean mayBeLost(Operation delivery, Operation repeat, Incidents incidents) {
        return repeat.call() == ClientCall.MESSAGE
                ? incidents.hasChangeBetween(delivery.invokedNanos(), repeat.completedNanos())
                : incidents.mayHaveLost(delivery, repeat);
    }
}
