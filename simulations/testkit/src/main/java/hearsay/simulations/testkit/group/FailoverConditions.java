package hearsay.simulations.testkit.group;

/// The facts that decide whether a master can be replaced, for the message of a wait that timed
/// out.
///
/// @param isMasterReachable whether the master is running, and no voter is cut off from it
/// @param isMasterSuspected whether some running voter suspects the master
/// @param hasReplica whether the master has a replica that is running and not paused
/// @param reachableVoters the largest number of running voters that one candidate can reach
public record FailoverConditions(
        int masterPort,
        boolean isMasterReachable,
        boolean isMasterSuspected,
        boolean hasReplica,
        Voters voters,
        int reachableVoters,
        int allVoters) {

    /// The nodes that decide on a failover.
    public enum Voters {
        MASTERS("masters", "node timeout", "cluster-replica-no-failover"),
        SENTINELS("Sentinels", "down-after time", "replica-priority, the quorum");

        private final String plural;
        private final String timeout;
        private final String settings;

        Voters(String plural, String timeout, String settings) {
            this.plural = plural;
            this.timeout = timeout;
            this.settings = settings;
        }
    }

    /// Returns the first condition of an automatic failover that is not met.
    public String describeObstacle() {
        int majority = allVoters / 2 + 1;
        if (isMasterReachable && !isMasterSuspected)
            return "the master %s is running, and is not suspected".formatted(masterPort);
        if (!hasReplica) return "the master %s has no running replica".formatted(masterPort);
        // A managed primary has no voters.
        if (allVoters == 0)
            return "no replica of %s has been promoted yet, which takes at least the %s"
                    .formatted(masterPort, voters.timeout);
        if (reachableVoters < majority)
            return "the majority is missing: replacing %s needs the votes of %s of the %s %s, but only %s can vote"
                    .formatted(masterPort, majority, allVoters, voters.plural, reachableVoters);
        if (!isMasterSuspected)
            return "the failure of the master %s has not been detected yet, which takes at least the %s"
                    .formatted(masterPort, voters.timeout);
        return "the master %s is suspected and a majority can vote, but no replica has been promoted yet (if a longer wait does not help, check %s and the faults between nodes)"
                .formatted(masterPort, voters.settings);
    }
}
