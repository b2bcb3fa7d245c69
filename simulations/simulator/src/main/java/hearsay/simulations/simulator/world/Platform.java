package hearsay.simulations.simulator.world;

import hearsay.simulations.simulator.world.binary.ServerPlan;
import hearsay.simulations.simulator.world.kubernetes.KubernetesPlan;
import hearsay.simulations.simulator.world.memory.MemoryPlan;
import hearsay.simulations.simulator.world.network.DnsPlan;
import java.util.Optional;

/// The circumstances of a production deployment: the size of its data, the Kubernetes that runs it,
/// and its name service.
///
/// @param loopback present if the world simulates a group of the test kit
/// @param servers the real servers that run in place of the model
/// @param rules a user's changes to the protocols
public record Platform(
        Optional<DataPlan> data,
        Optional<KubernetesPlan> kubernetes,
        DnsPlan dns,
        Optional<LoopbackPlan> loopback,
        ServerPlan servers,
        Original original,
        Optional<RulesPlan> rules,
        MemoryPlan memory,
        CapacityPlan capacity) {

    /// Data weighs nothing, and nothing supervises the processes.
    public static final Platform NONE =
            new Platform(Optional.empty(), Optional.empty(), DnsPlan.DEFAULT);

    public Platform(Optional<DataPlan> data, Optional<KubernetesPlan> kubernetes, DnsPlan dns) {
        this(
                data,
                kubernetes,
                dns,
                Optional.empty(),
                ServerPlan.MODEL,
                Original.NONE,
                Optional.empty(),
                MemoryPlan.NONE,
                CapacityPlan.NONE);
    }

    Platform withServers(ServerPlan newServers) {
        return new Platform(
                data, kubernetes, dns, loopback, newServers, original, rules, memory, capacity);
    }

    public Platform copying(Original newOriginal) {
        return new Platform(
                data, kubernetes, dns, loopback, servers, newOriginal, rules, memory, capacity);
    }

    Platform onLoopback(LoopbackPlan group) {
        return new Platform(
                data,
                kubernetes,
                dns,
                Optional.of(group),
                servers,
                original,
                rules,
                memory,
                capacity);
    }

    public Platform withRules(Optional<RulesPlan> newRules) {
        return new Platform(
                data, kubernetes, dns, loopback, servers, original, newRules, memory, capacity);
    }

    public Platform withMemory(MemoryPlan newMemory) {
        return new Platform(
                data, kubernetes, dns, loopback, servers, original, rules, newMemory, capacity);
    }

    Platform withData(Optional<DataPlan> newData) {
        return new Platform(
                newData, kubernetes, dns, loopback, servers, original, rules, memory, capacity);
    }

    public Platform withCapacity(CapacityPlan newCapacity) {
        return new Platform(
                data, kubernetes, dns, loopback, servers, original, rules, memory, newCapacity);
    }

    public boolean hasDataOrKubernetes() {
        return data.isPresent() || kubernetes.isPresent();
    }
}
