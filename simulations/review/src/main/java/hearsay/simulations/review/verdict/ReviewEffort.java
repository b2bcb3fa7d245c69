package hearsay.simulations.review.verdict;

import hearsay.simulations.launcher.deployment.Deployment;
import hearsay.simulations.simulator.world.binary.ServerProgram;
import java.util.List;
import java.util.Optional;

/// The amount of simulation that a review does.
///
/// @param seeds the number of trials of each failure that causes a failover; 0 applies only the
///   rules
/// @param simulatesSideEffects whether a partition and a pause are simulated too
/// @param skipsEquivalent whether only one of several equivalent failures is simulated
/// @param servers the real servers on which the trials run; none for the model
public record ReviewEffort(
        int seeds,
        boolean simulatesSideEffects,
        boolean skipsEquivalent,
        List<Optional<ServerProgram>> servers) {

    /// An odd number of seeds, so that the median is one of the outages.
    public static final ReviewEffort FULL = new ReviewEffort(9, true, true);

    public static final ReviewEffort RULES_ONLY = new ReviewEffort(0, false, true);

    /// Above this size only the failures that cause a failover are simulated, and with fewer seeds.
    static final int LARGE_DEPLOYMENT_SIZE = 40;

    /// Upper bound on trials times the square of the node count, to which the work of a trial is
    /// proportional. A cluster of 1,000 nodes gets two trials.
    private static final long WORK_LIMIT = 2_000_000;

    /// Each member of a copy on real servers is a process with two sockets for every other one.
    static final int MAX_REAL_SERVERS = 100;

    public ReviewEffort(int seeds, boolean simulatesSideEffects, boolean skipsEquivalent) {
        this(seeds, simulatesSideEffects, skipsEquivalent, List.of());
    }

    public ReviewEffort on(List<Optional<ServerProgram>> programs) {
        return new ReviewEffort(seeds, simulatesSideEffects, skipsEquivalent, programs);
    }

    static int maxTrials(Deployment deployment) {
        long size = deployment.members().size();
        return (int) Math.max(1, WORK_LIMIT / (size * size));
    }
}
