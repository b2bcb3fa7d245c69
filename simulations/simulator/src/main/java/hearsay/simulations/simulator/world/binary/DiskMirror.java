package hearsay.simulations.simulator.world.binary;

import static java.nio.charset.StandardCharsets.UTF_8;

import hearsay.node.disk.BackgroundIo;
import hearsay.node.disk.Disk;
import hearsay.simulations.simulator.world.disk.ProcessDisk;
import hearsay.simulations.simulator.world.disk.SimulatedDisk;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.BiFunction;
import java.util.function.LongConsumer;
import java.util.stream.Stream;

/// Keeps a host's simulated disk equal to the real directory in which its server works.
///
/// The simulated disk is the truth between two processes: the directory is filled from it at the
/// start. While the server runs, each of its calls is repeated on the simulated disk, which decides
/// its duration and its outcome. Writes that the library cannot see are copied when the file is
/// synced or renamed, and when the process ends.
final class DiskMirror {

    /// The suffix with which Linux reports the path of an open file that has been deleted.
    private static final String DELETED = " (deleted)";

    private final Path directory;
    private final String simulatedDirectory;
    private final SimulatedDisk disk;
    private final ProcessDisk processDisk;

    /// The length of each real file up to which the simulated one has its content.
    private final Map<Path, Long> copiedBytes = new HashMap<>(); // never iterated

    /// @param directory a real path without symbolic links
    DiskMirror(Path directory, String simulatedDirectory, SimulatedDisk disk) {
        this.directory = directory;
        this.simulatedDirectory = simulatedDirectory;
        this.disk = disk;
        processDisk = disk.newProcess();
    }

    /// Fills the empty real directory.
    ///
    /// @param adapter given a file's name and content, returns the content that the server can read
    void populate(BiFunction<String, byte[], byte[]> adapter) throws IOException {
        Files.createDirectories(directory);
        for (var file : disk.contents().entrySet()) {
            String name = file.getKey().substring(simulatedDirectory.length() + 1);
            byte[] content = adapter.apply(name, file.getValue());
            Path path = directory.resolve(name);
            Files.createDirectories(path.getParent());
            Files.write(path, content);
            copiedBytes.put(path, (long) content.length);
        }
    }

    /// Performs a call about a file, and passes on its result when its virtual time has passed.
    void call(Message call, LongConsumer onResult) {
        byte[] payload = call.payload();
        int end = 0;
        while (payload[end] != 0) end++;
        String name = new String(payload, 0, end, UTF_8);
        byte[] rest = Arrays.copyOfRange(payload, end + 1, payload.length);
        Path path = resolve(name);
        var result = new long[] {call.kind() == MessageKind.WRITE_FILE ? rest.length : 0};
        if (!path.startsWith(directory) || name.endsWith(DELETED)) {
            boolean changesName =
                    call.kind() == MessageKind.RENAME_FILE
                            || call.kind() == MessageKind.DELETE_FILE;
            onResult.accept(changesName ? -Errno.ENOENT.number() : result[0]);
            return;
        }
        BackgroundIo.Step step =
                () -> {
                    switch (call.kind()) {
                        case OPEN_FILE -> open(path, call.first() != 0);
                        case WRITE_FILE -> result[0] = write(path, call.first(), rest);
                        case SYNC_FILE -> sync(path);
                        case RENAME_FILE -> rename(path, resolve(new String(rest, UTF_8)));
                        case DELETE_FILE -> delete(path);
                        default ->
                                throw new IllegalArgumentException(
                                        "not about a file: " + call.kind());
                    }
                };
        var _ =
                processDisk
                        .submit(List.of(step))
                        .whenComplete((_, failure) ->
                                onResult.accept(
                                        failure == null
                                                ? result[0]
                                                : -Errno.parse(String.valueOf(failure.getMessage()))
                                                        .number()));
    }

    private Path resolve(String name) {
        Path path = Path.of(name);
        return directory
                .resolve(path.startsWith(Workspace.ALIAS) ? Workspace.ALIAS.relativize(path) : path)
                .normalize();
    }

    private void open(Path path, boolean truncates) throws IOException {
        if (!disk.exists(simulated(path)) || !truncates) return;
        disk.create(simulated(path)).close();
        copiedBytes.put(path, 0L);
    }

    /// Returns the number of bytes that fit on the disk, as `write` does.
    private long write(Path path, long offset, byte[] bytes) throws IOException {
        copyUpTo(path, offset);
        try (var file = disk.openForAppend(simulated(path))) {
            long sizeBefore = file.size();
            try {
                file.append(bytes);
            } catch (IOException full) {
                if (file.size() == sizeBefore) throw full;
            }
            copiedBytes.put(path, offset + file.size() - sizeBefore);
            return file.size() - sizeBefore;
        }
    }

    private void sync(Path path) throws IOException {
        if (Files.isDirectory(path)) {
            for (Path file : filesIn(path)) if (!copiedBytes.containsKey(file)) copyUpTo(file, 0);
            disk.createDirectory(simulated(path));
            disk.syncDirectory(simulated(path));
            return;
        }
        copyUpTo(path, Files.size(path));
        try (var file = disk.openForAppend(simulated(path))) {
            file.sync();
        }
    }

    private void rename(Path from, Path to) throws IOException {
        if (!Files.exists(from) || !to.startsWith(directory))
            throw new IOException("No such file or directory");
        copyUpTo(from, Files.size(from));
        disk.createDirectory(Disk.parentOf(simulated(to)));
        // A journal is written in order, so a file is never moved to another directory before it
        // exists.
        if (!Objects.equals(from.getParent(), to.getParent()))
            disk.syncDirectory(Disk.parentOf(simulated(from)));
        disk.rename(simulated(from), simulated(to));
        Files.move(from, to, StandardCopyOption.ATOMIC_MOVE);
        copiedBytes.put(to, Objects.requireNonNull(copiedBytes.remove(from)));
    }

    private void delete(Path path) throws IOException {
        if (!Files.deleteIfExists(path)) throw new IOException("No such file or directory");
        if (copiedBytes.remove(path) != null && disk.exists(simulated(path)))
            disk.delete(simulated(path));
    }

    /// Makes the simulated file equal to the first bytes of the real one. Servers only append to a
    /// file, or cut off its end.
    private void copyUpTo(Path path, long length) throws IOException {
        Long copied = copiedBytes.get(path);
        if (copied != null && copied == length) return;
        disk.createDirectory(Disk.parentOf(simulated(path)));
        try (var file = disk.openForAppend(simulated(path));
                var real = Files.newInputStream(path)) {
            try {
                if (length < file.size()) file.truncate(length);
                real.skipNBytes(file.size());
                file.append(real.readNBytes(Math.toIntExact(length - file.size())));
            } finally {
                copiedBytes.put(path, file.size());
            }
        }
    }

    private String simulated(Path path) {
        return path.equals(directory)
                ? simulatedDirectory
                : simulatedDirectory + "/" + directory.relativize(path);
    }

    private static List<Path> filesIn(Path directory) throws IOException {
        try (Stream<Path> paths = Files.walk(directory)) {
            return paths.filter(Files::isRegularFile).sorted().toList();
        }
    }

    void pause() {
        processDisk.pause();
    }

    void resume() {
        processDisk.resume();
    }

    /// Copies what the process has left in the page cache. Call once it has exited.
    void close() throws IOException {
        processDisk.kill();
        for (Path path : filesIn(directory)) {
            try {
                copyUpTo(path, Files.size(path));
            } catch (IOException _) {
                // A real disk would have refused these bytes when they were written.
            }
        }
    }
}
