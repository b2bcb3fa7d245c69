package hearsay.simulations.simulator.judge.invariant;

import hearsay.simulations.simulator.judge.history.ClientCall;
import hearsay.simulations.simulator.judge.history.Operation;
import hearsay.simulations.simulator.judge.history.OperationOutcome;
import hearsay.simulations.simulator.judge.history.RedisReply.Numbers;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/// Proposes a linearization for a set that only grows. The caller must verify it.
///
/// Additions commute, so a search would try every subset of those that overlap. Here the reads are
/// ordered by size, and each member is added just after the last read that lacks it.
final class GrowingSetOrder {

    private record Placed(Operation operation, long nanos) {}

    /// The operation that adds each member, for the members that are not yet placed.
    private final Map<Long, Operation> additions = new LinkedHashMap<>();

    private final Map<Long, Long> addedNanos = new HashMap<>(); // never iterated
    private final List<Placed> order = new ArrayList<>();
    private long lastReadNanos = Long.MIN_VALUE;

    private GrowingSetOrder() {}

    static boolean supports(List<Operation> operations) {
        return operations.stream()
                .allMatch(each ->
                        each.call() == ClientCall.SADD || each.call() == ClientCall.SMEMBERS);
    }

    /// Returns all answered operations, and those unanswered ones that are taken to have run.
    static List<Operation> of(List<Operation> operations) {
        return new GrowingSetOrder().arrange(operations);
    }

    private List<Operation> arrange(List<Operation> operations) {
        List<Operation> reads = new ArrayList<>();
        List<Operation> repeats = new ArrayList<>();
        var byInvocation =
                operations.stream()
                        .sorted(Comparator.comparingLong(Operation::invokedNanos))
                        .toList();
        for (var operation : byInvocation) {
            if (!operation.isOk()) continue;
            if (operation.call() == ClientCall.SMEMBERS) reads.add(operation);
            else if (isFirstAddition(operation)) additions.put(operation.argument(), operation);
            else repeats.add(operation);
        }
        for (var operation : byInvocation)
            if (!operation.isOk()) additions.putIfAbsent(operation.argument(), operation);

        reads.sort(Comparator.comparingInt(GrowingSetOrder::sizeOf));
        reads.forEach(this::placeRead);
        for (long member : List.copyOf(additions.keySet())) placeAddition(member);
        for (var repeat : repeats) place(repeat, addedNanos.getOrDefault(repeat.argument(), 0L));
        order.sort(Comparator.comparingLong(Placed::nanos));
        return order.stream().map(Placed::operation).toList();
    }

    private boolean isFirstAddition(Operation addition) {
        return addition.outcome().equals(OperationOutcome.Ok.number(1))
                && !additions.containsKey(addition.argument());
    }

    private void placeRead(Operation read) {
        long nanos = lastReadNanos;
        for (long member : membersOf(read)) nanos = Math.max(nanos, placeAddition(member));
        lastReadNanos = place(read, nanos);
    }

    private long placeAddition(long member) {
        var addition = additions.remove(member);
        if (addition == null) return lastReadNanos;
        long nanos = place(addition, lastReadNanos);
        addedNanos.put(member, nanos);
        return nanos;
    }

    private long place(Operation operation, long earliestNanos) {
        long nanos = Math.max(earliestNanos, operation.invokedNanos());
        order.add(new Placed(operation, nanos));
        return nanos;
    }

    private static int sizeOf(Operation read) {
        return SequentialModel.replyOf(read) instanceof Numbers members ? members.size() : 0;
    }

    private static long[] membersOf(Operation read) {
        return SequentialModel.replyOf(read) instanceof Numbers members
                ? members.values()
                : new long[0];
    }
}
