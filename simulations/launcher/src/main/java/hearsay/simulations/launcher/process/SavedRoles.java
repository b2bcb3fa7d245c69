package hearsay.simulations.launcher.process;

import hearsay.simulations.launcher.program.NodeKind;
import hearsay.simulations.launcher.reshard.ClusterNodesLine;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/// The roles that the files of a launched cluster give its nodes when they start.
public final class SavedRoles {

    /// The roles, in the order in which they must start. A replica or a Sentinel that ran while a
    /// master is still loading could replace it with a node that has older data.
    public enum Role {
        MASTER,
        REPLICA,
        SENTINEL
    }

    private final Path directory;
    private final StateFile state;
    private final Map<Integer, Optional<ClusterNodesLine>> ownLines = new TreeMap<>();

    public SavedRoles(Path directory, StateFile state) {
        this.directory = directory;
        this.state = state;
    }

    public Role of(LaunchedMember member) {
        if (member.kind().isSentinel()) return Role.SENTINEL;
        return masterPortOf(member).isPresent() || isReplaced(member) ? Role.REPLICA : Role.MASTER;
    }

    /// Returns whether a master has missed the failover in which another node took its slots.
    private boolean isReplaced(LaunchedMember master) {
        Optional<ClusterNodesLine> own = ownLineOf(master).filter(line -> !line.slots().isEmpty());
        return own.isPresent()
                && state.members().stream()
                        .flatMap(other -> ownLineOf(other).stream())
                        .filter(other -> other.configEpoch() > own.get().configEpoch())
                        .anyMatch(other -> own.get().slots().minus(other.slots()).isEmpty());
    }

    private Optional<ClusterNodesLine> ownLineOf(LaunchedMember node) {
        return ownLines.computeIfAbsent(
                node.port(),
                _ ->
                        filesOf(node).readNodesConf().stream()
                                .filter(ClusterNodesLine::isMyself)
                                .findFirst());
    }

    /// Gives a stopped master the snapshot of its most advanced replica, if that is ahead of its
    /// own. Otherwise the master would start with older data or none, and its replicas would copy
    /// that. An AOF needs no such help, because it has every write up to the crash. While a replica
    /// runs, nothing is copied, because it may still take over.
    ///
    /// @return the replica whose snapshot was copied
    public Optional<LaunchedMember> restoreFromReplica(LaunchedMember master) {
        NodeData data = master.data(directory);
        List<LaunchedMember> replicas = replicasOf(master);
        if (data.loadsAof() || replicas.stream().anyMatch(node -> node.process().isPresent()))
            return Optional.empty();
        Optional<LaunchedMember> source =
                replicas.stream()
                        .max(Comparator.comparingLong(this::savedOffsetOf))
                        .filter(replica -> savedOffsetOf(replica) > savedOffsetOf(master))
                        .filter(replica -> data.exists() || replica.data(directory).exists());
        source.ifPresent(replica -> data.copySnapshotFrom(replica.data(directory)));
        return source;
    }

    /// Returns -1 for a node without a snapshot.
    private long savedOffsetOf(LaunchedMember member) {
        return member.data(directory)
                .snapshot()
                .map(SnapshotSummary::replicationOffset)
                .orElse(-1L);
    }

    private List<LaunchedMember> replicasOf(LaunchedMember master) {
        return state.members().stream()
                .filter(member -> !member.kind().isSentinel())
                .filter(member -> masterPortOf(member).equals(Optional.of(master.port())))
                .toList();
    }

    private Optional<Integer> masterPortOf(LaunchedMember node) {
        if (state.isClusterMode()) return ownLineOf(node).flatMap(line -> portOf(line.masterId()));
        return supervisedMasterPort()
                .or(() -> portIn(filesOf(node).readDirective(node.kind(), "replicaof"), 1))
                .filter(port -> port != node.port());
    }

    private Optional<Integer> portOf(String id) {
        return state.members().stream()
                .filter(node -> ownLineOf(node).filter(line -> line.id().equals(id)).isPresent())
                .map(LaunchedMember::port)
                .findFirst();
    }

    /// Returns the master that the managed primary or the Sentinels will make the others follow.
    private Optional<Integer> supervisedMasterPort() {
        int managed = PrimaryProcess.masterPortIn(directory);
        if (managed != 0) return Optional.of(managed);
        return state.members().stream()
                .filter(member -> member.kind().isSentinel())
                .map(this::filesOf)
                .max(Comparator.comparingLong(SavedRoles::configEpochOf))
                .map(files -> files.readDirective(NodeKind.SENTINEL, "sentinel monitor"))
                .flatMap(monitor -> portIn(monitor, 2));
    }

    private static long configEpochOf(ProcessDirectory sentinel) {
        List<String> words = sentinel.readDirective(NodeKind.SENTINEL, "sentinel config-epoch");
        return words.isEmpty() ? 0 : Long.parseLong(words.getLast());
    }

    private static Optional<Integer> portIn(List<String> words, int index) {
        return words.stream()
                .skip(index)
                .findFirst()
                .filter(word -> word.matches("[0-9]{1,5}"))
                .map(Integer::valueOf);
    }

    private ProcessDirectory filesOf(LaunchedMember member) {
        return new ProcessDirectory(member.directory(directory));
    }
}
