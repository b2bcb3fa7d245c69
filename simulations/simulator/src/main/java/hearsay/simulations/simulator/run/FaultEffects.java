package hearsay.simulations.simulator.run;

import hearsay.simulations.faults.fault.Fault;
import hearsay.simulations.faults.fault.ScheduledFault;
import hearsay.simulations.faults.fault.When;
import hearsay.simulations.faults.nemesis.FaultScheduler;
import hearsay.simulations.faults.nemesis.FaultScheduler.Attempt;
import hearsay.simulations.faults.syntax.FaultFormatter;
import hearsay.simulations.faults.testbed.Fact;
import hearsay.simulations.observer.eventlog.EventLogEntry;
import hearsay.simulations.observer.eventlog.EventNames;
import hearsay.simulations.simulator.run.scenario.Scenario;
import hearsay.simulations.simulator.world.doubt.Doubt;
import hearsay.simulations.simulator.world.doubt.Doubt.Kind;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/// Determines what each fault of a run has achieved, and whether the run fails to answer its
/// question without it.
///
/// Most faults need an effect with only one seed of a campaign, which this class cannot see. It
/// reports those that each run needs.
public final class FaultEffects {

    /// Chance often orders one or two failovers at a moment when they cannot work.
    private static final int MIN_FUTILE_RANDOM_ORDERS = 5;

    /// The logs of real processes have whole milliseconds.
    private static final long LOG_RESOLUTION_NANOS = 1_000_000;

    private final Scenario scenario;
    private final List<EventLogEntry> promotions;
    private final List<EventLogEntry> misspeltCommands;
    private final List<Attempt> effective;
    private final List<FaultResult> results = new ArrayList<>();
    private final List<Doubt> gaps = new ArrayList<>();

    public FaultEffects(Scenario scenario, FaultScheduler scheduler, List<EventLogEntry> entries) {
        this.scenario = scenario;
        if (entries.stream().anyMatch(entry -> entry.fact() == Fact.Kind.MIGRATION_REPEATED))
            gaps.add(
                    Kind.ADDITION.about(
                            "migrations repeated after errors",
                            "The operator ran a migration again after an error, at which redis-cli stops."));
        promotions =
                entries.stream()
                        .filter(entry ->
                                entry.isPromotion()
                                        || entry.is(EventNames.ELECTED)
                                        || entry.is(EventNames.TAKEOVER))
                        .toList();
        misspeltCommands =
                entries.stream()
                        .filter(entry -> entry.is(Fact.Kind.COMMAND_NOT_UNDERSTOOD))
                        .toList();
        List<Attempt> attempts = scheduler.attempts();
        effective = attempts.stream().filter(attempt -> hitsOf(attempt) > 0).toList();
        Set<ScheduledFault> triggered = scheduler.triggered();
        for (ScheduledFault scheduled : new LinkedHashSet<>(scenario.faults())) {
            // A random fault need not occur, as long as some other fault does.
            boolean isMissing =
                    !triggered.contains(scheduled) && (triggered.isEmpty() || !isRandom(scheduled));
            add(
                    scheduled,
                    attempts.stream().filter(each -> each.scheduled().equals(scheduled)).toList(),
                    isMissing);
        }
    }

    public List<FaultResult> results() {
        return results;
    }

    /// Returns a doubt for each fault without which the run has not tried what was asked.
    List<Doubt> gaps() {
        return gaps;
    }

    /// Returns the injections that had an effect, in the order of time.
    List<Attempt> effective() {
        return effective;
    }

    private void add(ScheduledFault scheduled, List<Attempt> attempts, boolean isMissing) {
        String name = FaultFormatter.summary(scheduled);
        boolean needsEffect =
                !scheduled.isOptional()
                        && (effective.isEmpty() || !(scheduled.fault() instanceof Fault.Random));
        if (attempts.isEmpty())
            results.add(
                    new FaultResult(name, 0, 0, "it was never due, or had no target", needsEffect));
        Map<String, List<Attempt>> byKind = new LinkedHashMap<>();
        for (Attempt attempt : attempts) {
            String choice =
                    scheduled.fault() instanceof Fault.Random
                            ? " " + FaultFormatter.keyword(attempt.injection().fault())
                            : "";
            byKind.computeIfAbsent(name + choice, _ -> new ArrayList<>()).add(attempt);
        }
        int gapCount = gaps.size();
        byKind.forEach((kind, own) -> {
            long hits = own.stream().mapToLong(this::hitsOf).sum();
            var result =
                    new FaultResult(
                            kind,
                            own.size(),
                            hits,
                            hits > 0 ? "" : whyNoEffect(own.getLast()),
                            needsEffect);
            results.add(result);
            if (hits == 0 && !scheduled.isOptional() && isEssential(own, isMissing))
                gaps.add(Kind.MISSING_FAULT.about(kind, result.describeMiss()));
        });
        if (isMissing && !scheduled.isOptional() && gaps.size() == gapCount)
            gaps.add(
                    Kind.MISSING_FAULT.about(
                            name,
                            "The fault '%s' %s. If that is expected, add optional = yes."
                                    .formatted(name, describeMiss(scheduled.fault()))));
    }

    private static String describeMiss(Fault fault) {
        return switch (fault) {
            case Fault.Client _ -> "never matched a command";
            case Fault.ManagedFailover _ -> "did not replace the master";
            default -> "hit no node";
        };
    }

    /// A scenario may show that an accepted failover times out, or that another fault stops a
    /// migration.
    private boolean isEssential(List<Attempt> attempts, boolean isMissing) {
        boolean isAlwaysRefused =
                attempts.size() >= MIN_FUTILE_RANDOM_ORDERS
                        && attempts.stream().allMatch(each -> each.injection().hits() == 0);
        return switch (attempts.getFirst().injection().fault()) {
            case Fault.ManualFailover _ -> isMissing || isAlwaysRefused;
            case Fault.Reshard _ -> effective.isEmpty();
            case Fault.HoldMessages _ -> !isRandom(attempts.getFirst().scheduled());
            // A scenario may show that a command has been switched off.
            case Fault.Order _ ->
                    !scenario.world().directives().containsKey("rename-command")
                            && attempts.stream()
                                    .allMatch(each -> isFollowedBy(each, misspeltCommands, true));
            default -> false;
        };
    }

    /// A failover that was accepted can still time out.
    private long hitsOf(Attempt attempt) {
        boolean isIncomplete =
                attempt.injection().fault() instanceof Fault.ManualFailover
                        && !isFollowedBy(attempt, promotions, scenario.world().isCluster());
        return isIncomplete ? 0 : attempt.injection().hits();
    }

    private static boolean isFollowedBy(
            Attempt attempt, List<EventLogEntry> entries, boolean isOnTarget) {
        List<String> targets =
                attempt.injection().target().ports().stream().map(String::valueOf).toList();
        return entries.stream()
                .filter(entry -> entry.nanos() >= attempt.nanos() - LOG_RESOLUTION_NANOS)
                .anyMatch(entry -> !isOnTarget || targets.contains(entry.source()));
    }

    private static String whyNoEffect(Attempt attempt) {
        return attempt.injection().hits() > 0
                ? "no replica was promoted after the order"
                : attempt.injection().whyNoHits();
    }

    private static boolean isRandom(ScheduledFault scheduled) {
        return scheduled.when() instanceof When.Between
                || scheduled.fault() instanceof Fault.Random;
    }
}
