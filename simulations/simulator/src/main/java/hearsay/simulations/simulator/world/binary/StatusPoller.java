package hearsay.simulations.simulator.world.binary;

import static java.nio.charset.StandardCharsets.UTF_8;

import hearsay.client.connection.Reply;
import hearsay.client.connection.ReplyParser;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.function.LongSupplier;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Asks a real server for its status, on a connection that bypasses the network.
///
/// A query changes the server's counters and may change its random numbers. It is therefore sent at
/// moments that depend only on the run, never on who looks at the result: with a turn that the
/// server has anyway, about ten times a second, and after each event that it logs.
final class StatusPoller implements Connection {

    /// A little less than the period of the server's cron, so that every tick carries a query.
    private static final long PERIOD_NANOS = 95_000_000;

    /// The queries about the cluster scan all slots, which takes longer than a tick of the cron.
    /// They are sent at this period, unless there is a sign of a change.
    private static final long CLUSTER_PERIOD_NANOS = 1_000_000_000;

    /// Twice the longest period of the server's cron.
    private static final long MAX_STATUS_AGE_NANOS = 2_000_000_000;

    private static final String AUTH = "AUTH";
    private static final String CLIENT_ADDRESS = "127.0.0.1:1";

    private final SocketTable sockets;
    private final LongSupplier nanos;
    private final String serverAddress;
    private final List<String> login;
    private final UnaryOperator<String> renamer;
    private List<String> queries;
    private @Nullable String extraQuery;

    /// The queries of the round in progress that have not been answered.
    private final Deque<String> unanswered = new ArrayDeque<>();

    private final Map<String, Reply> replies = new HashMap<>(); // never iterated
    private ReplyParser parser = new ReplyParser();
    private OptionalInt socketId = OptionalInt.empty();
    private @Nullable ReportedStatus status;
    private long askedNanos;
    private long dueNanos;
    private long clusterDueNanos;
    private boolean isFinishing;

    /// @param login the arguments of AUTH; empty if the server needs none
    StatusPoller(
            SocketTable sockets,
            LongSupplier nanos,
            int port,
            List<String> queries,
            List<String> login,
            UnaryOperator<String> renamer) {
        this.renamer = renamer;
        this.login = login;
        this.sockets = sockets;
        this.nanos = nanos;
        this.queries = queries;
        serverAddress = "127.0.0.1:" + port;
    }

    /// Returns the last status; null until the server has reported one.
    @Nullable ReportedStatus status() {
        return status;
    }

    /// Returns whether the server has stopped answering, as it does in a blocking command.
    boolean isOverdue() {
        return status != null && nanos.getAsLong() - status.askedNanos() > MAX_STATUS_AGE_NANOS;
    }

    /// Starts a round if one is due and none is in progress.
    void poll() {
        if (nanos.getAsLong() < dueNanos || !unanswered.isEmpty()) return;
        dueNanos = isFinishing ? Long.MAX_VALUE : nanos.getAsLong() + PERIOD_NANOS;
        askedNanos = nanos.getAsLong();
        if (socketId.isEmpty()) connect();
        // The end of a suspicion is neither logged nor saved.
        boolean isClusterDue =
                isFinishing
                        || nanos.getAsLong() >= clusterDueNanos
                        || status == null
                        || status.hasSuspects();
        if (isClusterDue) clusterDueNanos = nanos.getAsLong() + CLUSTER_PERIOD_NANOS;
        var request = new StringBuilder();
        for (String query : queries) {
            if (!isClusterDue
                    && (query.startsWith("CLUSTER") || query.equals(ReportedStatus.KEYSPACE)))
                continue;
            unanswered.add(query);
            request.append(renamer.apply(query)).append("\r\n");
        }
        if (extraQuery != null) {
            unanswered.add(extraQuery);
            request.append(renamer.apply(extraQuery)).append("\r\n");
            extraQuery = null;
        }
        send(request);
    }

    private void connect() {
        socketId = OptionalInt.of(sockets.accept(this, CLIENT_ADDRESS, serverAddress));
        clusterDueNanos = 0;
        if (login.isEmpty()) return;
        var request = new StringBuilder("*" + (login.size() + 1) + "\r\n$4\r\nAUTH\r\n");
        for (String word : login)
            request.append("$%s\r\n%s\r\n".formatted(word.getBytes(UTF_8).length, word));
        unanswered.add(AUTH);
        send(request);
    }

    private void send(CharSequence request) {
        sockets.onReceived(socketId.getAsInt(), request.toString().getBytes(UTF_8));
    }

    /// Makes a full round due, because the status has probably changed.
    void invalidate() {
        if (!isFinishing) dueNanos = 0;
        invalidateCluster();
    }

    /// Makes the next round ask about the cluster too.
    void invalidateCluster() {
        clusterDueNanos = 0;
    }

    /// Makes a last round due, with further queries. The status does not change after it, so that
    /// those of all servers are from the same moment.
    void finish(List<String> finalQueries) {
        if (isFinishing) return;
        isFinishing = true;
        dueNanos = 0;
        add(finalQueries);
    }

    /// Adds queries to all further rounds.
    void add(List<String> more) {
        if (queries.containsAll(more)) return;
        queries = Stream.concat(queries.stream(), more.stream()).distinct().toList();
        invalidateCluster();
    }

    /// Adds a query to the next round only.
    void addOnce(String query) {
        extraQuery = query;
    }

    boolean isPending(String query) {
        return query.equals(extraQuery) || unanswered.contains(query);
    }

    boolean isFinished() {
        return dueNanos == Long.MAX_VALUE && unanswered.isEmpty();
    }

    @Override
    public void write(byte[] bytes) {
        parser.feed(bytes, 0, bytes.length, this::onReply);
    }

    private void onReply(Reply reply) {
        String query = unanswered.remove();
        if (reply instanceof Reply.Failure failure && !ReportedStatus.isUnavailable(reply))
            throw new ServerException(
                    "The simulator needs %s to observe a real server, but the reply was: %s"
                            .formatted(query, failure.text()));
        // The view of the cluster stays as it was while a server refuses to report it.
        if (!ReportedStatus.isUnavailable(reply) || query.equals("PING")) replies.put(query, reply);
        // A cluster node that starts by loading its data has no view yet, and so no status.
        boolean isComplete = status != null || replies.keySet().containsAll(queries);
        if (unanswered.isEmpty() && isComplete)
            status = new ReportedStatus(Map.copyOf(replies), status, askedNanos);
    }

    /// Sentinels close all connections of clients when they reconfigure a server.
    @Override
    public void close() {
        socketId = OptionalInt.empty();
        parser = new ReplyParser();
        if (!unanswered.isEmpty()) dueNanos = 0;
        unanswered.clear();
    }
}
