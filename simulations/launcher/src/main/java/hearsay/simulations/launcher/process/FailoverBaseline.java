package hearsay.simulations.launcher.process;

import hearsay.simulations.launcher.process.ClusterOverview.Row;
import hearsay.simulations.launcher.program.LocalSystem;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;

/// The replicas of a launched cluster before the failover that `wait failover` waits for. A
/// failover has happened once one of them is a master, so it does not matter whether it completes
/// before or after the waiting starts.
///
/// The baseline is reset at the launch, before a command acts on a master, and when `wait failover`
/// has reported a failover.
public final class FailoverBaseline {

    private static final String FILE_NAME = "hearsay.replicas";

    private FailoverBaseline() {}

    /// Returns the replicas' ports; empty if none were recorded.
    public static Optional<Set<Integer>> read(Path directory) {
        try {
            return Optional.of(
                    Files.readAllLines(directory.resolve(FILE_NAME)).stream()
                            .map(Integer::valueOf)
                            .collect(Collectors.toCollection(TreeSet::new)));
        } catch (IOException | NumberFormatException _) {
            return Optional.empty();
        }
    }

    /// Records the current replicas, and returns their ports. A master that has been replaced while
    /// it was down counts as one, because it returns as a replica.
    public static Set<Integer> reset(Path directory, ClusterOverview overview) {
        Set<Integer> ports = new TreeSet<>();
        for (Row row : overview.rows())
            if (row.isReplica() || isReplacedMaster(row)) ports.add(row.member().port());
        write(directory, ports);
        return ports;
    }

    private static boolean isReplacedMaster(Row row) {
        return row.isMaster()
                && row.report().isEmpty()
                && row.line().isPresent()
                && row.slots().isEmpty();
    }

    public static void addReplica(Path directory, int port) {
        read(directory)
                .ifPresent(ports -> {
                    ports.add(port);
                    write(directory, ports);
                });
    }

    public static void delete(Path directory) throws IOException {
        Files.deleteIfExists(directory.resolve(FILE_NAME));
    }

    private static void write(Path directory, Set<Integer> ports) {
        LocalSystem.replaceAtomically(
                directory.resolve(FILE_NAME), ports.stream().map(String::valueOf).toList());
    }
}
