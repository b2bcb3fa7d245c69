package hearsay.simulations.virtual.jvm.thread;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// The failed assertions that have been caught by code which did not expect them.
///
/// Futures, executors and event loops catch every `Throwable`, and then store or log it. Their
/// number is open, so this class watches all exception handlers instead. An assertion is recorded
/// when a handler catches it as a `Throwable` or an `Error`, or inside another exception. It is
/// removed if it later reaches code that expects it:
///
/// - a handler that names `AssertionError` or a subclass;
/// - `assertThrows`, or any handler of an assertion library;
/// - any handler in the test's own classes, on the test's own thread, unless it is wrapped.
public final class CaughtAssertions {

    /// A failed assertion, with the thread and the class that first caught it.
    public record Caught(AssertionError error, String threadName, String catcher) {}

    /// Libraries that catch an exception to examine it, to try again, or to report it later.
    private static final List<String> ASSERTION_LIBRARIES =
            List.of(
                    "org.assertj.",
                    "org.awaitility.",
                    "org.testcontainers.shaded.org.awaitility.",
                    "org.testng.",
                    "io.kotest.",
                    "kotlin.test.",
                    "org.scalatest.");

    /// Limit for the nesting of causes and suppressed exceptions, which may form a cycle.
    private static final int MAX_DEPTH = 16;

    private final List<Caught> unexpected = new ArrayList<>();
    private @Nullable Thread testThread;
    private @Nullable Class<?> testClass;

    /// Declares the calling thread as the test's own, and likewise all classes from the same
    /// directory or jar as the given one. Only the first call counts.
    public void declareTest(Class<?> type) {
        if (testClass != null) return;
        testThread = Thread.currentThread();
        testClass = type;
    }

    /// Called at the start of an exception handler of the application.
    ///
    /// @param isCatchAll whether the handler names `Throwable` or `Error`
    public void onCaught(Throwable thrown, Class<?> catcher, boolean isCatchAll) {
        boolean isExpected =
                isOfAssertionLibrary(catcher)
                        || (thrown instanceof AssertionError && (!isCatchAll || isTest(catcher)));
        if (isExpected) expect(thrown);
        else record(thrown, catcher.getName());
    }

    /// Records the failed assertions in an exception that has been caught or stored.
    public void record(Throwable thrown, String catcher) {
        record(thrown, catcher, MAX_DEPTH);
    }

    private void record(@Nullable Throwable thrown, String catcher, int depth) {
        if (thrown == null || depth == 0) return;
        if (thrown instanceof AssertionError error) {
            if (indexOf(error) < 0)
                unexpected.add(new Caught(error, Thread.currentThread().getName(), catcher));
            return;
        }
        // The cause of Awaitility's timeout is an assertion that it has expected to fail.
        if (isOfAssertionLibrary(thrown.getClass())) return;
        record(thrown.getCause(), catcher, depth - 1);
        for (var suppressed : thrown.getSuppressed()) record(suppressed, catcher, depth / 2);
    }

    /// Removes the failed assertions in an exception that the test has expected, or will report.
    public void expect(Throwable thrown) {
        expect(thrown, MAX_DEPTH);
    }

    private void expect(@Nullable Throwable thrown, int depth) {
        if (thrown == null || depth == 0 || unexpected.isEmpty()) return;
        int index = indexOf(thrown);
        if (index >= 0) unexpected.remove(index);
        expect(thrown.getCause(), depth - 1);
        for (var suppressed : thrown.getSuppressed()) expect(suppressed, depth / 2);
    }

    /// Returns the earliest assertion that nothing has expected so far.
    public Optional<Caught> firstUnexpected() {
        return unexpected.stream().findFirst();
    }

    /// Searches without hashing, because identity hashes are part of the simulation.
    @SuppressWarnings("ReferenceEquality")
    private int indexOf(Throwable error) {
        for (int i = unexpected.size() - 1; i >= 0; i--)
            if (unexpected.get(i).error() == error) return i;
        return -1;
    }

    @SuppressWarnings("ReferenceEquality")
    private boolean isTest(Class<?> catcher) {
        return Thread.currentThread() == testThread
                && testClass != null
                && catcher.getProtectionDomain() == testClass.getProtectionDomain();
    }

    private static boolean isOfAssertionLibrary(Class<?> type) {
        for (String prefix : ASSERTION_LIBRARIES)
            if (type.getName().startsWith(prefix)) return true;
        return false;
    }
}
