package hearsay.node.slotmigration;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.node.InProcessNode;
import hearsay.node.RealRedis;
import hearsay.node.command.SampleValues;
import hearsay.tiers.Eventually;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Function;
import java.util.stream.Stream;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Moves slots back and forth between a Hearsay master and a real Valkey master while a client
/// writes to them. Each master has a replica of the other kind.
///
/// `-Dhearsay.migrations=200` sets the number of moves.
@DisplayName("Atomic slot migration with a real Valkey")
@Timeout(900)
class RealValkeyMigrationIT {

    private static final int MOVES = Integer.getInteger("hearsay.migrations", 4);
    private static final int COUNTERS = 64;
    private static final int BULK_KEYS = 2_000;

    /// The tags `{b}` and `{f}` are in the slots 3300 and 3168.
    private static final List<String> RANGES = List.of("3000", "3199", "3300", "3999");

    private static final List<String> ARGS =
            List.of(
                    "--cluster-enabled",
                    "yes",
                    "--enable-debug-command",
                    "yes",
                    "--repl-diskless-sync-delay",
                    "0");

    @TempDir Path directory;

    private record Peer(int port, Function<String[], String> transport) {
        String call(String... args) {
            return transport.apply(args);
        }

        String id() {
            return String.valueOf(RealRedis.decode(call("CLUSTER", "MYID")));
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"valkey-9.0", "valkey-9.1"})
    void no_key_is_lost_or_duplicated_in_either_direction(String version) throws Exception {
        var program = RealRedis.programFor(version);
        try (var realMaster = RealRedis.start(program, ARGS.toArray(String[]::new));
                var realReplica = RealRedis.start(program, ARGS.toArray(String[]::new));
                var ourMaster = startNode("master", version);
                var ourReplica = startNode("replica", version)) {
            var masters =
                    List.of(
                            new Peer(ourMaster.port(), ourMaster::call),
                            new Peer(realMaster.port(), realMaster::callRaw));
            var replicas =
                    List.of(
                            new Peer(realReplica.port(), realReplica::callRaw),
                            new Peer(ourReplica.port(), ourReplica::call));
            formCluster(masters, replicas);
            var digests = createKeys(masters.getFirst());
            var writer = new Writer(masters.getFirst().port());
            var writing = CompletableFuture.runAsync(writer);
            try {
                for (int move = 0; move < MOVES; move++) {
                    int from = move % 2;
                    long written = writer.rounds.get();
                    migrate(masters.get(from), masters.get(1 - from));
                    assertKeysAreOn(1 - from, masters, replicas, digests);
                    Eventually.holds(() ->
                            assertThat(writing.isDone() || writer.rounds.get() > written).isTrue());
                }
            } finally {
                writer.isStopped = true;
            }
            writing.join();
            var owner = masters.get(MOVES % 2);
            for (int i = 0; i < COUNTERS; i++)
                assertThat(RealRedis.decode(owner.call("GET", Writer.key(i))))
                        .isEqualTo("" + writer.counts[i]);
            Eventually.holds(() ->
                    assertThat(replicas.get(MOVES % 2).call("DEBUG", "DIGEST"))
                            .isEqualTo(owner.call("DEBUG", "DIGEST")));
            System.out.printf(
                    "%s: %s moves, %s increments%n",
                    version, MOVES, Arrays.stream(writer.counts).sum());
        }
    }

    private InProcessNode startNode(String name, String version) throws Exception {
        var args = new ArrayList<>(ARGS);
        args.addAll(List.of("--hearsay-version", version, "--save", "", "--loglevel", "warning"));
        return new InProcessNode(
                Files.createDirectories(directory.resolve(name)), args.toArray(String[]::new));
    }

    private static void formCluster(List<Peer> masters, List<Peer> replicas) {
        masters.get(0).call("CLUSTER", "ADDSLOTSRANGE", "0", "8191");
        masters.get(1).call("CLUSTER", "ADDSLOTSRANGE", "8192", "16383");
        var all = Stream.concat(masters.stream(), replicas.stream()).toList();
        for (var peer : all)
            for (var other : all)
                if (other != peer) peer.call("CLUSTER", "MEET", "127.0.0.1", "" + other.port());
        for (int i = 0; i < masters.size(); i++) {
            var replica = replicas.get(i);
            var masterId = masters.get(i).id();
            Eventually.holds(() ->
                    assertThat(replica.call("CLUSTER", "REPLICATE", masterId))
                            .isEqualTo("+OK\r\n"));
        }
        Eventually.holds(() -> {
            for (var peer : all)
                assertThat(peer.call("CLUSTER", "INFO")).contains("cluster_state:ok");
            for (var replica : replicas)
                assertThat(replica.call("INFO", "replication")).contains("master_link_status:up");
        });
    }

    /// Creates a value of every type and encoding, and returns their digests by key.
    private static Map<String, String> createKeys(Peer node) {
        var digests = new LinkedHashMap<String, String>();
        for (var sample : SampleValues.all()) {
            var key = "{b}" + sample.name();
            for (var command : sample.commands()) {
                var args = command.toArray(String[]::new);
                args[command.indexOf("k")] = key;
                assertThat(node.call(args)).as(key).doesNotStartWith("-");
            }
            digests.put(key, node.call("DEBUG", "DIGEST-VALUE", key));
        }
        node.call("HSETEX", "{b}fields", "EX", "100000", "FIELDS", "1", "f", "v");
        node.call("EXPIRE", "{b}fields", "100000");
        digests.put("{b}fields", node.call("DEBUG", "DIGEST-VALUE", "{b}fields"));
        var bulk = new ArrayList<>(List.of("MSET"));
        for (int i = 0; i < BULK_KEYS; i++) bulk.addAll(List.of("{b}bulk" + i, "x".repeat(100)));
        node.call(bulk.toArray(String[]::new));
        return digests;
    }

    private static void migrate(Peer from, Peer to) {
        var command = new ArrayList<>(List.of("CLUSTER", "MIGRATESLOTS", "SLOTSRANGE"));
        command.addAll(RANGES);
        command.addAll(List.of("NODE", to.id()));
        assertThat(from.call(command.toArray(String[]::new))).isEqualTo("+OK\r\n");
        Eventually.holds(() -> assertThat(newestJob(from)).containsAnyOf("success", "failed"));
        assertThat(newestJob(from)).contains("success");
    }

    private static List<Object> newestJob(Peer node) {
        var jobs =
                (List<?>)
                        Objects.requireNonNull(
                                RealRedis.decode(node.call("CLUSTER", "GETSLOTMIGRATIONS")));
        return new ArrayList<>((List<?>) jobs.getFirst());
    }

    private static void assertKeysAreOn(
            int shard, List<Peer> masters, List<Peer> replicas, Map<String, String> digests) {
        var count = ":" + (digests.size() + BULK_KEYS + COUNTERS / 2) + "\r\n";
        Eventually.holds(() -> {
            for (var peer : List.of(masters.get(shard), replicas.get(shard)))
                assertThat(peer.call("CLUSTER", "COUNTKEYSINSLOT", "3300")).isEqualTo(count);
            for (var peer : List.of(masters.get(1 - shard), replicas.get(1 - shard))) {
                assertThat(peer.call("CLUSTER", "COUNTKEYSINSLOT", "3300")).isEqualTo(":0\r\n");
                assertThat(peer.call("DBSIZE")).isEqualTo(":0\r\n");
            }
            // A replica checks the next import against its own view of the owners.
            var owner = masters.get(shard).id();
            for (var replica : replicas)
                assertThat(replica.call("CLUSTER", "NODES").lines())
                        .anyMatch(line ->
                                line.startsWith(owner)
                                        && line.matches(".* (0-8191|3000-3199)( .*|$)"));
        });
        digests.forEach((key, digest) ->
                assertThat(masters.get(shard).call("DEBUG", "DIGEST-VALUE", key))
                        .as(key)
                        .isEqualTo(digest));
    }

    /// Increments counters in pipelines and follows MOVED. Each reply must be the next number, so a
    /// lost or repeated increment is noticed at once.
    private static final class Writer implements Runnable {
        final long[] counts = new long[COUNTERS];
        final AtomicLong rounds = new AtomicLong();
        volatile boolean isStopped;
        private int port;

        Writer(int port) {
            this.port = port;
        }

        static String key(int counter) {
            return (counter % 2 == 0 ? "{b}" : "{f}") + "counter" + counter;
        }

        @Override
        public void run() {
            var pipeline = new StringBuilder();
            for (int i = 0; i < COUNTERS; i++)
                pipeline.append("INCR ").append(key(i)).append("\r\n");
            while (!isStopped)
                writeUntilRedirected(pipeline.toString().getBytes(StandardCharsets.US_ASCII));
        }

        private void writeUntilRedirected(byte[] pipeline) {
            try (var socket = new Socket(InetAddress.getLoopbackAddress(), port)) {
                var replies =
                        new BufferedReader(
                                new InputStreamReader(
                                        socket.getInputStream(), StandardCharsets.US_ASCII));
                while (!isStopped && port == socket.getPort()) {
                    socket.getOutputStream().write(pipeline);
                    for (int i = 0; i < COUNTERS; i++) {
                        var reply = replies.readLine();
                        if (reply.startsWith("-MOVED"))
                            port = Integer.parseInt(reply.substring(reply.lastIndexOf(':') + 1));
                        else assertThat(reply).isEqualTo(":" + ++counts[i]);
                    }
                    rounds.incrementAndGet();
                    // About 20,000 writes per second, and time for the servers on a small machine.
                    LockSupport.parkNanos(2_000_000);
                }
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }
    }
}
