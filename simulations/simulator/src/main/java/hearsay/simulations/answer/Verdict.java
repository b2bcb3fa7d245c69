package hearsay.simulations.answer;

import hearsay.simulations.check.InvariantResult;
import hearsay.simulations.check.Invariants;
import hearsay.simulations.console.JsonObject;
import hearsay.simulations.console.Table;
import hearsay.simulations.scenario.FaultResult;
import hearsay.simulations.scenario.RunResult;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/// The judgement of a run, or of many runs. Text, JSON, exit code and page are views of it.
///
/// @param failures the invariants that were violated or undecided
/// @param held how many things were examined, for each invariant that held
/// @param notObservable the reason, for each invariant that could not be checked
/// @param gaps sentences about what makes the result inconclusive
/// @param hasAllowedFailure whether something went wrong that no invariant forbids
/// @param endsInOutage whether a shard still refused writes when the clients stopped
public record Verdict(
        List<InvariantResult> failures,
        Map<String, Long> held,
        List<String> notExercised,
        Map<String, String> notObservable,
        List<FaultResult> faults,
        List<String> gaps,
        boolean hasAllowedFailure,
        boolean endsInOutage) {

    public static Verdict of(RunResult result) {
        return RunSummary.of(result).verdict();
    }

    /// Returns the verdict on work of which only the failures are known.
    public static Verdict of(List<InvariantResult> failures, List<String> gaps) {
        return new Verdict(failures, Map.of(), List.of(), Map.of(), List.of(), gaps, false, false);
    }

    static Verdict of(RunResult run, boolean hasAllowedFailure, boolean endsInOutage) {
        List<InvariantResult> failures = new ArrayList<>();
        Map<String, Long> held = new LinkedHashMap<>();
        List<String> notExercised = new ArrayList<>();
        Map<String, String> notObservable = new LinkedHashMap<>();
        for (InvariantResult result : run.verdicts()) {
            String name = result.invariant().name();
            switch (result) {
                case InvariantResult.Satisfied satisfied -> held.put(name, satisfied.evidence());
                case InvariantResult.NotExercised none -> notExercised.add(name);
                case InvariantResult.NotObservable hidden ->
                        notObservable.put(name, hidden.reason());
                case InvariantResult.Violated violated -> failures.add(result);
                case InvariantResult.Unknown unknown -> failures.add(result);
            }
        }
        return new Verdict(
                failures,
                held,
                notExercised,
                notObservable,
                run.faultResults(),
                run.coverageGaps(),
                hasAllowedFailure,
                endsInOutage);
    }

    /// Combines the runs of one scenario. They are inconclusive only if each of them is, and an
    /// invariant has held if some run checked it and none failed it.
    public static Verdict ofAll(List<Verdict> runs) {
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
        boolean isConclusive = runs.stream().anyMatch(run -> run.gaps.isEmpty());
        return new Verdict(
                failures,
                held,
                List.copyOf(notExercised),
                notObservable,
                List.copyOf(faults.values()),
                isConclusive
                        ? List.of()
                        : runs.stream().flatMap(run -> run.gaps.stream()).distinct().toList(),
                runs.stream().anyMatch(Verdict::hasAllowedFailure),
                runs.stream().anyMatch(Verdict::endsInOutage));
    }

    public Outcome outcome() {
        if (!violated().isEmpty()) return Outcome.VIOLATED;
        if (!gaps.isEmpty()) return Outcome.INCONCLUSIVE;
        return failures.isEmpty() ? Outcome.PASSED : Outcome.UNDECIDED;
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

    /// Returns the closing line of a report, without its period: `9 invariants held; 14 were not
    /// exercised`.
    public String conclusion() {
        if (outcome() == Outcome.INCONCLUSIVE)
            return "Inconclusive: what the scenario set out to try did not happen";
        if (outcome() == Outcome.PASSED && hasAllowedFailure)
            return "This is not a success: the failure above is one that the invariants allow when faults occur";
        return counts();
    }

    public String counts() {
        return held.size()
                + (held.size() == 1 ? " invariant held" : " invariants held")
                + count(violated().size(), "violated")
                + count(undecided().size(), "undecided")
                + count(notExercised.size(), "not exercised")
                + count(notObservable.size(), "not observable");
    }

    private static String count(int count, String result) {
        return count == 0 ? "" : "; %s %s %s".formatted(count, count == 1 ? "was" : "were", result);
    }

    /// Returns a table of the invariants with their evidence, and one of the faults with their
    /// results.
    public String details() {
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
        return invariants + (faults.isEmpty() ? "" : "\n" + effects);
    }

    public JsonObject toJson() {
        return new JsonObject()
                .put("outcome", outcome().label())
                .put("inconclusiveBecause", gaps)
                .put("violated", violated())
                .put("undecided", undecided())
                .put("held", held)
                .put("notExercised", notExercised)
                .put("notObservable", notObservable)
                .put("faults", faults.stream().map(Verdict::toJson).toList())
                .put("allowedFailure", hasAllowedFailure)
                .put("endsInOutage", endsInOutage);
    }

    private static JsonObject toJson(FaultResult fault) {
        return new JsonObject()
                .put("fault", fault.fault())
                .put("injections", fault.injections())
                .put("hits", fault.hits())
                .put("whyNoEffect", fault.whyNoEffect());
    }
}
