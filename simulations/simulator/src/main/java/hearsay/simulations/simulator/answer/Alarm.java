package hearsay.simulations.simulator.answer;

import hearsay.simulations.observer.eventlog.PlatformEvents.Cause;
import hearsay.simulations.observer.timeline.State;
import hearsay.simulations.simulator.world.kubernetes.Probe;
import hearsay.simulations.simulator.world.memory.MemoryReport;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// An outcome that no invariant forbids, but that an answer reports first. Most are a known way in
/// which a deployment fails.
public sealed interface Alarm {

    /// @param first the kill from which later ones often follow
    /// @param nodes all that ran out of memory
    record OutOfMemory(MemoryReport.Kill first, int count, List<String> nodes) implements Alarm {}

    /// @param stall the work that blocked the nodes, if any
    /// @param counts the kills of each node
    record ProbeKills(
            Probe.Kind probe, Activity activity, Optional<Cause> stall, Map<String, Integer> counts)
            implements Alarm {}

    enum Activity {
        LOADING_FROM_DISK,
        LOADING_FROM_MASTER,
        SYNCING,
        FREEING,
        STALLED,
        PAUSED,
        OTHER
    }

    /// @param nanos the grace period of each node
    record GracePeriodKills(boolean wereSaving, Map<String, Long> nanos) implements Alarm {}

    /// A master was deleted while its replicas counted as ready but lacked its data.
    record ReadyTooEarly(Cause rollout, String master, List<String> replicas) implements Alarm {}

    record ShardEvicted(String node, List<String> peers) implements Alarm {}

    record MajorityEvicted(List<String> masters) implements Alarm {}

    /// @param protectedNodes those whose last eviction was refused
    record UnfinishedRollout(
            Cause rollout, long nanos, List<String> protectedNodes, List<String> unready)
            implements Alarm {}

    /// The nodes came back at addresses that nobody learned.
    record StaleAddresses(List<String> nodes) implements Alarm {}

    /// Every address in the clients' configuration has been given up.
    record StrandedClients() implements Alarm {}

    /// A node has the address under which another one is still known.
    ///
    /// @param copy the sync that mixed up the data of two groups because of that, if there was one
    record AddressReused(String node, String formerOwner, Optional<Copy> copy) implements Alarm {}

    record Copy(String replica, String master) {}

    record StaleName(String name, boolean isClientCache, long nanos) implements Alarm {}

    /// @param replica the one that copied the empty data set of a master; "" in a cluster
    record ReturnedEmpty(List<String> nodes, String replica) implements Alarm {}

    /// @param others the replicas that looped too
    /// @param outrunsLink whether the writes exceed the bandwidth to the replica
    record SyncLoop(
            String replica,
            List<State.Drop> drops,
            boolean hasEnded,
            List<String> others,
            boolean outrunsLink)
            implements Alarm {}

    /// A master was replaced because work of its own kept it from answering.
    ///
    /// @param laterForks the further failovers that forks have caused
    record StallFailover(String master, Cause stall, int laterForks) implements Alarm {}

    /// @param hasMaster whether every shard had a running master at the end
    /// @param newNode a master that restarted with a new identity, and was never marked as failed;
    ///   otherwise ""
    record NoRecovery(Outage outage, boolean hasMaster, String newNode) implements Alarm {}

    record EmptiedShards(int count) implements Alarm {}
}
