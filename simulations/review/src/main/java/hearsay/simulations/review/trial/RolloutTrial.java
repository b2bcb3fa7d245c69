package hearsay.simulations.review.trial;

import hearsay.simulations.observer.timeline.State;
import hearsay.simulations.observer.timeline.Timeline;
import hearsay.simulations.simulator.world.World;
import java.time.Duration;
import java.util.List;

/// The outcome of a rolling update or of draining all machines.
///
/// @param durationMillis the time until the last pod was replaced and all replicas had their data,
///   or the time limit
/// @param outageMillis the total time for which some slot refused writes
/// @param losesData whether a master served its slots without the declared data
public record RolloutTrial(
        boolean isFinished,
        long durationMillis,
        long outageMillis,
        long longestOutageMillis,
        boolean losesData,
        TrialScenario scenario) {

    /// Searching the event log is too slow for every step.
    private static final long LOG_CHECK_MILLIS = 2000;

    private record Observation(
            boolean isFinished,
            long durationMillis,
            long outageMillis,
            long longestOutageMillis,
            boolean losesData) {}

    /// @param writer for a world with `data` and `kubernetes`
    /// @param fault `rolling-update` or `drain`
    public static RolloutTrial run(ScenarioWriter writer, String fault, Duration timeLimit) {
        List<String> faults = List.of("{ at = 1s, %s = all nodes }".formatted(fault));
        String title = fault.replace('-', ' ');
        Observation result =
                writer.scenario(title, faults, timeLimit, 1)
                        .observe(world -> observe(world, writer, timeLimit));
        return new RolloutTrial(
                result.isFinished(),
                result.durationMillis(),
                result.outageMillis(),
                result.longestOutageMillis(),
                result.losesData(),
                writer.scenario(
                        title,
                        faults,
                        Duration.ofMillis(result.durationMillis() + LOG_CHECK_MILLIS),
                        1));
    }

    private static Observation observe(World world, ScenarioWriter writer, Duration timeLimit) {
        var availability = new Availability(world, writer);
        long outageMillis = 0;
        long currentMillis = 0;
        long longestMillis = 0;
        boolean losesData = false;
        for (long millis = Availability.STEP_MILLIS;
                millis < timeLimit.toMillis();
                millis += Availability.STEP_MILLIS) {
            availability.step();
            currentMillis =
                    availability.isWritable() ? 0 : currentMillis + Availability.STEP_MILLIS;
            if (currentMillis > 0) outageMillis += Availability.STEP_MILLIS;
            longestMillis = Math.max(longestMillis, currentMillis);
            losesData |= availability.servesEmptyShard();
            if (millis % LOG_CHECK_MILLIS == 0
                    && availability.isWritable()
                    && availability.allReplicasAreConnected()
                    && !Timeline.of(world.eventLog()).all(State.RolloutComplete.class).isEmpty())
                return new Observation(true, millis, outageMillis, longestMillis, losesData);
        }
        return new Observation(false, timeLimit.toMillis(), outageMillis, longestMillis, losesData);
    }
}
