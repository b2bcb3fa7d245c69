package hearsay.simulations.launcher.process;

import hearsay.node.fault.ClientFaultRule;
import hearsay.node.fault.ClientFaults;
import hearsay.simulations.faults.fault.ClientFaultSyntax;
import hearsay.simulations.launcher.program.LocalSystem;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.ToLongFunction;
import java.util.stream.Collectors;

/// The record of all client faults that have been armed on a launched cluster, from which `down`
/// reports those that never matched. A node forgets a fault's counts when the fault is removed or
/// the node exits, so commands [#update] the ledger before they do either.
///
/// The file has a line for each fault: `3 unmatched drop-reply command=INCR`.
public final class FaultLedger {

    private static final String FILE_NAME = "hearsay.faults";
    private static final String UNMATCHED = "unmatched";
    private static final String APPLIED = "applied";

    /// A fault that has not been seen to hit any command.
    public record UnmatchedFault(long id, String text) {}

    private final Path directory;

    public FaultLedger(Path directory) {
        this.directory = directory;
    }

    /// Records a new fault and returns its ID.
    public long add(ClientFaultRule rule) throws IOException {
        return edit(lines -> {
            long id = lines.size() + 1L;
            String text = ClientFaultSyntax.format(rule).replaceAll("\\R", " ");
            lines.add(id + " " + UNMATCHED + " " + text);
            return id;
        });
    }

    /// Marks a fault that could not be armed, so that it is not reported.
    public void discard(long id) throws IOException {
        var _ = edit(lines -> mark(lines, id, "discarded"));
    }

    /// Queries the nodes' faults, and records those that have been applied. If no fault has ever
    /// been armed, no node is asked.
    public ArmedFaults update(StateFile state) throws IOException {
        if (!Files.exists(file())) return ArmedFaults.NONE;
        ArmedFaults armed = ArmedFaults.query(FaultEndpoint.of(state, directory));
        Set<Long> unmatched =
                unmatched().stream().map(UnmatchedFault::id).collect(Collectors.toSet());
        for (ClientFaults.Status fault : armed.faults()) {
            if (fault.applied() == 0 || !unmatched.contains(fault.id())) continue;
            var _ = edit(lines -> mark(lines, fault.id(), APPLIED));
        }
        return armed;
    }

    public List<UnmatchedFault> unmatched() throws IOException {
        return read().stream()
                .map(line -> line.split(" ", 3))
                .filter(fields -> fields.length == 3 && fields[1].equals(UNMATCHED))
                .map(fields -> new UnmatchedFault(Long.parseLong(fields[0]), fields[2]))
                .toList();
    }

    public void delete() throws IOException {
        Files.deleteIfExists(file());
        Files.deleteIfExists(lockFile());
    }

    private static long mark(List<String> lines, long id, String state) {
        lines.replaceAll(line -> line.replaceFirst("^" + id + " " + UNMATCHED, id + " " + state));
        return id;
    }

    /// Edits the lines under a lock of the ledger's own, so that faults can be armed while a
    /// reshard holds the cluster's lock.
    private long edit(ToLongFunction<List<String>> change) throws IOException {
        // A file lock does not exclude the threads of the web page from each other.
        synchronized (FaultLedger.class) {
            try (var channel =
                            FileChannel.open(
                                    lockFile(),
                                    StandardOpenOption.CREATE,
                                    StandardOpenOption.WRITE);
                    FileLock lock = channel.lock()) {
                assert lock.isValid();
                List<String> lines = new ArrayList<>(read());
                long result = change.applyAsLong(lines);
                LocalSystem.replaceAtomically(file(), lines);
                return result;
            }
        }
    }

    private List<String> read() throws IOException {
        try {
            return Files.readAllLines(file());
        } catch (NoSuchFileException _) {
            return List.of();
        }
    }

    private Path file() {
        return directory.resolve(FILE_NAME);
    }

    private Path lockFile() {
        return directory.resolve(FILE_NAME + ".lock");
    }
}
