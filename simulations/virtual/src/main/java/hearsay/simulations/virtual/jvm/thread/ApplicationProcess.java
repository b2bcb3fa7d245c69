package hearsay.simulations.virtual.jvm.thread;

import hearsay.simulations.simulator.world.ClientProcess;
import java.util.concurrent.ForkJoinPool;
import org.jspecify.annotations.Nullable;

/// The process that a simulated thread belongs to. A new thread joins the process of the thread
/// that starts it.
public final class ApplicationProcess {

    /// The sockets of a process.
    public interface Sockets {
        void closeAll();
    }

    private final ClientProcess worker;
    private final Sockets sockets;
    private @Nullable ForkJoinPool commonPool;
    private boolean isKilled;

    /// @param worker provides the wall clock, and decides when the process is paused
    public ApplicationProcess(ClientProcess worker, Sockets sockets) {
        this.worker = worker;
        this.sockets = sockets;
    }

    public ClientProcess worker() {
        return worker;
    }

    public Sockets sockets() {
        return sockets;
    }

    /// Returns a pool whose threads are paused and killed with this process.
    public ForkJoinPool commonPool() {
        if (commonPool == null) commonPool = new CommonPool();
        return commonPool;
    }

    /// Stops all threads where they wait, and closes the sockets.
    public void kill() {
        isKilled = true;
        sockets.closeAll();
    }

    boolean isKilled() {
        return isKilled;
    }
}
