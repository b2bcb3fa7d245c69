package hearsay.simulations.simulator.world.scheduler;

import java.lang.reflect.Method;
import java.util.List;
import java.util.concurrent.locks.AbstractOwnableSynchronizer;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Finds out who holds the lock for which a virtual thread waits.
///
/// `ThreadMXBean` does not cover virtual threads, so this uses the internals behind the JDK's
/// thread dump. If a JDK lacks them, every owner is [Owner#UNKNOWN].
final class LockOwners {

    enum Owner {
        /// A worker of the same simulation, which cannot run until the waiting one has yielded.
        PEER,
        /// A thread outside the simulation, such as a worker of another seed.
        OUTSIDER,
        /// The wait is for something without a single owner, such as a latch or a read lock.
        UNKNOWN
    }

    private static final @Nullable LockOwners INSTANCE = tryCreate();

    private final Method exclusiveOwner;
    private final Method snapshotOf;
    private final Method stackTrace;
    private final Method blockedOn;
    private final Method ownedMonitorsAt;

    private LockOwners() throws ReflectiveOperationException {
        Method open = method(Module.class, "implAddOpens", String.class, Module.class);
        for (String name : List.of("jdk.internal.vm", "java.util.concurrent.locks"))
            open.invoke(Object.class.getModule(), name, LockOwners.class.getModule());
        Class<?> snapshot = Class.forName("jdk.internal.vm.ThreadSnapshot");
        exclusiveOwner = method(AbstractOwnableSynchronizer.class, "getExclusiveOwnerThread");
        snapshotOf = method(snapshot, "of", Thread.class);
        stackTrace = method(snapshot, "stackTrace");
        blockedOn = method(snapshot, "blockedOn");
        ownedMonitorsAt = method(snapshot, "ownedMonitorsAt", int.class);
    }

    /// @param peers the threads of the waiter's simulation, none of which is running
    static Owner find(Thread waiter, List<Thread> peers) {
        try {
            return INSTANCE == null ? Owner.UNKNOWN : INSTANCE.ownerOf(waiter, peers);
        } catch (ReflectiveOperationException _) {
            return Owner.UNKNOWN;
        }
    }

    private Owner ownerOf(Thread waiter, List<Thread> peers) throws ReflectiveOperationException {
        if (LockSupport.getBlocker(waiter) instanceof AbstractOwnableSynchronizer lock) {
            if (!(exclusiveOwner.invoke(lock) instanceof Thread owner)) return Owner.UNKNOWN;
            return peers.contains(owner) ? Owner.PEER : Owner.OUTSIDER;
        }
        Object monitor = blockedOn.invoke(snapshotOf.invoke(null, waiter));
        if (monitor == null) return Owner.UNKNOWN;
        for (Thread peer : peers) if (peer.isAlive() && holds(peer, monitor)) return Owner.PEER;
        return Owner.OUTSIDER;
    }

    @SuppressWarnings("ReferenceEquality")
    private boolean holds(Thread thread, Object monitor) throws ReflectiveOperationException {
        Object snapshot = snapshotOf.invoke(null, thread);
        int depth = ((StackTraceElement[]) stackTrace.invoke(snapshot)).length;
        for (int frame = 0; frame < depth; frame++) {
            var monitors = (Stream<?>) ownedMonitorsAt.invoke(snapshot, frame);
            if (monitors.anyMatch(owned -> owned == monitor)) return true;
        }
        return false;
    }

    private static @Nullable LockOwners tryCreate() {
        try {
            return new LockOwners();
        } catch (ReflectiveOperationException _) {
            return null;
        }
    }

    private static Method method(Class<?> type, String name, Class<?>... parameters)
            throws ReflectiveOperationException {
        Method method = type.getDeclaredMethod(name, parameters);
        if (!method.trySetAccessible()) throw new IllegalAccessException(method.toString());
        return method;
    }
}
