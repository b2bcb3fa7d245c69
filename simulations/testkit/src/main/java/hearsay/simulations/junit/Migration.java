package hearsay.simulations.junit;

import hearsay.client.connection.Reply;
import hearsay.simulations.testkit.hosting.ClusterGroup;
import java.util.ArrayList;
import java.util.List;

/// The migration of one slot from its master to another, as done by `redis-cli --cluster reshard`,
/// in steps between which a test can stop.
///
/// ```
/// source: … MIGRATING ───────────── keys move ─────────────── the slot is gone
/// target: ── IMPORTING ──────────────────────────── NODE ──── the slot is its own
///           └─ holdOpen() ─┘└─ moveKeys(…) ─┘└────── finish() ──────┘
/// ```
///
/// While the slot is open, the source replies ASK for keys that it does not have, and TRYAGAIN for
/// multi-key commands if it has only some of the keys. The target replies MOVED to clients that did
/// not send ASKING.
///
/// Source: Redis Cluster specification, "Cluster live reconfiguration".
public final class Migration {

    private static final int KEYS_PER_BATCH = 100;

    private final ClusterGroup group;
    private final int slot;
    private final ClusterNode from;
    private final ClusterNode to;
    private boolean open;

    Migration(ClusterGroup group, int slot, ClusterNode from, ClusterNode to) {
        if (from == to)
            throw new IllegalArgumentException("slot " + slot + " is already served by " + to);
        this.group = group;
        this.slot = slot;
        this.from = from;
        this.to = to;
    }

    public int slot() {
        return slot;
    }

    /// Returns the source node.
    public ClusterNode from() {
        return from;
    }

    public ClusterNode to() {
        return to;
    }

    /// Sets the slot to IMPORTING on the target and MIGRATING on the source, and leaves it open.
    public Migration holdOpen() {
        if (open) return this;
        setSlot(to, "IMPORTING", from.id());
        setSlot(from, "MIGRATING", to.id());
        open = true;
        return this;
    }

    /// Moves the given keys. Missing keys are ignored.
    public Migration moveKeys(String... keys) {
        holdOpen();
        group.moveKeys(from.port(), to.port(), keys);
        return this;
    }

    /// Moves all keys that are currently in the slot.
    public Migration moveAllKeys() {
        holdOpen();
        for (var keys = keys(); keys.length > 0; keys = keys()) moveKeys(keys);
        return this;
    }

    private String[] keys() {
        var count = Integer.toString(KEYS_PER_BATCH);
        return callOrThrow(from, "CLUSTER", "GETKEYSINSLOT", Integer.toString(slot), count)
                .items()
                .stream()
                .map(Reply::text)
                .toArray(String[]::new);
    }

    /// Moves the remaining keys and assigns the slot to the target. Returns when all nodes know the
    /// new owner.
    public void finish() {
        moveAllKeys();
        // The nodes' classes, such as OtherDatabases, are hidden from this one.
        if (from.call("INFO", "keyspace").text().matches("(?s).*\\ndb[1-9].*"))
            throw new IllegalStateException(
                    from + " has keys outside database 0, which only an atomic migration moves");
        setSlot(to, "NODE", to.id());
        setSlot(from, "NODE", to.id());
        Nodes.translateTimeout(() -> group.awaitOwner(slot, to.port()));
    }

    private void setSlot(ClusterNode node, String... subcommand) {
        var args = new ArrayList<>(List.of("CLUSTER", "SETSLOT", Integer.toString(slot)));
        args.addAll(List.of(subcommand));
        callOrThrow(node, args.toArray(String[]::new));
    }

    private static Reply callOrThrow(ClusterNode node, String... args) {
        var reply = node.call(args);
        if (!(reply instanceof Reply.Failure failure)) return reply;
        throw new IllegalStateException(
                String.join(" ", args) + " to " + node + ": " + failure.text());
    }
}
