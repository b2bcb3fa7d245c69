package hearsay.node.fault;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import hearsay.node.fault.ClientFaultRule.Action;
import hearsay.node.fault.ClientFaultRule.CutReply;
import hearsay.node.fault.ClientFaultRule.DelayCommand;
import hearsay.node.fault.ClientFaultRule.DelayReply;
import hearsay.node.fault.ClientFaultRule.DropReply;
import hearsay.node.fault.ClientFaultRule.ErrorReply;
import hearsay.node.fault.ClientFaultRule.RefuseConnections;
import hearsay.node.fault.ClientFaultRule.ResetConnection;
import hearsay.node.fault.ClientFaultRule.Silence;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// The behaviour of client faults and the command log, byte for byte. It runs against our node and
/// against a real redis-server behind the proxy.
abstract class ClientFaultContract {

    static final Action DROP = new DropReply(false);
    static final Duration LONG = Duration.ofHours(1);

    final ClientFaults faults = new ClientFaults(new SplittableRandom(1), () -> 0);

    interface Client {
        void send(String bytes);

        /// Asserts the next bytes, and that no others have arrived.
        void expect(String bytes);

        /// Asserts the last bytes before the end of the connection.
        void expectClosedAfter(String bytes);

        /// Ends the client's output, as closing a socket does.
        void finish();

        /// Closes the connection without reading the replies.
        void close();

        /// Sends inline commands, separated by semicolons, and asserts the replies.
        default void call(String commands, String replies) {
            pipeline(commands);
            expect(replies);
        }

        default void pipeline(String commands) {
            send(commands.replace("; ", "\r\n") + "\r\n");
        }
    }

    abstract Client connect();

    /// Asserts something that holds once the server has handled what was sent.
    abstract void eventually(Runnable assertion);

    /// Returns whether outcomes are inferred from replies, as a proxy must.
    abstract boolean infersOutcomes();

    @Test
    void dropped_reply_ends_a_pipeline_exactly_at_its_command() {
        record();
        once(DROP, "incr", "b");
        var client = connect();
        client.pipeline("INCR a; INCR b; INCR c");
        client.expectClosedAfter(":1\r\n");
        assertLog("INCR a EXECUTED 1 DELIVERED", "INCR b EXECUTED 1 LOST");
        connect().call("INCR b; EXISTS c", ":2\r\n:0\r\n");
        assertThat(faults.log().executions(CommandFilter.of("INCR", "b"))).isEqualTo(2);
    }

    @Test
    void reset_comes_after_earlier_replies_and_before_execution() {
        record();
        once(new ResetConnection(), "incr", "b");
        var client = connect();
        client.pipeline("INCR a; INCR b; INCR c");
        client.expectClosedAfter(":1\r\n");
        assertLog("INCR a EXECUTED 1 DELIVERED", "INCR b NOT_EXECUTED  NONE");
        connect().call("EXISTS b c", ":0\r\n");
    }

    @Test
    void injected_error_keeps_its_place_in_a_pipeline() {
        once(new ErrorReply("LOADING later"), "@write", "b");
        connect().call("INCR a; GET b; INCR b; INCR b", ":1\r\n$-1\r\n-LOADING later\r\n:1\r\n");
    }

    @Test
    void cut_reply_never_includes_the_last_byte() {
        connect().call("SET k 0123456789", "+OK\r\n");
        once(new CutReply(CutReply.HALF, false), "get", "k");
        once(new CutReply(1000, false), "get", "k");
        for (var expected : List.of("$10\r\n012", "$10\r\n0123456789\r")) {
            var client = connect();
            client.pipeline("GET k");
            client.expectClosedAfter(expected);
        }
    }

    @Test
    void open_connection_loses_all_replies_after_a_dropped_one() {
        record();
        long id = once(new DropReply(true), "incr", "a");
        var client = connect();
        client.pipeline("INCR a; INCR b");
        assertLog("INCR a EXECUTED 1 LOST", "INCR b EXECUTED 1 LOST");
        client.expect("");
        faults.remove(id);
        client.expectClosedAfter("");
    }

    @Test
    void later_replies_wait_behind_a_delayed_one() {
        record();
        once(new DelayReply(LONG), "incr", "b");
        var client = connect();
        client.call("INCR a; INCR b; ECHO c", ":1\r\n");
        assertLog(
                "INCR a EXECUTED 1 DELIVERED",
                "INCR b EXECUTED 1 PENDING",
                "ECHO c EXECUTED c PENDING");
        client.expect("");
        faults.clear();
        client.expect(":1\r\n$1\r\nc\r\n");
    }

    @Test
    void silence_holds_commands_until_it_is_removed() {
        record();
        once(new Silence(), "incr", "a");
        var client = connect();
        client.pipeline("INCR a; INCR a");
        assertLog("INCR a PENDING  PENDING", "INCR a PENDING  PENDING");
        connect().call("EXISTS a", ":0\r\n");
        faults.clear();
        client.expect(":1\r\n:2\r\n");
    }

    @Test
    void silenced_command_is_lost_with_its_client() {
        record();
        once(new Silence(), "incr", "a");
        var client = connect();
        client.pipeline("INCR a");
        assertLog("INCR a PENDING  PENDING");
        client.finish();
        assertLog("INCR a NOT_EXECUTED  NONE");
    }

    @Test
    void delayed_command_outlives_its_client() {
        record();
        once(new DelayCommand(LONG), "incr", "a");
        var client = connect();
        client.pipeline("INCR a");
        client.finish();
        assertLog("INCR a PENDING  PENDING");
        faults.clear();
        client.expectClosedAfter(":1\r\n");
    }

    @Test
    void refusal_spares_open_and_internal_connections() {
        var open = connect();
        open.call("PING", "+PONG\r\n");
        add(new ClientFaultRule(new RefuseConnections(), CommandFilter.ANY));
        add(new ClientFaultRule(DROP, CommandFilter.of("echo", "")));
        var refused = connect();
        refused.pipeline("PING");
        refused.expectClosedAfter("");
        open.call("PING", "+PONG\r\n");
        connect().call("*-4327729; ECHO a", "$1\r\na\r\n");
        connect().call("CLIENT SETNAME sentinel-0123abcd-cmd; ECHO a", "+OK\r\n$1\r\na\r\n");
        connect().call("CLIENT SETNAME hearsay-control; ECHO a", "+OK\r\n$1\r\na\r\n");
    }

    @Test
    void reply_fault_on_a_queued_command_hits_exec() {
        record();
        once(DROP, "incr", "a");
        var client = connect();
        client.pipeline("MULTI; INCR a; ECHO b; EXEC");
        client.expectClosedAfter("+OK\r\n+QUEUED\r\n+QUEUED\r\n");
        assertLog(
                "MULTI EXECUTED OK DELIVERED",
                "INCR a EXECUTED 1 LOST",
                "ECHO b EXECUTED b LOST",
                "EXEC EXECUTED [1, b] LOST");
    }

    @Test
    void injected_error_aborts_the_transaction() {
        record();
        once(new ErrorReply("OOM full"), "incr", "b");
        connect()
                .call(
                        "MULTI; INCR a; INCR b; EXEC; EXISTS a",
                        "+OK\r\n+QUEUED\r\n-OOM full\r\n"
                                + "-EXECABORT Transaction discarded because of previous errors.\r\n"
                                + ":0\r\n");
        assertThat(faults.log().executions(CommandFilter.of("INCR", "*"))).isZero();
    }

    @Test
    void injected_error_on_exec_ends_the_transaction() {
        once(new ErrorReply("TRYAGAIN no"), "exec", "");
        connect().call("MULTI; INCR a; EXEC; EXISTS a", "+OK\r\n+QUEUED\r\n-TRYAGAIN no\r\n:0\r\n");
    }

    @Test
    void commands_of_a_failed_watch_are_not_executed() {
        record();
        once(DROP, "incr", "b");
        connect()
                .call(
                        "WATCH a; SET a 1; MULTI; INCR b; EXEC",
                        "+OK\r\n+OK\r\n+OK\r\n+QUEUED\r\n*-1\r\n");
        assertThat(faults.log().executions(CommandFilter.of("INCR", "b"))).isZero();
    }

    @Test
    void rejected_command_does_not_use_up_a_reply_fault() {
        record();
        once(DROP, "@scripting", "a");
        var client = connect();
        client.pipeline(
                "EVALSHA "
                        + "0".repeat(40)
                        + " 1 a; EVAL \"return redis.call('INCR',KEYS[1])\" 1 a");
        client.expectClosedAfter("-NOSCRIPT No matching script. Please use EVAL.\r\n");
        assertThat(faults.log().executions(CommandFilter.of("@scripting", "a"))).isOne();
    }

    @Test
    void error_that_a_script_returns_is_not_a_refusal() {
        record();
        var script = "redis.call('INCR',KEYS[1]) return redis.error_reply('BUSY locked')";
        connect().call("EVAL \"" + script + "\" 1 a", "-BUSY locked\r\n");
        assertThat(faults.log().executions(CommandFilter.of("EVAL", "a"))).isOne();
    }

    @Test
    void element_is_lost_with_the_reply_to_a_blocked_pop() {
        record();
        once(DROP, "blpop", "jobs");
        var worker = connect();
        worker.pipeline("BLPOP jobs 0");
        assertLog("BLPOP jobs 0 PENDING  PENDING");
        connect().call("RPUSH jobs j1", ":1\r\n");
        worker.expectClosedAfter("");
        assertLog("BLPOP jobs 0 EXECUTED [jobs, j1] LOST", "RPUSH jobs j1 EXECUTED 1 DELIVERED");
    }

    @Test
    void blocked_client_that_disconnects_takes_no_element() {
        record();
        var worker = connect();
        worker.pipeline("BLPOP jobs 0");
        assertLog("BLPOP jobs 0 PENDING  PENDING");
        worker.finish();
        worker.expectClosedAfter("");
        connect().call("RPUSH jobs j; LLEN jobs", ":1\r\n:1\r\n");
        assertCountOnNodeElseRefusal("blpop", 0, "closed before the server replied");
        assertThat(count("rpush")).isOne();
    }

    @Test
    void commands_behind_a_held_one_are_pending_under_the_name_that_they_will_have() {
        var named = new CommandFilter(List.of("incr"), "", "shop", "", "", "");
        for (var action : List.of(new Silence(), new DelayCommand(LONG))) {
            record();
            once(action, "select", "");
            var client = connect();
            client.pipeline("SELECT 0; CLIENT SETNAME shop");
            client.pipeline("INCR a; DEL a");
            eventually(() ->
                    assertThatThrownBy(() -> faults.log().executions(named))
                            .hasMessageContaining("'INCR a' is still pending"));
            faults.clear();
            client.expect("+OK\r\n+OK\r\n:1\r\n:1\r\n");
            assertThat(faults.log().executions(named)).isOne();
        }
    }

    @Test
    void commands_behind_a_blocked_one_are_pending() {
        record();
        var worker = connect();
        worker.pipeline("BLPOP jobs 0; INCR a");
        worker.send("*2\r\n$4\r\nINCR\r\n$1");
        worker.send("\r\nb\r\n");
        assertLog(
                "BLPOP jobs 0 PENDING  PENDING",
                "INCR a PENDING  PENDING",
                "INCR b PENDING  PENDING");
        connect().call("RPUSH jobs j", ":1\r\n");
        worker.expect("*2\r\n$4\r\njobs\r\n$1\r\nj\r\n:1\r\n:1\r\n");
        assertThat(count("incr")).isEqualTo(2);
    }

    @Test
    void pipeline_of_a_client_that_closes_at_once_is_executed() {
        record();
        for (var commands : List.of("MULTI; INCR a; EXEC", "HELLO 2; CLIENT SETNAME s; INCR a")) {
            var client = connect();
            client.pipeline(commands);
            client.close();
        }
        var observer = connect();
        eventually(() -> assertThat(countOrMinusOne("incr")).isEqualTo(2));
        observer.call("GET a", "$1\r\n2\r\n");
    }

    @Test
    void client_that_half_closes_gets_its_replies() {
        record();
        var client = connect();
        client.pipeline("RPUSH l x; BLPOP l 0; MULTI; INCR a; EXEC");
        client.finish();
        client.expectClosedAfter(
                ":1\r\n*2\r\n$1\r\nl\r\n$1\r\nx\r\n+OK\r\n+QUEUED\r\n*1\r\n:1\r\n");
        assertThat(faults.log().executions(CommandFilter.ANY)).isEqualTo(5);
    }

    @Test
    void script_that_never_starts_is_refused_and_uses_up_no_reply_fault() {
        record();
        once(DROP, "@scripting", "");
        var client = connect();
        client.pipeline(
                "FCALL missing 1 a; EVAL \"return (\" 1 a; EVAL \"return 1\" 2 a; EVAL \"return 1\" x; "
                        + "EVAL \"#!lua flags=odd\\nreturn 1\" 0; "
                        + "EVAL_RO \"#!lua\\nreturn 1\" 0; MULTI; FCALL missing 0; EXEC; INCR done");
        eventually(() -> assertThat(countOrMinusOne("incr")).isOne());
        assertThat(count("@scripting")).isZero();
        assertThat(faults.list().getFirst().matched()).isZero();
    }

    @Test
    void script_that_writes_and_returns_a_refusal_is_not_taken_for_refused() {
        for (var error : List.of("NOSCRIPT No matching script.", "ERR unknown command x")) {
            record();
            var script = "redis.call('INCR',KEYS[1]) return redis.error_reply('" + error + "')";
            connect().call("EVAL \"" + script + "\" 1 a", "-" + error + "\r\n");
            assertCountOnNodeElseRefusal("eval", 1, "or from the command itself");
        }
    }

    @Test
    void command_that_is_not_allowed_in_a_transaction_is_refused() {
        record();
        connect().pipeline("MULTI; SAVE; DISCARD; EXEC; INCR done");
        eventually(() -> assertThat(countOrMinusOne("incr")).isOne());
        assertThat(count("save") + count("exec")).isZero();
    }

    @Test
    void binary_keys_are_matched_and_shown_byte_by_byte() {
        record();
        connect().call("INCR \"k\\xff\"; INCR \"k\\xfe\"; INCR \"\"", ":1\r\n".repeat(3));
        assertThat(faults.log().executions(CommandFilter.of("incr", "k?"))).isEqualTo(2);
        assertThat(faults.log().executions(CommandFilter.of("incr", "k\\xff"))).isOne();
        assertThat(faults.log().executions(CommandFilter.of("incr", "k\ufffd"))).isZero();
        assertThat(faults.log().find(CommandFilter.of("incr", "*")))
                .flatMap(LoggedCommand::keys)
                .containsExactly("k\\xff", "k\\xfe", "");
    }

    @Test
    void long_key_is_matched_in_full_and_long_value_is_shortened() {
        record();
        var text = "x".repeat(2000);
        connect()
                .call(
                        "SET %sa 1; SET b %s; GET b".formatted(text, text),
                        "+OK\r\n+OK\r\n$2000\r\n" + text + "\r\n");
        assertThat(faults.log().executions(CommandFilter.of("set", "x*a"))).isOne();
        var shortened = "x".repeat(256) + "…";
        assertThat(faults.log().find(CommandFilter.of("@string", "b")))
                .map(entry -> entry.args().getLast() + " " + entry.reply())
                .containsExactly(shortened + " OK", "b " + shortened);
    }

    @Test
    void application_is_not_taken_for_an_internal_link() {
        record();
        var openings =
                List.of(
                        "CLIENT SETNAME hearsay-controller",
                        "CLIENT SETNAME sentinel-payments-cmd",
                        "CLIENT SETNAME hearsay-control; CLIENT SETNAME shop",
                        "*0",
                        "REPLCONF capa eof",
                        "RESTORE-ASKING x");
        for (var opening : openings) connect().pipeline(opening + "; INCR a");
        eventually(() -> assertThat(countOrMinusOne("incr")).isEqualTo(openings.size()));
    }

    @Test
    void reply_to_exec_passes_although_client_reply_has_broken_it() {
        record();
        var client = connect();
        client.pipeline("MULTI; CLIENT REPLY SKIP; INCR a; EXEC; INCR a; INCR a");
        client.finish();
        client.expectClosedAfter("+OK\r\n+QUEUED\r\n+QUEUED\r\n*2\r\n:1\r\n:3\r\n");
        assertCountOnNodeElseRefusal("incr", 3, "client|reply inside MULTI");
    }

    @Test
    void refused_client_reply_does_not_shift_outcomes() {
        connect().call("ACL SETUSER limited on nopass ~* +incr +decr", "+OK\r\n");
        record();
        var client = connect();
        client.pipeline("AUTH limited x; CLIENT REPLY SKIP; DECR a; INCR a");
        client.finish();
        client.expectClosedAfter(
                "+OK\r\n-NOPERM User limited has no permissions to run the 'client|reply' command\r\n"
                        + ":-1\r\n:0\r\n");
        assertCountOnNodeElseRefusal("incr", 1, "unexpected reply");
    }

    @Test
    void internal_command_in_a_transaction_does_not_shift_results() {
        record();
        var client = connect();
        client.pipeline("MULTI; EVAL \"return 7\" 0; REPLCONF capa eof; EXEC");
        client.expect("+OK\r\n+QUEUED\r\n+QUEUED\r\n*2\r\n:7\r\n+OK\r\n");
        assertThat(count("eval")).isOne();
    }

    @Test
    void injected_error_uses_up_a_skip() {
        once(new ErrorReply("ERR no"), "incr", "a");
        connect().call("CLIENT REPLY SKIP; INCR a; INCR b; EXISTS a", ":1\r\n:0\r\n");
    }

    @Test
    void messages_and_confirmations_are_not_taken_for_replies() {
        record();
        var subscriber = connect();
        subscriber.call(
                "SUBSCRIBE a b",
                confirmation("subscribe", "a", 1) + confirmation("subscribe", "b", 2));
        connect().call("PUBLISH a m", ":1\r\n");
        subscriber.expect("*3\r\n$7\r\nmessage\r\n$1\r\na\r\n$1\r\nm\r\n");
        once(new ErrorReply("ERR no"), "echo", "");
        subscriber.call(
                "UNSUBSCRIBE a; UNSUBSCRIBE; ECHO x; INCR n",
                confirmation("unsubscribe", "a", 1)
                        + confirmation("unsubscribe", "b", 0)
                        + "-ERR no\r\n:1\r\n");
        assertThat(faults.log().find(CommandFilter.of("incr", "")).getFirst().reply())
                .isEqualTo("1");
    }

    @Test
    void silence_reaches_a_subscriber_that_sends_nothing() {
        var subscriber = connect();
        subscriber.call(
                "CLIENT SETNAME sub; SUBSCRIBE a", "+OK\r\n" + confirmation("subscribe", "a", 1));
        add(
                new ClientFaultRule(
                        new Silence(), new CommandFilter(List.of(), "", "sub", "", "", "")));
        connect().call("PUBLISH a m", ":1\r\n");
        eventually(() -> assertThat(faults.list().getFirst().applied()).isOne());
        subscriber.expect("");
        faults.clear();
        subscriber.expect("*3\r\n$7\r\nmessage\r\n$1\r\na\r\n$1\r\nm\r\n");
    }

    @Test
    void suppressed_replies_do_not_shift_later_ones() {
        once(DROP, "incr", "c");
        var client = connect();
        client.pipeline(
                "CLIENT REPLY SKIP; INCR a; INCR a; CLIENT REPLY OFF; INCR b; CLIENT REPLY ON; INCR c");
        client.expectClosedAfter(":2\r\n+OK\r\n");
    }

    @Test
    void matches_the_identity_that_a_connection_had_before_the_rule() {
        var other = connect();
        other.call("ACL SETUSER app on >secret ~* +@all", "+OK\r\n");
        var client = connect();
        client.call(
                "AUTH app secret; CLIENT SETNAME w1; CLIENT SETINFO LIB-NAME lib",
                "+OK\r\n".repeat(3));
        var filter = new CommandFilter(List.of(), "", "w?", "lib", "app", "127.0.0.1:*");
        add(new ClientFaultRule(new ErrorReply("ERR no"), filter));
        other.call("PING", "+PONG\r\n");
        client.call("PING", "-ERR no\r\n");
    }

    @Test
    void rule_applies_behind_a_command_that_blocked_before_it() {
        var worker = connect();
        worker.send("PING\r\nBLPOP jobs 0\r\n*2\r\n$4\r\nINCR\r\n$1");
        worker.expect("+PONG\r\n");
        once(DROP, "incr", "a");
        worker.send("\r\na\r\n");
        connect().call("RPUSH jobs j", ":1\r\n");
        worker.expectClosedAfter("*2\r\n$4\r\njobs\r\n$1\r\nj\r\n");
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void rule_spares_commands_that_already_wait_behind_a_blocked_one(boolean isLogged) {
        if (isLogged) record();
        var worker = connect();
        worker.call("PING; BLPOP jobs 0; INCR a", "+PONG\r\n");
        once(new ErrorReply("ERR no"), "incr", "a");
        worker.pipeline("INCR a");
        connect().call("RPUSH jobs j", ":1\r\n");
        worker.expect("*2\r\n$4\r\njobs\r\n$1\r\nj\r\n:1\r\n-ERR no\r\n");
    }

    @Test
    void waiting_commands_keep_the_rules_of_their_arrival() {
        add(new ClientFaultRule(new ErrorReply("ERR old"), CommandFilter.of("incr", "a")));
        var worker = connect();
        worker.call("PING; BLPOP jobs 0; INCR b; INCR a", "+PONG\r\n");
        add(new ClientFaultRule(new ErrorReply("ERR new"), CommandFilter.of("incr", "b")));
        worker.pipeline("INCR b");
        connect().call("RPUSH jobs j", ":1\r\n");
        worker.expect("*2\r\n$4\r\njobs\r\n$1\r\nj\r\n:1\r\n-ERR old\r\n-ERR new\r\n");
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void reply_rule_matches_a_command_that_was_queued_before_it(boolean isLogged) {
        if (isLogged) record();
        var client = connect();
        client.call("MULTI; INCR a", "+OK\r\n+QUEUED\r\n");
        once(DROP, "incr", "a");
        client.pipeline("EXEC");
        client.expectClosedAfter("");
        connect().call("GET a", "$1\r\n1\r\n");
    }

    @Test
    void skip_and_times_count_across_connections() {
        add(new ClientFaultRule(new ErrorReply("ERR no"), CommandFilter.of("incr", ""), 1, 2, 1));
        connect().call("INCR a; INCR a", ":1\r\n-ERR no\r\n");
        connect().call("INCR a; INCR a", "-ERR no\r\n:2\r\n");
        assertThat(faults.list().getFirst().matched()).isEqualTo(3);
    }

    @Test
    void invalid_input_gets_the_servers_own_error() {
        record();
        var client = connect();
        client.send("PING\r\n*1\r\n+x\r\n");
        client.expectClosedAfter("+PONG\r\n-ERR Protocol error: expected '$', got '+'\r\n");
    }

    @Test
    void log_contains_no_password() {
        record();
        var client = connect();
        client.pipeline(
                "ACL SETUSER app on >hunter2 ~* +@all; AUTH app hunter2; HELLO 3 AUTH app hunter2; "
                        + "ACL SETUSER app hunter2; CONFIG SET masterauth hunter2; CONFIG GET master*; "
                        + "MULTI; CONFIG GET masterauth; EXEC; CONFIG SET masterauth \"\"; "
                        + "MIGRATE 127.0.0.1 1 missing 0 1 AUTH hunter2; INCR done");
        eventually(() ->
                assertThat(faults.log().find(CommandFilter.of("incr", "done")))
                        .map(LoggedCommand::outcome)
                        .containsExactly(LoggedCommand.Outcome.EXECUTED));
        assertThat(faults.log().find(CommandFilter.ANY))
                .hasSize(12)
                .asString()
                .doesNotContain("hunter2");
    }

    @Test
    void log_that_is_off_or_full_gives_no_answer() {
        assertThatThrownBy(() -> faults.log().find(CommandFilter.ANY))
                .hasMessageContaining("is off");
        faults.log().start(2);
        connect().call("INCR a; INCR a; INCR a", ":1\r\n:2\r\n:3\r\n");
        assertThatThrownBy(() -> faults.log().executions(CommandFilter.ANY))
                .hasMessageContaining("overflowed");
    }

    private static String confirmation(String type, String channel, int count) {
        return "*3\r\n$%s\r\n%s\r\n$1\r\n%s\r\n:%s\r\n"
                .formatted(type.length(), type, channel, count);
    }

    int count(String command) {
        return faults.log().executions(CommandFilter.of(command, ""));
    }

    private int countOrMinusOne(String command) {
        try {
            return count(command);
        } catch (UncertainCountException _) {
            return -1;
        }
    }

    private void assertCountOnNodeElseRefusal(String command, int count, String reason) {
        if (infersOutcomes()) assertThatThrownBy(() -> count(command)).hasMessageContaining(reason);
        else assertThat(count(command)).isEqualTo(count);
    }

    void record() {
        faults.log().start(100);
    }

    long once(Action action, String command, String key) {
        return add(new ClientFaultRule(action, CommandFilter.of(command, key), 0, 1, 1));
    }

    long add(ClientFaultRule rule) {
        return faults.add(rule, Set.of());
    }

    void assertLog(String... lines) {
        eventually(() ->
                assertThat(faults.log().find(CommandFilter.ANY))
                        .map(entry ->
                                "%s %s %s %s"
                                        .formatted(
                                                String.join(" ", entry.args()),
                                                entry.outcome(),
                                                entry.reply(),
                                                entry.delivery()))
                        .containsExactly(lines));
    }
}
