package hearsay.simulations.simulator.world.disk;

import hearsay.node.disk.BackgroundIo.Step;
import hearsay.node.disk.Disk;
import hearsay.node.disk.OpenFile;
import hearsay.simulations.simulator.world.scheduler.EventQueue;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/// The disk of one machine in a simulated world. Written data stays in the page cache until it is
/// synced; [#powerCut] loses some or all of the unsynced data, depending on the seed.
///
/// A process gets its handle from [#newProcess], so that it can be killed. Direct calls, from code
/// that sets up or inspects a machine, take no virtual time.
public final class SimulatedDisk implements Disk {

    private final EventQueue eventQueue;
    private final RandomGenerator rng;
    private final DirectoryEntries names = new DirectoryEntries();
    private final Set<String> directories = new TreeSet<>(List.of(".", "/"));
    private final List<ProcessDisk> processes = new ArrayList<>(1);
    private final Set<String> unreadable = new TreeSet<>();
    private final DiskCounts counts = new DiskCounts();
    private DiskSpeed normalSpeed = DiskSpeed.SSD;
    private DiskSpeed speed = normalSpeed;
    private FileSystemModel fileSystem = FileSystemModel.EXT4;
    private long flushDelayNanos = Duration.ofSeconds(30).toNanos();
    private long longestSyncNanos;
    private long capacityBytes = Long.MAX_VALUE;
    private boolean nextSyncFails;
    private long inodeCount;
    private @Nullable SystemCall currentCall;
    private int powerCutCount;

    public SimulatedDisk(EventQueue eventQueue, RandomGenerator rng) {
        this.eventQueue = eventQueue;
        this.rng = rng;
    }

    /// Sets the speed of the healthy disk. The default is [DiskSpeed#SSD].
    public SimulatedDisk withSpeed(DiskSpeed newSpeed) {
        normalSpeed = newSpeed;
        speed = newSpeed;
        return this;
    }

    /// Sets the crash behaviour for unsynced changes. The default is [FileSystemModel#EXT4].
    public SimulatedDisk withFileSystem(FileSystemModel newFileSystem) {
        fileSystem = newFileSystem;
        return this;
    }

    /// Sets the delay before the operating system writes dirty data to disk on its own. The default
    /// is 30 s, as in Linux (`vm.dirty_expire_centisecs`).
    public SimulatedDisk withFlushDelay(Duration delay) {
        flushDelayNanos = delay.toNanos();
        return this;
    }

    /// Durably creates a directory and its parents. `.` and `/` always exist.
    public SimulatedDisk withDirectory(String path) {
        for (var current = path; directories.add(current); ) current = Disk.parentOf(current);
        return this;
    }

    /// Returns a handle for a new process.
    public ProcessDisk newProcess() {
        var process = new ProcessDisk(this);
        processes.removeIf(ProcessDisk::isKilled);
        processes.add(process);
        return process;
    }

    /// Kills all processes and loses unsynced data.
    public void powerCut() {
        powerCutCount++;
        for (var process : processes) process.kill();
        processes.clear();
        long flushedUntilNanos = eventQueue.nanos() - flushDelayNanos;
        names.flush(eventQueue.nanos() - fileSystem.commitNanos(flushDelayNanos));
        names.powerCut(rng, fileSystem.ordersDirectoryChanges());
        for (var file : names.files()) {
            file.flush(flushedUntilNanos);
            file.powerCut(rng, fileSystem.leavesZeros());
        }
    }

    /// Returns the paths of files that were renamed into place when complete, but that the last
    /// power cut left as neither the old nor the new version.
    public List<String> partiallyReplacedFiles() {
        return names.partialFiles();
    }

    /// Returns the longest fsync duration so far, including an fsync in progress.
    public long longestSyncNanos() {
        return longestSyncNanos;
    }

    public DiskCounts counts() {
        return counts;
    }

    /// Applies the given speed to all further syncs and writes.
    public void slowDown(DiskSpeed slowSpeed) {
        speed = slowSpeed;
    }

    /// Restores the normal speed.
    public void restoreSpeed() {
        speed = normalSpeed;
    }

    /// Limits the total size of all files.
    public void setCapacity(long bytes) {
        capacityBytes = bytes;
    }

    /// Returns the total size of all files, in bytes.
    public long usedBytes() {
        long usedBytes = 0;
        for (var file : names.files()) usedBytes += file.size();
        return usedBytes;
    }

    /// Returns the content of all files by path, regardless of the disk's current faults.
    public SortedMap<String, byte[]> contents() {
        var contents = new TreeMap<String, byte[]>();
        names.byPath().forEach((path, file) -> contents.put(path, file.read()));
        return contents;
    }

    /// Removes a file durably, so that no power cut brings it back.
    public void deleteDurably(String path) {
        names.removeDurably(path);
    }

    /// Creates a fully synced file, regardless of the disk's current faults.
    public void putFile(String path, byte[] content) {
        restoreFile(path, content, ++inodeCount);
    }

    /// Returns a number that identifies a file on this disk across renames and power cuts; 0 if
    /// there is no such file.
    public long inodeNumber(String path) {
        var file = names.find(path);
        return file == null ? 0 : file.number;
    }

    /// Puts back an earlier file, as [#putFile] does.
    public void restoreFile(String path, byte[] content, long inodeNumber) {
        names.removeDurably(path);
        var file = new Inode(inodeNumber);
        file.append(content, 0, content.length, eventQueue.nanos());
        file.endSync(file.beginSync());
        names.recordChange(null, path, file, eventQueue.nanos());
        names.sync(names.unsyncedChanges(Disk.parentOf(path)));
    }

    /// Replaces the disk with an empty one that has the same directories.
    public void replace() {
        names.clear();
    }

    /// Makes reads and existence checks of the file fail with an I/O error.
    public void makeUnreadable(String path) {
        unreadable.add(path);
    }

    /// Undoes [#makeUnreadable].
    public void makeReadable(String path) {
        unreadable.remove(path);
    }

    /// Loses the data of the next fsync of a file. Linux reports this only once: that fsync fails,
    /// later ones succeed, and the file reads correctly until the next power cut.
    public void failNextSync() {
        nextSyncFails = true;
    }

    /// Removes all faults: slowness, the size limit and I/O errors. Lost data stays lost.
    public void heal() {
        speed = normalSpeed;
        capacityBytes = Long.MAX_VALUE;
        unreadable.clear();
        nextSyncFails = false;
    }

    @Override
    public boolean exists(String path) throws IOException {
        countLookup(path);
        if (unreadable.contains(path)) throw new IOException("Input/output error");
        return names.find(path) != null || directories.contains(path);
    }

    @Override
    public byte[] read(String path) throws IOException {
        countLookup(path);
        if (directories.contains(path)) throw new IOException("Is a directory");
        var file = find(path);
        if (unreadable.contains(path)) throw new IOException("Input/output error");
        return file.read();
    }

    @Override
    public void createDirectory(String path) throws IOException {
        checkDirectory(Disk.parentOf(path));
        if (names.find(path) != null) throw new IOException("Not a directory");
        directories.add(path);
    }

    @Override
    public List<String> list(String directory) throws IOException {
        checkDirectory(directory);
        return names.list(directory);
    }

    @Override
    public OpenFile create(String path) throws IOException {
        var file = openForAppend(path);
        file.truncate(0);
        return file;
    }

    @Override
    public OpenFile openForAppend(String path) throws IOException {
        checkDirectory(Disk.parentOf(path));
        if (directories.contains(path)) throw new IOException("Is a directory");
        var file = names.find(path);
        if (file == null) {
            file = new Inode(++inodeCount);
            names.recordChange(null, path, file, eventQueue.nanos());
        }
        return new SimulatedFile(file);
    }

    @Override
    public void rename(String from, String to) throws IOException {
        var file = find(from);
        checkDirectory(Disk.parentOf(to));
        if (directories.contains(to)) throw new IOException("Is a directory");
        if (from.equals(to)) return;
        if (fileSystem.writesBeforeReplacing() && names.find(to) != null) {
            file.endSync(file.beginSync());
        }
        names.recordChange(from, to, file, eventQueue.nanos());
    }

    @Override
    public void delete(String path) throws IOException {
        names.recordChange(path, null, find(path), eventQueue.nanos());
    }

    @Override
    public void syncDirectory(String directory) throws IOException {
        checkDirectory(directory);
        var changes = names.unsyncedChanges(directory);
        sync(() -> names.sync(changes));
    }

    private void countLookup(String path) {
        if (unreadable.contains(path) || names.find(path) == null) counts.onFailedRead(path);
    }

    private Inode find(String path) throws IOException {
        var file = names.find(path);
        if (file == null) throw new IOException("No such file or directory");
        return file;
    }

    private void checkDirectory(String directory) throws IOException {
        if (!directories.contains(directory)) throw new IOException("No such file or directory");
    }

    private final class SimulatedFile implements OpenFile {

        private final Inode file;

        SimulatedFile(Inode file) {
            this.file = file;
        }

        @Override
        public void append(byte[] bytes, int offset, int length) throws IOException {
            long available =
                    capacityBytes == Long.MAX_VALUE
                            ? length
                            : Math.max(0, capacityBytes - usedBytes());
            int written = (int) Math.min(length, available);
            file.append(bytes, offset, written, eventQueue.nanos());
            if (currentCall != null)
                currentCall.nanos +=
                        remainingSyncNanos(this) + (long) (written * speed.nanosPerByte());
            if (written == length) return;
            counts.failedWrites++;
            throw new IOException("No space left on device");
        }

        @Override
        public long size() {
            return file.size();
        }

        @Override
        public void truncate(long size) {
            file.truncate(Math.toIntExact(size));
        }

        @Override
        public void sync() throws IOException {
            var pending = file.beginSync();
            if (nextSyncFails) {
                nextSyncFails = false;
                counts.failedSyncs++;
                file.failSync(pending);
                throw new IOException("Input/output error");
            }
            SimulatedDisk.this.sync(() -> file.endSync(pending));
            if (currentCall != null)
                file.syncEndNanos =
                        Math.max(file.syncEndNanos, eventQueue.nanos() + currentCall.nanos);
        }

        @Override
        public void close() {}
    }

    /// Persists the data only after the duration of the fsync has passed.
    private void sync(Runnable persist) throws IOException {
        if (currentCall == null) {
            persist.run();
            return;
        }
        currentCall.nanos += nextSyncNanos();
        currentCall.onCompletion.add(persist);
    }

    long nextSyncNanos() {
        long nanos = speed.syncNanos().applyAsLong(rng);
        longestSyncNanos = Math.max(longestSyncNanos, nanos);
        counts.timedSyncs++;
        return nanos;
    }

    /// Returns the time for which a write to the file would wait for an fsync in progress.
    long remainingSyncNanos(OpenFile file) {
        return Math.max(0, ((SimulatedFile) file).file.syncEndNanos - eventQueue.nanos());
    }

    /// Returns whether the caller is a step of [#execute], which accounts for its time.
    boolean isInStep() {
        return currentCall != null;
    }

    /// A system call in progress: its duration, and the actions to run when it completes.
    private static final class SystemCall {
        private long nanos;
        private final List<Runnable> onCompletion = new ArrayList<>(1);
    }

    /// Executes a step and waits for its duration in virtual time.
    ///
    /// @param continuation called on completion, unless the power was cut
    /// @throws IOException if the step fails
    void execute(Step step, Runnable continuation) throws IOException {
        var call = new SystemCall();
        currentCall = call;
        try {
            step.run();
        } finally {
            currentCall = null;
        }
        if (call.nanos == 0) {
            for (var action : call.onCompletion) action.run();
            continuation.run();
            return;
        }
        int powerCutsAtStart = powerCutCount;
        eventQueue.after(
                call.nanos,
                () -> {
                    if (powerCutsAtStart != powerCutCount) return;
                    for (var action : call.onCompletion) action.run();
                    continuation.run();
                });
    }
}
