package hearsay.node.replication;

import hearsay.gossip.version.Difference;
import hearsay.node.resp.Arguments;
import hearsay.node.server.Propagation;
import hearsay.node.server.Server;
import hearsay.node.server.Session;
import java.util.function.BooleanSupplier;

/// Writes a master's own [stream][ReplicationStream]: its clients' changes and control commands.
/// The stream exists from when the first replica connects until there has been no replica for
/// `repl-backlog-ttl`.
///
/// A replica writes nothing: its stream is its master's, and its local changes are not part of it.
final class ReplicationFeed implements Propagation.Sink {

    private final Server server;
    private final Replicas replicas;
    private final ReplicationStream stream;
    private final BooleanSupplier isMaster;
    private final boolean ignoresImports;
    private boolean isListening;

    ReplicationFeed(Server server, Replicas replicas, BooleanSupplier isMaster) {
        this.server = server;
        this.replicas = replicas;
        this.isMaster = isMaster;
        stream = replicas.stream();
        // A real node keeps its data.
        ignoresImports =
                server.environment().machine().isSimulated()
                        && server.settings()
                                .server()
                                .version()
                                .has(Difference.IMPORT_CHANGES_REPLICAS_DATABASE);
    }

    /// Subscribes to or unsubscribes from propagation after a role change, or after the backlog was
    /// created or freed.
    void updateSubscription() {
        boolean shouldListen = isMaster.getAsBoolean() && stream.backlog() != null;
        if (shouldListen == isListening) return;
        isListening = shouldListen;
        if (shouldListen) {
            server.propagation().add(this);
        } else {
            server.propagation().remove(this);
        }
    }

    /// Appends a write command.
    @Override
    public void append(int database, Arguments command) {
        if (ignoresImports && !isImporting()) stream.appendIgnoringImports(database, command);
        else stream.append(database, command);
        recordWriteOffset();
    }

    private boolean isImporting() {
        var session = server.currentRequest().session();
        return session != null && session.kind() == Session.Kind.SLOT_IMPORT;
    }

    /// Appends a control command, which changes no data.
    void append(Arguments command) {
        stream.append(command);
        recordWriteOffset();
    }

    /// Advances the offset for a write that only the AOF gets. WAIT would otherwise count the first
    /// replica before it has loaded that write.
    ///
    /// Source: `replicationFeedSlaves` in replication.c of Redis 7.2.
    void countUnstreamedWrite() {
        if (isListening || !isMaster.getAsBoolean()) return;
        stream.advanceWithoutBacklog();
        recordWriteOffset();
    }

    /// Records the current session's last write offset, for WAIT.
    private void recordWriteOffset() {
        var session = server.currentRequest().session();
        if (session != null) session.writeOffset(stream.offset());
    }

    /// Creates the backlog when the first replica connects.
    void ensureBacklog() {
        if (stream.backlog() != null) return;
        if (isMaster.getAsBoolean()) {
            stream.createBacklog();
        } else {
            stream.ensureBacklog();
        }
        server.log()
                .notice(
                        "Replication backlog created, my new replication IDs are '%s' and '%s'"
                                .formatted(stream.history().id(), stream.history().secondId()));
        updateSubscription();
    }

    void everySecond() {
        long ttlSeconds = server.settings().replication().backlogTtlSeconds();
        if (ttlSeconds == 0 || replicas.millisWithoutReplicas() <= ttlSeconds * 1000) return;
        if (!isMaster.getAsBoolean() || stream.backlog() == null) return;
        stream.expireBacklog();
        updateSubscription();
        server.log()
                .notice(
                        "Replication backlog freed after %s seconds without connected replicas."
                                .formatted(ttlSeconds));
    }

    /// Returns the backlog's memory in bytes, excluding the excess retained for lagging replicas.
    long memory() {
        return backlogMemory() - bytesRetainedForReplicas();
    }

    /// Returns the memory beyond the configured backlog size that is retained for lagging replicas,
    /// in bytes.
    long bytesRetainedForReplicas() {
        return replicas.count() == 0 ? 0 : Math.max(0, backlogMemory() - configuredSize());
    }

    private long backlogMemory() {
        var backlog = stream.backlog();
        if (backlog == null) return 0;
        long declared = replicas.declaredWrites().total();
        if (declared == 0) return backlog.memory();
        return Math.max(
                Math.min(backlog.memory() + declared, configuredSize()),
                replicas.largestOutputBuffer());
    }

    /// Declared writes can fill a larger backlog than this node can store.
    private long configuredSize() {
        if (replicas.declaredWrites().total() == 0) return stream.backlogSize();
        return Math.max(stream.backlogSize(), server.settings().replication().backlogSize());
    }
}
