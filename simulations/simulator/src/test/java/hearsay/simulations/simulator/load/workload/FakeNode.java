package hearsay.simulations.simulator.load.workload;

import static java.nio.charset.StandardCharsets.US_ASCII;

import hearsay.node.link.Link;
import hearsay.node.link.LinkListener;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;

/// A fake server that answers complete requests from a test's script; `""` means no reply.
final class FakeNode implements LinkListener {

    private final Function<List<String>, String> script;
    private final List<String> requests = new ArrayList<>();
    private final List<Link> links = new ArrayList<>();
    private int deliveryCount;

    FakeNode(Function<List<String>, String> script) {
        this.script = script;
    }

    /// Returns a CLUSTER SLOTS reply in which one node on 10.0.0.1 serves all slots.
    static String allSlotsAt(int port) {
        return "*1\r\n*3\r\n:0\r\n:16383\r\n*3\r\n$8\r\n10.0.0.1\r\n:" + port + "\r\n$2\r\nid\r\n";
    }

    /// Returns all requests so far, with their arguments joined by spaces.
    List<String> requests() {
        return requests;
    }

    /// Sends an unsolicited message to all connected clients.
    void broadcast(String reply) {
        var bytes = reply.getBytes(US_ASCII);
        for (var link : links) {
            link.write(bytes, 0, bytes.length);
            link.flush();
        }
    }

    /// Returns the number of network deliveries received.
    int deliveryCount() {
        return deliveryCount;
    }

    @Override
    public void opened(Link link) {
        links.add(link);
    }

    @Override
    public void refused(String reason) {}

    @Override
    public void received(Link link, Incoming bytes) {
        deliveryCount++;
        var content = new byte[bytes.length()];
        bytes.copyTo(content, 0);
        var lines = new String(content, US_ASCII).split("\r\n", -1);
        for (int lineIndex = 0; lineIndex < lines.length - 1; ) {
            int argCount = Integer.parseInt(lines[lineIndex].substring(1));
            var request = new ArrayList<String>();
            for (int i = 0; i < argCount; i++) request.add(lines[lineIndex + 2 + 2 * i]);
            lineIndex += 1 + 2 * argCount;
            requests.add(String.join(" ", request));
            var reply = script.apply(request).getBytes(US_ASCII);
            link.write(reply, 0, reply.length);
        }
        link.flush();
    }

    @Override
    public void closed(Link link) {
        links.remove(link);
    }
}
