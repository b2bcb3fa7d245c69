package hearsay.node.replication;

import hearsay.node.config.Settings;
import hearsay.node.persistence.CommandWriter;
import hearsay.node.port.Environment;
import hearsay.node.port.Machine;
import hearsay.node.resp.Arguments;
import hearsay.node.server.Propagation;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/// This node's replication stream: its history, its offset, and its tail in a [Backlog].
///
/// A master writes each command byte for byte as the client sent it, with a SELECT whenever the
/// database changes. A replica copies its master's stream byte for byte, so that offsets mean the
/// same along a chain of replicas and after a promotion.
///
/// Without a backlog there are no replicas, nothing is written, and the offset counts only the
/// commands of the AOF. No replica knows the current ID then, and the next backlog starts a new
/// history.
public final class ReplicationStream {

    /// The consumer that forwards the stream to replicas.
    interface StreamForwarder {

        /// Called when bytes have been appended to the backlog.
        void onAppended();

        /// Returns the offset of the oldest byte that has yet to be forwarded.
        long oldestNeededOffset();
    }

    private final RandomGenerator random;
    private final Machine machine;
    private final Settings settings;
    private final StreamForwarder forwarder;
    private ReplicationHistory history;
    private @Nullable Backlog backlog;
    private long offsetWithoutBacklog;

    /// Whether this node's data matches an offset of the stream, so that it can request a partial
    /// resync.
    private boolean isResumable;

    /// The database that was selected in the stream when the link to the master ended.
    private int resumedDatabase;

    /// The database of the last call of [#appendIgnoringImports].
    private int ownDatabase = Propagation.NO_DATABASE;

    private final CommandWriter commands = new CommandWriter(this::append);

    ReplicationStream(Environment environment, Settings settings, StreamForwarder forwarder) {
        random = environment.random();
        machine = environment.machine();
        this.settings = settings;
        this.forwarder = forwarder;
        history = ReplicationHistory.generate(random);
    }

    public ReplicationHistory history() {
        return history;
    }

    public @Nullable Backlog backlog() {
        return backlog;
    }

    /// Returns the offset of the newest byte.
    public long offset() {
        return backlog == null ? offsetWithoutBacklog : backlog.masterOffset();
    }

    boolean isResumable() {
        return isResumable;
    }

    void setResumable(boolean resumable) {
        isResumable = resumable;
    }

    int resumedDatabase() {
        return resumedDatabase;
    }

    /// Records the selected database on leaving a master, for a later partial resync.
    void saveSelectedDatabase(int database) {
        resumedDatabase = database;
    }

    /// Returns the minimum number of bytes to retain: `repl-backlog-size`.
    int backlogSize() {
        long size = settings.replication().backlogSize();
        return (int) Math.clamp(size, Backlog.MIN_SIZE, 1 << 30);
    }

    /// Applies a changed `repl-backlog-size`.
    void resizeBacklog() {
        if (backlog != null && backlog.size() != backlogSize()) backlog.resize(backlogSize());
    }

    /// Returns the database currently selected in the stream.
    int selectedDatabase() {
        return commands.selectedDatabase();
    }

    /// Forces a SELECT before the next command, for a replica that may not know the current
    /// database.
    void resetSelectedDatabase() {
        commands.resetSelectedDatabase();
        ownDatabase = Propagation.NO_DATABASE;
    }

    /// Creates the backlog under a new history, for the first replica. Returns false if a backlog
    /// already exists.
    boolean createBacklog() {
        if (backlog != null) return false;
        history = ReplicationHistory.generate(random);
        ensureBacklog();
        return true;
    }

    /// Creates the backlog if there is none, keeping the current history.
    void ensureBacklog() {
        if (backlog == null)
            backlog =
                    new Backlog(backlogSize(), offsetWithoutBacklog, forwarder::oldestNeededOffset);
    }

    /// Frees the backlog after a long time without replicas. Later writes are not in the stream, so
    /// they belong to a new history.
    void expireBacklog() {
        offsetWithoutBacklog = offset();
        backlog = null;
        history = ReplicationHistory.generate(random);
    }

    /// Frees the backlog because the data no longer matches the stream, so that no replica can
    /// resume from it.
    void discardBacklog() {
        offsetWithoutBacklog = offset();
        backlog = null;
    }

    /// Switches to a new replication ID that no replica knows.
    void changeReplicationId() {
        history = ReplicationHistory.generate(random);
    }

    /// Adopts the master's ID and offset after a full sync.
    void adopt(String masterId, long offset) {
        history = ReplicationHistory.of(masterId);
        machine.dataObserver().onSynced(history.id(), offset);
        isResumable = true;
        offsetWithoutBacklog = offset;
        if (backlog == null) {
            ensureBacklog();
        } else {
            backlog.reset(offset);
        }
    }

    /// Continues under the ID that the master sent with +CONTINUE.
    ///
    /// @return whether the ID has changed
    boolean continueAs(String id) {
        var previous = history;
        history = history.continuedAs(id, offset());
        return history != previous;
    }

    /// Restores the stream position stored with the data on disk by an earlier run.
    ///
    /// @param keepFollowing true to keep following that stream; false to start our own history, to
    ///   which its replicas can switch with a partial resync
    void resume(String id, long offset, int database, boolean keepFollowing) {
        var previous = ReplicationHistory.of(id);
        machine.dataObserver().onResumed(previous.id(), offset);
        history = keepFollowing ? previous : previous.shift(offset, random);
        isResumable = keepFollowing;
        resumedDatabase = database;
        offsetWithoutBacklog = offset;
        if (backlog == null) ensureBacklog();
        else backlog.reset(offset);
    }

    /// Starts this node's own history on promotion to master.
    void shiftReplicationId() {
        isResumable = false;
        history = history.shift(offset(), random);
        machine.dataObserver().onStreamContinued(history.id(), history.secondId(), offset());
        resetSelectedDatabase();
    }

    void append(int database, Arguments command) {
        if (backlog != null) commands.write(database, command);
    }

    /// Appends a write as Valkey does, which overlooks the SELECTs of the imports that it relays.
    void appendIgnoringImports(int database, Arguments command) {
        if (database == ownDatabase || database == Propagation.NO_DATABASE) {
            append(command);
        } else {
            ownDatabase = database;
            append(database, command);
        }
    }

    /// Appends a command that belongs to no database.
    void append(Arguments command) {
        if (backlog != null) commands.write(command);
    }

    void advanceWithoutBacklog() {
        offsetWithoutBacklog++;
    }

    /// Appends raw stream bytes.
    void append(byte[] bytes, int from, int length) {
        if (backlog == null) return;
        backlog.append(bytes, from, length);
        forwarder.onAppended();
    }
}
