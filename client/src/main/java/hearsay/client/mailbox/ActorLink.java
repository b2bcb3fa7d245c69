package hearsay.client.mailbox;

import akka.actor.typed.ActorRef;
import hearsay.client.connection.MalformedReply;
import hearsay.client.connection.Reply;
import hearsay.client.connection.ReplyParser;
import hearsay.client.connection.RequestBuffer;
import hearsay.node.link.Link;
import hearsay.node.link.LinkListener;
import java.io.ByteArrayOutputStream;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.Executor;

/// The node's end of a connection whose client is an actor. The node reads and writes RESP on it,
/// so the session is like any other.
final class ActorLink implements Link {

    private static final Reply CLOSED =
            new Reply.Failure("CLOSED The node has closed this connection");

    private final ActorRef<Reply> client;
    private final LinkListener node;
    private final Executor nextTurn;
    private final String localAddress;
    private final ReplyParser parser = new ReplyParser();
    private final ByteArrayOutputStream unflushed = new ByteArrayOutputStream();
    private final String remoteAddress;
    private final Deque<String> unansweredNames = new ArrayDeque<>();
    private boolean isAccepted;
    private boolean isOpen = true;

    ActorLink(
            ActorRef<Reply> client,
            LinkListener node,
            Executor nextTurn,
            int nodePort,
            int clientPort) {
        this.client = client;
        this.node = node;
        this.nextTurn = nextTurn;
        localAddress = "127.0.0.1:" + nodePort;
        remoteAddress = "127.0.0.1:" + clientPort;
    }

    /// Passes a command to the node. The first one opens the connection, and is answered by the
    /// node's error if the node refuses it.
    void send(List<String> command) {
        unansweredNames.add(command.getFirst());
        if (!isAccepted) node.opened(this);
        isAccepted = true;
        if (!isOpen) {
            abort();
            return;
        }
        var request = new RequestBuffer();
        request.append(RequestBuffer.encode(command.toArray(String[]::new)));
        node.received(this, new IncomingBytes(request.bytes(), request.length()));
    }

    void onClientStopped() {
        unansweredNames.clear();
        if (isOpen) node.finished(this);
    }

    /// Fails the unanswered commands, without notifying the node.
    void abort() {
        isOpen = false;
        unflushed.reset();
        while (unansweredNames.poll() != null) client.tell(CLOSED);
    }

    @Override
    public void write(byte[] bytes, int offset, int length) {
        if (isOpen) unflushed.write(bytes, offset, length);
    }

    @Override
    public void flush() {
        if (unflushed.size() == 0) return;
        byte[] bytes = unflushed.toByteArray();
        unflushed.reset();
        try {
            parser.feed(bytes, 0, bytes.length, this::onReply);
        } catch (MalformedReply _) {
            // SYNC and PSYNC are answered with a snapshot, which is not RESP.
            close(true);
        }
    }

    private void onReply(Reply reply) {
        // A subscriber or a monitor gets more replies than it has sent commands.
        String oldest = unansweredNames.peek();
        if (oldest != null && answers(reply, oldest)) unansweredNames.remove();
        client.tell(reply);
    }

    /// A push answers only the command that it names, because SUBSCRIBE gets one for each channel.
    private static boolean answers(Reply reply, String commandName) {
        return !(reply instanceof Reply.Push(var items))
                || items.getFirst().text().equalsIgnoreCase(commandName);
    }

    @Override
    public long unsent() {
        return unflushed.size();
    }

    @Override
    public void close(boolean immediately) {
        if (!immediately) flush();
        if (!isOpen) return;
        abort();
        nextTurn.execute(() -> node.closed(this));
    }

    @Override
    public boolean isOpen() {
        return isOpen;
    }

    @Override
    public String remoteAddress() {
        return remoteAddress;
    }

    @Override
    public String localAddress() {
        return localAddress;
    }
}
