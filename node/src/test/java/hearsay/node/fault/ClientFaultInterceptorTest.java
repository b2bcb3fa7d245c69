package hearsay.node.fault;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import hearsay.node.TestNode;
import hearsay.node.actor.ClientLinkHandler;
import hearsay.node.fault.ClientFaultRule.CutReply;
import hearsay.node.fault.ClientFaultRule.DelayCommand;
import hearsay.node.fault.ClientFaultRule.DelayReply;
import hearsay.node.fault.ClientFaultRule.ErrorReply;
import hearsay.node.fault.ClientFaultRule.SlowReply;
import hearsay.node.link.Link;
import hearsay.node.resp.Arguments;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.PriorityQueue;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/// Client faults on our node, in virtual time.
final class ClientFaultInterceptorTest extends ClientFaultContract {

    private static final int PORT = 6379;

    private record Task(long dueNanos, long order, Runnable action) {}

    private final PriorityQueue<Task> tasks =
            new PriorityQueue<>(
                    Comparator.comparingLong(Task::dueNanos).thenComparingLong(Task::order));
    private long nowNanos;
    private long taskCount;

    private final TestNode node = new TestNode();
    private final ClientLinkHandler handler =
            new ClientLinkHandler(
                    node.server(), node.dispatcher()::serve, () -> {}, task -> schedule(0, task));
    private final ClientFaultInterceptor interceptor =
            ClientFaultInterceptor.forNode(
                    faults, PORT, node.server(), handler, this::schedule, _ -> false);

    @Test
    void idle_interceptor_schedules_nothing() {
        connect().call("INCR a; MULTI; INCR a; EXEC", ":1\r\n+OK\r\n+QUEUED\r\n*1\r\n:2\r\n");
        assertThat(taskCount).isZero();
    }

    @Test
    void log_schedules_nothing() {
        record();
        connect().call("INCR a; MULTI; INCR a; EXEC", ":1\r\n+OK\r\n+QUEUED\r\n*1\r\n:2\r\n");
        assertThat(count("incr")).isEqualTo(2);
        assertThat(taskCount).isZero();
    }

    @Test
    void session_is_not_watched_once_the_log_is_off() {
        record();
        var client = connect();
        client.call("INCR a", ":1\r\n");
        faults.log().stop();
        client.call("INCR a", ":2\r\n");
        assertThat(node.server().sessions().all().getLast().watcher()).isNull();
    }

    @Test
    void commands_without_a_reply_are_counted() {
        record();
        connect().call("CLIENT REPLY OFF; INCR a; INCR; CLIENT REPLY ON", "+OK\r\n");
        assertThat(count("incr")).isOne();
    }

    @Test
    void recent_commands_outlast_an_overflow() {
        faults.log().start(2);
        faults.log().keepRecent(2);
        var client = connect();
        client.call("ECHO a; ECHO b; ECHO c", "$1\r\na\r\n$1\r\nb\r\n$1\r\nc\r\n");
        client.call("INCR n", ":1\r\n");
        assertThat(faults.log().recent()).map(LoggedCommand::reply).containsExactly("c", "1");
    }

    @Test
    void log_is_read_in_pages() {
        record();
        connect().send("INCR a\r\nPING\r\n".repeat(5));
        assertThat(faults.log().find(CommandFilter.of("incr", ""), 3, 2))
                .map(entry -> entry.sequence() + ": " + entry.reply())
                .containsExactly("5: 3", "7: 4");
    }

    @Test
    void delays_of_pipelined_replies_overlap() {
        add(new ClientFaultRule(new DelayReply(Duration.ofSeconds(3)), CommandFilter.ANY));
        var client = connect();
        client.pipeline("INCR a; INCR a");
        advance(2_999);
        client.expect("");
        advance(1);
        client.expect(":1\r\n:2\r\n");
    }

    @Test
    void slow_reply_arrives_at_its_rate() {
        once(new SlowReply(2), "echo", "");
        var client = connect();
        client.pipeline("ECHO abcd; PING");
        advance(2_500);
        client.expect("$4\r\na");
        advance(2_500);
        client.expect("bcd\r\n+PONG\r\n");
    }

    @Test
    void slow_reply_for_everything_also_slows_published_messages() {
        var subscriber = connect();
        subscriber.pipeline("SUBSCRIBE a");
        subscriber.received.setLength(0);
        add(new ClientFaultRule(new SlowReply(2), CommandFilter.ANY));
        connect().pipeline("PUBLISH a m");
        advance(2_000);
        subscriber.expect("*3\r\n");
    }

    @Test
    void published_message_does_not_use_up_a_single_slow_reply() {
        var subscriber = connect();
        subscriber.pipeline("SUBSCRIBE a");
        subscriber.received.setLength(0);
        add(new ClientFaultRule(new SlowReply(2), CommandFilter.ANY, 1, 1, 1));
        connect().pipeline("PUBLISH a m");
        subscriber.expect("*3\r\n$7\r\nmessage\r\n$1\r\na\r\n$1\r\nm\r\n");
    }

    @Test
    void delayed_command_runs_after_its_connection_was_reset() {
        record();
        once(new DelayCommand(Duration.ofSeconds(1)), "incr", "a");
        var client = connect();
        client.pipeline("INCR a");
        client.close(true);
        advance(1_000);
        assertLog("INCR a EXECUTED 1 LOST");
        assertThat(node.server().sessions().count()).isZero();
    }

    @Test
    void reset_between_two_slices_of_a_pipeline_loses_no_command() {
        record();
        node.setNanosPerClockRead(1_000_000);
        var client = connect();
        interceptor.received(client, new ReceivedBytes("INCR a\r\n".repeat(20).getBytes(UTF_8)));
        handler.serve();
        client.close(true);
        advance(0);
        assertThat(node.server().sessions().count()).isZero();
        assertThat(count("incr")).isEqualTo(20);
        connect().call("GET a", "$2\r\n20\r\n");
    }

    @Test
    void pending_command_is_not_counted_as_unexecuted() {
        record();
        once(new DelayCommand(Duration.ofSeconds(1)), "incr", "a");
        add(new ClientFaultRule(new DelayReply(LONG), CommandFilter.of("incr", "a")));
        connect().pipeline("BLPOP jobs 0");
        connect().pipeline("INCR a");
        connect().pipeline("INCR a");
        advance(1);
        assertThatThrownBy(() -> faults.log().executions(CommandFilter.of("INCR", "a")))
                .hasMessageContaining("'INCR a' is still pending");
        advance(1_000);
        assertThat(faults.log().executions(CommandFilter.of("INCR", "a"))).isEqualTo(2);
    }

    @Test
    void commands_may_arrive_one_byte_at_a_time() {
        once(DROP, "incr", "a");
        var client = connect();
        "*1\r\n$4\r\nPING\r\nINCR a\r\n".chars().forEach(c -> client.send(Character.toString(c)));
        client.expectClosedAfter("+PONG\r\n");
    }

    @Test
    void half_closed_client_gets_the_replies_behind_a_barrier() {
        record();
        var client = connect();
        interceptor.received(
                client, new ReceivedBytes("MULTI\r\nINCR a\r\nEXEC\r\n".getBytes(UTF_8)));
        client.finish();
        client.expectClosedAfter("+OK\r\n+QUEUED\r\n*1\r\n:1\r\n");
    }

    @Test
    void transaction_that_began_before_the_rule_is_hit_at_exec() {
        var client = connect();
        client.call("MULTI; INCR a", "+OK\r\n+QUEUED\r\n");
        record();
        once(DROP, "incr", "b");
        client.pipeline("INCRBY b 5; INCR b; EXEC");
        client.expectClosedAfter("+QUEUED\r\n+QUEUED\r\n");
        assertLog(
                "INCRBY b 5 EXECUTED 5 LOST",
                "INCR b EXECUTED 6 LOST",
                "EXEC EXECUTED [1, 5, 6] LOST");
    }

    @Test
    void secret_reply_of_a_command_that_was_queued_before_the_log_is_redacted() {
        var client = connect();
        client.call("MULTI; CONFIG GET masterauth; INCR a", "+OK\r\n+QUEUED\r\n+QUEUED\r\n");
        record();
        client.call("EXEC", "*2\r\n*2\r\n$10\r\nmasterauth\r\n$0\r\n\r\n:1\r\n");
        assertLog("EXEC EXECUTED [(redacted), 1] DELIVERED");
    }

    @Test
    void resp3_reply_that_resembles_a_message_is_a_reply() {
        var client = connect();
        client.pipeline("HELLO 3; SUBSCRIBE a; RPUSH l message a m");
        client.received.setLength(0);
        record();
        client.pipeline("PUBLISH a m; LRANGE l 0 -1");
        assertLog(
                "PUBLISH a m EXECUTED 1 DELIVERED",
                "LRANGE l 0 -1 EXECUTED [message, a, m] DELIVERED");
    }

    @Test
    void rule_for_another_node_does_not_match() {
        faults.add(new ClientFaultRule(DROP, CommandFilter.ANY), Set.of(PORT + 1));
        connect().call("PING", "+PONG\r\n");
    }

    @Test
    void probability_hits_that_share_of_matches() {
        add(new ClientFaultRule(new ErrorReply("ERR no"), CommandFilter.ANY, 0, 1000, 0.25));
        connect().send("PING\r\n".repeat(400));
        assertThat(faults.list().getFirst().matched()).isEqualTo(400);
        assertThat(faults.list().getFirst().applied()).isBetween(70L, 130L);
    }

    @Test
    void number_of_rules_is_limited() {
        IntStream.range(0, ClientFaults.MAX_RULES).forEach(_ -> once(DROP, "get", ""));
        assertThatThrownBy(() -> once(DROP, "get", "")).hasMessageContaining("limit");
    }

    @Test
    void control_command_carries_rules_and_log_entries() {
        var rule =
                new ClientFaultRule(
                        new CutReply(3, true),
                        new CommandFilter(List.of("incr", "@read"), "a b", "", "", "default", "*"),
                        0,
                        2,
                        1);
        control(FaultControl.addRequest(7, rule, Set.of(PORT)));
        control(FaultControl.startLogRequest(10));
        connect().call("INCR \"a b\"", ":1\r");
        assertThat(FaultControl.parseList(control(FaultControl.listRequest())))
                .containsExactly(new ClientFaults.Status(7, rule, Set.of(PORT), 1, 1));
        assertThat(FaultControl.parseLog(control(FaultControl.findRequest(CommandFilter.ANY, 0))))
                .hasSize(1)
                .isEqualTo(faults.log().find(CommandFilter.ANY));
        assertThat(control(FaultControl.removeRequest(7))).containsExactly("1");
    }

    @Test
    void control_command_needs_an_unrestricted_user() {
        node.dispatcher()
                .setHiddenCommand("HEARSAY", request -> FaultControl.execute(faults, request));
        var admin = connect();
        admin.call(
                "ACL SETUSER app on nopass +get; CONFIG SET requirepass p; HEARSAY LIST; HEARSAY ADD",
                "+OK\r\n+OK\r\n*0\r\n-ERR wrong number of arguments for 'hearsay' command\r\n");
        connect()
                .call(
                        "HEARSAY LIST; AUTH app x; HEARSAY LIST",
                        "-NOAUTH Authentication required.\r\n+OK\r\n"
                                + "-NOPERM HEARSAY requires a user with all permissions\r\n");
    }

    @Test
    void reader_finds_the_same_frames_however_input_is_split() {
        var frames =
                List.of(
                        "|1\r\n+a\r\n:1\r\n%1\r\n$2\r\n\r\n\r\n~2\r\n_\r\n*-1\r\n",
                        "$0\r\n\r\n", "*0\r\n");
        var bytes = String.join("", frames).getBytes(UTF_8);
        var random = new SplittableRandom(1);
        for (int round = 0; round < 100; round++) {
            var reader = new ReplyReader();
            var found = new ArrayList<String>();
            for (int from = 0, length; from < bytes.length; from += length) {
                length = 1 + random.nextInt(Math.min(9, bytes.length - from));
                reader.add(bytes, from, length);
                for (var frame = reader.next(); frame != null; frame = reader.next())
                    found.add(new String(frame.bytes(), UTF_8));
            }
            assertThat(found).isEqualTo(frames);
        }
    }

    private List<String> control(String[] request) {
        var bytes = FaultControl.execute(faults, Arguments.of(request));
        var reply = new ReplyFrame(bytes, 0, bytes.length);
        assertThat(reply.text()).isEmpty();
        return reply.elements().stream().map(ReplyFrame::text).toList();
    }

    @Override
    FakeClient connect() {
        var client = new FakeClient();
        interceptor.opened(client);
        return client;
    }

    @Override
    boolean infersOutcomes() {
        return false;
    }

    @Override
    void eventually(Runnable assertion) {
        advance(0);
        assertion.run();
    }

    private void schedule(long delayNanos, Runnable action) {
        tasks.add(new Task(nowNanos + delayNanos, taskCount++, action));
    }

    /// Runs the node and the tasks that fall due within the given time.
    private void advance(long millis) {
        long end = nowNanos + millis * 1_000_000;
        while (true) {
            handler.serve();
            node.server().flush();
            var task = tasks.peek();
            if (task == null || task.dueNanos() > end) break;
            nowNanos = tasks.remove().dueNanos();
            task.action().run();
        }
        nowNanos = end;
    }

    private final class FakeClient implements Client, Link {

        final StringBuilder received = new StringBuilder();
        private final StringBuilder unflushed = new StringBuilder();
        private boolean isOpen = true;

        @Override
        public void send(String bytes) {
            if (isOpen) interceptor.received(this, new ReceivedBytes(bytes.getBytes(UTF_8)));
            advance(0);
        }

        @Override
        public void expect(String bytes) {
            assertThat(take()).isEqualTo(bytes);
            assertThat(isOpen).isTrue();
        }

        @Override
        public void expectClosedAfter(String bytes) {
            assertThat(take()).isEqualTo(bytes);
            assertThat(isOpen).isFalse();
        }

        private String take() {
            advance(0);
            var text = received.toString();
            received.setLength(0);
            return text;
        }

        @Override
        public void close() {
            close(true);
        }

        @Override
        public void finish() {
            interceptor.finished(this);
        }

        @Override
        public void write(byte[] bytes, int offset, int length) {
            if (isOpen) unflushed.append(new String(bytes, offset, length, UTF_8));
        }

        @Override
        public void flush() {
            received.append(unflushed);
            unflushed.setLength(0);
        }

        @Override
        public long unsent() {
            return 0;
        }

        @Override
        public void close(boolean immediately) {
            if (!isOpen) return;
            isOpen = false;
            interceptor.closed(this);
        }

        @Override
        public boolean isOpen() {
            return isOpen;
        }

        @Override
        public String remoteAddress() {
            return "127.0.0.1:50000";
        }

        @Override
        public String localAddress() {
            return "127.0.0.1:" + PORT;
        }
    }
}
