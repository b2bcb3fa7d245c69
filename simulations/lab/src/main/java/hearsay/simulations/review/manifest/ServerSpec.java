package hearsay.simulations.review.manifest;

import java.util.Optional;
import java.util.OptionalLong;

/// The server container of a StatefulSet.
///
/// @param hasUnknownProbe true if a probe is absent here because it cannot be interpreted
/// @param dataVolume the fate of the directory with the RDB and AOF files when a pod is replaced
/// @param nodesConfVolume the same for the cluster's nodes.conf
/// @param dataAfterCrash the fate of the data directory when only the container restarts
/// @param memoryLimit in bytes
public record ServerSpec(
        String image,
        ServerConfig config,
        Optional<Probe> startup,
        Optional<Probe> liveness,
        Optional<Probe> readiness,
        boolean hasUnknownProbe,
        PreStop preStop,
        Optional<FailoverRequest> failoverRequest,
        int gracePeriodSeconds,
        Volume dataVolume,
        Volume nodesConfVolume,
        Volume dataAfterCrash,
        OptionalLong memoryLimit) {

    public enum Volume {
        KEPT,
        LOST,
        UNKNOWN
    }

    /// Returns true unless the configuration shows that there is no RDB or AOF file to load.
    public boolean mayPersist() {
        return !config.is("save", "") || !config.get("appendonly", "no").equals(Optional.of("no"));
    }

    /// Returns true if a replaced pod certainly starts without data.
    public boolean returnsEmpty() {
        return dataVolume == Volume.LOST || !mayPersist();
    }
}
