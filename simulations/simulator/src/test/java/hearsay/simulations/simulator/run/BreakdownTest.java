package hearsay.simulations.simulator.run;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.simulations.simulator.answer.LimitResult;
import hearsay.simulations.simulator.answer.Outcome;
import hearsay.simulations.simulator.experiment.runner.SeedRange;
import hearsay.simulations.simulator.experiment.runner.SeedResult;
import hearsay.simulations.simulator.experiment.runner.Variant;
import hearsay.simulations.simulator.experiment.runner.VariantResults;
import hearsay.simulations.simulator.judge.limit.Criteria;
import hearsay.simulations.simulator.judge.limit.Limit;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class BreakdownTest {
    private static final String LOAD =
            "lasts = 4s, world { standalone = yes, replicas = 0 }, workloads = [{ kind = sets, clients = 1, rate = 20 }]\n";

    @Test
    void emptied_shard_fails_any_limit_that_does_not_allow_its_loss() {
        RunResult run =
                ScenarioFixture.run(LOAD + "faults = [{ at = 1s, crash = 7000, for = 500ms }]");

        assertThat(exceeded(run)).isEmpty();
        assertThat(exceeded(run, "outage < 30s")).containsExactly("the shards' data");
        assertThat(exceeded(run, "outage < 30s", "lost writes < 1000")).isEmpty();
        assertThat(exceeded(run, "lost writes = 0")).containsExactly("lost writes = 0");
    }

    @Test
    void service_that_never_recovers_fails_any_limit_that_does_not_allow_it() {
        RunResult run = ScenarioFixture.run(LOAD + "faults = [{ at = 1s, pause = 7000 }]");

        assertThat(exceeded(run, "lost writes = 0")).containsExactly("the service's recovery");
        assertThat(exceeded(run, "lost writes = 0", "shards that stay down <= 1")).isEmpty();
        assertThat(exceeded(run, "shards that stay down = 0"))
                .containsExactly("shards that stay down = 0");
    }

    private static List<String> exceeded(RunResult run, String... limits) {
        var criteria = Criteria.NONE.withLimits(Stream.of(limits).map(Limit::parse).toList());
        var variant =
                Variant.of(run.scenario().withCriteria(criteria), SeedRange.of(run.seed(), 1));
        return new VariantResults(variant, List.of(SeedResult.of(run)))
                .verdict().limits().stream()
                        .filter(limit -> limit.outcome() != Outcome.PASSED)
                        .map(LimitResult::limit)
                        .toList();
    }
}
