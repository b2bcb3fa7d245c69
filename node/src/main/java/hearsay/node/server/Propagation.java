package hearsay.node.server;

import hearsay.node.resp.Arguments;
import java.util.ArrayList;
import java.util.List;

/// Propagates commands to replicas and the AOF, in the order in which they took effect.
///
/// The effects of one command form a unit. A unit of several commands is wrapped in MULTI and EXEC,
/// so that no reader sees only part of it.
public final class Propagation {

    /// Database index for a command that belongs to no database and needs no preceding SELECT.
    public static final int NO_DATABASE = -1;

    /// The sinks that a command is propagated to. The ordinals match the constants that scripts
    /// use.
    public enum PropagationTarget {
        NONE,
        FILES,
        REPLICAS,
        ALL;

        /// Returns the intersection of the two targets.
        PropagationTarget intersect(PropagationTarget other) {
            if (this == other || other == ALL) return this;
            return this == ALL ? other : NONE;
        }
    }

    /// A consumer of propagated commands: the replication stream or the AOF.
    public interface Sink {
        void append(int database, Arguments command);

        /// [PropagationTarget#FILES] or [PropagationTarget#REPLICAS].
        default PropagationTarget target() {
            return PropagationTarget.REPLICAS;
        }
    }

    private record PendingCommand(int database, Arguments command, PropagationTarget target) {

        /// Bytes per instance, including its slot in the list.
        static final int OVERHEAD_BYTES = 32;
    }

    private static final Arguments MULTI = Arguments.of("MULTI");
    private static final Arguments EXEC = Arguments.of("EXEC");

    private final List<Sink> sinks = new ArrayList<>();
    private final List<PendingCommand> pending = new ArrayList<>();
    private long pendingMemory;
    private int unitDepth;
    private PropagationTarget targetMask = PropagationTarget.ALL;
    private boolean isSuppressed;

    public void add(Sink sink) {
        sinks.add(sink);
    }

    public void remove(Sink sink) {
        sinks.remove(sink);
    }

    /// Returns whether there is any sink. Without one, commands need not prepare anything to
    /// propagate.
    public boolean isActive() {
        return !sinks.isEmpty();
    }

    /// Suppresses propagation, for effects whose cause is propagated instead.
    public void setSuppressed(boolean suppressed) {
        isSuppressed = suppressed;
    }

    /// Restricts the target of subsequent requests, as a script may do. Side effects, such as the
    /// deletion of an expired key, still go to all sinks.
    public void restrictTo(PropagationTarget target) {
        if (targetMask != target) targetMask = target;
    }

    /// Returns whether a script keeps the current command from a sink; see [#restrictTo].
    public boolean isRestricted() {
        return targetMask != PropagationTarget.ALL;
    }

    /// Begins a unit. Units nest, and only the outermost one counts.
    public void begin() {
        unitDepth++;
    }

    /// Adds a command to the current unit. The arguments must remain valid until the unit ends.
    public void propagate(int database, Arguments command) {
        propagate(database, command, PropagationTarget.ALL);
    }

    /// Adds a command for the given target to the current unit.
    public void propagate(int database, Arguments command, PropagationTarget requested) {
        if (!hasSinkFor(requested)) return;
        add(database, command, requested);
        if (unitDepth == 0) flush(true);
    }

    /// Adds the request being served, whose bytes are still in the session's buffer.
    public void propagateRequest(int database, Arguments request, PropagationTarget requested) {
        var effectiveTarget = requested.intersect(targetMask);
        if (!hasSinkFor(effectiveTarget)) return;
        if (unitDepth == 1 && pending.isEmpty()) {
            append(database, request, effectiveTarget);
        } else {
            add(database, request.copy(), effectiveTarget);
        }
    }

    private void add(int database, Arguments command, PropagationTarget effectiveTarget) {
        pending.add(new PendingCommand(database, command, effectiveTarget));
        pendingMemory += command.memory() + PendingCommand.OVERHEAD_BYTES;
    }

    /// Returns the bytes buffered for the current unit, which can be large for a script.
    long memory() {
        return pendingMemory;
    }

    private boolean hasSinkFor(PropagationTarget effectiveTarget) {
        if (isSuppressed) return false;
        for (int i = 0; i < sinks.size(); i++) {
            if (effectiveTarget.intersect(sinks.get(i).target()) != PropagationTarget.NONE)
                return true;
        }
        return false;
    }

    /// Ends a unit. Ending the outermost unit propagates it.
    public void end() {
        end(true);
    }

    /// Ends a unit, optionally without wrapping it in a transaction. SCAN and RANDOMKEY delete the
    /// expired keys they encounter, and those deletions are independent of each other.
    public void end(boolean atomic) {
        if (--unitDepth == 0 && !pending.isEmpty()) flush(atomic);
    }

    /// Sends the pending commands to the sinks. SELECT goes inside the transaction, as in Redis
    /// 7.2.
    private void flush(boolean atomic) {
        boolean wrapInMulti = atomic && pending.size() > 1;
        if (wrapInMulti) append(NO_DATABASE, MULTI, PropagationTarget.ALL);
        for (var item : pending) append(item.database(), item.command(), item.target());
        if (wrapInMulti) append(NO_DATABASE, EXEC, PropagationTarget.ALL);
        pending.clear();
        pendingMemory = 0;
    }

    private void append(int database, Arguments command, PropagationTarget effectiveTarget) {
        for (int i = 0; i < sinks.size(); i++) {
            var sink = sinks.get(i);
            if (effectiveTarget.intersect(sink.target()) != PropagationTarget.NONE)
                sink.append(database, command);
        }
    }
}
