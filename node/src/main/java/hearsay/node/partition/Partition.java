package hearsay.node.partition;

import hearsay.node.config.BlockedPeer;
import hearsay.node.config.Settings;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Collectors;

/// The peers, identified by port, from which a node or Sentinel is currently partitioned. Set on
/// the node's own thread; readable from any thread.
///
/// Each node enforces its own partition. To cut two nodes off from each other, configure both.
public final class Partition {

    private static final String DIRECTIVE = "hearsay-cut-off";

    private final List<Runnable> listeners = new CopyOnWriteArrayList<>();
    private volatile Set<Integer> blockedOutbound = Set.of();
    private volatile Set<Integer> blockedInbound = Set.of();

    /// Applies the partition from the configuration, now and whenever it changes.
    public void configureFrom(Settings settings) {
        set(settings.cluster().blockedPeers());
        settings.onChange(List.of(DIRECTIVE), updated -> set(updated.cluster().blockedPeers()));
    }

    /// Replaces the set of partitioned peers.
    public void set(List<BlockedPeer> peers) {
        blockedOutbound = blockedPorts(peers, BlockedPeer.Direction.FROM);
        blockedInbound = blockedPorts(peers, BlockedPeer.Direction.TO);
        for (Runnable listener : listeners) listener.run();
    }

    private static Set<Integer> blockedPorts(
            List<BlockedPeer> peers, BlockedPeer.Direction excludedDirection) {
        return peers.stream()
                .filter(peer -> peer.direction() != excludedDirection)
                .map(BlockedPeer::port)
                .collect(Collectors.toUnmodifiableSet());
    }

    /// Returns whether messages from this node reach the peer.
    public boolean canSendTo(int port) {
        return !blockedOutbound.contains(port);
    }

    /// Returns whether messages from the peer reach this node.
    boolean canReceiveFrom(int port) {
        return !blockedInbound.contains(port);
    }

    /// Returns whether either direction is blocked, which stalls a stream because TCP waits for
    /// acknowledgements.
    public boolean isPartitioned(int port) {
        return !canSendTo(port) || !canReceiveFrom(port);
    }

    /// Registers a listener that runs on the node's thread after each change.
    public void onChange(Runnable listener) {
        listeners.add(listener);
    }
}
