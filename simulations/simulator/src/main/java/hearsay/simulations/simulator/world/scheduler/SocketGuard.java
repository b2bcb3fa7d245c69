package hearsay.simulations.simulator.world.scheduler;

import java.io.IOException;
import java.net.Proxy;
import java.net.ProxySelector;
import java.net.SocketAddress;
import java.net.URI;
import java.util.List;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// Keeps simulated code from connecting to real servers.
///
/// `java.net.Socket`, and with it Jedis and the JDK's HTTP clients, consults the default
/// [ProxySelector] before it connects. This selector throws on threads that run simulated code, and
/// delegates on all others. NIO channels do not consult it, so the loader of `--class-path` rejects
/// classes that use them.
public final class SocketGuard extends ProxySelector {

    private static final ScopedValue<Boolean> IS_SIMULATED = ScopedValue.newInstance();

    /// An error, so that the code's own exception handlers do not swallow it.
    public static final class RealSocketError extends Error {
        private static final long serialVersionUID = 1;

        public RealSocketError(String attempt) {
            super(
                    attempt
                            + ". A simulation must not open real sockets: use worker.redis() instead, or set sandbox = yes in the workload.");
        }
    }

    private final @Nullable ProxySelector previous;

    private SocketGuard(@Nullable ProxySelector previous) {
        this.previous = previous;
    }

    /// Runs code that must not open sockets.
    ///
    /// @throws SimulationBlockedException if it tries to
    public static <T> T run(Supplier<T> code) {
        install();
        try {
            return ScopedValue.where(IS_SIMULATED, true).call(code::get);
        } catch (RealSocketError e) {
            throw new SimulationBlockedException(e);
        }
    }

    /// Runs a task that must not open sockets.
    ///
    /// @throws RealSocketError if it tries to
    static void runTask(Runnable task) {
        install();
        ScopedValue.where(IS_SIMULATED, true).run(task);
    }

    private static synchronized void install() {
        ProxySelector current = ProxySelector.getDefault();
        if (!(current instanceof SocketGuard)) ProxySelector.setDefault(new SocketGuard(current));
    }

    @Override
    public List<Proxy> select(URI uri) {
        if (IS_SIMULATED.isBound())
            throw new RealSocketError(
                    "The simulated code connects to " + uri.getHost() + ":" + uri.getPort());
        return previous == null ? List.of(Proxy.NO_PROXY) : previous.select(uri);
    }

    @Override
    public void connectFailed(URI uri, SocketAddress address, IOException failure) {
        if (previous != null) previous.connectFailed(uri, address, failure);
    }
}
