package hearsay.sentinel.actor;

import hearsay.client.connection.MalformedReply;
import hearsay.client.connection.Reply;
import hearsay.client.connection.ReplyParser;
import hearsay.client.connection.RequestBuffer;
import hearsay.node.link.Link;
import hearsay.node.link.LinkListener;
import hearsay.sentinel.member.SentinelEvent;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/// A Sentinel's connection to a Redis server or another Sentinel. It sends requests and receives
/// their replies in order, interleaved with Pub/Sub messages once it has subscribed.
///
/// Requests sent before the link is open are queued until it opens.
final class SentinelConnection implements LinkListener {

    private final long linkId;
    private final Consumer<SentinelEvent> events;
    private final ReplyParser parser = new ReplyParser();
    private final Deque<Long> pendingRequestIds = new ArrayDeque<>();
    private final List<List<String>> queuedRequests = new ArrayList<>();
    private @Nullable Link link;
    private boolean closed;
    private boolean hasUnflushedRequests;

    /// @param events receives events synchronously, on the link's thread
    SentinelConnection(long linkId, Consumer<SentinelEvent> events) {
        this.linkId = linkId;
        this.events = events;
    }

    void send(long request, List<String> args) {
        if (closed) return;
        pendingRequestIds.add(request);
        if (link == null) {
            queuedRequests.add(args);
        } else {
            write(link, args);
            hasUnflushedRequests = true;
        }
    }

    void flush() {
        if (link == null || !hasUnflushedRequests) return;
        hasUnflushedRequests = false;
        link.flush();
    }

    /// Closes the link. No further events are delivered.
    void close() {
        closed = true;
        if (link != null) link.close(true);
    }

    @Override
    public void opened(Link openedLink) {
        if (closed) {
            openedLink.close(true);
            return;
        }
        link = openedLink;
        for (var args : queuedRequests) write(openedLink, args);
        queuedRequests.clear();
        openedLink.flush();
        events.accept(new SentinelEvent.LinkOpened(linkId, hostOf(openedLink.localAddress())));
    }

    @Override
    public void refused(String reason) {
        markClosed(shortReason(reason));
    }

    @Override
    public void received(Link from, Incoming bytes) {
        if (closed) return;
        try {
            parser.feed(bytes, this::onReply);
        } catch (MalformedReply e) {
            from.close(true);
            markClosed("Protocol error, " + e.getMessage());
        }
    }

    @Override
    public void closed(Link closedLink) {
        markClosed(null);
    }

    private void markClosed(@Nullable String reason) {
        if (closed) return;
        closed = true;
        events.accept(new SentinelEvent.LinkClosed(linkId, reason));
    }

    private void onReply(Reply reply) {
        if (closed) return;
        var pubSubMessage = parseMessage(reply);
        if (pubSubMessage != null) {
            events.accept(pubSubMessage);
            return;
        }
        var request = pendingRequestIds.poll();
        if (request != null) events.accept(new SentinelEvent.ReplyReceived(linkId, request, reply));
    }

    /// Parses a Pub/Sub push (`message channel text`), or returns null for an ordinary reply.
    private SentinelEvent.@Nullable PubSubMessageReceived parseMessage(Reply reply) {
        if (!(reply instanceof Reply.Array(var items)) || items.size() != 3) return null;
        if (!(items.getFirst() instanceof Reply.Bulk type) || !type.text().equals("message")) {
            return null;
        }
        return items.get(1) instanceof Reply.Bulk channel && items.get(2) instanceof Reply.Bulk text
                ? new SentinelEvent.PubSubMessageReceived(linkId, channel.text(), text.text())
                : null;
    }

    private static void write(Link link, List<String> args) {
        var request = new RequestBuffer();
        request.append(RequestBuffer.encode(args.toArray(String[]::new)));
        link.write(request.bytes(), 0, request.length());
    }

    /// Returns the host part of `127.0.0.1:6379` or `[::1]:6379`.
    private static String hostOf(String address) {
        var host = address.substring(0, Math.max(0, address.lastIndexOf(':')));
        return host.startsWith("[") ? host.substring(1, host.length() - 1) : host;
    }

    /// Reduces a library's connection-refused message to the operating system's wording.
    private static String shortReason(String reason) {
        return reason.contains("Connection refused") ? "Connection refused" : reason;
    }
}
