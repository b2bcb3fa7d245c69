package hearsay.simulations.simulator.world;

import hearsay.node.link.Link;
import hearsay.node.link.LinkListener;
import hearsay.node.link.Links;
import hearsay.simulations.simulator.world.network.Network;
import hearsay.simulations.simulator.world.scheduler.EventQueue;
import hearsay.simulations.simulator.world.scheduler.ScheduledTask;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/// The redis-cli that probes and hooks run inside a pod: one connection for each command.
final class KubeletClient {

    private static final String IP = "10.255.255.253";

    /// Receives the outcome of a command, at most once. A timeout is not reported.
    interface Callback {

        /// @param text the reply in RESP, or the reason why there is none
        void onOutcome(boolean isReply, String text);
    }

    private final Links links;
    private final Login login;
    private final EventQueue eventQueue;

    KubeletClient(Network network, EventQueue eventQueue, Login login) {
        links = network.attachEverywhere(IP).links();
        this.login = login;
        this.eventQueue = eventQueue;
    }

    /// @param command inline commands; "" only connects
    void send(Host host, String command, Duration timeout, Callback callback) {
        var exchange = new Exchange(command, callback);
        (command.isEmpty() ? links : login.applyTo(links))
                .open(host.address().ip(), host.port(), timeout.toMillis(), exchange);
        exchange.timer = eventQueue.after(timeout.toNanos(), exchange::close);
    }

    private static final class Exchange implements LinkListener {

        private final String command;
        private final Callback callback;
        private @Nullable ScheduledTask timer;
        private @Nullable Link link;
        private boolean isClosed;

        Exchange(String command, Callback callback) {
            this.command = command;
            this.callback = callback;
        }

        @Override
        public void opened(Link opened) {
            link = opened;
            if (isClosed || command.isEmpty()) {
                finish(true, "");
                return;
            }
            var bytes = (command + "\r\n").getBytes(StandardCharsets.US_ASCII);
            opened.write(bytes, 0, bytes.length);
            opened.flush();
        }

        @Override
        public void refused(String reason) {
            finish(false, reason);
        }

        @Override
        public void received(Link from, Incoming bytes) {
            var reply = new byte[bytes.length()];
            bytes.copyTo(reply, 0);
            finish(true, new String(reply, StandardCharsets.UTF_8));
        }

        @Override
        public void closed(Link closed) {
            finish(false, "Connection closed");
        }

        private void finish(boolean isReply, String text) {
            boolean isFirst = !isClosed;
            close();
            if (isFirst) callback.onOutcome(isReply, text);
        }

        private void close() {
            isClosed = true;
            if (timer != null) timer.cancel();
            if (link != null) link.close(true);
        }
    }
}
