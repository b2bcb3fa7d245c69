package hearsay.node.storage;

import hearsay.node.disk.Disk;
import hearsay.node.disk.ReadableFile;
import hearsay.node.link.SilentLink;
import hearsay.node.persistence.BytePace;
import hearsay.node.persistence.KeyThrottle;
import hearsay.node.persistence.LoadException;
import hearsay.node.persistence.LoadProgress;
import hearsay.node.persistence.LoadedData;
import hearsay.node.persistence.RdbException;
import hearsay.node.port.DeclaredData;
import hearsay.node.resp.ProtocolException;
import hearsay.node.resp.Requests;
import hearsay.node.script.Functions;
import hearsay.node.script.ScriptException;
import hearsay.node.server.Conditions.Condition;
import hearsay.node.server.Server;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/// Loads a server's data files incrementally, one chunk at a time.
///
/// A snapshot takes effect only after it has been read completely and its checksum verified.
/// Anything after it, or in a separate file, is commands, which are replayed in order.
final class IncrementalLoad {

    /// Data up to this size is loaded without serving clients, as in Redis, so they never see a
    /// LOADING error.
    private static final long MAX_SYNCHRONOUS_BYTES = 2L * 1024 * 1024;

    /// @param path the file path
    /// @param isLast true for the last file, which a power failure may have truncated mid-command
    /// @param kind the file type, for log messages
    record Source(String path, boolean isLast, Kind kind) {

        /// Creates a source for a snapshot file.
        Source(String path) {
            this(path, true, Kind.SNAPSHOT);
        }
    }

    enum Kind {
        SNAPSHOT,
        BASE,
        INCREMENT
    }

    /// The kind of data to load.
    enum Content {
        SNAPSHOT,
        /// A snapshot received from the master.
        MASTERS_SNAPSHOT,
        /// The files of an AOF.
        APPEND_ONLY
    }

    private final Server server;
    private final Functions functions;
    private final Disk disk;
    private final Content content;
    private final boolean isAppendOnly;
    private final boolean isSynchronous;
    private final @Nullable BackgroundDiskTasks background;
    private final ArrayDeque<Source> sources;
    private final CommandReplay commands;
    private final KeyThrottle throttle;
    private final DeclaredData declared;
    private final BytePace pace;
    private final long startMillis;
    private @Nullable Source source;
    private @Nullable ReadableFile file;
    private @Nullable FileChunkReader chunkReader;
    private @Nullable LoadedData data;
    private boolean isInSnapshot;
    private LoadedData.ExpiredKeyListener expiredKeyListener =
            LoadedData.ExpiredKeyListener.IGNORED;

    /// The chunk that was read ahead while the previous one was applied.
    private FileChunkReader.@Nullable Chunk prefetchedChunk;

    private @Nullable IOException failure;
    private boolean isReading;
    private long previousKeyCount;
    private long sourceStartMillis;
    private long totalBytes;
    private long loadedBytes;

    /// @param background used to read ahead, or null if the node does nothing else meanwhile
    IncrementalLoad(
            Server server,
            Functions functions,
            List<Source> sources,
            Content content,
            @Nullable BackgroundDiskTasks background)
            throws IOException {
        this.server = server;
        this.functions = functions;
        this.content = content;
        isAppendOnly = content == Content.APPEND_ONLY;
        this.sources = new ArrayDeque<>(sources);
        disk = server.environment().disk();
        startMillis = server.nowMillis();
        var session = server.sessions().createInternal(new SilentLink("file"), startMillis);
        // A lower limit may have been set after the file was written.
        long maxBulkLength = server.settings().network().protoMaxBulkLen();
        session.requests()
                .setMaxBulkLength(Math.max(Requests.DEFAULT_MAX_BULK_LENGTH, maxBulkLength));
        commands = new CommandReplay(server.runner(), session, server::clearTransaction);
        throttle = new KeyThrottle(startMillis);
        declared = server.environment().machine().declaredData();
        pace = new BytePace(declared.bytesPerSecond(DeclaredData.Work.LOAD), startMillis);
        for (var dataFile : sources) {
            long startNanos = server.observer().startTimer();
            try (var inputFile = disk.open(dataFile.path())) {
                totalBytes += inputFile.size();
            }
            if (isAppendOnly) server.observer().stopTimer("aof-fstat", startNanos);
        }
        isSynchronous = totalBytes <= MAX_SYNCHRONOUS_BYTES && keyLoadDelay() == 0;
        this.background = isSynchronous ? null : background;
    }

    /// Sets the listener for keys that are skipped because they have expired.
    void setExpiredKeyListener(LoadedData.ExpiredKeyListener listener) {
        expiredKeyListener = listener;
    }

    /// Returns whether the caller should load synchronously, calling [#loadNextChunk] until it
    /// returns false.
    boolean isSynchronous() {
        return isSynchronous && !isAheadOfPace();
    }

    private boolean isAheadOfPace() {
        return !pace.hasReached(timedBytes(), server.nowMillis());
    }

    /// Returns the size of the data read so far, as far as loading it takes simulated time.
    long timedBytes() {
        if (loadedBytes == 0) return 0;
        var keyspaces = data != null && isInSnapshot ? data.keyspaces() : server.keyspaces();
        return (data == null ? 0 : data.declaredBytes()) + declared.timed(keyspaces.memory());
    }

    /// Returns the size of the loaded part of a snapshot that is incomplete.
    long uninstalledBytes() {
        if (data == null || !isInSnapshot) return 0;
        return Math.min(data.declaredBytes(), pace.processedBytes()) + data.keyspaces().memory();
    }

    /// Returns the installed declared data whose time to load has yet to pass.
    long pendingDeclaredBytes() {
        return Math.max(0, declared.bytes() - pace.processedBytes());
    }

    long startMillis() {
        return startMillis;
    }

    LoadProgress progress() {
        long usedMemory = data == null ? 0 : data.usedMemory();
        return new LoadProgress(startMillis, totalBytes, loadedBytes, usedMemory);
    }

    /// Returns the content of the last snapshot read, or null.
    @Nullable LoadedData data() {
        return data;
    }

    /// Returns whether loading must wait, for the disk, for declared data, or because of
    /// `key-load-delay`.
    boolean mustWait() {
        return isAheadOfPace()
                || isReading
                || !throttle.canProceed(keyLoadDelay(), server.nowMillis());
    }

    private int keyLoadDelay() {
        return server.settings().replication().keyLoadDelay();
    }

    /// Loads the next chunk.
    ///
    /// @return true if there is more to load
    /// @throws LoadException with the file name and the error
    boolean loadNextChunk() {
        try {
            var from = chunkReader;
            if (from == null) return openNextSource();
            var chunk = nextChunk(from);
            if (chunk.isEof()) {
                chunk.throwIfFailed();
                finishSource();
                return !sources.isEmpty();
            }
            readAhead(from);
            apply(chunk);
            return true;
        } catch (IOException
                | RdbException
                | ProtocolException
                | ScriptException
                | LoadException cause) {
            throw new LoadException(
                    currentPath()
                            + ": "
                            + logPrefix(cause)
                            + printableMessage(cause)
                            + advice(cause));
        }
    }

    /// Returns the prefix that Redis logs before the reason, which people search their logs for.
    private static String logPrefix(Exception cause) {
        return cause instanceof ProtocolException
                ? "Bad file format reading the append only file: "
                : "";
    }

    /// Returns the error message with non-printable characters escaped, since it may quote bytes
    /// from the file.
    private static String printableMessage(Exception cause) {
        var text = new StringBuilder();
        var reason = cause instanceof RdbException error ? error.logMessage() : cause.getMessage();
        for (char c : String.valueOf(reason).toCharArray()) {
            if (c >= ' ' && c <= '~') text.append(c);
            else text.append("\\x").append(HexFormat.of().toHexDigits((byte) c));
        }
        return text.toString();
    }

    private boolean openNextSource() throws IOException {
        source = sources.poll();
        if (source == null) return false;
        var newFile = disk.open(source.path());
        file = newFile;
        sourceStartMillis = server.nowMillis();
        chunkReader =
                new FileChunkReader(
                        newFile,
                        server.settings().values(),
                        server.settings().storage().checksum(),
                        isAppendOnly);
        commands.begin(0);
        return true;
    }

    private FileChunkReader.Chunk nextChunk(FileChunkReader from) throws IOException {
        if (failure != null) throw failure;
        var chunk = prefetchedChunk;
        prefetchedChunk = null;
        return chunk == null ? from.read() : chunk;
    }

    private void readAhead(FileChunkReader from) {
        if (background == null) return;
        isReading = true;
        var read = new FileChunkReader.Chunk[1];
        background.submit(
                List.of(() -> read[0] = from.read()),
                error -> {
                    isReading = false;
                    failure = error;
                    prefetchedChunk = read[0];
                });
    }

    private String currentPath() {
        return source == null ? "?" : source.path();
    }

    private String advice(Exception cause) {
        if (cause instanceof IOException) return "";
        var versionAdvice = cause instanceof RdbException error ? error.advice() : "";
        if (content == Content.MASTERS_SNAPSHOT) return versionAdvice;
        var advice =
                isAppendOnly
                        ? ". Make a backup of it, then use redis-check-aof --fix"
                        : ". Repair it, or move it away to start without its data";
        if (!(cause instanceof RdbException)) return advice;
        return (versionAdvice.isEmpty() ? advice : versionAdvice)
                + ". Terminating server after rdb file reading failure";
    }

    private void apply(FileChunkReader.Chunk chunk) {
        loadedBytes += chunk.length();
        if (chunk.startsSnapshot()) {
            if (isAppendOnly) server.log().notice("Reading RDB base file on AOF loading...");
            data = newLoadedData();
            data.enableLogging(server.log(), server.nowMillis());
            previousKeyCount = 0;
            isInSnapshot = true;
        }
        var loadedData = data;
        if (isInSnapshot && loadedData != null) {
            chunk.applyTo(loadedData);
            throttle.recordKeys(loadedData.keyCount() - previousKeyCount, keyLoadDelay());
            previousKeyCount = loadedData.keyCount();
            if (!chunk.endsSnapshot()) return;
            isInSnapshot = false;
            install(loadedData);
            commands.begin(chunk.snapshotLength());
        }
        int from = chunk.commandsOffset();
        if (isAppendOnly && from < chunk.length()) {
            commands.feed(chunk.bytes(), from, chunk.length() - from);
        }
    }

    private LoadedData newLoadedData() {
        // Keep expired keys: in an AOF the following commands delete them, and on a replica the
        // master does.
        boolean isReplica =
                content == Content.MASTERS_SNAPSHOT || server.conditions().isSet(Condition.REPLICA);
        long expiredBefore = isAppendOnly || isReplica ? Long.MIN_VALUE : server.nowMillis();
        var emptyKeyspaces = server.keyspaces().emptyCopy();
        return new LoadedData(emptyKeyspaces, expiredBefore, expiredKeyListener, false, totalBytes);
    }

    private void install(LoadedData loadedData) {
        server.keyspaces().adopt(loadedData.keyspaces());
        declared.setBytes(loadedData.declaredBytes());
        functions.replaceAll(functions.compile(loadedData.libraries()));
        server.log().notice(loadedData.summary());
    }

    private void finishSource() throws IOException {
        if (file != null) file.close();
        file = null;
        chunkReader = null;
        if (isAppendOnly && !commands.isComplete()) {
            if (server.environment().machine().isSimulated()) commands.requireWellFormedTail();
            truncateIncompleteTail();
        }
        var read = source;
        if (read == null) return;
        server.dataset().observer().onFileLoaded(read.path(), commands.validLength());
        if (read.kind() == Kind.SNAPSHOT) return;
        var kind = read.kind() == Kind.BASE ? "base file " : "incr file ";
        logLoadTime(kind + fileName(read), sourceStartMillis);
    }

    private static String fileName(Source source) {
        return source.path().substring(source.path().lastIndexOf('/') + 1);
    }

    /// Logs the load time.
    ///
    /// @param origin the source that was loaded
    void logLoadTime(String origin, long sinceMillis) {
        double seconds = (server.now() - sinceMillis) / 1000.0;
        server.log()
                .notice(
                        String.format(
                                Locale.ROOT, "DB loaded from %s: %.3f seconds", origin, seconds));
    }

    /// Handles an incomplete tail, left by a power failure during a write.
    private void truncateIncompleteTail() throws IOException {
        var truncatedSource = source;
        if (truncatedSource == null) return;
        if (!truncatedSource.isLast() || !server.settings().storage().loadsTruncated()) {
            throw new LoadException(
                    "Unexpected end of file reading the append only file"
                            + (truncatedSource.isLast()
                                    ? ". You can set aof-load-truncated to yes to load it without"
                                            + " its last command"
                                    : ""));
        }
        commands.discardIncomplete();
        server.log()
                .warning(
                        "!!! Warning: short read while loading the AOF file "
                                + currentPath()
                                + "!!!");
        server.log()
                .warning(
                        "!!! Truncating the AOF "
                                + currentPath()
                                + " at offset "
                                + commands.validLength()
                                + " !!!");
        try (var aofFile = disk.openForAppend(truncatedSource.path())) {
            aofFile.truncate(commands.validLength());
            aofFile.sync();
        }
        server.log()
                .warning(
                        "AOF "
                                + currentPath()
                                + " loaded anyway because aof-load-truncated is enabled");
    }

    /// Closes the open file, if any.
    void close() {
        try {
            if (file != null) file.close();
        } catch (IOException error) {
            server.log().warning("Could not close " + currentPath() + ": " + error.getMessage());
        }
    }
}
