package hearsay.simulations.virtual.jvm.thread;

import hearsay.simulations.virtual.jvm.jdk.JdkInternals;
import java.util.concurrent.locks.AbstractOwnableSynchronizer;
import java.util.concurrent.locks.ReentrantLock;

/// Lets a simulated thread take a lock that real threads use too, such as the one behind
/// `System.out` in a build tool. It waits for a real owner in real time, without ending its turn or
/// joining the lock's queue, so that the wait leaves no trace in the history.
public final class SharedLocks {

    private static final long POLL_NANOS = 100_000;

    /// Number of polls after which the owner is assumed to keep the lock: at least five seconds.
    private static final int MAX_POLLS = 50_000;

    private static final long SYNC = JdkInternals.fieldOffset(ReentrantLock.class, "sync");
    private static final long OWNER =
            JdkInternals.fieldOffset(AbstractOwnableSynchronizer.class, "exclusiveOwnerThread");

    private SharedLocks() {}

    /// Returns false, without the lock, if the caller has to wait for it in virtual time.
    public static boolean tryAcquire(ReentrantLock lock) {
        // A subclass may override tryLock, and tryLock would overtake the queue of a fair lock.
        if (lock.getClass() != ReentrantLock.class || (lock.isFair() && lock.hasQueuedThreads()))
            return false;
        for (int polls = 0; polls < MAX_POLLS; polls++) {
            if (lock.tryLock()) return true;
            Object sync = JdkInternals.getReference(lock, SYNC);
            if (JdkInternals.getReference(sync, OWNER) instanceof Thread owner
                    && Scheduler.isPartOfSimulation(owner)) return false;
            JdkInternals.parkCarrier(POLL_NANOS);
        }
        return false;
    }
}
