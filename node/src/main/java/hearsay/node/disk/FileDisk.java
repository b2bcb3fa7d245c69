package hearsay.node.disk;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.AccessDeniedException;
import java.nio.file.DirectoryNotEmptyException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.NotDirectoryException;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.List;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;

/// The real file system of this machine.
public final class FileDisk implements Disk {

    /// Shutdown timeout, so that a hung disk cannot keep the process from exiting.
    private static final long SHUTDOWN_TIMEOUT_SECONDS = 2;

    /// Background thread that blocks on the disk for the node. It exits when idle.
    private final ThreadPoolExecutor mainExecutor = newExecutor();

    /// Second background thread, for work that must not queue behind the sync of a large file.
    private final ThreadPoolExecutor separateExecutor = newExecutor();

    private final BackgroundIo background = new ExecutorIo();

    @Override
    public boolean exists(String path) throws IOException {
        try {
            Files.readAttributes(FileNames.toPath(path), BasicFileAttributes.class);
            return true;
        } catch (NoSuchFileException _) {
            return false;
        } catch (FileSystemException error) {
            throw withErrnoMessage(error);
        }
    }

    @Override
    public byte[] read(String path) throws IOException {
        try {
            return Files.readAllBytes(FileNames.toPath(path));
        } catch (FileSystemException error) {
            throw withErrnoMessage(error);
        }
    }

    @Override
    public ReadableFile open(String path) throws IOException {
        try {
            return new ChannelReadFile(
                    FileChannel.open(FileNames.toPath(path), StandardOpenOption.READ));
        } catch (FileSystemException error) {
            throw withErrnoMessage(error);
        }
    }

    @Override
    public void createDirectory(String path) throws IOException {
        try {
            if (!Files.isDirectory(FileNames.toPath(path))) {
                Files.createDirectory(FileNames.toPath(path));
            }
        } catch (FileSystemException error) {
            throw withErrnoMessage(error);
        }
    }

    @Override
    public BackgroundIo background() {
        return background;
    }

    /// Waits for background work to finish and accepts no more. If the JVM keeps running, a late
    /// write could otherwise replace a file of the next node that uses the same directory.
    public void shutdown() {
        var executors = List.of(mainExecutor, separateExecutor);
        executors.forEach(ThreadPoolExecutor::shutdown);
        try {
            for (var executor : executors)
                executor.awaitTermination(SHUTDOWN_TIMEOUT_SECONDS, TimeUnit.SECONDS);
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
    }

    private final class ExecutorIo implements BackgroundIo {

        private final BackgroundIo executor = BackgroundIo.onExecutor(mainExecutor);
        private final BackgroundIo separate = BackgroundIo.onExecutor(separateExecutor);
        private final BackgroundIo urgent = new UrgentIo(separateExecutor, System::nanoTime);

        @Override
        public CompletionStage<Void> submit(List<Step> steps) {
            return executor.submit(steps);
        }

        @Override
        public CompletionStage<Void> submitSeparately(List<Step> steps) {
            return separate.submit(steps);
        }

        @Override
        public CompletionStage<Void> submitUrgent(List<Step> steps) {
            return urgent.submit(steps);
        }

        @Override
        public CompletionStage<Void> batchDelay() {
            return urgent.batchDelay();
        }
    }

    private static ThreadPoolExecutor newExecutor() {
        var executor =
                new ThreadPoolExecutor(
                        1,
                        1,
                        10,
                        TimeUnit.SECONDS,
                        new LinkedBlockingQueue<>(),
                        task -> {
                            var worker = new Thread(task, "disk");
                            worker.setDaemon(true);
                            return worker;
                        },
                        new ThreadPoolExecutor.DiscardPolicy());
        executor.allowCoreThreadTimeOut(true);
        return executor;
    }

    @Override
    public List<String> list(String directory) throws IOException {
        try (var files = Files.list(FileNames.toPath(directory))) {
            return files.map(FileNames::of)
                    .map(name -> name.substring(name.lastIndexOf('/') + 1))
                    .sorted()
                    .toList();
        } catch (FileSystemException error) {
            throw withErrnoMessage(error);
        }
    }

    @Override
    public OpenFile create(String path) throws IOException {
        try {
            return new ChannelOpenFile(
                    FileChannel.open(
                            FileNames.toPath(path),
                            StandardOpenOption.CREATE,
                            StandardOpenOption.WRITE,
                            StandardOpenOption.TRUNCATE_EXISTING));
        } catch (FileSystemException error) {
            throw withErrnoMessage(error);
        }
    }

    @Override
    public OpenFile openForAppend(String path) throws IOException {
        try {
            var channel =
                    FileChannel.open(
                            FileNames.toPath(path),
                            StandardOpenOption.CREATE,
                            StandardOpenOption.WRITE);
            channel.position(channel.size());
            return new ChannelOpenFile(channel);
        } catch (FileSystemException error) {
            throw withErrnoMessage(error);
        }
    }

    @Override
    public void rename(String from, String to) throws IOException {
        try {
            Files.move(
                    FileNames.toPath(from),
                    FileNames.toPath(to),
                    StandardCopyOption.ATOMIC_MOVE,
                    StandardCopyOption.REPLACE_EXISTING);
        } catch (FileSystemException error) {
            throw withErrnoMessage(error);
        }
    }

    @Override
    public void delete(String path) throws IOException {
        try {
            Files.delete(FileNames.toPath(path));
        } catch (FileSystemException error) {
            throw withErrnoMessage(error);
        }
    }

    @Override
    public void syncDirectory(String directory) throws IOException {
        try (var channel = FileChannel.open(FileNames.toPath(directory), StandardOpenOption.READ)) {
            channel.force(true);
        } catch (FileSystemException error) {
            throw withErrnoMessage(error);
        }
    }

    private record ChannelReadFile(FileChannel channel) implements ReadableFile {

        @Override
        public int read(byte[] buffer) throws IOException {
            return channel.read(ByteBuffer.wrap(buffer));
        }

        @Override
        public long size() throws IOException {
            return channel.size();
        }

        @Override
        public void close() throws IOException {
            channel.close();
        }
    }

    private record ChannelOpenFile(FileChannel channel) implements OpenFile {

        private static final int MAX_WRITE_BYTES = 1 << 20;

        @Override
        public void append(byte[] bytes, int offset, int length) throws IOException {
            // Write in chunks, because Java copies each one to off-heap memory.
            for (int end = offset; end < offset + length; ) {
                int from = end;
                end = Math.min(offset + length, from + MAX_WRITE_BYTES);
                var chunk = ByteBuffer.wrap(bytes, from, end - from);
                while (chunk.hasRemaining()) channel.write(chunk);
            }
        }

        @Override
        public long size() throws IOException {
            return channel.size();
        }

        @Override
        public void truncate(long size) throws IOException {
            channel.truncate(size);
        }

        @Override
        public void sync() throws IOException {
            // Syncs the data and the file size, but not the modification time.
            channel.force(false);
        }

        @Override
        public void close() throws IOException {
            channel.close();
        }
    }

    private static IOException withErrnoMessage(FileSystemException error) {
        var reason =
                switch (error) {
                    case NoSuchFileException _ -> "No such file or directory";
                    case AccessDeniedException _ -> "Permission denied";
                    case NotDirectoryException _ -> "Not a directory";
                    case DirectoryNotEmptyException _ -> "Directory not empty";
                    default -> error.getReason() == null ? "Input/output error" : error.getReason();
                };
        return new IOException(reason, error);
    }
}
