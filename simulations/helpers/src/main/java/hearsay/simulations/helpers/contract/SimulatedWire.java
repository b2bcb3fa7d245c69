package hearsay.simulations.helpers.contract;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import hearsay.node.link.Link;
import hearsay.node.link.LinkListener;
import hearsay.node.link.Links;
import org.jspecify.annotations.Nullable;

/// A [Wire] over a simulated network.
public final class SimulatedWire implements Wire, LinkListener {

    private final StringBuilder unsent = new StringBuilder();
    private final StringBuilder received = new StringBuilder();
    private @Nullable Link link;
    private boolean isClosed;

    private SimulatedWire() {}

    public static Wire connect(Links links, String ip, int port) {
        var wire = new SimulatedWire();
        links.open(ip, port, 1_000, wire);
        return wire;
    }

    @Override
    public void send(String lines) {
        unsent.append(lines);
        if (link == null) return;
        link.write(unsent.toString().getBytes(ISO_8859_1), 0, unsent.length());
        link.flush();
        unsent.setLength(0);
    }

    @Override
    public void opened(Link opened) {
        link = opened;
        send("");
    }

    @Override
    public String received() {
        return received.toString();
    }

    @Override
    public void received(Link from, Incoming bytes) {
        var copy = new byte[bytes.length()];
        bytes.copyTo(copy, 0);
        received.append(new String(copy, ISO_8859_1));
    }

    @Override
    public void refused(String reason) {
        isClosed = true;
    }

    @Override
    public void closed(Link closed) {
        isClosed = true;
    }

    @Override
    public boolean isClosed() {
        return isClosed;
    }

    @Override
    public void close() {
        if (link != null) link.close(false);
    }
}
