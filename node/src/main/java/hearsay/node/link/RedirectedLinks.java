package hearsay.node.link;

import java.io.IOException;
import java.util.function.IntUnaryOperator;

/// Opens each link to another port of the same host.
public record RedirectedLinks(Links links, IntUnaryOperator portOf) implements Links {
    @Override
    public void open(String host, int port, long timeoutMillis, LinkListener listener) {
        links.open(host, portOf.applyAsInt(port), timeoutMillis, listener);
    }

    @Override
    public void checkCanDropPackets() throws IOException {
        links.checkCanDropPackets();
    }
}
