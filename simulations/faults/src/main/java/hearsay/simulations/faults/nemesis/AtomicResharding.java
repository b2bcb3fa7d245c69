package hearsay.simulations.faults.nemesis;

import hearsay.client.connection.Reply;
import hearsay.gossip.migration.MigrationDialect;
import hearsay.gossip.migration.MigrationState;
import hearsay.gossip.model.SlotSet;
import hearsay.simulations.faults.fault.Fault;
import hearsay.simulations.faults.fault.LiveTargetResolver;
import hearsay.simulations.faults.fault.Quantities;
import hearsay.simulations.faults.testbed.FaultEvent;
import hearsay.simulations.faults.testbed.ScenarioTestbed;
import hearsay.simulations.faults.testbed.Testbed;
import java.util.ArrayList;
import java.util.List;
import java.util.random.RandomGenerator;

/// Moves slots with the servers' atomic migration, one source at a time.
///
/// The operator starts a migration and polls its status. After a failure it looks up the owners
/// again and starts another, until the destination's shard has all the slots.
final class AtomicResharding extends SlotMigration {

    private static final long POLL_NANOS = 50_000_000L;

    private final MigrationDialect dialect;

    AtomicResharding(
            Testbed testbed,
            Fault.Reshard spec,
            int destination,
            MigrationDialect dialect,
            Steps steps) {
        // The log entries are not faults, which would excuse the loss of a write.
        super(testbed, spec, destination, steps, FaultEvent.Type.OPERATOR);
        this.dialect = dialect;
    }

    /// @param rng chooses the state for `hold-in = any`
    void begin(RandomGenerator rng) {
        logStart("slots " + spec.slots() + " are to be moved here atomically");
        spec.hold().ifPresent(hold -> hold(hold, rng));
        migrateNext();
    }

    /// Holds migrations on all nodes that are running now. A node that restarts has forgotten that.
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
        var platform = ((ScenarioTestbed) testbed).platform().orElseThrow();
        platform.setMigrationsHeld(state, true);
        steps.after(hold.length().toNanos(), () -> platform.setMigrationsHeld(state, false));
    }

    /// Starts moving the slots that the first remaining slot's owner has.
    @Override
    void migrateNext() {
        var target = testbed.roles().masterFor(destination).filter(this::isUp).orElse(null);
        if (target == null) {
            retry("the target has no running master");
            return;
        }
        var remaining = SlotSet.range(spec.first(), spec.last()).minus(target.slots());
        if (remaining.isEmpty()) {
            finish(target.port());
            return;
        }
        var source = testbed.roles().ownerOf(remaining.next(0)).filter(this::isUp).orElse(null);
        if (source == null) {
            retry("slot " + remaining.next(0) + " has no running master");
            return;
        }
        var slots = remaining.intersection(source.slots());
        int driver = dialect.driver(source.port(), target.port());
        send(
                driver,
                started -> poll(driver, started.text(), slots, target.port()),
                dialect.startCommand(slots, target.id()));
    }

    private boolean isUp(LiveTargetResolver.Node<Integer> node) {
        return testbed.processes().isUp(node.port());
    }

    private void poll(int driver, String started, SlotSet slots, int to) {
        send(
                driver,
                reply -> {
                    var rows =
                            reply.items().stream()
                                    .map(row -> row.items().stream().map(Reply::text).toList())
                                    .toList();
                    var report = dialect.parseStatus(rows, slots);
                    switch (report.outcome()) {
                        case SUCCEEDED -> {
                            onMoved(slots.size());
                            steps.await(live -> live.awaitOwner(slots.next(0), to));
                            steps.after(POLL_NANOS, this::migrateNext);
                        }
                        case RUNNING ->
                                steps.after(POLL_NANOS, () -> poll(driver, started, slots, to));
                        case FAILED -> {
                            if (dialect == MigrationDialect.VALKEY) retry(report.error());
                            else
                                send(
                                        driver,
                                        _ -> retry(report.error()),
                                        dialect.cancelCommand(started));
                        }
                    }
                },
                dialect.statusCommand(started));
    }

    @Override
    String describeRetry(String reason) {
        return "slots " + spec.slots() + " have not all moved yet: " + reason;
    }

    @Override
    String describeFailure() {
        return "slots " + spec.slots() + " are not moved";
    }
}
