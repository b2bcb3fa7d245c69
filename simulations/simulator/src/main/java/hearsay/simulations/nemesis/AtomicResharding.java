package hearsay.simulations.nemesis;

import hearsay.client.connection.Reply;
import hearsay.gossip.migration.MigrationDialect;
import hearsay.gossip.migration.MigrationState;
import hearsay.gossip.model.SlotSet;
import hearsay.node.link.Links;
import hearsay.simulations.eventlog.WorldEvent;
import hearsay.simulations.fault.Fault;
import hearsay.simulations.fault.Quantities;
import hearsay.simulations.world.Host;
import hearsay.simulations.world.World;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.random.RandomGenerator;

/// Moves a range of slots to one master with the servers' atomic migration, one source at a time.
///
/// The operator starts a migration and polls its status. After a failure it looks up the owners
/// again and starts another, until the destination's shard has all the slots.
final class AtomicResharding {

    private static final long POLL_NANOS = 50_000_000L;
    private static final long RETRY_DELAY_NANOS = 500_000_000L;
    private static final int MAX_ATTEMPTS = 1_000;

    private final World world;
    private final CurrentRoles roles;
    private final OperatorConnections connections;
    private final Fault.Reshard spec;
    private final Host destination;
    private final MigrationDialect dialect;
    private int attempts;
    private String lastError = "";

    /// @param destination the destination master; after a failover, its successor receives the
    ///   slots
    AtomicResharding(
            World world,
            CurrentRoles roles,
            Links links,
            Fault.Reshard spec,
            Host destination,
            MigrationDialect dialect) {
        this.world = world;
        this.roles = roles;
        this.spec = spec;
        this.destination = destination;
        this.dialect = dialect;
        connections = new OperatorConnections(world, links, this::retry);
    }

    /// Returns the dialect of all running nodes, or empty if one of them has another or none.
    static Optional<MigrationDialect> dialectOf(World world) {
        var dialects = new LinkedHashSet<Optional<MigrationDialect>>();
        for (var host : world.hosts()) {
            var components = host.components();
            if (components == null) continue;
            dialects.add(
                    MigrationDialect.of(
                            components.server().settings().server().version().differences()));
        }
        return dialects.size() == 1 ? dialects.getFirst() : Optional.empty();
    }

    /// @param rng chooses the state for `hold-in = any`
    void begin(RandomGenerator rng) {
        log("slots " + spec.slots() + " are to be moved here atomically");
        spec.hold().ifPresent(hold -> hold(hold, rng));
        migrateNext();
    }

    /// Holds migrations on all nodes that are running now. One that restarts has forgotten that.
    private void hold(Fault.Reshard.MigrationHold hold, RandomGenerator rng) {
        // These states need a password or a failure, so a migration may never reach them.
        var choices = new ArrayList<>(MigrationState.holdable());
        choices.removeAll(
                List.of(
                        MigrationState.SENDING_AUTH,
                        MigrationState.READING_AUTH_RESPONSE,
                        MigrationState.CLEANING_UP));
        var state = hold.state().orElseGet(() -> choices.get(rng.nextInt(choices.size())));
        log(
                "the migration will be held in the state "
                        + state.id()
                        + " for "
                        + Quantities.of(hold.length()));
        setHeld(state, true);
        var unused = world.eventQueue().after(hold.length().toNanos(), () -> setHeld(state, false));
    }

    private void setHeld(MigrationState state, boolean isHeld) {
        for (var host : world.hosts()) {
            var components = host.components();
            var migrations = components == null ? null : components.slotMigrations();
            if (migrations != null) migrations.setHeld(state, isHeld);
        }
    }

    /// Starts moving the slots that the first remaining slot's owner has.
    private void migrateNext() {
        var to = roles.masterFor(destination);
        var target = to == null ? null : to.member();
        if (to == null || target == null) {
            retry("the target has no running master");
            return;
        }
        var remaining = SlotSet.range(spec.first(), spec.last()).minus(target.mySlots());
        if (remaining.isEmpty()) {
            log("slots " + spec.slots() + " have been moved here");
            connections.close();
            return;
        }
        var from = roles.ownerOf(remaining.next(0));
        var source = from == null ? null : from.member();
        if (from == null || source == null) {
            retry("slot " + remaining.next(0) + " has no running master");
            return;
        }
        var slots = remaining.intersection(source.mySlots());
        var driver = dialect.driver(from, to);
        connections.send(
                driver,
                started -> poll(driver, started.text(), slots),
                dialect.startCommand(slots, target.myId().hex()));
    }

    private void poll(Host driver, String started, SlotSet slots) {
        connections.send(
                driver,
                reply -> onStatus(driver, started, slots, reply),
                dialect.statusCommand(started));
    }

    private void onStatus(Host driver, String started, SlotSet slots, Reply reply) {
        var rows =
                reply.items().stream()
                        .map(row -> row.items().stream().map(Reply::text).toList())
                        .toList();
        var report = dialect.parseStatus(rows, slots);
        switch (report.outcome()) {
            case SUCCEEDED -> after(POLL_NANOS, this::migrateNext);
            case RUNNING -> after(POLL_NANOS, () -> poll(driver, started, slots));
            case FAILED -> {
                if (dialect == MigrationDialect.VALKEY) retry(report.error());
                else
                    connections.send(
                            driver,
                            cancelled -> retry(report.error()),
                            dialect.cancelCommand(started));
            }
        }
    }

    private void retry(String reason) {
        if (!reason.equals(lastError))
            log("slots " + spec.slots() + " have not all moved yet: " + reason);
        lastError = reason;
        if (++attempts < MAX_ATTEMPTS) after(RETRY_DELAY_NANOS, this::migrateNext);
        else log("slots " + spec.slots() + " are not moved");
    }

    private void after(long nanos, Runnable step) {
        var unused = world.eventQueue().after(nanos, step);
    }

    /// The entries are not faults, which would excuse the loss of a write.
    private void log(String text) {
        world.eventLog().note(destination.name(), WorldEvent.of(WorldEvent.OPERATOR, text));
    }
}
