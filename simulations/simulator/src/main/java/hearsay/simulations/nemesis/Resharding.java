package hearsay.simulations.nemesis;

import hearsay.client.connection.Reply;
import hearsay.gossip.migration.OtherDatabases;
import hearsay.node.link.Links;
import hearsay.simulations.eventlog.WorldEvent;
import hearsay.simulations.fault.Fault;
import hearsay.simulations.world.Host;
import hearsay.simulations.world.World;
import java.util.ArrayList;
import java.util.List;

/// Migrates a range of slots to one master, retrying after failures.
///
/// For each slot: IMPORTING at the target, MIGRATING at the source, MIGRATE until no key is left,
/// NODE at the target, NODE at the source. A failure in between leaves the slot half open; the
/// operator then looks up its owner again and restarts that slot. If a key exists on both sides,
/// the source's copy wins, because clients were served there for as long as it existed.
///
/// Source: Redis Cluster specification, "Cluster live reconfiguration".
final class Resharding {

    private static final long RETRY_DELAY_NANOS = 500_000_000L;
    private static final int MAX_ATTEMPTS = 1_000;
    private static final String KEYS_PER_BATCH = "10";

    private final World world;
    private final CurrentRoles roles;
    private final Fault.Reshard spec;
    private final Host destination;
    private final OperatorConnections connections;
    private int slot;
    private int attempts;
    private String lastError = "";

    /// @param links opens connections from the operator's machine
    /// @param destination the destination master; after a failover, its successor receives the
    ///   slots
    Resharding(World world, CurrentRoles roles, Links links, Fault.Reshard spec, Host destination) {
        this.world = world;
        this.roles = roles;
        this.spec = spec;
        this.destination = destination;
        connections = new OperatorConnections(world, links, this::retry);
        slot = spec.first();
    }

    void begin() {
        log("slots " + spec.slots() + " are to be moved here");
        migrateSlot();
    }

    /// Starts migrating the current slot from whichever node owns it now.
    private void migrateSlot() {
        if (slot > spec.last()) {
            log("slots " + spec.slots() + " have been moved here");
            connections.close();
            return;
        }
        var to = roles.masterFor(destination);
        var from = roles.ownerOf(slot);
        if (to == null || from == null) {
            retry("slot " + slot + " or its target has no master");
        } else if (from == to) {
            close(to, to);
        } else {
            openSlot(from, to);
        }
    }

    private void openSlot(Host from, Host to) {
        setSlot(
                to,
                "IMPORTING",
                from,
                () -> setSlot(from, "MIGRATING", to, () -> moveKeys(from, to)));
    }

    private void moveKeys(Host from, Host to) {
        var slotArg = Integer.toString(slot);
        connections.send(
                from,
                reply -> {
                    var keys = reply.items().stream().map(Reply::text).toList();
                    if (keys.isEmpty()) close(from, to);
                    else
                        connections.send(
                                from, migrateReply -> moveKeys(from, to), migrateCommand(to, keys));
                },
                "CLUSTER",
                "GETKEYSINSLOT",
                slotArg,
                KEYS_PER_BATCH);
    }

    private static String[] migrateCommand(Host to, List<String> keys) {
        var args = new ArrayList<String>();
        args.addAll(List.of("MIGRATE", to.address().ip(), Integer.toString(to.port()), "", "0"));
        args.addAll(
                List.of(
                        Integer.toString(OperatorConnections.TIMEOUT_MILLIS / 2),
                        "REPLACE",
                        "KEYS"));
        args.addAll(keys);
        return args.toArray(String[]::new);
    }

    private boolean hasKeysInOtherDatabases(Host host) {
        var components = host.components();
        if (components == null) return false;
        for (var db : components.server().keyspaces().all())
            if (db.index() > 0 && db.slotKeys().count(slot) > 0) return true;
        return false;
    }

    private void close(Host from, Host to) {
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
                                    slot++;
                                    migrateSlot();
                                }));
    }

    private void setSlot(Host host, String subcommand, Host peer, Runnable onSuccess) {
        var member = peer.member();
        if (member == null) {
            retry(peer + " is down");
            return;
        }
        var id = member.myId().hex();
        connections.send(
                host,
                ignored -> onSuccess.run(),
                "CLUSTER",
                "SETSLOT",
                Integer.toString(slot),
                subcommand,
                id);
    }

    private void retry(String reason) {
        if (!reason.equals(lastError)) log("slot " + slot + " stays half moved for now, " + reason);
        lastError = reason;
        if (++attempts == MAX_ATTEMPTS) {
            log("slots from " + slot + " on are not moved");
            return;
        }
        var unused = world.eventQueue().after(RETRY_DELAY_NANOS, this::migrateSlot);
    }

    private void log(String subcommand) {
        world.eventLog().note(destination.name(), WorldEvent.of(WorldEvent.FAULT, subcommand));
    }
}
