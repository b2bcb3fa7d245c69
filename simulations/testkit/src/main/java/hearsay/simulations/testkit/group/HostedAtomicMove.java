package hearsay.simulations.testkit.group;

import hearsay.client.connection.Reply;
import hearsay.gossip.migration.MigrationDialect;
import hearsay.gossip.migration.MigrationSpec;
import hearsay.gossip.migration.MigrationState;
import hearsay.gossip.model.SlotSet;
import hearsay.simulations.testkit.hosting.ClusterGroup;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// An atomic slot migration in a [HostedCluster], driven by the operator's commands and held with
/// DEBUG SLOTMIGRATION.
final class HostedAtomicMove implements ClusterGroup.AtomicMove {

    /// A state in which a node holds its migrations.
    record Hold(GroupNode node, MigrationState state) {}

    private final Group group;
    private final MigrationDialect dialect;
    private final SlotSet slots;
    private final GroupNode source;
    private final GroupNode target;
    private final Set<Hold> staleHolds;

    /// The names of earlier migrations, which may have had the same slots.
    private final Set<String> earlierJobs = new HashSet<>();

    private @Nullable String startReply;
    private @Nullable MigrationState held;

    /// @param staleHolds the cluster's holds that could not be released because the node was paused
    HostedAtomicMove(
            Group group,
            MigrationDialect dialect,
            SlotSet slots,
            GroupNode source,
            GroupNode target,
            Set<Hold> staleHolds) {
        this.staleHolds = staleHolds;
        this.group = group;
        this.dialect = dialect;
        this.slots = slots;
        this.source = source;
        this.target = target;
    }

    @Override
    public void holdIn(String name) {
        var state = MigrationState.parseHoldable(name);
        // Hold the next state before releasing the current one, or the migration would run past it.
        setHeld(state, true);
        if (held != state) release();
        held = state;
        start();
        var node = nodeOf(state);
        group.await(
                () -> stateOn(node.port()).equals(state.id()) || hasEnded(node),
                "the migration is " + state.id() + " on " + node);
        if (hasEnded(node))
            throw new IllegalStateException(
                    "the migration ended as '%s' on %s without reaching '%s'"
                            .formatted(stateOn(node.port()), node, state.id()));
    }

    private boolean hasEnded(GroupNode node) {
        var state = stateOn(node.port());
        return Stream.of(MigrationState.values())
                .anyMatch(known -> known.isFinal() && known.id().equals(state));
    }

    @Override
    public String stateOn(int port) {
        var node = group.node(port);
        if (startReply == null || !node.isResponsive()) return "";

        var ranges = new MigrationSpec("", slots.ranges()).rangesText();
        for (var job : jobsOn(node))
            if (job.getFirst().equals(ranges) && !earlierJobs.contains(job.get(1)))
                return job.getLast();
        return "";
    }

    /// Returns the ranges, name and state of each job, newest first.
    private List<List<String>> jobsOn(GroupNode node) {
        return rowsOf(group.operator().callOrThrow(node, "DEBUG", "SLOTMIGRATION", "JOBS"));
    }

    private static List<List<String>> rowsOf(Reply reply) {
        return reply.items().stream()
                .map(row -> row.items().stream().map(Reply::text).toList())
                .toList();
    }

    @Override
    public String finish() {
        release();
        start();
        var driver = dialect.driver(source, target);
        if (!driver.isResponsive()) return driver + " is down or paused";
        group.await(
                () -> report().outcome() != MigrationDialect.Outcome.RUNNING,
                "the migration has ended");
        var report = report();
        if (report.outcome() == MigrationDialect.Outcome.SUCCEEDED) return "";
        if (dialect == MigrationDialect.REDIS) cancel();
        return report.error().isEmpty() ? report.state() : report.error();
    }

    @Override
    public void cancel() {
        if (startReply == null) return;
        // Valkey replies with an error if the migration has already ended.
        group.operator().call(dialect.driver(source, target), dialect.cancelCommand(startReply));
        if (held != MigrationState.CLEANING_UP) release();
    }

    private void start() {
        for (var stale : List.copyOf(staleHolds)) setHeld(stale, false);
        if (startReply != null) return;
        for (var node : List.of(source, target))
            if (node.isResponsive()) for (var job : jobsOn(node)) earlierJobs.add(job.get(1));
        startReply =
                group.operator()
                        .callOrThrow(
                                dialect.driver(source, target),
                                dialect.startCommand(slots, target.id().hex()))
                        .text();
    }

    private MigrationDialect.Report report() {
        var reply =
                group.operator()
                        .callOrThrow(
                                dialect.driver(source, target),
                                dialect.statusCommand(Objects.requireNonNull(startReply)));
        return dialect.parseStatus(rowsOf(reply), slots);
    }

    private void release() {
        if (held != null) setHeld(held, false);
        held = null;
    }

    private void setHeld(MigrationState state, boolean isHeld) {
        setHeld(new Hold(nodeOf(state), state), isHeld);
    }

    private void setHeld(Hold hold, boolean isHeld) {
        staleHolds.remove(hold);
        if (hold.node().isResponsive())
            group.operator()
                    .callOrThrow(
                            hold.node(),
                            "DEBUG",
                            "SLOTMIGRATION",
                            hold.state().id(),
                            isHeld ? "1" : "0");
        else if (!isHeld) staleHolds.add(hold);
    }

    private GroupNode nodeOf(MigrationState state) {
        return state.isOfSource() ? source : target;
    }
}
