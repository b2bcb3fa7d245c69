package hearsay.simulations.simulator.world;

import hearsay.node.command.Commands;
import hearsay.node.fault.ClientFaultInterceptor;
import hearsay.node.fault.ClientFaults;
import hearsay.node.fault.ScriptSources;
import hearsay.node.fault.Timers;
import hearsay.node.link.Link;
import hearsay.node.link.LinkListener;
import hearsay.node.parts.NodeComponents;
import hearsay.simulations.simulator.world.scheduler.EventQueue;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Subjects the client connections of one process to the world's client faults and command log. Its
/// timers wait while the process is paused, and die with it.
final class ClientGate implements Timers {

    private final ClientFaults faults;
    private final EventQueue eventQueue;
    private final List<Runnable> deferred = new ArrayList<>();
    private @Nullable ClientFaultInterceptor interceptor;
    private boolean isPaused;
    private boolean isClosed;

    ClientGate(ClientFaults faults, EventQueue eventQueue) {
        this.faults = faults;
        this.eventQueue = eventQueue;
    }

    /// Returns the listener to accept connections with, in place of `clients`.
    LinkListener intercept(int port, NodeComponents components, LinkListener clients) {
        var created =
                ClientFaultInterceptor.forNode(
                        faults, port, components.server(), clients, this, ClientGate::isInternal);
        interceptor = created;
        return created;
    }

    /// Returns the listener for a real server, whose connections are known only by their bytes.
    LinkListener interceptAsProxy(int port, LinkListener clients) {
        var created =
                ClientFaultInterceptor.forProxy(
                        faults,
                        port,
                        clients,
                        Commands.allVersions(),
                        (_, reply, _) -> reply,
                        new ScriptSources(),
                        this,
                        ClientGate::isInternal);
        interceptor = created;
        return created;
    }

    private static boolean isInternal(Link link) {
        return !ClientAddresses.isClientAddress(link.remoteAddress());
    }

    @Override
    public void schedule(long delayNanos, Runnable task) {
        var _ = eventQueue.after(delayNanos, () -> run(task));
    }

    private void run(Runnable task) {
        if (isClosed) return;
        if (isPaused) deferred.add(task);
        else task.run();
    }

    void pause() {
        isPaused = true;
    }

    void resume() {
        isPaused = false;
        for (var task : deferred) schedule(0, task);
        deferred.clear();
    }

    /// Call once the process has been detached from the network, so that nothing more is sent.
    void close() {
        isClosed = true;
        if (interceptor != null) interceptor.close();
        interceptor = null;
    }
}
