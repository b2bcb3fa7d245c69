package hearsay.simulations.junit;

import java.lang.reflect.AnnotatedElement;
import java.lang.reflect.Method;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.TestTemplate;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.ExtensionConfigurationException;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.platform.commons.support.AnnotationSupport;

/// JUnit's [Timeout] and its default timeouts, applied to each seed in virtual time.
final class VirtualTimeouts {

    private static final String PREFIX = "junit.jupiter.execution.timeout.";

    private static final Pattern DURATION =
            Pattern.compile("([1-9]\\d{0,17}) ?(ns|μs|ms|s|m|h|d|)");

    private static final Map<String, TimeUnit> UNITS =
            Map.of(
                    "ns", TimeUnit.NANOSECONDS,
                    "μs", TimeUnit.MICROSECONDS,
                    "ms", TimeUnit.MILLISECONDS,
                    "s", TimeUnit.SECONDS,
                    "", TimeUnit.SECONDS,
                    "m", TimeUnit.MINUTES,
                    "h", TimeUnit.HOURS,
                    "d", TimeUnit.DAYS);

    interface Call {
        void run() throws ReflectiveOperationException;
    }

    private final ExtensionContext context;

    /// @param context the context of the test method
    VirtualTimeouts(ExtensionContext context) {
        this.context = context;
    }

    /// Returns the timeout of the test method, which may be that of a class around it.
    @Nullable Duration ofTest() {
        boolean isTemplate =
                AnnotationSupport.isAnnotated(context.getRequiredTestMethod(), TestTemplate.class);
        return find(
                HearsayExtension.elementsOf(context),
                isTemplate ? "testtemplate" : "test",
                "testable");
    }

    /// Returns the timeout of a lifecycle method, to which that of its class does not apply.
    ///
    /// @param kind the method's annotation, such as `BeforeEach`
    @Nullable Duration ofLifecycle(Method method, Class<?> kind) {
        return find(List.of(method), kind.getSimpleName().toLowerCase(Locale.ROOT), "lifecycle");
    }

    private @Nullable Duration find(List<AnnotatedElement> elements, String kind, String group) {
        // A debugger stops virtual time too, so disabled_on_debug leaves the timeouts on.
        if (context.getConfigurationParameter(PREFIX + "mode")
                .orElse("")
                .strip()
                .equalsIgnoreCase("disabled")) return null;
        var annotated =
                elements.stream()
                        .flatMap(element ->
                                AnnotationSupport.findAnnotation(element, Timeout.class).stream())
                        .map(timeout -> Duration.ofNanos(timeout.unit().toNanos(timeout.value())))
                        .findFirst();
        return annotated
                .or(() ->
                        Stream.of(kind + ".method.default", group + ".method.default", "default")
                                .flatMap(name -> configured(PREFIX + name).stream())
                                .findFirst())
                .orElse(null);
    }

    private Optional<Duration> configured(String name) {
        return context.getConfigurationParameter(name)
                .map(text -> {
                    var match = DURATION.matcher(text.strip().toLowerCase(Locale.ROOT));
                    if (!match.matches())
                        throw new ExtensionConfigurationException(
                                "%s must be a duration such as 500 ms, 10 s or 2 m, but was '%s'"
                                        .formatted(name, text));
                    var unit = Objects.requireNonNull(UNITS.get(match.group(2)));
                    return Duration.ofNanos(unit.toNanos(Long.parseLong(match.group(1))));
                });
    }

    /// Runs a method on the calling thread, which is a simulated one, and interrupts it when the
    /// timeout expires. The JDK's executors use the virtual clock there.
    static void run(String methodName, Duration timeout, Call call)
            throws ReflectiveOperationException, TimeoutException {
        var timer = new ScheduledThreadPoolExecutor(1, task -> new Thread(task, "timeout"));
        var interrupt =
                timer.schedule(
                        Thread.currentThread()::interrupt, timeout.toNanos(), TimeUnit.NANOSECONDS);
        ReflectiveOperationException failure = null;
        try {
            call.run();
        } catch (ReflectiveOperationException e) {
            failure = e;
        }
        // After a pause of the process, the method may return before the timer's thread has run.
        boolean hasExpired = interrupt.getDelay(TimeUnit.NANOSECONDS) <= 0;
        interrupt.cancel(false);
        var _ = timer.shutdownNow();
        if (hasExpired) {
            boolean _ = Thread.interrupted();
            var expiry =
                    new TimeoutException(
                            "%s() timed out after %s ms of virtual time"
                                    .formatted(methodName, timeout.toMillis()));
            if (failure != null) expiry.addSuppressed(TestLifecycle.unwrap(failure));
            throw expiry;
        }
        if (failure != null) throw failure;
    }
}
