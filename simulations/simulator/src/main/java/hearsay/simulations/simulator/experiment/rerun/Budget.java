package hearsay.simulations.simulator.experiment.rerun;

import hearsay.simulations.simulator.experiment.runner.VariantResults;
import hearsay.simulations.simulator.judge.metric.MetricId;
import java.util.List;

/// Divides a number of runs among the trials. It counts work instead of time, so that every machine
/// gives the same answer.
final class Budget {
    private static final double SHARE_OF_FIRST_RUNS = 0.12;
    private static final int RUNS_PER_SEED = 6;
    private static final int USUAL_RUNS = 24;
    private static final int RUNS_PER_POINT = 3;

    /// The work that any answer may spend, in requests or their like. It takes some seconds.
    private static final double FREE_WORK = 1_500_000;

    private Budget() {}

    static int defaultFor(VariantResults first) {
        if (first.scenario().world().servers().hasRealServers()) return RUNS_PER_SEED;
        int count = first.runs().size();
        int nodes = first.scenario().world().nodeCount();
        double work =
                Symptom.mean(
                        first.runs(),
                        run ->
                                MetricId.OPERATIONS.find(run.metrics()).orElse(0)
                                        + run.durationNanos() / 1e9 * nodes * (20 + 2 * nodes));
        double share = SHARE_OF_FIRST_RUNS * count;
        double wanted = Math.max(share, Math.min(USUAL_RUNS, (double) RUNS_PER_SEED * count));
        return (int) Math.min(wanted, share + FREE_WORK / work);
    }

    /// A sweep makes only the runs that can change its verdict, with a few runs at each point.
    static int defaultForPoint(VariantResults point) {
        return (int) Math.max(RUNS_PER_POINT, SHARE_OF_FIRST_RUNS * point.runs().size());
    }

    /// Returns the number of seeds for each trial, or 0 if it does not fit.
    static int[] divide(int runs, List<Trial> trials) {
        int[] seeds = new int[trials.size()];
        int left = runs;
        for (int i = 0; i < seeds.length; i++) {
            Trial trial = trials.get(i);
            if (trial.minSeeds() * trial.cost() > left) continue;
            seeds[i] = trial.minSeeds();
            left -= seeds[i] * trial.cost();
        }
        for (int i = 0; i < seeds.length; i++) {
            Trial trial = trials.get(i);
            if (seeds[i] == 0) continue;
            int more = Math.min(trial.runs().size() - seeds[i], left / trial.cost());
            seeds[i] += more;
            left -= more * trial.cost();
        }
        return seeds;
    }
}
