package hearsay.simulations.runtime;

import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.util.concurrent.Executor;
import java.util.concurrent.locks.LockSupport;
import org.jspecify.annotations.Nullable;

/// A virtual thread whose carrier is the simulation's own thread. A handoff is a method call and
/// takes less than a microsecond.
///
/// The JDK has no public API for choosing the carrier of a virtual thread, but has an internal one
/// in `java.lang`, which the launcher opens (`--add-opens java.base/java.lang=ALL-UNNAMED`).
final class VirtualTurnThread extends TurnThread {

    private static final @Nullable Method FACTORY_METHOD = findFactoryMethod();

    static final boolean IS_SUPPORTED = FACTORY_METHOD != null;

    private final Thread thread;

    /// The continuation that the JVM has submitted to resume the thread.
    private @Nullable Runnable pendingContinuation;

    private boolean isPaused;
    private long turnCount;
    private volatile long currentTurn;

    VirtualTurnThread(String name, Runnable work) {
        Executor carrier = continuation -> pendingContinuation = continuation;
        thread = newThread(carrier, name, () -> runTask(work));
    }

    @Override
    Thread thread() {
        return thread;
    }

    @Override
    void pause() {
        isPaused = true;
        while (isPaused) LockSupport.park();
    }

    @Override
    boolean run() {
        isPaused = false;
        currentTurn = ++turnCount;
        if (hasStarted()) LockSupport.unpark(thread);
        else thread.start();
        for (var step = pendingContinuation; step != null; step = pendingContinuation) {
            pendingContinuation = null;
            step.run();
        }
        currentTurn = 0;
        return isPaused || isFinished();
    }

    /// Returns the number of the turn that is running, or 0 between turns. Thread-safe.
    long currentTurn() {
        return currentTurn;
    }

    private static @Nullable Method findFactoryMethod() {
        try {
            var method =
                    Class.forName("java.lang.ThreadBuilders")
                            .getDeclaredMethod(
                                    "newVirtualThread",
                                    Executor.class,
                                    String.class,
                                    int.class,
                                    Runnable.class);
            return method.trySetAccessible() ? method : null;
        } catch (ReflectiveOperationException _) {
            return null;
        }
    }

    private static Thread newThread(Executor carrier, String name, Runnable work) {
        if (FACTORY_METHOD == null)
            throw new IllegalStateException(
                    "this JVM does not support virtual threads with a custom scheduler");
        try {
            return (Thread) FACTORY_METHOD.invoke(null, carrier, name, 0, work);
        } catch (IllegalAccessException | InvocationTargetException e) {
            throw new IllegalStateException(e);
        }
    }
}
