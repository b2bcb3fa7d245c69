package hearsay.node.storage;

import static java.nio.charset.StandardCharsets.US_ASCII;

import hearsay.node.config.Settings;
import hearsay.node.persistence.CommandWriter;
import hearsay.node.resp.Arguments;
import hearsay.node.server.Dataset;
import hearsay.node.server.Propagation;
import hearsay.node.server.Propagation.PropagationTarget;
import hearsay.node.server.TurnClock;
import hearsay.node.storage.AofFiles.ManifestUpdate;
import java.io.IOException;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/// The append-only file (AOF): a log of all write commands in the order in which they took effect.
///
/// This class determines the content; [AofFiles] manages the files and [AofWriter] writes and syncs
/// them.
///
/// Source: Redis documentation of persistence, "Append-only file".
public final class AppendOnlyFile implements Propagation.Sink {

    private enum State {
        OFF,
        ON,

        /// Enabled at runtime, but not valid until its base is complete.
        AWAITING_BASE
    }

    private final AofFiles files;
    private final AofWriter writer;
    private final BackgroundDiskTasks background;
    private final SnapshotFile.Factory factory;
    private final Propagation propagation;
    private final Dataset dataset;
    private final TurnClock clock;
    private final Settings settings;
    private final Runnable onAppended;
    private final CommandWriter commands;
    private State state = State.OFF;

    /// Number of times the AOF was enabled at runtime. A rewrite started under an earlier count
    /// lacks the changes made while the AOF was off.
    private long enableCount;

    /// Total size of the files before the current one.
    private long previousFilesSize;

    private long sizeAfterRewrite;
    private long lastTimestampSecond;

    /// @param factory creates the base files
    /// @param onAppended called after each appended command
    AppendOnlyFile(
            AofFiles files,
            AofWriter writer,
            BackgroundDiskTasks background,
            SnapshotFile.Factory factory,
            Propagation propagation,
            Dataset dataset,
            TurnClock clock,
            Settings settings,
            Runnable onAppended) {
        this.files = files;
        this.writer = writer;
        this.background = background;
        this.factory = factory;
        this.propagation = propagation;
        this.dataset = dataset;
        this.clock = clock;
        this.settings = settings;
        this.onAppended = onAppended;
        commands = new CommandWriter(writer::append);
    }

    public boolean isOn() {
        return state != State.OFF;
    }

    /// Returns whether the AOF is valid and changes are being appended to it.
    boolean isComplete() {
        return state == State.ON;
    }

    boolean isAwaitingBase() {
        return state == State.AWAITING_BASE;
    }

    AofWriter writer() {
        return writer;
    }

    /// DEBUG AOF-FLUSH-SLEEP: delays each write.
    public void setWriteDelay(long micros) {
        writer.setWriteDelay(micros);
    }

    long currentSize() {
        return previousFilesSize + writer.size();
    }

    long sizeAfterRewrite() {
        return sizeAfterRewrite;
    }

    /// Returns whether the data appended up to `position` would survive a power failure.
    boolean isDurable(long position) {
        return state == State.ON && writer.isSynced(position);
    }

    // ---- Files. ----

    /// Locates the existing files.
    void find() throws IOException {
        files.find();
    }

    /// Returns the files to load, in order.
    List<IncrementalLoad.Source> sources() throws IOException {
        return files.sources();
    }

    /// Starts appending changes after the data that was just loaded.
    void begin() throws IOException {
        files.createDirectory();
        if (files.isEmpty()) {
            var base = files.nextBase();
            factory.begin(files.path(base), true).writeSynchronously();
            files.setInitialBase(base);
        }
        files.prepareHistoryCleanup().apply();
        state = State.ON;
        writer.setValid(true);
        if (files.hasIncrement()) {
            var file = files.openLast();
            writer.switchTo(file, file.size());
        } else {
            openNext(ManifestUpdate.AT_START);
        }
        previousFilesSize = files.size() - writer.size();
        // Everything appended since the last rewrite counts as growth, across restarts.
        sizeAfterRewrite = files.baseSize();
        propagation.add(this);
    }

    private void openNext(ManifestUpdate update) throws IOException {
        var file = files.openNext(update);
        previousFilesSize += writer.size();
        writer.switchTo(file, 0);
        commands.resetSelectedDatabase();
    }

    // ---- Enabling and disabling at runtime. ----

    /// Enables the AOF, which starts from a new base of the current dataset.
    void enable() {
        state = State.AWAITING_BASE;
        writer.setValid(false);
        enableCount++;
        propagation.add(this);
    }

    void disable() {
        propagation.remove(this);
        boolean wasComplete = isComplete();
        // Set first, so that waiting clients learn that the AOF is off instead of that it is
        // synced.
        state = State.OFF;
        if (wasComplete) writer.finish();
        writer.close();
        files.deleteTempIncrement();
    }

    /// Writes and syncs all remaining data.
    void finish() {
        if (state != State.OFF) writer.finish();
    }

    // ---- Rewrites. ----

    /// @param firstIncrement the sequence number of the first incremental file after the new base
    /// @param generation see [#enableCount]
    record Rewrite(AofManifest.Entry base, String path, long firstIncrement, long generation) {}

    /// Does most of the disk work in the background that [#beginRewrite] would otherwise block on.
    void prepareRewrite(Consumer<@Nullable IOException> callback) {
        writer.syncAhead(callback);
    }

    /// Starts a rewrite, directing subsequent changes to a new incremental file.
    ///
    /// @return the base that will precede that file
    Rewrite beginRewrite() throws IOException {
        files.createDirectory();
        // Changes appended before the AOF becomes valid are included in its base.
        if (state == State.AWAITING_BASE) writer.onFirstBaseStarted();
        // Sync first, or a power failure could lose the end of this file while keeping the next
        // one.
        writer.finish();
        if (writer.unwrittenBytes() > 0) throw new IOException(writer.failure());
        if (state == State.ON && !writer.isSynced(writer.appendedBytes())) {
            throw new IOException("the current file cannot be synced");
        }
        long firstIncrement = files.nextIncrement();
        switch (state) {
            case ON -> openNext(ManifestUpdate.AT_REWRITE);
            case AWAITING_BASE -> openNext(ManifestUpdate.LATER);
            case OFF -> {}
        }
        var base = files.nextBase();
        return new Rewrite(base, files.path(base), firstIncrement, enableCount);
    }

    /// Adds a completed base to the manifest, which makes it take effect.
    void installBase(Rewrite rewrite, long baseSize, Consumer<@Nullable IOException> callback) {
        applyChange(
                files.prepareBaseSwap(rewrite.base(), rewrite.firstIncrement()),
                failure -> {
                    if (failure == null) onBaseInstalled(rewrite, baseSize);
                    callback.accept(failure);
                });
    }

    /// Cleans up after a failed rewrite. Without a first base, its incremental file is useless.
    void onRewriteFailed() {
        if (state == State.AWAITING_BASE) files.deleteTempIncrement();
    }

    private void onBaseInstalled(Rewrite rewrite, long baseSize) {
        previousFilesSize = baseSize;
        sizeAfterRewrite = currentSize();
        if (state != State.AWAITING_BASE || rewrite.generation() != enableCount) return;
        state = State.ON;
        writer.onFirstBaseInstalled();
    }

    /// Deletes the files that a rewrite has replaced.
    void deleteHistory(Consumer<@Nullable IOException> callback) {
        applyChange(files.prepareHistoryCleanup(), callback);
    }

    /// Deletes the replaced files, synchronously if the disk is fast.
    void deleteHistoryPromptly(Consumer<@Nullable IOException> callback) {
        var change = files.prepareHistoryCleanup();
        background.submitUrgent(
                change.steps(), failure -> completeChange(change, failure, callback));
    }

    private void applyChange(AofFiles.Change change, Consumer<@Nullable IOException> callback) {
        background.submitBlocking(
                change.steps(), failure -> completeChange(change, failure, callback));
    }

    private static void completeChange(
            AofFiles.Change change,
            @Nullable IOException failure,
            Consumer<@Nullable IOException> callback) {
        if (failure == null) change.onSuccess().run();
        callback.accept(failure);
    }

    // ---- Appending. ----

    @Override
    public void append(int database, Arguments command) {
        if (settings.storage().timestamps()) writeTimestamp();
        commands.write(database, command);
        if (writer.hasFile())
            dataset.observer()
                    .onAppended(files.openPath(), writer.size() + writer.unwrittenBytes());
        onAppended.run();
    }

    @Override
    public PropagationTarget target() {
        return PropagationTarget.FILES;
    }

    private void writeTimestamp() {
        long second = clock.nowMillis() / 1000;
        if (second == lastTimestampSecond) return;
        lastTimestampSecond = second;
        var annotation = ("#TS:" + second + "\r\n").getBytes(US_ASCII);
        writer.append(annotation, 0, annotation.length);
    }

    /// Writes the changes of this event loop turn to disk. Call only if the AOF [is on][#isOn].
    void endTurn() {
        writer.endTurn();
    }
}
