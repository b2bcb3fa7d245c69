package hearsay.simulations.serve.real;

import hearsay.client.connection.Reply;
import hearsay.gossip.model.NodeId;
import hearsay.simulations.launcher.process.LaunchedMember;
import hearsay.simulations.launcher.process.ProcessDirectory;
import hearsay.simulations.launcher.process.StateFile;
import hearsay.simulations.launcher.program.NodeAccess;
import hearsay.simulations.launcher.program.RespConnection;
import hearsay.simulations.simulator.world.binary.ReportedStatus;
import hearsay.simulations.testkit.group.GroupNode;
import hearsay.simulations.testkit.group.KitUser;
import hearsay.simulations.testkit.group.MemberView;
import hearsay.simulations.testkit.group.ProcessView;
import hearsay.simulations.testkit.group.ReportedViews;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.SocketTimeoutException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/// A node of a group in another process. It is asked for its view whenever that is needed.
/// Thread-safe.
final class RealNode implements GroupNode {
    private static final int TIMEOUT_MILLIS = 2_000;
    private static final Pattern MASTER_PORT = Pattern.compile("master_port:(\\d+)");

    private final int port;
    private final ProxiedPorts ports;
    private volatile Path cluster;
    private final boolean isCluster;
    private volatile NodeAccess access;

    private final Set<String> allIds = ConcurrentHashMap.newKeySet();
    private volatile LaunchedMember member;
    private volatile Optional<ProcessHandle> process;
    private volatile NodeId id = NodeId.random(new SplittableRandom());
    private volatile boolean isPaused;
    private final String masterName;
    private @Nullable RespConnection connection;
    private @Nullable ProcessView view;

    /// A server that has timed out is not asked again before this time, so that it does not delay
    /// every wait.
    private long retryNanos = System.nanoTime();

    RealNode(int port, ProxiedPorts ports, Path cluster, boolean isCluster, String masterName) {
        this.port = port;
        this.ports = ports;
        this.cluster = cluster;
        this.isCluster = isCluster;
        this.masterName = masterName;
        member = findMember(cluster, ports.toServer(port));
        process = member.process();
        access = member.access(cluster);
    }

    /// Follows the node into a new launch on the same ports.
    synchronized void onRelaunched(Path newCluster) {
        cluster = newCluster;
        onStarted();
        access = member.access(cluster);
    }

    private static LaunchedMember findMember(Path cluster, int serverPort) {
        return StateFile.read(cluster).orElseThrow().members().stream()
                .filter(each -> each.port() == serverPort)
                .findAny()
                .orElseThrow();
    }

    synchronized void onStarted() {
        disconnect();
        member = findMember(cluster, member.port());
        process = member.process();
        isPaused = false;
        view = null;
        retryNanos = System.nanoTime();
    }

    void setPaused(boolean paused) {
        isPaused = paused;
    }

    ProcessDirectory directory() {
        return new ProcessDirectory(member.directory(cluster));
    }

    long pid() {
        return member.pid();
    }

    boolean isSentinel() {
        return member.kind().isSentinel();
    }

    boolean sharesProcessWith(RealNode other) {
        return member.sharesProcessWith(other.member);
    }

    RespConnection connect() throws IOException {
        return member.connect(access, TIMEOUT_MILLIS);
    }

    @Override
    public int port() {
        return port;
    }

    @Override
    public NodeId id() {
        return id;
    }

    @Override
    public boolean hasId(String hex) {
        return allIds.contains(hex);
    }

    @Override
    public KitUser kitUser() {
        return new KitUser(access.user(), access.password());
    }

    @Override
    public boolean isUp() {
        return process.filter(ProcessHandle::isAlive).isPresent();
    }

    @Override
    public boolean isPaused() {
        return isPaused && isUp();
    }

    /// A server that is paused, busy or loading keeps its last view.
    @Override
    public synchronized @Nullable ProcessView view() {
        if (!isUp()) return null;
        if (isPaused || System.nanoTime() - retryNanos < 0) return view;
        try {
            return freshView();
        } catch (UncheckedIOException _) {
            return view;
        }
    }

    /// @throws UncheckedIOException if the server does not answer
    synchronized ProcessView freshView() {
        var status =
                ReportedStatus.ask(
                        isCluster,
                        member.kind().isSentinel() ? List.of(masterName) : List.of(),
                        this::query);
        ProcessView current = ReportedViews.of(status, masterName);
        if (current instanceof MemberView own) {
            id = own.id();
            allIds.add(own.id().hex());
        }
        view = current;
        return current;
    }

    /// Returns the value of a directive; empty if the node does not report it.
    Optional<String> setting(String name) {
        List<String> command =
                isSentinel()
                        ? List.of("SENTINEL", "CONFIG", "GET", name)
                        : List.of("CONFIG", "GET", name);
        return call(command) instanceof Reply.Array pair && !pair.items().isEmpty()
                ? Optional.of(pair.items().getLast().text())
                : Optional.empty();
    }

    /// Returns the port to which a replica connects; 0 for other nodes, and without an answer.
    int configuredMasterPort() {
        if (isCluster || isSentinel() || !isResponsive()) return 0;
        try {
            var field = MASTER_PORT.matcher(call(List.of("INFO", "replication")).text());
            return field.find() ? Integer.parseInt(field.group(1)) : 0;
        } catch (UncheckedIOException _) {
            return 0;
        }
    }

    private Reply query(String line) {
        List<String> words = List.of(line.split(" ", -1));
        Reply reply = call(words);
        if (reply instanceof Reply.Failure && !line.equals("PING"))
            throw new UncheckedIOException(new IOException(this + " answers: " + reply.text()));
        return ports.toProxy(words, reply);
    }

    /// Sends an idempotent command. It is repeated once, because a Sentinel closes a node's
    /// connections when it changes its role.
    synchronized Reply call(List<String> words) {
        boolean mayBeStale = connection != null;
        try {
            if (connection == null) connection = connect();
            return connection.exchange(
                    words.stream().map(word -> word.getBytes(StandardCharsets.UTF_8)).toList());
        } catch (IOException e) {
            disconnect();
            if (e instanceof SocketTimeoutException)
                retryNanos = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(TIMEOUT_MILLIS);
            else if (mayBeStale) return call(words);
            throw new UncheckedIOException(this + " does not answer: " + e.getMessage(), e);
        }
    }

    synchronized void disconnect() {
        if (connection != null) connection.close();
        connection = null;
    }

    @Override
    public String toString() {
        return HOST + ":" + port;
    }
}
