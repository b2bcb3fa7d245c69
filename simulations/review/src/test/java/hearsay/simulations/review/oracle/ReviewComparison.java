package hearsay.simulations.review.oracle;

import hearsay.simulations.console.CommandFailedException;
import hearsay.simulations.console.Table;
import hearsay.simulations.launcher.deployment.Inventory;
import hearsay.simulations.launcher.deployment.Notice;
import hearsay.simulations.launcher.deployment.Setting;
import hearsay.simulations.review.oracle.DeploymentSpec.Defect;
import hearsay.simulations.review.verdict.Review;
import hearsay.simulations.review.verdict.ReviewEffort;
import hearsay.simulations.review.verdict.ReviewQuery;
import hearsay.simulations.review.verdict.ReviewVerdict;
import hearsay.simulations.review.verdict.Reviewer;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Compares the review of one recorded output with what the real servers did.
///
/// @param verdict the verdict on the whole deployment
/// @param explanation the review's sentences; empty if the review was correct
record ReviewComparison(
        Recording recording,
        String output,
        ReviewVerdict verdict,
        Agreement agreement,
        String explanation) {

    enum Agreement {
        RIGHT,
        /// The review predicts a recovery that did not happen, or allows a stop that clients
        /// noticed.
        FALSE_SAFE,
        /// The same, but the format cannot show the damage, and the review reports that it cannot.
        BLIND_FORMAT,
        FALSE_UNSAFE,
        CANNOT_TELL
    }

    /// @param phrase the text with which the review must disclose the blind spot
    private record BlindSpot(String outputs, String phrase) {}

    private static final String SENTINEL_CONF = "sentinel\\.conf";

    /// The defects that each input format cannot show. Derived from the fields that the formats
    /// have, not from test results.
    private static final Map<Defect, BlindSpot> BLIND_SPOTS =
            Map.of(
                    Defect.FAILED_REPLICA, new BlindSpot(SENTINEL_CONF, "Sentinels that are down"),
                    Defect.DEAD_SENTINELS, new BlindSpot(SENTINEL_CONF, "Sentinels that are down"),
                    Defect.AFTER_FAILOVER, new BlindSpot(SENTINEL_CONF, "Sentinels that are down"),
                    Defect.WRONG_MASTERAUTH,
                            new BlindSpot(
                                    "nodes\\.(txt|conf)|check.*|" + SENTINEL_CONF,
                                    "cannot show a broken link"),
                    Defect.NOT_PROMOTABLE,
                            new BlindSpot("(shards|slots).*|" + SENTINEL_CONF, "does not show"),
                    Defect.OPEN_SLOT,
                            new BlindSpot("(nodes|shards|slots).*", "open slots only in its own"),
                    Defect.MIN_REPLICAS, new BlindSpot("(?!live).*", "min-replicas-to-write 0"));

    static List<ReviewComparison> of(Recording recording, ReviewEffort effort)
            throws InterruptedException {
        List<ReviewComparison> comparisons = new ArrayList<>();
        for (String output : recording.outputs().keySet())
            comparisons.add(of(recording, output, effort));
        return comparisons;
    }

    private static ReviewComparison of(Recording recording, String output, ReviewEffort effort)
            throws InterruptedException {
        Inventory inventory =
                recording
                        .inventory(output)
                        .mapDeployments(item ->
                                item.isCluster()
                                        ? item.with(
                                                Setting.NODE_TIMEOUT,
                                                "" + RealDeployment.TIMEOUT_MILLIS)
                                        : item);
        Review review =
                Reviewer.review(inventory, new ReviewQuery.SingleFailures(), effort, _ -> {});
        Agreement agreement = agreement(recording, review, allowsStop(recording, inventory));
        BlindSpot blindSpot = BLIND_SPOTS.get(recording.defect());
        boolean isDisclosed =
                blindSpot != null
                        && output.matches(blindSpot.outputs())
                        && String.join(" ", review.noticeTexts(Notice.Kind.ASSUMPTION))
                                .contains(blindSpot.phrase());
        if (agreement == Agreement.FALSE_SAFE && isDisclosed) agreement = Agreement.BLIND_FORMAT;
        return new ReviewComparison(
                recording,
                output,
                review.verdict(),
                agreement,
                agreement == Agreement.RIGHT ? "" : String.join(" ", review.sentences()));
    }

    private static Agreement agreement(Recording recording, Review review, boolean allowsStop) {
        CanaryClient.Outcome actual = recording.outcome();
        if (allowsStop && actual.hadErrors()) return Agreement.FALSE_SAFE;
        if (review.verdict() == ReviewVerdict.CANNOT_TELL) return Agreement.CANNOT_TELL;
        boolean isFatal =
                !review.noticeTexts(Notice.Kind.OUTAGE).isEmpty()
                        || review.answers().getFirst().survey().fatalFindings().stream()
                                .anyMatch(finding ->
                                        finding.failure().toString().equals(recording.failure()));
        if (isFatal) return actual.hasRecovered() ? Agreement.FALSE_UNSAFE : Agreement.RIGHT;
        // The verdict is "unsafe" because of another failure, and it names a doubt about the rest.
        if (!review.doubts().isEmpty()) return Agreement.CANNOT_TELL;
        return actual.hasRecovered() ? Agreement.RIGHT : Agreement.FALSE_SAFE;
    }

    private static boolean allowsStop(Recording recording, Inventory inventory)
            throws InterruptedException {
        var question = new ReviewQuery.OkToStop(recording.failure().split(" ", 2)[1]);
        try {
            return Reviewer.review(inventory, question, ReviewEffort.RULES_ONLY, _ -> {}).verdict()
                    == ReviewVerdict.SAFE;
        } catch (CommandFailedException _) {
            return false;
        }
    }

    /// Returns a table of the agreement by format, and a line for each disagreement.
    static String formatReport(List<ReviewComparison> comparisons) {
        var table =
                new Table(
                        Stream.concat(
                                        Stream.of("output"),
                                        Stream.of(Agreement.values()).map(Agreement::name))
                                .toArray(String[]::new));
        comparisons.stream()
                .collect(
                        Collectors.groupingBy(
                                ReviewComparison::output, TreeMap::new, Collectors.toList()))
                .forEach((output, rows) ->
                        table.addRow(
                                Stream.concat(
                                                Stream.of(output),
                                                Stream.of(Agreement.values())
                                                        .map(item -> "" + count(rows, item)))
                                        .toArray(String[]::new)));
        return table
                + comparisons.stream()
                        .filter(item -> item.agreement() != Agreement.RIGHT)
                        .map(item -> item + "\n")
                        .collect(Collectors.joining());
    }

    static long count(List<ReviewComparison> comparisons, Agreement agreement) {
        return comparisons.stream().filter(item -> item.agreement() == agreement).count();
    }

    @Override
    public String toString() {
        return "%s %s %s, %s, %s [%s]: %s"
                .formatted(
                        agreement,
                        recording,
                        recording.version(),
                        output,
                        recording.failure(),
                        verdict,
                        explanation);
    }
}
