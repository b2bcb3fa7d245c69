package hearsay.node.slotmigration;

import hearsay.gossip.model.SlotSet;
import hearsay.node.keyspace.KeyspaceObserver.EventClass;
import hearsay.node.resp.Arguments;
import hearsay.node.server.Server;
import java.nio.charset.StandardCharsets;

/// Deletes all keys of some slots, in every database.
public final class SlotKeyDeleter {

    private static final byte[] DEL = "DEL".getBytes(StandardCharsets.US_ASCII);
    private static final byte[] UNLINK = "UNLINK".getBytes(StandardCharsets.US_ASCII);

    private SlotKeyDeleter() {}

    /// Deletes the keys of slots that belong to another node, and propagates each deletion.
    /// Subscribers get no event, because the keys still exist in the cluster.
    public static void drop(Server server, SlotSet slots) {
        var command = server.settings().memory().lazyServerDel() ? UNLINK : DEL;
        var propagation = server.propagation();
        for (int slot = slots.next(0); slot >= 0; slot = slots.next(slot + 1)) {
            for (var db : server.keyspaces().all()) {
                db.slotKeys()
                        .forEach(
                                slot,
                                Integer.MAX_VALUE,
                                entry -> {
                                    if (!db.removeIfLive(entry)) return;
                                    server.dataset().observer().onKeyGivenUp(entry.key());
                                    db.signalModified(entry, EventClass.GENERIC, "");
                                    if (propagation.isActive())
                                        propagation.propagate(
                                                db.index(), Arguments.of(command, entry.key()));
                                });
            }
        }
    }

    /// Deletes the keys of a slot for CLUSTER FLUSHSLOT, which is itself propagated.
    public static void flush(Server server, int slot) {
        for (var db : server.keyspaces().all()) {
            db.slotKeys()
                    .forEach(
                            slot,
                            Integer.MAX_VALUE,
                            entry -> {
                                if (db.removeIfLive(entry))
                                    db.signalModified(entry, EventClass.GENERIC, "del");
                            });
        }
    }
}
