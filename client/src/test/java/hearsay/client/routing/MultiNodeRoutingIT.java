package hearsay.client.routing;

import static hearsay.client.FakeServer.resp;
import static hearsay.client.FakeServer.slotRange;
import static hearsay.client.FakeServer.slotsReply;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import hearsay.client.FakeServer;
import hearsay.client.connection.ConnectionSettings;
import hearsay.client.connection.Reply;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/// Tests multi-node requests and replica reads. A serves the lower half of the slots (`bar`,
/// `hello`), B the upper half (`foo`), and C is a replica of B.
@Timeout(value = 30, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class MultiNodeRoutingIT {

    private static final Reply OK = new Reply.Status("OK");

    private final FakeServer a = new FakeServer(_ -> "");
    private final FakeServer b = new FakeServer(_ -> "");
    private final FakeServer c = new FakeServer(_ -> "");

    @BeforeEach
    void stubRepliesWithNodeName() {
        stub(a, _ -> resp("+A"));
        stub(b, _ -> resp("+B"));
        stub(c, _ -> resp("+C"));
    }

    @AfterEach
    void close() {
        a.close();
        b.close();
        c.close();
    }

    @Test
    void replica_read_uses_readonly_connection() {
        var fromReplica = RequestOptions.NONE.readingFrom(ReadFrom.REPLICA);
        try (var client = open()) {
            assertThat(client.call(fromReplica, "GET", "foo").text()).isEqualTo("C");
            assertThat(client.call(fromReplica, "GET", "foo").text()).isEqualTo("C");
            // A has no replica, and writes always go to the master.
            assertThat(client.call(fromReplica, "GET", "bar").text()).isEqualTo("A");
            assertThat(client.call(fromReplica, "SET", "foo", "1").text()).isEqualTo("B");
        }
        assertThat(commands(c)).containsExactly("READONLY", "GET foo", "GET foo");
        assertThat(commands(a)).containsExactly("READONLY", "GET bar");
        assertThat(commands(b)).containsExactly("SET foo 1");
    }

    @Test
    void read_from_any_spreads_over_master_and_replicas() {
        var fromAny = RequestOptions.NONE.readingFrom(ReadFrom.ANY);
        try (var client = open()) {
            for (int i = 0; i < 40; i++) client.call(fromAny, "GET", "foo");
        }
        assertThat(commands(b).stream().filter("GET foo"::equals)).hasSizeBetween(10, 30);
        assertThat(commands(c).stream().filter("GET foo"::equals)).hasSizeBetween(10, 30);
    }

    @Test
    void replica_read_falls_back_to_master() {
        var fromReplica = RequestOptions.NONE.readingFrom(ReadFrom.REPLICA);
        try (var client = open()) {
            stub(c, _ -> resp("-MASTERDOWN Link with MASTER is down"));
            assertThat(client.call(fromReplica, "GET", "foo").text()).isEqualTo("B");
            stub(c, _ -> FakeServer.CLOSE);
            assertThat(client.call(fromReplica, "GET", "foo").text()).isEqualTo("B");
            c.close();
            assertThat(client.call(fromReplica, "GET", "foo").text()).isEqualTo("B");
            assertThat(client.metrics().met(ErrorKind.MASTERDOWN)).isEqualTo(1);
            assertThat(client.metrics().failures()).isZero();
        }
    }

    @Test
    void scatter_mget_returns_values_in_key_order() {
        stub(b, _ -> resp("*2", "+of foo", "+of foo"));
        try (var client = open()) {
            // bar and hello are in two different slots of A, and foo is requested twice.
            stub(a, request -> resp("*1", "+of " + request.get(1)));
            var reply = await(client.scatter("MGET", "foo", "bar", "foo", "hello"));
            assertThat(reply.items().stream().map(Reply::text))
                    .containsExactly("of foo", "of bar", "of foo", "of hello");
        }
        assertThat(commands(a)).containsExactlyInAnyOrder("MGET bar", "MGET hello");
        assertThat(commands(b)).containsExactly("MGET foo foo");
    }

    @Test
    void scatter_merges_ok_replies_and_sums_counts() {
        try (var client = open()) {
            stub(a, _ -> resp("+OK"));
            stub(b, _ -> resp("+OK"));
            assertThat(await(client.scatter("MSET", "foo", "1", "bar", "2"))).isEqualTo(OK);
            stub(a, _ -> resp(":1"));
            stub(b, _ -> resp(":1"));
            for (var command : List.of("DEL", "UNLINK", "EXISTS", "TOUCH"))
                assertThat(await(client.scatter(command, "foo", "bar")))
                        .isEqualTo(new Reply.Int(2));
        }
        assertThat(commands(b)).contains("MSET foo 1", "DEL foo", "TOUCH foo");
        assertThat(commands(a)).contains("MSET bar 2", "DEL bar", "TOUCH bar");
    }

    @Test
    void scatter_reports_partial_execution() {
        try (var client = open()) {
            stub(a, _ -> resp(":1"));
            stub(b, _ -> FakeServer.CLOSE);
            assertThatThrownBy(() -> await(client.scatter("DEL", "foo", "bar")))
                    .hasCauseInstanceOf(RequestFailed.class)
                    .hasMessageContaining("1 of 2 parts were executed")
                    .hasMessageContaining("it may have been executed");
            stub(b, _ -> resp("-OOM command not allowed when used memory > 'maxmemory'."));
            assertThat(await(client.scatter("DEL", "foo", "bar")).text()).startsWith("OOM");
        }
    }

    @Test
    void scatter_rejects_unsupported_or_malformed_commands() {
        try (var client = open()) {
            assertThatThrownBy(() -> client.scatter("RENAME", "foo", "bar"))
                    .isInstanceOf(IllegalArgumentException.class)
                    .hasMessage("RENAME cannot be split by slot");
            assertThatThrownBy(() -> client.scatter("MSET", "foo", "1", "bar"))
                    .isInstanceOf(IllegalArgumentException.class)
                    .hasMessage("wrong number of arguments for MSET");
        }
    }

    @Test
    void pipeline_spans_nodes_and_returns_results_in_order() {
        stub(b, request -> request.contains("{foo}cut") ? FakeServer.CLOSE : resp("+B"));
        try (var client = open()) {
            var results =
                    client.pipeline()
                            .add("GET", "foo")
                            .add("GET", "bar")
                            .add("PING")
                            .add("SET", "foo", "2")
                            .add("INCR", "{foo}cut")
                            .call();
            assertThat(results.subList(0, 2).stream().map(r -> r.reply().text()))
                    .containsExactly("B", "A");
            assertThat(results.get(3).reply().text()).isEqualTo("B");
            assertThat(results.get(4)).isInstanceOf(Pipeline.Result.Failed.class);
            assertThatThrownBy(() -> results.get(4).reply()).isInstanceOf(RequestFailed.class);
            assertThat(client.pipeline().call()).isEmpty();
        }
    }

    @Test
    void preserves_request_order_while_connecting() {
        try (var client = open()) {
            var replies = new ArrayList<CompletionStage<Reply>>();
            for (int i = 0; i < 50; i++) replies.add(client.send("SET", "foo", "" + i));
            replies.forEach(MultiNodeRoutingIT::await);
        }
        assertThat(commands(b))
                .isEqualTo(IntStream.range(0, 50).mapToObj(i -> "SET foo " + i).toList());
    }

    @Test
    void blocking_command_does_not_delay_other_requests() {
        stub(b, request -> request.getFirst().equals("BLPOP") ? "" : resp("+B"));
        try (var client = open()) {
            client.call("GET", "foo");
            var first = client.send("BLPOP", "foo", "0.2");
            var unboundedPop = client.send("BLPOP", "foo", "0");
            assertThat(client.call("GET", "foo").text()).isEqualTo("B");
            assertThat(first.toCompletableFuture()).isNotDone();
            assertThat(unboundedPop.toCompletableFuture()).isNotDone();
            assertThat(b.connectionCount()).isEqualTo(3);
        }
    }

    @Test
    void blocking_commands_reuse_dedicated_connection() {
        stub(b, _ -> resp("*2", "+foo", "+1"));
        try (var client = open()) {
            for (int i = 0; i < 5; i++)
                assertThat(client.call("BLPOP", "foo", "1").items()).hasSize(2);
            assertThat(b.connectionCount()).isEqualTo(1);
        }
    }

    @Test
    void blocking_command_waits_when_pool_is_exhausted() {
        var count = new AtomicInteger();
        stub(b, _ -> count.incrementAndGet() == 1 ? "" : resp("*2", "+foo", "+1"));
        var settings = ConnectionSettings.DEFAULT.withOwnMax(1);
        try (var client = open(settings)) {
            var shortTimeout = RequestOptions.NONE.within(new TimeLimit(200));
            var first = client.send(shortTimeout, "BLPOP", "foo", "0");
            var second = client.send("BLPOP", "foo", "1");
            assertThat(await(second).items()).hasSize(2);
            assertThatThrownBy(() -> await(first)).hasMessageContaining("timed out");
            assertThat(client.metrics().met(ErrorKind.OVERLOAD)).isPositive();
        }
    }

    @Test
    void session_connection_is_reused_only_when_clean() {
        stub(b, request -> resp("+" + request.getFirst()));
        try (var client = open()) {
            for (int i = 0; i < 2; i++) {
                try (var session = await(client.session("foo"))) {
                    assertThat(session.endpoint()).isEqualTo(b.endpoint());
                    for (var command :
                            List.of("WATCH foo", "GET foo", "MULTI", "SET foo 2", "EXEC"))
                        session.call(command.split(" "));
                }
            }
            assertThat(b.connectionCount()).isEqualTo(1);
            try (var session = await(client.session("foo"))) {
                session.call("WATCH", "foo");
            }
            // The connection is not reused, because its next user would inherit the WATCH.
            await(client.session("foo")).call("GET", "foo");
            assertThat(b.connectionCount()).isEqualTo(2);
        }
    }

    @Test
    void session_returns_and_counts_moved_reply() {
        var moved = "MOVED 12182 " + a.endpoint();
        try (var client = open()) {
            stub(b, _ -> resp("-" + moved));
            stub(a, _ -> resp("+A"));
            try (var session = await(client.session("foo"))) {
                assertThat(session.call("WATCH", "foo").text()).isEqualTo(moved);
            }
            assertThat(client.metrics().met(ErrorKind.MOVED)).isEqualTo(1);
        }
    }

    @Test
    void sessions_fail_after_client_is_closed() {
        var client = open();
        var session = await(client.session("foo"));
        client.close();
        assertThatThrownBy(() -> session.call("GET", "foo")).isInstanceOf(RequestFailed.class);
        assertThatThrownBy(() -> await(client.session("foo")))
                .hasCauseInstanceOf(RequestFailed.class);
    }

    @Test
    void sends_client_setinfo_and_ignores_errors() {
        stub(b, request -> resp(request.getFirst().equals("CLIENT") ? "-ERR unknown" : "+B"));
        var settings = ConnectionSettings.DEFAULT.withName("me").withLibrary("hearsay", "0.1");
        try (var client = open(settings)) {
            assertThat(client.call("GET", "foo").text()).isEqualTo("B");
        }
        assertThat(commands(b))
                .containsExactly(
                        "CLIENT SETINFO LIB-NAME hearsay", "CLIENT SETINFO LIB-VER 0.1", "GET foo");
    }

    @Test
    void metrics_count_errors_by_kind() {
        var responses =
                new ConcurrentLinkedQueue<>(
                        List.of(
                                "-TRYAGAIN Multiple keys request during rehashing of slot",
                                "-CLUSTERDOWN The cluster is down",
                                "-ASK 12182 " + a.endpoint(),
                                "+B"));
        stub(b, _ -> resp(String.valueOf(responses.poll())));
        try (var client = open()) {
            client.call("SET", "foo", "1");
            var metrics = client.metrics();
            assertThat(metrics.requests()).isEqualTo(1);
            assertThat(metrics.redirects()).isEqualTo(1);
            assertThat(metrics.retries()).isEqualTo(2);
            assertThat(metrics.errors())
                    .isEqualTo(
                            Map.of(
                                    ErrorKind.TRYAGAIN,
                                    1L,
                                    ErrorKind.CLUSTERDOWN,
                                    1L,
                                    ErrorKind.ASK,
                                    1L));
            assertThat(metrics.millisAfterErrors()).isPositive();
        }
        assertThat(commands(a)).containsExactly("ASKING", "SET foo 1");
    }

    private void stub(FakeServer server, FakeServer.Script script) {
        server.setScript(request ->
                switch (request.getFirst()) {
                    case "HELLO" -> "";
                    case "READONLY" -> resp("+OK");
                    case "CLUSTER" ->
                            slotsReply(
                                    slotRange(0, 8191, a.endpoint()),
                                    slotRange(8192, 16383, b.endpoint(), c.endpoint()));
                    default -> script.respond(request);
                });
    }

    private ClusterClient open() {
        return open(ConnectionSettings.DEFAULT);
    }

    private ClusterClient open(ConnectionSettings settings) {
        var policy = new RetryPolicy(40, 5, 50, TimeLimit.ofSeconds(5));
        return await(
                ClusterClient.open(
                        List.of(a.endpoint()), settings, policy, new SplittableRandom(1)));
    }

    private static <T> T await(CompletionStage<T> stage) {
        return stage.toCompletableFuture().join();
    }

    private static List<String> commands(FakeServer server) {
        return server.requests().stream().filter(r -> !r.startsWith("CLUSTER")).toList();
    }
}
