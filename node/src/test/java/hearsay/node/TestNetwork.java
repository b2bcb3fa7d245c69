package hearsay.node;

import hearsay.node.command.Commands;
import hearsay.node.config.Settings;
import hearsay.node.dispatch.Dispatcher;
import hearsay.node.keyspace.Keyspaces;
import hearsay.node.keyspace.StringValue;
import hearsay.node.link.Link;
import hearsay.node.link.LinkListener;
import hearsay.node.link.Links;
import hearsay.node.parts.NodeComponents;
import hearsay.node.port.Environment;
import hearsay.node.resp.InlineArgs;
import hearsay.node.server.Server;
import hearsay.node.server.Session;
import hearsay.node.version.ServerVersion;
import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.PriorityQueue;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.random.RandomGeneratorFactory;
import org.jspecify.annotations.Nullable;

/// Several nodes, each with a port, connected by ordered byte streams and sharing one clock. The
/// test advances the clock, and can close streams or partition nodes; bytes sent across a partition
/// arrive when it heals.
public final class TestNetwork {

    private static final long LATENCY_MILLIS = 1;

    private record Event(long atMillis, long sequence, Runnable action) {}

    private final SortedMap<Integer, Host> hosts = new TreeMap<>();
    private final List<Endpoint> endpoints = new ArrayList<>();
    private final PriorityQueue<Event> events =
            new PriorityQueue<>((a, b) ->
                    a.atMillis != b.atMillis
                            ? Long.compare(a.atMillis, b.atMillis)
                            : Long.compare(a.sequence, b.sequence));
    private long nowMillis = 1_700_000_000_000L;
    private long eventCount;
    private int fragmentSize = Integer.MAX_VALUE;
    private final String version;

    public TestNetwork() {
        this(ServerVersion.DEFAULT.id());
    }

    /// Creates a network whose nodes emulate this server version.
    public TestNetwork(String version) {
        this.version = version;
    }

    public Host host(int port) {
        return hosts.computeIfAbsent(port, p -> new Host(p, false, version));
    }

    /// Returns a node that emulates a different version than the rest.
    public Host host(int port, String otherVersion) {
        return hosts.computeIfAbsent(port, p -> new Host(p, false, otherVersion));
    }

    /// Returns a node in cluster mode.
    public Host member(int port, String... directivesAndValues) {
        return hosts.computeIfAbsent(port, p -> new Host(p, true, version, directivesAndValues));
    }

    public long nowMillis() {
        return nowMillis;
    }

    /// Advances time in 1 ms steps. Every node's cron runs every 100 ms.
    public void advance(long millis) {
        for (long end = nowMillis + millis; nowMillis < end; ) {
            nowMillis++;
            while (!events.isEmpty() && events.peek().atMillis <= nowMillis) {
                events.remove().action.run();
            }
            for (var host : hosts.values()) host.tick();
        }
    }

    /// Splits all further writes into fragments of this size, delivered 1 ms apart.
    public void fragmentWrites(int size) {
        fragmentSize = size;
    }

    /// Closes every stream between the two nodes.
    public void closeStreams(Host source, Host other) {
        for (var end : List.copyOf(endpoints)) {
            if (end.connects(source, other)) end.close(true);
        }
    }

    /// Partitions two nodes until [#heal] is called: existing streams stay open but deliver
    /// nothing, and new ones cannot be opened.
    public void partition(Host source, Host other) {
        source.partitionedPorts.add(other.port);
        other.partitionedPorts.add(source.port);
    }

    public void heal(Host source, Host other) {
        source.partitionedPorts.remove((Integer) other.port);
        other.partitionedPorts.remove((Integer) source.port);
        for (var end : List.copyOf(endpoints)) {
            if (end.connects(source, other)) end.deliverDelayed();
        }
    }

    /// Returns whether messages from `source` cannot reach `other`.
    boolean isUnreachable(Host source, Host other) {
        return other.paused || source.partitionedPorts.contains(other.port);
    }

    @Nullable Host findHost(int port) {
        return hosts.get(port);
    }

    void schedule(long millis, Runnable action) {
        events.add(new Event(nowMillis + millis, eventCount++, action));
    }

    /// A node in the network.
    public final class Host implements LinkListener {

        private final int port;
        private final Server server;
        private final NodeComponents components;
        private final Dispatcher dispatcher;
        private final List<String> log = new ArrayList<>();
        private final List<Integer> partitionedPorts = new ArrayList<>();
        private final TestDisk disk = new TestDisk();
        private final Settings settings = new Settings(new TestDisk().configFiles());
        private boolean paused;
        private long clockOffsetMillis;
        private final @Nullable TestMember member;
        private @Nullable Client client;

        private Host(int port, boolean clustered, String version, String... directivesAndValues) {
            this.port = port;
            Links links = (_, to, timeout, listener) -> open(this, to, timeout, listener);
            var environment =
                    new Environment(
                            () -> Instant.ofEpochMilli(nowMillis + clockOffsetMillis),
                            () -> nowMillis * 1_000_000,
                            RandomGeneratorFactory.of("L64X128MixRandom").create(port),
                            links,
                            (_, text) -> log.add(text),
                            new TestMachine(_ -> {}, Long.MAX_VALUE),
                            disk);
            settings.assign("port", Integer.toString(port));
            settings.assign("enable-debug-command", "yes");
            settings.assign("hearsay-version", version);
            if (clustered) settings.assign("cluster-enabled", "yes");
            var commands = Commands.table(settings.server().version());
            for (int i = 0; i < directivesAndValues.length; i += 2) {
                if (directivesAndValues[i].equals("rename-command")) {
                    commands = Commands.allVersions().of(settings.server().version());
                    commands.rename(directivesAndValues[i + 1], "");
                } else {
                    settings.assign(directivesAndValues[i], directivesAndValues[i + 1]);
                }
            }
            server = new Server(environment, settings, Optional.empty());
            components = NodeComponents.forDataNode(server);
            dispatcher = Commands.startDispatcher(components, commands);
            member = clustered ? new TestMember(TestNetwork.this, this, dispatcher) : null;
        }

        /// Returns the node's cluster member.
        TestMember member() {
            return Objects.requireNonNull(member, "not in cluster mode");
        }

        public NodeComponents components() {
            return components;
        }

        public Server server() {
            return server;
        }

        public TestDisk disk() {
            return disk;
        }

        public List<String> log() {
            return log;
        }

        public int port() {
            return port;
        }

        /// Changes a setting as CONFIG SET does.
        public void set(String directive, String value) {
            settings.set(List.of(directive, value), new Settings.SetContext(true, false));
        }

        /// Steps the server's wall clock.
        public void stepClock(long millis) {
            clockOffsetMillis += millis;
        }

        /// Pauses or resumes the node. Its links stay open.
        public void sleep(boolean pause) {
            paused = pause;
            if (pause) return;
            for (var end : List.copyOf(endpoints)) if (end.other == this) end.deliverDelayed();
        }

        /// Runs a command and returns the reply as redis-cli shows it.
        public String call(String line) {
            if (client == null) client = client();
            return client.call(line);
        }

        public Client client() {
            return new Client(this);
        }

        /// Returns a field of INFO replication, or "".
        public String info(String field) {
            server.now();
            return server.info()
                    .render(List.of("replication"))
                    .lines()
                    .filter(line -> line.startsWith(field + ":"))
                    .map(line -> line.substring(field.length() + 1))
                    .findFirst()
                    .orElse("");
        }

        /// Returns the number of log lines that contain `substring`.
        public long countLogLines(String substring) {
            return log.stream().filter(line -> line.contains(substring)).count();
        }

        /// Sets a key's expiry, as EXPIREAT would.
        public void expireAt(String key, long atMillis) {
            var bytes = key.getBytes(StandardCharsets.UTF_8);
            var db = server.keyspaces().get(0);
            var expiry = server.keyspaces().expiry();
            // As if the command came from the master.
            server.keyspaces().expiry(Keyspaces.ExpiryMode.IGNORE);
            db.expireAt(Objects.requireNonNull(db.lookupWrite(bytes, 0, bytes.length)), atMillis);
            server.keyspaces().expiry(expiry);
        }

        /// Returns every key of every database, with its value and expiry.
        public SortedMap<String, String> dump() {
            var dump = new TreeMap<String, String>();
            for (var db : server.keyspaces().all()) {
                db.forEach(entry -> {
                    var value = ((StringValue) entry.value()).bytes();
                    dump.put(
                            db.index() + "/" + new String(entry.key(), StandardCharsets.UTF_8),
                            new String(value, StandardCharsets.ISO_8859_1)
                                    + " until "
                                    + entry.expireAt());
                });
            }
            return dump;
        }

        private void tick() {
            if (paused) return;
            if (nowMillis % 100 == 0) {
                server.cron();
                if (member != null) member.tick();
                server.flush();
            }
            while (components.storage().hasWork()) components.storage().runSlice();
            if (components.replication().hasWork()) {
                server.now();
                components.replication().sendSlice();
                server.flush();
            }
        }

        @Override
        public void opened(Link link) {
            server.now();
            server.onAccepted(link);
        }

        @Override
        public void refused(String reason) {
            throw new IllegalStateException(reason);
        }

        @Override
        public void received(Link link, Incoming bytes) {
            var session = server.sessions().of(link);
            if (session == null || session.isClosing()) return;
            server.now();
            int length = bytes.length();
            var buffer = session.requests().ensureWritable(length);
            bytes.copyTo(buffer, session.requests().writeIndex());
            session.requests().commitWrite(length);
            dispatcher.serve(session);
            server.flush();
        }

        @Override
        public void closed(Link link) {
            server.now();
            var session = server.sessions().of(link);
            if (session != null) server.onClosed(session);
            server.flush();
        }
    }

    private void open(Host from, int toPort, long timeoutMillis, LinkListener listener) {
        var to = hosts.get(toPort);
        if (to == null) {
            schedule(LATENCY_MILLIS, () -> listener.refused("Connection refused"));
            return;
        }
        if (from.partitionedPorts.contains(toPort)) {
            schedule(timeoutMillis, () -> listener.refused("Connection timed out"));
            return;
        }
        var localEnd = new Endpoint(from, to, listener);
        var remoteEnd = new Endpoint(to, from, to);
        localEnd.peer = remoteEnd;
        remoteEnd.peer = localEnd;
        endpoints.add(localEnd);
        endpoints.add(remoteEnd);
        schedule(
                LATENCY_MILLIS,
                () -> {
                    to.opened(remoteEnd);
                    listener.opened(localEnd);
                });
    }

    /// An endpoint of a stream between two nodes.
    private final class Endpoint implements Link {

        private final Host owner;
        private final Host other;
        private final LinkListener listener;
        private final ByteArrayOutputStream queued = new ByteArrayOutputStream();
        private final List<byte[]> delayed = new ArrayList<>();
        private @Nullable Endpoint peer;
        private boolean open = true;
        private boolean closeNotified;
        private long inFlightBytes;
        private long arrivalMillis;

        Endpoint(Host owner, Host other, LinkListener listener) {
            this.owner = owner;
            this.other = other;
            this.listener = listener;
        }

        boolean connects(Host source, Host target) {
            return (owner == source && other == target) || (owner == target && other == source);
        }

        @Override
        public void write(byte[] bytes, int offset, int length) {
            if (open) queued.write(bytes, offset, length);
        }

        @Override
        public void flush() {
            if (!open || queued.size() == 0) return;
            var bytes = queued.toByteArray();
            queued.reset();
            inFlightBytes += bytes.length;
            for (int from = 0; from < bytes.length; ) {
                int to = (int) Math.min(bytes.length, (long) from + fragmentSize);
                var fragment = Arrays.copyOfRange(bytes, from, to);
                boolean unfragmented = from == 0 && to == bytes.length;
                arrivalMillis =
                        Math.max(
                                nowMillis + LATENCY_MILLIS, arrivalMillis + (unfragmented ? 0 : 1));
                schedule(arrivalMillis - nowMillis, () -> onArrival(fragment));
                from = to;
            }
        }

        /// Delivers bytes, or holds them while the receiver is paused or partitioned.
        private void onArrival(byte[] bytes) {
            if (owner.partitionedPorts.contains(other.port) || other.paused || !delayed.isEmpty()) {
                delayed.add(bytes);
                return;
            }
            deliver(bytes);
        }

        private void deliverDelayed() {
            var bytes = List.copyOf(delayed);
            delayed.clear();
            for (var fragment : bytes) deliver(fragment);
        }

        private void deliver(byte[] bytes) {
            inFlightBytes -= bytes.length;
            var target = Objects.requireNonNull(peer);
            if (!target.open) return;
            target.listener.received(
                    target,
                    new LinkListener.Incoming() {
                        @Override
                        public int length() {
                            return bytes.length;
                        }

                        @Override
                        public void copyTo(byte[] to, int at) {
                            System.arraycopy(bytes, 0, to, at, bytes.length);
                        }
                    });
        }

        @Override
        public long unsent() {
            return queued.size() + inFlightBytes;
        }

        @Override
        public void close(boolean now) {
            if (!open) return;
            if (!now) flush();
            open = false;
            endpoints.remove(this);
            schedule(0, this::notifyClosed);
            var target = peer;
            if (target == null) return;
            // An orderly close arrives after the data.
            schedule(
                    now ? LATENCY_MILLIS : Math.max(LATENCY_MILLIS, arrivalMillis - nowMillis),
                    () -> {
                        target.open = false;
                        endpoints.remove(target);
                        target.notifyClosed();
                    });
        }

        private void notifyClosed() {
            if (closeNotified) return;
            closeNotified = true;
            listener.closed(this);
        }

        @Override
        public boolean isOpen() {
            return open;
        }

        @Override
        public String remoteAddress() {
            return "127.0.0.1:" + other.port;
        }

        @Override
        public String localAddress() {
            return "127.0.0.1:" + owner.port;
        }
    }

    /// A client of one node, without latency.
    public final class Client implements Link {

        private final Host host;
        private final Session session;
        private final ByteArrayOutputStream queued = new ByteArrayOutputStream();
        private final ByteArrayOutputStream received = new ByteArrayOutputStream();
        private boolean open = true;

        private Client(Host host) {
            this.host = host;
            host.server.now();
            host.server.onAccepted(this);
            session = Objects.requireNonNull(host.server.sessions().of(this), "turned away");
        }

        /// Runs a command and returns the reply as redis-cli shows it, or "" if it has not arrived
        /// yet. If the reply is held for a disk write, waits for it.
        public String call(String line) {
            send(line);
            while (session.replies().length() > 0) advance(1);
            return take();
        }

        public void send(String line) {
            var bytes = line.getBytes(StandardCharsets.UTF_8);
            var args = Objects.requireNonNull(InlineArgs.split(bytes, 0, bytes.length));
            var out = new ByteArrayOutputStream();
            out.writeBytes(("*" + args.count() + "\r\n").getBytes(StandardCharsets.US_ASCII));
            for (int i = 0; i < args.count(); i++) {
                out.writeBytes(
                        ("$" + args.word(i).length + "\r\n").getBytes(StandardCharsets.US_ASCII));
                out.writeBytes(args.word(i));
                out.writeBytes(new byte[] {'\r', '\n'});
            }
            host.server.now();
            session.requests().add(out.toByteArray(), 0, out.size());
            host.dispatcher.serve(session);
            host.server.flush();
        }

        /// Returns the replies received since the last call, as redis-cli shows them.
        public String take() {
            return RespText.of(takeBytes()).stripTrailing();
        }

        public byte[] takeBytes() {
            var bytes = received.toByteArray();
            received.reset();
            return bytes;
        }

        @Override
        public void write(byte[] bytes, int offset, int length) {
            queued.write(bytes, offset, length);
        }

        @Override
        public void flush() {
            received.writeBytes(queued.toByteArray());
            queued.reset();
        }

        @Override
        public long unsent() {
            return 0;
        }

        @Override
        public void close(boolean now) {
            open = false;
        }

        @Override
        public boolean isOpen() {
            return open;
        }

        @Override
        public String remoteAddress() {
            return "127.0.0.1:50000";
        }

        @Override
        public String localAddress() {
            return "127.0.0.1:" + host.port;
        }
    }
}
