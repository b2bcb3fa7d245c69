package hearsay.simulations.simulator.run;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import hearsay.node.link.Link;
import hearsay.node.link.LinkListener;
import hearsay.node.link.Links;
import hearsay.simulations.simulator.world.NodeLoad;
import hearsay.simulations.simulator.world.World;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Talks to a node with a capacity over raw connections.
@SuppressWarnings("NullAway.Init")
class EventLoopTest {

    /// One read holds 780 of these.
    private static final String INCR = "*2\r\n$4\r\nINCR\r\n$1\r\nk\r\n";

    private static final String PING = "PING\r\n";
    private static final String SCRIPT = "EVAL 'return 1' 0\r\n";
    private static final String SHA = "e0e1f9fabfc9d4800c877a703b823ac0578ff8db";

    private World world;
    private Links links;

    @AfterEach
    void close() {
        world.close();
    }

    @Test
    void replies_wait_for_the_end_of_the_round() {
        start("capacity { commands = 1000, connection = 0s }");
        Client client = connect().send(INCR.repeat(100));

        run(51);
        assertThat(client.replies).isEmpty();
        assertThat(load().servedCommands()).isEqualTo(50);
        assertThat(load().backlog()).isEqualTo(50);
        assertThat(load().oldestWaitNanos()).isBetween(50_000_000L, 51_000_000L);
        run(51);
        assertThat(client.replies).endsWith(":100\r\n");
        assertThat(load()).isEqualTo(new NodeLoad(100, 100, 0, 0, 100_000_000, false));
    }

    @Test
    void a_ping_waits_for_two_reads_and_not_for_the_whole_queue() {
        start("capacity = 1000");
        Client other = connect();
        connect().send(INCR.repeat(10_000));
        run(10);
        other.send(PING);

        run(1540);
        assertThat(other.replies).isEmpty();
        run(20);
        assertThat(other.replies).contains("PONG");
        assertThat(load().servedCommands() + load().backlog()).isEqualTo(10_001);
    }

    @ParameterizedTest
    @CsvSource({"1, 1", "4000, 1560"})
    void abandoned_commands_run_until_a_write_fails(int sent, int executed) {
        start("capacity = 1000");
        connect().send(INCR.repeat(sent)).link().close(false);

        run(5000);
        assertThat(load().servedCommands()).isEqualTo(executed);
        assertThat(load().backlog()).isZero();
    }

    @ParameterizedTest
    @CsvSource({"redis-7.2, 0", "valkey-9.1, 10"})
    void newer_versions_accept_ten_connections_in_a_round(String version, int served) {
        start("capacity.connection = 10ms, version = " + version);
        world.host(7000).pause();
        List<Client> clients = pingFromNewConnections(50);
        world.host(7000).resume();

        run(250);
        assertThat(clients).filteredOn(client -> !client.replies.isEmpty()).hasSize(served);
        run(260);
        assertThat(clients).allMatch(client -> !client.replies.isEmpty());
    }

    @Test
    void a_full_accept_queue_drops_the_syn() {
        start("capacity.durations.keys = 500ms, redis-conf.tcp-backlog = 3");
        connect().send("KEYS *\r\n");
        run(5);
        pingFromNewConnections(4);
        Client late = connect();

        run(900);
        assertThat(late.link).isNull();
        run(200);
        assertThat(late.link).isNotNull();
    }

    @Test
    void connections_that_have_waited_count_against_maxclients() {
        start("capacity.durations.keys = 500ms, redis-conf.maxclients = 4");
        connect().send("KEYS *\r\n");
        List<Client> clients = pingFromNewConnections(3);

        run(600);
        assertThat(clients.get(1).replies).contains("PONG");
        assertThat(clients.get(2).replies).contains("max number of clients");
    }

    @ParameterizedTest
    @CsvSource({"100000, 40000", "100, 40000000"})
    void a_connection_costs_four_requests_by_default(int capacity, long nanos) {
        start("capacity = " + capacity);
        connect();
        run(100);
        assertThat(load().busyNanos()).isEqualTo(nanos);
    }

    @Test
    void a_pause_stops_the_work_in_progress() {
        start("capacity { commands = 1, connection = 0s }");
        Client client = connect().send(PING);
        run(500);
        world.host(7000).pause();
        run(2000);
        world.host(7000).resume();

        run(490);
        assertThat(client.replies).isEmpty();
        run(20);
        assertThat(client.replies).contains("PONG");
    }

    @Test
    void a_crash_loses_the_output_of_its_round() {
        start("capacity { commands = 10, connection = 0s }");
        Client client = connect().send(INCR.repeat(10));
        run(550);
        world.host(7000).crash();

        run(2000);
        assertThat(client.replies).isEmpty();
        assertThat(load().servedCommands()).isEqualTo(5);
        assertThat(world.host(7001).load().busyNanos()).isZero();
    }

    @Test
    void a_slower_replica_lags() {
        startWorld("masters = 1, capacity = 1000, nodes.7001.capacity = 100");
        Client client = connect().send(INCR.repeat(100) + "WAIT 1 0\r\n");

        run(1050);
        assertThat(client.replies).endsWith(":100\r\n");
        run(100);
        assertThat(client.replies).endsWith(":100\r\n:1\r\n");
    }

    @Test
    void a_round_needs_one_fsync() {
        start(
                "capacity = 1000, disk.sync = 20ms, redis-conf { appendonly = yes, appendfsync = always }");
        List<Client> clients = Stream.generate(this::connect).limit(20).toList();
        clients.forEach(client -> client.send(INCR));

        run(15);
        assertThat(clients).allMatch(client -> client.replies.isEmpty());
        run(50);
        assertThat(clients).allMatch(client -> !client.replies.isEmpty());
    }

    @Test
    void durations_add_up_within_transactions_and_scripts() {
        start("capacity.durations { keys = 100ms, config = 10ms, \"config get\" = 1ms }");
        connect()
                .send(
                        "MULTI\r\nKEYS *\r\nEVAL \"redis.call('keys','*')\" 0\r\nEXEC\r\nCONFIG GET x\r\nCONFIG RESETSTAT\r\n");

        run(500);
        assertThat(load().busyNanos()).isEqualTo(211_000_000);
    }

    @Test
    void a_long_script_is_silent_and_then_answers_busy() {
        start("capacity.scripts." + SHA + " = 8s");
        Client caller = connect().send(SCRIPT);
        Client other = connect().send(PING);

        run(4900);
        assertThat(other.replies).isEmpty();
        run(3000);
        assertThat(other.replies).startsWith("-BUSY");
        assertThat(caller.replies).isEmpty();
        run(110);
        assertThat(caller.replies).hasToString(":1\r\n");
    }

    @ParameterizedTest
    @CsvSource({"get, +OK, Script killed", "incr, -UNKILLABLE, :1"})
    void only_a_script_without_writes_can_be_killed(String command, String answer, String result) {
        start("capacity.durations.eval = 8s");
        Client caller =
                connect().send("EVAL \"return redis.call('%s','k')\" 0\r\n".formatted(command));
        Client other = connect().send("SCRIPT KILL\r\n");

        run(9000);
        assertThat(other.replies).startsWith(answer);
        assertThat(caller.replies).contains(result);
    }

    private void start(String keys) {
        startWorld("standalone = yes, " + keys);
    }

    private void startWorld(String keys) {
        world = new World(ScenarioFixture.parse("world { " + keys + " }").world(), 1);
        links = world.network().attach("10.1.0.1").links();
        run(8000);
    }

    private void run(long millis) {
        world.runFor(millis * 1_000_000);
    }

    private NodeLoad load() {
        return world.host(7000).load();
    }

    private List<Client> pingFromNewConnections(int count) {
        return Stream.generate(() -> connect().send(PING)).limit(count).toList();
    }

    private Client connect() {
        var client = new Client();
        links.open(world.host(7000).ip(), 7000, 10_000, client);
        run(4);
        return client;
    }

    private static final class Client implements LinkListener {

        final StringBuilder replies = new StringBuilder();
        @Nullable Link link;

        Link link() {
            return Objects.requireNonNull(link);
        }

        Client send(String text) {
            link().write(text.getBytes(UTF_8), 0, text.length());
            link().flush();
            return this;
        }

        @Override
        public void opened(Link opened) {
            link = opened;
        }

        @Override
        public void refused(String reason) {
            throw new AssertionError(reason);
        }

        @Override
        public void received(Link from, Incoming bytes) {
            var copy = new byte[bytes.length()];
            bytes.copyTo(copy, 0);
            replies.append(new String(copy, UTF_8));
        }

        @Override
        public void closed(Link closed) {}
    }
}
