package hearsay.simulations.simulator.load.workload;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.client.connection.Connection;
import hearsay.client.connection.ConnectionSettings;
import hearsay.client.connection.Endpoint;
import hearsay.client.connection.Ports;
import hearsay.client.connection.Reply;
import hearsay.client.routing.ClusterClient;
import hearsay.client.routing.Outcome;
import hearsay.client.routing.RequestFailed;
import hearsay.client.routing.RequestOptions;
import hearsay.client.routing.RetryPolicy;
import hearsay.client.routing.TimeLimit;
import hearsay.simulations.simulator.world.scheduler.EventQueue;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

/// Tests the real cluster client on a fake network with a fixed latency of 1 ms.
class ClientInVirtualTimeTest {

    private static final long MILLI = 1_000_000;

    private final EventQueue eventQueue = new EventQueue();
    private final FakeNetwork network = new FakeNetwork(eventQueue, MILLI);
    private final List<String> outcomes = new ArrayList<>();
    private int ownerPort = 7000;
    private boolean silent;

    @Test
    void request_takes_one_round_trip() {
        serve(7000, "+OK\r\n");
        var client = open(RetryPolicy.DEFAULT);
        long sentAt = eventQueue.nanos();
        client.send(recordAs("SET"), RequestOptions.NONE, args("SET", "foo", "1"));
        runFor(10);
        assertThat(outcomes).containsExactly((sentAt / MILLI + 2) + " SET OK");
    }

    @Test
    void pipelines_requests_sent_together() {
        var node = serve(7000, "+OK\r\n");
        var client = open(RetryPolicy.DEFAULT);
        int deliveriesBefore = node.deliveryCount();
        for (int i = 0; i < 100; i++)
            client.send(recordAs("SET"), RequestOptions.NONE, args("SET", "foo", "" + i));
        runFor(10);
        assertThat(outcomes).hasSize(100);
        assertThat(node.deliveryCount() - deliveriesBefore).isEqualTo(1);
    }

    @Test
    void times_out_exactly_at_command_or_request_timeout() {
        serve(7000, "");
        var client = open(RetryPolicy.DEFAULT);
        silent = true;
        long sentAt = eventQueue.nanos() / MILLI;
        var shortTimeout = RequestOptions.NONE.within(new TimeLimit(150));
        client.send(recordAs("patient"), RequestOptions.NONE, args("INCR", "foo"));
        client.send(recordAs("hasty"), shortTimeout, args("INCR", "foo"));
        runFor(3_000);
        assertThat(outcomes)
                .containsExactly(
                        sentAt + 150 + " hasty may have been executed",
                        sentAt + 2_000 + " patient may have been executed");
    }

    @Test
    void each_request_times_out_independently() {
        serve(7000, "-CLUSTERDOWN The cluster is down\r\n");
        var client = open(new RetryPolicy(1_000, 10, 10, new TimeLimit(100)));
        long sentAt = eventQueue.nanos() / MILLI;
        client.send(recordAs("first"), RequestOptions.NONE, args("SET", "foo", "1"));
        runFor(30);
        client.send(recordAs("second"), RequestOptions.NONE, args("SET", "foo", "2"));
        runFor(1_000);
        assertThat(outcomes).hasSize(2);
        assertThat(outcomes.get(0)).contains(" first ");
        assertThat(outcomes.get(1)).contains(" second ");
        // The client does not start a back-off that would end after the time limit.
        assertThat(timestampMillis(outcomes.get(0))).isBetween(sentAt + 85, sentAt + 100);
        assertThat(timestampMillis(outcomes.get(1))).isBetween(sentAt + 115, sentAt + 130);
    }

    @Test
    void routes_to_new_owner_after_node_is_lost() {
        serve(7000, "+OK\r\n");
        var successor = serve(7001, "+OK\r\n");
        var client = open(RetryPolicy.DEFAULT);
        ownerPort = 7001;
        network.stopListening(7000);
        network.reset(7000);
        runFor(5);
        client.send(recordAs("SET"), RequestOptions.NONE, args("SET", "foo", "1"));
        runFor(1_000);
        assertThat(outcomes).hasSize(1);
        assertThat(outcomes.getFirst()).endsWith(" SET OK");
        assertThat(successor.requests()).contains("SET foo 1");
    }

    @Test
    void sends_transaction_contiguously_and_returns_exec_reply() {
        var node = serve(7000, new TransactionScript("*2\r\n:9\r\n:11\r\n"));
        var client = open(RetryPolicy.DEFAULT);
        client.send(recordAs("GET"), RequestOptions.NONE, args("GET", "foo"));
        client.transact(recordAs("EXEC"), RequestOptions.NONE, debit(), credit());
        client.send(recordAs("GET"), RequestOptions.NONE, args("GET", "foo"));
        runFor(10);
        assertThat(commands(node))
                .containsExactly(
                        "GET foo",
                        "MULTI",
                        "DECRBY {foo}1 1",
                        "INCRBY {foo}2 1",
                        "EXEC",
                        "GET foo");
        assertThat(outcomes.get(1)).endsWith("EXEC 9 11");
    }

    @Test
    void retries_transaction_at_new_owner_after_moved() {
        var moved = "-MOVED 12182 10.0.0.1:7001\r\n";
        serve(
                7000,
                request ->
                        switch (request.getFirst()) {
                            case "MULTI" -> "+OK\r\n";
                            case "EXEC" -> "-EXECABORT Transaction discarded\r\n";
                            default -> moved;
                        });
        var newOwner = serve(7001, new TransactionScript("*2\r\n:9\r\n:11\r\n"));
        var client = open(RetryPolicy.DEFAULT);
        client.transact(recordAs("EXEC"), RequestOptions.NONE, debit(), credit());
        runFor(10);
        assertThat(commands(newOwner))
                .containsExactly("MULTI", "DECRBY {foo}1 1", "INCRBY {foo}2 1", "EXEC");
        assertThat(outcomes).hasSize(1);
        assertThat(outcomes.getFirst()).endsWith("EXEC 9 11");
        assertThat(client.metrics().redirects()).isEqualTo(1);
    }

    @Test
    void retries_transaction_at_same_node_after_ask() {
        var scriptedReplies =
                new ArrayList<>(List.of("-ASK 12182 10.0.0.1:7001\r\n", "+QUEUED\r\n"));
        var importingNode = serve(7001, "+OK\r\n");
        var node =
                serve(
                        7000,
                        request ->
                                switch (request.getFirst()) {
                                    case "MULTI" -> "+OK\r\n";
                                    case "EXEC" ->
                                            scriptedReplies.isEmpty()
                                                    ? "*1\r\n:1\r\n"
                                                    : "-EXECABORT Transaction discarded\r\n";
                                    default -> scriptedReplies.removeFirst();
                                });
        var client = open(RetryPolicy.DEFAULT);
        client.transact(recordAs("EXEC"), RequestOptions.NONE, new byte[][][] {debit()});
        runFor(100);
        assertThat(outcomes).hasSize(1);
        assertThat(outcomes.getFirst()).endsWith("EXEC 1");
        assertThat(commands(node)).hasSize(6);
        assertThat(commands(importingNode)).isEmpty();
    }

    @Test
    void does_not_retry_transaction_after_connection_loss() {
        var node = serve(7000, _ -> "");
        var client = open(RetryPolicy.DEFAULT);
        client.transact(recordAs("EXEC"), RequestOptions.NONE, debit(), credit());
        runFor(5);
        network.reset(7000);
        runFor(1_000);
        assertThat(outcomes).hasSize(1);
        assertThat(outcomes.getFirst()).endsWith("EXEC may have been executed");
        assertThat(commands(node)).hasSize(4);
    }

    @Test
    void close_fails_pending_and_new_requests() {
        serve(7000, "");
        var client = open(RetryPolicy.DEFAULT);
        client.send(recordAs("waits"), RequestOptions.NONE, args("INCR", "foo"));
        runFor(10);
        client.close();
        client.send(recordAs("late"), RequestOptions.NONE, args("INCR", "foo"));
        assertThat(outcomes)
                .containsExactly(
                        eventQueue.nanos() / MILLI + " waits may have been executed",
                        eventQueue.nanos() / MILLI + " late surely not executed");
    }

    private static byte[][] debit() {
        return args("DECRBY", "{foo}1", "1");
    }

    private static byte[][] credit() {
        return args("INCRBY", "{foo}2", "1");
    }

    private static List<String> commands(FakeNode node) {
        return node.requests().stream()
                .filter(r -> !r.startsWith("CLUSTER") && !r.startsWith("HELLO"))
                .toList();
    }

    /// A fake server script that queues every command and returns a fixed reply to EXEC.
    private record TransactionScript(String exec) implements Function<List<String>, String> {
        @Override
        public String apply(List<String> request) {
            return switch (request.getFirst()) {
                case "MULTI" -> "+OK\r\n";
                case "EXEC" -> exec;
                case "GET" -> "$1\r\nx\r\n";
                default -> "+QUEUED\r\n";
            };
        }
    }

    private FakeNode serve(int port, String reply) {
        return serve(port, _ -> reply);
    }

    private FakeNode serve(int port, Function<List<String>, String> script) {
        var node =
                new FakeNode(request ->
                        silent
                                ? ""
                                : request.getFirst().equals("CLUSTER")
                                        ? FakeNode.allSlotsAt(ownerPort)
                                        : request.getFirst().equals("HELLO")
                                                ? "%0\r\n"
                                                : script.apply(request));
        network.listen(port, node);
        return node;
    }

    private ClusterClient open(RetryPolicy policy) {
        var opened =
                ClusterClient.open(
                                List.of(
                                        new Endpoint("10.0.0.1", 7000),
                                        new Endpoint("10.0.0.1", 7001)),
                                ConnectionSettings.DEFAULT,
                                policy,
                                new SplittableRandom(1),
                                new Ports(network, new SimulatedEventLoop(eventQueue)))
                        .toCompletableFuture();
        runFor(20);
        return opened.join();
    }

    private void runFor(long millis) {
        long end = eventQueue.nanos() + millis * MILLI;
        var _ = eventQueue.at(end, () -> {});
        while (eventQueue.runNextUntil(end)) {}
    }

    private Outcome recordAs(String label) {
        return new Outcome() {
            @Override
            public void answered(Connection from, Reply reply) {
                outcomes.add(eventQueue.nanos() / MILLI + " " + label + " " + text(reply));
            }

            @Override
            public void failed(RequestFailed failure) {
                outcomes.add(
                        eventQueue.nanos() / MILLI
                                + " "
                                + label
                                + (failure.maybeExecuted()
                                        ? " may have been executed"
                                        : " surely not executed"));
            }
        };
    }

    private static String text(Reply reply) {
        if (!(reply instanceof Reply.Array(List<Reply> items))) return reply.text();
        return items.stream().map(Reply::text).collect(Collectors.joining(" "));
    }

    private static long timestampMillis(String line) {
        return Long.parseLong(line.substring(0, line.indexOf(' ')));
    }

    private static byte[][] args(String... args) {
        var bytes = new byte[args.length][];
        for (int i = 0; i < args.length; i++)
            bytes[i] = args[i].getBytes(java.nio.charset.StandardCharsets.US_ASCII);
        return bytes;
    }
}
