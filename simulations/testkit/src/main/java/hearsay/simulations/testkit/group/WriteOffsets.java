package hearsay.simulations.testkit.group;

import hearsay.node.parts.NodeComponents;
import hearsay.node.resp.Arguments;
import hearsay.node.server.Propagation;
import java.util.ArrayList;
import java.util.List;

/// Records the replication offset of each write on a master. A transaction or script is one write.
/// PUBLISH and the deletion of an expired key also reach the replicas, but are not writes.
final class WriteOffsets implements Propagation.Sink, MasterWrites {
    private final Backend backend;
    private final GroupNode node;

    private final NodeComponents master;
    private final List<Long> offsets = new ArrayList<>();
    private long changeCount;

    private WriteOffsets(Backend backend, GroupNode node, NodeComponents master) {
        this.backend = backend;
        this.node = node;
        this.master = master;
        changeCount = master.server().changes().count();
    }

    /// Starts recording. The master must have a replica, so that the replication stream gets each
    /// command first.
    static WriteOffsets record(Backend backend, GroupNode node) {
        return backend.onNode(
                node.port(),
                master -> {
                    var sink = new WriteOffsets(backend, node, master);
                    master.server().propagation().add(sink);
                    return sink;
                });
    }

    @Override
    public void stop() {
        if (!node.isResponsive()) return;
        var _ =
                backend.onNode(
                        node.port(),
                        _ -> {
                            master.server().propagation().remove(this);
                            return true;
                        });
    }

    @Override
    public synchronized void append(int database, Arguments command) {
        long current = master.server().changes().count();
        if (current != changeCount) offsets.add(master.replication().offset());
        changeCount = current;
    }

    @Override
    public synchronized long countAfter(long replicaOffset) {
        return offsets.stream().filter(offset -> offset > replicaOffset).count();
    }
}
