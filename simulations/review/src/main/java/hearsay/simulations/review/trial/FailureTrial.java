package hearsay.simulations.review.trial;

import hearsay.simulations.launcher.deployment.Deployment;
import hearsay.simulations.review.analysis.Failure;
import hearsay.simulations.simulator.world.World;
import java.time.Duration;
import java.util.List;
import java.util.OptionalLong;
import java.util.SplittableRandom;

/// The outcome of one failure with one seed.
///
/// @param outageMillis the time until all slots accepted writes again; empty if they did not, or if
///   a replica without the latest data took over
/// @param survivorOutageMillis the time for which the surviving masters refused their own slots
/// @param scenario replays this trial
public record FailureTrial(
        long seed, OptionalLong outageMillis, long survivorOutageMillis, TrialScenario scenario) {

    /// The range over which failure times are spread with Sentinels: the period of their pings and
    /// hellos.
    private static final Duration SENTINEL_PERIOD = Duration.ofSeconds(2);

    /// Keeps the clients running after the recovery, so that a replay shows it.
    private static final Duration POST_RECOVERY = Duration.ofSeconds(5);

    private record Observation(
            OptionalLong outageMillis, long survivorOutageMillis, long durationMillis) {}

    /// @param isUnrecoverable true to end the run early, because the rules already show that the
    ///   deployment cannot recover
    public static FailureTrial run(
            ScenarioWriter writer, Failure failure, boolean isUnrecoverable, long seed) {
        Deployment deployment = writer.deployment();
        // A failure comes at any point between two heartbeats.
        Duration period = deployment.isCluster() ? deployment.detectionTimeout() : SENTINEL_PERIOD;
        Duration at =
                writer.warmUp().plusMillis(new SplittableRandom(seed).nextLong(period.toMillis()));
        Duration timeLimit = timeLimit(deployment, isUnrecoverable);
        String kind = failure.kind() == Failure.Kind.PROCESS ? "crash" : "power-cut";
        List<String> faults = writer.fault(at, kind, failure.memberIds(), "");
        String title = failure + " fails";
        Observation observation =
                writer.scenario(title, faults, at.plus(timeLimit).plus(POST_RECOVERY), seed)
                        .observe(world -> observe(world, writer, at, timeLimit));
        Duration duration = at.plusMillis(observation.durationMillis()).plus(POST_RECOVERY);
        return new FailureTrial(
                seed,
                observation.outageMillis(),
                observation.survivorOutageMillis(),
                writer.scenario(title, faults, duration, seed));
    }

    public boolean hasRecovered() {
        return outageMillis.isPresent();
    }

    /// Returns how long to wait for a recovery. A split vote is retried after four node timeouts,
    /// or after two failover timeouts, and the limit allows several retries.
    private static Duration timeLimit(Deployment deployment, boolean isUnrecoverable) {
        Duration timeout = deployment.detectionTimeout();
        if (isUnrecoverable) return timeout.multipliedBy(2).plusSeconds(12);
        Duration elections =
                deployment
                        .monitor()
                        .map(monitor -> monitor.failoverTimeout().multipliedBy(16))
                        .orElse(timeout.multipliedBy(10));
        return timeout.plus(elections).plusSeconds(60);
    }

    private static Observation observe(
            World world, ScenarioWriter writer, Duration at, Duration timeLimit) {
        world.runFor(at.toNanos() + 1);
        var availability = new Availability(world, writer);
        // Without an outage, the run has to last until the others have noticed the failure.
        long detectionMillis = writer.deployment().detectionTimeout().toMillis() + 2000;
        long lastOutageMillis = 0;
        long survivorMillis = 0;
        long elapsedMillis = 0;
        while (elapsedMillis < timeLimit.toMillis()) {
            if (!availability.isWritable())
                lastOutageMillis = elapsedMillis + Availability.STEP_MILLIS;
            if (availability.survivorsRejectRequests()) survivorMillis += Availability.STEP_MILLIS;
            if (elapsedMillis - lastOutageMillis
                    > (lastOutageMillis > 0 ? detectionMillis / 4 : detectionMillis)) break;
            availability.step();
            elapsedMillis += Availability.STEP_MILLIS;
        }
        boolean promotedStale =
                writer
                        .deployment()
                        .members(member ->
                                member.isReplica() && member.isUp() && !member.isReplicating())
                        .stream()
                        .filter(replica -> writer.deployment().masterOf(replica).isPresent())
                        .anyMatch(
                                replica -> Availability.isMaster(world.host(writer.port(replica))));
        boolean hasRecovered = availability.isWritable() && !promotedStale;
        return new Observation(
                hasRecovered ? OptionalLong.of(lastOutageMillis) : OptionalLong.empty(),
                survivorMillis,
                elapsedMillis);
    }
}
