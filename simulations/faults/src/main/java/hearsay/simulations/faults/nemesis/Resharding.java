package hearsay.simulations.faults.nemesis;

import hearsay.client.connection.Reply;
import hearsay.gossip.migration.OtherDatabases;
import hearsay.simulations.faults.fault.Fault;
import hearsay.simulations.faults.testbed.FaultEvent;
import hearsay.simulations.faults.testbed.Testbed;
import java.util.ArrayList;
import java.util.List;

/// Migrates slots key by key.
///
/// For each slot: IMPORTING at the target, MIGRATING at the source, MIGRATE until no key is left,
/// NODE at the target, NODE at the source. A failure in between leaves the slot half open; the
/// operator then looks up its owner again and restarts that slot. If a key exists on both sides,
/// the source's copy wins, because clients were served there for as long as it existed.
///
/// Source: Redis Cluster specification, "Cluster live reconfiguration".
final class Resharding extends SlotMigration {

    private static final String KEYS_PER_BATCH = "10";

    /// The default of redis-cli's `--cluster-timeout`.
    private static final String MIGRATE_TIMEOUT_MILLIS = "60000";

    private int slot;
    private int receiver;

    Resharding(Testbed testbed, Fault.Reshard spec, int destination, Steps steps) {
        super(testbed, spec, destination, steps, FaultEvent.Type.FAULT);
        slot = spec.first();
        receiver = destination;
    }

    void begin() {
        logStart("slots " + spec.slots() + " are to be moved here");
        migrateNext();
    }

    @Override
    void migrateNext() {
        if (slot > spec.last()) {
            finish(receiver);
            return;
        }
        var target = testbed.roles().masterFor(destination);
        var owner = testbed.roles().ownerOf(slot);
        if (target.isEmpty() || owner.isEmpty()) {
            retry("slot " + slot + " or its target has no master");
            return;
        }
        int from = owner.get().port();
        int to = target.get().port();
        receiver = to;
        if (from == to) close(to, to);
        else if (steps.isAwaited() && hasKeysInOtherDatabases(from))
            retry(from + ": " + OtherDatabases.REFUSAL);
        else
            setSlot(
                    to,
                    "IMPORTING",
                    from,
                    () -> setSlot(from, "MIGRATING", to, () -> moveData(from, to)));
    }

    private void moveData(int from, int to) {
        long nanos = testbed.operator().declaredMigrationNanos(from, to);
        if (nanos == 0) moveKeys(from, to);
        else if (testbed.operator().refusesDeclaredData(to))
            retry(to + ": OOM command not allowed when used memory > 'maxmemory'");
        else steps.after(nanos, () -> moveKeys(from, to));
    }

    private void moveKeys(int from, int to) {
        send(
                from,
                keys -> {
                    if (keys.items().isEmpty()) close(from, to);
                    else send(from, _ -> moveKeys(from, to), migrateCommand(to, keys.items()));
                },
                "CLUSTER",
                "GETKEYSINSLOT",
                Integer.toString(slot),
                KEYS_PER_BATCH);
    }

    private List<byte[]> migrateCommand(int to, List<Reply> keys) {
        var operator = testbed.operator();
        var words =
                new ArrayList<>(
                        List.of(
                                "MIGRATE",
                                operator.hostOf(to),
                                Integer.toString(to),
                                "",
                                "0",
                                MIGRATE_TIMEOUT_MILLIS,
                                "REPLACE"));
        words.addAll(operator.migrateLogin(to));
        words.add("KEYS");
        var command = new ArrayList<>(encode(words));
        for (var key : keys) command.add(((Reply.Bulk) key).bytes());
        return command;
    }

    private boolean hasKeysInOtherDatabases(int port) {
        return testbed.operator().hasKeysInOtherDatabases(port, slot);
    }

    private void close(int from, int to) {
        if (from != to && hasKeysInOtherDatabases(from)) {
            retry(from + ": " + OtherDatabases.REFUSAL);
            return;
        }
        setSlot(
                to,
                "NODE",
                to,
                () ->
                        setSlot(
                                from,
                                "NODE",
                                to,
                                () -> {
                                    if (from != to) onMoved(1);
                                    slot++;
                                    if (!steps.isAbandoned()) migrateNext();
                                }));
    }

    private void setSlot(int port, String subcommand, int peer, Runnable onSuccess) {
        testbed.roles()
                .idOf(peer)
                .ifPresentOrElse(
                        id ->
                                send(
                                        port,
                                        _ -> onSuccess.run(),
                                        "CLUSTER",
                                        "SETSLOT",
                                        Integer.toString(slot),
                                        subcommand,
                                        id),
                        () -> retry(peer + " is down"));
    }

    @Override
    String describeRetry(String reason) {
        return "slot " + slot + " stays half moved for now, " + reason;
    }

    @Override
    String describeFailure() {
        return "slots from " + slot + " on are not moved";
    }
}
