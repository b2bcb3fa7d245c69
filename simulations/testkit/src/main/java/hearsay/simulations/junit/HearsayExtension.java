package hearsay.simulations.junit;

import hearsay.simulations.junit.NodePool.Lease;
import hearsay.simulations.testkit.hosting.TestDoubt;
import java.lang.annotation.Annotation;
import java.lang.reflect.AnnotatedElement;
import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.extension.AfterAllCallback;
import org.junit.jupiter.api.extension.AfterEachCallback;
import org.junit.jupiter.api.extension.BeforeAllCallback;
import org.junit.jupiter.api.extension.BeforeEachCallback;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.ExtensionContext.Namespace;
import org.junit.jupiter.api.extension.InvocationInterceptor;
import org.junit.jupiter.api.extension.ParameterContext;
import org.junit.jupiter.api.extension.ParameterResolutionException;
import org.junit.jupiter.api.extension.ParameterResolver;
import org.junit.jupiter.api.extension.ReflectiveInvocationContext;
import org.junit.jupiter.api.extension.TestExecutionExceptionHandler;
import org.junit.jupiter.api.extension.TestInstancePostProcessor;
import org.junit.platform.commons.support.AnnotationSupport;
import org.junit.platform.commons.support.HierarchyTraversalMode;
import org.junit.platform.commons.support.ReflectionSupport;

/// The JUnit extension that implements [HearsayCluster], [HearsayRedis], [HearsaySentinel] and
/// [HearsayManagedPrimary].
///
/// Nodes start when they are first needed: by a constructor parameter, a field or `@BeforeAll`. It
/// starts none for a [Simulated] test.
public final class HearsayExtension
        implements BeforeAllCallback,
                AfterAllCallback,
                TestInstancePostProcessor,
                BeforeEachCallback,
                AfterEachCallback,
                ParameterResolver,
                InvocationInterceptor,
                TestExecutionExceptionHandler {

    private static final Namespace NAMESPACE = Namespace.create(HearsayExtension.class);
    private static final String SPRING_EXTENSION_NAME = "SpringExtension";

    /// Stops the remaining nodes when the test run ends.
    @SuppressWarnings("deprecation") // JUnit before 5.13 closes only CloseableResource.
    private static final class PoolCleaner
            implements ExtensionContext.Store.CloseableResource, AutoCloseable {
        @Override
        public void close() {
            Kind.pool().clear();
        }
    }

    @Override
    public void beforeAll(ExtensionContext context) {
        var type = context.getRequiredTestClass();
        // The extension of a method's @Simulated is registered only after @BeforeAll has run.
        if (!isSimulated(context)
                && !RealTimeSetUp.annotatedMethods(type, Simulated.class).isEmpty())
            RealTimeSetUp.refuse(type);
        for (var kind : Kind.values()) {
            var fixture = classFixture(context, kind);
            if (fixture != null) inject(type, null, fixture.nodes());
        }
    }

    /// Runs the `@BeforeAll` of a nested class on the keys of the enclosing classes, and keeps the
    /// result for the tests of that nested class only.
    @Override
    public void interceptBeforeAllMethod(
            Invocation<@Nullable Void> invocation,
            ReflectiveInvocationContext<Method> method,
            ExtensionContext context)
            throws Throwable {
        var inherited = new ArrayList<Fixture>();
        try {
            for (var kind : Kind.values()) {
                var fixture = classFixture(context, kind);
                if (fixture == null || fixture.isOwnedBy(context) || !fixture.lock()) continue;
                inherited.add(fixture);
                fixture.reset(context);
            }
            invocation.proceed();
            for (var fixture : inherited) fixture.saveKeys(context);
        } finally {
            for (var fixture : inherited) fixture.lease.testLock().unlock();
        }
    }

    @Override
    public void postProcessTestInstance(Object instance, ExtensionContext context) {
        for (var kind : Kind.values()) {
            var fixture = classFixture(context, kind);
            if (fixture != null) inject(instance.getClass(), instance, fixture.nodes());
        }
    }

    @Override
    public void beforeEach(ExtensionContext context) {
        if (isSimulated(context)) return;
        for (var kind : Kind.values()) {
            var requested = context.getElement().map(kind::annotationOf).orElse(null);
            var shared = classFixture(context, kind);
            if (requested != null) {
                Fixture.begin(context, kind, requested);
            } else if (shared != null) {
                if (shared.lock()) shared.reset(context);
                else Fixture.begin(context, kind, shared.annotationOf());
            }
            var fixture = Fixture.of(context, kind);
            if (fixture == null) continue;
            fixture.nodes().beginTest();
            for (var instance : context.getRequiredTestInstances().getAllInstances()) {
                inject(instance.getClass(), instance, fixture.nodes());
            }
        }
    }

    @Override
    public void afterEach(ExtensionContext context) {
        release(context);
    }

    @Override
    public void afterAll(ExtensionContext context) {
        release(context);
    }

    /// Releases the nodes, and fails a test that has passed although it has tested nothing.
    private static void release(ExtensionContext context) {
        Throwable earlier = context.getExecutionException().orElse(null);
        AssertionError failure = null;
        var doubts = new ArrayList<TestDoubt>();
        for (var kind : Kind.values()) {
            var fixture = Fixture.of(context, kind);
            if (fixture == null) continue;
            if (earlier != null) fixture.isExercised = true;
            else if (fixture.isUsedBy(context)) doubts.addAll(fixture.doubtsAfter(context));
            var unapplied =
                    fixture.isUsedBy(context) ? fixture.nodes().takeUnappliedFaults() : null;
            Throwable cause = earlier == null ? unapplied : earlier;
            if (cause != null && fixture.isUsedBy(context))
                FailureLogFile.keepProcessLogs(nameOf(context), fixture.nodes(), cause);
            Fixture.release(context, kind);
            if (unapplied == null) continue;
            if (earlier == null) earlier = failure = unapplied;
            else earlier.addSuppressed(unapplied);
        }
        if (earlier == null) failure = judge(context, doubts);
        if (failure != null) throw failure;
    }

    /// Returns the failure for the doubts of a test or class, and shows its warnings.
    static @Nullable AssertionError judge(ExtensionContext context, List<TestDoubt> doubts) {
        String configured = context.getConfigurationParameter(Strictness.PROPERTY).orElse("");
        return DoubtfulPass.report(
                context.getDisplayName(),
                doubts,
                Strictness.isStrict() || Strictness.parse(configured),
                warnings -> {
                    context.publishReportEntry("hearsay.warning", warnings);
                    // Maven and Gradle do not show report entries.
                    System.err.println(warnings);
                });
    }

    @Override
    public void handleTestExecutionException(ExtensionContext context, Throwable failure)
            throws Throwable {
        if (isSimulated(context)) throw failure;
        for (var kind : Kind.values()) {
            var fixture = Fixture.of(context, kind);
            if (fixture == null) continue;
            var eventLog = fixture.nodes().eventLog();
            var file = FailureLogFile.write(nameOf(context), eventLog);
            // A timeout already includes the event log.
            var text =
                    failure instanceof ClusterTimeout
                            ? ""
                            : fixture.nodes().describeDefaults() + AttachedEventLog.text(eventLog);
            var fileHint = file == null ? "" : "the full event log is in " + file;
            if (text.isEmpty() && fileHint.isEmpty()) continue;
            failure.addSuppressed(
                    new AttachedEventLog(text + (text.isEmpty() ? "" : "\n") + fileHint));
        }
        throw failure;
    }

    private static String nameOf(ExtensionContext context) {
        return context.getRequiredTestClass().getName()
                + context.getTestMethod().map(method -> "." + method.getName()).orElse("");
    }

    @Override
    public boolean supportsParameter(ParameterContext parameter, ExtensionContext context) {
        return kindOf(parameter, context) != null;
    }

    @Override
    public @Nullable Object resolveParameter(ParameterContext parameter, ExtensionContext context) {
        if (isSimulated(context)) return null;
        var kind = kindOf(parameter, context);
        if (kind == null)
            throw new ParameterResolutionException("unsupported parameter: " + parameter);
        var fixture = Fixture.of(context, kind);
        if (fixture == null) fixture = classFixture(context, kind);
        if (fixture != null) return fixture.nodes();
        throw new ParameterResolutionException(
                "no "
                        + kind.annotationName()
                        + " on this test or its class. The nodes of a method's own annotation exist"
                        + " from @BeforeEach on.");
    }

    private static boolean isSimulated(ExtensionContext context) {
        return simulationOf(context).isPresent();
    }

    static Optional<Simulated> simulationOf(ExtensionContext context) {
        return elementsOf(context).stream()
                .flatMap(element ->
                        AnnotationSupport.findAnnotation(element, Simulated.class).stream())
                .findFirst();
    }

    /// Returns the context's method, its class and the enclosing classes, in that order.
    static List<AnnotatedElement> elementsOf(ExtensionContext context) {
        var elements = new ArrayList<AnnotatedElement>();
        for (var each = Optional.of(context); each.isPresent(); each = each.get().getParent())
            each.get().getElement().ifPresent(elements::add);
        return elements;
    }

    /// Returns whether this test class or an enclosing one has a Spring application context, which
    /// Spring may cache for other classes.
    private static boolean usesSpring(Class<?> testClass) {
        for (Class<?> type = testClass; type != null; type = type.getEnclosingClass()) {
            for (var extendWith :
                    AnnotationSupport.findRepeatableAnnotations(type, ExtendWith.class))
                for (var extension : extendWith.value())
                    if (extension.getSimpleName().equals(SPRING_EXTENSION_NAME)) return true;
        }
        return false;
    }

    /// A parameter of a common type, such as [NodeSet], gets the nodes of the nearest annotation.
    private static @Nullable Kind kindOf(ParameterContext parameter, ExtensionContext context) {
        Class<?> type = parameter.getParameter().getType();
        if (!Nodes.class.isAssignableFrom(type)) return null;
        var fitting =
                Stream.of(Kind.values())
                        .filter(kind -> type.isAssignableFrom(kind.type()))
                        .toList();
        if (fitting.size() == 1) return fitting.get(0);
        for (var element : elementsOf(context)) {
            var requested =
                    fitting.stream().filter(kind -> kind.annotationOf(element) != null).toList();
            if (requested.size() > 1)
                throw new ParameterResolutionException(
                        "a %s could be the nodes of each of %s; declare the parameter with its exact type"
                                .formatted(
                                        type.getSimpleName(),
                                        requested.stream().map(Kind::annotationName).toList()));
            if (!requested.isEmpty()) return requested.get(0);
        }
        return null;
    }

    /// Returns the nodes of the test's class or an enclosing class, starting them if necessary.
    private static @Nullable Fixture classFixture(ExtensionContext context, Kind kind) {
        if (isSimulated(context)) return null;
        var classContext = context;
        while (classContext.getTestMethod().isPresent() && classContext.getParent().isPresent())
            classContext = classContext.getParent().get();
        var type = classContext.getTestClass();
        if (type.isEmpty()) return null;
        var requested = kind.annotationOf(type.get());
        var existing = Fixture.of(classContext, kind);
        if (requested == null || existing != null && existing.isOwnedBy(classContext))
            return existing;
        return Fixture.begin(classContext, kind, requested);
    }

    static void inject(Class<?> type, @Nullable Object instance, Nodes nodes) {
        var fields =
                ReflectionSupport.findFields(
                        type,
                        field -> isInjectable(field, instance, nodes),
                        HierarchyTraversalMode.TOP_DOWN);
        for (var field : fields) {
            try {
                field.setAccessible(true);
                field.set(instance, nodes);
            } catch (IllegalAccessException e) {
                throw new IllegalStateException("cannot set " + field, e);
            }
        }
    }

    private static boolean isInjectable(Field field, @Nullable Object instance, Nodes nodes) {
        return field.getType() == nodes.getClass()
                && Modifier.isStatic(field.getModifiers()) == (instance == null)
                && !Modifier.isFinal(field.getModifiers());
    }

    /// A group of nodes and the test class or method that owns it.
    private static final class Fixture {

        private final Annotation requested;
        private final Lease lease;
        private final String ownerId;

        /// Snapshot of the keys before the first test, as written by `@BeforeAll`.
        private @Nullable Object initialKeys;

        /// The snapshot that was taken last, until a test or another `@BeforeAll` uses the nodes.
        private @Nullable Object untouchedKeys;

        /// Whether a test has used the nodes, or has failed.
        private volatile boolean isExercised;

        /// The doubt of the tests that have left the nodes alone.
        private volatile @Nullable TestDoubt unusedDoubt;

        private Fixture(Annotation requested, ExtensionContext context) {
            this.requested = requested;
            ownerId = context.getUniqueId();
            boolean isMethodLevel = context.getTestMethod().isPresent();
            boolean spring = !isMethodLevel && usesSpring(context.getRequiredTestClass());
            lease = Kind.pool().acquire(requested, spring);
            // An application finds fixed ports in its own configuration.
            nodes().onLeased(spring || !Kind.ports(requested).equals(Ports.ANY));
        }

        @SuppressWarnings("deprecation") // The replacement API requires JUnit 6.
        static Fixture begin(ExtensionContext context, Kind kind, Annotation requested) {
            context.getRoot().getStore(NAMESPACE).getOrComputeIfAbsent(PoolCleaner.class);
            var fixture = new Fixture(requested, context);
            context.getStore(NAMESPACE).put(kind, fixture);
            return fixture;
        }

        /// Returns the nodes of the context or of an enclosing class.
        static @Nullable Fixture of(ExtensionContext context, Kind kind) {
            return context.getStore(NAMESPACE).get(kind, Fixture.class);
        }

        static void release(ExtensionContext context, Kind kind) {
            var fixture = of(context, kind);
            if (fixture == null) return;
            if (fixture.isOwnedBy(context)) {
                context.getStore(NAMESPACE).remove(kind);
                Kind.pool().release(fixture.lease);
            } else if (context.getTestMethod().isPresent()) {
                if (fixture.lease.testLock().isHeldByCurrentThread())
                    fixture.lease.testLock().unlock();
            }
        }

        /// Returns whether the faults on these nodes are the context's. Those of shared nodes
        /// belong to the test that holds their lock.
        boolean isUsedBy(ExtensionContext context) {
            var lock = lease.testLock();
            return lock.isHeldByCurrentThread() || (isOwnedBy(context) && !lock.isLocked());
        }

        boolean isOwnedBy(ExtensionContext context) {
            return ownerId.equals(context.getUniqueId());
        }

        Nodes nodes() {
            return lease.nodes();
        }

        /// Returns the doubts about a test or class that has passed. A test may leave the nodes of
        /// its class alone, but then another test of that class has to use them.
        List<TestDoubt> doubtsAfter(ExtensionContext context) {
            if (context.getTestMethod().isEmpty())
                return isOwnedBy(context) && !isExercised && unusedDoubt != null
                        ? List.of(unusedDoubt)
                        : List.of();
            var doubts = new ArrayList<>(nodes().doubts());
            if (!isOwnedBy(context)
                    && nodes().isUntouched()
                    && doubts.size() == 1
                    && doubts.getFirst().kind() == TestDoubt.Kind.NO_APPLICATION) {
                unusedDoubt = doubts.getFirst();
                return List.of();
            }
            isExercised = true;
            String server = RequestedServer.find().orElse("");
            if (!server.isEmpty()
                    && Kind.server(requested).isEmpty()
                    && !nodes().accepts(TestDoubt.Kind.OTHER_SERVER))
                doubts.add(
                        TestDoubt.Kind.OTHER_SERVER.because(
                                "It ran on Hearsay's nodes, not on %s. Add @Simulated to use that server, or name it in the annotation."
                                        .formatted(server)));
            return doubts;
        }

        Annotation annotationOf() {
            return requested;
        }

        /// Waits until no other test of the class is using the nodes.
        ///
        /// @return false if this thread is already inside another test, and would wait for itself
        boolean lock() {
            if (lease.testLock().isHeldByCurrentThread()) return false;
            lease.testLock().lock();
            return true;
        }

        /// Resets the nodes to their state after the innermost `@BeforeAll` around the context.
        void reset(ExtensionContext context) {
            if (initialKeys == null) {
                initialKeys = nodes().group().keys();
                return;
            }
            // A store also has the values of the enclosing contexts.
            Object nestedKeys = context.getStore(NAMESPACE).get(this);
            Object keys = nestedKeys == null ? initialKeys : nestedKeys;
            boolean isUntouched = keys.equals(untouchedKeys);
            untouchedKeys = null;
            if (!isUntouched) nodes().group().renew(keys);
        }

        /// Makes the current keys those with which the tests of a nested class begin.
        void saveKeys(ExtensionContext nestedClass) {
            untouchedKeys = nodes().group().keys();
            nestedClass.getStore(NAMESPACE).put(this, untouchedKeys);
        }
    }

    /// A kind of fixture that a test can request: an annotation and the type of the fields and
    /// parameters that it injects.
    enum Kind {
        CLUSTER(HearsayCluster.class, Cluster.class),
        REDIS(HearsayRedis.class, Redis.class),
        SENTINEL(HearsaySentinel.class, Sentinels.class),
        MANAGED_PRIMARY(HearsayManagedPrimary.class, ManagedPrimary.class);

        /// The pool of nodes shared by all tests in this JVM.
        private static final NodePool POOL = new NodePool(Kind::ports, Kind::start);

        private final Class<? extends Annotation> annotation;
        private final Class<? extends Nodes> type;

        Kind(Class<? extends Annotation> annotation, Class<? extends Nodes> type) {
            this.annotation = annotation;
            this.type = type;
        }

        static NodePool pool() {
            return POOL;
        }

        Class<? extends Nodes> type() {
            return type;
        }

        String annotationName() {
            return "@" + annotation.getSimpleName();
        }

        /// Returns the annotation on a class or method, or null if it is absent.
        @Nullable Annotation annotationOf(AnnotatedElement element) {
            return AnnotationSupport.findAnnotation(element, annotation).orElse(null);
        }

        static Nodes start(Annotation requested) {
            if (requested instanceof HearsayCluster cluster) return Cluster.start(cluster);
            if (requested instanceof HearsaySentinel sentinel) return Sentinels.start(sentinel);
            if (requested instanceof HearsayManagedPrimary primary)
                return ManagedPrimary.start(primary);
            if (requested instanceof HearsayRedis redis) return Redis.start(redis);
            throw new IllegalArgumentException("not a Hearsay annotation: " + requested);
        }

        private static String server(Annotation requested) {
            if (requested instanceof HearsayCluster cluster) return cluster.server();
            if (requested instanceof HearsaySentinel sentinel) return sentinel.server();
            if (requested instanceof HearsayManagedPrimary primary) return primary.server();
            return ((HearsayRedis) requested).server();
        }

        private static Ports ports(Annotation requested) {
            if (requested instanceof HearsayCluster cluster) return Ports.of(cluster.ports());
            if (requested instanceof HearsaySentinel sentinel) return Ports.of(sentinel.ports());
            if (requested instanceof HearsayManagedPrimary primary)
                return Ports.of(primary.ports());
            return Ports.of(((HearsayRedis) requested).ports());
        }
    }
}
