package hearsay.node.proxy;

import hearsay.node.fault.InternalLinks;
import hearsay.node.fault.ReceivedBytes;
import hearsay.node.fault.ReplyFrame;
import hearsay.node.fault.ReplyReader;
import hearsay.node.link.Link;
import hearsay.node.link.LinkListener;
import java.io.ByteArrayOutputStream;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/// A [NodeMonitor]'s connection to a node. Commands can be sent before it has opened.
final class ControlConnection implements LinkListener {

    /// The reason for the end of a connection.
    enum End {
        /// Nothing listens on the port, so the process is not running.
        REFUSED,
        UNREACHABLE,
        CLOSED
    }

    private final Consumer<End> onEnd;
    private final ByteArrayOutputStream unsent = new ByteArrayOutputStream();
    private final ArrayDeque<Consumer<ReplyFrame>> callbacks = new ArrayDeque<>();
    private final ReplyReader replies = new ReplyReader();
    private @Nullable Link link;
    private boolean hasEnded;

    /// @param user empty for the default user
    /// @param password empty for none
    /// @param onEnd called once, unless [#close] comes first; unanswered commands get no callback
    ControlConnection(String user, String password, Consumer<End> onEnd) {
        this.onEnd = onEnd;
        // A failure shows in the reply to the next command.
        if (!password.isEmpty()) send(_ -> {}, "AUTH", user.isEmpty() ? "default" : user, password);
        send(_ -> {}, "CLIENT", "SETNAME", InternalLinks.PRIMARY_CLIENT_NAME);
    }

    void send(Consumer<ReplyFrame> callback, String... args) {
        callbacks.add(callback);
        unsent.writeBytes(
                ReplyFrame.array(Arrays.stream(args).map(ReplyFrame::bulk).toList()).bytes());
        flush();
    }

    private void flush() {
        if (link == null) return;
        link.write(unsent.toByteArray(), 0, unsent.size());
        unsent.reset();
        link.flush();
    }

    boolean isWaiting() {
        return !callbacks.isEmpty();
    }

    void close() {
        hasEnded = true;
        if (link != null) link.close(false);
    }

    @Override
    public void opened(Link openedLink) {
        link = openedLink;
        if (hasEnded) openedLink.close(true);
        else flush();
    }

    @Override
    public void refused(String reason) {
        end(reason.contains("refused") ? End.REFUSED : End.UNREACHABLE);
    }

    @Override
    public void received(Link from, Incoming bytes) {
        replies.add(ReceivedBytes.copyOf(bytes), 0, bytes.length());
        for (var reply = replies.next(); reply != null && !hasEnded; reply = replies.next()) {
            var callback = callbacks.poll();
            if (callback != null) callback.accept(reply);
        }
    }

    @Override
    public void closed(Link closedLink) {
        end(End.CLOSED);
    }

    private void end(End reason) {
        if (hasEnded) return;
        hasEnded = true;
        onEnd.accept(reason);
    }
}
