package hearsay.simulations.review.trial;

import hearsay.simulations.launcher.deployment.Member;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/// The shortest pause of a master, such as a slow command or a frozen VM, that caused a failover in
/// one of a few runs. Any pause longer than the node timeout can cause one, if a ping has just been
/// sent.
public record PauseTrial(Duration shortest, TrialScenario scenario) {

    private static final long PRECISION_MILLIS = 500;
    private static final int SEED_COUNT = 3;

    /// Time after the pause by which a replaced master has learned of its successor.
    private static final Duration AFTER_PAUSE = Duration.ofSeconds(3);

    public static PauseTrial run(ScenarioWriter writer, Member master) {
        // No failover can start before the node timeout, and a ping may just have been sent.
        long lowMillis =
                Math.max(0, writer.deployment().detectionTimeout().toMillis() - PRECISION_MILLIS);
        long highMillis = 2 * lowMillis + 5000;
        TrialScenario shortest = pauseScenario(writer, master, highMillis, 1);
        while (highMillis - lowMillis > PRECISION_MILLIS) {
            long middleMillis = (lowMillis + highMillis) / 2;
            Optional<TrialScenario> failoverScenario =
                    findFailoverAfterPause(writer, master, middleMillis);
            if (failoverScenario.isPresent()) {
                highMillis = middleMillis;
                shortest = failoverScenario.get();
            } else {
                lowMillis = middleMillis;
            }
        }
        return new PauseTrial(Duration.ofMillis(highMillis), shortest);
    }

    private static Optional<TrialScenario> findFailoverAfterPause(
            ScenarioWriter writer, Member master, long millis) {
        for (int seed = 1; seed <= SEED_COUNT; seed++) {
            TrialScenario scenario = pauseScenario(writer, master, millis, seed);
            long nanos = pauseStart(writer, seed).plusMillis(millis).plus(AFTER_PAUSE).toNanos();
            boolean isReplaced =
                    scenario.observe(world -> {
                        world.runFor(nanos);
                        return !Availability.isMaster(world.host(writer.port(master)));
                    });
            if (isReplaced) return Optional.of(scenario);
        }
        return Optional.empty();
    }

    private static TrialScenario pauseScenario(
            ScenarioWriter writer, Member master, long millis, long seed) {
        Duration at = pauseStart(writer, seed);
        List<String> faults =
                writer.fault(at, "pause", List.of(master.id()), ", for = " + millis + "ms");
        return writer.scenario(
                "process " + master.name() + " pauses",
                faults,
                at.plusMillis(millis).plus(AFTER_PAUSE),
                seed);
    }

    /// Each seed starts the pause at a different point between two heartbeats.
    private static Duration pauseStart(ScenarioWriter writer, long seed) {
        return writer.warmUp()
                .plus(
                        writer.deployment()
                                .detectionTimeout()
                                .multipliedBy(seed)
                                .dividedBy(2L * SEED_COUNT));
    }
}
