package hearsay.node.actor;

import hearsay.node.link.Link;
import hearsay.node.link.LinkListener;
import hearsay.node.link.PeerErrorLog;
import hearsay.node.resp.BufferPool;
import hearsay.node.resp.ProtocolException;
import hearsay.node.server.Server;
import hearsay.node.server.Session;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.function.Consumer;

/// Handles client connections on the node actor's thread. Incoming bytes are buffered immediately
/// and served in the actor's next turn, that is, when it processes its next message.
public final class ClientLinkHandler implements LinkListener {

    private final Server server;
    private final Consumer<Session> dispatcher;
    private final Runnable requestTurn;
    private final PeerErrorLog errorLog;
    private final List<Session> readySessions = new ArrayList<>();
    private final List<Session> halfClosed = new ArrayList<>();

    /// Tasks for the next turn, submitted from other threads.
    private final Queue<Runnable> pendingTasks = new ConcurrentLinkedQueue<>();

    /// @param dispatcher executes a session's pending requests
    /// @param requestTurn schedules a turn of the actor; called once per batch of input
    /// @param afterPoll accepts a task from any thread and runs it after the event loop has polled
    ///   all links
    public ClientLinkHandler(
            Server server,
            Consumer<Session> dispatcher,
            Runnable requestTurn,
            Consumer<Runnable> afterPoll) {
        this.server = server;
        this.dispatcher = dispatcher;
        this.requestTurn = requestTurn;
        errorLog = new PeerErrorLog(server.log()::warning, server.environment().nanoTime());
        server.pipelineScheduler().setWakeCallback(() -> afterPoll.accept(this::scheduleResume));
    }

    private void scheduleResume() {
        pendingTasks.add(this::resumePipelines);
        requestTurn.run();
    }

    /// Resumes clients with long pipelines, after all others.
    private void resumePipelines() {
        for (var session : server.pipelineScheduler().takeDeferred()) {
            readySessions.add(session);
            server.sessions().markForFlush(session);
        }
    }

    /// Serves all ready sessions. Called in the actor's turn.
    public void serve() {
        for (var task = pendingTasks.poll(); task != null; task = pendingTasks.poll()) task.run();
        evictClients();
        for (int i = 0; i < readySessions.size(); i++) {
            dispatcher.accept(readySessions.get(i));
            allocateLargeValue(readySessions.get(i));
        }
        readySessions.clear();
        for (var session : halfClosed) {
            session.markInputClosed();
            server.sessions().markForFlush(session);
        }
        halfClosed.clear();
    }

    private void evictClients() {
        server.clientEviction().evict(client -> server.close(client, true));
    }

    /// Allocates the array for a large value that a session is sending. Reading is suspended until
    /// the array is ready.
    private void allocateLargeValue(Session session) {
        if (session.isClosing()) return;
        boolean isReserved = session.requests().reserve();
        int length = session.requests().requestAllocation();
        if (length == 0 && !isReserved) return;
        server.memory().track(session);
        evictClients();
        if (length == 0 || session.isClosed()) return;
        boolean isAllocating =
                server.environment()
                        .machine()
                        .allocateAsync(
                                length,
                                array -> {
                                    pendingTasks.add(() -> receiveInto(session, array));
                                    requestTurn.run();
                                });
        if (isAllocating) session.link().read(false);
    }

    private void receiveInto(Session session, byte[] array) {
        if (session.isClosed()) return;
        session.requests().receiveInto(array);
        server.memory().track(session);
        session.link().read(true);
    }

    @Override
    public void opened(Link link) {
        server.onAccepted(link);
    }

    @Override
    public void refused(String reason) {
        errorLog.log("Error accepting a client connection: " + reason);
    }

    @Override
    public void received(Link link, Incoming bytes) {
        var session = server.sessions().of(link);
        if (session == null || session.isClosing()) return;
        int length = bytes.length();
        var requests = session.requests();
        byte[] buffer;
        try {
            buffer = requests.ensureWritable(length);
        } catch (ProtocolException | OutOfMemoryError _) {
            server.log()
                    .warning(
                            "Closing client: not enough memory for its request: "
                                    + server.describe(session));
            server.close(session, true);
            return;
        }
        bytes.copyTo(buffer, requests.writeIndex());
        if (buffer.length > BufferPool.MEDIUM_SIZE) server.memory().track(session);
        requests.commitWrite(length);
        session.recordInput(length);
        server.statistics().inputBytes += length;
        server.statistics().reads++;
        requestTurnIfIdle();
        readySessions.add(session);
    }

    /// Handles end of input. Requests already received are served before the session ends.
    @Override
    public void finished(Link link) {
        var session = server.sessions().of(link);
        if (session == null) return;
        requestTurnIfIdle();
        halfClosed.add(session);
    }

    private void requestTurnIfIdle() {
        if (readySessions.isEmpty() && halfClosed.isEmpty()) requestTurn.run();
    }

    /// Ends the session. Redis serves all that it has read before it replies, so a pipeline that
    /// was interrupted for other clients is finished first, even if its first replies caused a
    /// reset.
    @Override
    public void closed(Link link) {
        var session = server.sessions().of(link);
        if (session == null) return;
        if (session.isDeferred()) {
            finished(link);
            return;
        }
        readySessions.remove(session);
        halfClosed.remove(session);
        server.onClosed(session);
    }
}
