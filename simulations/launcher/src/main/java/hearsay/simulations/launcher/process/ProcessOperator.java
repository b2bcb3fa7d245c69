package hearsay.simulations.launcher.process;

import hearsay.client.connection.Reply;
import hearsay.gossip.migration.MigrationDialect;
import hearsay.gossip.migration.OtherDatabases;
import hearsay.node.proxy.OldConnections;
import hearsay.simulations.console.CommandFailedException;
import hearsay.simulations.faults.testbed.Operator;
import hearsay.simulations.launcher.process.reshard.AtomicSlotMover;
import hearsay.simulations.launcher.program.NodeKind;
import hearsay.simulations.launcher.program.RespConnection;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Supplier;

/// Sends the nemesis' commands to real processes, and waits for each reply.
public class ProcessOperator implements Operator {

    private static final int FAILOVER_TIMEOUT_SECONDS = 20;

    private final Path directory;
    private final Supplier<StateFile> state;
    private final int replyTimeoutMillis;

    /// @param state returns the current processes of the cluster in the directory
    public ProcessOperator(Path directory, Supplier<StateFile> state, int replyTimeoutMillis) {
        this.directory = directory;
        this.state = state;
        this.replyTimeoutMillis = replyTimeoutMillis;
    }

    @Override
    public Session open() {
        return open(Duration.ofMillis(replyTimeoutMillis));
    }

    @Override
    public Session open(Duration replyTimeout) {
        Map<Integer, RespConnection> connections = new TreeMap<>();
        return new Session() {
            @Override
            public void send(
                    int port,
                    List<byte[]> command,
                    Consumer<Reply> onReply,
                    Consumer<String> onFailure) {
                Reply reply;
                try {
                    var connection = connections.get(port);
                    if (connection == null) {
                        connection = member(port).connect(directory, (int) replyTimeout.toMillis());
                        connections.put(port, connection);
                    }
                    reply = connection.exchange(command);
                } catch (IOException e) {
                    // A late reply must not be matched to a later command.
                    var failed = connections.remove(port);
                    if (failed != null) failed.close();
                    onFailure.accept(String.valueOf(e.getMessage()));
                    return;
                }
                onReply.accept(reply);
            }

            @Override
            public void close() {
                connections.values().forEach(RespConnection::close);
            }
        };
    }

    private LaunchedMember member(int port) {
        return state.get().members().stream()
                .filter(each -> each.port() == port)
                .findAny()
                .orElseThrow();
    }

    protected RespConnection connect(int port) throws IOException {

        return member(port).connect(directory, replyTimeoutMillis);
    }

    @Override
    public String hostOf(int port) {
        return member(port).host();
    }

    @Override
    public List<String> migrateLogin(int port) {
        return member(port).access(directory).migrateLogin();
    }

    @Override
    public Optional<MigrationDialect> migrationDialect() {
        return AtomicSlotMover.commonDialect(
                state.get().members().stream()
                        .map(LaunchedMember::port)
                        .flatMap(port -> info(port, "server").stream())
                        .toList());
    }

    /// A source that does not answer may have such keys, which must not be dropped with the slot.
    @Override
    public boolean hasKeysInOtherDatabases(int port, int slot) {
        return OtherDatabases.haveKeys(
                info(port, "keyspace")
                        .orElseThrow(() ->
                                new CommandFailedException(
                                        port + " does not answer, so its slots cannot be moved.")));
    }

    /// Returns a section of INFO; empty if the node does not answer.
    protected Optional<String> info(int port, String section) {
        if (member(port).process().filter(Signal::isStopped).isPresent()) return Optional.empty();
        try (var node = connect(port)) {
            return Optional.of(node.call("INFO", section));
        } catch (IOException _) {
            return Optional.empty();
        }
    }

    @Override
    public String masterNameOf(int port) {
        return new ProcessDirectory(member(port).directory(directory))
                .valueOf(NodeKind.SENTINEL, "sentinel monitor")
                .orElse(SentinelProcesses.MASTER_NAME);
    }

    @Override
    public void replaceManagedMaster(
            Optional<OldConnections> oldConnections, Runnable onCompleted) {
        var primary = PrimaryProcess.of(directory).orElseThrow();
        try {
            primary.failover(
                    oldConnections.orElse(primary.settings().oldConnections()),
                    FAILOVER_TIMEOUT_SECONDS);
        } catch (InterruptedException _) {
            throw CommandFailedException.interrupted();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        onCompleted.run();
    }
}
