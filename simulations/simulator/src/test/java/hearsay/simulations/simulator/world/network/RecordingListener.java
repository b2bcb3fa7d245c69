package hearsay.simulations.simulator.world.network;

import hearsay.gossip.bus.BusMessage;
import hearsay.node.bus.BusListener;
import hearsay.node.link.Link;
import hearsay.node.link.LinkListener;
import hearsay.simulations.simulator.world.scheduler.EventQueue;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Records the events that an endpoint receives, each as `time-in-µs event`.
final class RecordingListener implements LinkListener, BusListener {

    private final EventQueue eventQueue;
    final List<String> events = new ArrayList<>();
    final List<Link> links = new ArrayList<>();
    @Nullable Link link;
    boolean answering;

    RecordingListener(EventQueue eventQueue) {
        this.eventQueue = eventQueue;
    }

    /// Returns and clears the events recorded since the last call.
    List<String> drain() {
        var drained = List.copyOf(events);
        events.clear();
        return drained;
    }

    /// Returns and clears the recorded events, without their times.
    List<String> drainWithoutTimes() {
        return drain().stream().map(line -> line.substring(line.indexOf(' ') + 1)).toList();
    }

    void send(String text) {
        write(text);
        link().flush();
    }

    void write(String text) {
        var bytes = text.getBytes(StandardCharsets.UTF_8);
        link().write(bytes, 0, bytes.length);
    }

    Link link() {
        if (link == null) throw new IllegalStateException("no link yet");
        return link;
    }

    private void recordEvent(String event) {
        events.add(eventQueue.nanos() / 1000 + " " + event);
    }

    @Override
    public void opened(Link newLink) {
        link = newLink;
        links.add(newLink);
        recordEvent("open to " + newLink.remoteAddress());
    }

    @Override
    public void refused(String reason) {
        recordEvent(reason);
    }

    @Override
    public void received(Link from, Incoming bytes) {
        var text = new byte[bytes.length()];
        bytes.copyTo(text, 0);
        recordEvent(new String(text, StandardCharsets.UTF_8));
    }

    @Override
    public void closed(Link closed) {
        recordEvent("closed");
    }

    @Override
    public void opened(long linkId) {
        recordEvent("opened " + linkId);
    }

    @Override
    public void closed(long linkId) {
        recordEvent("closed " + linkId);
    }

    @Override
    public void accepted(long linkId, String remoteIp) {
        recordEvent("accepted " + linkId + " from " + remoteIp);
    }

    @Override
    public void received(long linkId, BusMessage message) {
        recordEvent(
                message.type().word() + " " + message.header().currentEpoch() + " by " + linkId);
    }
}
