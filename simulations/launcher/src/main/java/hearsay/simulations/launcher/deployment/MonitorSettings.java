package hearsay.simulations.launcher.deployment;

import java.time.Duration;

/// The Sentinels' settings for one master.
///
/// @param name the name that the Sentinels use for the master
public record MonitorSettings(
        String name, int quorum, Duration downAfter, Duration failoverTimeout, int parallelSyncs) {

    /// Returns the number of Sentinels that a failover needs: the quorum, and a majority of all
    /// known Sentinels, dead ones included.
    public int sentinelsNeeded(int knownSentinels) {
        return Math.max(quorum, knownSentinels / 2 + 1);
    }

    public MonitorSettings withQuorum(int newQuorum) {
        return new MonitorSettings(name, newQuorum, downAfter, failoverTimeout, parallelSyncs);
    }
}
