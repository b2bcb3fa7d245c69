package hearsay.simulations.launcher.process.reshard;

import hearsay.client.connection.Reply;
import hearsay.gossip.migration.OtherDatabases;
import hearsay.simulations.launcher.reshard.ClusterNodesLine;
import hearsay.simulations.launcher.reshard.MergedTopology;
import hearsay.simulations.launcher.reshard.SlotMove;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SequencedMap;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReentrantLock;
import java.util.stream.Collectors;

/// Migrates slots and their keys while the cluster keeps serving.
///
/// Slots of one source are moved in groups, all in the same step. The next group is opened while
/// the previous one is closed, so the many small requests per slot need only three waits for a
/// whole group:
///
/// ```
/// target: SETSLOT NODE (last group)   first: its new epoch is what makes it the owner
///         SETSLOT IMPORTING           from now on it serves clients that send ASKING
/// source: SETSLOT NODE (last group)   second: else MOVED would point to an unprepared target
///         SETSLOT MIGRATING           keys that have left are answered with ASK
///         GETKEYSINSLOT
/// source: MIGRATE ... REPLACE KEYS, and GETKEYSINSLOT again, until no keys are left
/// ```
///
/// Sources are processed in parallel. REPLACE is safe because the source is authoritative for every
/// key that it still has: a copy on the target can only be left over from a failed MIGRATE.
///
/// Source: Redis Cluster specification, "Cluster live reconfiguration".
public final class SlotMover {

    private static final int MIGRATE_ATTEMPTS = 3;
    private static final int TRANSIENT_ERROR_ATTEMPTS = 20;
    private static final int RETRY_DELAY_MILLIS = 500;

    /// Limits the wait after Ctrl-C for a node that does not answer.
    private static final int OPENING_TIMEOUT_SECONDS = 10;

    /// @param slotsPerGroup maximum number of slots per group, for each source
    /// @param keysPerGroup maximum number of keys in a group of several slots
    /// @param keysPerMigrate batch size; a source serves no other client during a MIGRATE
    /// @param migratesInFlight number of concurrent MIGRATEs per source, each on its own connection
    /// @param timeoutMillis timeout of a MIGRATE
    public record Settings(
            int slotsPerGroup,
            int keysPerGroup,
            int keysPerMigrate,
            int migratesInFlight,
            long timeoutMillis) {
        public static final Settings DEFAULT = new Settings(64, 8_000, 100, 8, 15_000);
    }

    /// Progress listener, called from several threads.
    public interface MigrationListener {
        void keys(int moved);

        void slots(int moved);
    }

    /// @param open slots left half migrated by an error
    /// @param errors error messages; empty on success
    /// @param undecided true if an atomic migration may still run, or may have succeeded
    public record Outcome(
            long slots,
            long keys,
            List<SlotMove> open,
            List<String> errors,
            boolean stopped,
            boolean undecided) {
        public boolean isComplete() {
            return errors.isEmpty() && !stopped;
        }
    }

    private final ClusterConnections connections;
    private final MergedTopology topology;
    private final Settings settings;
    private final MigrationListener listener;
    private final KeyMigrator migrator;
    private final AtomicLong slotsMoved = new AtomicLong();
    private final List<String> errors = new ArrayList<>();
    private final List<SlotMove> open = new ArrayList<>();
    private final Lock opening = new ReentrantLock();
    private volatile boolean stopRequested;

    public SlotMover(
            ClusterConnections connections,
            MergedTopology topology,
            Settings settings,
            MigrationListener listener) {
        this.connections = connections;
        this.topology = topology;
        this.settings = settings;
        this.listener = listener;
        migrator = new KeyMigrator(connections, settings, listener);
    }

    /// Blocks until all slots are moved. After an error, returns once the other sources have
    /// finished the slots that they had started.
    public Outcome move(List<SlotMove> moves) throws InterruptedException {
        SequencedMap<String, Deque<SlotMove>> queuesBySource = new LinkedHashMap<>();
        for (SlotMove move : moves)
            queuesBySource.computeIfAbsent(move.from(), _ -> new ArrayDeque<>()).add(move);
        List<Thread> threads = new ArrayList<>();
        for (Deque<SlotMove> queue : queuesBySource.values())
            threads.add(Thread.ofPlatform().daemon().name("lane").start(() -> run(queue)));
        for (Thread thread : threads) thread.join();
        synchronized (errors) {
            return new Outcome(
                    slotsMoved.get(),
                    migrator.movedKeyCount(),
                    List.copyOf(open),
                    List.copyOf(errors),
                    stopRequested && slotsMoved.get() < moves.size(),
                    false);
        }
    }

    /// Opens the slots, moves half of the keys of each, rounded up, and leaves them open.
    ///
    /// @return the number of keys that were moved
    public long hold(List<SlotMove> moves) throws NodeRequestException, InterruptedException {
        var bySource =
                moves.stream()
                        .collect(
                                Collectors.groupingBy(
                                        SlotMove::from,
                                        LinkedHashMap::new,
                                        Collectors.toCollection(ArrayDeque::new)));
        for (String source : bySource.keySet()) requireOneDatabase(source);
        for (Deque<SlotMove> queue : bySource.values()) {
            var keyCounts = countKeys(queue);
            while (!queue.isEmpty()) {
                var group = nextGroup(queue, keyCounts);
                if (!openUnlessStopped(group)) return migrator.movedKeyCount();
                for (var move : group)
                    migrator.migrateSome(
                            move.slot(),
                            Math.ceilDiv(keyCounts.getOrDefault(move.slot(), 0), 2),
                            node(move.from()),
                            node(move.to()));
                listener.slots(group.size());
            }
        }
        return migrator.movedKeyCount();
    }

    /// Stops after the slots in progress are finished.
    public void stop() {
        stopRequested = true;
    }

    public boolean isStopped() {
        return stopRequested;
    }

    /// Keeps [#hold] from opening more slots, and returns the open ones. Waits for a group that is
    /// being opened, so that the process can exit without leaving a slot open on only one node.
    public List<SlotMove> stopHolding() {
        stop();
        try {
            if (opening.tryLock(OPENING_TIMEOUT_SECONDS, TimeUnit.SECONDS)) opening.unlock();
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
        synchronized (errors) {
            return List.copyOf(open);
        }
    }

    private boolean openUnlessStopped(List<SlotMove> group)
            throws NodeRequestException, InterruptedException {
        opening.lock();
        try {
            if (stopRequested) return false;
            synchronized (errors) {
                open.addAll(group);
            }
            var _ = closeAndOpen(List.of(), group);
            return true;
        } finally {
            opening.unlock();
        }
    }

    private void run(Deque<SlotMove> queue) {
        List<SlotMove> inFlight = new ArrayList<>();
        try {
            requireOneDatabase(queue.getFirst().from());
            Map<Integer, Integer> keyCounts = countKeys(queue);
            List<SlotMove> previous = List.of();
            List<SlotMove> next = nextGroup(queue, keyCounts);
            while (!next.isEmpty() || !previous.isEmpty()) {
                if (!previous.isEmpty()) requireOneDatabase(previous.getFirst().from());
                inFlight.addAll(next);
                List<Reply> keys = closeAndOpen(previous, next);
                inFlight.removeAll(previous);
                if (!previous.isEmpty()) recordMoved(previous);
                if (!next.isEmpty())
                    migrator.migrateAll(
                            slots(next),
                            node(next.getFirst().from()),
                            node(next.getFirst().to()),
                            keys);
                previous = next;
                next = stopRequested ? List.of() : nextGroup(queue, keyCounts);
            }
        } catch (NodeRequestException failure) {
            synchronized (errors) {
                errors.add(failure.text());
                open.addAll(inFlight);
            }
            stopRequested = true;
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
            stopRequested = true;
        }
    }

    /// Also called before each group is closed, because a client may have written such a key since.
    private void requireOneDatabase(String id) throws NodeRequestException, InterruptedException {
        NodeLink source = link(id);
        String databases = source.await(source.send(NodeLink.encode("INFO", "keyspace"))).text();
        if (OtherDatabases.haveKeys(databases))
            throw NodeRequestException.unsupported(node(id).address(), OtherDatabases.REFUSAL);
    }

    private void recordMoved(List<SlotMove> group) {
        slotsMoved.addAndGet(group.size());
        listener.slots(group.size());
    }

    private Map<Integer, Integer> countKeys(Deque<SlotMove> queue)
            throws NodeRequestException, InterruptedException {
        List<SlotMove> all = List.copyOf(queue);
        List<Reply> counts =
                link(all.getFirst().from())
                        .callAll(requests(all, m -> new String[] {"COUNTKEYSINSLOT", slot(m)}));
        Map<Integer, Integer> keyCounts = new TreeMap<>();
        for (int i = 0; i < all.size(); i++)
            keyCounts.put(all.get(i).slot(), Integer.parseInt(counts.get(i).text()));
        return keyCounts;
    }

    /// Takes the next group: as many slots with the same target as fit the limits, but at least one
    /// unless the queue is empty.
    private List<SlotMove> nextGroup(Deque<SlotMove> queue, Map<Integer, Integer> keyCounts) {
        List<SlotMove> group = new ArrayList<>();
        long keys = 0;
        while (!queue.isEmpty() && group.size() < settings.slotsPerGroup()) {
            SlotMove move = queue.getFirst();
            keys += keyCounts.getOrDefault(move.slot(), 0);
            boolean fits =
                    keys <= settings.keysPerGroup()
                            && (group.isEmpty() || move.to().equals(group.getFirst().to()));
            if (!group.isEmpty() && !fits) break;
            group.add(queue.removeFirst());
        }
        return List.copyOf(group);
    }

    /// Closes the previous group and opens the next.
    ///
    /// @return the first batch of keys of each slot in the next group
    private List<Reply> closeAndOpen(List<SlotMove> previous, List<SlotMove> next)
            throws NodeRequestException, InterruptedException {
        List<byte[][]> assignments =
                requests(previous, m -> new String[] {"SETSLOT", slot(m), "NODE", m.to()});
        List<byte[][]> imports =
                requests(next, m -> new String[] {"SETSLOT", slot(m), "IMPORTING", m.from()});
        List<byte[][]> migrates =
                requests(next, m -> new String[] {"SETSLOT", slot(m), "MIGRATING", m.to()});
        String from = (previous.isEmpty() ? next : previous).getFirst().from();
        boolean sameTarget =
                !previous.isEmpty()
                        && !next.isEmpty()
                        && previous.getFirst().to().equals(next.getFirst().to());
        if (sameTarget) callConcurrently(next.getFirst().to(), concat(assignments, imports));
        else {
            if (!previous.isEmpty()) callConcurrently(previous.getFirst().to(), assignments);
            if (!next.isEmpty()) callConcurrently(next.getFirst().to(), imports);
        }
        if (!previous.isEmpty()) announceOwner(from, previous.getFirst().to(), assignments);
        if (next.isEmpty()) {
            closeLast(from, assignments);
            return List.of();
        }
        callConcurrently(from, concat(assignments, migrates));
        return link(from).callAll(migrator.getKeysRequests(slots(next)));
    }

    private void callConcurrently(String id, List<byte[][]> requests)
            throws NodeRequestException, InterruptedException {
        if (!requests.isEmpty()) connections.callConcurrently(node(id), requests);
    }

    /// Closes the final group on the source. If these were its last slots, it may already have
    /// learned of the new owner and become its replica. In Valkey that can also happen while the
    /// command waits for its replicas, which leave without acknowledging it.
    private void closeLast(String from, List<byte[][]> assignments)
            throws NodeRequestException, InterruptedException {
        try {
            callConcurrently(from, assignments);
        } catch (NodeRequestException failure) {
            boolean isDemoted =
                    List.of("only with masters", "NOREPLICAS", "UNBLOCKED").stream()
                            .anyMatch(failure.text()::contains);
            if (!failure.isErrorReply() || !isDemoted) throw failure;
        }
    }

    /// Announces the new owner to the other masters without waiting for replies. An unreachable
    /// node learns it through gossip.
    private void announceOwner(String from, String to, List<byte[][]> assignments)
            throws InterruptedException {
        for (ClusterNodesLine master : topology.masters()) {
            if (master.id().equals(from) || master.id().equals(to)) continue;
            try {
                connections.sendConcurrently(master, assignments);
            } catch (NodeRequestException _) {
                // The node learns the new owner through gossip if it comes back.
            }
        }
    }

    private NodeLink link(String id) throws NodeRequestException, InterruptedException {
        return connections.link(node(id));
    }

    private ClusterNodesLine node(String id) throws NodeRequestException {
        return topology.byId(id).orElseThrow(() -> NodeRequestException.noReply(id, "unknown"));
    }

    private static List<Integer> slots(List<SlotMove> group) {
        return group.stream().map(SlotMove::slot).toList();
    }

    private static List<byte[][]> concat(List<byte[][]> first, List<byte[][]> second) {
        List<byte[][]> all = new ArrayList<>(first);
        all.addAll(second);
        return all;
    }

    private static String slot(SlotMove move) {
        return Integer.toString(move.slot());
    }

    private interface ArgsBuilder {
        String[] of(SlotMove move);
    }

    private static List<byte[][]> requests(List<SlotMove> group, ArgsBuilder argsBuilder) {
        List<byte[][]> requests = new ArrayList<>();
        for (SlotMove move : group) {
            String[] args = argsBuilder.of(move);
            requests.add(NodeLink.encodeCluster(args));
        }
        return requests;
    }

    /// Returns whether to retry a failed MIGRATE. An I/O error is retried immediately, because the
    /// cached connection may have been stale. CLUSTERDOWN and TRYAGAIN may be transient and are
    /// retried after a pause.
    static boolean shouldRetry(String error, int attempt) throws InterruptedException {
        if (error.startsWith("IOERR")) return attempt < MIGRATE_ATTEMPTS;
        if (!error.contains("CLUSTERDOWN") && !error.contains("TRYAGAIN")) return false;
        if (attempt >= TRANSIENT_ERROR_ATTEMPTS) return false;
        TimeUnit.MILLISECONDS.sleep(RETRY_DELAY_MILLIS);
        return true;
    }
}
