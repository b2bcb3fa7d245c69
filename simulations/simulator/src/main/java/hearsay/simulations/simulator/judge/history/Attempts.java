package hearsay.simulations.simulator.judge.history;

import java.util.Arrays;
import java.util.function.Consumer;

/// The attempts of an operation that its client has retried.
///
/// To the application they are one operation. To Redis each is a request of its own, and one that
/// got no reply may be executed at any later time, even after the last one was acknowledged.
public final class Attempts {

    private long[] startNanos;
    private boolean[] isUnanswered = new boolean[1];
    private int resendCount;

    public Attempts(long firstNanos) {
        startNanos = new long[] {firstNanos};
    }

    /// Adds an attempt. The arrays get no spare room, because a history may hold a million of them.
    public void add(long nanos) {
        startNanos = Arrays.copyOf(startNanos, count() + 1);
        isUnanswered = Arrays.copyOf(isUnanswered, count());
        startNanos[count() - 1] = nanos;
    }

    /// Records that the latest attempt got no reply, and so may have been executed.
    public void markLastUnanswered() {
        isUnanswered[count() - 1] = true;
    }

    /// Records that the library has sent an unanswered attempt again. That can happen even after
    /// the operation has ended.
    public void addResend() {
        resendCount++;
    }

    public int count() {
        return startNanos.length;
    }

    public boolean hasUnanswered() {
        return hasUnansweredBefore(count());
    }

    boolean hasUnansweredBefore(int attempt) {
        for (int i = 0; i < attempt; i++) if (isUnanswered[i]) return true;
        return resendCount > 0;
    }

    long startNanos(int attempt) {
        return startNanos[attempt];
    }

    /// Splits the operation into its unanswered attempts and, if it has one, its final reply.
    void split(Operation whole, Consumer<Operation> requests) {
        for (int i = 0; i < resendCount; i++)
            requests.accept(request(whole, 0, Operation.NEVER, OperationOutcome.PENDING, ""));
        for (int i = 0; i < count(); i++)
            if (isUnanswered[i])
                requests.accept(request(whole, i, Operation.NEVER, OperationOutcome.PENDING, ""));
        if (whole.outcome() instanceof OperationOutcome.Unknown) return;
        requests.accept(
                request(whole, count() - 1, whole.completedNanos(), whole.outcome(), whole.node()));
    }

    private Operation request(
            Operation whole,
            int attempt,
            long completedNanos,
            OperationOutcome outcome,
            String node) {
        return new Operation(
                whole.client(),
                whole.key(),
                whole.call(),
                whole.argument(),
                startNanos[attempt],
                completedNanos,
                outcome,
                node);
    }
}
