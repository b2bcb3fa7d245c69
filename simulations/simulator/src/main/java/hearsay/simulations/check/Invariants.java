package hearsay.simulations.check;

import hearsay.simulations.world.WorldPlan;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/// The registry of invariants, by name.
///
/// Gossip invariants inspect node state; client invariants inspect the history.
public final class Invariants {

    public static final Invariant ACKNOWLEDGED_WRITES = AcknowledgedWrites.INVARIANT;
    public static final Invariant LINEARIZABLE = LinearizableKeys.INVARIANT;
    public static final Invariant MEMBERS_AGREE = MembersAgree.INVARIANT;
    public static final Invariant MONOTONIC_COUNTERS = MonotonicCounters.INVARIANT;
    public static final Invariant ONE_OWNER_PER_SLOT = OneOwnerPerSlot.INVARIANT;
    public static final Invariant NOTHING_TWICE = AtMostOnceExecution.INVARIANT;
    public static final Invariant RUNS_ONCE = RunsOnce.INVARIANT;
    public static final Invariant STREAM_DELIVERIES = StreamDeliveries.INVARIANT;
    public static final Invariant WAIT_IS_ACCURATE = WaitIsAccurate.INVARIANT;

    /// The kind of world to which an invariant applies.
    private enum Scope {
        CLUSTER,
        SENTINEL,
        /// Sentinels and managed primaries.
        REPLICATION,
        ANY,
        /// Only scenarios that configure the invariant.
        ON_REQUEST
    }

    private record RegisteredInvariant(
            Scope scope,
            Invariant invariant,
            Function<InvariantContext, InvariantCheck> createCheck) {}

    private static final Map<String, RegisteredInvariant> REGISTRY = new LinkedHashMap<>();

    // spotless:off
    static {
        // Cluster node behaviour.
        register(Scope.CLUSTER,  OneOwnerPerSlot.INVARIANT,                   context -> new OneOwnerPerSlot());
        register(Scope.CLUSTER,  OneVotePerEpoch.INVARIANT,                    context -> new OneVotePerEpoch());
        register(Scope.CLUSTER,  PromotionNeedsMajority.INVARIANT,                  PromotionNeedsMajority::new);
        register(Scope.CLUSTER,  FailNeedsQuorum.INVARIANT,            FailNeedsQuorum::new);
        register(Scope.CLUSTER,  MonotonicEpochs.INVARIANT,            MonotonicEpochs::new);
        register(Scope.CLUSTER,  ElectionsRaiseEpoch.INVARIANT,        ElectionsRaiseEpoch::new);
        register(Scope.CLUSTER,  StaleReplicaAbstains.INVARIANT,       StaleReplicaAbstains::new);
        register(Scope.CLUSTER,  MinorityStopsServing.INVARIANT,       MinorityStopsServing::new);
        // Eventual agreement.
        register(Scope.CLUSTER,  Convergence.INVARIANT,                Convergence::new);
        register(Scope.CLUSTER,  DistinctEpochs.INVARIANT,             DistinctEpochs::new);
        register(Scope.CLUSTER,  HighestEpochWins.INVARIANT,              HighestEpochWins::new);
        register(Scope.CLUSTER,  EqualReplicas.INVARIANT,              EqualReplicas::new);
        register(Scope.CLUSTER,  MembersAgree.INVARIANT,               MembersAgree::new);
        // Sentinel behaviour.
        register(Scope.SENTINEL, OneLeaderPerEpoch.INVARIANT,                  context -> new OneLeaderPerEpoch());
        register(Scope.SENTINEL, OneSentinelVotePerEpoch.INVARIANT,            context -> new OneSentinelVotePerEpoch());
        register(Scope.REPLICATION, SentinelsAgreeOnMaster.INVARIANT,                  SentinelsAgreeOnMaster::new);
        register(Scope.SENTINEL, SentinelConfigOnlyAdvances.INVARIANT, context -> new SentinelConfigOnlyAdvances());
        register(Scope.SENTINEL, NoFailoverInTilt.INVARIANT,           context -> new NoFailoverInTilt());
        register(Scope.SENTINEL, ParallelSyncsLimit.INVARIANT,              ParallelSyncsLimit::new);
        register(Scope.SENTINEL, PriorityZeroNeverPromoted.INVARIANT,              PriorityZeroNeverPromoted::new);
        // Client-visible behaviour.
        register(Scope.ANY,      AcknowledgedWrites.INVARIANT,         AcknowledgedWrites::new);
        register(Scope.ANY,      AofDurability.INVARIANT,               AofDurability::new);
        register(Scope.ANY,      SnapshotDurability.INVARIANT,                SnapshotDurability::new);
        register(Scope.ANY,      RecoversPrefix.INVARIANT,                     RecoversPrefix::new);
        register(Scope.ANY,      AtomicFileReplacement.INVARIANT,      context -> new AtomicFileReplacement());
        register(Scope.ANY,      AtMostOnceExecution.INVARIANT,               context -> new AtMostOnceExecution());
        register(Scope.ANY,      LinearizableKeys.INVARIANT,               context -> new LinearizableKeys());
        register(Scope.ANY,      MonotonicCounters.INVARIANT,          MonotonicCounters::new);
        register(Scope.ANY,      StreamDeliveries.INVARIANT,           context -> new StreamDeliveries());
        register(Scope.ANY,      BalancesPreserved.INVARIANT,          BalancesPreserved::new);
        register(Scope.ANY,      WaitIsAccurate.INVARIANT,             WaitIsAccurate::new);
        register(Scope.ANY,      WorkerGuarantees.INVARIANT,               context -> new WorkerGuarantees());
        register(Scope.ON_REQUEST, RunsOnce.INVARIANT,                 context -> new RunsOnce());
    }
    // spotless:on

    private Invariants() {}

    private static void register(
            Scope scope, Invariant invariant, Function<InvariantContext, InvariantCheck> check) {
        REGISTRY.put(invariant.name(), new RegisteredInvariant(scope, invariant, check));
    }

    /// Returns all invariants in reporting order.
    public static List<Invariant> all() {
        return REGISTRY.values().stream().map(RegisteredInvariant::invariant).toList();
    }

    public static List<String> names() {
        return List.copyOf(REGISTRY.keySet());
    }

    /// Returns whether an invariant applies to a world. Invariants are specific to clusters or to
    /// Sentinels, except for client invariants, which apply everywhere.
    ///
    /// @param hasSentinels true for a Sentinel deployment, false for a cluster
    public static boolean appliesTo(String name, boolean hasSentinels) {
        return switch (lookup(name).scope) {
            case CLUSTER -> !hasSentinels;
            case SENTINEL, REPLICATION -> hasSentinels;
            case ANY -> true;
            case ON_REQUEST -> false;
        };
    }

    /// Returns whether an invariant is checked where it applies, unless a scenario says otherwise.
    public static boolean isOnByDefault(String name) {
        return !name.equals(MembersAgree.INVARIANT.name());
    }

    /// Returns whether an invariant applies to a world of any kind.
    public static boolean appliesTo(String name, WorldPlan world) {
        if (lookup(name).scope == Scope.SENTINEL) return !world.sentinelPlan().isNone();
        return appliesTo(name, !world.isCluster());
    }

    /// Returns whether an invariant can be checked in a world. Real servers do not show their keys
    /// at an instant. A real Sentinel does not log the epoch of a configuration, nor the master
    /// that a vote is about.
    public static boolean isObservable(String name, WorldPlan world) {
        if (!world.servers().hasRealServers()) return true;
        var invariant = lookup(name).invariant;
        if (invariant.equals(WaitIsAccurate.INVARIANT)
                || invariant.equals(SentinelConfigOnlyAdvances.INVARIANT)) return false;
        boolean needsVotes =
                invariant.equals(OneLeaderPerEpoch.INVARIANT)
                        || invariant.equals(OneSentinelVotePerEpoch.INVARIANT);
        return !needsVotes || world.masters() == 1;
    }

    /// Returns whether an invariant concerns the code that workers run rather than the client
    /// history.
    public static boolean appliesToPrograms(String name) {
        return name.equals(WorkerGuarantees.INVARIANT.name());
    }

    public static @Nullable Invariant findByName(String name) {
        var registered = REGISTRY.get(name);
        return registered == null ? null : registered.invariant;
    }

    static InvariantCheck createCheck(String name, InvariantContext context) {
        return lookup(name).createCheck.apply(context);
    }

    private static RegisteredInvariant lookup(String name) {
        var registered = REGISTRY.get(name);
        if (registered == null) throw new IllegalArgumentException("unknown invariant " + name);
        return registered;
    }
}
