package hearsay.simulations.junit;

import java.lang.annotation.Annotation;
import java.lang.reflect.AnnotatedElement;
import java.lang.reflect.Constructor;
import java.lang.reflect.Method;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.extension.AfterTestExecutionCallback;
import org.junit.jupiter.api.extension.BeforeAllCallback;
import org.junit.jupiter.api.extension.ConditionEvaluationResult;
import org.junit.jupiter.api.extension.ExecutionCondition;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.extension.ExtensionConfigurationException;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.InvocationInterceptor;
import org.junit.jupiter.api.extension.ReflectiveInvocationContext;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;
import org.junit.platform.commons.support.AnnotationSupport;
import org.junit.platform.commons.support.HierarchyTraversalMode;
import org.junit.platform.commons.support.ReflectionSupport;

/// The JUnit extension that implements [Simulated]. It keeps JUnit from running the test's
/// constructor and methods in real time, and hands them to a [SeedCampaign] instead.
public final class SimulatedExtension
        implements ExecutionCondition,
                BeforeAllCallback,
                InvocationInterceptor,
                AfterTestExecutionCallback {

    private static final ExtensionContext.Namespace NAMESPACE =
            ExtensionContext.Namespace.create(SimulatedExtension.class);

    /// Refuses other extensions before they can act, because they would do so in real time and on
    /// an instance that the simulation does not use.
    @Override
    public ConditionEvaluationResult evaluateExecutionCondition(ExtensionContext context) {
        for (var element : HearsayExtension.elementsOf(context)) {
            refuseExtensions(element);
            if (!(element instanceof Class<?> type)) continue;
            if (!isSimulated(context, type)) RealTimeSetUp.refuse(type);
            for (var field :
                    ReflectionSupport.findFields(type, _ -> true, HierarchyTraversalMode.TOP_DOWN))
                refuseExtensions(field);
        }
        return ConditionEvaluationResult.enabled("no other extension applies");
    }

    /// Returns whether this class of the context, or one that encloses it, is annotated.
    private static boolean isSimulated(ExtensionContext context, Class<?> type) {
        var elements = HearsayExtension.elementsOf(context);
        return elements.subList(elements.indexOf(type), elements.size()).stream()
                .anyMatch(element -> AnnotationSupport.isAnnotated(element, Simulated.class));
    }

    private static void refuseExtensions(AnnotatedElement element) {
        var names = new ArrayList<String>();
        for (var annotation : List.of(RegisterExtension.class, TempDir.class))
            if (AnnotationSupport.isAnnotated(element, annotation))
                names.add("@" + annotation.getSimpleName());
        for (var extendWith :
                AnnotationSupport.findRepeatableAnnotations(element, ExtendWith.class))
            for (var extension : extendWith.value())
                if (!isCompatible(extension)) names.add(extension.getSimpleName());
        if (names.isEmpty()) return;
        throw new ExtensionConfigurationException(
                "@Simulated cannot be combined with %s on %s, which would run outside the simulation. Create its objects in the test or in @BeforeEach instead."
                        .formatted(names.get(0), element));
    }

    private static boolean isCompatible(Class<?> extension) {
        // It would fill the fields of JUnit's instance only.
        if (extension.getSimpleName().equals("ParameterizedClassExtension")) return false;
        return extension.getName().startsWith("org.junit.")
                || extension.getPackageName().equals(Simulated.class.getPackageName())
                || List.of(extension.getInterfaces()).equals(List.of(ExecutionCondition.class));
    }

    @Override
    public void beforeAll(ExtensionContext context) {
        StaticInitializerProbe.check(context.getRequiredTestClass());
    }

    /// Gives JUnit an instance on which no constructor or field initializer has run, since those
    /// could connect to a real server.
    @Override
    public <T> T interceptTestClassConstructor(
            Invocation<T> invocation,
            ReflectiveInvocationContext<Constructor<T>> call,
            ExtensionContext context)
            throws ReflectiveOperationException {
        invocation.skip();
        Class<T> type = call.getExecutable().getDeclaringClass();
        StaticInitializerProbe.check(type);
        var factory = Class.forName("sun.reflect.ReflectionFactory");
        var blank =
                (Constructor<?>)
                        factory.getMethod(
                                        "newConstructorForSerialization",
                                        Class.class,
                                        Constructor.class)
                                .invoke(
                                        factory.getMethod("getReflectionFactory").invoke(null),
                                        type,
                                        Object.class.getConstructor());
        return type.cast(blank.newInstance());
    }

    @Override
    public void interceptBeforeAllMethod(
            Invocation<@Nullable Void> invocation,
            ReflectiveInvocationContext<Method> call,
            ExtensionContext context) {
        invocation.skip();
    }

    @Override
    public void interceptBeforeEachMethod(
            Invocation<@Nullable Void> invocation,
            ReflectiveInvocationContext<Method> call,
            ExtensionContext context) {
        invocation.skip();
    }

    @Override
    public void interceptAfterEachMethod(
            Invocation<@Nullable Void> invocation,
            ReflectiveInvocationContext<Method> call,
            ExtensionContext context) {
        invocation.skip();
    }

    @Override
    public void interceptAfterAllMethod(
            Invocation<@Nullable Void> invocation,
            ReflectiveInvocationContext<Method> call,
            ExtensionContext context) {
        invocation.skip();
    }

    @Override
    public void interceptTestMethod(
            Invocation<@Nullable Void> invocation,
            ReflectiveInvocationContext<Method> call,
            ExtensionContext context) {
        invocation.skip();
        context.getStore(NAMESPACE).put(context.getUniqueId(), call);
    }

    /// Runs the seeds. In place of the test method they would be inside JUnit's timeout, which
    /// counts the real time of all seeds together.
    @Override
    public void afterTestExecution(ExtensionContext context) {
        // Without a call, JUnit has failed the test already, for example over its parameters.
        if (!(context.getStore(NAMESPACE).remove(context.getUniqueId())
                instanceof ReflectiveInvocationContext<?> call)) return;
        var classes = new ArrayList<Class<?>>();
        for (var instance : context.getRequiredTestInstances().getAllInstances())
            classes.add(instance.getClass());
        var test =
                new TestLifecycle(
                        classes,
                        (Method) call.getExecutable(),
                        call.getArguments(),
                        new VirtualTimeouts(context));
        var settings =
                HearsayExtension.simulationOf(context)
                        .orElseThrow(() ->
                                new ExtensionConfigurationException(
                                        "use @Simulated instead of registering its extension"));
        var campaign = new SeedCampaign(settings, fixtureOf(context), test);
        campaign.run();
        var failure = HearsayExtension.judge(context, campaign.doubts());
        if (failure != null) throw failure;
    }

    @Override
    public void interceptTestTemplateMethod(
            Invocation<@Nullable Void> invocation,
            ReflectiveInvocationContext<Method> call,
            ExtensionContext context) {
        interceptTestMethod(invocation, call, context);
    }

    @Override
    public <T extends @Nullable Object> T interceptTestFactoryMethod(
            Invocation<T> invocation,
            ReflectiveInvocationContext<Method> call,
            ExtensionContext context) {
        throw new ExtensionConfigurationException(
                "@Simulated cannot run a @TestFactory; use @Test or @ParameterizedTest");
    }

    /// Returns the innermost annotation that requests nodes.
    private static Annotation fixtureOf(ExtensionContext context) {
        var found = new ArrayList<Annotation>();
        for (var kind : HearsayExtension.Kind.values()) {
            for (var element : HearsayExtension.elementsOf(context)) {
                var annotation = kind.annotationOf(element);
                if (annotation == null) continue;
                found.add(annotation);
                break;
            }
        }
        if (found.size() == 1) return found.get(0);
        throw new ExtensionConfigurationException(
                "a @Simulated test needs exactly one of @HearsayRedis, @HearsayCluster, @HearsaySentinel and @HearsayManagedPrimary, but has "
                        + found.size());
    }
}
