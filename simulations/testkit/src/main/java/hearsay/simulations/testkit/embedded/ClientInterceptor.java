package hearsay.simulations.testkit.embedded;

import hearsay.node.link.Link;
import hearsay.node.link.LinkListener;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// Tracks the client connections of a process, so that they can be closed when the process dies, as
/// its kernel would.
///
/// Everything runs on the process's event loop.
final class ClientInterceptor implements LinkListener {

    private final Set<Link> openLinks = new LinkedHashSet<>();
    private volatile @Nullable LinkListener delegate;

    /// Starts forwarding clients to the given listener.
    void forwardTo(LinkListener listener) {
        delegate = listener;
    }

    void closeAll() {
        for (var link : List.copyOf(openLinks)) link.close(true);
    }

    private LinkListener delegate() {
        var listener = delegate;
        if (listener == null)
            throw new IllegalStateException("a client connected before the node was ready");
        return listener;
    }

    @Override
    public void opened(Link link) {
        openLinks.add(link);
        delegate().opened(link);
    }

    @Override
    public void refused(String reason) {
        delegate().refused(reason);
    }

    @Override
    public void received(Link link, Incoming bytes) {
        delegate().received(link, bytes);
    }

    @Override
    public void finished(Link link) {
        delegate().finished(link);
    }

    @Override
    public void closed(Link link) {
        openLinks.remove(link);
        delegate().closed(link);
    }
}
