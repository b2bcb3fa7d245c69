package hearsay.simulations.review.trial;

import hearsay.simulations.faults.fault.Quantities;
import hearsay.simulations.launcher.deployment.Member;
import hearsay.simulations.review.analysis.OperatorCommand;
import hearsay.simulations.review.analysis.RestartPlan;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/// The outcome of a restart plan.
///
/// @param steps how many of the plan's steps were tried
/// @param outageMillis the total time for which some slot refused writes
/// @param isHealthy whether all replicas were connected again at the end
public record RestartTrial(
        int steps, long outageMillis, boolean isHealthy, TrialScenario scenario) {

    public static final Duration DOWNTIME = Duration.ofSeconds(5);

    /// Time allowed for each cluster failover. They run one after another, because simultaneous
    /// manual failovers would compete for the votes of one epoch.
    private static final Duration CLUSTER_FAILOVER_TIME = Duration.ofSeconds(2);

    /// Time allowed for each Sentinel failover. Sentinels reconfigure the old master only after
    /// their next INFO and a further eight seconds.
    private static final Duration SENTINEL_FAILOVER_TIME = Duration.ofSeconds(30);

    /// Time allowed for restarted nodes to catch up. Covers the delay before a diskless sync, and
    /// the Sentinels' next INFO.
    private static final Duration CATCH_UP_TIME = Duration.ofSeconds(15);

    /// @param rebalancing the failovers after the last step
    public static RestartTrial run(
            ScenarioWriter writer,
            List<RestartPlan.Step> steps,
            List<OperatorCommand> rebalancing) {
        List<String> faults = new ArrayList<>();
        Duration at = writer.warmUp();
        Duration perFailover =
                writer.deployment().isCluster() ? CLUSTER_FAILOVER_TIME : SENTINEL_FAILOVER_TIME;
        for (RestartPlan.Step step : steps) {
            List<String> stopFirstIds = step.stopFirst().stream().map(Member::id).toList();
            List<String> others =
                    step.members().stream()
                            .map(Member::id)
                            .filter(id -> !stopFirstIds.contains(id))
                            .toList();
            Duration start = at;
            // The Sentinels need a moment to notice the stopped replicas.
            if (!stopFirstIds.isEmpty()) at = at.plus(DOWNTIME);
            for (OperatorCommand failover : step.failovers()) {
                faults.addAll(writer.commandFaults(at, failover));
                at = at.plus(perFailover);
            }
            faults.addAll(
                    writer.fault(
                            start,
                            "crash",
                            stopFirstIds,
                            ", for = " + Quantities.of(at.plus(DOWNTIME).minus(start))));
            faults.addAll(writer.fault(at, "crash", others, ", for = " + Quantities.of(DOWNTIME)));
            at = at.plus(DOWNTIME).plus(CATCH_UP_TIME);
        }
        for (OperatorCommand failover : rebalancing) {
            faults.addAll(writer.commandFaults(at, failover));
            at = at.plus(perFailover);
        }
        if (!rebalancing.isEmpty()) at = at.plus(CATCH_UP_TIME);
        long durationMillis = at.toMillis();
        TrialScenario scenario = writer.scenario("rolling restart", faults, at, 1);
        return scenario.observe(world -> {
            var availability = new Availability(world, writer);
            long totalOutageMillis = 0;
            for (long elapsedMillis = 0;
                    elapsedMillis < durationMillis;
                    elapsedMillis += Availability.STEP_MILLIS) {
                availability.step();
                if (!availability.isWritable()) totalOutageMillis += Availability.STEP_MILLIS;
            }
            return new RestartTrial(
                    steps.size(),
                    totalOutageMillis,
                    availability.allReplicasAreConnected(),
                    scenario);
        });
    }
}
