package hearsay.simulations.junit;

import hearsay.simulations.testkit.hosting.FaultWatch;
import hearsay.simulations.testkit.hosting.TestDoubt;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/// The faults that must have an effect before a test ends. Thread-safe.
final class ExpectedFaults {

    private static final String ADVICE =
            "If that is expected, mark them optional(), or inject them inside optionally(() -> …).";

    /// A fault with the count of what it has affected.
    static final class Expectation {

        private final String text;
        private final LongSupplier hits;
        private final Supplier<String> whyNoHits;
        private volatile boolean isOptional;
        private volatile boolean isRequired;
        private volatile @Nullable FaultWatch watch;

        private Expectation(String text, LongSupplier hits, Supplier<String> whyNoHits) {
            this.text = text;
            this.hits = hits;
            this.whyNoHits = whyNoHits;
        }

        void setWatch(FaultWatch faultWatch) {
            watch = faultWatch;
        }

        void makeOptional() {
            isOptional = true;
        }

        /// Makes the lack of an effect an error outside tests too.
        void makeRequired() {
            isRequired = true;
        }
    }

    private final Queue<Expectation> expectations = new ConcurrentLinkedQueue<>();

    /// Bound on a thread while it is inside [#optionally].
    private final ScopedValue<Boolean> optionalScope = ScopedValue.newInstance();

    /// @param whyNoHits explains a count of 0
    Expectation add(String text, LongSupplier hits, Supplier<String> whyNoHits) {
        var expectation = new Expectation(text, hits, whyNoHits);
        if (!isInsideOptionally()) expectations.add(expectation);
        return expectation;
    }

    /// Returns the doubts about the faults that are not optional.
    List<TestDoubt> doubts() {
        return expectations.stream()
                .filter(fault -> !fault.isOptional)
                .flatMap(fault ->
                        Optional.ofNullable(fault.watch).flatMap(FaultWatch::doubt).stream())
                .toList();
    }

    /// Returns whether there is no fault, apart from optional ones.
    boolean isEmpty() {
        return expectations.stream().allMatch(fault -> fault.isOptional);
    }

    /// Records a fault that is complete and has had no effect.
    void addIneffective(String text, String reason) {
        add(text, () -> 0, () -> reason);
    }

    boolean isInsideOptionally() {
        return optionalScope.isBound();
    }

    void optionally(Runnable action) {
        ScopedValue.where(optionalScope, true).run(action);
    }

    /// Returns the failure for the faults without effect, or null if there are none, and forgets
    /// all faults.
    @Nullable AssertionError takeFailure() {
        List<Expectation> unmet = takeUnmet();
        return unmet.isEmpty() ? null : failure(unmet);
    }

    /// Like [#takeFailure], for nodes that may not belong to a test. Prints a warning instead,
    /// unless the program is [judged as a test][Strictness#isJudgedAsTest] or one of the faults is
    /// required.
    @Nullable AssertionError takeFailureOrWarn() {
        List<Expectation> unmet = takeUnmet();
        if (unmet.isEmpty()) return null;
        if (unmet.stream().anyMatch(fault -> fault.isRequired) || Strictness.isJudgedAsTest())
            return failure(unmet);
        System.err.println(
                "Hearsay warning: these faults had no effect:\n"
                        + describe(unmet)
                        + ADVICE
                        + " To make this an error, set HEARSAY_STRICT=true or -Dhearsay.strict=true.");
        return null;
    }

    private List<Expectation> takeUnmet() {
        var unmet = new ArrayList<Expectation>();
        for (var fault = expectations.poll(); fault != null; fault = expectations.poll())
            if (!fault.isOptional && fault.hits.getAsLong() == 0) unmet.add(fault);
        return unmet;
    }

    private static AssertionError failure(List<Expectation> unmet) {
        return new AssertionError(
                "these faults never fired, so the test did not exercise them:\n"
                        + describe(unmet)
                        + ADVICE);
    }

    private static String describe(List<Expectation> unmet) {
        return unmet.stream()
                .map(fault -> "  %s: %s\n".formatted(fault.text, fault.whyNoHits.get()))
                .collect(Collectors.joining());
    }
}
