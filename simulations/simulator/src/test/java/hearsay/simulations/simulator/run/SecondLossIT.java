package hearsay.simulations.simulator.run;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.simulations.observer.eventlog.WorldEvent;
import hearsay.simulations.simulator.answer.RunSummary;
import hearsay.simulations.simulator.experiment.runner.SeedRuns;
import hearsay.simulations.simulator.run.syntax.ScenarioCatalogue;
import hearsay.tiers.ComputeOnly;
import java.util.List;
import java.util.TreeMap;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

/// Checks the claim that in a cluster of N masters with a replica each, the second loss is fatal
/// with probability 1 / (2N - 1).
@DisplayName("Surviving the loss of a second machine")
@ComputeOnly
class SecondLossIT {

    private static final int SEED_COUNT = 6;

    @Test
    void sequential_losses_are_fatal_only_within_one_shard() {
        for (int seed = 1; seed <= SEED_COUNT; seed++) {
            var run = run("18s", seed);
            assertThat(hasPermanentOutage(run))
                    .as("seed %s: %s", seed, crashedNodes(run))
                    .isEqualTo(isWholeShard(crashedNodes(run), 3));
        }
        assertThat(fatalPairPercent(3, false)).isEqualTo(20.0);
        assertThat(fatalPairPercent(4, false)).isEqualTo(14.3);
        assertThat(fatalPairPercent(5, false)).isEqualTo(11.1);
    }

    @Test
    void simultaneous_loss_of_master_majority_is_also_fatal() {
        for (int seed = 1; seed <= SEED_COUNT; seed++) {
            var run = run("5s", seed);
            assertThat(hasPermanentOutage(run))
                    .as("seed %s: %s", seed, crashedNodes(run))
                    .isEqualTo(
                            isWholeShard(crashedNodes(run), 3) || isMajority(crashedNodes(run), 3));
        }
        assertThat(fatalPairPercent(3, true)).isEqualTo(40.0);
        assertThat(fatalPairPercent(4, true)).isEqualTo(35.7);
        assertThat(fatalPairPercent(5, true)).isEqualTo(11.1);
    }

    private static RunResult run(String secondLossTime, long seed) {
        var settings = new TreeMap<String, String>();
        settings.put("second", secondLossTime);
        return SeedRuns.of(ScenarioCatalogue.scenario("second-loss", settings), seed);
    }

    private static boolean hasPermanentOutage(RunResult run) {
        return RunSummary.of(run).outages().stream().anyMatch(outage -> outage.isOngoing());
    }

    /// Returns the indices of the nodes whose machines were lost. Masters are numbered first, then
    /// their replicas.
    private static List<Integer> crashedNodes(RunResult run) {
        return run.eventLog().entries().stream()
                .filter(entry -> entry.is(WorldEvent.CRASH))
                .map(entry -> Integer.parseInt(entry.source()) - 7000)
                .toList();
    }

    private static boolean isWholeShard(List<Integer> crashed, int masters) {
        return Math.abs(crashed.getFirst() - crashed.getLast()) == masters;
    }

    private static boolean isMajority(List<Integer> crashed, int masters) {
        long survivingMasters = masters - crashed.stream().filter(node -> node < masters).count();
        return survivingMasters <= masters / 2;
    }

    /// Returns the percentage of node pairs whose loss is fatal, rounded as in the documentation.
    private static double fatalPairPercent(int masters, boolean simultaneous) {
        int pairCount = 0;
        int fatalCount = 0;
        for (int nodeA = 0; nodeA < 2 * masters; nodeA++)
            for (int nodeB = nodeA + 1; nodeB < 2 * masters; nodeB++) {
                var crashed = List.of(nodeA, nodeB);
                pairCount++;
                if (isWholeShard(crashed, masters) || simultaneous && isMajority(crashed, masters))
                    fatalCount++;
            }
        return Math.round(1000.0 * fatalCount / pairCount) / 10.0;
    }
}
