package hearsay.simulations.virtual.jvm.patch;

import hearsay.simulations.virtual.jvm.patch.Patch.CallPatch;
import hearsay.simulations.virtual.jvm.patch.Patch.CatchPatch;
import hearsay.simulations.virtual.jvm.patch.Patch.FieldPatch;
import hearsay.simulations.virtual.jvm.patch.Patch.MethodPatch;
import hearsay.simulations.virtual.jvm.patch.Patch.MonitorPatch;
import hearsay.simulations.virtual.jvm.patch.Patch.Position;
import hearsay.simulations.virtual.jvm.patch.Patch.Subject;
import java.util.List;
import java.util.stream.Stream;

/// The table of all changes to JDK 25.
final class JdkPatches {

    private static final String THREAD = "java/lang/Thread";
    private static final String CONCURRENT = "java/util/concurrent/";
    private static final String UNSAFE = "jdk/internal/misc/Unsafe";
    private static final String OBJECT = "java/lang/Object";
    private static final String RUNTIME = "java/lang/Runtime";
    private static final String TIMER = "java/util/Timer*";
    private static final String INET_ADDRESS = "java/net/InetAddress";
    private static final String LOOKUP = "java/lang/invoke/MethodHandles$Lookup";
    private static final String CLASS_LOADER = "java/lang/ClassLoader";
    private static final String LOCK = CONCURRENT + "locks/ReentrantLock";
    private static final String REPEATABLE = "isRepeatable";

    private static final List<Patch> THREADS =
            List.of(
                    after(THREAD, "<init>(Ljava/lang/ThreadGroup;Ljava/lang/String;I", "adopt"),
                    instead(THREAD, "start(", "start").when("isApplicationThread"),
                    instead(THREAD, "alive(", "isAlive").onSimulatedReceiver(),
                    instead(THREAD, "threadState(", "state").onSimulatedReceiver(),
                    instead(THREAD, "asyncGetStackTrace(", "stackTrace").onSimulatedReceiver(),
                    instead(THREAD, "join(J)", "join").onSimulatedReceiver(),
                    before(THREAD, "interrupt(", "onInterrupted").onSimulatedReceiver(),
                    instead(THREAD, "sleepNanos(", "sleep"),
                    instead(THREAD, "yield(", "yieldTurn"),
                    instead(THREAD, "genThreadName(", "threadName").when(REPEATABLE),
                    instead("java/lang/ThreadBuilders", "newVirtualThread(", "newVirtualThread")
                            .when(REPEATABLE),
                    redirect(CONCURRENT + "*", UNSAFE, "park", "(ZJ)V", "park"),
                    new CallPatch(
                            CONCURRENT + "*",
                            false,
                            UNSAFE,
                            "unpark",
                            "(Ljava/lang/Object;)V",
                            "unpark",
                            Subject.ARGUMENT),
                    instead(LOCK, "lock(", "onLocked").when("tryLock"),
                    instead(LOCK, "lockInterruptibly(", "onLocked").when("tryLockInterruptibly"),
                    field(CONCURRENT + "ForkJoinPool", "common", "commonPool"),
                    field(CONCURRENT + "ForkJoinTask", "common", "commonPool"),
                    field(CONCURRENT + "CompletableFuture", "ASYNC_POOL", "commonPool"),
                    field(
                            CONCURRENT + "CompletableFuture$DelayedExecutor",
                            "ASYNC_POOL",
                            "commonPool"),
                    field(CONCURRENT + "Executors$DefaultThreadFactory", "poolNumber", "counter"),
                    field("java/util/Timer", "nextSerialNumber", "counter"));

    /// The JDK's classes that run application code, which may block, inside a monitor; or that
    /// wait.
    private static final List<Patch> MONITORS =
            List.of(
                    new MonitorPatch(CONCURRENT + "ConcurrentHashMap", "enterMonitor"),
                    new MonitorPatch(CONCURRENT + "CopyOnWriteArrayList", "enterMonitor"),
                    new MonitorPatch("java/util/Collections$Synchronized*", "enterMonitor"),
                    new MonitorPatch(TIMER, "enterMonitorToWait"),
                    redirect(TIMER, OBJECT, "wait", "()V", "await"),
                    redirect(TIMER, OBJECT, "wait", "(J)V", "awaitFor"),
                    redirect(TIMER, OBJECT, "notify", "()V", "notifyOne"));

    /// Futures and executors keep the exceptions of their tasks, failed assertions included.
    private static final List<Patch> TASKS =
            List.of(
                    new CatchPatch(CONCURRENT + "*", "onCaught"),
                    after(CONCURRENT + "CompletableFuture$AltResult", "<init>(", "onFutureFailed"));

    private static final List<Patch> CLOCKS =
            Stream.concat(
                            Stream.of(instead("java/time/Clock", "currentInstant(", "instant")),
                            Stream.of(
                                            CONCURRENT + "*",
                                            "java/time/Clock$*",
                                            "java/util/Date*",
                                            "java/util/Calendar*",
                                            "java/util/GregorianCalendar*",
                                            "sun/util/locale/provider/CalendarProviderImpl*",
                                            "java/util/Random*",
                                            TIMER)
                                    .flatMap(JdkPatches::clocksOf))
                    .toList();

    private static final List<Patch> RANDOMNESS =
            List.of(
                    instead("java/util/Random", "seedUniquifier(", "seed").when(REPEATABLE),
                    field("java/lang/Math", "randomNumberGenerator", "random"),
                    field("java/lang/StrictMath", "randomNumberGenerator", "random"),
                    field("java/util/Collections", "r", "random"),
                    field("java/util/SplittableRandom", "defaultGen", "seeder"),
                    field("jdk/internal/random/*", "defaultGen", "seeder"),
                    field("jdk/internal/random/*", "DEFAULT_GEN", "seeder"),
                    instead("java/security/SecureRandom", "nextBytes(", "fill").when(REPEATABLE),
                    instead("java/security/SecureRandom", "generateSeed(", "randomBytes")
                            .when(REPEATABLE),
                    // The probe belongs to the carrier thread, which outlives a simulation.
                    instead(CONCURRENT + "ThreadLocalRandom", "getProbe(", "probe"),
                    instead(CONCURRENT + "ThreadLocalRandom", "advanceProbe(", "advanceProbe"),
                    // Set.of and Map.of iterate in a different order in each JVM.
                    field("java/util/ImmutableCollections$*", "SALT32L", "noSalt"),
                    field("java/util/ImmutableCollections$*", "REVERSE", "alwaysTrue"));

    /// Everything else that differs between JVMs or machines, or between the first seed and others.
    private static final List<Patch> ENVIRONMENT =
            List.of(
                    after(
                            "java/lang/ref/Reference",
                            "<init>(Ljava/lang/Object;Ljava/lang/ref/ReferenceQueue;",
                            "retain"),
                    instead("java/lang/ref/ReferenceQueue", "remove()", "awaitReference"),
                    instead("java/lang/ref/ReferenceQueue", "remove(J)", "awaitReferenceFor"),
                    after("jdk/internal/foreign/ArenaImpl", "<init>(", "onArenaOpened"),
                    before("jdk/internal/reflect/Reflection", "filterMethods(", "sortMethods"),
                    before("java/lang/reflect/Field", "getFieldAccessor(", "onFieldAccess"),
                    before("java/lang/reflect/Field", "getOverrideFieldAccessor(", "onFieldAccess"),
                    before(LOOKUP, "findStaticGetter(", "onStaticLookup"),
                    before(LOOKUP, "findStaticSetter(", "onStaticLookup"),
                    before(LOOKUP, "findStaticVarHandle(", "onStaticLookup"),
                    processorsOf(CONCURRENT + "ForkJoinPool"),
                    processorsOf(CONCURRENT + "Executors"),
                    field(
                            CONCURRENT + "LinkedTransferQueue$DualNode",
                            "isUniprocessor",
                            "alwaysTrue"),
                    field("java/util/stream/AbstractTask", "LEAF_TARGET", "leafTarget"));

    private static final List<Patch> GENERATED_CLASSES =
            List.of(
                    instead(LOOKUP, "defineClass(", "defineBeside").when("isLookupOfApplication"),
                    instead(
                                    CLASS_LOADER,
                                    "defineClass(Ljava/lang/String;[BIILjava/security/",
                                    "defineIn")
                            .when("isInjection"),
                    instead(CLASS_LOADER, "findLoadedClass(", "noClass").when("isHiddenClass"));

    private static final List<Patch> NETWORK =
            List.of(
                    field("java/net/Socket", "factory", "socketFactory"),
                    instead("java/nio/channels/spi/SelectorProvider", "provider(", "selectors"),
                    instead(INET_ADDRESS, "getAllByName0(Ljava/lang/String;Z", "resolve"),
                    instead(INET_ADDRESS, "getHostFromNameService(", "reverseLookup"),
                    instead(INET_ADDRESS, "getLocalHost(", "localHost"));

    /// Every route to a real socket passes one of these methods, whatever API it started from.
    private static final List<Patch> GUARDS =
            List.of(
                    before("sun/nio/ch/Net", "socket(", "refuseSocket"),
                    before("sun/nio/ch/Net", "serverSocket(", "refuseSocket"),
                    before("sun/nio/ch/Net", "connect(", "refuseSocket"),
                    before("sun/nio/ch/UnixDomainSockets", "socket(", "refuseSocket"),
                    before("sun/nio/ch/UnixDomainSockets", "connect(", "refuseSocket"),
                    before("sun/nio/ch/SocketDispatcher", "write", "refuseSocket"),
                    before("sun/nio/ch/SocketDispatcher", "read", "refuseSocket"),
                    before("sun/nio/ch/DatagramDispatcher", "write", "refuseSocket"),
                    before("sun/nio/ch/DatagramChannelImpl", "send(", "refuseSocket"),
                    before("java/nio/channels/AsynchronousSocketChannel", "open(", "refuseSocket"),
                    before(INET_ADDRESS, "isReachable(", "refuseSocket"),
                    before("java/lang/ProcessBuilder", "start(", "refuseProcess"),
                    before(RUNTIME, "exit(", "refuseExit"),
                    before(RUNTIME, "halt(", "refuseExit"),
                    before("java/lang/foreign/Linker", "nativeLinker(", "refuseLinker"));

    static final List<Patch> ALL =
            Stream.of(
                            THREADS,
                            MONITORS,
                            TASKS,
                            CLOCKS,
                            RANDOMNESS,
                            ENVIRONMENT,
                            GENERATED_CLASSES,
                            NETWORK,
                            GUARDS)
                    .flatMap(List::stream)
                    .toList();

    private JdkPatches() {}

    private static MethodPatch before(String type, String method, String hook) {
        return new MethodPatch(type, method, Position.BEFORE, hook, Subject.CALLER, null);
    }

    private static MethodPatch instead(String type, String method, String hook) {
        return new MethodPatch(type, method, Position.INSTEAD, hook, Subject.CALLER, null);
    }

    private static MethodPatch after(String type, String method, String hook) {
        return new MethodPatch(type, method, Position.AFTER, hook, Subject.CALLER, null);
    }

    private static Patch field(String target, String field, String hook) {
        return new FieldPatch(target, field, hook);
    }

    private static Patch redirect(
            String target, String owner, String name, String descriptor, String hook) {
        return new CallPatch(target, false, owner, name, descriptor, hook, Subject.CALLER);
    }

    private static Patch processorsOf(String target) {
        return redirect(target, RUNTIME, "availableProcessors", "()I", "processors");
    }

    private static Stream<Patch> clocksOf(String target) {
        return Stream.of("nanoTime", "currentTimeMillis")
                .map(clock ->
                        new CallPatch(
                                target,
                                true,
                                "java/lang/System",
                                clock,
                                "()J",
                                clock,
                                Subject.CALLER));
    }
}
