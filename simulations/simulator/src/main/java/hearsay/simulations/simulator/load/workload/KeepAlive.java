package hearsay.simulations.simulator.load.workload;

import hearsay.client.connection.Loop;
import hearsay.node.link.Link;
import hearsay.node.link.LinkListener;
import hearsay.node.link.Links;
import hearsay.simulations.simulator.world.network.TcpLink;
import java.time.Duration;

/// The TCP keepalive of a library's sockets, in virtual time. It closes an idle connection to a
/// dead machine. As in Linux, it sends no probe while data awaits its acknowledgement, so it does
/// not help a client that goes on sending.
///
/// @param idle the silence before the first probe
/// @param count the unanswered probes after which the connection is closed
record KeepAlive(Duration idle, Duration interval, int count) {

    Links applyTo(Links links, Loop loop) {
        return (host, port, timeoutMillis, listener) ->
                links.open(host, port, timeoutMillis, new Prober(listener, loop));
    }

    private final class Prober implements LinkListener {
        private final LinkListener client;
        private final Loop loop;
        private long heardNanos;
        private int unansweredCount;

        Prober(LinkListener client, Loop loop) {
            this.client = client;
            this.loop = loop;
        }

        @Override
        public void opened(Link link) {
            onHeard();
            if (link instanceof TcpLink tcp) checkAfter(idle.toNanos(), tcp);
            client.opened(link);
        }

        @Override
        public void refused(String reason) {
            client.refused(reason);
        }

        @Override
        public void received(Link link, Incoming bytes) {
            onHeard();
            client.received(link, bytes);
        }

        @Override
        public void closed(Link link) {
            client.closed(link);
        }

        private void onHeard() {
            heardNanos = loop.nanoTime();
            unansweredCount = 0;
        }

        private void checkAfter(long nanos, TcpLink link) {
            var _ = loop.schedule(nanos, () -> check(link));
        }

        private void check(TcpLink link) {
            if (!link.isOpen()) return;
            long remainingNanos = heardNanos + idle.toNanos() - loop.nanoTime();
            if (remainingNanos > 0) {
                checkAfter(remainingNanos, link);
            } else if (unansweredCount == count) {
                link.close(true);
            } else if (link.unsent() > 0 || link.probe()) {
                onHeard();
                checkAfter(idle.toNanos(), link);
            } else {
                unansweredCount++;
                checkAfter(interval.toNanos(), link);
            }
        }
    }
}
