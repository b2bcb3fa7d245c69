package hearsay.simulations.dev.experiment.histories.runner;

import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.ToIntFunction;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// The result of running one history on real servers and on Hearsay.
///
/// Many histories have more than one correct outcome: two replicas race for votes, or a timer
/// expires just before or after a step. If the first runs differ, both sides therefore run the
/// history again. Hearsay passes only if it reproduces every [Transcript.Observation] of one real
/// run, up to the last step.
///
/// @param difference the output of the step that decided the verdict; empty if the first runs are
///   equal
/// @param frequencies a sentence that says how often each side gave the deciding outcome
record Comparison(Verdict verdict, Optional<Difference> difference, String frequencies) {

    enum Verdict {
        /// The first runs are equal.
        SAME,

        /// Hearsay reproduced a real run, and the real servers reproduced the output in which
        /// Hearsay's first run differed from theirs.
        RACE,

        /// Hearsay reproduced a real run, but only Hearsay gave that output. Either it is rare on
        /// real servers or Hearsay has a race that they lack.
        UNCONFIRMED_RACE,

        /// Hearsay reproduced no real run.
        DIFFERENT
    }

    /// @param reruns the maximum number of further runs on the real servers
    /// @param batchSize the maximum number of further Hearsay runs for each real run
    static Comparison of(Runs real, Runs hearsay, int reruns, int batchSize)
            throws IOException, InterruptedException {
        real.extendTo(1);
        hearsay.extendTo(1);
        for (int realCount = 1; realCount <= 1 + reruns; realCount++) {
            real.extendTo(realCount);
            while (of(real, hearsay).verdict() == Verdict.DIFFERENT
                    && hearsay.transcripts().size() <= realCount * batchSize)
                hearsay.extendTo(hearsay.transcripts().size() + 1);
            Verdict verdict = of(real, hearsay).verdict();
            if (verdict == Verdict.SAME || verdict == Verdict.RACE) break;
        }
        return of(real, hearsay);
    }

    /// Compares the runs so far.
    private static Comparison of(Runs real, Runs hearsay) {
        if (real.first().equals(hearsay.first()))
            return new Comparison(Verdict.SAME, Optional.empty(), "");

        ToIntFunction<Transcript> reproducedSteps =
                run ->
                        hearsay.firstMissing(run.observations())
                                .map(Transcript.Observation::step)
                                .orElse(Integer.MAX_VALUE);
        Transcript best =
                Collections.max(real.transcripts(), Comparator.comparingInt(reproducedSteps));
        Optional<Transcript.Observation> missing = hearsay.firstMissing(best.observations());
        if (missing.isPresent()) {
            Transcript closest =
                    Collections.max(
                            hearsay.transcripts(), Comparator.comparingInt(best::commonSteps));
            return new Comparison(
                    Verdict.DIFFERENT,
                    Optional.of(differenceAt(missing.get(), real, best, hearsay, closest)),
                    describe("The first", missing.get(), real, hearsay));
        }

        // After the first runs have diverged, their later steps start from different states.
        int lastStep = real.first().commonSteps(hearsay.first());
        List<Transcript.Observation> diverging = new ArrayList<>(hearsay.first().observations());
        diverging.removeAll(real.first().observations());
        diverging.removeIf(observation -> observation.step() > lastStep);
        Optional<Transcript.Observation> unconfirmed = real.firstMissing(diverging);
        Transcript.Observation deciding = unconfirmed.orElse(diverging.getFirst());
        return new Comparison(
                unconfirmed.isEmpty() ? Verdict.RACE : Verdict.UNCONFIRMED_RACE,
                Optional.of(differenceAt(deciding, real, real.first(), hearsay, hearsay.first())),
                describe("The second", deciding, real, hearsay));
    }

    private static Difference differenceAt(
            Transcript.Observation observation,
            Runs real,
            Transcript realRun,
            Runs hearsay,
            Transcript hearsayRun) {
        int step = observation.step();
        return Difference.of(
                real.steps().subList(0, step + 1),
                real.sideName(),
                realRun.outputs().get(step),
                hearsay.sideName(),
                hearsayRun.outputs().get(step));
    }

    private static String describe(
            String ordinal, Transcript.Observation outcome, Runs real, Runs hearsay) {
        return Stream.of(real, hearsay)
                .map(runs ->
                        "%s of %s runs on %s"
                                .formatted(
                                        runs.count(outcome),
                                        runs.transcripts().size(),
                                        runs.sideName()))
                .collect(Collectors.joining(" and ", ordinal + " outcome occurred in ", "."));
    }
}
