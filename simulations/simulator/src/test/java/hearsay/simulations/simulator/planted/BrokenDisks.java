package hearsay.simulations.simulator.planted;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import hearsay.node.disk.BackgroundIo;
import hearsay.node.disk.Disk;
import hearsay.node.disk.OpenFile;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/// Disks that skip or delay some operations, which simulates a node that forgot to perform them.
final class BrokenDisks {

    private static final String INCR_AOF_SUFFIX = ".incr.aof";

    private BrokenDisks() {}

    /// A disk that delegates every operation unchanged.
    private abstract static class DelegatingDisk implements Disk {

        final Disk disk;

        DelegatingDisk(Disk disk) {
            this.disk = disk;
        }

        /// Wraps a file that is opened for writing.
        OpenFile wrap(String path, OpenFile file) {
            return file;
        }

        @Override
        public boolean exists(String path) throws IOException {
            return disk.exists(path);
        }

        @Override
        public byte[] read(String path) throws IOException {
            return disk.read(path);
        }

        @Override
        public void createDirectory(String path) throws IOException {
            disk.createDirectory(path);
        }

        @Override
        public BackgroundIo background() {
            return disk.background();
        }

        @Override
        public List<String> list(String directory) throws IOException {
            return disk.list(directory);
        }

        @Override
        public OpenFile create(String path) throws IOException {
            return wrap(path, disk.create(path));
        }

        @Override
        public OpenFile openForAppend(String path) throws IOException {
            return wrap(path, disk.openForAppend(path));
        }

        @Override
        public void rename(String from, String to) throws IOException {
            disk.rename(from, to);
        }

        @Override
        public void delete(String path) throws IOException {
            disk.delete(path);
        }

        @Override
        public void syncDirectory(String directory) throws IOException {
            disk.syncDirectory(directory);
        }
    }

    private abstract static class DelegatingFile implements OpenFile {

        /// Returns the underlying file, creating it if it is not open yet.
        abstract OpenFile file() throws IOException;

        @Override
        public void append(byte[] bytes, int offset, int length) throws IOException {
            file().append(bytes, offset, length);
        }

        @Override
        public long size() throws IOException {
            return file().size();
        }

        @Override
        public void truncate(long size) throws IOException {
            file().truncate(size);
        }

        @Override
        public void sync() throws IOException {
            file().sync();
        }

        @Override
        public void close() throws IOException {
            file().close();
        }
    }

    static class NoFsyncDisk extends DelegatingDisk {

        NoFsyncDisk(Disk disk) {
            super(disk);
        }

        @Override
        OpenFile wrap(String path, OpenFile file) {
            return new DelegatingFile() {
                @Override
                OpenFile file() {
                    return file;
                }

                @Override
                public void sync() {}
            };
        }
    }

    /// Renames the manifest into place before its content is synced.
    static final class NoManifestFsyncDisk extends NoFsyncDisk {

        NoManifestFsyncDisk(Disk disk) {
            super(disk);
        }

        @Override
        OpenFile wrap(String path, OpenFile file) {
            return path.contains(".manifest") ? super.wrap(path, file) : file;
        }
    }

    /// Hides fsync failures from the node.
    static final class FsyncErrorHidingDisk extends DelegatingDisk {

        FsyncErrorHidingDisk(Disk disk) {
            super(disk);
        }

        @Override
        OpenFile wrap(String path, OpenFile file) {
            return new DelegatingFile() {
                @Override
                OpenFile file() {
                    return file;
                }

                @Override
                public void sync() {
                    try {
                        file.sync();
                    } catch (IOException _) {
                        // The next fsync succeeds.
                    }
                }
            };
        }
    }

    /// Reports a file that cannot be accessed as missing.
    static final class UnreadableAsMissingDisk extends DelegatingDisk {

        UnreadableAsMissingDisk(Disk disk) {
            super(disk);
        }

        @Override
        public boolean exists(String path) {
            try {
                return disk.exists(path);
            } catch (IOException _) {
                return false;
            }
        }
    }

    /// Buffers AOF writes in the process until the buffer is large or an fsync is requested.
    static final class WriteBufferingDisk extends DelegatingDisk {

        private static final int BUFFER_LIMIT = 100_000;

        WriteBufferingDisk(Disk disk) {
            super(disk);
        }

        @Override
        OpenFile wrap(String path, OpenFile file) {
            if (!path.endsWith(INCR_AOF_SUFFIX)) return file;
            return new DelegatingFile() {
                private final ByteArrayOutputStream buffer = new ByteArrayOutputStream();

                @Override
                OpenFile file() {
                    return file;
                }

                @Override
                public void append(byte[] bytes, int offset, int length) throws IOException {
                    buffer.write(bytes, offset, length);
                    if (buffer.size() > BUFFER_LIMIT) flushBuffer();
                }

                @Override
                public void sync() throws IOException {
                    flushBuffer();
                    file.sync();
                }

                private void flushBuffer() throws IOException {
                    file.append(buffer.toByteArray());
                    buffer.reset();
                }
            };
        }
    }

    /// Starts the fsync on time, but lets replies go out before it completes.
    static final class AsyncFsyncDisk extends DelegatingDisk {

        AsyncFsyncDisk(Disk disk) {
            super(disk);
        }

        @Override
        OpenFile wrap(String path, OpenFile file) {
            if (!path.endsWith(INCR_AOF_SUFFIX)) return file;
            return new DelegatingFile() {
                @Override
                OpenFile file() {
                    return file;
                }

                @Override
                public void sync() {
                    var _ = disk.background().submit(List.of(file::sync));
                }
            };
        }
    }

    /// Creates an incremental AOF file on the first write, long after the manifest refers to it.
    static final class LateFileCreationDisk extends DelegatingDisk {

        private final Set<String> deferredFiles = new HashSet<>();

        LateFileCreationDisk(Disk disk) {
            super(disk);
        }

        @Override
        public boolean exists(String path) throws IOException {
            return deferredFiles.contains(path) || disk.exists(path);
        }

        @Override
        public byte[] read(String path) throws IOException {
            return deferredFiles.contains(path) ? new byte[0] : disk.read(path);
        }

        @Override
        public OpenFile create(String path) throws IOException {
            if (!path.endsWith(INCR_AOF_SUFFIX)) return disk.create(path);
            deferredFiles.add(path);
            return new DelegatingFile() {
                private @Nullable OpenFile file;

                @Override
                OpenFile file() throws IOException {
                    if (file == null) file = disk.create(path);
                    deferredFiles.remove(path);
                    return file;
                }

                @Override
                public void sync() throws IOException {
                    if (file != null) file.sync();
                }

                @Override
                public void close() throws IOException {
                    if (file != null) file.close();
                }
            };
        }
    }

    /// Drops from the manifest, at the end of a rewrite, the incremental files written during the
    /// rewrite.
    static final class IncrFileDroppingDisk extends DelegatingDisk {

        private static final Pattern INCR_ENTRY = Pattern.compile("seq (\\d+) type i");

        private final Set<String> droppedEntries = new HashSet<>();

        IncrFileDroppingDisk(Disk disk) {
            super(disk);
        }

        @Override
        OpenFile wrap(String path, OpenFile file) {
            if (!path.contains(".manifest")) return file;
            return new DelegatingFile() {
                @Override
                OpenFile file() {
                    return file;
                }

                @Override
                public void append(byte[] bytes, int offset, int length) throws IOException {
                    file.append(dropEntries(new String(bytes, offset, length, ISO_8859_1)));
                }
            };
        }

        private byte[] dropEntries(String manifest) {
            boolean isRewritten = manifest.contains("type h");
            var matcher = INCR_ENTRY.matcher(manifest);
            while (isRewritten && matcher.find()) droppedEntries.add(matcher.group());
            return manifest.lines()
                    .filter(line -> droppedEntries.stream().noneMatch(line::endsWith))
                    .map(line -> line + "\n")
                    .collect(Collectors.joining())
                    .getBytes(ISO_8859_1);
        }
    }

    static final class NoDirectorySyncDisk extends DelegatingDisk {

        NoDirectorySyncDisk(Disk disk) {
            super(disk);
        }

        @Override
        public void syncDirectory(String directory) {}
    }
}
