package hearsay.simulations.simulator.run.step;

import hearsay.client.connection.Reply;
import hearsay.simulations.faults.testbed.ClientConnection;
import hearsay.simulations.faults.testbed.Operator;
import hearsay.simulations.faults.testbed.ScenarioTestbed;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/// A connection of the steps to one node. Replies wait here until a step takes them.
final class StepClient implements Operator.Session, ClientConnection.Listener {
    /// @param onReply lets the nemesis log the reply
    private record Request(
            List<byte[]> command, Consumer<Reply> onReply, Consumer<String> onFailure) {}

    final int port;
    private final ScenarioTestbed testbed;
    private final long startCount;
    private final ArrayDeque<Request> unanswered = new ArrayDeque<>();
    private final ArrayDeque<Reply> replies = new ArrayDeque<>();
    private @Nullable ClientConnection connection;
    private Runnable onChange = () -> {};
    private boolean isClosed;

    /// An error may quote a password that a command has had.
    boolean hasSentSecret;

    StepClient(ScenarioTestbed testbed, int port) {
        this.testbed = testbed;
        this.port = port;
        startCount = testbed.processes().startCount(port);
        testbed.connect(port, this);
    }

    boolean wasOpened() {
        return connection != null;
    }

    boolean isClosed() {
        return isClosed;
    }

    /// Returns whether the process that it has connected to has been replaced.
    boolean isOutdated() {
        return testbed.processes().startCount(port) != startCount;
    }

    /// Returns whether a fault keeps the node from serving this connection.
    boolean isStalled() {
        return testbed.processes().isPaused(port) || testbed.isCutOff(port);
    }

    boolean hasReply() {
        return !replies.isEmpty();
    }

    boolean isIdle() {
        return unanswered.isEmpty() && replies.isEmpty();
    }

    /// Returns the reply to the last command if it is an error that no step has taken.
    Optional<Reply.Failure> lastError() {
        return unanswered.isEmpty() && replies.peekLast() instanceof Reply.Failure error
                ? Optional.of(error)
                : Optional.empty();
    }

    boolean isUnread(Reply reply) {
        return replies.contains(reply);
    }

    Optional<Reply> takeReply() {
        return Optional.ofNullable(replies.poll());
    }

    /// Runs an action once: when a condition holds, the connection is closed, or the time is up.
    void await(BooleanSupplier condition, long timeoutNanos, Runnable action) {
        Runnable check =
                () -> {
                    if (isClosed || condition.getAsBoolean()) endWait(action);
                };
        onChange = check;
        testbed.at(
                testbed.nanos() + timeoutNanos,
                () -> {
                    if (onChange == check) endWait(action);
                });
        check.run();
    }

    private void endWait(Runnable action) {
        onChange = () -> {};
        action.run();
    }

    @Override
    public void send(
            int samePort,
            List<byte[]> command,
            Consumer<Reply> onReply,
            Consumer<String> onFailure) {
        if (isClosed) return;
        unanswered.add(new Request(command, onReply, onFailure));
        if (connection != null) connection.send(command);
    }

    @Override
    public void onOpened(ClientConnection opened) {
        connection = opened;
        if (isClosed) opened.close();
        unanswered.forEach(request -> opened.send(request.command));
        onChange.run();
    }

    @Override
    public void onReply(Reply reply) {
        if (!unanswered.isEmpty()) unanswered.remove().onReply.accept(reply);
        replies.add(reply);
        onChange.run();
    }

    @Override
    public void onClosed() {
        isClosed = true;
        while (!unanswered.isEmpty()) unanswered.remove().onFailure.accept("closed");
        onChange.run();
    }

    @Override
    public void close() {
        onChange = () -> {};
        onClosed();
        if (connection != null) connection.close();
    }
}
