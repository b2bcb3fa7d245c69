package hearsay.simulations.simulator.load.workload;

import hearsay.client.connection.Answer;
import hearsay.client.connection.Connection;
import hearsay.client.connection.ConnectionFailure;
import hearsay.client.connection.Reply;
import hearsay.client.routing.RequestOptions;
import hearsay.simulations.simulator.judge.history.ClientCall;
import hearsay.simulations.simulator.judge.history.OperationOutcome;
import hearsay.simulations.simulator.judge.history.RequestFailure;
import java.util.ArrayList;
import java.util.List;

/// An optimistic transaction. A GET locates the node; then WATCH, GET, MULTI, SET and EXEC are sent
/// on the connection to that node, which no other client uses meanwhile.
///
/// Source: Redis documentation, "Transactions", "Optimistic locking using check-and-set".
final class CompareAndSet extends PendingOperation {

    private static final byte[] GET = ValueCodec.ascii("GET");
    private static final byte[] WATCH = ValueCodec.ascii("WATCH");
    private static final byte[] SET = ValueCodec.ascii("SET");
    private static final byte[][] MULTI = {ValueCodec.ascii("MULTI")};
    private static final byte[][] EXEC = {ValueCodec.ascii("EXEC")};
    private static final byte[][] UNWATCH = {ValueCodec.ascii("UNWATCH")};

    private final byte[] keyBytes;
    private final byte[] valueBytes;

    CompareAndSet(
            OperationExecutor worker, String key, byte[] keyBytes, long value, byte[] valueBytes) {
        super(worker, key, ClientCall.GETSET, value);
        this.keyBytes = keyBytes;
        this.valueBytes = valueBytes;
    }

    @Override
    void send() {
        worker.redis().send(this, RequestOptions.NONE, GET, keyBytes);
    }

    @Override
    void onSuccess(Connection from, Reply reply) {
        var watch = new byte[][] {WATCH, keyBytes};
        var get = new byte[][] {GET, keyBytes};
        from.sendTogether(new BatchReplyCollector(from, 2, false), watch, get);
    }

    private void onWatchReplies(Connection connection, List<Reply> replies) {
        var value = replies.get(1);
        if (replies.get(0) instanceof Reply.Failure || value instanceof Reply.Failure) {
            connection.sendTogether(
                    new BatchReplyCollector(connection, 1, false), new byte[][][] {UNWATCH});
            return;
        }
        var set = new byte[][] {SET, keyBytes, valueBytes};
        connection.sendTogether(
                new BatchReplyCollector(connection, 3, true, value), MULTI, set, EXEC);
    }

    private void onExecReply(Connection connection, Reply previousValue, Reply exec) {
        complete(
                switch (exec) {
                    case Reply.Failure failure -> new OperationOutcome.Refused(failure);
                    case Reply.Nil _ -> OperationOutcome.CONFLICT;
                    default -> ReplyConverter.toOutcome(previousValue);
                },
                connection);
    }

    /// Collects the replies to a batch of commands.
    private final class BatchReplyCollector implements Answer {

        private final Connection connection;
        private final boolean isCommit;
        private final Reply previousValue;
        private final List<Reply> replies = new ArrayList<>(3);
        private int remaining;

        BatchReplyCollector(Connection connection, int remaining, boolean isCommit) {
            this(connection, remaining, isCommit, Reply.Nil.NIL);
        }

        BatchReplyCollector(
                Connection connection, int remaining, boolean isCommit, Reply previousValue) {
            this.connection = connection;
            this.remaining = remaining;
            this.isCommit = isCommit;
            this.previousValue = previousValue;
        }

        @Override
        public void answered(Reply reply) {
            replies.add(reply);
            if (--remaining > 0) return;
            switch (replies.size()) {
                case 3 -> onExecReply(connection, previousValue, reply);
                case 2 -> onWatchReplies(connection, replies);
                default ->
                        CompareAndSet.this.failed(
                                RequestFailure.of(
                                        RequestFailure.Kind.REPORTED,
                                        "the node would not be watched"),
                                false);
            }
        }

        @Override
        public void failed(ConnectionFailure failure) {
            if (--remaining > 0) return;
            boolean maybeExecuted = isCommit && failure.maybeExecuted();
            CompareAndSet.this.failed(RequestFailure.of(failure), maybeExecuted);
        }
    }
}
