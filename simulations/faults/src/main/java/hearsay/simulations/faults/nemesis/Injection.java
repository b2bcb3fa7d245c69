package hearsay.simulations.faults.nemesis;

import hearsay.simulations.faults.fault.Fault;
import hearsay.simulations.faults.testbed.Effect;
import hearsay.simulations.faults.testbed.OperationState;
import hearsay.simulations.faults.testbed.Target;
import java.util.Optional;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Supplier;

/// A fault that the [Nemesis] has applied, whether or not it is still active. Thread-safe.
public final class Injection {

    private final Fault fault;
    private final Target target;
    private final Effect effect;

    /// Not a monitor, because a simulated thread must be able to wait while it holds the lock.
    private final ReentrantLock lock = new ReentrantLock();

    private volatile Runnable beforeEnd = () -> {};
    private volatile Runnable afterEnd = () -> {};
    private volatile boolean isActive;

    /// The count when the fault ended, or -1 before.
    private volatile long finalHits = -1;

    Injection(Fault fault, Target target, Effect effect) {
        this.fault = fault;
        this.target = target;
        this.effect = effect;
        isActive = fault.isRevertible();
    }

    public Fault fault() {
        return fault;
    }

    /// Returns the nodes that it has hit. For a failover that was awaited, that is the new master.
    public Target target() {
        return target;
    }

    /// Sets an action that runs once the fault has been undone.
    public void afterEnd(Runnable action) {
        afterEnd = action;
    }

    public boolean isActive() {
        return isActive;
    }

    /// See [Effect#hits].
    public long hits() {
        return finalHits < 0 ? effect.hits().getAsLong() : finalHits;
    }

    /// See [Effect#whyNoHits].
    public String whyNoHits() {
        return effect.whyNoHits().get();
    }

    /// Returns the current state, if the fault is a procedure.
    public Optional<OperationState> operation() {
        return effect.operation().map(Supplier::get);
    }

    /// Sets the action that runs just before the fault ends, whatever ends it.
    public void beforeEnd(Runnable listener) {
        beforeEnd = listener;
    }

    /// Ends the fault, and returns whether it was active. A fault whose undo fails stays active.
    boolean end(boolean isHealed) {
        lock.lock();
        try {
            if (!isActive) return false;
            beforeEnd.run();
            (isHealed ? effect.heal() : effect.undo()).run();
            finalHits = effect.hits().getAsLong();
            isActive = false;
            afterEnd.run();
            return true;
        } finally {
            lock.unlock();
        }
    }
}
