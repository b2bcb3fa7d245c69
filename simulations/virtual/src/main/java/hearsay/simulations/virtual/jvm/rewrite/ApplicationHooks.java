package hearsay.simulations.virtual.jvm.rewrite;

import static hearsay.simulations.virtual.jvm.thread.Scheduler.isSimulated;

import hearsay.simulations.virtual.jvm.thread.JdkState;
import hearsay.simulations.virtual.jvm.thread.Monitors;
import hearsay.simulations.virtual.jvm.thread.Scheduler;
import java.lang.management.ManagementFactory;
import java.lang.ref.Cleaner;
import java.lang.reflect.Proxy;
import java.net.NetworkInterface;
import java.time.Duration;
import java.util.Collections;
import java.util.Enumeration;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicBoolean;
import javax.management.MBeanServer;
import org.jspecify.annotations.Nullable;

/// The methods that rewritten application classes call.
///
/// Application code also runs outside a simulation, for example when a report prints one of its
/// exceptions. It then sees the real clock, and its monitors do nothing.
public final class ApplicationHooks {

    private static final long MAX_MEMORY_BYTES = 1L << 30;

    /// System properties that applications see whatever their real values are. They keep Netty and
    /// Lettuce away from the machine; none affects what is sent or when.
    private static final Map<String, String> FIXED_PROPERTIES =
            Map.of(
                    "io.netty.transport.noNative", "true",
                    // Both are part of every channel's hash code.
                    "io.netty.machineId", "02:00:00:00:00:01",
                    "io.netty.processId", "1",
                    // Memory from Unsafe would leak, because no simulation shuts down its pools.
                    "io.netty.noUnsafe", "true",
                    "io.netty.jfr.enabled", "false",
                    "io.lettuce.core.jfr", "false");

    private ApplicationHooks() {}

    // Static state.

    public static void initialize(int classId) {
        if (!StaticState.IS_INITIALIZED[classId]) StaticState.initialize(classId);
    }

    public static void initialize(Class<?> type) {
        StaticState.initialize(type);
    }

    public static Class<?> forName(String name, boolean initialize, @Nullable ClassLoader loader)
            throws ClassNotFoundException {
        var type = Class.forName(name, initialize, loader);
        GeneratedClasses.requireVisible(type);
        if (initialize) StaticState.initialize(type);
        return type;
    }

    /// Called with the result of `Class.forName(String)`.
    public static void onFound(Class<?> type) throws ClassNotFoundException {
        GeneratedClasses.requireVisible(type);
        StaticState.initialize(type);
    }

    public static Enum<?> canonical(Enum<?> constant) {
        return StaticState.canonical(constant);
    }

    // Exceptions.

    public static void onCaught(Object thrown, Class<?> catcher, boolean isCatchAll) {
        var thread = Scheduler.find(Thread.currentThread());
        if (thread != null && thrown instanceof Throwable throwable)
            thread.scheduler().caughtAssertions().onCaught(throwable, catcher, isCatchAll);
    }

    public static void onExpected(Throwable thrown) {
        var thread = Scheduler.find(Thread.currentThread());
        if (thread != null) thread.scheduler().caughtAssertions().expect(thrown);
    }

    // Monitors.

    public static void enterMonitor(Object monitor) {
        Objects.requireNonNull(monitor);
        if (isSimulated()) Monitors.enter(monitor);
    }

    public static void exitMonitor() {
        if (isSimulated()) Monitors.exit();
    }

    public static boolean holdsLock(Object monitor) {
        return !isSimulated() || Monitors.isHeldByCurrentThread(monitor);
    }

    public static void waitOn(Object monitor) throws InterruptedException {
        Monitors.await(monitor, 0);
    }

    public static void waitOn(Object monitor, long millis) throws InterruptedException {
        Monitors.await(monitor, millis);
    }

    public static void waitOn(Object monitor, long millis, int nanos) throws InterruptedException {
        if (nanos < 0 || nanos > 999_999)
            throw new IllegalArgumentException("nanosecond timeout value out of range");
        boolean roundsUp = nanos > 0 && millis >= 0 && millis < Long.MAX_VALUE;
        Monitors.await(monitor, roundsUp ? millis + 1 : millis);
    }

    public static void notifyOne(Object monitor) {
        if (isSimulated()) Monitors.notify(monitor, false);
    }

    public static void notifyAllOf(Object monitor) {
        if (isSimulated()) Monitors.notify(monitor, true);
    }

    // Clocks and loops.

    public static long nanoTime() {
        if (!isSimulated()) return System.nanoTime();
        var thread = Scheduler.current();
        thread.onPoll();
        return thread.nanoTime();
    }

    public static long currentTimeMillis() {
        if (!isSimulated()) return System.currentTimeMillis();
        var thread = Scheduler.current();
        thread.onPoll();
        return thread.currentTimeMillis();
    }

    public static void onSpinWait() {
        if (isSimulated()) Scheduler.current().onPoll();
    }

    public static @Nullable Object assertTimeout(
            Duration timeout, Object code, @Nullable Object message, Class<?> codeType)
            throws Throwable {
        return TimeoutAssertion.check(timeout, code, message, codeType);
    }

    /// Called before each backward jump.
    public static void onLoop() {
        if (Scheduler.isStopRequested()) Scheduler.stopCurrentThread();
    }

    // The machine.

    public static int identityHashCode(@Nullable Object object) {
        if (object == null || !isSimulated() || mayOutliveSimulation(object))
            return System.identityHashCode(object);
        return JdkState.current().identityHash(object);
    }

    /// An object that a later simulation sees again would bring a hash from another seed.
    private static boolean mayOutliveSimulation(Object object) {
        var type = object.getClass();
        return !(type.getClassLoader() instanceof ApplicationLoader)
                || type.isHidden()
                || type.isArray()
                || object instanceof Enum
                || object instanceof Proxy;
    }

    public static int availableProcessors(Runtime runtime) {
        return JdkState.PROCESSORS;
    }

    public static long maxMemory(Runtime runtime) {
        return MAX_MEMORY_BYTES;
    }

    public static Enumeration<NetworkInterface> getNetworkInterfaces() {
        return Collections.emptyEnumeration();
    }

    public static @Nullable String getProperty(String name) {
        String fixed = FIXED_PROPERTIES.get(name);
        return fixed != null ? fixed : System.getProperty(name);
    }

    public static MBeanServer getPlatformMBeanServer() {
        return isSimulated()
                ? JdkState.current().mbeanServer()
                : ManagementFactory.getPlatformMBeanServer();
    }

    /// Ignores the hook, because a simulated process never shuts down in order.
    public static void addShutdownHook(Runtime runtime, Thread hook) {}

    /// Runs the action only on request, because nothing is collected during a simulation.
    public static Cleaner.Cleanable register(Cleaner cleaner, Object object, Runnable action) {
        var isDone = new AtomicBoolean();
        return () -> {
            if (!isDone.getAndSet(true)) action.run();
        };
    }

    // Native code. A library that merely looks for it gets the usual error, and falls back to Java.

    public static void load(String library) {
        throw new UnsatisfiedLinkError(
                "A simulation cannot load the native library %s. Use an implementation in pure Java."
                        .formatted(library));
    }

    public static void loadLibrary(String library) {
        load(library);
    }

    public static void load(Runtime runtime, String library) {
        load(library);
    }

    public static void loadLibrary(Runtime runtime, String library) {
        load(library);
    }

    public static void refuseNativeTransport() {
        if (isSimulated())
            throw Scheduler.escape(
                    "uses a native transport of Netty",
                    "Its sockets cannot be simulated: use NIO, which Lettuce and Redisson choose unless they are told otherwise.");
    }
}
