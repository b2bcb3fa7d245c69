package hearsay.node.storage;

import hearsay.node.config.ConfigError;
import hearsay.node.disk.Disk;
import hearsay.node.info.InfoText;
import hearsay.node.persistence.LoadProgress;
import hearsay.node.persistence.SnapshotHead;
import hearsay.node.persistence.Unloadable;
import hearsay.node.replication.Replication;
import hearsay.node.script.Functions;
import hearsay.node.server.Conditions.Condition;
import hearsay.node.server.Server;
import hearsay.node.server.Session;
import hearsay.node.server.Shutdown;
import hearsay.node.server.TurnPart;
import java.io.IOException;
import java.util.List;
import java.util.Set;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/// What a node keeps on disk: it is loaded when the node starts, and written while it serves.
///
/// One file with all data is written at a time, as Redis has one child process at a time.
public final class Storage implements TurnPart.Gathering {

    private static final String SCHEDULED =
            "An AOF background was scheduled to start when possible.";

    private final Server server;
    private final Functions functions;
    private final Replication replication;
    private final Background background;
    private final DiskErrors errors;
    private final Snapshots snapshots;
    private final AppendOnlyFile appendOnly;
    private final Rewriting rewriting;
    private final DataLoader loader;
    private final FileWaits waits;
    private final FilesOfReplication filesOfReplication;
    private Runnable whenLoaded = () -> {};
    private Consumer<String> end = reason -> {};
    private boolean hasFailed;
    private int files;

    public Storage(Server server, Functions functions, Replication replication) {
        this.server = server;
        this.functions = functions;
        this.replication = replication;
        var environment = server.environment();
        var settings = server.settings();
        var clock = server.clock();
        var conditions = server.conditions();
        background = new Background(environment.disk());
        errors = new DiskErrors(settings, conditions, server.log(), clock, this::giveUp);
        snapshots =
                new Snapshots(
                        environment, clock, settings, server.changes(), errors, this::snapshotFile);
        var writer =
                new AofWriter(
                        environment,
                        clock,
                        settings,
                        server.observation(),
                        server.statistics(),
                        server.eviction().heapBound(),
                        background,
                        errors,
                        new FileOwner());
        appendOnly =
                new AppendOnlyFile(
                        new AofFiles(environment, settings, server.observation()),
                        writer,
                        background,
                        this::snapshotFile,
                        server.propagation(),
                        clock,
                        settings);
        rewriting =
                new Rewriting(
                        appendOnly,
                        environment,
                        clock,
                        settings,
                        conditions,
                        this::snapshotFile,
                        this::isWriting);
        loader = new DataLoader(server, functions, replication, appendOnly, background);
        waits = new FileWaits(server.waiting(), appendOnly, replication.replicas());
        filesOfReplication =
                new FilesOfReplication(
                        environment,
                        settings,
                        conditions,
                        background,
                        loader,
                        snapshots,
                        this::temporaryFor,
                        this::isWriting);
        replication.files(filesOfReplication);
        settings.whenChanged(List.of("appendonly"), changed -> switchAppendOnly());
        settings.whenChanged(
                List.of("save", "stop-writes-on-bgsave-error"),
                changed -> errors.adjustConditions());
        replication.whenReplacing(this::dataGoes, this::dataReplaced);
        settings.whenChanged(List.of("aof-disable-auto-gc"), changed -> rewriting.tidy());
        server.memory().countForFile(appendOnly.writer()::memory);
        server.debugHooks().on("LOADAOF", words -> loader.reloadAppendOnly());
    }

    /// CONFIG RESETSTAT.
    public void resetStatistics() {
        snapshots.resetStatistics();
        rewriting.resetStatistics();
        appendOnly.writer().resetStatistics();
    }

    public Snapshots snapshots() {
        return snapshots;
    }

    public AppendOnlyFile appendOnly() {
        return appendOnly;
    }

    public Rewriting rewriting() {
        return rewriting;
    }

    public FileWaits waits() {
        return waits;
    }

    /// Where it goes on when the disk has done something: on the node's own thread.
    public void completeOn(Executor newLoop) {
        background.completeOn(newLoop);
    }

    // ---- The start. ----

    /// Begins to load what is on disk.
    ///
    /// @param then called when all is there: at once, if there is nothing
    /// @param giveUp ends the node, saying why
    public void begin(Runnable then, Consumer<String> giveUp) {
        whenLoaded = then;
        end = giveUp;
        try {
            if (!loader.begin()) loaded();
            while (!hasFailed && isLoadedAtOnce()) load();
        } catch (IOException | Unloadable failed) {
            cannotLoad(failed);
        }
    }

    /// Also once it has failed: clients hear that it is loading until the process has ended, and
    /// what is on disk stays as it is.
    public boolean isLoading() {
        return loader.loading() != null || hasFailed || replication.isLoading();
    }

    /// How far it is, null if nothing is being loaded.
    private @Nullable LoadProgress loadProgress() {
        var from = loader.loading() != null ? loader.loading() : filesOfReplication.loading();
        return from != null ? from.progress() : replication.loadProgress();
    }

    private boolean isLoadedAtOnce() {
        var from = loader.loading();
        return from != null && from.isAtOnce();
    }

    private void load() {
        try {
            if (!loader.advance()) loaded();
        } catch (Unloadable failed) {
            cannotLoad(failed);
        }
    }

    private void cannotLoad(Exception failed) {
        fail("Fatal error loading the DB: " + failed.getMessage() + ". Exiting.");
    }

    private void loaded() {
        try {
            if (server.settings().storage().appendOnly()) appendOnly.begin();
        } catch (IOException failed) {
            fail(
                    "Can't open or create the append-only file in "
                            + server.settings().storage().appendFolder()
                            + ": "
                            + failed.getMessage()
                            + ". Exiting.");
            return;
        }
        whenLoaded.run();
    }

    // ---- Work in slices. ----

    /// Whether [#advance] has something to do.
    public boolean hasWork() {
        if (hasFailed) return false;
        var from = loader.loading();
        if (from != null) return !from.isHeldUp();
        return filesOfReplication.hasWork()
                || snapshots.underWay().hasWork()
                || rewriting.underWay().hasWork();
    }

    /// Loads or writes a piece.
    public void advance() {
        if (hasFailed) return;
        if (loader.loading() != null) {
            load();
            return;
        }
        filesOfReplication.advance();
        snapshots.underWay().advance();
        rewriting.underWay().advance();
    }

    /// Whether a file with all data is being written, or a snapshot is on its way to replicas:
    /// there can be only one.
    public boolean isWriting() {
        return snapshots.isUnderWay() || rewriting.isUnderWay() || server.keyspaces().hasSnapshot();
    }

    /// Whether a snapshot of all data is being saved, or sent to replicas: in Redis both are one
    /// kind of child process.
    public boolean isSaving() {
        return snapshots.isUnderWay() || replication.replicas().isSyncing();
    }

    /// For how many seconds it is, -1 if there is none.
    private long savesSeconds() {
        return Math.max(snapshots.underWay().takesSeconds(), replication.replicas().syncSeconds());
    }

    /// What must be written now cannot wait for what is being written in the background.
    private void makeWay() {
        snapshots.cancel();
        rewriting.cancel();
        replication.replicas().giveUpSnapshot();
    }

    /// The path of a file beside this one, on its way to become it. The former one may still be on
    /// its way, too.
    private String temporaryFor(String path) {
        var name = "temp-" + server.runId().substring(0, 8) + "-" + ++files + ".rdb";
        return Disk.folderOf(path) + "/" + name;
    }

    private SnapshotFile snapshotFile(String path, boolean isAofBase) throws IOException {
        // Redis stands still for its fork here.
        long began = server.observation().began();
        boolean isBinary = !isAofBase || server.settings().storage().isBaseBinary();
        var head =
                new SnapshotHead(
                        server.nowMillis(),
                        server.memory().used(),
                        isAofBase ? null : replication.moment(),
                        isAofBase);
        var file =
                new SnapshotFile(
                        server,
                        background,
                        temporaryFor(path),
                        path,
                        isAofBase,
                        isBinary ? head : null,
                        functions.codes());
        server.observation().ended("fork", began);
        return file;
    }

    @Override
    public boolean isTurnToGoOn() {
        return appendOnly.isOn() && !isLoading() && appendOnly.writer().waitsForOthers();
    }

    @Override
    public void endTurn() {
        if (appendOnly.isOn() && !isLoading()) appendOnly.endTurn();
    }

    @Override
    public boolean isAtRest() {
        return !isLoading() && !isWriting() && !hasWork() && !appendOnly.isOn();
    }

    @Override
    public void tick(long nowMillis) {
        if (isLoading()) return;
        if (!isWriting()) snapshots.tick(nowMillis);
        if (!isWriting()) rewriting.tick(nowMillis);
    }

    // ---- Changes of mind. ----

    private void switchAppendOnly() {
        boolean wanted = server.settings().storage().appendOnly();
        if (wanted == appendOnly.isOn() || isLoading()) return;
        if (!wanted) {
            rewriting.stop();
            appendOnly.switchOff();
            return;
        }
        appendOnly.switchOn();
        if (isInTransaction()) {
            server.log().notice("AOF was enabled during a transaction. " + SCHEDULED);
            rewriting.schedule();
            return;
        }
        if (rewriting.isWriting()) {
            server.log()
                    .notice(
                            "AOF was enabled but there is already an AOF rewriting in background."
                                    + " Stopping background AOF and starting a rewrite now.");
            rewriting.cancel();
        }
        if (isWriting()) {
            server.log()
                    .notice(
                            "AOF was enabled but there is already another background operation. "
                                    + SCHEDULED);
            rewriting.schedule();
        } else if (!rewriting.begin()) {
            appendOnly.switchOff();
            throw ConfigError.refused("Unable to turn on AOF. Check server logs.");
        }
    }

    /// What a transaction has changed is passed on at its end: a base of before would have it, and
    /// the file behind it too.
    private boolean isInTransaction() {
        var caller = server.serving().session();
        return caller != null && caller.transaction() != null;
    }

    /// A master's data is about to take the place of all that there is.
    private void dataGoes() {
        snapshots.cancel();
        rewriting.cancel();
        if (appendOnly.isOn()) appendOnly.switchOff();
    }

    /// All data is a master's: what was appended does not lead to it.
    private void dataReplaced() {
        if (!server.settings().storage().appendOnly()) return;
        appendOnly.switchOn();
        if (isWriting()) rewriting.schedule();
        else rewriting.begin();
    }

    // ---- By order of clients. ----

    /// SAVE: all clients wait until the data is in the node's own file.
    ///
    /// @return whether that went well
    public boolean saveByOrder() {
        snapshots.countOrder();
        return save();
    }

    /// The same for others than a client, which INFO does not count.
    public boolean save() {
        boolean interruptsRewrite = rewriting.isWriting();
        makeWay();
        boolean isSaved = snapshots.save();
        // There can be one snapshot at a time: that of the rewrite is taken again.
        if (interruptsRewrite) rewriting.schedule();
        return isSaved;
    }

    /// FLUSHALL: the snapshot must not bring back what is gone.
    public void flushed() {
        // It may be one of the commands that are being loaded.
        if (isLoading()) return;
        snapshots.cancel();
        if (server.settings().storage().savePoints().isEmpty()) return;
        if (isWriting()) snapshots.schedule();
        else save();
    }

    /// DEBUG RELOAD: loads the snapshot again.
    ///
    /// @param flush whether it takes the place of all that there is
    /// @param merge whether a key that is there already is replaced, rather than a fault
    /// @return false if it cannot be loaded; then nothing has changed
    public boolean reload(boolean flush, boolean merge) {
        return loader.reload(flush, merge);
    }

    // ---- Errors. ----

    /// What has changed cannot be kept: no client is told that it has.
    private void giveUp(String why) {
        for (var session : server.sessions().all()) {
            if (session.isReplica()) server.close(session, true);
            else server.sessions().cutOff(session);
        }
        fail(why);
    }

    private void fail(String why) {
        hasFailed = true;
        server.conditions().set(Condition.LOADING, true);
        end.accept(why);
    }

    /// Why this session may change nothing at the moment, or null.
    public @Nullable String refusal(Session session) {
        return errors.refusal(session);
    }

    /// Why nothing may be changed at the moment, or null.
    public @Nullable String refusal() {
        return errors.refusal();
    }

    // ---- The end. ----

    /// What is still to be written before the node ends: without its first base an append-only file
    /// has nothing of the data.
    ///
    /// @return false if it could not be
    public boolean finish(Set<Shutdown.Option> how) {
        replication.replicas().reportLag();
        if (isLoading()) return true;
        if (appendOnly.isBeginning() && rewriting.isUnderWay()) {
            boolean isForced = how.contains(Shutdown.Option.FORCE);
            server.log()
                    .warning(
                            "Writing initial AOF"
                                    + (isForced ? ". Exit anyway." : ", can't exit."));
            if (!isForced) return false;
        }
        if (snapshots.isUnderWay()) {
            server.log().warning("There is a child saving an .rdb. Killing it!");
        }
        makeWay();
        if (appendOnly.isOn()) server.log().notice("Calling fsync() on the AOF file.");
        appendOnly.finish();
        boolean due =
                !server.settings().storage().savePoints().isEmpty()
                        && !how.contains(Shutdown.Option.NOSAVE);
        if (!how.contains(Shutdown.Option.SAVE) && !due) return true;
        server.log().notice("Saving the final RDB snapshot before exiting.");
        return save();
    }

    /// INFO's section Persistence.
    public void describe(InfoText text) {
        boolean isAside = replication.isLoadingAside();
        text.line("loading", isLoading() && !isAside);
        text.line("async_loading", isAside);
        StorageInfo.copied(
                rewriting.isUnderWay() ? rewriting.underWay() : snapshots.underWay(), text);
        text.line("rdb_changes_since_last_save", server.changes().sinceSave());
        text.line("rdb_bgsave_in_progress", isSaving());
        StorageInfo.snapshots(snapshots, savesSeconds(), text);
        text.line("rdb_last_load_keys_expired", loader.expiredKeys());
        text.line("rdb_last_load_keys_loaded", loader.loadedKeys());
        StorageInfo.appendOnly(appendOnly, rewriting, text);
        var progress = loadProgress();
        if (progress != null) StorageInfo.loading(progress, server.nowMillis(), text);
    }

    /// This node, as its append-only file knows it.
    private final class FileOwner implements AofWriter.Owner {

        @Override
        public long streamOffset() {
            return replication.offset();
        }

        @Override
        public void synced(long offset) {
            replication.filed(offset);
        }

        @Override
        public boolean isWritingAll() {
            return isWriting();
        }

        @Override
        public void holdBack(boolean yes) {
            server.holdBack(yes);
        }

        @Override
        public void replace() {
            rewriting.schedule();
        }
    }
}
