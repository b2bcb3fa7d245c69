package hearsay.node.storage;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import hearsay.node.config.Settings;
import hearsay.node.config.StorageSettings;
import hearsay.node.disk.AtomicFile;
import hearsay.node.disk.BackgroundIo.Step;
import hearsay.node.disk.Disk;
import hearsay.node.disk.OpenFile;
import hearsay.node.persistence.LoadException;
import hearsay.node.port.Environment;
import hearsay.node.port.Log;
import hearsay.node.server.CommandObserver;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Manages the files of a multi-part AOF and their manifest.
///
/// Source: aof.c of Redis 7.2.
final class AofFiles {

    private final Disk disk;
    private final Log log;
    private final Settings settings;
    private final CommandObserver observer;
    private AofManifest manifest = AofManifest.EMPTY;
    private String openPath = "";

    /// Highest sequence number given to an incremental file.
    private long lastIncrement;

    /// The incremental file that receives writes while the first base is being written. It is added
    /// to the manifest together with that base.
    private AofManifest.@Nullable Entry tempIncrement;

    AofFiles(Environment environment, Settings settings, CommandObserver observer) {
        disk = environment.disk();
        log = environment.log();
        this.settings = settings;
        this.observer = observer;
    }

    private StorageSettings settings() {
        return settings.storage();
    }

    String path(AofManifest.Entry entry) {
        return path(entry.name());
    }

    private String path(String name) {
        return settings().appendDirectory() + "/" + name;
    }

    private AtomicFile manifestFile() {
        return new AtomicFile(disk, path(settings().appendFileName() + ".manifest"));
    }

    private static byte[] serialize(AofManifest manifest) {
        return manifest.format().getBytes(ISO_8859_1);
    }

    void createDirectory() throws IOException {
        var directory = settings().appendDirectory();
        if (disk.exists(directory)) return;
        disk.createDirectory(directory);
        disk.syncDirectory(Disk.parentOf(directory));
    }

    /// Locates the existing files, including the single-file AOF of older Redis versions.
    void find() throws IOException {
        var manifestOnDisk = manifestFile();
        var name = settings().appendFileName();
        var legacyPath = settings.server().resolveInDir(name);
        if (disk.exists(manifestOnDisk.path())) {
            manifest = parse(manifestOnDisk.path());
            lastIncrement = manifest.lastIncrement();
        } else if (settings().appendOnly() && disk.exists(legacyPath)) {
            createDirectory();
            manifest = new AofManifest(new AofManifest.Entry(name, 1), List.of(), List.of());
            manifestOnDisk.replace(serialize(manifest));
        }
        // A power failure may have occurred before the old file was moved.
        var base = manifest.base();
        if (base == null || !base.name().equals(name)) return;
        if (disk.exists(path(name)) || !disk.exists(legacyPath)) return;
        disk.rename(legacyPath, path(name));
        disk.syncDirectory(settings().appendDirectory());
        log.notice(
                "Successfully migrated an old-style AOF file (%s) into the AOF directory (%s)."
                        .formatted(legacyPath, settings().appendDirectory()));
    }

    private AofManifest parse(String path) throws IOException {
        try {
            return AofManifest.parse(new String(disk.read(path), ISO_8859_1));
        } catch (AofManifest.MalformedException e) {
            throw new LoadException(path + ": " + e.getMessage());
        }
    }

    boolean isEmpty() {
        return manifest.isEmpty();
    }

    /// Returns the files to load, in order.
    List<IncrementalLoad.Source> sources() throws IOException {
        var entries = manifest.entries();
        var sources = new ArrayList<IncrementalLoad.Source>();
        for (var entry : entries) {
            if (!disk.exists(path(entry))) {
                throw new LoadException(
                        path(entry)
                                + ": Unable to obtain the AOF file "
                                + entry.name()
                                + " length, which the manifest names: No such file or directory");
            }
            var kind =
                    entry.equals(manifest.base())
                            ? IncrementalLoad.Kind.BASE
                            : IncrementalLoad.Kind.INCREMENT;
            sources.add(new IncrementalLoad.Source(path(entry), entry == entries.getLast(), kind));
        }
        return sources;
    }

    /// Returns the total size of the files to load, in bytes.
    long size() throws IOException {
        long bytes = 0;
        for (var entry : manifest.entries()) {
            long startNanos = observer.startTimer();
            try (var file = disk.open(path(entry))) {
                bytes += file.size();
            }
            observer.stopTimer("aof-fstat", startNanos);
        }
        return bytes;
    }

    /// Returns the size of the base file in bytes, or 0 if there is none.
    long baseSize() throws IOException {
        var base = manifest.base();
        if (base == null) return 0;
        try (var file = disk.open(path(base))) {
            return file.size();
        }
    }

    // ---- Adding files. ----

    /// Returns the base file that the next rewrite creates.
    AofManifest.Entry nextBase() {
        long number = manifest.base() == null ? 1 : manifest.base().number() + 1;
        var format = settings().useRdbPreamble() ? ".base.rdb" : ".base.aof";
        return new AofManifest.Entry(settings().appendFileName() + "." + number + format, number);
    }

    /// Records the initial base file. The manifest is written once there is also an incremental
    /// file.
    void setInitialBase(AofManifest.Entry base) {
        log.notice("Creating AOF base file " + base.name() + " on server start");
        manifest = new AofManifest(base, List.of(), List.of());
    }

    /// Returns the sequence number of the next incremental file.
    long nextIncrement() {
        return lastIncrement + 1;
    }

    /// Returns whether there is an incremental file to append to.
    boolean hasIncrement() {
        return !manifest.increments().isEmpty();
    }

    /// Returns the path of the incremental file that was opened last.
    String openPath() {
        return openPath;
    }

    /// Opens the last incremental file for appending.
    OpenFile openLast() throws IOException {
        var last = manifest.increments().getLast();
        log.notice("Opening AOF incr file " + last.name() + " on server start");
        openPath = path(last);
        return disk.openForAppend(openPath);
    }

    /// Creates the next incremental file.
    ///
    /// @param update when the file is added to the manifest
    OpenFile openNext(ManifestUpdate update) throws IOException {
        long number = nextIncrement();
        var entry =
                new AofManifest.Entry(
                        settings().appendFileName() + "." + number + ".incr.aof", number);
        var file = disk.create(path(entry));
        var logSuffix =
                update == ManifestUpdate.AT_START ? " on server start" : " on background rewrite";
        log.notice("Creating AOF incr file " + entry.name() + logSuffix);
        if (update == ManifestUpdate.LATER) {
            tempIncrement = entry;
            openPath = path(entry);
            return file;
        }
        var next = manifest.withIncrement(entry);
        try {
            manifestFile().replace(serialize(next));
        } catch (IOException e) {
            file.close();
            throw e;
        }
        manifest = next;
        lastIncrement = number;
        openPath = path(entry);
        return file;
    }

    enum ManifestUpdate {
        AT_START,
        AT_REWRITE,

        /// Added later, together with the base that precedes it.
        LATER
    }

    /// Deletes the [#tempIncrement] file, because the base it belongs to will not be written.
    void deleteTempIncrement() {
        var increment = tempIncrement;
        tempIncrement = null;
        if (increment == null) return;
        log.notice("Removing the temp incr aof file " + increment.name() + " in the background");
        try {
            if (disk.exists(path(increment))) disk.delete(path(increment));
        } catch (IOException e) {
            log.warning("Could not remove " + path(increment) + ": " + e.getMessage());
        }
    }

    // ---- Removing files. These steps run in the background, because deleting can be slow. ----

    /// Returns the change that replaces the old base and all incremental files before
    /// `firstIncrement` with a new base.
    Change prepareBaseSwap(AofManifest.Entry base, long firstIncrement) {
        var increment = tempIncrement;
        tempIncrement = null;
        var next =
                (increment == null ? manifest : manifest.withIncrement(increment))
                        .withNewBase(base, firstIncrement);
        return new Change(
                manifestFile().replaceSteps(serialize(next)),
                () -> {
                    manifest = next;
                    if (increment != null) lastIncrement = increment.number();
                });
    }

    /// Returns the change that deletes the history files, unless `aof-disable-auto-gc` is set.
    Change prepareHistoryCleanup() {
        if (settings.getBoolean("aof-disable-auto-gc")) return new Change(List.of(), () -> {});
        var next = manifest.withoutHistory();
        var steps = new ArrayList<Step>();
        for (var entry : manifest.history()) {
            var path = path(entry);
            log.notice("Removing the history file " + entry.name() + " in the background");
            steps.add(() -> {
                if (disk.exists(path)) disk.delete(path);
            });
        }
        if (!steps.isEmpty()) steps.addAll(manifestFile().replaceSteps(serialize(next)));
        return new Change(steps, () -> manifest = next);
    }

    /// @param steps the disk operations
    /// @param onSuccess the in-memory update, run if all steps succeed
    record Change(List<Step> steps, Runnable onSuccess) {

        void apply() throws IOException {
            for (var step : steps) step.run();
            onSuccess.run();
        }
    }
}
