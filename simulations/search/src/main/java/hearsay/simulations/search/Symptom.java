package hearsay.simulations.search;

import hearsay.simulations.simulator.experiment.runner.LocalSeedRunner;
import hearsay.simulations.simulator.experiment.runner.SeedRuns;
import hearsay.simulations.simulator.judge.invariant.InvariantResult;
import hearsay.simulations.simulator.run.scenario.Scenario;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/// A violation without the names and numbers of its run.
record Symptom(String invariant, String text) {

    static final Symptom ENDLESS_LOOP =
            new Symptom("runs-to-its-end", "N is stuck in an endless loop");

    private static final Pattern QUOTED = Pattern.compile("\".*");

    /// Matches what differs between runs: a client's description, an ID, an address or a number.
    private static final Pattern NAME =
            Pattern.compile("'?id=\\d.*|\\b\\p{XDigit}{40}\\b|(?<![\\w.:])\\d[-\\d.:,]*(?<![.:,])");

    private static final int MAX_LENGTH = 120;

    /// Returns the start of a text, with `N` in place of each name and number.
    static String withoutNames(String text) {
        String general = NAME.matcher(text).replaceAll("N");
        return general.substring(0, Math.min(general.length(), MAX_LENGTH));
    }

    /// Returns the first violation, which the order of the invariants makes the most basic one.
    static Optional<InvariantResult.Violated> violationIn(List<InvariantResult> verdicts) {
        return verdicts.stream()
                .filter(InvariantResult.Violated.class::isInstance)
                .map(InvariantResult.Violated.class::cast)
                .min((first, second) -> Long.compare(first.nanos(), second.nanos()));
    }

    /// Runs a scenario with its seed. One that the simulator cannot run has no symptom.
    static Optional<Symptom> of(Scenario scenario) {
        var runner = new LocalSeedRunner(seed -> SeedRuns.of(scenario, seed));
        return of(runner.runSeed(scenario.seed().orElseThrow()).failedVerdicts());
    }

    static Optional<Symptom> of(List<InvariantResult> verdicts) {
        for (InvariantResult verdict : verdicts)
            if (verdict instanceof InvariantResult.Unknown unknown
                    && unknown.invariant().equals(LocalSeedRunner.FINISHES_TURNS))
                return Optional.of(ENDLESS_LOOP);
        return violationIn(verdicts)
                .map(violation -> {
                    String line = violation.text().lines().findFirst().orElse("");
                    return new Symptom(
                            violation.invariant().name(),
                            withoutNames(QUOTED.matcher(line).replaceFirst("")).strip());
                });
    }

    @Override
    public String toString() {
        return invariant + ": " + text;
    }
}
