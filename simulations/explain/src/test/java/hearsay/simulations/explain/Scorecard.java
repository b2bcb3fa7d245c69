package hearsay.simulations.explain;

import hearsay.simulations.console.Table;
import hearsay.simulations.explain.cause.Cause;
import hearsay.simulations.explain.cause.Certainty;
import hearsay.simulations.explain.cause.Failover;
import hearsay.simulations.explain.cause.Finding;
import hearsay.simulations.explain.cause.Incident;
import hearsay.simulations.explain.cause.TimeWithoutMaster;
import hearsay.simulations.explain.read.Timeouts;
import hearsay.simulations.explain.report.Explanation;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.SplittableRandom;
import java.util.TreeMap;

/// Compares the explanations of simulated incidents with what really happened.
final class Scorecard {

    private static final int DAMAGED_COPIES = 4;

    /// The number of cases in which something was right, of all in which it was checked.
    static final class Share {
        int right;
        int total;

        boolean add(boolean isRight) {
            total++;
            if (isRight) right++;
            return isRight;
        }

        double percent() {
            return 100.0 * right / total;
        }

        @Override
        public String toString() {
            return "%s of %s".formatted(right, total);
        }
    }

    final Share causes = new Share();
    final Share certainCauses = new Share();
    final Share certainCausesIfDamaged = new Share();
    final Share timesAfterExit = new Share();
    final Share timesAfterSilence = new Share();
    final Share ranges = new Share();
    final Share noLossClaims = new Share();
    final List<String> mistakes = new ArrayList<>();
    private final Map<Cause, Share> byCause = new EnumMap<>(Cause.class);
    private final Map<String, Share> byRelease = new TreeMap<>();

    void add(SimulatedIncident truth) {
        var random = new SplittableRandom(~truth.seed());
        var logs = random.nextBoolean() ? truth.logs() : LogDamage.asInContainers(truth.logs());
        var timeouts =
                new Timeouts(
                        OptionalLong.of(truth.timeoutMillis()),
                        OptionalLong.of(truth.timeoutMillis()));
        Explanation explanation = Explanations.of(logs, timeouts);
        checkCause(truth, explanation);
        checkTime(truth, explanation);
        checkCertainties(truth, explanation, certainCauses, "all logs");
        for (int copy = 0; copy < DAMAGED_COPIES; copy++) {
            var damaged = LogDamage.damage(logs, random);
            checkCertainties(
                    truth,
                    Explanations.of(damaged, timeouts),
                    certainCausesIfDamaged,
                    "damaged copy " + copy);
        }
    }

    private void checkCause(SimulatedIncident truth, Explanation explanation) {
        Cause expected = truth.recipe().cause();
        List<Finding> headlines = explanation.incidents().stream().map(Incident::headline).toList();
        boolean isRight =
                headlines.size() == 1
                        && headlines.getFirst().cause() == expected
                        && headlines.getFirst().statement().certainty() != Certainty.CANNOT_TELL;
        byCause.computeIfAbsent(expected, _ -> new Share()).add(isRight);
        byRelease.computeIfAbsent(truth.release(), _ -> new Share()).add(isRight);
        if (!causes.add(isRight))
            addMistake(
                    truth,
                    "the main cause is "
                            + headlines.stream()
                                    .map(finding ->
                                            finding.cause() + " " + finding.statement().certainty())
                                    .toList());
    }

    private void checkTime(SimulatedIncident truth, Explanation explanation) {
        long expected = truth.millisWithoutMaster();
        if (expected < 0) return;
        List<TimeWithoutMaster> times =
                failoversOf(explanation).stream()
                        .filter(failover ->
                                failover.master()
                                        .address()
                                        .filter(address ->
                                                address.startsWith(
                                                        SimulatedIncident.MASTER_IP + ":"))
                                        .isPresent())
                        .flatMap(failover -> failover.timeWithoutMaster().stream())
                        .toList();
        Optional<TimeWithoutMaster> time = times.stream().findFirst();
        long tolerance = Math.max(200, expected / 10);
        boolean isClose =
                time.map(TimeWithoutMaster::estimateMillis)
                        .filter(OptionalLong::isPresent)
                        .filter(millis -> Math.abs(millis.getAsLong() - expected) <= tolerance)
                        .isPresent();
        if (!(truth.isSilent() ? timesAfterSilence : timesAfterExit).add(isClose))
            addMistake(
                    truth,
                    "no master for %s ms, but: %s"
                            .formatted(
                                    expected,
                                    time.map(found -> found.statement().text()).orElse("nothing")));
        if (truth.isSilent() && time.isPresent())
            ranges.add(
                    time.get().minMillis() <= expected
                            && expected <= time.get().maxMillis().orElse(Long.MAX_VALUE));
    }

    private void checkCertainties(
            SimulatedIncident truth, Explanation explanation, Share share, String input) {
        for (Incident incident : explanation.incidents())
            for (Finding finding : incident.findings()) {
                if (finding.statement().certainty() != Certainty.SHOWN) continue;
                if (!share.add(truth.has(finding.cause())))
                    addMistake(
                            truth,
                            "wrong with %s: %s"
                                    .formatted(input, finding.statement().withCitations()));
            }
        for (Failover failover : failoversOf(explanation))
            if (failover.writeLoss() == Failover.WriteLoss.NONE
                    && !noLossClaims.add(truth.lostWrites() == 0))
                addMistake(truth, "writes were lost, but not according to " + input);
    }

    private static List<Failover> failoversOf(Explanation explanation) {
        return explanation.incidents().stream()
                .flatMap(incident -> incident.failovers().stream())
                .toList();
    }

    private void addMistake(SimulatedIncident truth, String text) {
        mistakes.add(
                "seed %s (%s, %s, %s): %s"
                        .formatted(
                                truth.seed(),
                                truth.recipe().cause().id(),
                                truth.recipe().name(),
                                truth.release(),
                                text));
    }

    @Override
    public String toString() {
        var table = new Table("", "right");
        table.addRow("main cause, with all logs", causes.toString());
        byCause.forEach((cause, share) -> table.addRow("  " + cause.id(), share.toString()));
        byRelease.forEach((release, share) -> table.addRow("  " + release, share.toString()));
        table.addRow("time without a master, after an exit", timesAfterExit.toString());
        table.addRow("time without a master, after silence", timesAfterSilence.toString());
        table.addRow("  the stated range contains it", ranges.toString());
        table.addRow("certain causes, with all logs", certainCauses.toString());
        table.addRow("certain causes, with damaged logs", certainCausesIfDamaged.toString());
        table.addRow("\"no write was lost\"", noLossClaims.toString());
        return table.toString();
    }
}
