package hearsay.simulations.simulator.world.kubernetes;

import hearsay.simulations.faults.fault.ArgumentChecks;
import java.time.Duration;
import java.util.Collections;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/// The StatefulSet that runs a world's nodes. Sentinels run in a second one, without probes, hooks
/// or a budget.
///
/// @param name the StatefulSet's name, from which the pods have theirs
/// @param meetsOnStart whether a started cluster node is introduced to the other pods' addresses
/// @param minReady `minReadySeconds`
/// @param isOrdered `podManagementPolicy: OrderedReady` rather than `Parallel`
/// @param startDelay the time from a pod's creation to the start of its container
/// @param keepsVolume false for an `emptyDir`
/// @param keepsAddress whether a pod has the address of the one that it replaces
/// @param announcesHostnames whether nodes and Sentinels refer to each other by name
/// @param publishesNotReady `publishNotReadyAddresses` of the headless Service
public record KubernetesPlan(
        String name,
        Map<Probe.Kind, Probe> probes,
        Duration gracePeriod,
        PreStop preStop,
        boolean meetsOnStart,
        Duration minReady,
        boolean isOrdered,
        Duration startDelay,
        boolean keepsVolume,
        boolean keepsAddress,
        boolean announcesHostnames,
        boolean publishesNotReady,
        Optional<DisruptionBudget> budget) {

    private static final String SENTINEL_NAME = "sentinel";

    public static final KubernetesPlan DEFAULT =
            new KubernetesPlan(
                    "redis",
                    Map.of(),
                    Duration.ofSeconds(30),
                    new PreStop.None(),
                    false,
                    Duration.ZERO,
                    true,
                    Duration.ofSeconds(5),
                    true,
                    false,
                    false,
                    false,
                    Optional.empty());

    public KubernetesPlan {
        if (!name.matches("[a-z]([a-z0-9-]{0,50}[a-z0-9])?") || name.equals(SENTINEL_NAME))
            throw new IllegalArgumentException(
                    "name must be up to 52 lower-case letters, digits and hyphens, start with a letter and not be '%s', but was '%s'"
                            .formatted(SENTINEL_NAME, name));
        probes = Collections.unmodifiableMap(new TreeMap<>(probes));
        probes.forEach((kind, probe) -> {
            if (kind != Probe.Kind.READINESS && probe.successes() != 1)
                throw new IllegalArgumentException(
                        "successes of a %s probe must be 1, as in Kubernetes, but was %s"
                                .formatted(kind.keyword(), probe.successes()));
        });
        ArgumentChecks.requireNonNegative("grace-period", gracePeriod);
        ArgumentChecks.requireNonNegative("min-ready", minReady);
        ArgumentChecks.requireNonNegative("start-delay", startDelay);
    }

    /// Returns the plan of the Sentinels' StatefulSet.
    public KubernetesPlan forSentinels() {
        return new KubernetesPlan(
                name,
                Map.of(),
                gracePeriod,
                new PreStop.None(),
                false,
                minReady,
                isOrdered,
                startDelay,
                keepsVolume,
                keepsAddress,
                announcesHostnames,
                publishesNotReady,
                Optional.empty());
    }

    public String podName(int ordinal, boolean isSentinel) {
        return (isSentinel ? SENTINEL_NAME : name) + "-" + ordinal;
    }
}
