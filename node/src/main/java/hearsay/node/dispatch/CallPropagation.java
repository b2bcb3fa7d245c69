package hearsay.node.dispatch;

import hearsay.node.resp.Arguments;
import hearsay.node.server.Propagation;
import hearsay.node.server.Propagation.PropagationTarget;
import java.util.ArrayList;
import org.jspecify.annotations.Nullable;

/// Controls how a [Call] is propagated to replicas and the AOF. By default the client's request is
/// propagated if it changed a key, and nothing otherwise.
///
/// A command overrides this when replaying the request would give a different result, as with a
/// relative time, a random member, or floating-point rounding.
public final class CallPropagation {

    private final Propagation propagation;
    private Arguments args = Arguments.of(new byte[0][]);
    private int database;
    private @Nullable Arguments replacement;
    private boolean isSuppressed;
    private PropagationTarget forcedTarget = PropagationTarget.NONE;

    CallPropagation(Propagation propagation) {
        this.propagation = propagation;
    }

    /// Resets the state for a new call, or for a call whose arguments were replaced.
    void begin(Arguments newArgs, int newDatabase) {
        if (args != newArgs) args = newArgs;
        database = newDatabase;
        if (replacement != null) replacement = null;
        isSuppressed = false;
        if (forcedTarget != PropagationTarget.NONE) forcedTarget = PropagationTarget.NONE;
    }

    /// Returns whether there are replicas or an AOF. If not, callers can skip preparing commands.
    public boolean isActive() {
        return propagation.isActive();
    }

    /// Propagates this command instead of the client's request.
    public void rewriteAs(byte[]... newArgs) {
        if (isActive()) replacement = Arguments.of(newArgs);
    }

    /// Propagates the client's request with every `keyword` at or after index `from` removed.
    ///
    /// @param keepIndex index of an argument to keep regardless of its content; 0 for none
    public void removeKeyword(String keyword, int from, int keepIndex) {
        if (!isActive()) return;
        var remainingArgs = new ArrayList<byte[]>();
        for (int i = 0; i < args.count(); i++) {
            if (i < from || i == keepIndex || !args.equalsIgnoreCase(i, keyword))
                remainingArgs.add(args.bytes(i));
        }
        replacement = Arguments.of(remainingArgs.toArray(new byte[0][]));
    }

    /// Propagates a deletion of the key in argument 1 instead of the client's request.
    ///
    /// @param lazy true for UNLINK, false for DEL, according to the applicable lazyfree setting
    public void rewriteAsDeletion(boolean lazy) {
        if (isActive())
            rewriteAs(lazy ? PropagationKeywords.UNLINK : PropagationKeywords.DEL, args.bytes(1));
    }

    /// Propagates an additional command before the request itself.
    public void alsoPropagate(byte[]... extraArgs) {
        if (isActive()) propagation.propagate(database, Arguments.of(extraArgs));
    }

    /// Suppresses propagation of the request.
    public void suppress() {
        isSuppressed = true;
    }

    /// Propagates the request even if it changed no key.
    public void force() {
        forcedTarget = PropagationTarget.ALL;
    }

    /// Propagates the request to replicas, but not the AOF, even if it changed no key.
    public void forceToReplicas() {
        forcedTarget = PropagationTarget.REPLICAS;
    }

    boolean isForced() {
        return forcedTarget == PropagationTarget.ALL;
    }

    /// Returns the destinations to propagate to.
    PropagationTarget target(boolean hasChanges) {
        return hasChanges && !isSuppressed ? PropagationTarget.ALL : forcedTarget;
    }

    /// Returns the command to propagate.
    Arguments args() {
        return replacement == null ? args : replacement;
    }
}
