package hearsay.simulations.simulator.run;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.simulations.simulator.judge.invariant.InvariantResult;
import hearsay.tiers.Soak;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.TestFactory;

@DisplayName("Every pair of scenario features runs, or is refused with a reason")
class FeaturePairsTest {

    private static final Set<String> LIVENESS = Set.of("views-converge", "one-master-in-the-end");

    /// Real servers can need longer than the default of `settles`:
    ///
    /// - A replica that missed a failover is reconfigured only after `failover-timeout`, 3 min.
    /// - A replica that connects to a deleted pod's address waits for `repl-timeout`, 60 s.
    /// - A dropped PING is not repeated while its peer keeps sending, so a FAIL flag stays.
    private static final String SLOWEST_RECOVERY = "4m";

    /// The number of undecided runs, and of the violations of each invariant.
    private final Map<String, Integer> counts = new TreeMap<>();

    @TestFactory
    Stream<DynamicTest> sample_of_combinations_runs() {
        return new FeaturePairs(1).next(8).stream().map(this::test);
    }

    @Soak
    @TestFactory
    Stream<DynamicTest> every_pair_runs_or_is_refused() {
        var pairs = new FeaturePairs(1);
        List<Combination> combinations = pairs.next(Integer.MAX_VALUE);

        assertThat(pairs.refusals().values()).noneMatch(String::isBlank);
        // A feature that is refused everywhere, as for a missing option, would never be tested.

        for (List<String> dimension : Combination.DIMENSIONS)
            assertThat(combinations.stream().flatMap(one -> one.features().stream()))
                    .containsAll(dimension);
        System.out.printf(
                "%s scenarios for %s pairs, of which %s are refused%n",
                combinations.size(), pairs.pairCount(), pairs.refusals().size());
        return combinations.stream().map(this::test).onClose(() -> System.out.println(counts));
    }

    private DynamicTest test(Combination combination) {
        return DynamicTest.dynamicTest(combination.features().toString(), () -> run(combination));
    }

    private void run(Combination combination) {
        String text = combination.text();
        RunResult result = ScenarioFixture.run(text);
        count(combination, result);
        var violations = unexplainedViolations(text, result);
        if (violations.stream().anyMatch(each -> LIVENESS.contains(each.invariant().name()))) {
            // Only the missed deadline is excused. The longer run has the same beginning.
            assertThat(violations)
                    .as(text)
                    .allMatch(each -> LIVENESS.contains(each.invariant().name()));
            result = ScenarioFixture.run(text + "settles = " + SLOWEST_RECOVERY);
            violations = unexplainedViolations(text, result);
        }
        assertThat(violations).as("%s%n%s", text, ScenarioFixture.answer(result)).isEmpty();
    }

    private void count(Combination combination, RunResult result) {
        if (!result.coverageGaps().isEmpty()) counts.merge("undecided", 1, Integer::sum);
        for (InvariantResult verdict : result.verdicts()) {
            if (!(verdict instanceof InvariantResult.Violated violation)) continue;
            counts.merge(violation.invariant().name(), 1, Integer::sum);
            System.out.printf(
                    "%s in %s: %s%n",
                    violation.invariant().name(), combination.features(), violation.text());
        }
    }

    private static List<InvariantResult.Violated> unexplainedViolations(
            String text, RunResult result) {
        return result.verdicts().stream()
                .filter(InvariantResult.Violated.class::isInstance)
                .map(InvariantResult.Violated.class::cast)
                .filter(violation -> !happensOnRealServers(text, violation))
                .toList();
    }

    private static boolean happensOnRealServers(
            String scenario, InvariantResult.Violated violation) {
        return switch (violation.invariant().name()) {
            // A node without its nodes.conf has a new ID, and does not rejoin its cluster.
            case "views-converge" ->
                    (scenario.contains("disk = lost") || scenario.contains("volume = lost"))
                            && violation.text().endsWith("000 reports cluster_state:fail");
            // A PUBLISH that the bus duplicates, or that its client resends, arrives twice.
            case "stream-groups" ->
                    scenario.contains("pubsub")
                            && (scenario.contains("duplication")
                                    || scenario.contains("resend = yes"))
                            && violation.text().contains(" and again to ");
            // Replication is asynchronous, and fencing cannot protect a write that a failover
            // loses. A master without persistence loses it in a restart too.
            case "kept-promises" ->
                    violation.text().contains("had taken over")
                            || (!scenario.contains("appendonly")
                                    && violation.text().contains("had restarted"));
            default -> false;
        };
    }
}
