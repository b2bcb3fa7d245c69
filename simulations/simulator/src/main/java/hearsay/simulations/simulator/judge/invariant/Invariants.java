package hearsay.simulations.simulator.judge.invariant;

import hearsay.simulations.observer.status.Observation;
import hearsay.simulations.simulator.world.WorldPlan;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// The registry of invariants, by name.
///
/// Gossip invariants inspect node state; client invariants inspect the history.
public final class Invariants {

    public static final Invariant ACKNOWLEDGED_WRITES = AcknowledgedWrites.INVARIANT;
    public static final Invariant EQUAL_REPLICAS = EqualReplicas.INVARIANT;
    public static final Invariant LINEARIZABLE = LinearizableKeys.INVARIANT;
    public static final Invariant MEMBERS_AGREE = MembersAgree.INVARIANT;
    public static final Invariant MONOTONIC_COUNTERS = MonotonicCounters.INVARIANT;
    public static final Invariant MONOTONIC_EPOCHS = MonotonicEpochs.INVARIANT;
    public static final Invariant ONE_OWNER_PER_SLOT = OneOwnerPerSlot.INVARIANT;
    public static final Invariant NOTHING_TWICE = AtMostOnceExecution.INVARIANT;
    public static final Invariant RUNS_ONCE = RunsOnce.INVARIANT;
    public static final Invariant STREAM_DELIVERIES = StreamDeliveries.INVARIANT;
    public static final Invariant WAIT_IS_ACCURATE = WaitIsAccurate.INVARIANT;

    /// The verdict on the steps of a scenario, which cannot be switched off.
    public static final Invariant STEPS =
            new Invariant("steps", "Each step of the scenario happens as it is written.");

    public static final Invariant NO_SERVER_CRASH = NoServerCrash.INVARIANT;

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
            Function<InvariantContext, InvariantCheck> createCheck,
            String evidence,
            List<Observation> needs) {}

    private static final Map<String, RegisteredInvariant> REGISTRY = new LinkedHashMap<>();

    // spotless:off
    static {
        // Cluster node behaviour.
        register(Scope.CLUSTER,     OneOwnerPerSlot.INVARIANT,            _ -> new OneOwnerPerSlot(),            "claims of slots");
        register(Scope.CLUSTER,     OneVotePerEpoch.INVARIANT,            _ -> new OneVotePerEpoch(),            "votes");
        register(Scope.CLUSTER,     PromotionNeedsMajority.INVARIANT,     PromotionNeedsMajority::new,                 "promotions");
        register(Scope.CLUSTER,     FailNeedsQuorum.INVARIANT,            FailNeedsQuorum::new,                        "FAIL decisions", Observation.BUS_MESSAGES);
        register(Scope.CLUSTER,     MonotonicEpochs.INVARIANT,            MonotonicEpochs::new,                        "node states");
        register(Scope.CLUSTER,     ElectionsRaiseEpoch.INVARIANT,        ElectionsRaiseEpoch::new,                    "elections");
        register(Scope.CLUSTER,     StaleReplicaAbstains.INVARIANT,       StaleReplicaAbstains::new,                   "automatic elections");
        register(Scope.CLUSTER,     MinorityStopsServing.INVARIANT,       MinorityStopsServing::new,                   "states without a majority", Observation.BUS_MESSAGES);
        // Eventual agreement.
        register(Scope.CLUSTER,     Convergence.INVARIANT,                Convergence::new,                            "final views");
        register(Scope.CLUSTER,     DistinctEpochs.INVARIANT,             DistinctEpochs::new,                         "masters");
        register(Scope.CLUSTER,     HighestEpochWins.INVARIANT,           HighestEpochWins::new,                       "final views");
        register(Scope.ANY,         EqualReplicas.INVARIANT,              EqualReplicas::new,                          "replicas");
        register(Scope.CLUSTER,     MembersAgree.INVARIANT,               MembersAgree::new,                           "members");
        // Sentinel behaviour.
        register(Scope.SENTINEL,    OneLeaderPerEpoch.INVARIANT,          _ -> new OneLeaderPerEpoch(),          "leaders", Observation.SENTINEL_VOTES);
        register(Scope.SENTINEL,    OneSentinelVotePerEpoch.INVARIANT,    _ -> new OneSentinelVotePerEpoch(),    "votes", Observation.SENTINEL_VOTES);
        register(Scope.REPLICATION, SentinelsAgreeOnMaster.INVARIANT,     SentinelsAgreeOnMaster::new,                 "final states", Observation.SENTINEL_MASTERS);
        register(Scope.SENTINEL,    SentinelConfigOnlyAdvances.INVARIANT, _ -> new SentinelConfigOnlyAdvances(), "repeated switches", Observation.SENTINEL_CONFIG_EPOCHS);
        register(Scope.SENTINEL,    NoFailoverInTilt.INVARIANT,           _ -> new NoFailoverInTilt(),           "periods in TILT");
        register(Scope.SENTINEL,    ParallelSyncsLimit.INVARIANT,         ParallelSyncsLimit::new,                     "reconfigured replicas");
        register(Scope.SENTINEL,    PriorityZeroNeverPromoted.INVARIANT,  PriorityZeroNeverPromoted::new,              "promotions");
        // Client-visible behaviour.
        register(Scope.ANY,         AcknowledgedWrites.INVARIANT,         AcknowledgedWrites::new,                     "writes");
        register(Scope.ANY,         AofDurability.INVARIANT,              AofDurability::new,                          "synced writes before a crash");
        register(Scope.ANY,         SnapshotDurability.INVARIANT,         SnapshotDurability::new,                     "saved writes before a crash");
        register(Scope.ANY,         RecoversPrefix.INVARIANT,             RecoversPrefix::new,                         "recovered elements");
        register(Scope.ANY,         AtomicFileReplacement.INVARIANT,      _ -> new AtomicFileReplacement(),      "loads after an exit");
        register(Scope.ANY,         AtMostOnceExecution.INVARIANT,        _ -> new AtMostOnceExecution(),        "replies");
        register(Scope.ANY,         LinearizableKeys.INVARIANT,           _ -> new LinearizableKeys(),           "keys");
        register(Scope.ANY,         MonotonicCounters.INVARIANT,          MonotonicCounters::new,                      "replies");
        register(Scope.ANY,         StreamDeliveries.INVARIANT,           _ -> new StreamDeliveries(),           "deliveries");
        register(Scope.ANY,         BalancesPreserved.INVARIANT,          BalancesPreserved::new,                      "totals");
        register(Scope.ANY,         WaitIsAccurate.INVARIANT,             WaitIsAccurate::new,                         "WAIT replies", Observation.KEYS);
        register(Scope.ANY,         WorkerGuarantees.INVARIANT,           _ -> new WorkerGuarantees(),           "records", Observation.WORKER_RECORDS);
        register(Scope.ON_REQUEST,  RunsOnce.INVARIANT,                   _ -> new RunsOnce(),                   "commands", Observation.COMMAND_LOG);
    }
    // spotless:on

    private Invariants() {}

    /// @param evidence what the check counts, in the plural
    private static void register(
            Scope scope,
            Invariant invariant,
            Function<InvariantContext, InvariantCheck> check,
            String evidence,
            Observation... needs) {
        REGISTRY.put(
                invariant.name(),
                new RegisteredInvariant(scope, invariant, check, evidence, List.of(needs)));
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

    /// Returns whether an invariant is about the state after all faults have been healed.
    public static boolean needsSettling(String name) {
        return Stream.of(
                        Convergence.INVARIANT,
                        DistinctEpochs.INVARIANT,
                        HighestEpochWins.INVARIANT,
                        EqualReplicas.INVARIANT,
                        MEMBERS_AGREE,
                        SentinelsAgreeOnMaster.INVARIANT)
                .anyMatch(invariant -> invariant.name().equals(name));
    }

    /// Returns whether an invariant applies to a world of any kind.
    public static boolean appliesTo(String name, WorldPlan world) {
        if (lookup(name).scope == Scope.SENTINEL) return !world.sentinelPlan().isNone();
        if (world.isStandalone() && name.equals(SentinelsAgreeOnMaster.INVARIANT.name()))
            return false;
        return appliesTo(name, !world.isCluster());
    }

    /// Returns what an invariant needs beyond these observations; empty if it can be checked.
    public static Optional<Observation> findMissing(String name, Set<Observation> observations) {
        return lookup(name).needs.stream().filter(need -> !observations.contains(need)).findFirst();
    }

    /// Returns whether an invariant can be checked in virtual time.
    public static boolean isObservable(String name, WorldPlan world) {
        return findMissing(name, world.observations()).isEmpty();
    }

    /// Returns what the check of an invariant counts, such as `votes`.
    public static String evidenceOf(String name) {
        if (name.equals(STEPS.name())) return "expectations";
        return name.equals(NoServerCrash.INVARIANT.name()) ? "nodes" : lookup(name).evidence;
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
