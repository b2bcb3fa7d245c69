package hearsay.client.routing;

import static hearsay.client.FakeServer.resp;
import static hearsay.client.FakeServer.singleMasterSlotsReply;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import hearsay.client.FakeServer;
import hearsay.client.connection.ConnectionSettings;
import hearsay.client.connection.Endpoint;
import hearsay.client.connection.Reply;
import hearsay.gossip.routing.HashSlot;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/// Tests the client against two fake servers, A and B, that send cluster replies.
@Timeout(value = 30, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class ClusterClientIT {

    private static final int FOO_SLOT = HashSlot.of("foo");

    private final FakeServer a = new FakeServer(_ -> "");
    private final FakeServer b = new FakeServer(_ -> "");
    private volatile Endpoint owner = a.endpoint();

    @BeforeEach
    void stubDefaultReplies() {
        stub(a, _ -> resp("-ERR not expected"));
        stub(b, _ -> resp("-ERR not expected"));
    }

    @AfterEach
    void close() {
        a.close();
        b.close();
    }

    @Test
    void follows_moved_and_updates_slot_map() {
        stub(a, _ -> resp("-MOVED " + FOO_SLOT + " " + b.endpoint()));
        stub(b, _ -> "+OK\r\n");
        try (var client = open()) {
            owner = b.endpoint();
            assertThat(client.call("SET", "foo", "1")).isEqualTo(new Reply.Status("OK"));
            assertThat(client.slots().master(FOO_SLOT)).isEqualTo(b.endpoint());
            assertThat(client.call("SET", "foo", "2")).isEqualTo(new Reply.Status("OK"));
            assertThat(client.metrics().redirects()).isEqualTo(1);
        }
        assertThat(commands(a)).containsExactly("SET foo 1");
        assertThat(commands(b)).containsExactly("SET foo 1", "SET foo 2");
    }

    @Test
    void follows_ask_without_updating_slot_map() {
        stub(a, _ -> resp("-ASK " + FOO_SLOT + " " + b.endpoint()));
        stub(b, _ -> "+OK\r\n");
        try (var client = open()) {
            client.call("SET", "foo", "1");
            client.call("SET", "foo", "2");
            assertThat(client.slots().master(FOO_SLOT)).isEqualTo(a.endpoint());
            assertThat(client.metrics().redirects()).isEqualTo(2);
            assertThat(client.metrics().refreshes()).isEqualTo(1);
        }
        assertThat(commands(b)).containsExactly("ASKING", "SET foo 1", "ASKING", "SET foo 2");
    }

    @Test
    void sends_script_source_only_after_noscript() {
        stub(
                a,
                request ->
                        request.getFirst().equals("EVAL")
                                ? ":1\r\n"
                                : resp("-NOSCRIPT No matching script. Please use EVAL."));
        try (var client = open()) {
            var script = Script.of("return 1");
            assertThat(client.run(script, List.of("foo"), "x")).isEqualTo(new Reply.Int(1));
            stub(a, _ -> ":2\r\n");
            assertThat(client.run(script, List.of("foo"))).isEqualTo(new Reply.Int(2));
        }
        assertThat(commands(a))
                .containsExactly(
                        "EVALSHA e0e1f9fabfc9d4800c877a703b823ac0578ff8db 1 foo x",
                        "EVAL return 1 1 foo x",
                        "EVALSHA e0e1f9fabfc9d4800c877a703b823ac0578ff8db 1 foo");
    }

    @Test
    void retries_transient_errors() {
        var responses =
                new ArrayList<>(
                        List.of(
                                "-TRYAGAIN Multiple keys request during rehashing of slot",
                                "-CLUSTERDOWN The cluster is down",
                                "-LOADING Redis is loading the dataset in memory",
                                "+OK"));
        stub(a, _ -> resp(responses.removeFirst()));
        try (var client = open()) {
            assertThat(client.call("SET", "foo", "1")).isEqualTo(new Reply.Status("OK"));
            assertThat(client.metrics().retries()).isEqualTo(3);
            assertThat(client.metrics().failures()).isZero();
        }
    }

    @Test
    void persistent_clusterdown_fails_request_once() {
        stub(a, _ -> resp("-CLUSTERDOWN The cluster is down"));
        try (var client = open()) {
            assertThatThrownBy(() -> client.call("SET", "foo", "1"))
                    .isInstanceOfSatisfying(
                            RequestFailed.class,
                            failure -> assertThat(failure.maybeExecuted()).isFalse())
                    .hasMessageContaining("CLUSTERDOWN The cluster is down")
                    .hasMessageContaining("attempts");
            assertThat(client.metrics().failures()).isEqualTo(1);
        }
    }

    @Test
    void retries_interrupted_write_only_if_idempotent() {
        var responses = new ArrayList<>(List.of(FakeServer.CLOSE, FakeServer.CLOSE, ":2\r\n"));
        stub(a, _ -> responses.removeFirst());
        try (var client = open()) {
            assertThatThrownBy(() -> client.call("INCR", "foo"))
                    .isInstanceOfSatisfying(
                            RequestFailed.class,
                            failure -> assertThat(failure.maybeExecuted()).isTrue());
            assertThat(commands(a)).containsExactly("INCR foo");
            var idempotent = RequestOptions.NONE.asIdempotent();
            assertThat(client.call(idempotent, "INCR", "foo")).isEqualTo(new Reply.Int(2));
        }
        assertThat(commands(a)).containsExactly("INCR foo", "INCR foo", "INCR foo");
    }

    @Test
    void retries_interrupted_read_with_refreshed_slot_map() {
        stub(a, _ -> FakeServer.CLOSE);
        stub(b, _ -> "$1\r\n1\r\n");
        try (var client = open()) {
            owner = b.endpoint();
            assertThat(client.call("GET", "foo").text()).isEqualTo("1");
            assertThat(client.metrics().refreshes()).isGreaterThan(1);
        }
    }

    @Test
    void write_goes_to_new_master_after_crash() {
        stub(a, _ -> "+OK\r\n");
        stub(b, _ -> "+OK\r\n");
        try (var client = open(a.endpoint(), b.endpoint())) {
            a.close();
            owner = b.endpoint();
            var before = client.metrics();
            // The connection may close just before or just after the request is sent.
            try {
                client.call("SET", "foo", "1");
            } catch (RequestFailed failure) {
                assertThat(failure.maybeExecuted()).isTrue();
            }
            assertThat(client.call("SET", "foo", "2")).isEqualTo(new Reply.Status("OK"));
            assertThat(client.metrics().refreshes()).isGreaterThan(before.refreshes());
        }
        assertThat(commands(b)).contains("SET foo 2");
    }

    @Test
    void reads_and_writes_time_out_without_reply() {
        stub(a, _ -> FakeServer.SILENCE);
        try (var client = open()) {
            var shortTimeout = RequestOptions.NONE.within(new TimeLimit(150));
            assertThatThrownBy(() -> client.call(shortTimeout, "SET", "foo", "1"))
                    .isInstanceOf(RequestFailed.class)
                    .hasMessageContaining("timed out")
                    .hasMessageContaining("it may have been executed");
            assertThatThrownBy(() -> client.call(shortTimeout, "GET", "foo"))
                    .isInstanceOf(RequestFailed.class);
        }
    }

    @Test
    void connection_loss_fails_each_in_flight_write_once() {
        var count = new AtomicInteger();
        stub(
                a,
                request -> {
                    if (request.getFirst().equals("GET")) return "+OK\r\n";
                    return count.incrementAndGet() < 1_000 ? "" : FakeServer.CLOSE;
                });
        try (var client = open()) {
            var replies = new ArrayList<CompletionStage<Reply>>();
            for (int i = 0; i < 1_000; i++) replies.add(client.send("INCR", "foo"));
            for (var reply : replies)
                assertThatThrownBy(() -> reply.toCompletableFuture().join())
                        .isInstanceOf(CompletionException.class)
                        .hasCauseInstanceOf(RequestFailed.class);
            assertThat(client.metrics().failures()).isEqualTo(1_000);
            // The client still works afterwards.
            assertThat(client.call("GET", "foo")).isEqualTo(new Reply.Status("OK"));
        }
        assertThat(commands(a)).filteredOn(c -> c.equals("INCR foo")).hasSize(1_000);
        assertThat(a.connectionCount()).isEqualTo(2);
    }

    @Test
    void queries_unresponsive_node_last_on_refresh() {
        stub(a, _ -> FakeServer.SILENCE);
        stub(b, _ -> resp("+b"));
        var shortTimeout = ConnectionSettings.DEFAULT.withTimeouts(1_000, 300);
        try (var client = open(shortTimeout, List.of(a.endpoint(), b.endpoint()))) {
            // From now on A does not reply to anything.
            a.setScript(_ -> FakeServer.SILENCE);
            owner = b.endpoint();
            assertThatThrownBy(() -> client.call("INCR", "foo"))
                    .hasMessageContaining("no reply from " + a.endpoint());
            assertThat(client.call("GET", "foo").text()).isEqualTo("b");
            assertThat(client.slots().master(FOO_SLOT)).isEqualTo(b.endpoint());
        }
        assertThat(a.requests()).containsOnlyOnce("CLUSTER SLOTS", "INCR foo");
    }

    @Test
    void returns_command_errors_without_retry() {
        stub(a, _ -> resp("-WRONGTYPE Operation against a key holding the wrong kind"));
        try (var client = open()) {
            assertThat(client.call("GET", "foo").pretty()).startsWith("(error) WRONGTYPE");
            Metrics metrics = client.metrics();
            // The clock may tick between the error and the end of the request.
            assertThat(metrics)
                    .isEqualTo(new Metrics(1, 0, 0, 1, 0, Map.of(), metrics.millisAfterErrors()));
        }
    }

    @Test
    void send_to_does_not_follow_moved() {
        stub(b, _ -> resp("-MOVED " + FOO_SLOT + " " + a.endpoint()));
        try (var client = open()) {
            var reply = client.sendTo(b.endpoint(), "GET", "foo").toCompletableFuture().join();
            assertThat(reply.text()).startsWith("MOVED");
        }
        assertThat(commands(a)).isEmpty();
    }

    @Test
    void routes_unknown_command_by_explicit_key_or_moved() {
        stub(a, _ -> resp("+a"));
        stub(b, _ -> resp("+b"));
        try (var client = open()) {
            var byKey = RequestOptions.NONE.routedBy(new byte[] {'f'});
            assertThat(client.call(byKey, "MY.COMMAND", "f").text()).isEqualTo("a");
            stub(a, _ -> resp("-MOVED " + FOO_SLOT + " " + b.endpoint()));
            assertThat(client.call("MY.COMMAND", "foo").text()).isEqualTo("b");
        }
    }

    @Test
    void open_fails_without_reachable_seed() {
        a.close();
        assertThatThrownBy(this::open)
                .isInstanceOf(CompletionException.class)
                .hasRootCauseInstanceOf(RequestFailed.class)
                .hasMessageContaining("no slot map: cannot connect");
    }

    @Test
    void close_fails_in_flight_and_later_requests() {
        stub(a, _ -> FakeServer.SILENCE);
        var client = open();
        var pending = client.send("SET", "foo", "1");
        client.close();
        assertThatThrownBy(() -> pending.toCompletableFuture().join())
                .hasCauseInstanceOf(RequestFailed.class)
                .hasMessageContaining("closed");
        assertThatThrownBy(() -> client.call("SET", "foo", "2"))
                .isInstanceOf(RequestFailed.class)
                .hasMessageContaining("closed");
    }

    private void stub(FakeServer server, FakeServer.Script script) {
        server.setScript(request ->
                switch (request.getFirst()) {
                    case "HELLO" -> "";
                    case "CLUSTER" -> singleMasterSlotsReply(owner);
                    default -> script.respond(request);
                });
    }

    private ClusterClient open(Endpoint... seeds) {
        var seedList = seeds.length == 0 ? List.of(a.endpoint()) : List.of(seeds);
        return open(ConnectionSettings.DEFAULT, seedList);
    }

    private static ClusterClient open(ConnectionSettings settings, List<Endpoint> seeds) {
        var policy = new RetryPolicy(20, 5, 50, TimeLimit.ofSeconds(5));
        return ClusterClient.open(seeds, settings, policy, new SplittableRandom(1))
                .toCompletableFuture()
                .join();
    }

    private static List<String> commands(FakeServer server) {
        return server.requests().stream().filter(r -> !r.startsWith("CLUSTER")).toList();
    }
}
