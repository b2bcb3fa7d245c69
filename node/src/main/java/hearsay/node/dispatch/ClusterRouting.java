package hearsay.node.dispatch;

import hearsay.gossip.member.Member;
import hearsay.gossip.member.Member.Access;
import hearsay.gossip.routing.HashSlot;
import hearsay.gossip.routing.Redirect;
import hearsay.node.keyspace.Keyspaces;
import hearsay.node.resp.Arguments;
import hearsay.node.server.Session;
import org.jspecify.annotations.Nullable;

/// Redirects a client to the node that owns the slot of its keys, or reports why no node can serve
/// it.
///
/// All keys of a request must be in one slot, and so must all keys of a transaction.
///
/// Source: Redis Cluster specification, "MOVED Redirection", "Multiple keys operations".
final class ClusterRouting implements Routing {

    private static final int NO_SLOT = -1;
    private static final int MULTIPLE_SLOTS = -2;

    private final CommandTable table;
    private final Member member;
    private final Keyspaces keyspaces;

    ClusterRouting(CommandTable table, Member member, Keyspaces keyspaces) {
        this.table = table;
        this.member = member;
        this.keyspaces = keyspaces;
    }

    @Override
    public @Nullable String redirect(Session session, Command command, Arguments request) {
        if (command.isExec()) return redirectTransaction(session, command);
        int slot = slotOf(command, request, NO_SLOT);
        if (slot == NO_SLOT) return null;
        boolean tls = session.link().isEncrypted();
        if (slot == MULTIPLE_SLOTS)
            return toError(crossSlotRedirect(NO_SLOT, command, request), tls);
        var access = accessOf(command);
        if (member.hasOpenSlots() && member.isOpen(slot)) {
            if (crossesDatabases(command, request, session.database()))
                return toError(Redirect.TRY_AGAIN, tls);
            var keys = new KeyPresenceCounter();
            if (access != Access.PUBSUB_SHARD)
                keys.add(keyspaces.get(session.database()), command, request);
            boolean asking = session.isAsking() || command.is(Flag.ASKING);
            return toError(
                    member.routeOpen(
                            slot,
                            access,
                            session.isReadOnly(),
                            keys.toOpenSlotRequest(asking, command)),
                    tls);
        }
        return toError(member.route(slot, access, session.isReadOnly()), tls);
    }

    /// Routes EXEC by the queued commands. A transaction with a shard channel and no write is
    /// routed like SPUBLISH, so a replica serves it without READONLY.
    private @Nullable String redirectTransaction(Session session, Command exec) {
        var transaction = session.transaction();
        if (transaction == null) return null;
        int slot = NO_SLOT;
        boolean writes = false;
        boolean hasChannels = false;
        boolean tls = session.link().isEncrypted();
        for (var request : transaction.queue()) {
            var command = table.lookup(request);
            if (command == null) continue;
            int previousSlot = slot;
            slot = slotOf(command, request, previousSlot);
            if (slot == MULTIPLE_SLOTS)
                return toError(crossSlotRedirect(previousSlot, command, request), tls);
            writes |= accessOf(command) == Access.WRITE;
            hasChannels |= command.is(Flag.PUBSUB) && slotOf(command, request, NO_SLOT) != NO_SLOT;
        }
        if (slot == NO_SLOT) return null;
        var access =
                writes ? Access.EXECUTE_WRITES : hasChannels ? Access.PUBSUB_SHARD : Access.READ;
        if (member.hasOpenSlots() && member.isOpen(slot)) {
            var keys = new KeyPresenceCounter();
            int database = session.database();
            for (var request : transaction.queue()) {
                var queued = table.lookup(request);
                if (queued == null || queued.is(Flag.PUBSUB)) continue;
                if (queued.name().equals("SELECT")) database = parseDatabase(request, 1, database);
                if (crossesDatabases(queued, request, database))
                    return toError(Redirect.TRY_AGAIN, tls);
                keys.add(keyspaces.get(database), queued, request);
            }
            boolean asking = session.isAsking();
            return toError(
                    member.routeOpen(
                            slot,
                            access,
                            session.isReadOnly(),
                            keys.toOpenSlotRequest(asking, exec)),
                    tls);
        }
        return toError(member.route(slot, access, session.isReadOnly()), tls);
    }

    /// Returns whether a request writes to another database. It must wait while its slot is open,
    /// because the key in that database may be on the other node.
    private boolean crossesDatabases(Command command, Arguments request, int database) {
        if (keyspaces.count() == 1) return false;
        if (command.name().equals("MOVE")) return true;
        if (!command.name().equals("COPY")) return false;
        for (int i = 3; i + 1 < request.count(); i++) {
            if (request.equalsIgnoreCase(i, "DB")
                    && parseDatabase(request, i + 1, database) != database) return true;
        }
        return false;
    }

    private int parseDatabase(Arguments request, int index, int fallback) {
        long number = IntegerArguments.parseOr(request, index, -1);
        return number >= 0 && number < keyspaces.count() ? (int) number : fallback;
    }

    /// Returns the error for keys in different slots. Redis checks the first key first, so an
    /// unassigned slot there takes precedence over CROSSSLOT.
    ///
    /// @param previousSlot the slot of the earlier requests in the transaction, if they have keys
    private Redirect crossSlotRedirect(int previousSlot, Command command, Arguments request) {
        var firstSlot = new int[] {previousSlot};
        command.forEachKey(
                request,
                index -> {
                    if (firstSlot[0] == NO_SLOT) firstSlot[0] = mergeSlot(NO_SLOT, request, index);
                });
        return member.ownerOf(firstSlot[0]) == null ? Redirect.DOWN_UNBOUND : Redirect.CROSS_SLOT;
    }

    /// Returns the slot of the request's keys combined with `previousSlot`, the slot of earlier
    /// requests.
    private static int slotOf(Command command, Arguments request, int previousSlot) {
        int keyIndex = command.singleKeyIndex();
        if (keyIndex == 0) return previousSlot;
        if (keyIndex > 0) return mergeSlot(previousSlot, request, keyIndex);
        var slots = new int[] {previousSlot};
        command.forEachKey(request, index -> slots[0] = mergeSlot(slots[0], request, index));
        return slots[0];
    }

    private static int mergeSlot(int previousSlot, Arguments request, int index) {
        int slot = HashSlot.of(request.buffer(), request.offset(index), request.length(index));
        return previousSlot == NO_SLOT || previousSlot == slot ? slot : MULTIPLE_SLOTS;
    }

    private static Access accessOf(Command command) {
        if (command.is(Flag.PUBSUB)) return Access.PUBSUB_SHARD;
        return command.isWrite() ? Access.WRITE : Access.READ;
    }

    private static @Nullable String toError(Redirect redirect, boolean tls) {
        return redirect instanceof Redirect.Serve ? null : redirect.error(tls);
    }
}
