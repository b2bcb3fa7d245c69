package hearsay.simulations.simulator.world.disk;

import hearsay.node.disk.BackgroundIo;
import hearsay.node.disk.Disk;
import hearsay.node.disk.OpenFile;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.Nullable;

/// One process's handle to a [SimulatedDisk], valid for the life of the process. Background I/O
/// takes virtual time; a synchronous call returns at once, and blocks the [Caller] afterwards.
public final class ProcessDisk implements Disk, BackgroundIo {

    /// The event loop of the process.
    public interface Caller {
        void blockFor(long nanos);

        void blockUntil(CompletionStage<?> done);
    }

    private final SimulatedDisk disk;
    private @Nullable Caller caller;
    private final List<Runnable> continuations = new ArrayList<>(1);
    private boolean paused;
    private boolean killed;

    ProcessDisk(SimulatedDisk disk) {
        this.disk = disk;
    }

    public void setCaller(Caller eventLoop) {
        caller = eventLoop;
    }

    /// Kills the process: it performs no further step and receives no result. What it wrote stays
    /// in the page cache, and an fsync in progress still completes.
    public void kill() {
        killed = true;
        continuations.clear();
    }

    public boolean isKilled() {
        return killed;
    }

    /// Pauses the process: the current call completes, but no further call starts.
    public void pause() {
        paused = true;
    }

    public void resume() {
        paused = false;
        var pending = List.copyOf(continuations);
        continuations.clear();
        for (var continuation : pending) continuation.run();
    }

    @Override
    public CompletionStage<Void> submit(List<Step> steps) {
        var done = new CompletableFuture<Void>();
        runSteps(steps.iterator(), done);
        return done;
    }

    @Override
    public CompletionStage<Void> submitBlocking(List<Step> steps) {
        var done = submit(steps);
        if (caller != null && !done.toCompletableFuture().isDone()) caller.blockUntil(done);
        return done;
    }

    @Override
    public CompletionStage<Void> submitUrgent(List<Step> steps) {
        return submitBlocking(steps);
    }

    @Override
    public void onSyncSkipped() {
        blockForSync();
    }

    private void blockForSync() {
        if (caller != null && !disk.isInStep()) caller.blockFor(disk.nextSyncNanos());
    }

    private void runSteps(Iterator<Step> steps, CompletableFuture<Void> done) {
        if (killed) return;
        if (paused) {
            continuations.add(() -> runSteps(steps, done));
            return;
        }
        if (!steps.hasNext()) {
            done.complete(null);
            return;
        }
        try {
            disk.execute(steps.next(), () -> runSteps(steps, done));
        } catch (IOException | RuntimeException e) {
            done.completeExceptionally(e);
        }
    }

    @Override
    public boolean exists(String path) throws IOException {
        return requireAlive().exists(path);
    }

    @Override
    public byte[] read(String path) throws IOException {
        return requireAlive().read(path);
    }

    @Override
    public void createDirectory(String path) throws IOException {
        requireAlive().createDirectory(path);
    }

    @Override
    public BackgroundIo background() {
        return this;
    }

    @Override
    public List<String> list(String directory) throws IOException {
        return requireAlive().list(directory);
    }

    @Override
    public OpenFile create(String path) throws IOException {
        return new ProcessFile(requireAlive().create(path), path);
    }

    @Override
    public OpenFile openForAppend(String path) throws IOException {
        return new ProcessFile(requireAlive().openForAppend(path), path);
    }

    @Override
    public void rename(String from, String to) throws IOException {
        requireAlive().rename(from, to);
    }

    @Override
    public void delete(String path) throws IOException {
        requireAlive().delete(path);
    }

    @Override
    public void syncDirectory(String directory) throws IOException {
        requireAlive().syncDirectory(directory);
        blockForSync();
    }

    private SimulatedDisk requireAlive() throws IOException {
        if (killed) throw new IOException("the process was killed");
        return disk;
    }

    private final class ProcessFile implements OpenFile {

        private final OpenFile file;

        /// The other files that are appended to during an fsync are written by a child of Redis.
        private final boolean isIncrementalAof;

        ProcessFile(OpenFile file, String path) {
            isIncrementalAof = path.contains(".incr");
            this.file = file;
        }

        @Override
        public void append(byte[] bytes, int offset, int length) throws IOException {
            requireAlive();
            file.append(bytes, offset, length);
            if (caller != null && isIncrementalAof && !disk.isInStep())
                caller.blockFor(disk.remainingSyncNanos(file));
        }

        @Override
        public long size() throws IOException {
            requireAlive();
            return file.size();
        }

        @Override
        public void truncate(long size) throws IOException {
            requireAlive();
            file.truncate(size);
        }

        @Override
        public void sync() throws IOException {
            requireAlive();
            file.sync();
            blockForSync();
        }

        @Override
        public void close() throws IOException {
            file.close();
        }
    }
}
