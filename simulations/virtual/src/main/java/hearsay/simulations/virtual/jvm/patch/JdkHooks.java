package hearsay.simulations.virtual.jvm.patch;

import hearsay.simulations.virtual.jvm.net.NetworkStack;
import hearsay.simulations.virtual.jvm.net.SimulatedSelectorProvider;
import hearsay.simulations.virtual.jvm.rewrite.ApplicationLoader;
import hearsay.simulations.virtual.jvm.rewrite.GeneratedClasses;
import hearsay.simulations.virtual.jvm.rewrite.StaticState;
import hearsay.simulations.virtual.jvm.thread.JdkState;
import hearsay.simulations.virtual.jvm.thread.Monitors;
import hearsay.simulations.virtual.jvm.thread.Scheduler;
import hearsay.simulations.virtual.jvm.thread.SharedLocks;
import hearsay.simulations.virtual.jvm.thread.SimulatedThread;
import java.lang.invoke.MethodHandles;
import java.lang.ref.Reference;
import java.lang.ref.ReferenceQueue;
import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.net.InetAddress;
import java.net.SocketImplFactory;
import java.net.UnknownHostException;
import java.nio.Buffer;
import java.nio.channels.spi.SelectorProvider;
import java.security.SecureRandom;
import java.time.Instant;
import java.util.Arrays;
import java.util.Comparator;
import java.util.Objects;
import java.util.Random;
import java.util.concurrent.Executor;
import java.util.concurrent.ForkJoinPool;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.ReentrantLock;
import org.jspecify.annotations.Nullable;

/// The methods that the patched JDK calls for simulated threads; [JdkPatches] says from where. Each
/// name is unique, and signatures use only types of `java.base`.
final class JdkHooks {

    /// `Thread.NO_INHERIT_THREAD_LOCALS`.
    private static final int NO_INHERIT_THREAD_LOCALS = 1 << 2;

    private JdkHooks() {}

    /// Returns whether the calling code would also run if this seed were not the JVM's first.
    static boolean isRepeatable() {
        return !Scheduler.current().isInOneTimeSetup();
    }

    // Threads.

    /// Returns false for the JDK's own service threads, which have to outlive the simulation.
    static boolean isApplicationThread(Thread thread) {
        return Scheduler.isSimulated(thread)
                || (!thread.getClass().getName().equals("jdk.internal.misc.InnocuousThread")
                        && isRepeatable());
    }

    static void adopt(Thread thread) {
        if (isApplicationThread(thread)) Scheduler.current().scheduler().adopt(thread);
    }

    static void start(Thread thread) {
        var parent = Scheduler.current();
        parent.scheduler().adopt(thread).start(parent.process());
    }

    static String threadName() {
        return "Thread-" + JdkState.current().nameCounter().getAndIncrement();
    }

    /// Returns an ordinary simulated thread, which is just as light.
    static Thread newVirtualThread(
            @Nullable Executor scheduler, @Nullable String name, int flags, Runnable task) {
        boolean inherits = (flags & NO_INHERIT_THREAD_LOCALS) == 0;
        var thread = new Thread(null, task, name == null ? "" : name, 0, inherits);
        thread.setDaemon(true);
        return thread;
    }

    static boolean isAlive(Thread thread) {
        var simulated = Scheduler.find(thread);
        return simulated != null && simulated.isAlive();
    }

    static Thread.State state(Thread thread) {
        var simulated = Scheduler.find(thread);
        return simulated == null ? Thread.State.TERMINATED : simulated.state();
    }

    static StackTraceElement @Nullable [] stackTrace(Thread thread) {
        var simulated = Scheduler.find(thread);
        return simulated == null ? null : simulated.stackTrace();
    }

    static void join(Thread thread, long millis) throws InterruptedException {
        if (millis < 0) throw new IllegalArgumentException("timeout value is negative");
        var simulated = Scheduler.find(thread);
        if (simulated != null) simulated.join(millis);
    }

    /// Called just before the interrupt status is set. The thread cannot run in between.
    static void onInterrupted(Thread thread) {
        unpark(thread);
    }

    static void sleep(long nanos) throws InterruptedException {
        Scheduler.current().sleep(nanos);
    }

    static void yieldTurn() {
        Scheduler.current().yieldTurn();
    }

    /// @param time epoch milliseconds if absolute; otherwise nanoseconds, or 0 for no timeout
    static void park(boolean isAbsolute, long time) {
        var thread = Scheduler.current();
        long nanos =
                isAbsolute
                        ? TimeUnit.MILLISECONDS.toNanos(time - thread.currentTimeMillis())
                        : time;
        thread.park(!isAbsolute && time == 0 ? SimulatedThread.NEVER : thread.deadlineAfter(nanos));
    }

    static void unpark(Object thread) {
        var simulated = Scheduler.find((Thread) thread);
        if (simulated != null) simulated.unpark();
    }

    static boolean tryLock(ReentrantLock lock) {
        return SharedLocks.tryAcquire(lock);
    }

    static boolean tryLockInterruptibly(ReentrantLock lock) {
        return !Thread.currentThread().isInterrupted() && SharedLocks.tryAcquire(lock);
    }

    /// Replaces a method whose lock the patch's condition has already taken.
    static void onLocked() {}

    static ForkJoinPool commonPool(ForkJoinPool real) {
        return isRepeatable() ? Scheduler.current().process().commonPool() : real;
    }

    static AtomicInteger counter(AtomicInteger real) {
        return isRepeatable() ? JdkState.current().nameCounter() : real;
    }

    // Monitors.

    /// The real monitor is entered too, because real threads may use the same object.
    static Object enterMonitor(Object monitor) {
        Monitors.enter(monitor);
        return monitor;
    }

    /// The real monitor is not entered, because a simulated wait could not release it.
    static Object enterMonitorToWait(Object monitor) {
        Monitors.enter(monitor);
        return new Object();
    }

    static void exitMonitor() {
        Monitors.exit();
    }

    static void await(Object monitor) throws InterruptedException {
        Monitors.await(monitor, 0);
    }

    static void awaitFor(Object monitor, long millis) throws InterruptedException {
        Monitors.await(monitor, millis);
    }

    static void notifyOne(Object monitor) {
        Monitors.notify(monitor, false);
    }

    // Tasks.

    static Throwable onCaught(Throwable thrown) {
        var thread = Scheduler.find(Thread.currentThread());
        if (thread != null)
            thread.scheduler().caughtAssertions().record(thrown, "a future or an executor");
        return thrown;
    }

    static void onFutureFailed(Object result, @Nullable Throwable thrown) {
        if (thrown != null) onCaught(thrown);
    }

    // Clocks.

    static long nanoTime() {
        return Scheduler.current().nanoTime();
    }

    static long currentTimeMillis() {
        return Scheduler.current().currentTimeMillis();
    }

    static Instant instant() {
        var thread = Scheduler.current();
        thread.onPoll();
        return Instant.ofEpochMilli(thread.currentTimeMillis());
    }

    // Randomness.

    static long seed() {
        return JdkState.current().random().nextLong();
    }

    static Random random(@Nullable Random real) {
        return isRepeatable() ? JdkState.current().random() : new Random();
    }

    static AtomicLong seeder(AtomicLong real) {
        return isRepeatable() ? new AtomicLong(seed()) : real;
    }

    static void fill(SecureRandom real, byte[] bytes) {
        JdkState.current().random().nextBytes(bytes);
    }

    static byte[] randomBytes(SecureRandom real, int count) {
        byte[] bytes = new byte[count];
        fill(real, bytes);
        return bytes;
    }

    /// Threads never contend, so they can all use the same cell of a striped structure.
    static int probe() {
        return 1;
    }

    static int advanceProbe(int probe) {
        return probe + 1;
    }

    static long noSalt(long real) {
        return 0;
    }

    static boolean alwaysTrue(boolean real) {
        return true;
    }

    // The environment.

    /// Direct buffers are exempt: only the JDK's cleaner watches them, and it frees their memory.
    static void retain(Reference<?> reference, @Nullable Object referent) {
        if (referent != null && !(referent instanceof Buffer)) JdkState.current().retain(referent);
    }

    static Reference<?> awaitReference(ReferenceQueue<?> queue) throws InterruptedException {
        while (true) {
            var reference = awaitReferenceFor(queue, 1_000);
            if (reference != null) return reference;
        }
    }

    /// Nothing is collected during a simulation, so only the application itself enqueues anything.
    static @Nullable Reference<?> awaitReferenceFor(ReferenceQueue<?> queue, long millis)
            throws InterruptedException {
        if (millis == 0) return awaitReference(queue);
        var reference = queue.poll();
        if (reference != null) return reference;
        Thread.sleep(millis);
        return queue.poll();
    }

    static void onArenaOpened(AutoCloseable arena) {
        if (isRepeatable()) JdkState.current().closeAtEnd(arena);
    }

    /// The JVM orders methods by the address of their names.
    static void sortMethods(Class<?> type, Method[] methods) {
        if (type.getClassLoader() instanceof ApplicationLoader)
            Arrays.sort(methods, Comparator.comparing(Method::getName));
    }

    static void onFieldAccess(Field field) {
        if (Modifier.isStatic(field.getModifiers()))
            StaticState.initialize(field.getDeclaringClass());
    }

    static void onStaticLookup(MethodHandles.Lookup lookup, Class<?> type) {
        StaticState.initialize(type);
    }

    static int processors() {
        return isRepeatable() ? JdkState.PROCESSORS : Runtime.getRuntime().availableProcessors();
    }

    /// Returns the number of tasks into which a parallel stream is split.
    static int leafTarget(int real) {
        return 4 * (JdkState.PROCESSORS - 1);
    }

    // Generated classes.

    static boolean isLookupOfApplication(MethodHandles.Lookup lookup, byte[] classFile) {
        return GeneratedClasses.isFor(lookup, classFile);
    }

    static Class<?> defineBeside(MethodHandles.Lookup lookup, byte[] classFile) {
        var loader = Objects.requireNonNull(lookup.lookupClass().getClassLoader());
        return defineIn(loader, null, classFile, 0, classFile.length);
    }

    /// Returns whether a library calls the protected method by reflection.
    static boolean isInjection(ClassLoader loader) {
        return loader instanceof ApplicationLoader application && !application.isDefining();
    }

    static Class<?> defineIn(
            ClassLoader loader, @Nullable String name, byte[] bytes, int offset, int length) {
        return ((ApplicationLoader) loader)
                .generated()
                .define(Arrays.copyOfRange(bytes, offset, offset + length));
    }

    static boolean isHiddenClass(ClassLoader loader, @Nullable String name) {
        return loader instanceof ApplicationLoader application
                && application.generated().isHidden(name);
    }

    static @Nullable Class<?> noClass() {
        return null;
    }

    // The network.

    static SocketImplFactory socketFactory(@Nullable SocketImplFactory real) {
        return NetworkStack.current();
    }

    static SelectorProvider selectors() {
        return SimulatedSelectorProvider.INSTANCE;
    }

    static InetAddress[] resolve(String name) throws UnknownHostException {
        return new InetAddress[] {NetworkStack.current().resolve(name)};
    }

    static String reverseLookup(InetAddress address) {
        return address.getHostAddress();
    }

    static InetAddress localHost() {
        return NetworkStack.current().localAddress();
    }

    // Guards.

    static void refuseSocket() {
        throw NetworkStack.refuse("uses a real socket");
    }

    static void refuseProcess() {
        throw Scheduler.escape(
                "starts a process",
                "A process would run outside the simulation: start it before the test, or replace it with a fake.");
    }

    static void refuseExit() {
        throw Scheduler.escape("exits the JVM", "Return or throw an exception instead.");
    }

    /// Throws what the JDK throws on a platform without a linker, for which libraries are prepared.
    static void refuseLinker() {
        throw new UnsupportedOperationException(
                "A simulation cannot call native functions. Use an implementation in pure Java.");
    }
}
