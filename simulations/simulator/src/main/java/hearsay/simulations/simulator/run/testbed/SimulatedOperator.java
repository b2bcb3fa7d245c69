package hearsay.simulations.simulator.run.testbed;

import hearsay.client.connection.Connection;
import hearsay.client.connection.ConnectionSettings;
import hearsay.client.connection.Endpoint;
import hearsay.client.connection.MalformedReply;
import hearsay.client.connection.Ports;
import hearsay.client.connection.Reply;
import hearsay.client.connection.ReplyParser;
import hearsay.gossip.migration.MigrationDialect;
import hearsay.gossip.version.Difference;
import hearsay.node.link.Link;
import hearsay.node.link.LinkListener;
import hearsay.node.link.Links;
import hearsay.node.proxy.OldConnections;
import hearsay.simulations.faults.testbed.ClientConnection;
import hearsay.simulations.faults.testbed.Operator;
import hearsay.simulations.simulator.load.workload.SimulatedEventLoop;
import hearsay.simulations.simulator.world.Login;
import hearsay.simulations.simulator.world.World;
import hearsay.simulations.simulator.world.network.NetworkEndpoint;
import hearsay.simulations.simulator.world.network.TcpLink;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/// An operator who runs redis-cli on a simulated machine of its own.
final class SimulatedOperator implements Operator {

    private static final String IP = "10.255.255.254";
    private static final String LOCAL_IP = "10.255.255.251";
    private static final long LINE_TIMEOUT_MILLIS = 5_000;
    private static final int SESSION_TIMEOUT_MILLIS = 2_000;

    /// redis-cli's interval. Only a probe shows that a machine has lost its power after a command.
    private static final long KEEPALIVE_NANOS = TimeUnit.SECONDS.toNanos(15);

    private final World world;
    private @Nullable NetworkEndpoint endpoint;
    private @Nullable NetworkEndpoint localEndpoint;

    SimulatedOperator(World world) {
        this.world = world;
    }

    private Login loginAt(int port) {
        return world.sentinels().contains(world.host(port))
                ? Login.NONE
                : Login.ofClients(world.plan());
    }

    @Override
    public List<String> migrateLogin(int port) {
        var words = new ArrayList<>(loginAt(port).arguments());
        if (!words.isEmpty()) words.addFirst(words.size() == 1 ? "AUTH" : "AUTH2");
        return words;
    }

    @Override
    public long declaredMigrationNanos(int fromPort, int toPort) {
        var source = world.host(fromPort);
        var components = source.components();
        var member = source.member();
        if (components == null || member == null) return 0;
        var declared = components.server().environment().machine().declaredData();
        if (declared.bytes() == 0) return 0;
        long bandwidth = world.network().bytesPerSecond(source.ip(), world.host(toPort).ip());
        long rate = Math.min(declared.migrationBytesPerSecond(), bandwidth);
        return (long) (1e9 * declared.bytes() / Math.max(1, member.mySlots().size()) / rate);
    }

    @Override
    public boolean refusesDeclaredData(int port) {
        var components = world.host(port).components();
        return components != null && components.server().eviction().isFullWithoutEviction();
    }

    private Links links() {
        if (endpoint == null) endpoint = world.network().attach(IP);
        return endpoint.links();
    }

    @Override
    public Session open() {
        return new Connections(links(), SESSION_TIMEOUT_MILLIS);
    }

    @Override
    public Session open(Duration replyTimeout) {
        return new Connections(links(), replyTimeout.toMillis());
    }

    /// Opens connections as from each node's own machine.
    Session openLocal() {
        if (localEndpoint == null) localEndpoint = world.network().attachEverywhere(LOCAL_IP);
        return new Connections(localEndpoint.links(), SESSION_TIMEOUT_MILLIS);
    }

    void connect(int port, ClientConnection.Listener listener) {
        var ports = new Ports(links(), new SimulatedEventLoop(world.eventQueue()));
        var _ =
                Connection.openListening(
                                Endpoint.of(world.host(port).address()),
                                settingsFor(port),
                                ports,
                                listener::onReply)
                        .whenComplete((opened, _) -> {
                            if (opened == null) {
                                listener.onClosed();
                                return;
                            }
                            var _ = opened.closed().thenRun(listener::onClosed);
                            listener.onOpened(new Client(opened));
                        });
    }

    boolean isCutOff(int port) {
        return world.network().isBlocked(IP, world.host(port).ip());
    }

    private ConnectionSettings settingsFor(int port) {
        return loginAt(port)
                .applyTo(
                        ConnectionSettings.DEFAULT
                                .withProtocol(2)
                                .withTimeouts(SESSION_TIMEOUT_MILLIS, SESSION_TIMEOUT_MILLIS));
    }

    private record Client(Connection connection) implements ClientConnection {
        @Override
        public void send(List<byte[]> command) {
            connection.tell(command.toArray(byte[][]::new));
        }

        @Override
        public void close() {
            connection.close();
        }
    }

    @Override
    public void sendSlowLine(int port, String line, Duration takes, Consumer<Outcome> onOutcome) {
        var host = world.host(port);
        if (world.sentinels().contains(host))
            onOutcome.accept(
                    new Outcome(false, "not sent, because takes does not apply to a Sentinel"));
        else
            sendLine(
                    port,
                    line,
                    link -> host.declareDuration(link.localAddress(), takes),
                    onOutcome);
    }

    @Override
    public void sendLine(int port, String line, Consumer<Outcome> onOutcome) {
        sendLine(port, line, _ -> {}, onOutcome);
    }

    private void sendLine(
            int port, String line, Consumer<Link> beforeSending, Consumer<Outcome> onOutcome) {
        loginAt(port)
                .applyTo(links())
                .open(
                        hostOf(port),
                        port,
                        LINE_TIMEOUT_MILLIS,
                        new LinkListener() {
                            private final ReplyParser parser = new ReplyParser();
                            private boolean isOver;

                            @Override
                            public void opened(Link link) {
                                beforeSending.accept(link);
                                var bytes = (line + "\r\n").getBytes(StandardCharsets.UTF_8);
                                link.write(bytes, 0, bytes.length);
                                link.flush();
                                keepAlive((TcpLink) link);
                            }

                            private void keepAlive(TcpLink link) {
                                world.eventQueue()
                                        .after(
                                                KEEPALIVE_NANOS,
                                                () -> {
                                                    if (isOver) return;
                                                    var _ = link.probe();
                                                    keepAlive(link);
                                                });
                            }

                            @Override
                            public void refused(String reason) {
                                onOutcome.accept(new Outcome(false, reason));
                            }

                            @Override
                            public void received(Link link, Incoming bytes) {
                                try {
                                    parser.feed(
                                            bytes, reply -> finish(link, outcomeOf(line, reply)));
                                } catch (MalformedReply _) {
                                    finish(link, new Outcome(true, "a reply that is not RESP"));
                                }
                            }

                            private void finish(Link link, Outcome outcome) {
                                if (isOver) return;
                                isOver = true;
                                onOutcome.accept(outcome);
                                link.close(true);
                            }

                            @Override
                            public void closed(Link link) {
                                if (!isOver) onOutcome.accept(Outcome.NO_REPLY);
                                isOver = true;
                            }
                        });
    }

    /// The event log has a status and an error with the first character of their encoding.
    private static Outcome outcomeOf(String line, Reply reply) {
        Outcome outcome = Outcome.of(line, reply);
        String prefix =
                reply instanceof Reply.Failure ? "-" : reply instanceof Reply.Status ? "+" : "";
        return new Outcome(outcome.isSuccess(), prefix + outcome.text(), outcome.reply());
    }

    @Override
    public String hostOf(int port) {
        return world.host(port).address().ip();
    }

    @Override
    public Optional<MigrationDialect> migrationDialect() {
        var dialects = new LinkedHashSet<Optional<MigrationDialect>>();
        for (var host : world.hosts()) {
            var binary = host.binary();
            if (binary != null) dialects.add(MigrationDialect.of(Difference.of(binary.release())));
            var components = host.components();
            if (components != null)
                dialects.add(
                        MigrationDialect.of(
                                components.server().settings().server().version().differences()));
        }
        return dialects.size() == 1 ? dialects.getFirst() : Optional.empty();
    }

    @Override
    public boolean hasKeysInOtherDatabases(int port, int slot) {
        var components = world.host(port).components();
        if (components == null) return false;
        for (var db : components.server().keyspaces().all())
            if (db.index() > 0 && db.slotKeys().count(slot) > 0) return true;
        return false;
    }

    @Override
    public String masterNameOf(int port) {
        var host = world.host(port);
        return world.plan().masterName(world.sentinels().contains(host) ? 0 : world.groupOf(host));
    }

    @Override
    public void replaceManagedMaster(
            Optional<OldConnections> oldConnections, Runnable onCompleted) {
        var mode =
                oldConnections.orElseGet(
                        () -> world.plan().managed().orElseThrow().oldConnections());
        var _ = Objects.requireNonNull(world.managedService()).failover(mode, onCompleted);
    }

    /// Has one connection for each node, opened on first use.
    private final class Connections implements Session {

        private final Ports ports;
        private final long replyTimeoutMillis;
        private final Map<Integer, Connection> connections = new LinkedHashMap<>();

        Connections(Links links, long replyTimeoutMillis) {
            this.replyTimeoutMillis = replyTimeoutMillis;
            ports = new Ports(links, new SimulatedEventLoop(world.eventQueue()));
        }

        @Override
        public void send(
                int port,
                List<byte[]> command,
                Consumer<Reply> onReply,
                Consumer<String> onFailure) {
            var connection = connections.get(port);
            if (connection == null || !connection.isOpen()) {
                connect(port, () -> send(port, command, onReply, onFailure), onFailure);
                return;
            }
            var _ =
                    connection
                            .send(command.toArray(byte[][]::new))
                            .whenComplete((reply, failure) -> {
                                if (reply != null) {
                                    onReply.accept(reply);
                                    return;
                                }
                                // A late reply must not be matched to a later command.
                                var failed = connections.remove(port);
                                if (failed != null) failed.close();
                                onFailure.accept(
                                        String.valueOf(
                                                Objects.requireNonNull(failure).getMessage()));
                            });
        }

        private void connect(int port, Runnable onOpened, Consumer<String> onFailure) {

            var _ =
                    Connection.open(
                                    Endpoint.of(world.host(port).address()),
                                    settingsFor(port)
                                            .withTimeouts(
                                                    SESSION_TIMEOUT_MILLIS, replyTimeoutMillis),
                                    ports)
                            .whenComplete((opened, failure) -> {
                                if (opened == null) {
                                    onFailure.accept(
                                            String.valueOf(
                                                    Objects.requireNonNull(failure).getMessage()));
                                    return;
                                }
                                connections.put(port, opened);
                                onOpened.run();
                            });
        }

        @Override
        public void close() {
            // A request that fails removes its connection.
            List.copyOf(connections.values()).forEach(Connection::close);
        }
    }
}
