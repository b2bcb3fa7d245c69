package hearsay.simulations.review.manifest;

import hearsay.simulations.launcher.deployment.config.Flaw;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// A StatefulSet whose pods run a server, a Sentinel, or both.
///
/// @param pods the names of its pods, by ordinal
/// @param updatesAtOnce the number of pods that a rolling update replaces at a time; 0 with the
///   strategy OnDelete
/// @param isOperated true if an operator owns it, and may act in ways that the input does not show
/// @param flaws the reasons for which a new pod does not start or cannot be reached
public record StatefulSet(
        String name,
        List<String> pods,
        Optional<ServerSpec> server,
        Optional<ServerConfig> sentinel,
        int updatesAtOnce,
        int minReadySeconds,
        boolean isParallel,
        boolean isOperated,
        boolean hasInitContainers,
        List<Flaw> flaws) {

    public boolean hasSentinel() {
        return sentinel.isPresent();
    }

    /// Returns the ports on which its pods listen for other members.
    List<String> memberPorts() {
        return Stream.concat(server.map(ServerSpec::config).stream(), sentinel.stream())
                .flatMap(config -> StartCheck.memberPorts(config).stream())
                .toList();
    }
}
