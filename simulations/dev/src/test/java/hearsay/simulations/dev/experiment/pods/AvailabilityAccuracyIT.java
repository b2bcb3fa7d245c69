package hearsay.simulations.dev.experiment.pods;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.simulations.simulator.experiment.runner.SeedRuns;
import hearsay.simulations.simulator.judge.metric.MetricId;
import hearsay.simulations.simulator.judge.metric.Reading;
import hearsay.simulations.simulator.run.syntax.ScenarioFile;
import hearsay.tiers.Soak;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Compares the simulator's availability and lost writes with those of a [FixedRateWriter] on plain
/// servers. `-Dhearsay.outages.seed` draws other settings.
@Soak
class AvailabilityAccuracyIT {

    private static final int SETTINGS = 20;
    private static final int PARALLEL_DEPLOYMENTS = 5;

    private record Plain(OutageSetting setting, double availability, long lostWrites) {}

    @Test
    void availability_is_within_five_points_and_no_loss_is_reported_as_none(@TempDir Path directory)
            throws Exception {
        int agreements = 0;
        var missedLosses = new ArrayList<Plain>();
        for (var future : runPlain(directory)) {
            Plain plain = future.get();
            var scenario =
                    ScenarioFile.read(plain.setting.scenario(), "outage.conf", new TreeMap<>());
            var metrics = SeedRuns.of(scenario, 1).metrics();
            double availability = MetricId.AVAILABILITY.read(metrics).value();
            Reading lost = MetricId.LOST_WRITES.read(metrics);
            System.out.printf(
                    "%s; simulated: %.1f %%, %s to %s lost%n",
                    plain, availability, lost.low(), lost.high());
            if (Math.abs(availability - plain.availability) <= 5) agreements++;
            if (plain.lostWrites > 0 && lost.high() == 0) missedLosses.add(plain);
        }
        System.out.printf("The availability agrees in %s of %s settings.%n", agreements, SETTINGS);
        assertThat(missedLosses).isEmpty();
        assertThat(agreements).isGreaterThanOrEqualTo(18);
    }

    private static List<Future<Plain>> runPlain(Path directory) throws InterruptedException {
        var random = new SplittableRandom(Long.getLong("hearsay.outages.seed", 1));
        var runs = new ArrayList<Callable<Plain>>();
        for (int i = 0; i < SETTINGS; i++) {
            var setting = OutageSetting.draw(random);
            Path own = directory.resolve("" + i);
            runs.add(() -> runPlain(setting, own));
        }
        try (var threads = Executors.newFixedThreadPool(PARALLEL_DEPLOYMENTS)) {
            return threads.invokeAll(runs);
        }
    }

    private static Plain runPlain(OutageSetting setting, Path directory) throws Exception {
        try (var deployment = new PlainDeployment(setting, directory);
                var thread = Executors.newSingleThreadExecutor()) {
            deployment.start();
            var writer = new FixedRateWriter(setting, deployment.entryPort());
            var availability = thread.submit(writer::run);
            Thread.sleep(OutageSetting.FAULT_AT_SECOND * 1000L);
            deployment.injectFault();
            return new Plain(setting, availability.get(), writer.countLostWrites());
        }
    }
}
