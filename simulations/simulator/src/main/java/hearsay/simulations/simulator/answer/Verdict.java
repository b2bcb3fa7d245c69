package hearsay.simulations.simulator.answer;

import hearsay.simulations.console.JsonObject;
import hearsay.simulations.console.Table;
import hearsay.simulations.simulator.judge.invariant.Invariant;
import hearsay.simulations.simulator.judge.invariant.InvariantResult;
import hearsay.simulations.simulator.judge.invariant.Invariants;
import hearsay.simulations.simulator.judge.limit.Criteria;
import hearsay.simulations.simulator.judge.limit.Limit;
import hearsay.simulations.simulator.judge.metric.MetricId;
import hearsay.simulations.simulator.judge.metric.Reading;
import hearsay.simulations.simulator.run.FaultResult;
import hearsay.simulations.simulator.run.OperationResult;
import hearsay.simulations.simulator.run.RunResult;
import hearsay.simulations.simulator.run.scenario.Scenario;
import hearsay.simulations.simulator.run.scenario.Study;
import hearsay.simulations.simulator.world.doubt.Doubt;
import hearsay.simulations.simulator.world.doubt.Doubt.Kind;
import hearsay.simulations.simulator.world.doubt.Doubt.Level;
import hearsay.simulations.simulator.world.doubt.Doubts;
import hearsay.simulations.simulator.world.doubt.Settlement;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;

/// The judgement of a run, or of many runs. Text, JSON, exit code and page are views of it.
///
/// @param failures the invariants that were violated or undecided
/// @param held how many things were examined, for each invariant that held
/// @param notObservable the reason, for each invariant that could not be checked
/// @param hasAllowedFailure whether something went wrong that no invariant forbids
/// @param endsInOutage whether a shard still refused writes when the clients stopped
/// @param limits the result of each limit; none in the verdict on one run among several
/// @param doubts all reasons why the answer may mean less than it seems to, the most serious first
/// @param rejected the doubts that strict mode rejects; none in the verdict on one run among
///   several
public record Verdict(
        List<InvariantResult> failures,
        Map<String, Long> held,
        List<String> notExercised,
        Map<String, String> notObservable,
        List<FaultResult> faults,
        boolean hasAllowedFailure,
        boolean endsInOutage,
        List<OperationResult> operations,
        List<LimitResult> limits,
        List<Doubt> doubts,
        List<Doubt> rejected) {

    public Verdict {
        operations = List.copyOf(operations);
        limits = List.copyOf(limits);
        rejected = Doubts.ordered(rejected);
        doubts = Doubts.ordered(doubts);
    }

    /// Judges a run by itself, with the limits of its scenario.
    public static Verdict of(RunResult result) {
        return of(result, RunSummary.of(result));
    }

    static Verdict of(RunResult result, RunSummary summary) {
        return ofRuns(
                List.of(summary.verdict()),
                List.of(summary.toRow(result.metrics())),
                1,
                result.scenario(),
                result.settlement());
    }

    /// Judges the runs of one scenario together.
    ///
    /// @param rows their metrics
    /// @param plannedCount the number of runs that should have been made
    public static Verdict ofRuns(
            List<Verdict> runs,
            List<RunRow> rows,
            int plannedCount,
            Scenario scenario,
            Settlement settlement) {
        Verdict all =
                ofAll(runs).with(List.of(), checkLimits(scenario, rows, plannedCount, settlement));
        return all.withDoubts(
                settlement.applyTo(ScenarioDoubts.of(scenario, runs, plannedCount, all)),
                scenario.criteria());
    }

    /// Combines variants of which each must pass.
    public static Verdict ofEach(List<Verdict> variants) {
        Verdict all = ofAll(variants);
        return all.with(
                all.doubts, variants.stream().flatMap(each -> each.limits.stream()).toList());
    }

    /// Combines variants among which the user chooses. The limits are those of the best one, and
    /// any other problem counts in all, except an operation that a rejected variant could not
    /// complete. A warning cannot change the choice if only variants that fail anyway have it.
    public static Verdict ofChoice(List<Verdict> variants) {
        Verdict best = Collections.min(variants, Comparator.comparing(Verdict::outcome));
        Verdict all = ofAll(variants);
        List<Doubt> moot = new ArrayList<>(all.doubts(Level.WARNING));
        for (Verdict variant : variants)
            if (variant.outcome() != Outcome.VIOLATED || best.outcome() != Outcome.PASSED)
                moot.removeAll(variant.doubts);
        if (best.outcome() == Outcome.PASSED && !best.limits.isEmpty())
            all.doubts.stream()
                    .filter(doubt -> doubt.kind() == Kind.INCOMPLETE_OPERATION)
                    .forEach(moot::add);
        return all.with(all.doubts, best.limits).without(moot);
    }

    /// Returns the verdict on one case among several. A case that needs no failover meets a limit
    /// that another case has tested.
    public Verdict amongCases(Verdict allCases) {
        List<String> tested =
                allCases.limits.stream()
                        .filter(limit -> !limit.isVacuous())
                        .map(LimitResult::limit)
                        .toList();
        List<Doubt> remaining = new ArrayList<>(doubts);
        List<LimitResult> judged = new ArrayList<>();
        for (LimitResult limit : limits) {
            boolean isMet = limit.isVacuous() && tested.contains(limit.limit());
            if (isMet) limit.doubt().ifPresent(remaining::remove);
            judged.add(isMet ? limit.asMet() : limit);
        }
        return with(remaining, judged);
    }

    /// Names the settings or tests to which each doubt of a combined verdict applies.
    public Verdict attributedTo(Map<String, List<Doubt>> doubtsByLabel) {
        Function<Doubt, Doubt> attribute = doubt -> Doubts.attribute(doubt, doubtsByLabel);
        return with(
                doubts.stream().map(attribute).toList(),
                rejected.stream().map(attribute).toList(),
                limits);
    }

    /// Leaves out doubts that other runs have settled, unless strict mode has rejected them.
    public Verdict without(Collection<Doubt> settled) {
        return with(
                doubts.stream()
                        .filter(doubt -> rejected.contains(doubt) || !settled.contains(doubt))
                        .toList(),
                limits);
    }

    /// Adds doubts, and judges them.
    public Verdict withDoubts(List<Doubt> further, Criteria criteria) {
        Stream<Doubt> failing = further.stream().filter(doubt -> criteria.rejects(doubt.kind()));
        return with(
                Stream.concat(doubts.stream(), further.stream()).toList(),
                Stream.concat(rejected.stream(), failing).toList(),
                limits);
    }

    private static List<LimitResult> checkLimits(
            Scenario scenario, List<RunRow> rows, int plannedCount, Settlement settlement) {
        Criteria criteria = scenario.criteria();
        List<LimitResult> results = new ArrayList<>();
        for (Limit limit : criteria.limits()) {
            var result =
                    LimitCheck.of(limit, Study.criteriaFor(limit, scenario), rows, plannedCount);
            boolean isLeftToCampaign =
                    criteria.isReplay()
                            && limit.allowedShare().isPresent()
                            && result.onlyLacksSeeds();
            if (!isLeftToCampaign) results.add(result);
        }
        for (ImpliedLimit implied : ImpliedLimit.values())
            implied.check(criteria, rows).ifPresent(results::add);
        StandInLimit.check(scenario).ifPresent(results::add);
        if (!criteria.limits().isEmpty() || !results.isEmpty())
            for (Breakdown breakdown : Breakdown.values())
                BreakdownCheck.check(breakdown, criteria.limits(), rows).ifPresent(results::add);
        results.replaceAll(result ->
                settlement.objectionTo(result.limit()).map(result::undecidedIfMet).orElse(result));
        return results;
    }

    private Verdict with(List<Doubt> newDoubts, List<LimitResult> newLimits) {
        return with(newDoubts, rejected, newLimits);
    }

    private Verdict with(
            List<Doubt> newDoubts, List<Doubt> newRejected, List<LimitResult> newLimits) {
        return new Verdict(
                failures,
                held,
                notExercised,
                notObservable,
                faults,
                hasAllowedFailure,
                endsInOutage,
                operations,
                newLimits,
                newDoubts,
                newRejected);
    }

    /// Returns the verdict on work of which only the failures and the doubts are known.
    public static Verdict of(List<InvariantResult> failures, List<Doubt> doubts) {
        return new Verdict(
                failures, Map.of(), List.of(), Map.of(), List.of(), false, false, List.of(),
                List.of(), doubts, List.of());
    }

    static Verdict of(
            RunResult run, List<Doubt> doubts, boolean hasAllowedFailure, boolean endsInOutage) {
        List<InvariantResult> failures = new ArrayList<>();
        Map<String, Long> held = new LinkedHashMap<>();
        List<String> notExercised = new ArrayList<>();
        Map<String, String> notObservable = new LinkedHashMap<>();
        for (InvariantResult result : run.verdicts()) {
            String name = result.invariant().name();
            switch (result) {
                case InvariantResult.Satisfied satisfied -> held.put(name, satisfied.evidence());
                case InvariantResult.NotExercised _ -> notExercised.add(name);
                case InvariantResult.NotObservable hidden ->
                        notObservable.put(name, hidden.reason());
                case InvariantResult.Violated _ -> failures.add(result);
                case InvariantResult.Unknown _ -> failures.add(result);
            }
        }
        return new Verdict(
                failures,
                held,
                notExercised,
                notObservable,
                run.faultResults(),
                hasAllowedFailure,
                endsInOutage,
                run.operations(),
                List.of(),
                doubts,
                List.of());
    }

    /// Combines verdicts without their limits. An invariant has held if some run checked it and
    /// none failed it.
    static Verdict ofAll(List<Verdict> runs) {
        List<InvariantResult> failures = new ArrayList<>();
        Map<String, Long> held = new LinkedHashMap<>();
        Set<String> notExercised = new LinkedHashSet<>();
        Map<String, String> notObservable = new LinkedHashMap<>();
        Map<String, FaultResult> faults = new LinkedHashMap<>();
        for (Verdict run : runs) {
            failures.addAll(run.failures);
            run.held.forEach((name, count) -> held.merge(name, count, Long::sum));
            notExercised.addAll(run.notExercised);
            run.notObservable.forEach(notObservable::putIfAbsent);
            run.faults.forEach(fault -> faults.merge(fault.fault(), fault, FaultResult::plus));
        }
        Set<String> counted = new LinkedHashSet<>();
        failures.forEach(failure -> counted.add(failure.invariant().name()));
        for (Set<String> names : List.of(notObservable.keySet(), held.keySet(), notExercised))
            names.removeIf(name -> !counted.add(name));

        return new Verdict(
                failures,
                held,
                List.copyOf(notExercised),
                notObservable,
                List.copyOf(faults.values()),
                runs.stream().anyMatch(Verdict::hasAllowedFailure),
                runs.stream().anyMatch(Verdict::endsInOutage),
                OperationResult.merge(
                        runs.stream().flatMap(run -> run.operations.stream()).toList()),
                List.of(),
                runs.stream().flatMap(run -> run.doubts.stream()).distinct().toList(),
                runs.stream().flatMap(run -> run.rejected.stream()).distinct().toList());
    }

    public Outcome outcome() {
        if (!violated().isEmpty() || hasLimit(Outcome.VIOLATED)) return Outcome.VIOLATED;
        // In a sweep, the limit of another setting may be undecided.
        boolean lacksEvidence =
                doubts(Level.UNDECIDED).stream()
                        .anyMatch(doubt -> doubt.kind() != Kind.UNDECIDED_LIMIT);
        return lacksEvidence
                        || !failures.isEmpty()
                        || !rejected.isEmpty()
                        || hasLimit(Outcome.UNDECIDED)
                ? Outcome.UNDECIDED
                : Outcome.PASSED;
    }

    private boolean hasLimit(Outcome outcome) {
        return limits.stream().anyMatch(limit -> limit.outcome() == outcome);
    }

    public List<Doubt> doubts(Level level) {
        return Doubts.at(level, doubts);
    }

    /// Returns the warnings, each with its name.
    public List<String> warnings() {
        return doubts(Level.WARNING).stream().map(Doubt::describe).toList();
    }

    /// Returns whether the runs are undecided because they have tried something other than what was
    /// asked. A violation counts whatever else they lacked.
    public boolean hasGap() {
        return !Doubts.gaps(doubts).isEmpty() && outcome() == Outcome.UNDECIDED;
    }

    /// Returns a sentence for each thing that the runs were to try, but did not.
    public List<String> gaps() {
        return Doubts.texts(Doubts.gaps(doubts));
    }

    /// Returns the reasons for an undecided verdict, the most serious first.
    public List<String> whyUndecided() {
        return Doubts.texts(
                Stream.concat(doubts(Level.UNDECIDED).stream(), rejected.stream()).toList());
    }

    public boolean has(Kind kind) {
        return doubts.stream().anyMatch(doubt -> doubt.kind() == kind);
    }

    /// Returns a sentence about how to accept the rejected warnings, if there are any.
    public Optional<String> acceptAdvice() {
        if (rejected.isEmpty()) return Optional.empty();
        return Optional.of(
                "Strict mode rejects every warning. If one is intended, name it with --accept, or in the scenario: accept = %s."
                        .formatted(rejectedNames()));
    }

    private List<String> rejectedNames() {
        return rejected.stream().map(doubt -> doubt.kind().keyword()).distinct().toList();
    }

    public Optional<OperationResult> incompleteOperation() {
        return operations.stream().filter(operation -> !operation.isCompleted()).findFirst();
    }

    /// Reads a metric that counts the breaches of an invariant: 0 if it held, and 1 if it did not.
    Reading breaches(MetricId metric) {
        for (Invariant invariant : Invariants.all()) {
            if (!metric.equals(MetricId.violationsOf(invariant.name()))) continue;
            if (held.containsKey(invariant.name())) return Reading.exact(0);
            if (violated().contains(invariant.name())) return Reading.exact(1);
        }
        return Reading.unmeasured();
    }

    public int exitCode() {
        return outcome().exitCode();
    }

    public List<String> violated() {
        return namesOf(InvariantResult.Violated.class);
    }

    List<String> undecided() {
        return namesOf(InvariantResult.Unknown.class);
    }

    private List<String> namesOf(Class<? extends InvariantResult> kind) {
        return failures.stream()
                .filter(kind::isInstance)
                .map(failure -> failure.invariant().name())
                .distinct()
                .toList();
    }

    /// Returns `9 invariants held; 14 were not exercised`.
    public String counts() {
        return countHeld()
                + count(violated().size(), "violated")
                + count(undecided().size(), "undecided")
                + count(notExercised.size(), "not exercised")
                + count(notObservable.size(), "not observable")
                + incompleteOperation().map(operation -> "; " + operation.summary()).orElse("")
                + countLimits(Outcome.VIOLATED, "EXCEEDED")
                + countLimits(Outcome.UNDECIDED, "undecided")
                + countLimits(Outcome.PASSED, "met")
                + (rejected.isEmpty()
                        ? ""
                        : "; warnings not accepted: " + String.join(", ", rejectedNames()));
    }

    public String countHeld() {
        return held.size() + (held.size() == 1 ? " invariant held" : " invariants held");
    }

    private String countLimits(Outcome outcome, String result) {
        long count = limits.stream().filter(limit -> limit.outcome() == outcome).count();
        return count == 0
                ? ""
                : "; %s %s %s".formatted(count, count == 1 ? "limit was" : "limits were", result);
    }

    private static String count(int count, String result) {
        return count == 0 ? "" : "; %s %s %s".formatted(count, count == 1 ? "was" : "were", result);
    }

    /// Returns a table of the invariants with their evidence, and one of the faults with their
    /// results.
    public List<Table> details() {
        var invariants = new Table("invariant", "", "examined");
        violated().forEach(name -> invariants.addRow(name, "VIOLATED", ""));
        undecided().forEach(name -> invariants.addRow(name, "unknown", ""));
        held.forEach((name, count) ->
                invariants.addRow(name, "held", Invariants.evidenceOf(name) + ": " + count));
        notExercised.forEach(name -> invariants.addRow(name, "not exercised", ""));
        notObservable.forEach((name, reason) -> invariants.addRow(name, "not observable", reason));
        var effects = new Table("fault", "injected", "hits", "");
        for (FaultResult fault : faults)
            effects.addRow(
                    fault.fault(),
                    Integer.toString(fault.injections()),
                    Long.toString(fault.hits()),
                    fault.whyNoEffect());
        return faults.isEmpty() ? List.of(invariants) : List.of(invariants, effects);
    }

    public JsonObject toJson() {
        var json =
                new JsonObject()
                        .put("outcome", outcome().label())
                        .put(
                                "undecidedBecause",
                                outcome() == Outcome.UNDECIDED ? whyUndecided() : List.of())
                        .put("violated", violated())
                        .put("undecided", undecided())
                        .put("held", held)
                        .put("notExercised", notExercised)
                        .put("notObservable", notObservable)
                        .put("faults", faults.stream().map(Verdict::toJson).toList())
                        .put("allowedFailure", hasAllowedFailure)
                        .put("endsInOutage", endsInOutage)
                        .put(
                                "operations",
                                operations.stream().map(OperationResult::toJson).toList())
                        .put("limits", limitsJson())
                        .put("doubts", doubts.stream().map(Doubt::toJson).toList());
        return rejected.isEmpty() ? json : json.put("unacceptedWarnings", rejectedNames());
    }

    public List<JsonObject> limitsJson() {
        return limits.stream().map(LimitResult::toJson).toList();
    }

    private static JsonObject toJson(FaultResult fault) {
        return new JsonObject()
                .put("fault", fault.fault())
                .put("injections", fault.injections())
                .put("hits", fault.hits())
                .put("whyNoEffect", fault.whyNoEffect());
    }
}
