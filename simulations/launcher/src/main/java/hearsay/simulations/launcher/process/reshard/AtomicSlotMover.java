package hearsay.simulations.launcher.process.reshard;

import hearsay.client.connection.Reply;
import hearsay.gossip.migration.MigrationDialect;
import hearsay.gossip.model.SlotSet;
import hearsay.gossip.version.Difference;
import hearsay.gossip.version.Release;
import hearsay.simulations.launcher.reshard.ClusterNodesLine;
import hearsay.simulations.launcher.reshard.MergedTopology;
import hearsay.simulations.launcher.reshard.SlotMove;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;

/// Moves slots with the servers' own atomic migration: one migration for each pair of source and
/// target, whose slots change owner together or not at all.
///
/// The migrations run one after another. Two at once would take config epochs without an election
/// at the same time, a Redis node takes part in only one, and a paused Valkey source cannot import.
public final class AtomicSlotMover {

    private static final int POLL_MILLIS = 5;

    /// Time allowed for a node to learn of a finished migration through the bus.
    private static final long CONVERGENCE_TIMEOUT_NANOS = TimeUnit.SECONDS.toNanos(10);

    private static final Pattern VERSION =
            Pattern.compile("(?m)^(redis|valkey)_version:(\\d{1,5}\\.\\d{1,5}\\.\\d{1,5})");
    private static final Pattern AUTH_FAILURE =
            Pattern.compile("NOAUTH|WRONGPASS|NOPERM|Failed to AUTH|unauthenticated");

    private record Route(String from, String to) {}

    private final ClusterConnections connections;
    private final MergedTopology topology;
    private final MigrationDialect dialect;
    private final SlotMover.MigrationListener listener;
    private volatile boolean stopRequested;

    /// Whether a migration has been started whose result is not known.
    private volatile boolean isUndecided;

    public AtomicSlotMover(
            ClusterConnections connections,
            MergedTopology topology,
            MigrationDialect dialect,
            SlotMover.MigrationListener listener) {
        this.connections = connections;
        this.topology = topology;
        this.dialect = dialect;
        this.listener = listener;
    }

    /// Returns the dialect that all responsive nodes share, or empty if they cannot move slots
    /// atomically among each other. Replicas count, because they must hide the keys being imported.
    public static Optional<MigrationDialect> detect(
            ClusterConnections connections, MergedTopology topology) throws InterruptedException {
        List<String> infos = new ArrayList<>();
        for (ClusterNodesLine node : topology.nodes()) {
            if (!topology.isResponsive(node)) continue;
            try {
                infos.add(connections.link(node).call("INFO", "server").text());
            } catch (NodeRequestException _) {
                return Optional.empty();
            }
        }
        return commonDialect(infos);
    }

    /// Like [#detect], from each node's reply to INFO server.
    public static Optional<MigrationDialect> commonDialect(List<String> infos) {
        var dialects = infos.stream().map(AtomicSlotMover::dialectOf).distinct().toList();
        if (dialects.size() != 1) return Optional.empty();
        // Redis does not document its protocol, so our nodes use their own.
        boolean isMixed =
                infos.stream().map(info -> info.contains("hearsay_version:")).distinct().count()
                        > 1;
        return dialects.getFirst()
                .filter(dialect -> dialect == MigrationDialect.VALKEY || !isMixed);
    }

    /// @param info the output of INFO server, in which Valkey's own version follows Redis'
    static Optional<MigrationDialect> dialectOf(String info) {
        return VERSION.matcher(info)
                .results()
                .reduce((_, later) -> later)
                .map(found ->
                        found.group(1).equals("valkey")
                                ? Release.valkey(found.group(2))
                                : Release.redis(found.group(2)))
                .flatMap(release -> MigrationDialect.of(Difference.of(release)));
    }

    /// Returns whether nothing moved because the nodes could not log in to each other. They use
    /// `masterauth`, whereas MIGRATE is given the operator's password.
    public static boolean failedToAuthenticate(SlotMover.Outcome outcome) {
        return outcome.slots() == 0
                && outcome.errors().stream().anyMatch(error -> AUTH_FAILURE.matcher(error).find());
    }

    /// Blocks until all slots are moved, or until a migration fails or is stopped.
    public SlotMover.Outcome move(List<SlotMove> moves) throws InterruptedException {
        var routes = new LinkedHashMap<Route, SlotSet.Builder>();
        for (SlotMove move : moves)
            routes.computeIfAbsent(new Route(move.from(), move.to()), _ -> new SlotSet.Builder())
                    .add(move.slot());
        long slotCount = 0;
        long keyCount = 0;
        List<String> errors = new ArrayList<>();
        for (var route : routes.entrySet()) {
            if (stopRequested || !errors.isEmpty()) break;
            SlotSet slots = route.getValue().build();
            try {
                ClusterNodesLine from = node(route.getKey().from());
                ClusterNodesLine to = node(route.getKey().to());
                int keys = countKeys(from, slots);
                var report = migrate(from, to, slots);
                if (report.outcome() == MigrationDialect.Outcome.SUCCEEDED) {
                    slotCount += slots.size();
                    keyCount += keys;
                    listener.keys(keys);
                    listener.slots(slots.size());
                } else {
                    errors.add(
                            "The migration from %s to %s failed: %s"
                                    .formatted(from.address(), to.address(), report.error()));
                }
            } catch (NodeRequestException failure) {
                errors.add(failure.text());
            }
        }
        return new SlotMover.Outcome(
                slotCount,
                keyCount,
                List.of(),
                errors,
                stopRequested && slotCount < moves.size(),
                isUndecided);
    }

    /// Starts no further migration. The one in progress is not cancelled: a cancellation that meets
    /// the handover makes a Valkey source accept writes for slots that the target takes.
    public void stop() {
        stopRequested = true;
    }

    /// Returns whether a migration has been started whose result is not known.
    public boolean isUndecided() {
        return isUndecided;
    }

    private MigrationDialect.Report migrate(
            ClusterNodesLine from, ClusterNodesLine to, SlotSet slots)
            throws NodeRequestException, InterruptedException {
        NodeLink driver = connections.link(dialect.driver(from, to));
        String started = start(driver, dialect.startCommand(slots, to.id()));
        var report = poll(driver, started, slots);
        while (report.outcome() == MigrationDialect.Outcome.RUNNING) {
            TimeUnit.MILLISECONDS.sleep(POLL_MILLIS);
            report = poll(driver, started, slots);
        }
        if (report.outcome() == MigrationDialect.Outcome.FAILED
                && dialect == MigrationDialect.REDIS) {
            // The target would try again. The reply may be an error, if it has just succeeded.
            driver.await(driver.send(NodeLink.encode(dialect.cancelCommand(started))));
            var last = poll(driver, started, slots);
            if (last.outcome() == MigrationDialect.Outcome.SUCCEEDED) report = last;
        }
        isUndecided = report.mayHaveSucceeded();
        if (report.outcome() == MigrationDialect.Outcome.SUCCEEDED) awaitRelease(from, slots);
        return report;
    }

    private String start(NodeLink driver, String[] command)
            throws NodeRequestException, InterruptedException {
        isUndecided = true;
        try {
            return driver.call(command).text();
        } catch (NodeRequestException failure) {
            isUndecided = !failure.isErrorReply();
            throw failure;
        }
    }

    private MigrationDialect.Report poll(NodeLink driver, String started, SlotSet slots)
            throws NodeRequestException, InterruptedException {
        var rows =
                driver.call(dialect.statusCommand(started)).items().stream()
                        .map(row -> row.items().stream().map(Reply::text).toList())
                        .toList();
        return dialect.parseStatus(rows, slots);
    }

    /// Waits until the source has given up the slots. A Redis target reports success before that.
    private void awaitRelease(ClusterNodesLine source, SlotSet slots)
            throws NodeRequestException, InterruptedException {
        long deadlineNanos = System.nanoTime() + CONVERGENCE_TIMEOUT_NANOS;
        while (System.nanoTime() < deadlineNanos) {
            String view = connections.link(source).call("CLUSTER", "NODES").text();
            boolean isReleased =
                    ClusterNodesLine.parseAll(view).stream()
                            .filter(ClusterNodesLine::isMyself)
                            .allMatch(self -> self.slots().intersection(slots).isEmpty());
            if (isReleased) return;
            TimeUnit.MILLISECONDS.sleep(POLL_MILLIS);
        }
    }

    private int countKeys(ClusterNodesLine node, SlotSet slots)
            throws NodeRequestException, InterruptedException {
        List<byte[][]> requests = new ArrayList<>();
        for (int slot = slots.next(0); slot >= 0; slot = slots.next(slot + 1))
            requests.add(NodeLink.encodeCluster("COUNTKEYSINSLOT", Integer.toString(slot)));
        int count = 0;
        for (Reply reply : connections.link(node).callAll(requests))
            count += Integer.parseInt(reply.text());
        return count;
    }

    private ClusterNodesLine node(String id) throws NodeRequestException {
        return topology.byId(id).orElseThrow(() -> NodeRequestException.noReply(id, "unknown"));
    }
}
