package hearsay.node.fault;

import hearsay.node.link.Link;
import hearsay.node.link.LinkListener;
import hearsay.node.resp.BufferPool;
import hearsay.node.resp.ProtocolException;
import hearsay.node.resp.Requests;
import java.util.Collection;
import java.util.IdentityHashMap;
import java.util.Map;
import java.util.function.Supplier;

/// Serves a port that accepts only the HEARSAY command. Anything else closes the connection, so a
/// web page cannot hide commands in an HTTP request.
public final class FaultControlListener implements LinkListener {

    private static final int MAX_REQUEST_BYTES = 1 << 20;

    private static final byte[] NOT_CONTROL =
            ReplyFrame.line("-ERR this is the control port of a Hearsay proxy").bytes();

    private final ClientFaults faults;
    private final Supplier<Collection<Integer>> proxyPorts;
    private final Map<Link, Requests> inputs = new IdentityHashMap<>(); // order does not matter

    public FaultControlListener(ClientFaults faults, Supplier<Collection<Integer>> proxyPorts) {
        this.faults = faults;
        this.proxyPorts = proxyPorts;
    }

    @Override
    public void opened(Link link) {
        var requests = new Requests(new BufferPool());
        requests.setMaxBulkLength(MAX_REQUEST_BYTES);
        inputs.put(link, requests);
    }

    @Override
    public void refused(String reason) {}

    @Override
    public void received(Link link, Incoming bytes) {
        var requests = inputs.get(link);
        if (requests == null) return;
        requests.add(ReceivedBytes.copyOf(bytes), 0, bytes.length());
        boolean isValid = serve(link, requests) && requests.pendingBytes() <= MAX_REQUEST_BYTES;
        if (!isValid) link.write(NOT_CONTROL, 0, NOT_CONTROL.length);
        link.flush();
        if (isValid) return;
        inputs.remove(link);
        link.close(false);
    }

    private boolean serve(Link link, Requests requests) {
        try {
            for (var request = requests.next(); request != null; request = requests.next()) {
                if (!request.equalsIgnoreCase(0, FaultControl.COMMAND)) return false;
                var reply = FaultControl.execute(faults, proxyPorts.get(), request);
                link.write(reply, 0, reply.length);
            }
            return true;
        } catch (ProtocolException _) {
            return false;
        }
    }

    @Override
    public void closed(Link link) {
        inputs.remove(link);
    }
}
