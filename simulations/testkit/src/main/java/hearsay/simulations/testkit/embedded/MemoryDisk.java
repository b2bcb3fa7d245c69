package hearsay.simulations.testkit.embedded;

import hearsay.node.disk.BackgroundIo;
import hearsay.node.disk.Disk;
import hearsay.node.disk.OpenFile;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.util.BitSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executor;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.locks.LockSupport;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/// An in-memory disk, so that a test leaves no files and no vote waits for an fsync. Thread-safe.
///
/// The methods that inject a fault return an action that ends it, and run `onHit` for each
/// operation that the fault affects.
public final class MemoryDisk implements Disk {

    private static final String NOT_FOUND_MESSAGE = "No such file or directory";
    private static final String IO_ERROR_MESSAGE = "Input/output error";

    private record Unreadable(String path, Runnable onHit) {}

    private record Slowness(LongSupplier syncNanos, Runnable onHit) {}

    private final Set<String> directories = new TreeSet<>();
    private final Map<String, MemoryFile> files = new TreeMap<>();
    private final List<Unreadable> unreadableFiles = new CopyOnWriteArrayList<>();
    private final List<Slowness> slownesses = new CopyOnWriteArrayList<>();
    private final List<Runnable> onFullHits = new CopyOnWriteArrayList<>();
    private final AtomicReference<@Nullable Runnable> onFailedSync = new AtomicReference<>();

    /// The files that a fault has deleted and that have not been written again, by path.
    private final Map<String, Runnable> onMissed = new TreeMap<>();

    /// Runs background work once the disk has been slow; until then, the caller does. Its thread
    /// exits when idle.
    private volatile @Nullable Executor backgroundThread;

    /// @param directory the initial directory, without a trailing `/`
    MemoryDisk(String directory) {
        directories.add(directory);
    }

    /// Makes every write fail for lack of space.
    Runnable fill(Runnable onHit) {
        onFullHits.add(onHit);
        return () -> onFullHits.remove(onHit);
    }

    /// Makes reads and existence checks of a file fail.
    Runnable makeUnreadable(String path, Runnable onHit) {
        var fault = new Unreadable(path, onHit);
        unreadableFiles.add(fault);
        return () -> unreadableFiles.remove(fault);
    }

    /// Deletes a file. That is a hit when the node looks for it, unless it has written a new one.
    synchronized void lose(String path, Runnable onHit) throws IOException {
        delete(path);
        onMissed.put(path, onHit);
    }

    /// @param syncNanos samples the duration of an fsync
    synchronized Runnable slowDown(LongSupplier syncNanos, Runnable onHit) {
        if (backgroundThread == null)
            backgroundThread =
                    new ThreadPoolExecutor(
                            0,
                            1,
                            100,
                            TimeUnit.MILLISECONDS,
                            new LinkedBlockingQueue<>(),
                            Thread.ofPlatform().name("hearsay-disk").daemon().factory());
        var fault = new Slowness(syncNanos, onHit);
        slownesses.add(fault);
        return () -> slownesses.remove(fault);
    }

    /// Makes the next fsync of a file fail and lose the data that it should have saved.
    void failNextSync(Runnable onHit) {
        onFailedSync.compareAndSet(null, onHit);
    }

    /// Discards the file contents that were not synced, as a power cut does.
    ///
    /// @return whether there were any
    public synchronized boolean loseUnsyncedData() {
        boolean hasLost = false;
        for (var file : files.values()) hasLost |= file.loseUnsyncedData();
        return hasLost;
    }

    @Override
    public BackgroundIo background() {
        return BackgroundIo.onExecutor(task -> {
            var thread = backgroundThread;
            if (thread == null) task.run();
            else thread.execute(task);
        });
    }

    @Override
    public synchronized boolean exists(String path) throws IOException {
        beforeRead(path);
        return directories.contains(path) || files.containsKey(path);
    }

    @Override
    public synchronized byte[] read(String path) throws IOException {
        beforeRead(path);
        return requireFile(path).bytes();
    }

    private void beforeRead(String path) throws IOException {
        for (var fault : unreadableFiles) {
            if (!fault.path.equals(path)) continue;
            fault.onHit.run();
            throw new IOException(IO_ERROR_MESSAGE);
        }
        var onHit = onMissed.get(path);
        if (onHit != null) onHit.run();
    }

    @Override
    public synchronized void createDirectory(String path) throws IOException {
        requireDirectory(Disk.parentOf(path));
        directories.add(path);
    }

    @Override
    public synchronized List<String> list(String path) throws IOException {
        requireDirectory(path);
        return files.keySet().stream()
                .filter(name -> Disk.parentOf(name).equals(path))
                .map(name -> name.substring(path.length() + 1))
                .toList();
    }

    @Override
    public synchronized OpenFile create(String path) throws IOException {
        requireDirectory(Disk.parentOf(path));
        var file = new MemoryFile();
        files.put(path, file);
        onMissed.remove(path);
        return file;
    }

    @Override
    public synchronized OpenFile openForAppend(String path) throws IOException {
        requireDirectory(Disk.parentOf(path));
        var onHit = onMissed.remove(path);
        if (onHit != null) onHit.run();
        return files.computeIfAbsent(path, _ -> new MemoryFile());
    }

    @Override
    public synchronized void rename(String from, String to) throws IOException {
        var file = requireFile(from);
        requireDirectory(Disk.parentOf(to));
        files.remove(from);
        files.put(to, file);
        onMissed.remove(to);
    }

    @Override
    public synchronized void delete(String path) throws IOException {
        requireFile(path);
        files.remove(path);
    }

    @Override
    public synchronized void syncDirectory(String path) throws IOException {
        requireDirectory(path);
    }

    private MemoryFile requireFile(String path) throws IOException {
        var file = files.get(path);
        if (file == null) throw new IOException(NOT_FOUND_MESSAGE);
        return file;
    }

    private void requireDirectory(String path) throws IOException {
        if (!directories.contains(path)) throw new IOException(NOT_FOUND_MESSAGE);
    }

    /// Blocks for the duration of an fsync, or until the disk is no longer slow.
    private void awaitSync() {
        for (var fault : slownesses) {
            long nanos = fault.syncNanos.getAsLong();
            if (nanos > 0) fault.onHit.run();
            long endNanos = System.nanoTime() + nanos;
            while (System.nanoTime() < endNanos && slownesses.contains(fault))
                LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(1));
        }
    }

    private final class MemoryFile implements OpenFile {

        private final ByteArrayOutputStream bytes = new ByteArrayOutputStream();

        /// The ranges that a failed fsync did not write. They can be read until the power fails.
        private final BitSet unwritten = new BitSet();

        private int syncedSize;

        synchronized boolean loseUnsyncedData() {
            boolean hasLost = syncedSize < bytes.size() || !unwritten.isEmpty();
            var durable = bytes.toByteArray();
            unwritten.stream().forEach(index -> durable[index] = 0);
            unwritten.clear();
            bytes.reset();
            bytes.write(durable, 0, syncedSize);
            return hasLost;
        }

        synchronized byte[] bytes() {
            return bytes.toByteArray();
        }

        @Override
        public synchronized void append(byte[] source, int offset, int length) throws IOException {
            if (length > 0 && !onFullHits.isEmpty()) {
                onFullHits.forEach(Runnable::run);
                throw new IOException("No space left on device");
            }
            bytes.write(source, offset, length);
        }

        @Override
        public synchronized long size() {
            return bytes.size();
        }

        @Override
        public synchronized void truncate(long size) {
            var previous = bytes.toByteArray();
            bytes.reset();
            bytes.write(previous, 0, (int) Math.min(size, previous.length));
            syncedSize = Math.min(syncedSize, bytes.size());
            unwritten.clear(bytes.size(), previous.length);
        }

        @Override
        public void sync() throws IOException {
            long size = size();
            awaitSync();
            finishSync((int) size);
        }

        private synchronized void finishSync(int size) throws IOException {
            int previousSize = syncedSize;
            syncedSize = Math.max(previousSize, Math.min(size, bytes.size()));
            var onHit = onFailedSync.getAndSet(null);
            if (onHit == null) return;
            onHit.run();
            unwritten.set(previousSize, syncedSize);
            throw new IOException(IO_ERROR_MESSAGE);
        }

        @Override
        public void close() {}
    }
}
