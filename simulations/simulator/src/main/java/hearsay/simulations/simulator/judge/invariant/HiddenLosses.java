package hearsay.simulations.simulator.judge.invariant;

import hearsay.simulations.observer.eventlog.EventLogEntry;
import hearsay.simulations.observer.eventlog.WorldEvent;
import hearsay.simulations.observer.serverlog.ServerEvent;
import hearsay.simulations.observer.status.Durability.PersistenceMode;
import hearsay.simulations.simulator.judge.history.ClientCall;
import hearsay.simulations.simulator.judge.history.History;
import hearsay.simulations.simulator.judge.history.Operation;
import hearsay.simulations.simulator.judge.history.OperationOutcome;
import hearsay.simulations.simulator.judge.history.RedisReply.Number;
import hearsay.simulations.simulator.judge.history.WriteAccounting;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;

/// Decides from the replies of real servers what became of a write that later writes have covered.
///
/// The node that answers the final read of a key has been its master since its last change of role.
/// In that *final term* it has neither received nor dropped the writes of another master, so its
/// replies show which of those have survived.
final class HiddenLosses {

    enum Fate {
        SURVIVED,
        LOST,
        UNKNOWN
    }

    /// The log of a real process has only milliseconds, and is aligned with the clients' clock.
    private static final long LOG_PRECISION_NANOS = 5_000_000;

    /// @param firstRead the earliest reply in the term that shows the value of a register
    /// @param valueNanos when the write of that value was acknowledged
    private record FinalTerm(
            String master, long sinceNanos, Optional<Operation> firstRead, long valueNanos) {}

    private final Map<String, TreeSet<Long>> roleChanges = new HashMap<>(); // never iterated
    private final Map<String, FinalTerm> finalTerms = new HashMap<>(); // never iterated

    /// The writes whose values were read in a final term, by node and by the time of their
    /// invocation.
    private final Map<String, TreeMap<Long, Operation>> survivors =
            new HashMap<>(); // never iterated

    /// The last exit of each node that has got no data from a file or a master since.
    private final Map<String, Long> emptiedNanos = new HashMap<>(); // never iterated

    private final InvariantContext context;

    HiddenLosses(InvariantContext context) {
        this.context = context;
    }

    void onLogEntry(EventLogEntry entry) {
        var incident = new Incidents.Incident(entry.nanos(), entry.type(), entry.source());
        if (incident.isRoleChangeOrCrash()
                || entry.is(WorldEvent.BECOMES_MASTER)
                || entry.is(WorldEvent.BECOMES_REPLICA))
            changesOf(entry.source()).add(entry.nanos());
        if (incident.isTermination()
                && context.durabilityOf(entry.source()).mode() == PersistenceMode.NOT)
            emptiedNanos.put(entry.source(), entry.nanos());
        else if (emptiedNanos.containsKey(entry.source())
                && (entry.is(WorldEvent.BECOMES_REPLICA)
                        || entry.serverEvent() == ServerEvent.DATA_LOADED))
            emptiedNanos.remove(entry.source());
    }

    /// Collects the evidence for [#fateOf].
    void examine(History history, Incidents incidents) {
        for (String key : history.keys())
            if (!incidents.mayHaveBeenMoved(key)) examineKey(key, history);
    }

    private void examineKey(String key, History history) {
        var operations = history.of(key);
        if (WriteAccounting.finalRead(operations) == null) return;
        String master = WriteAccounting.finalReaderOf(key, history);
        long sinceNanos = lastChangeNanos(master, Operation.NEVER) + LOG_PRECISION_NANOS;
        var firstRead =
                operations.stream()
                        .filter(read ->
                                read.call() == ClientCall.GET || read.call() == ClientCall.GETSET)
                        .filter(read ->
                                read.isOk()
                                        && read.node().equals(master)
                                        && read.invokedNanos() > sinceNanos)
                        .findFirst()
                        .filter(read ->
                                !history.evictions().mayPrecede(read)
                                        && !history.operatorWrites().mayPrecede(read));
        long valueNanos = Long.MIN_VALUE;
        if (firstRead.isPresent()
                && firstRead.get().outcome() instanceof OperationOutcome.Ok(Number(long value))) {
            valueNanos = WriteAccounting.acknowledgementOf(value, operations);
            var attempts =
                    operations.stream()
                            .filter(write -> isRegisterWrite(write) && write.argument() == value)
                            .toList();
            if (attempts.size() == 1 && attempts.getFirst().isOk())
                addSurvivor(attempts.getFirst());
        }
        finalTerms.put(key, new FinalTerm(master, sinceNanos, firstRead, valueNanos));
    }

    private void addSurvivor(Operation write) {
        survivorsOf(write.node()).put(write.invokedNanos(), write);
    }

    Fate fateOf(Operation write) {
        FinalTerm term = finalTerms.get(write.key());
        if (term == null) return Fate.UNKNOWN;
        if (write.invokedNanos() > term.sinceNanos)
            return write.node().equals(term.master) ? Fate.SURVIVED : Fate.LOST;
        if (write.completedNanos() < emptiedNanos.getOrDefault(term.master, Long.MIN_VALUE))
            return Fate.LOST;
        boolean isReadLater =
                term.firstRead
                        .filter(read -> read.invokedNanos() >= write.completedNanos())
                        .isPresent();
        if (isRegisterWrite(write) && isReadLater && term.valueNanos <= write.invokedNanos())
            return Fate.LOST;
        boolean wasRead = write.equals(survivorsOf(write.node()).get(write.invokedNanos()));
        return wasRead || precedesSurvivor(write) ? Fate.SURVIVED : Fate.UNKNOWN;
    }

    /// Replicas and files have a prefix of the writes in a master's term.
    private boolean precedesSurvivor(Operation write) {
        var survivor = survivorsOf(write.node()).ceilingEntry(write.completedNanos());
        return survivor != null
                && lastChangeNanos(write.node(), survivor.getValue().completedNanos())
                                + LOG_PRECISION_NANOS
                        < write.invokedNanos();
    }

    /// Returns when a node last exited or changed its role, up to that time.
    long lastChangeNanos(String node, long untilNanos) {
        Long nanos = changesOf(node).floor(untilNanos);
        return nanos == null ? Long.MIN_VALUE : nanos;
    }

    private static boolean isRegisterWrite(Operation write) {
        return write.call() == ClientCall.SET || write.call() == ClientCall.GETSET;
    }

    private TreeSet<Long> changesOf(String node) {
        return roleChanges.computeIfAbsent(node, _ -> new TreeSet<>());
    }

    private TreeMap<Long, Operation> survivorsOf(String node) {
        return survivors.computeIfAbsent(node, _ -> new TreeMap<>());
    }
}
