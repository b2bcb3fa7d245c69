package hearsay.simulations.launcher.process;

import hearsay.node.config.BlockedPeer;
import hearsay.simulations.console.ProgramName;
import hearsay.simulations.launcher.packets.DirectedLink;
import hearsay.simulations.launcher.program.RespConnection;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;

/// The injected partitions between the nodes and Sentinels of a launched cluster.
///
/// In a private network, the relay drops the packets, which works for any kind of node.
///
/// Otherwise each node enforces its own `hearsay-cut-off` directive. The directive is written to
/// redis.conf or sentinel.conf, so that it survives a restart, and is also set on the running node.
/// A running Sentinel rewrites its own file; no other process may do so, because the file holds its
/// votes.
public final class PartitionManager {

    private static final String DIRECTIVE = "hearsay-cut-off";
    private static final int REPLY_TIMEOUT_MILLIS = 1000;

    private final Path directory;
    private final List<LaunchedMember> members;
    private final Optional<PrivateNetwork> network;

    /// @param directory the cluster directory
    public PartitionManager(Path directory, StateFile state) {
        this.directory = directory;
        members = state.members();
        network = PrivateNetwork.of(directory);
    }

    /// Explains why a node cannot be partitioned and what to do instead; empty if it can be.
    /// Outside a private network, only Hearsay nodes and Sentinels support partitions.
    public Optional<String> unsupportedReason(LaunchedMember member) {
        if (network.isPresent() || member.kind().isHearsay()) return Optional.empty();
        boolean isSentinel = member.kind().isSentinel();
        int port = member.port();
        return Optional.of(
                """
                %1$s is a %2$s, which does not support partitions. Instead:
                  %3$s pause %1$s
                      stops all its traffic, including that of clients
                  %3$s sim %4$s
                      simulates a partition in virtual time, with Redis' rules
                  %3$s up --own-network
                      launches a cluster whose packets can be dropped, as root on Linux\
                """
                        .formatted(
                                port,
                                member.kind(),
                                ProgramName.NAME,
                                isSentinel ? "sentinel-split" : "partition-minority"));
    }

    /// Returns the links that are currently cut.
    public SortedSet<DirectedLink> activeCuts() {
        if (network.isPresent()) return network.get().cuts();
        var cuts = new TreeSet<DirectedLink>();
        for (LaunchedMember member : members) {
            for (String arg : configuredArgs(member)) {
                BlockedPeer peer = BlockedPeer.of(arg);
                if (peer.direction() != BlockedPeer.Direction.FROM)
                    cuts.add(new DirectedLink(member.port(), peer.port()));
                if (peer.direction() != BlockedPeer.Direction.TO)
                    cuts.add(new DirectedLink(peer.port(), member.port()));
            }
        }
        return cuts;
    }

    /// Replaces the current cuts with the given ones.
    ///
    /// @return warnings about nodes that do not apply the change immediately
    public List<String> set(SortedSet<DirectedLink> cuts) throws IOException {
        if (network.isPresent()) {
            network.get().setCuts(cuts);
            return List.of();
        }
        List<String> warnings = new ArrayList<>();
        for (LaunchedMember member : members) {
            if (!member.kind().isHearsay()) continue;
            List<String> args = directiveArgs(member.port(), cuts);
            if (args.equals(configuredArgs(member))) continue;
            boolean rewritesOwnConfig =
                    member.kind().isSentinel()
                            && member.process().filter(p -> !Signal.isStopped(p)).isPresent();
            if (!rewritesOwnConfig) directoryOf(member).set(member.kind(), DIRECTIVE, args);
            pushConfig(member, args).ifPresent(warnings::add);
        }
        return warnings;
    }

    /// Sends running nodes the directive in their configuration files, in case they missed a
    /// change.
    ///
    /// @return warnings, as for [#setCuts]
    public List<String> pushConfig(List<LaunchedMember> nodes) {
        if (network.isPresent()) return List.of();
        return nodes.stream()
                .flatMap(node -> pushConfig(node, configuredArgs(node)).stream())
                .toList();
    }

    /// @return a warning if the node does not apply the change immediately
    private Optional<String> pushConfig(LaunchedMember member, List<String> args) {
        var process = member.process();
        if (process.isEmpty() || !member.kind().isHearsay()) return Optional.empty();
        if (Signal.isStopped(process.get()))
            return Optional.of(
                    member.port() + " is paused; the change applies when it is resumed.");
        List<String> command = new ArrayList<>(List.of("CONFIG", "SET", DIRECTIVE));
        if (member.kind().isSentinel()) command.addFirst("SENTINEL");
        command.add(String.join(" ", args));
        try (RespConnection node =
                NodeStatus.connect(member, directoryOf(member), REPLY_TIMEOUT_MILLIS)) {
            node.call(command.toArray(String[]::new));
            return Optional.empty();
        } catch (IOException e) {
            String advice =
                    member.kind().isSentinel()
                            ? "run the command again"
                            : "the change applies when it is restarted";
            return Optional.of(
                    "%s could not be reconfigured (%s): %s."
                            .formatted(member.port(), e.getMessage(), advice));
        }
    }

    private List<String> configuredArgs(LaunchedMember member) {
        return directoryOf(member).readDirective(member.kind(), DIRECTIVE);
    }

    private ProcessDirectory directoryOf(LaunchedMember member) {
        return new ProcessDirectory(member.directory(directory));
    }

    private static List<String> directiveArgs(int port, SortedSet<DirectedLink> cuts) {
        var peers = new TreeSet<Integer>();
        for (DirectedLink cut : cuts) {
            if (cut.from() == port) peers.add(cut.to());
            if (cut.to() == port) peers.add(cut.from());
        }
        return peers.stream()
                .map(peer -> {
                    boolean to = cuts.contains(new DirectedLink(port, peer));
                    boolean from = cuts.contains(new DirectedLink(peer, port));
                    return new BlockedPeer(
                            peer,
                            to && from
                                    ? BlockedPeer.Direction.BOTH
                                    : to ? BlockedPeer.Direction.TO : BlockedPeer.Direction.FROM);
                })
                .map(BlockedPeer::toString)
                .toList();
    }

    /// Returns one sentence per partition; empty if all nodes can reach each other.
    public static List<String> describe(SortedSet<DirectedLink> cuts) {
        return DirectedLink.describe(
                cuts, "%s and %s do not reach each other.", "Messages from %s do not reach %s.");
    }
}
