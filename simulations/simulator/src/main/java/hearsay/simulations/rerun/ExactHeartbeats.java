package hearsay.simulations.rerun;

import hearsay.simulations.answer.Harm;
import hearsay.simulations.answer.Suggestion;
import hearsay.simulations.doubt.Doubt;
import hearsay.simulations.doubt.Settlement;
import hearsay.simulations.runner.SeedResult;
import hearsay.simulations.runner.VariantResults;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/// Tries exact heartbeats if a disk was slow under fast ones, which do not wait for it.
record ExactHeartbeats(VariantResults first) {
    private static final Doubt DOUBT = Doubt.Kind.IGNORED_DIRECTIVE.about("heartbeats", "");
    private static final String SETTING = "world.heartbeats=exact";
    private static final int MAX_SEEDS = 3;

    List<Trial> trials() {
        List<SeedResult> affected =
                first.runs().stream()
                        .filter(run -> run.verdict().doubts().stream().anyMatch(DOUBT::matches))
                        .limit(MAX_SEEDS)
                        .toList();
        if (affected.isEmpty()) return List.of();
        var settings = Suggestion.of(SETTING).settings();
        return List.of(
                new Trial(Trial.Purpose.MODEL, settings, affected, 1, 1, ExactHeartbeats::judge));
    }

    /// The doubt remains as it is if the changed runs cannot tell.
    Settlement settle(SecondRuns tried) {
        for (SecondRuns.Result result : tried.results()) {
            if (result.finding().matters()) {
                Doubt confirmed = DOUBT.kind().about(DOUBT.subject(), result.finding().sentence());
                return new Settlement(List.of(DOUBT), List.of(confirmed), Map.of());
            }
            if (result.runs().orElseThrow().decidesAsMuch())
                return new Settlement(List.of(DOUBT), List.of(), Map.of());
        }
        return Settlement.NONE;
    }

    private static Trial.Finding judge(Comparison runs) {
        String condition = "With exact heartbeats (--set %s)".formatted(SETTING);
        if (!runs.isConclusive())
            return new Trial.Finding(false, condition + ", a run is inconclusive.");
        List<String> changes =
                Stream.of(
                                runs.turnedLimits((_, is) -> Comparison.isDecided(is)),
                                runs.newDamage(),
                                runs.amounts(),
                                runs.avoidedDamage(),
                                runs.unfinishedOperations())
                        .flatMap(List::stream)
                        .limit(2)
                        .toList();
        if (!changes.isEmpty())
            return new Trial.Finding(
                    true,
                    "%s, %s. Only they wait for a slow disk, so use them."
                            .formatted(condition, Harm.join(changes)));
        String result = runs.decidesAsMuch() ? "the result is the same" : "a limit is undecided";
        return new Trial.Finding(
                false, "%s, %s in seeds %s.".formatted(condition, result, runs.seeds()));
    }
}
