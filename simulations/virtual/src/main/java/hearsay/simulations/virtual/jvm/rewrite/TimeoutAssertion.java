package hearsay.simulations.virtual.jvm.rewrite;

import java.lang.reflect.InvocationTargetException;
import java.time.Duration;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// JUnit's `assertTimeout` on the simulated clock. JUnit itself is not rewritten, so it would
/// measure real time and accept any simulated delay.
final class TimeoutAssertion {

    private TimeoutAssertion() {}

    /// @param message a string, a supplier of one, or null
    /// @param codeType JUnit's functional interface, which this module may be unable to see
    static @Nullable Object check(
            Duration timeout, Object code, @Nullable Object message, Class<?> codeType)
            throws Throwable {
        long startNanos = ApplicationHooks.nanoTime();
        Object result;
        try {
            result = codeType.getMethods()[0].invoke(code);
        } catch (InvocationTargetException e) {
            throw e.getTargetException();
        }
        var excess = Duration.ofNanos(ApplicationHooks.nanoTime() - startNanos).minus(timeout);
        if (excess.toMillis() <= 0) return result;
        Object text = message instanceof Supplier<?> supplier ? supplier.get() : message;
        throw new AssertionError(
                "%sexecution exceeded timeout of %s ms by %s ms"
                        .formatted(
                                text == null ? "" : text + " ==> ",
                                timeout.toMillis(),
                                excess.toMillis()));
    }
}
