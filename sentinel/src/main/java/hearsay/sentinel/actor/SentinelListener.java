package hearsay.sentinel.actor;

import hearsay.node.link.LinkListener;
import hearsay.node.parts.NodeComponents;
import hearsay.sentinel.member.Sentinel;
import hearsay.sentinel.model.Milestone;

/// Callbacks to the host of a Sentinel. They are called on the Sentinel's thread.
public interface SentinelListener {

    /// Called once, before any other callback, to give observers access to the internals. Access
    /// them only on the Sentinel's thread.
    default void onCreated(NodeComponents components, Sentinel sentinel) {}

    /// Called at each failover step that the simulator's invariants check.
    default void onMilestone(Milestone milestone) {}

    /// Called when the Sentinel is ready to accept client connections.
    void onReady(LinkListener clients);

    /// Called when the Sentinel stops, on request or because it cannot continue.
    ///
    /// @param failed true if redis-sentinel would exit with status 1
    void onStopped(boolean failed);

    /// Called on a deliberately simulated crash. The process must exit immediately, without
    /// cleanup.
    void onCrash(int exitStatus);

    /// Called when the Sentinel is about to connect to its instances. It only answers clients until
    /// `tick` is run, which any thread may do.
    default void onFirstTickDue(Runnable tick) {
        tick.run();
    }
}
