package hearsay.simulations.faults.nemesis;

import hearsay.simulations.faults.testbed.LiveTestbed;
import java.util.Comparator;
import java.util.PriorityQueue;

/// Runs the steps of one fault on the thread of the caller who injects it.
final class AwaitedSteps implements Steps {

    /// Carries an interrupt through the steps, which cannot throw it.
    static final class Interrupted extends RuntimeException {
        private static final long serialVersionUID = 1L;
    }

    private record Step(long dueNanos, long number, Runnable action) {}

    private final LiveTestbed testbed;
    private final PriorityQueue<Step> pending =
            new PriorityQueue<>(
                    Comparator.comparingLong(Step::dueNanos).thenComparingLong(Step::number));

    /// The time slept so far. The time that a step takes delays all later ones.
    private long nanos;

    private long stepCount;

    AwaitedSteps(LiveTestbed testbed) {
        this.testbed = testbed;
    }

    /// Runs steps until none is left.
    void finish() throws InterruptedException {
        for (var step = pending.poll(); step != null; step = pending.poll()) {
            if (step.dueNanos > nanos) testbed.sleep(step.dueNanos - nanos);
            nanos = step.dueNanos;
            step.action.run();
        }
    }

    @Override
    public boolean isAwaited() {
        return true;
    }

    @Override
    public boolean isCancelled() {
        return false;
    }

    @Override
    public long nanos() {
        return nanos;
    }

    @Override
    public void after(long delayNanos, Runnable step) {
        pending.add(new Step(nanos + delayNanos, stepCount++, step));
    }

    @Override
    public void resume(Runnable step) {
        after(0, step);
    }

    @Override
    public void await(Wait wait) {
        try {
            wait.run(testbed);
        } catch (InterruptedException _) {
            throw new Interrupted();
        }
    }
}
