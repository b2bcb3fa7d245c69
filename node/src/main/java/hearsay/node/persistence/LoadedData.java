package hearsay.node.persistence;

import hearsay.gossip.migration.MigrationSpec;
import hearsay.node.keyspace.Entry;
import hearsay.node.keyspace.Keyspace;
import hearsay.node.keyspace.Keyspaces;
import hearsay.node.keyspace.Value;
import hearsay.node.port.DeclaredData;
import hearsay.node.port.Log;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Objects;

/// Collects the contents of a snapshot in a separate set of databases.
public final class LoadedData implements RdbSink {

    /// Typical size of a key and its value in a file, used to cap presizing. If entries are
    /// smaller, the table grows as it fills; a file with a false key count cannot exhaust memory.
    private static final int TYPICAL_ENTRY_BYTES = 16;

    private static final double BYTES_PER_MB = 1024 * 1024;

    /// Maximum number of skipped empty keys that are logged by name.
    private static final int MAX_EMPTY_KEYS_LOGGED = 10;

    /// Listener for keys that are skipped because they have expired.
    @FunctionalInterface
    public interface ExpiredKeyListener {

        ExpiredKeyListener IGNORED = (_, _, _) -> {};

        void onSkipped(LoadedData data, int database, byte[] key);
    }

    private final Keyspaces keyspaces;
    private final long expiryCutoffMillis;
    private final ExpiredKeyListener listener;
    private final boolean replaceExisting;
    private final long fileBytes;
    private final List<byte[]> libraries = new ArrayList<>();
    private int database;
    private long keyCount;
    private long expiredCount;
    private long emptyKeyCount;
    private int streamDatabase;
    private long usedMemory;
    private long declaredBytes;
    private Log log = (_, _) -> {};
    private long nowMillis;
    private String replicationId = "";
    private long replicationOffset = -1;
    private String openSlots = "";

    /// @param keyspaces the databases to load into
    /// @param expiryCutoffMillis keys that expired before this time are skipped
    /// @param listener notified of skipped keys
    /// @param replaceExisting true to replace an existing key, false to treat it as an error
    /// @param fileBytes the file size
    public LoadedData(
            Keyspaces keyspaces,
            long expiryCutoffMillis,
            ExpiredKeyListener listener,
            boolean replaceExisting,
            long fileBytes) {
        this.fileBytes = fileBytes;
        this.keyspaces = keyspaces;
        this.expiryCutoffMillis = expiryCutoffMillis;
        this.listener = listener;
        this.replaceExisting = replaceExisting;
    }

    /// Enables logging of the file's metadata.
    public void enableLogging(Log newLog, long now) {
        log = newLog;
        nowMillis = now;
    }

    /// Returns a log line with the key counts.
    public String summary() {
        return "Done loading RDB, keys loaded: "
                + keyCount
                + ", keys expired: "
                + expiredCount
                + (emptyKeyCount == 0 ? "." : ", empty keys skipped: " + emptyKeyCount + ".");
    }

    public Keyspaces keyspaces() {
        return keyspaces;
    }

    public List<byte[]> libraries() {
        return libraries;
    }

    public long keyCount() {
        return keyCount;
    }

    public long expiredCount() {
        return expiredCount;
    }

    /// Returns the ID of the replication stream that continues from this snapshot, or an empty
    /// string if it is not recorded.
    public String replicationId() {
        return replicationOffset < 0 ? "" : replicationId;
    }

    public long replicationOffset() {
        return replicationOffset;
    }

    /// Returns the memory usage of the server that wrote the file, or 0 if it is not recorded.
    public long usedMemory() {
        return usedMemory;
    }

    /// Returns the [declared data][DeclaredData] read so far, in bytes.
    public long declaredBytes() {
        return declaredBytes;
    }

    /// Returns the writer's migrating and importing slots, or "" if none are recorded.
    public String openSlots() {
        return openSlots;
    }

    public int streamDatabase() {
        return streamDatabase;
    }

    @Override
    public void onAux(String name, String value) {
        switch (name) {
            case "repl-id" -> {
                if (value.matches("[0-9a-f]{40}")) replicationId = value;
            }
            case "used-mem" -> {
                usedMemory = Math.max(0, parseNumber(value));
                log.notice(
                        String.format(
                                Locale.ROOT,
                                "RDB memory usage when created %.2f Mb",
                                usedMemory / BYTES_PER_MB));
            }
            case "redis-ver", "valkey-ver" ->
                    log.notice("Loading RDB produced by version " + value);
            case "ctime" -> {
                long age = Math.max(0, nowMillis / 1000 - parseNumber(value));
                log.notice("RDB age " + age + " seconds");
            }
            case "aof-base" -> {
                if (parseNumber(value) > 0) log.notice("RDB is base AOF");
            }
            case DeclaredData.AUX_FIELD -> declaredBytes += Math.max(0, parseNumber(value));
            case SlotImportRecord.AUX_NAME -> onSlotImport(SlotImportRecord.parse(value));
            case SnapshotHeader.OPEN_SLOTS_AUX_NAME -> openSlots = value;
            case "repl-offset" -> replicationOffset = parseNumber(value);
            case "repl-stream-db" -> streamDatabase = (int) Math.max(0, parseNumber(value));
            default -> {}
        }
    }

    private static long parseNumber(String value) {
        return value.matches("\\d{1,18}") ? Long.parseLong(value) : -1;
    }

    @Override
    public void onSelectDb(int db) {
        if (db >= keyspaces.count()) {
            throw new LoadException(
                    "it has keys in database %s, and this server has only %s databases"
                            .formatted(db, keyspaces.count()));
        }
        database = db;
    }

    @Override
    public void onResizeDb(long keyCount, long expires) {
        keyspaces.get(database).expand((int) Math.min(keyCount, fileBytes / TYPICAL_ENTRY_BYTES));
    }

    @Override
    public void value(byte[] key, Value value, KeyAttributes attributes) {
        value(key, value, value.memory(), attributes);
    }

    /// Adds a key whose value's memory usage has already been computed.
    public void value(byte[] key, Value value, long memory, KeyAttributes attributes) {
        if (attributes.expires() && attributes.expireAtMillis() < expiryCutoffMillis) {
            expiredCount++;
            listener.onSkipped(this, database, key);
            return;
        }
        var db = keyspaces.get(database);
        var entry = db.addIfAbsent(key, value, memory);
        if (entry == null) entry = replace(db, key, value);
        if (attributes.expires()) db.expireAt(entry, attributes.expireAtMillis());
        db.restoreAccessStats(entry, attributes.idleSeconds(), attributes.frequency());
        keyCount++;
    }

    private Entry replace(Keyspace db, byte[] key, Value value) {
        if (!replaceExisting) throw new LoadException("it has a duplicate key");
        db.remove(Objects.requireNonNull(db.find(key)));
        return db.add(key, 0, key.length, value);
    }

    @Override
    public void onEmptyKey(byte[] key, RdbType type) {
        if (emptyKeyCount++ >= MAX_EMPTY_KEYS_LOGGED) return;
        log.notice("rdbLoadObject skipping empty key: " + new String(key, StandardCharsets.UTF_8));
    }

    @Override
    public void onFunction(byte[] code) {
        libraries.add(code);
    }

    @Override
    public void onSlotImport(MigrationSpec spec) {
        // DEBUG RELOAD NOFLUSH merges into the live databases, whose imports belong to their jobs.
        if (!replaceExisting) keyspaces.importing().add(spec);
    }

    @Override
    public void onModuleAux(long moduleId) {
        throw new LoadException("it contains module data, which this server does not support");
    }
}
