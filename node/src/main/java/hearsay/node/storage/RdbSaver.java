package hearsay.node.storage;

import hearsay.node.config.SavePoint;
import hearsay.node.config.Settings;
import hearsay.node.port.Environment;
import hearsay.node.port.Log;
import hearsay.node.server.Dataset;
import hearsay.node.server.KeyspaceChangeDispatcher;
import hearsay.node.server.TurnClock;
import java.io.IOException;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/// Saves RDB snapshots to `dbfilename`: on SAVE and BGSAVE, and when a save point (`save`) is
/// reached.
public final class RdbSaver {

    /// Delay before a due snapshot is retried after a failure.
    private static final long RETRY_SECONDS = 5;

    private final Environment environment;
    private final Log log;
    private final TurnClock clock;
    private final Settings settings;
    private final KeyspaceChangeDispatcher changes;
    private final Dataset dataset;
    private final DiskErrors errors;
    private final SnapshotFile.Factory factory;
    private final BackgroundSnapshotWriter backgroundSave;
    private boolean isScheduled;
    private boolean lastSucceeded = true;
    private long lastSaveMillis;
    private long lastAttemptMillis;
    private long changesAtStart;
    private long declaredWritesAtStart;
    private long savedDeclaredWrites;
    private long saveCount;

    /// Callback for the snapshot in progress.
    private Consumer<Boolean> callback = _ -> {};

    RdbSaver(
            Environment environment,
            TurnClock clock,
            Settings settings,
            KeyspaceChangeDispatcher changes,
            Dataset dataset,
            DiskErrors errors,
            SnapshotFile.Factory factory) {
        this.environment = environment;
        this.clock = clock;
        this.settings = settings;
        this.changes = changes;
        this.dataset = dataset;
        this.errors = errors;
        this.factory = factory;
        log = environment.log();
        backgroundSave =
                new BackgroundSnapshotWriter(clock, factory, (_, failure) -> onFinished(failure));
        lastSaveMillis = clock.nowMillis();
    }

    /// Returns whether a background save is in progress.
    public boolean isInProgress() {
        return backgroundSave.isInProgress();
    }

    /// Returns whether the last save succeeded.
    public boolean lastSucceeded() {
        return lastSucceeded;
    }

    /// Returns when the last snapshot completed, as Unix time in milliseconds.
    public long lastSaveMillis() {
        return lastSaveMillis;
    }

    long saveCount() {
        return saveCount;
    }

    void resetStatistics() {
        saveCount = 0;
    }

    /// Returns the writer of the current or most recent background save.
    BackgroundSnapshotWriter backgroundSave() {
        return backgroundSave;
    }

    /// BGSAVE SCHEDULE: starts a save as soon as no other file is being written.
    public void schedule() {
        isScheduled = true;
    }

    /// Starts a background save. No other write may be in progress.
    public void begin() {
        begin(_ -> {});
    }

    /// @param onComplete receives true if the file was saved
    void begin(Consumer<Boolean> onComplete) {
        saveCount++;
        isScheduled = false;
        lastAttemptMillis = clock.nowMillis();
        changesAtStart = changes.count();
        declaredWritesAtStart = dataset.declaredWrites();
        callback = onComplete;
        backgroundSave.begin(settings.storage().snapshotPath(), false);
        log.notice("Background saving started by pid " + environment.machine().processId());
    }

    private void onFinished(@Nullable IOException failure) {
        if (failure == null) {
            onSaved();
            log.notice("Background saving terminated with success");
        } else {
            logSaveError(failure);
            log.warning("Background saving error");
            lastSucceeded = false;
            errors.setSnapshotFailed(true);
        }
        runCallback(failure == null);
    }

    private void runCallback(boolean succeeded) {
        var pendingCallback = callback;
        callback = _ -> {};
        pendingCallback.accept(succeeded);
    }

    /// Cancels the background save, if any.
    void cancel() {
        if (!isInProgress()) return;
        backgroundSave.cancel();
        runCallback(false);
    }

    /// Counts a save requested by a client, for INFO.
    void countClientSave() {
        saveCount++;
    }

    /// Saves synchronously, blocking all clients. No other write may be in progress.
    ///
    /// @return true on success
    boolean save() {
        changesAtStart = changes.count();
        declaredWritesAtStart = dataset.declaredWrites();
        SnapshotFile file = null;
        try {
            file = factory.begin(settings.storage().snapshotPath(), false);
            file.writeSynchronously();
            onSaved();
            return true;
        } catch (IOException e) {
            if (file != null) file.abort();
            logSaveError(e);
            return false;
        }
    }

    private void onSaved() {
        lastSucceeded = true;
        lastSaveMillis = clock.nowMillis();
        changes.markSaved(changesAtStart);
        savedDeclaredWrites = declaredWritesAtStart;
        log.notice("DB saved on disk");
        errors.setSnapshotFailed(false);
    }

    private void logSaveError(IOException e) {
        log.warning(
                "Failed saving the DB to "
                        + settings.storage().snapshotPath()
                        + ": "
                        + e.getMessage());
    }

    /// Starts a save if one is due. No other write may be in progress.
    void tick(long nowMillis) {
        boolean canRetry =
                lastSucceeded || secondsBetween(lastAttemptMillis, nowMillis) > RETRY_SECONDS;
        if (!canRetry) return;
        for (var point : settings.storage().savePoints()) {
            if (!isDue(point, nowMillis)) continue;
            log.notice(point.changes() + " changes in " + point.seconds() + " seconds. Saving...");
            begin();
            return;
        }
        if (isScheduled) begin();
    }

    /// Moves the last save into the past, for a simulation that starts amid the node's life.
    ///
    /// @param writeCount the writes since then, which count towards the save points
    public void backdate(long millis, long writeCount) {
        lastSaveMillis = clock.nowMillis() - millis;
        savedDeclaredWrites -= writeCount;
    }

    private boolean isDue(SavePoint point, long nowMillis) {
        long declaredWrites = dataset.declaredWrites() - savedDeclaredWrites;
        return changes.changesSinceSave() + declaredWrites >= point.changes()
                && secondsBetween(lastSaveMillis, nowMillis) > point.seconds();
    }

    /// Redis subtracts whole seconds of its clock, so `save 1 1` saves every two seconds.
    private static long secondsBetween(long fromMillis, long toMillis) {
        return toMillis / 1000 - fromMillis / 1000;
    }
}
