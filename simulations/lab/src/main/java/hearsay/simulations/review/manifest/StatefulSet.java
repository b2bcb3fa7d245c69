package hearsay.simulations.review.manifest;

import java.util.List;
import java.util.Optional;

/// A StatefulSet whose pods run a server, a Sentinel, or both.
///
/// @param pods the names of its pods, by ordinal
/// @param updatesAtOnce the number of pods that a rolling update replaces at a time; 0 with the
///   strategy OnDelete
public record StatefulSet(
        String name,
        List<String> pods,
        Optional<ServerSpec> server,
        boolean hasSentinel,
        int updatesAtOnce,
        int minReadySeconds,
        boolean isParallel) {}
