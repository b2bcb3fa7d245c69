package hearsay.node.dispatch;

import hearsay.node.keyspace.Entry;
import hearsay.node.keyspace.HashValue;
import hearsay.node.keyspace.Keyspace;
import hearsay.node.keyspace.KeyspaceObserver.EventClass;
import hearsay.node.keyspace.ListValue;
import hearsay.node.keyspace.SetValue;
import hearsay.node.keyspace.SortedSetValue;
import hearsay.node.keyspace.StreamValue;
import hearsay.node.keyspace.StringValue;
import hearsay.node.keyspace.Value;
import hearsay.node.parts.NodeComponents;
import hearsay.node.resp.Arguments;
import hearsay.node.resp.Replies;
import hearsay.node.script.ScriptRun;
import hearsay.node.server.Server;
import hearsay.node.server.Session;
import hearsay.node.version.ServerVersion;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.BitSet;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/// One invocation of a command: its arguments, the state it may access, and its reply buffer.
/// Argument 0 is the command name.
///
/// Instances are reused for later commands, so handlers must not retain them.
public final class Call {

    /// Number of bytes allocated between checks for a full heap.
    private static final long HEAP_CHECK_INTERVAL_BYTES = 64 * 1024;

    /// Value of [#changeCount] meaning that each reported change counts as one.
    private static final long COUNT_REPORTED_CHANGES = -1;

    private static final byte[] REDACTED = "(redacted)".getBytes(StandardCharsets.US_ASCII);

    private final Server server;
    private final NodeComponents components;
    private final CommandTable table;
    private final ScriptRun.CommandGateway scriptCommands;
    private final VersionHints hints;
    private final CallPropagation propagation;
    private final SetOptions setOptions = new SetOptions(this::isSupportedKeyword);
    private Arguments args = Arguments.of(new byte[0][]);
    private Arguments originalArgs = args;
    private Session session;
    private Command command;
    private Keyspace db;
    private long startNanos;
    private @Nullable BitSet redactedIndexes;
    private long changeCount;

    /// Total bytes reported to [#reserveHeap].
    private long reservedBytes;

    private long nextHeapCheckBytes;

    /// @param session an initial value only; each command supplies its own
    Call(
            NodeComponents components,
            CommandTable table,
            ScriptRun.CommandGateway scriptCommands,
            VersionHints hints,
            Session session,
            Command command) {
        this.components = components;
        server = components.server();
        this.table = table;
        this.scriptCommands = scriptCommands;
        this.hints = hints;
        propagation = new CallPropagation(server.propagation());
        this.session = session;
        this.command = command;
        this.db = server.keyspaces().get(0);
    }

    public void begin(
            Session newSession, Command newCommand, Arguments newArgs, long newStartNanos) {
        startNanos = newStartNanos;
        // Consecutive requests usually have the same client and command. Comparing first is cheaper
        // than a redundant store, because each reference store incurs a GC write barrier.
        if (session != newSession) session = newSession;
        if (command != newCommand) command = newCommand;
        if (args != newArgs) args = newArgs;
        if (originalArgs != newArgs) originalArgs = newArgs;
        var newDb = server.keyspaces().get(newSession.database());
        if (db != newDb) db = newDb;
        propagation.begin(newArgs, db.index());
        redactedIndexes = null;
        changeCount = COUNT_REPORTED_CHANGES;
        reservedBytes = 0;
        nextHeapCheckBytes = HEAP_CHECK_INTERVAL_BYTES;
    }

    /// Overrides the number of changes that the command counts toward save points. Used by commands
    /// that count each modified element rather than each modified key.
    public void setChangeCount(long elementCount) {
        changeCount = elementCount;
    }

    /// Adjusts the change counter after the handler has finished.
    ///
    /// @param changesBefore the counter's value before the command
    public void applyChangeCount(long changesBefore) {
        if (changeCount != COUNT_REPORTED_CHANGES)
            server.changes().count(changesBefore + changeCount - server.changes().count());
    }

    /// Returns whether the command has changed data, once its handler has finished.
    ///
    /// @param changesBefore the change counter's value before the command
    public boolean hasChangedData(long changesBefore) {
        applyChangeCount(changesBefore);
        return server.changes().count() != changesBefore || propagation.isForced();
    }

    public Server server() {
        return server;
    }

    /// Returns the node's components other than its [server][#server].
    public NodeComponents components() {
        return components;
    }

    /// Returns the node's command table.
    public CommandTable table() {
        return table;
    }

    public Session session() {
        return session;
    }

    public Command command() {
        return command;
    }

    public Keyspace db() {
        return db;
    }

    /// Returns whether the command may block the client. It may not in a transaction, which is
    /// atomic, or if it comes from our master, where it has already blocked.
    public boolean mayBlock() {
        return session.transaction() == null && !session.isReplicated();
    }

    /// Returns whether the command was called by a script or function.
    public boolean isFromScript() {
        return !components.isSentinel() && components.scriptRunner().isScriptSession(session);
    }

    /// Signals that an existing value has gained data that blocked clients may be waiting for.
    public void signalReady(Entry entry) {
        server.awaitedKeys().onKeyAdded(db, entry.key(), entry.value());
    }

    /// Returns the interface through which a script started by this call runs commands.
    public ScriptRun.CommandGateway scriptCommands() {
        return scriptCommands;
    }

    public Replies reply() {
        return session.replies();
    }

    /// Returns the time of this call, in Unix milliseconds.
    public long nowMillis() {
        return server.nowMillis();
    }

    /// Returns the start of this call on the node's nanosecond clock.
    public long startNanos() {
        return startNanos;
    }

    /// Returns the node's random generator.
    public RandomGenerator random() {
        return server.environment().random();
    }

    // ---- Arguments. ----

    public Arguments args() {
        return args;
    }

    public int argCount() {
        return args.count();
    }

    public boolean is(int index, String keyword) {
        return args.equalsIgnoreCase(index, keyword);
    }

    /// Returns whether argument `index` is the given keyword, which is newer than Redis 7.2, and
    /// the emulated version supports it. The command's table row [declares][Command#keywordsSince]
    /// the versions.
    public boolean isSupportedKeyword(int index, String keyword) {
        if (!args.equalsIgnoreCase(index, keyword)) return false;
        var since = command.versionedKeywords().get(keyword);
        if (since == null)
            throw new IllegalStateException("no version is known for keyword " + keyword);
        return hints.checkSupported(command.displayName() + " " + keyword, since);
    }

    /// Returns the server version that the node emulates.
    public ServerVersion version() {
        return table.version();
    }

    public byte[] bytes(int index) {
        return args.bytes(index);
    }

    public String text(int index) {
        return args.text(index);
    }

    public int length(int index) {
        return args.length(index);
    }

    /// @throws CommandError if the argument is not a 64-bit integer
    public long integer(int index) {
        return IntegerArguments.parse(args, index);
    }

    /// @param error the error, including its code, if the argument is not an integer from `min` to
    ///   `max`
    public long integer(int index, long min, long max, String error) {
        long number = IntegerArguments.parseOr(args, index, Long.MIN_VALUE);
        if (number == Long.MIN_VALUE && !args.equalsIgnoreCase(index, "-9223372036854775808")) {
            throw new CommandError(error);
        }
        if (number < min || number > max) throw new CommandError(error);
        return number;
    }

    /// Returns the database selected by argument `index`.
    ///
    /// @throws CommandError if the argument is not an integer or is out of range
    public Keyspace database(int index) {
        long number = integer(index);
        if (number != (int) number) {
            throw new CommandError(
                    "ERR value is out of range, value must between -2147483648 and 2147483647");
        }
        if (number < 0 || number >= server.keyspaces().count()) {
            throw CommandError.databaseOutOfRange();
        }
        return server.keyspaces().get((int) number);
    }

    /// Redacts this argument in MONITOR and SLOWLOG.
    public void redact(int index) {
        if (redactedIndexes == null) redactedIndexes = new BitSet();
        redactedIndexes.set(index);
    }

    /// Returns the arguments that the client sent, with secrets redacted.
    public Arguments redactedArgs() {
        if (redactedIndexes == null) return originalArgs;
        var redactedArgs = new byte[originalArgs.count()][];
        for (int i = 0; i < redactedArgs.length; i++)
            redactedArgs[i] = redactedIndexes.get(i) ? REDACTED : originalArgs.bytes(i);
        return Arguments.of(redactedArgs);
    }

    /// Checks that the heap has room for `bytes` more of data derived from existing values, such as
    /// a copy, a union or a sorted list. Such data is not accounted for elsewhere until it is
    /// stored.
    ///
    /// @throws CommandError if there is no room; the command must not have changed anything yet
    public void reserveHeap(long bytes) {
        reservedBytes += bytes;
        if (reservedBytes < nextHeapCheckBytes) return;
        nextHeapCheckBytes = reservedBytes + HEAP_CHECK_INTERVAL_BYTES;
        if (session.mustObey() || server.eviction().hasRoomFor(reservedBytes)) return;
        throw CommandError.heapFull();
    }

    /// Checks that the heap has room for data that is accounted for as soon as it exists, such as
    /// watches and subscriptions.
    ///
    /// @throws CommandError if there is no room
    public void requireHeap(long bytes) {
        if (!server.eviction().hasRoomFor(bytes)) throw CommandError.heapFull();
    }

    // ---- Keys. ----

    /// Looks up the key in argument `index` for reading. Returns null if it is missing.
    public @Nullable Entry lookupRead(int index) {
        return db.lookupRead(args.buffer(), args.offset(index), args.length(index));
    }

    /// Looks up the key in argument `index` for writing. Returns null if it is missing.
    public @Nullable Entry lookupWrite(int index) {
        return db.lookupWrite(args.buffer(), args.offset(index), args.length(index));
    }

    /// Looks up the key in argument `index` for removal, even if it has expired. Returns null if it
    /// is missing.
    public @Nullable Entry lookupIncludingExpired(int index) {
        return db.lookupIncludingExpired(args.buffer(), args.offset(index), args.length(index));
    }

    /// Looks up the key in argument `index` for removal. Returns null if it is missing.
    public @Nullable Entry lookupForRemoval(int index) {
        return db.lookupForRemoval(args.buffer(), args.offset(index), args.length(index));
    }

    /// Looks up the key in argument `index` without touching it. Returns null if it is missing.
    public @Nullable Entry readNoTouch(int index) {
        return db.readNoTouch(args.buffer(), args.offset(index), args.length(index));
    }

    /// Looks up the key in argument `index` to inspect how it is stored. Returns null if it is
    /// missing.
    public @Nullable Entry inspect(int index) {
        return db.inspect(args.buffer(), args.offset(index), args.length(index));
    }

    /// Returns the entry's string, or null if the entry is null.
    ///
    /// @throws CommandError if the value has another type
    public static @Nullable StringValue asString(@Nullable Entry entry) {
        if (entry == null) return null;
        if (entry.value() instanceof StringValue string) return string;
        throw CommandError.wrongType();
    }

    /// Returns the entry's list, or null if the entry is null.
    ///
    /// @throws CommandError if the value has another type
    public static @Nullable ListValue asList(@Nullable Entry entry) {
        if (entry == null) return null;
        if (entry.value() instanceof ListValue value) return value;
        throw CommandError.wrongType();
    }

    /// Returns the entry's set, or null if the entry is null.
    ///
    /// @throws CommandError if the value has another type
    public static @Nullable SetValue set(@Nullable Entry entry) {
        if (entry == null) return null;
        if (entry.value() instanceof SetValue value) return value;
        throw CommandError.wrongType();
    }

    /// Returns the entry's hash, or null if the entry is null.
    ///
    /// @throws CommandError if the value has another type
    public static @Nullable HashValue asHash(@Nullable Entry entry) {
        if (entry == null) return null;
        if (entry.value() instanceof HashValue value) return value;
        throw CommandError.wrongType();
    }

    /// Returns the entry's sorted set, or null if the entry is null.
    ///
    /// @throws CommandError if the value has another type
    public static @Nullable SortedSetValue asSortedSet(@Nullable Entry entry) {
        if (entry == null) return null;
        if (entry.value() instanceof SortedSetValue value) return value;
        throw CommandError.wrongType();
    }

    /// Returns the entry's stream, or null if the entry is null.
    ///
    /// @throws CommandError if the value has another type
    public static @Nullable StreamValue asStream(@Nullable Entry entry) {
        if (entry == null) return null;
        if (entry.value() instanceof StreamValue value) return value;
        throw CommandError.wrongType();
    }

    /// Looks up the key in argument `index` in another database for writing. Returns null if it is
    /// missing.
    public @Nullable Entry lookupForWrite(Keyspace other, int index) {
        return other.lookupWrite(args.buffer(), args.offset(index), args.length(index));
    }

    /// Adds the key in argument `index` to another database, where it must not exist.
    public Entry addTo(Keyspace other, int index, Value value) {
        return other.add(args.buffer(), args.offset(index), args.length(index), value);
    }

    /// Returns whether two arguments have the same bytes.
    public boolean argsEqual(int index, int other) {
        int from = args.offset(index);
        int otherFrom = args.offset(other);
        return Arrays.equals(
                args.buffer(),
                from,
                from + args.length(index),
                args.buffer(),
                otherFrom,
                otherFrom + args.length(other));
    }

    /// Adds the key in argument `index`, which must not exist.
    public Entry add(int index, Value value) {
        return db.add(args.buffer(), args.offset(index), args.length(index), value);
    }

    /// Reports a change to a key; see [hearsay.node.keyspace.KeyspaceObserver].
    public void signalModified(Entry entry, EventClass eventClass, String event) {
        db.signalModified(entry, eventClass, event);
    }

    /// Reports a change that is propagated and counted but does not affect clients that watch the
    /// key.
    ///
    /// @param event the keyspace event, or `""` for none
    public void signalMetadataModified(Entry entry, EventClass eventClass, String event) {
        db.signalMetadataModified(entry);
        server.changes().count(1);
        if (!event.isEmpty()) db.notifyEvent(entry, eventClass, event);
    }

    /// Emits an additional keyspace event for a change.
    public void notifyEvent(Entry entry, EventClass eventClass, String event) {
        db.notifyEvent(entry, eventClass, event);
    }

    /// Deletes an entry obtained from [#lookupWrite] and reports the change.
    public void delete(Entry entry) {
        db.remove(entry);
        db.signalModified(entry, EventClass.GENERIC, "del");
    }

    public SetOptions setOptions() {
        return setOptions;
    }

    /// Returns the object that controls how this call is propagated to replicas and the AOF.
    public CallPropagation propagation() {
        return propagation;
    }

    /// Replaces the call's arguments. The new ones are executed and propagated.
    public void rewriteArgs(Arguments newArgs) {
        args = newArgs;
        propagation.begin(newArgs, db.index());
    }
}
