package hearsay.simulations.simulator.experiment.runner;

import hearsay.simulations.faults.fault.Quantities;
import hearsay.simulations.faults.fault.ScheduledFault;
import hearsay.simulations.faults.fault.When;
import hearsay.simulations.simulator.load.workload.KeyDistribution;
import hearsay.simulations.simulator.load.workload.Workload;
import hearsay.simulations.simulator.run.scenario.Scenario;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Predicate;

/// Minimizes a scenario that violates an invariant. Faults are removed first, in groups and then
/// one by one; then workloads; then operations and time.
///
/// The result is 1-minimal: no single further reduction preserves the violation.
///
/// Source: A. Zeller and R. Hildebrandt, "Simplifying and Isolating Failure-Inducing Input", 2002.
public final class Shrinker {

    private static final Duration MIN_DURATION = Duration.ofMillis(10);

    private final Predicate<Scenario> violates;
    private final Consumer<String> onReduction;
    private int attemptCount;
    private final int maxAttempts;

    /// @param violates tests whether a scenario violates the invariant
    /// @param onReduction receives a description of every successful reduction
    /// @param maxAttempts maximum number of scenarios to try
    public Shrinker(Predicate<Scenario> violates, Consumer<String> onReduction, int maxAttempts) {
        this.violates = violates;
        this.onReduction = onReduction;
        this.maxAttempts = maxAttempts;
    }

    public int attemptCount() {
        return attemptCount;
    }

    /// @param scenario a scenario that violates the invariant
    public Scenario shrink(Scenario scenario) {
        Scenario smallest = scenario;
        Scenario previous;
        do {
            previous = smallest;
            smallest = removeFaults(smallest);
            smallest = removeWorkloads(smallest);
            smallest = reduceDuration(smallest);
            smallest = shortenFaults(smallest);
            smallest = shrinkWorkloads(smallest);
        } while (!smallest.equals(previous) && attemptCount < maxAttempts);
        return smallest;
    }

    /// Tries to remove half of the faults at once, then quarters, and so on down to single faults.
    private Scenario removeFaults(Scenario scenario) {
        Scenario current = scenario;
        for (int size = (scenario.faults().size() + 1) / 2;
                size >= 1;
                size = size == 1 ? 0 : (size + 1) / 2) {
            int at = 0;
            while (at < current.faults().size()) {
                List<ScheduledFault> remaining = without(current.faults(), at, size);
                Scenario candidate = current.with(current.workloads(), remaining);
                if (tryCandidate(candidate, remaining.size() + " faults")) current = candidate;
                else at += size;
            }
        }
        return current;
    }

    private Scenario removeWorkloads(Scenario scenario) {
        Scenario current = scenario;
        int at = 0;
        while (at < current.workloads().size()) {
            List<Workload> remaining = without(current.workloads(), at, 1);
            Scenario candidate = current.with(remaining, current.faults());
            if (tryCandidate(candidate, remaining.size() + " workloads")) current = candidate;
            else at++;
        }
        return current;
    }

    private static <T> List<T> without(List<T> items, int from, int count) {
        List<T> remaining = new ArrayList<>(items.subList(0, from));
        remaining.addAll(items.subList(Math.min(items.size(), from + count), items.size()));
        return remaining;
    }

    private Scenario reduceDuration(Scenario scenario) {
        Scenario current = scenario;
        while (true) {
            Scenario candidate =
                    truncateTo(
                            current,
                            truncateToMillis(current.duration().multipliedBy(3).dividedBy(4)));
            if (!tryCandidate(candidate, "lasts " + Quantities.of(candidate.duration())))
                return current;
            current = candidate;
        }
    }

    /// Shortens the scenario, dropping the workloads and faults that would come later.
    private static Scenario truncateTo(Scenario scenario, Duration duration) {
        List<Workload> workloads = new ArrayList<>();
        for (Workload item : scenario.workloads())
            if (item.start().compareTo(duration) < 0)
                workloads.add(
                        item.withInterval(
                                item.start(),
                                item.end().compareTo(duration) < 0 ? item.end() : duration));
        List<ScheduledFault> faults =
                scenario.faults().stream()
                        .filter(item -> endsWithin(item.when(), duration))
                        .toList();
        return scenario.with(workloads, faults).withDuration(duration);
    }

    private static boolean endsWithin(When when, Duration duration) {
        return switch (when) {
            case When.At at -> at.time().compareTo(duration) <= 0;
            case When.Every every -> every.until().compareTo(duration) <= 0;
            case When.Between between -> between.until().compareTo(duration) <= 0;
            case When.On _ -> true;
        };
    }

    private Scenario shortenFaults(Scenario scenario) {
        Scenario current = scenario;
        for (int i = 0; i < current.faults().size(); i++) {
            while (true) {
                ScheduledFault scheduled = current.faults().get(i);
                if (scheduled.duration().isEmpty()) break;
                Duration half = truncateToMillis(scheduled.duration().get().dividedBy(2));
                if (half.compareTo(MIN_DURATION) < 0) break;
                List<ScheduledFault> faults = new ArrayList<>(current.faults());
                faults.set(
                        i,
                        new ScheduledFault(
                                scheduled.when(),
                                scheduled.fault(),
                                scheduled.target(),
                                Optional.of(half),
                                scheduled.isOptional()));
                Scenario candidate = current.with(current.workloads(), faults);
                if (!tryCandidate(candidate, "a fault lasts " + Quantities.of(half))) break;
                current = candidate;
            }
        }
        return current;
    }

    private Scenario shrinkWorkloads(Scenario scenario) {
        Scenario current = scenario;
        for (int i = 0; i < current.workloads().size(); i++) {
            int at = i;
            while (true) {
                Workload workload = current.workloads().get(at);
                Scenario from = current;
                Optional<Scenario> reduced =
                        smallerVariants(workload).stream()
                                .filter(candidate -> !candidate.equals(workload))
                                .map(candidate -> withWorkload(from, at, candidate))
                                .filter(candidate -> tryCandidate(candidate, "a smaller workload"))
                                .findFirst();
                if (reduced.isEmpty()) break;
                current = reduced.get();
            }
        }
        return current;
    }

    private static Scenario withWorkload(Scenario scenario, int at, Workload workload) {
        List<Workload> workloads = new ArrayList<>(scenario.workloads());
        workloads.set(at, workload);
        return scenario.with(workloads, scenario.faults());
    }

    private static List<Workload> smallerVariants(Workload workload) {
        return List.of(
                workload.withSize(1, workload.rate(), workload.keys()),
                workload.withSize((workload.clients() + 1) / 2, workload.rate(), workload.keys()),
                workload.withSize(
                        workload.clients(),
                        Math.max(1, Math.rint(workload.rate() / 2)),
                        workload.keys()),
                workload.withSize(workload.clients(), workload.rate(), (workload.keys() + 1) / 2),
                workload.withoutPipelining(new KeyDistribution.Uniform()));
    }

    private boolean tryCandidate(Scenario candidate, String description) {
        if (attemptCount >= maxAttempts) return false;
        attemptCount++;
        if (!violates.test(candidate)) return false;
        onReduction.accept(description);
        return true;
    }

    /// Truncates to milliseconds for readability.
    private static Duration truncateToMillis(Duration duration) {
        return Duration.ofMillis(Math.max(1, duration.toMillis()));
    }
}
