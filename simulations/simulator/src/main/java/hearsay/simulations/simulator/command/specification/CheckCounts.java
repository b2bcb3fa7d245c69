package hearsay.simulations.simulator.command.specification;

import hearsay.simulations.observer.serverlog.LoggedLine;
import hearsay.simulations.simulator.answer.LimitResult;
import hearsay.simulations.simulator.answer.Outcome;
import hearsay.simulations.simulator.judge.invariant.InvariantResult;
import hearsay.simulations.simulator.judge.invariant.Invariants;
import hearsay.simulations.simulator.run.RunResult;
import hearsay.simulations.simulator.run.step.Step;
import hearsay.simulations.simulator.run.step.StepReport;
import hearsay.simulations.simulator.world.binary.LogVocabulary;
import hearsay.simulations.simulator.world.binary.ServerException;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.BinaryOperator;

/// Counts how often each check of a test has passed and failed on one server, whatever its marks
/// say. A check is a step, an invariant or a limit.
final class CheckCounts {

    /// The order is that in which failures are reported, since a crash explains a failed step.
    enum Kind {
        PROCESS,
        INVARIANT,
        STEP,
        LIMIT
    }

    /// @param index the position of a step in time, which the steps of an `any-order` share
    record Check(Kind kind, int index, String description) {}

    record Count(int passed, int failed) {
        int total() {
            return passed + failed;
        }

        Count plus(Count other) {
            return new Count(passed + other.passed, failed + other.failed);
        }
    }

    static final Check KEEPS_RUNNING =
            new Check(Kind.PROCESS, 0, "The server hangs or does not start");

    private final SortedMap<Check, Count> counts =
            new TreeMap<>(
                    Comparator.comparing(Check::kind)
                            .thenComparing(Check::index)
                            .thenComparing(Check::description));
    private final Map<Check, Long> firstFailingSeeds = new HashMap<>(); // never iterated
    private final Set<String> heldInvariants = new TreeSet<>();

    /// The reason for each invariant that the runtime can check, but some run could not.
    private final SortedMap<String, String> unobserved = new TreeMap<>();

    /// The position of the first step that waits for each event or forbids it.
    private final Map<String, Integer> firstSteps = new HashMap<>(); // never iterated

    private final Set<String> loggedEvents = new HashSet<>(); // never iterated
    private boolean recordsLoggedEvents;
    private boolean hasUndecided;

    synchronized void recordLoggedEvents() {
        recordsLoggedEvents = true;
    }

    synchronized void add(RunResult run, RuleResult.Status status) {
        hasUndecided |= status == RuleResult.Status.UNDECIDED;
        add(KEEPS_RUNNING, true, run.seed());
        if (recordsLoggedEvents) run.eventLog().serverLogs().values().forEach(this::addEvents);
        var results = run.steps().results().iterator();
        List<Step> steps = run.scenario().expectations().steps();
        for (int i = 0; i < steps.size(); i++) {
            long partCount = steps.get(i).flatten().count();
            for (int part = 1; part <= partCount; part++) {
                StepReport.Result result = results.next();
                var pattern = result.step().pattern();
                if (pattern.isPresent())
                    firstSteps.putIfAbsent(LogVocabulary.sourceOf(pattern.get().name()), i);
                String name = partCount == 1 ? "The step" : "Step " + part + " of the group";
                boolean hasPassed = result.status() == StepReport.Status.PASSED;
                if (hasPassed || result.status() == StepReport.Status.FAILED)
                    add(
                            new Check(
                                    Kind.STEP,
                                    i,
                                    name + " in line " + result.step().line() + " fails"),
                            hasPassed,
                            run.seed());
            }
        }
        for (InvariantResult result : run.verdicts()) {
            recordObservation(result, run);
            if (result.invariant().equals(Invariants.STEPS)
                    || result instanceof InvariantResult.Unknown
                    || result instanceof InvariantResult.NotObservable) continue;
            add(
                    new Check(
                            result.invariant().equals(Invariants.NO_SERVER_CRASH)
                                    ? Kind.PROCESS
                                    : Kind.INVARIANT,
                            0,
                            "The invariant " + result.invariant().name() + " is violated"),
                    !result.isFailure(),
                    run.seed());
        }
    }

    private void addEvents(CharSequence log) {
        for (String line : log.toString().lines().toList())
            LoggedLine.parse(line)
                    .map(LoggedLine::text)
                    .flatMap(LogVocabulary::eventOf)
                    .ifPresent(loggedEvents::add);
    }

    /// Returns whether the result of a check in these runs may rest on an event from the log. A
    /// step depends on those before it, and invariants and metrics read the whole log.
    synchronized boolean dependsOn(Check check, String event) {
        return switch (check.kind) {
            case PROCESS -> false;
            case STEP ->
                    hasLogged(event)
                            && firstSteps.getOrDefault(event, Integer.MAX_VALUE) <= check.index;
            case INVARIANT, LIMIT -> hasLogged(event);
        };
    }

    synchronized boolean hasLogged(String event) {
        return loggedEvents.contains(event);
    }

    synchronized Set<String> heldInvariants() {
        return new TreeSet<>(heldInvariants);
    }

    private void recordObservation(InvariantResult result, RunResult run) {
        String name = result.invariant().name();
        if (result instanceof InvariantResult.Satisfied) heldInvariants.add(name);
        if (result instanceof InvariantResult.NotObservable hidden
                && !run.scenario().uncheckedInvariants().contains(name))
            unobserved.merge(name, hidden.reason(), BinaryOperator.minBy(String::compareTo));
    }

    synchronized SortedMap<String, String> unobservedInvariants() {
        return new TreeMap<>(unobserved);
    }

    /// Returns whether the invariant held in some run, and was observable in all.
    synchronized boolean hasShown(String invariant) {
        return heldInvariants.contains(invariant) && !unobserved.containsKey(invariant);
    }

    /// Adds a run that could not be completed.
    synchronized void add(ServerException problem, long seed) {
        hasUndecided = true;
        if (problem.isFaultOfServer()) add(KEEPS_RUNNING, false, seed);
    }

    synchronized void add(LimitResult limit) {
        boolean isMet = limit.outcome() == Outcome.PASSED;
        if (isMet || limit.outcome() == Outcome.VIOLATED)
            add(new Check(Kind.LIMIT, 0, "The limit '" + limit.limit() + "' is exceeded"), isMet);
        else hasUndecided = true;
    }

    synchronized void add(Check check, boolean hasPassed, long seed) {
        add(check, hasPassed);
        if (!hasPassed) firstFailingSeeds.merge(check, seed, Math::min);
    }

    private void add(Check check, boolean hasPassed) {
        counts.merge(check, hasPassed ? new Count(1, 0) : new Count(0, 1), Count::plus);
    }

    /// Records that a run has left something undecided.
    synchronized void addUndecided() {
        hasUndecided = true;
    }

    synchronized Count of(Check check) {
        return counts.getOrDefault(check, new Count(0, 0));
    }

    synchronized List<Check> failed() {
        return counts.keySet().stream().filter(check -> of(check).failed > 0).toList();
    }

    synchronized boolean hasUndecided() {
        return hasUndecided;
    }

    synchronized Optional<Long> firstFailingSeed(Check check) {
        return Optional.ofNullable(firstFailingSeeds.get(check));
    }
}
