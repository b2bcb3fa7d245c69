package hearsay.simulations.testkit.group;

import hearsay.node.proxy.OldConnections;
import hearsay.simulations.faults.fault.LiveTargetResolver;
import hearsay.simulations.testkit.hosting.ManagedGroup;
import java.util.concurrent.CompletionException;

/// The operations of a master and its replicas behind a primary and a reader address.
public final class HostedManagedPrimary extends HostedServers implements ManagedGroup {

    private final ManagedBackend backend;
    private final OldConnections oldConnections;

    /// @param oldConnections the default for [#failover()]
    public HostedManagedPrimary(ManagedBackend backend, OldConnections oldConnections) {
        super(backend, backend.nodes().size() - 1, "none");
        this.backend = backend;
        this.oldConnections = oldConnections;
    }

    @Override
    int agreedMasterPort() {
        var status = backend.status();
        return status == null ? 0 : status.master().port();
    }

    @Override
    public boolean isHealthy() {
        if (!super.isHealthy()) return false;
        var status = backend.status();
        long replicas = nodes().stream().filter(GroupNode::isResponsive).count() - 1;
        return status != null && status.healthy() && status.syncedReplicas().size() == replicas;
    }

    @Override
    public int primaryPort() {
        return backend.primaryPort();
    }

    @Override
    public int readerPort() {
        return backend.readerPort();
    }

    @Override
    public int failover() {
        return failover(oldConnections.keyword());
    }

    @Override
    public int failover(String keyword) {
        var choice = OldConnections.parse(keyword);
        disturb();
        recordBaseline();
        try {
            backend.failover(choice).join();
        } catch (CompletionException failed) {
            var cause = failed.getCause() == null ? failed : failed.getCause();
            throw new IllegalStateException("cannot fail over: " + cause.getMessage(), cause);
        }
        return awaitOrderedFailover();
    }

    /// The order only spares the wait for the down-after time, so its own result does not matter.
    @Override
    GroupNode replaceMaster(LiveTargetResolver.Node<GroupNode> master, Runnable crash) {
        if (master() == master.port()) {
            var _ = backend.failover(oldConnections);
        }
        crash.run();
        return node(awaitMasterOtherThan(master.port()));
    }
}
