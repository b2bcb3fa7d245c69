package hearsay.simulations.dev.experiment.pods;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.simulations.simulator.judge.metric.MetricId;
import hearsay.simulations.simulator.run.RunPlan;
import hearsay.simulations.simulator.run.ScenarioRun;
import hearsay.simulations.simulator.run.scenario.Scenario;
import hearsay.simulations.simulator.run.syntax.ScenarioFile;
import hearsay.tiers.Soak;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Compares the availability of unmodified libraries in a failover of plain servers with that of
/// their imitations. It takes the properties of [OverloadAccuracyIT].
@Soak
class LibraryAccuracyIT {
    private static final int COUNT = 20;
    private static final int MEASURED_SECONDS = 30;
    private static final int DRAIN_SECONDS = 3;
    private static final int SEEDS = 5;

    @Test
    void availability_agrees_within_three_points(@TempDir Path temporary) throws Exception {
        var random = new SplittableRandom(Long.getLong("hearsay.overloads.seed", 1));
        List<String> libraries = new ArrayList<>(List.of("lettuce", "jedis", "redis-py-7"));
        if (!PlainOverload.REDIS_PY_8.isEmpty()) libraries.add("redis-py");
        var settings =
                IntStream.range(0, COUNT)
                        .mapToObj(i -> OverloadSetting.drawFailover(random, i, libraries))
                        .toList();
        Path directory =
                Path.of(System.getProperty("hearsay.overloads.results", temporary.toString()));
        var requests =
                new PlainOverload(directory.toAbsolutePath())
                        .requestsOf(settings, MEASURED_SECONDS + DRAIN_SECONDS);

        int agreements = 0;
        int falselyPerfect = 0;
        for (int i = 0; i < COUNT; i++) {
            Scenario scenario = scenarioOf(settings.get(i));
            double plain =
                    availabilityOf(
                            requests.get(i).get(),
                            scenario.workloads().getFirst().timeLimitNanos());
            double simulated = medianAvailabilityOf(scenario);
            System.out.printf(
                    "plain %5.1f %%, simulated %5.1f %%: %s%n", plain, simulated, settings.get(i));
            if (Math.abs(plain - simulated) <= 3) agreements++;
            if (simulated == 100 && plain < 100) falselyPerfect++;
        }
        System.out.printf(
                "%s of %s agree, and %s are 100 %% only in the model.%n",
                agreements, COUNT, falselyPerfect);
        assertThat(agreements).isGreaterThanOrEqualTo(19);
        assertThat(falselyPerfect).isZero();
    }

    private static Scenario scenarioOf(OverloadSetting setting) {
        var settings = new TreeMap<String, String>();
        settings.put("lasts", MEASURED_SECONDS + "s");
        return ScenarioFile.read(OverloadComparison.scenarioOf(setting), "library.conf", settings);
    }

    /// A late success counts as a failure, as in the simulator.
    private static double availabilityOf(List<String> lines, long limitNanos) {
        double due = 0;
        double served = 0;
        for (String line : lines) {
            String[] fields = line.split(" ", -1);
            long dueMillis = Long.parseLong(fields[1]);
            if (dueMillis >= MEASURED_SECONDS * 1000) continue;
            if (fields[0].equals("due")) due++;
            else if (Long.parseLong(fields[3]) - dueMillis <= limitNanos / 1_000_000) served++;
        }
        return 100 * served / due;
    }

    private static double medianAvailabilityOf(Scenario scenario) {
        return LongStream.rangeClosed(1, SEEDS)
                .mapToDouble(seed ->
                        MetricId.AVAILABILITY.require(
                                ScenarioRun.start(RunPlan.of(scenario, seed), ScenarioRun::complete)
                                        .metrics()))
                .sorted()
                .toArray()[SEEDS / 2];
    }
}
