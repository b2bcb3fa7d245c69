package hearsay.simulations.observer.status;

import hearsay.gossip.model.Health;

/// A Sentinel's view of one master.
///
/// @param health PFAIL for SDOWN, and FAIL for ODOWN
/// @param sentinelCount the number of known Sentinels, including this one
public record MonitoredMaster(
        String name, int port, Health health, int replicaCount, int sentinelCount) {

    /// @param status the word in INFO: `ok`, `sdown` or `odown`
    public static Health healthOf(String status) {
        return switch (status) {
            case "odown" -> Health.FAIL;
            case "sdown" -> Health.PFAIL;
            default -> Health.OK;
        };
    }
}
