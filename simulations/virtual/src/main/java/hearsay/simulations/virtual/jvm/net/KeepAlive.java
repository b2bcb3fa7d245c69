package hearsay.simulations.virtual.jvm.net;

import static java.util.concurrent.TimeUnit.SECONDS;

import hearsay.simulations.simulator.world.network.TcpLink;
import hearsay.simulations.simulator.world.scheduler.EventQueue;
import hearsay.simulations.simulator.world.scheduler.ScheduledTask;
import java.net.StandardSocketOptions;
import jdk.net.ExtendedSocketOptions;
import org.jspecify.annotations.Nullable;

/// The TCP keepalive timer of one connection, as on Linux. It probes an idle connection, but not
/// one with unacknowledged data, which is left to the much longer retransmission timeout.
final class KeepAlive {

    private final TcpLink link;
    private final SocketOptionValues options;
    private final EventQueue eventQueue;
    private final Runnable onTimeout;
    private @Nullable ScheduledTask timer;
    private long lastReceivedNanos;
    private int unansweredProbes;

    KeepAlive(TcpLink link, SocketOptionValues options, EventQueue eventQueue, Runnable onTimeout) {
        this.link = link;
        this.options = options;
        this.eventQueue = eventQueue;
        this.onTimeout = onTimeout;
        lastReceivedNanos = eventQueue.nanos();
    }

    /// Sets the timer according to the current options.
    void restart() {
        stop();
        if (options.get(StandardSocketOptions.SO_KEEPALIVE))
            timer = eventQueue.at(lastReceivedNanos + idleNanos(), this::onTimer);
    }

    void stop() {
        if (timer != null) timer.cancel();
        timer = null;
    }

    void onReceived() {
        lastReceivedNanos = eventQueue.nanos();
        unansweredProbes = 0;
    }

    private void onTimer() {
        if (!link.isOpen()) return;
        if (link.unsent() > 0) timer = eventQueue.after(idleNanos(), this::onTimer);
        else if (eventQueue.nanos() < lastReceivedNanos + idleNanos()) restart();
        else if (unansweredProbes >= options.get(ExtendedSocketOptions.TCP_KEEPCOUNT))
            onTimeout.run();
        else if (link.probe()) {
            onReceived();
            restart();
        } else {
            unansweredProbes++;
            long intervalSeconds = options.get(ExtendedSocketOptions.TCP_KEEPINTERVAL);
            timer = eventQueue.after(SECONDS.toNanos(Math.max(1, intervalSeconds)), this::onTimer);
        }
    }

    private long idleNanos() {
        return SECONDS.toNanos(Math.max(1, options.get(ExtendedSocketOptions.TCP_KEEPIDLE)));
    }
}
