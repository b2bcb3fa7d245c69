package hearsay.node.dispatch;

import hearsay.node.keyspace.KeysInFlight;
import hearsay.node.resp.Arguments;
import hearsay.node.server.Blocked;
import hearsay.node.server.BlockedClients;
import hearsay.node.server.Conditions;
import hearsay.node.server.Conditions.Condition;
import hearsay.node.server.Session;

/// Delays requests that touch keys being moved by MIGRATE. Until the target replies, it is
/// undecided which node has such a key.
///
/// Redis blocks entirely during MIGRATE, so no client can observe this state. Nor can one in a
/// simulation, which blocks too. A real node keeps serving other requests and delays only those
/// that could observe it. EXEC waits for the keys of all queued commands. Commands that change all
/// keys wait until no key is in flight. Commands that only enumerate keys (KEYS, SCAN, DBSIZE) may
/// run.
public final class MigrationGate {

    private static final long ACCESSES_ALL_KEYS = Flag.ACCESSES_ALL_KEYS.bit();

    private final Conditions conditions;
    private final BlockedClients blockedClients;
    private final CommandTable table;
    private final KeysInFlight keysInFlight;

    MigrationGate(
            Conditions conditions,
            BlockedClients blockedClients,
            CommandTable table,
            KeysInFlight keysInFlight) {
        this.conditions = conditions;
        this.blockedClients = blockedClients;
        this.table = table;
        this.keysInFlight = keysInFlight;
    }

    /// Returns whether a request that passed the admission checks must wait.
    boolean mustWait(Session session, Command command, Arguments request) {
        if (!conditions.isSet(Condition.KEYS_IN_FLIGHT) || session.isReplica()) return false;
        var transaction = session.transaction();
        if (transaction != null && !command.is(Flag.RUNS_IN_MULTI)) return false;
        if (!command.isExec()) return touchesKeysInFlight(command, request);
        if (transaction == null || transaction.isAborted()) return false;
        if (transaction.anyHasFlag(ACCESSES_ALL_KEYS)) return true;
        for (var queued : transaction.queue()) {
            var queuedCommand = table.lookup(queued);
            if (queuedCommand != null && touchesKeysInFlight(queuedCommand, queued)) return true;
        }
        return false;
    }

    Blocked.OnKeysInFlight blockedState(Session session, Command command) {
        var transaction = command.isExec() ? session.transaction() : null;
        boolean needsAllKeys =
                transaction == null
                        ? !command.hasKeys()
                        : transaction.anyHasFlag(ACCESSES_ALL_KEYS);
        return new Blocked.OnKeysInFlight(needsAllKeys, session.deadlineMillis());
    }

    private boolean touchesKeysInFlight(Command command, Arguments request) {
        if (!command.hasKeys()) return command.is(Flag.ACCESSES_ALL_KEYS);
        // Do not starve clients that are waiting for all migrations to finish.
        if (command.is(Flag.MOVES_KEYS) && blockedClients.hasAllKeysWaiter()) return true;
        if (hasUnknownKeys(command, request)) return true;
        var anyInFlight = new boolean[1];
        command.forEachKey(request, index -> anyInFlight[0] |= isInFlight(request, index));
        return anyInFlight[0];
    }

    private boolean isInFlight(Arguments request, int index) {
        return keysInFlight.contains(
                request.buffer(), request.offset(index), request.length(index));
    }

    /// Returns whether the request may read keys that it does not name, as SORT does through
    /// patterns.
    private static boolean hasUnknownKeys(Command command, Arguments request) {
        for (var spec : command.keySpecs()) {
            if (spec.find() instanceof KeySpec.Find.Unknown && request.count() > 2) return true;
        }
        return false;
    }
}
