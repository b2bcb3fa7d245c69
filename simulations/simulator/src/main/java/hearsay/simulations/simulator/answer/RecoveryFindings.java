package hearsay.simulations.simulator.answer;

import hearsay.simulations.simulator.judge.recovery.Backlog;
import hearsay.simulations.simulator.judge.recovery.Recovery;
import hearsay.simulations.simulator.judge.recovery.RecoverySummary;
import hearsay.simulations.simulator.judge.recovery.RecoverySummary.Reruns;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// The sentences on whether the service recovers, in one or more runs. They start in lower case.
public final class RecoveryFindings {
    /// The condition of every statement that the service recovers.
    static final String AS_DECLARED = "at the capacity and the retries that you declared";

    private final List<RunSummary> runs;

    public RecoveryFindings(List<RunSummary> all) {
        runs = all.stream().filter(run -> run.recovery().isPresent()).toList();
    }

    List<String> sentences() {
        if (runs.isEmpty()) return List.of();
        List<String> sentences = new ArrayList<>();
        sentences.add(
                problem()
                        .orElseGet(() ->
                                "under load, the service %s, %s."
                                        .formatted(describe(worstShards()), AS_DECLARED)));
        Backlog backlog =
                summaries()
                        .map(RecoverySummary::backlog)
                        .max(
                                Comparator.comparing(Backlog::remains)
                                        .thenComparingLong(Backlog::millis))
                        .orElseThrow();
        sentences.add(
                (runs.size() > 1 && backlog.millis() > 0 ? "at worst, " : "") + backlog.describe());
        atOtherCapacities().ifPresent(sentences::add);
        return sentences;
    }

    /// Returns whether the sentences add little to the limit on the capacity, which is met.
    boolean areDetails() {
        return problem().isEmpty()
                && summaries().allMatch(each -> each.required() && !each.backlog().remains());
    }

    /// Describes the worst run, unless the service has recovered in all.
    public Optional<String> problem() {
        return runs.stream()
                .filter(run -> !worstShard(run).serves())
                .max(Comparator.comparing(RecoveryFindings::worstShard, Recovery.BY_SEVERITY))
                .map(this::describeProblem);
    }

    public Optional<String> atOtherCapacities() {
        List<Reruns> reruns = summaries().flatMap(each -> each.reruns().stream()).toList();
        if (reruns.isEmpty()) return Optional.empty();
        return Optional.of(
                "at half the capacity the service %s, and at twice the capacity it %s."
                        .formatted(
                                describe(reruns.stream().map(Reruns::atHalf).toList()),
                                describe(reruns.stream().map(Reruns::atTwice).toList())));
    }

    private String describeProblem(RunSummary run) {
        RecoverySummary summary = run.recovery().orElseThrow();
        Recovery worst = summary.worst();
        if (worst.state() == Recovery.State.NOT_TESTED)
            return "this scenario cannot show whether the service recovers: "
                    + worst.reason()
                    + ".";
        String subject =
                summary.shards().size() == 1 ? "the service" : "the shard of slot " + worst.slot();
        String finding =
                worst.staysDown()
                        ? subject + " stays down"
                        : "the run cannot tell whether " + subject + " recovers";
        String others =
                summary.downCount() > 1
                        ? " In all, %s of %s shards stay down."
                                .formatted(summary.downCount(), summary.shards().size())
                        : "";
        String seed = runs.size() == 1 ? "" : "with seed %s, ".formatted(run.seed());
        return "%s%s: %s.%s".formatted(seed, finding, worst.reason(), others);
    }

    private static String describe(List<Recovery> ofRuns) {
        Recovery worst = Collections.max(ofRuns, Recovery.BY_SEVERITY);
        if (ofRuns.size() == 1 || worst.state() == Recovery.State.KEEPS_UP) return worst.describe();
        if (worst.serves()) return worst.describe() + " at worst";
        long count = ofRuns.stream().filter(each -> each.state() == worst.state()).count();
        return "%s in %s of %s runs".formatted(worst.describe(), count, ofRuns.size());
    }

    private List<Recovery> worstShards() {
        return summaries().map(RecoverySummary::worst).toList();
    }

    private Stream<RecoverySummary> summaries() {
        return runs.stream().flatMap(run -> run.recovery().stream());
    }

    private static Recovery worstShard(RunSummary run) {
        return run.recovery().orElseThrow().worst();
    }
}
