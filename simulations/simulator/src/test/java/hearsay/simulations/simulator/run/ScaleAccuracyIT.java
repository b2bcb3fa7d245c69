package hearsay.simulations.simulator.run;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.simulations.simulator.experiment.runner.SeedRuns;
import hearsay.simulations.simulator.judge.recovery.Backlog;
import hearsay.simulations.simulator.judge.recovery.Recovery;
import hearsay.simulations.simulator.judge.recovery.RecoverySummary;
import hearsay.simulations.simulator.run.ScenarioRun.LoadOutcome;
import hearsay.simulations.simulator.run.scenario.Scenario;
import hearsay.tiers.Soak;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;

/// Compares scaled runs with full ones.
@Soak
class ScaleAccuracyIT {

    private static final int COUNT = 20;

    private static final List<String> WORLDS =
            List.of(
                    "standalone = yes, replicas = 0",
                    "masters = 1, sentinels { count = 3, down-after = 2s }",
                    "node-timeout = 2s");

    private static final List<String> CLIENTS =
            List.of(
                    "connection.library = lettuce",
                    "connection.library = ioredis",
                    "connection { mode = pooled, library = jedis }",
                    "connection { mode = pooled, library = redis-py }");

    @Test
    void eighteen_of_twenty_settings_agree_and_none_is_falsely_fine() {
        var random = new SplittableRandom(Long.getLong("hearsay.scales.seed", 1));
        int agreements = 0;
        int falselyFine = 0;
        for (int i = 0; i < COUNT; i++) {
            int rate = random.nextInt(5000, 7001);
            String text = draw(random, rate);
            Scenario scenario = ScenarioFixture.parse(text);
            // These scales are coarser than the automatic ones, as those of higher rates are.
            int factor =
                    Math.min(
                            Math.ceilDiv(rate, random.nextInt(200, 1000)),
                            ScaleFactor.largest(scenario));
            Recovery scaled = judge(ScaledScenario.of(scenario, factor));
            Recovery full = run(ScaledScenario.of(scenario, 1)).worst();
            boolean agrees =
                    scaled.serves() == full.serves() && scaled.staysDown() == full.staysDown();
            if (agrees) agreements++;
            if (scaled.serves() && !full.serves()) falselyFine++;
            System.out.printf(
                    "%s: in full it %s, and at 1 in %s it %s (%s / %s)%n%s%n",
                    agrees ? "agrees" : "DIFFERS",
                    full.describe(),
                    factor,
                    scaled.describe(),
                    full.reason(),
                    scaled.reason(),
                    text);
        }

        assertThat(falselyFine).isZero();
        assertThat(agreements).isGreaterThanOrEqualTo(18);
    }

    private static String draw(SplittableRandom random, int rate) {
        String world = pick(random, WORLDS);
        int shards = world.equals(WORLDS.getLast()) ? 3 : 1;
        return """
        world { %s, capacity = %s }, lasts = 16s
        workloads = [{ kind = counters, rate = %s, clients = %s, timeout = %sms, retry { attempts = %s, backoff = %sms }, %s }]
        faults = [{ at = 1s, %s = 7000, for = %sms }]
        """
                .formatted(
                        world,
                        rate / shards * 100 / random.nextInt(20, 76),
                        rate,
                        (int) (3 * Math.pow(70, random.nextDouble())),
                        random.nextInt(150, 601),
                        random.nextInt(1, 6),
                        random.nextInt(101),
                        pick(random, CLIENTS),
                        pick(random, List.of("pause", "crash")),
                        random.nextInt(500, 3001));
    }

    private static String pick(SplittableRandom random, List<String> choices) {
        return choices.get(random.nextInt(choices.size()));
    }

    private static Recovery judge(ScaledScenario scenario) {
        LoadOutcome first = run(scenario);
        var summary =
                new RecoverySummary(
                        List.of(first.worst()),
                        new Backlog(0, 0, false),
                        true,
                        Optional.empty(),
                        Optional.empty(),
                        scenario.scale().factor());
        return new SeedRuns(scenario, first, ScaleAccuracyIT::run).checkScale(summary).worst();
    }

    private static LoadOutcome run(ScaledScenario scenario) {
        return ScenarioRun.start(
                RunPlan.of(scenario.written(), 1).withLoadOf(scenario), ScenarioRun::completeLoad);
    }
}
