package hearsay.simulations.simulator.load.workload;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.client.connection.ConnectionSettings;
import hearsay.client.connection.Endpoint;
import hearsay.client.connection.Ports;
import hearsay.client.connection.Reply;
import hearsay.client.routing.ErrorKind;
import hearsay.client.routing.ReadFrom;
import hearsay.client.routing.RequestOptions;
import hearsay.client.routing.RetryPolicy;
import hearsay.client.routing.SentinelClient;
import hearsay.client.routing.TimeLimit;
import hearsay.simulations.simulator.world.scheduler.EventQueue;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

/// Tests the Sentinel client against two scripted Sentinels, on ports 26379 and 26380, and two
/// scripted nodes, on 6379 and 6380. Every latency is 1 ms.
class SentinelClientInVirtualTimeTest {

    private static final long MILLI = 1_000_000;
    private static final int FIRST_SENTINEL_PORT = 26379;
    private static final int SECOND_SENTINEL_PORT = 26380;

    private final EventQueue eventQueue = new EventQueue();
    private final FakeNetwork network = new FakeNetwork(eventQueue, MILLI);

    /// The master port that each Sentinel reports; 0 for none.
    private final Map<Integer, Integer> reportedMasters =
            new TreeMap<>(Map.of(FIRST_SENTINEL_PORT, 6379, SECOND_SENTINEL_PORT, 6379));

    /// The role that each node reports.
    private final Map<Integer, String> roles = new TreeMap<>(Map.of(6379, "master", 6380, "slave"));

    private final FakeNode firstSentinel = sentinel(FIRST_SENTINEL_PORT);
    private final FakeNode secondSentinel = sentinel(SECOND_SENTINEL_PORT);
    private final FakeNode oldMaster = node(6379);
    private final FakeNode replica = node(6380);
    private String replicasReply = "*0\r\n";
    private ConnectionSettings settings = ConnectionSettings.DEFAULT;

    @Test
    void uses_first_responding_sentinel_and_verifies_role() {
        network.stopListening(FIRST_SENTINEL_PORT);
        var client = open();
        assertThat(client.master()).isEqualTo(endpoint(6379));
        assertThat(masterQueries(secondSentinel)).hasSize(1);
        assertThat(oldMaster.requests()).contains("ROLE");
        assertThat(await(client.send("SET", "foo", "1"))).isEqualTo(new Reply.Status("OK"));
    }

    @Test
    void ignores_sentinel_that_reports_a_replica_as_master() {
        reportedMasters.put(FIRST_SENTINEL_PORT, 6380);
        assertThat(open().master()).isEqualTo(endpoint(6379));
    }

    @Test
    void open_waits_for_failover_to_finish() {
        roles.put(6379, "slave");
        var openFuture = openAsync();
        runFor(300);
        assertThat(openFuture).isNotDone();
        reportedMasters.replaceAll((_, _) -> 6380);
        roles.put(6380, "master");
        runFor(1_000);
        assertThat(openFuture.join().master()).isEqualTo(endpoint(6380));
    }

    @Test
    void fails_fast_for_unknown_master_name() {
        reportedMasters.replaceAll((_, _) -> 0);
        var openFuture = openAsync();
        runFor(100);
        assertThat(openFuture).isCompletedExceptionally();
    }

    @Test
    void follows_switch_master_immediately() {
        var client = open();
        promoteReplica();
        secondSentinel.broadcast(switchMasterMessage("mymaster 10.0.0.1 6379 10.0.0.1 6380"));
        runFor(10);
        assertThat(client.master()).isEqualTo(endpoint(6380));
        assertThat(await(client.send("SET", "foo", "1"))).isEqualTo(new Reply.Status("OK"));
        assertThat(replica.requests()).contains("SET foo 1");
        assertThat(client.metrics().errors()).isEmpty();
    }

    @Test
    void ignores_switch_master_for_other_names() {
        var client = open();
        promoteReplica();
        secondSentinel.broadcast(switchMasterMessage("other 10.0.0.1 6379 10.0.0.1 6380"));
        secondSentinel.broadcast(switchMasterMessage("mymaster is gone"));
        runFor(100);
        assertThat(client.master()).isEqualTo(endpoint(6379));
    }

    @Test
    void retries_write_on_new_master_after_readonly() {
        var client = open();
        promoteReplica();
        assertThat(await(client.send("INCR", "foo"))).isEqualTo(new Reply.Status("OK"));
        assertThat(oldMaster.requests()).contains("INCR foo");
        assertThat(replica.requests()).containsOnlyOnce("INCR foo");
        assertThat(client.metrics().met(ErrorKind.READONLY)).isPositive();
    }

    @Test
    void polls_sentinels_until_new_master_is_reported() {
        var client = open();
        network.stopListening(6379);
        network.reset(6379);
        runFor(5);
        var reply = client.send("INCR", "foo").toCompletableFuture();
        runFor(2_000);
        assertThat(reply).isNotDone();
        promoteReplica();
        runFor(1_500);
        assertThat(reply).isCompletedWithValue(new Reply.Status("OK"));
        assertThat(client.master()).isEqualTo(endpoint(6380));
        // The back-off is at most half a second, so two seconds yield about twenty queries.
        assertThat(masterQueries(firstSentinel)).hasSizeBetween(5, 40);
        assertThat(replica.requests()).containsOnlyOnce("INCR foo");
    }

    @Test
    void rediscovers_master_after_missed_switch_master() {
        var client = open();
        network.reset(FIRST_SENTINEL_PORT);
        promoteReplica();
        runFor(2_000);
        assertThat(client.master()).isEqualTo(endpoint(6380));
        assertThat(firstSentinel.requests().stream().filter("SUBSCRIBE +switch-master"::equals))
                .hasSize(2);
    }

    @Test
    void routes_reads_only_to_healthy_replicas() {
        replicasReply =
                "*2\r\n"
                        + replicaEntry(6380, "slave", "ok")
                        + replicaEntry(6381, "s_down,slave,disconnected", "err");
        var client = open();
        assertThat(client.replicas()).containsExactly(endpoint(6380));
        var replicaRead = RequestOptions.NONE.readingFrom(ReadFrom.REPLICA);
        await(client.send(replicaRead, "GET", "foo"));
        assertThat(replica.requests()).contains("GET foo");
        assertThat(oldMaster.requests()).doesNotContain("GET foo");
    }

    @Test
    void follows_switch_master_over_resp2() {
        settings = ConnectionSettings.DEFAULT.withProtocol(2);
        var client = open();
        promoteReplica();
        firstSentinel.broadcast(
                switchMasterMessage("mymaster 10.0.0.1 6379 10.0.0.1 6380").replace('>', '*'));
        runFor(10);
        assertThat(client.master()).isEqualTo(endpoint(6380));
        runFor(10_000);
        assertThat(firstSentinel.requests()).contains("PING");
    }

    @Test
    void close_cancels_all_timers() {
        var client = open();
        client.close();
        runFor(10_000);
        assertThat(eventQueue.runNext()).isFalse();
    }

    private void promoteReplica() {
        reportedMasters.replaceAll((_, _) -> 6380);
        roles.put(6379, "slave");
        roles.put(6380, "master");
    }

    private FakeNode sentinel(int port) {
        var node =
                new FakeNode(request ->
                        switch (String.join(" ", request)) {
                            case "HELLO 3" -> "%0\r\n";
                            case "PING" -> "+PONG\r\n";
                            case "SENTINEL GET-MASTER-ADDR-BY-NAME mymaster" -> {
                                int master = reportedMasters.getOrDefault(port, 0);
                                yield master == 0
                                        ? "*-1\r\n"
                                        : "*2\r\n" + bulk("10.0.0.1") + bulk("" + master);
                            }
                            case "SENTINEL REPLICAS mymaster" -> replicasReply;
                            case "SUBSCRIBE +switch-master" ->
                                    (settings.protocol() == 3 ? ">3\r\n" : "*3\r\n")
                                            + bulk("subscribe")
                                            + bulk("+switch-master")
                                            + ":1\r\n";
                            default -> "-ERR unknown command\r\n";
                        });
        network.listen(port, node);
        return node;
    }

    private FakeNode node(int port) {
        var node =
                new FakeNode(request ->
                        switch (request.getFirst()) {
                            case "HELLO" -> "%0\r\n";
                            case "ROLE" ->
                                    "*3\r\n" + bulk(roles.getOrDefault(port, "")) + ":0\r\n*0\r\n";
                            case "READONLY" ->
                                    "-ERR This instance has cluster support disabled\r\n";
                            case "GET" -> "$1\r\n1\r\n";
                            default ->
                                    roles.getOrDefault(port, "").equals("master")
                                            ? "+OK\r\n"
                                            : "-READONLY You can't write against a read only"
                                                    + " replica.\r\n";
                        });
        network.listen(port, node);
        return node;
    }

    /// Returns one replica's entry in a RESP3 reply to SENTINEL REPLICAS.
    private static String replicaEntry(int port, String flags, String link) {
        return "%4\r\n"
                + bulk("ip")
                + bulk("10.0.0.1")
                + bulk("port")
                + bulk("" + port)
                + bulk("flags")
                + bulk(flags)
                + bulk("master-link-status")
                + bulk(link);
    }

    private static String switchMasterMessage(String text) {
        return ">3\r\n" + bulk("message") + bulk("+switch-master") + bulk(text);
    }

    private static String bulk(String text) {
        return "$" + text.length() + "\r\n" + text + "\r\n";
    }

    private static List<String> masterQueries(FakeNode sentinel) {
        return sentinel.requests().stream().filter(r -> r.contains("GET-MASTER-ADDR")).toList();
    }

    private static Endpoint endpoint(int port) {
        return new Endpoint("10.0.0.1", port);
    }

    private SentinelClient open() {
        var openFuture = openAsync();
        runFor(50);
        return openFuture.join();
    }

    private CompletableFuture<SentinelClient> openAsync() {
        return SentinelClient.open(
                        "mymaster",
                        List.of(endpoint(FIRST_SENTINEL_PORT), endpoint(SECOND_SENTINEL_PORT)),
                        settings,
                        settings,
                        new RetryPolicy(1_000, 10, 500, TimeLimit.ofSeconds(10)),
                        new SplittableRandom(1),
                        new Ports(network, new SimulatedEventLoop(eventQueue)))
                .toCompletableFuture();
    }

    private Reply await(java.util.concurrent.CompletionStage<Reply> reply) {
        runFor(200);
        return reply.toCompletableFuture().join();
    }

    private void runFor(long millis) {
        long end = eventQueue.nanos() + millis * MILLI;
        var _ = eventQueue.at(end, () -> {});
        while (eventQueue.runNextUntil(end)) {}
    }
}
