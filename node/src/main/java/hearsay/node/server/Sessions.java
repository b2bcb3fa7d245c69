package hearsay.node.server;

import hearsay.node.link.Link;
import hearsay.node.resp.Buffers;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.LongPredicate;
import org.jspecify.annotations.Nullable;

/// All connected clients, and which of them have something to be sent.
public final class Sessions {

    private final Buffers buffers = new Buffers();
    private final Map<Long, Session> all = new LinkedHashMap<>();
    private final Map<Link, Session> byLink = new java.util.IdentityHashMap<>();
    private final List<Session> unflushed = new ArrayList<>();

    /// Null since a session came or went. Each tick goes through it several times.
    private @Nullable List<Session> listed;

    private long lastId;

    /// A session over this link, whichever side opened it.
    public Session open(Link link, long nowMillis) {
        var session = new Session(++lastId, link, buffers, nowMillis);
        all.put(session.id(), session);
        listed = null;
        byLink.put(link, session);
        return session;
    }

    /// A session of the node's own, that no client is connected by.
    public Session unlisted(Link link, long nowMillis) {
        return new Session(0, link, buffers, nowMillis);
    }

    /// The session is over; its link too.
    public void remove(Session session) {
        all.remove(session.id());
        listed = null;
        byLink.remove(session.link());
        session.replies().clear();
        session.requests().discard();
    }

    /// Says whether there is memory for sessions to hold so many bytes more.
    void limitBuffers(LongPredicate hasRoomFor) {
        buffers.limit(hasRoomFor);
    }

    /// In the order in which they came. Sessions that come and go later do not change the list.
    public List<Session> all() {
        if (listed == null) listed = List.copyOf(all.values());
        return listed;
    }

    public @Nullable Session get(long id) {
        return all.get(id);
    }

    public @Nullable Session of(Link link) {
        return byLink.get(link);
    }

    public int count() {
        return all.size();
    }

    /// The id of the newest session.
    public long lastId() {
        return lastId;
    }

    /// Something was written to this session's replies: it is to be flushed at the end of the loop.
    public void wrote(Session session) {
        if (session.unflushed) return;
        session.unflushed = true;
        unflushed.add(session);
    }

    /// What is in the session's replies, and what will be, is not sent before a file is written.
    /// The session is served meanwhile: one save may do for a whole pipeline.
    ///
    /// @return to be run when the file is written
    public Runnable holdReplies(Session session) {
        session.holdReplies();
        return () -> {
            session.releaseReplies();
            if (!session.isOver()) wrote(session);
        };
    }

    /// Ends a session, which may be the one being served, before anything more is sent.
    public void cutOff(Session session) {
        session.cutOff();
        wrote(session);
    }

    /// Those to be flushed, but for those whose replies are held; all are forgotten by asking.
    void takeUnflushed(List<Session> target) {
        if (unflushed.isEmpty()) return;
        for (int i = 0; i < unflushed.size(); i++) {
            var session = unflushed.get(i);
            session.unflushed = false;
            if (!session.areRepliesHeld()) target.add(session);
        }
        unflushed.clear();
    }
}
