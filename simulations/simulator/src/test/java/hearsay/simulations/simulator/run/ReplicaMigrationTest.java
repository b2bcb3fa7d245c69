package hearsay.simulations.simulator.run;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.simulations.observer.eventlog.EventLogEntry;
import hearsay.simulations.observer.eventlog.EventNames;
import hearsay.simulations.simulator.experiment.runner.SeedRuns;
import hearsay.simulations.simulator.judge.invariant.InvariantResult;
import hearsay.simulations.simulator.run.syntax.ScenarioCatalogue;
import hearsay.tiers.Randomized;
import java.util.List;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@DisplayName("Replica migration")
@Randomized
class ReplicaMigrationTest {

    private static final int SEED_COUNT = Integer.getInteger("hearsay.seeds", 1);

    @Test
    @DisplayName("54: an orphaned master gets a replica, which later replaces it")
    void replica_migrates_to_orphaned_master() {
        for (int seed = 1; seed <= SEED_COUNT; seed++) {
            var result = runWithoutViolations("orphaned-master", seed);
            var migrations = entries(result, EventNames.MIGRATES);
            assertThat(migrations).as("migrations, seed %d", seed).isNotEmpty();
            var elections = entries(result, EventNames.ELECTED);
            assertThat(elections).as("elected, seed %d", seed).isNotEmpty();
            assertThat(elections.getFirst().source()).isEqualTo(migrations.getFirst().source());
        }
    }

    @Test
    @DisplayName("54: the migration barrier is respected")
    void migration_respects_migration_barrier() {
        for (int seed = 1; seed <= SEED_COUNT; seed++) {
            var result = runWithoutViolations("migration-barrier", seed);
            assertThat(entries(result, EventNames.MIGRATES))
                    .as("migrations, seed %d", seed)
                    .isEmpty();
        }
    }

    private static List<EventLogEntry> entries(RunResult result, String type) {
        return result.eventLog().entries().stream()
                .filter(entry -> entry.type().equals(type))
                .toList();
    }

    private static RunResult runWithoutViolations(String scenario, long seed) {
        var result = SeedRuns.of(ScenarioCatalogue.scenario(scenario), seed);
        for (InvariantResult verdict : result.verdicts()) {
            assertThat(verdict)
                    .as("%s, seed %d", scenario, seed)
                    .isNotInstanceOf(InvariantResult.Violated.class);
        }
        return result;
    }
}
