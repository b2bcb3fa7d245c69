package hearsay.simulations.simulator.output.report;

import hearsay.node.config.Directive;
import hearsay.node.config.Directives;
import hearsay.simulations.faults.fault.Quantities;
import hearsay.simulations.faults.fault.ScheduledFault;
import hearsay.simulations.faults.syntax.FaultPhrase;
import hearsay.simulations.faults.testbed.OperationState;
import hearsay.simulations.faults.text.ByteSizes;
import hearsay.simulations.observer.status.Durability;
import hearsay.simulations.simulator.answer.AlarmText;
import hearsay.simulations.simulator.answer.LimitResult;
import hearsay.simulations.simulator.answer.Outcome;
import hearsay.simulations.simulator.answer.RecoveryFindings;
import hearsay.simulations.simulator.answer.RunSummary;
import hearsay.simulations.simulator.answer.Verdict;
import hearsay.simulations.simulator.experiment.runner.Results;
import hearsay.simulations.simulator.experiment.runner.SeedResult;
import hearsay.simulations.simulator.experiment.runner.Variant;
import hearsay.simulations.simulator.experiment.runner.VariantResults;
import hearsay.simulations.simulator.judge.invariant.Invariants;
import hearsay.simulations.simulator.judge.metric.MetricId;
import hearsay.simulations.simulator.judge.metric.Unit;
import hearsay.simulations.simulator.load.workload.Workload;
import hearsay.simulations.simulator.run.OperationResult;
import hearsay.simulations.simulator.world.WorldPlan;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/// The sentences that a reader needs beside the table of a sweep.
public record SweepFindings(Results results) {

    /// Returns what went wrong apart from exceeded limits, and why limits are undecided.
    List<String> problems() {
        Map<String, List<String>> labelsByProblem = new LinkedHashMap<>();
        for (VariantResults point : results.variants()) {
            List<String> problems = describeProblems(point);
            for (LimitResult limit : point.verdict().limits()) {
                boolean needsReason =
                        limit.outcome() == Outcome.UNDECIDED
                                && point.verdict().incompleteOperation().isEmpty();
                if (needsReason) problems.add(limit.describe());
            }
            problems.forEach(problem ->
                    labelsByProblem
                            .computeIfAbsent(problem, _ -> new ArrayList<>())
                            .add(point.label()));
        }
        return toLines(labelsByProblem);
    }

    static List<String> toLines(Map<String, List<String>> labelsBySentence) {
        return labelsBySentence.entrySet().stream()
                .map(entry -> String.join("; ", entry.getValue()) + ": " + entry.getKey())
                .toList();
    }

    /// Returns what all points have in common.
    List<String> assumptions() {
        List<String> shared = describe(results.first().variant());
        results.variants().forEach(point -> shared.retainAll(describe(point.variant())));
        return shared.isEmpty()
                ? List.of()
                : List.of("Every run has " + String.join("; ", shared) + ".");
    }

    private static List<String> describe(Variant variant) {
        WorldPlan world = variant.scenario().world();
        List<String> facts = new ArrayList<>();
        if (variant.isInVirtualTime())
            facts.addAll(
                    List.of(
                            world.describeServers(),
                            "a network latency of " + world.hardware().latency()));
        facts.add(
                count(world.masters(), "master")
                        + " and "
                        + count(world.replicaCount(), "replica"));
        if (!world.sentinelPlan().isNone())
            facts.add(count(world.sentinelPlan().sentinels(), "Sentinel"));
        if (!world.isStandalone())
            facts.add(
                    (world.isCluster() ? "a node timeout of " : "a down-after time of ")
                            + Quantities.of(world.detectionTimeout()));
        facts.add(
                world.platform()
                        .data()
                        .map(data -> ByteSizes.format(data.size()) + " per shard")
                        .orElse("almost no data"));
        if (IntStream.rangeClosed(world.firstPort(), world.lastPort())
                .allMatch(port -> world.durabilityOf(port).equals(Durability.NONE)))
            facts.add("no persistence");
        world.platform()
                .capacity()
                .commands()
                .ifPresent(commands ->
                        facts.add(
                                "a capacity of %s commands a second"
                                        .formatted(Unit.COUNT.format(commands))));
        double rate = variant.scenario().workloads().stream().mapToDouble(Workload::rate).sum();
        if (rate > 0) facts.add(Unit.COUNT.format(rate) + " operations a second");
        world.directives()
                .forEach((name, value) -> {
                    var known = Directives.find(name);
                    if (known != null
                            && !known.is(Directive.Trait.SENSITIVE)
                            && !name.equals("hearsay-version"))
                        facts.add(name + " " + value.replace('\n', ' '));
                });
        for (ScheduledFault fault : variant.scenario().faults()) facts.add(FaultPhrase.of(fault));
        return facts;
    }

    private static String count(int count, String noun) {
        return count + " " + noun + (count == 1 ? "" : "s");
    }

    static List<String> describeProblems(VariantResults point) {
        Map<String, List<Long>> seedsByProblem = new LinkedHashMap<>();
        for (SeedResult run : point.runs())
            for (String problem : problemsOf(run.verdict()))
                seedsByProblem.computeIfAbsent(problem, _ -> new ArrayList<>()).add(run.seed());
        List<String> sentences = new ArrayList<>();
        seedsByProblem.forEach((problem, seeds) ->
                sentences.add(
                        "%s of %s runs %s, as with seed %s."
                                .formatted(
                                        seeds.size(),
                                        point.runs().size(),
                                        problem,
                                        seeds.getFirst())));
        if (!point.verdict().gaps().isEmpty()) sentences.add(point.verdict().gaps().getLast());
        for (OperationResult operation : point.verdict().operations())
            if (!operation.state().equals(OperationState.COMPLETED))
                sentences.add(
                        "in %s of %s runs %s"
                                .formatted(
                                        Math.min(operation.count(), point.runs().size()),
                                        point.runs().size(),
                                        operation.describe()));
        recoveryOf(List.of(point)).problem().ifPresent(sentences::add);
        findKill(point).or(() -> findCause(point)).ifPresent(sentences::add);
        return sentences;
    }

    /// Returns the sentence that best explains a point's result.
    static Optional<String> explain(VariantResults point) {

        return recoveryOf(List.of(point))
                .problem()
                .or(() -> findKill(point))
                .or(() -> findCause(point));
    }

    /// Names the errors that clients get at this point, but not at all others.
    Optional<String> describeOwnErrors(VariantResults point) {
        List<Set<String>> all =
                results.variants().stream().map(SweepFindings::replyCodesOf).toList();
        Set<String> own = replyCodesOf(point);
        own.removeIf(code -> all.stream().allMatch(codes -> codes.contains(code)));
        return own.isEmpty()
                ? Optional.empty()
                : Optional.of("Some requests fail with " + String.join(" or ", own) + ".");
    }

    private static Set<String> replyCodesOf(VariantResults point) {
        return point.summaries().stream()
                .flatMap(run -> run.failedOperations().replyCodes())
                .collect(Collectors.toCollection(TreeSet::new));
    }

    static RecoveryFindings recoveryOf(List<VariantResults> points) {
        return new RecoveryFindings(
                points.stream()
                        .flatMap(point -> point.runs().stream())
                        .flatMap(run -> run.runSummary().stream())
                        .toList());
    }

    /// A kill at the memory limit is the first alarm of its run, and explains what follows it.
    private static Optional<String> findKill(VariantResults point) {
        return point.runs().stream()
                .filter(run -> MetricId.OOM_KILLS.find(run.metrics()).orElse(0) > 0)
                .flatMap(run -> run.runSummary().stream())
                .flatMap(summary -> summary.alarms().stream())
                .findFirst()
                .map(alarm -> AlarmText.of(alarm, point.scenario().world()).sentence());
    }

    private static Optional<String> findCause(VariantResults point) {
        return point.runs().stream()
                .flatMap(run -> run.runSummary().stream())
                .flatMap(summary -> causeOf(summary, point.scenario().world()).stream())
                .findFirst();
    }

    private static Optional<String> causeOf(RunSummary run, WorldPlan world) {
        return run.missedFailover()
                .filter(_ -> run.lacksFailover())
                .map(missed -> missed.describe(world))
                .or(() ->
                        run.alarms().stream()
                                .findFirst()
                                .map(alarm -> AlarmText.of(alarm, world).sentence()));
    }

    private static List<String> problemsOf(Verdict run) {
        List<String> problems = new ArrayList<>();
        for (String name : run.violated())
            problems.add(
                    name.equals(Invariants.STEPS.name())
                            ? "failed a step"
                            : "violated the invariant " + name);
        if (problems.isEmpty() && run.outcome() != Outcome.PASSED)
            problems.add("were " + run.outcome().label());
        if (run.endsInOutage()) problems.add("ended in an outage");
        else if (run.hasAllowedFailure()) problems.add("had a failure that violates no invariant");
        return problems;
    }
}
