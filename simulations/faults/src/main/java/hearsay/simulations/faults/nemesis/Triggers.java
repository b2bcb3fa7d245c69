package hearsay.simulations.faults.nemesis;

import hearsay.simulations.faults.fault.When;
import hearsay.simulations.faults.testbed.ScenarioTestbed;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.function.LongUnaryOperator;
import java.util.random.RandomGenerator;

/// Runs actions at the times or on the events that a [When] specifies.
final class Triggers {

    private final ScenarioTestbed testbed;
    private final long startNanos;
    private final List<Runnable> subscriptions = new ArrayList<>();
    private boolean isCancelled;
    private final AtomicLong pendingCount = new AtomicLong();

    /// Times are relative to this call.
    Triggers(ScenarioTestbed testbed) {
        this.testbed = testbed;
        startNanos = testbed.nanos();
    }

    /// @param action receives the event that has triggered it, if it was not the time
    void add(When when, Consumer<Optional<ScenarioTestbed.Trigger>> action, RandomGenerator rng) {
        Runnable task = () -> action.accept(Optional.empty());
        switch (when) {
            case When.At(var time) -> at(time.toNanos(), task);
            case When.Every(var gap, var from, var until) ->
                    repeat(from.toNanos(), until.toNanos(), nanos -> nanos + gap.toNanos(), task);
            case When.Between(var from, var until, var meanGap) -> {
                LongUnaryOperator next =
                        nanos ->
                                nanos
                                        - (long)
                                                (meanGap.toNanos()
                                                        * StrictMath.log(1 - rng.nextDouble()));
                if (meanGap.isZero()) at(rng.nextLong(from.toNanos(), until.toNanos()), task);
                else repeat(next.applyAsLong(from.toNanos()), until.toNanos(), next, task);
            }
            case When.On on -> onEvent(on, action);
        }
    }

    /// Cancels all pending actions.
    void cancel() {
        isCancelled = true;
        subscriptions.forEach(Runnable::run);
    }

    /// Returns whether an action still waits for its time or its event.
    boolean hasPending() {
        return pendingCount.get() > 0;
    }

    Duration elapsed() {
        return Duration.ofNanos(testbed.nanos() - startNanos);
    }

    private void at(long nanos, Runnable task) {
        pendingCount.incrementAndGet();
        testbed.at(
                startNanos + nanos,
                () -> {
                    if (!isCancelled) task.run();
                    pendingCount.decrementAndGet();
                });
    }

    private void repeat(long nanos, long untilNanos, LongUnaryOperator next, Runnable task) {
        if (nanos >= untilNanos) return;
        at(
                nanos,
                () -> {
                    task.run();
                    repeat(next.applyAsLong(nanos), untilNanos, next, task);
                });
    }

    private void onEvent(When.On on, Consumer<Optional<ScenarioTestbed.Trigger>> action) {
        var occurrences = new AtomicInteger();
        pendingCount.addAndGet(on.times());
        subscriptions.add(
                testbed.subscribe(
                        on.event(),
                        event -> {
                            if (event.nanos() < startNanos + on.from().toNanos()) return;
                            int number = occurrences.incrementAndGet();
                            if (number < on.nth() || number - on.nth() >= on.times()) return;
                            at(
                                    elapsed().plus(on.delay()).toNanos(),
                                    () -> action.accept(Optional.of(event)));
                            pendingCount.decrementAndGet();
                        }));
    }
}
