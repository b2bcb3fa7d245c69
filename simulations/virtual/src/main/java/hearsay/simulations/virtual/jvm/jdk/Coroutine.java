package hearsay.simulations.virtual.jvm.jdk;

import static hearsay.simulations.virtual.jvm.jdk.JdkInternals.unchecked;
import static java.lang.invoke.MethodType.methodType;

import java.lang.invoke.MethodHandle;

/// A stack that runs on the caller's operating-system thread, under the identity of a [Thread]
/// object that was never started.
///
/// This is the mechanism beneath virtual threads: a continuation, and a switch of
/// [Thread#currentThread]. Virtual threads themselves do not fit, because Netty, Jedis and
/// `ForkJoinPool` subclass `Thread` and expect to get the same object back.
public final class Coroutine {

    private static final Class<?> CONTINUATION = JdkInternals.type("jdk.internal.vm.Continuation");
    private static final Class<?> SCOPE_TYPE =
            JdkInternals.type("jdk.internal.vm.ContinuationScope");
    private static final Object SCOPE = newScope();
    private static final MethodHandle CREATE =
            JdkInternals.constructor(CONTINUATION, SCOPE_TYPE, Runnable.class)
                    .bindTo(SCOPE)
                    .asType(methodType(Object.class, Runnable.class));
    private static final MethodHandle YIELD =
            JdkInternals.staticMethod(CONTINUATION, "yield", methodType(boolean.class, SCOPE_TYPE))
                    .bindTo(SCOPE);
    private static final MethodHandle RUN = method("run", void.class);
    private static final MethodHandle STACK_TRACE =
            method("getStackTrace", StackTraceElement[].class);

    /// An instance field, so that the JIT compiler cannot inline the call. It assumes that the
    /// current thread does not change within a compiled method.
    private final MethodHandle setCurrentThread;

    private static final MethodHandle SET_CURRENT_THREAD =
            JdkInternals.virtualMethod(
                    Thread.class, "setCurrentThread", methodType(void.class, Thread.class));

    private final Thread identity;
    private final Object continuation;
    private boolean isProbing;

    public Coroutine(Thread identity, Runnable body) {
        this.identity = identity;
        setCurrentThread = SET_CURRENT_THREAD;
        try {
            continuation = (Object) CREATE.invokeExact(body);
        } catch (Throwable e) {
            throw unchecked(e);
        }
    }

    /// Runs the body until it suspends or ends. The caller must be a platform thread that holds no
    /// monitor, because a suspending continuation takes all of the thread's monitors with it.
    public void resume() {
        Thread carrier = Thread.currentThread();
        try {
            setCurrentThread.invokeExact(carrier, identity);
            try {
                do {
                    isProbing = false;
                    RUN.invokeExact(continuation);
                } while (isProbing);
            } finally {
                setCurrentThread.invokeExact(carrier, carrier);
            }
        } catch (Throwable e) {
            throw unchecked(e);
        }
    }

    /// Returns from [#resume]. Called by the body.
    ///
    /// @return false, without suspending, if the stack is [pinned][#isPinned]
    public boolean suspend() {
        try {
            return (boolean) YIELD.invokeExact();
        } catch (IllegalStateException _) {
            return false;
        } catch (Throwable e) {
            throw unchecked(e);
        }
    }

    /// Returns whether the stack has a frame of the JVM itself, as it has while a class is loaded,
    /// linked or initialized. Called by the body.
    public boolean isPinned() {
        // Continuation.isPinned sees native methods only, so suspend and have resume() continue.
        isProbing = true;
        boolean wasSuspended = suspend();
        isProbing = false;
        return !wasSuspended;
    }

    /// Returns the frames of a suspended body.
    public StackTraceElement[] stackTrace() {
        try {
            return (StackTraceElement[]) STACK_TRACE.invokeExact(continuation);
        } catch (Throwable e) {
            throw unchecked(e);
        }
    }

    private static MethodHandle method(String name, Class<?> result) {
        return JdkInternals.virtualMethod(CONTINUATION, name, methodType(result))
                .asType(methodType(result, Object.class));
    }

    private static Object newScope() {
        try {
            return JdkInternals.constructor(SCOPE_TYPE, String.class).invoke("Hearsay");
        } catch (Throwable e) {
            throw unchecked(e);
        }
    }
}
