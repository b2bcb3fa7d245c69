package hearsay.simulations.run.realtime;

import hearsay.client.connection.Reply;
import hearsay.gossip.migration.OtherDatabases;
import hearsay.simulations.faults.testbed.ClientConnection;
import hearsay.simulations.launcher.process.ProcessOperator;
import hearsay.simulations.launcher.program.RespConnection;
import hearsay.simulations.simulator.world.WorldPlan;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.function.Consumer;

/// Sends the nemesis' commands to real processes. They are sent in order on a thread of their own,
/// so that a node that does not answer delays no other kind of fault. Callbacks run as tasks.
final class RealOperator extends ProcessOperator implements AutoCloseable {

    private final ProcessGroup group;
    private final WorldPlan plan;
    private final TaskQueue tasks;
    private final Runnable afterCommand;
    private final ExecutorService sender =
            Executors.newSingleThreadExecutor(
                    Thread.ofPlatform().name("operator").daemon().factory());
    private final List<Session> openSessions = new ArrayList<>();
    private int pendingCount;

    /// @param afterCommand runs before each callback, because the command may have changed the
    ///   roles
    RealOperator(ProcessGroup group, WorldPlan plan, TaskQueue tasks, Runnable afterCommand) {
        super(group.directory(), group::state, ProcessGroup.REPLY_TIMEOUT_MILLIS);
        this.group = group;
        this.plan = plan;
        this.tasks = tasks;
        this.afterCommand = afterCommand;
    }

    boolean isBusy() {
        return pendingCount > 0 || !openSessions.isEmpty();
    }

    @Override
    public Session open(Duration replyTimeout) {
        var session = new BackgroundSession(super.open(replyTimeout));
        openSessions.add(session);
        return session;
    }

    /// Opens a connection with a thread of its own, because its reply may take any time.
    void connect(int port, ClientConnection.Listener listener) {
        Thread.ofPlatform().name("client of " + port).daemon().start(() -> listen(port, listener));
    }

    private void listen(int port, ClientConnection.Listener listener) {
        try (var connection = connect(port)) {
            tasks.after(0, () -> listener.onOpened(new Client(connection)));
            connection.listen(reply ->
                    tasks.after(
                            0,
                            () -> {
                                afterCommand.run();
                                listener.onReply(reply);
                            }));
        } catch (IOException _) {
            // To a client, a refused or reset connection is a closed one.
        }
        tasks.after(0, listener::onClosed);
    }

    private record Client(RespConnection connection) implements ClientConnection {
        @Override
        public void send(List<byte[]> command) {
            try {
                connection.tell(command);
            } catch (IOException _) {
                close();
            }
        }

        @Override
        public void close() {
            connection.close();
        }
    }

    /// A scenario goes on if the source does not answer, and retries the migration.
    @Override
    public boolean hasKeysInOtherDatabases(int port, int slot) {
        return info(port, "keyspace").filter(OtherDatabases::haveKeys).isPresent();
    }

    @Override
    public String masterNameOf(int port) {
        return plan.masterName(
                group.member(port).kind().isSentinel() ? 0 : plan.shardIndexOf(port));
    }

    @Override
    public void close() {
        List.copyOf(openSessions).forEach(Session::close);
        sender.close();
    }

    private final class BackgroundSession implements Session {

        /// Only the sender's thread uses it.
        private final Session blocking;

        BackgroundSession(Session blocking) {
            this.blocking = blocking;
        }

        @Override
        public void send(
                int port,
                List<byte[]> command,
                Consumer<Reply> onReply,
                Consumer<String> onFailure) {
            pendingCount++;
            sender.execute(() ->
                    blocking.send(
                            port,
                            command,
                            reply -> complete(() -> onReply.accept(reply)),
                            reason -> complete(() -> onFailure.accept(reason))));
        }

        private void complete(Runnable callback) {
            tasks.after(
                    0,
                    () -> {
                        afterCommand.run();
                        callback.run();
                        pendingCount--;
                    });
        }

        @Override
        public void close() {
            openSessions.remove(this);
            sender.execute(blocking::close);
        }
    }
}
