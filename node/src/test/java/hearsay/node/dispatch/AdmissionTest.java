package hearsay.node.dispatch;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.node.TestNode;
import hearsay.node.TranscriptRunner;
import hearsay.node.server.Conditions.Condition;
import hearsay.node.server.Session;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

class AdmissionTest {

    private final TestNode node = new TestNode();
    private final TranscriptRunner runner = new TranscriptRunner(node);

    private void setConditions(Condition... conditions) {
        for (var condition : conditions) node.server().conditions().set(condition, true);
    }

    @Test
    @DisplayName("42: a read-only replica refuses client writes, also in transactions")
    void read_only_replica_rejects_writes() {
        setConditions(Condition.REPLICA, Condition.READ_ONLY);
        runner.run(
                """
                > SET color red
                (error) READONLY You can't write against a read only replica.
                > GET color
                (nil)
                > MULTI
                OK
                > GET color
                QUEUED
                > INCR visits
                (error) READONLY You can't write against a read only replica.
                > EXEC
                (error) EXECABORT Transaction discarded because of previous errors.
                """);
    }

    @Test
    @DisplayName("42: a node that has become a replica refuses EXEC of a transaction with writes")
    void exec_with_writes_fails_after_demotion() {
        runner.run("> MULTI\nOK\n> INCR visits\nQUEUED\nB> MULTI\nOK\nB> GET visits\nQUEUED\n");
        setConditions(Condition.REPLICA, Condition.READ_ONLY);
        runner.run(
                """
                > EXEC
                (error) EXECABORT Transaction discarded because of: READONLY You can't write against a read only replica.
                > EXEC
                (error) ERR EXEC without MULTI
                B> EXEC
                1) (nil)
                """);
    }

    @Test
    @DisplayName("42: commands from the master are executed without a reply")
    void executes_master_commands_without_reply() {
        setConditions(
                Condition.REPLICA,
                Condition.READ_ONLY,
                Condition.STALE,
                Condition.TOO_FEW_REPLICAS);
        node.server().conditions().set(Condition.TOO_FEW_REPLICAS, false);
        var master = runner.client("M");
        master.session().kind(Session.Kind.MASTER);
        node.server().conditions().set(Condition.STALE, false);
        runner.run("M> SET color red\nM> NOSUCH\n> GET color\n\"red\"\n");
        assertThat(node.log())
                .anyMatch(entry ->
                        entry.startsWith("== CRITICAL == This replica is sending an error"));
    }

    @Test
    @DisplayName("42: a replica disconnected from its master does not serve stale data")
    void stale_replica_replies_masterdown() {
        setConditions(Condition.REPLICA, Condition.STALE);
        runner.run(
                """
                > GET color
                (error) MASTERDOWN Link with MASTER is down and replica-serve-stale-data is set to 'no'.
                > PING
                (error) MASTERDOWN Link with MASTER is down and replica-serve-stale-data is set to 'no'.
                > CLIENT GETNAME
                (nil)
                > MULTI
                OK
                > EXEC
                (empty array)
                """);
    }

    @Test
    @DisplayName("42: writes are refused without enough good replicas")
    void rejects_writes_without_enough_good_replicas() {
        setConditions(Condition.TOO_FEW_REPLICAS);
        runner.run(
                """
                > INCR visits
                (error) NOREPLICAS Not enough good replicas to write.
                > GET visits
                (nil)
                """);
    }

    @Test
    void serves_only_loading_safe_commands_while_loading() {
        setConditions(Condition.LOADING);
        runner.run(
                """
                > GET color
                (error) LOADING Redis is loading the dataset in memory
                > PING
                (error) LOADING Redis is loading the dataset in memory
                > ECHO hello
                "hello"
                > HELLO 4
                (error) NOPROTO unsupported protocol version
                """);
    }

    @Test
    void reports_errors_in_precedence_order() {
        var protectedNode = new TestNode("--requirepass", "sesame");
        protectedNode.server().conditions().set(Condition.LOADING, true);
        protectedNode.server().conditions().set(Condition.READ_ONLY, true);
        protectedNode.server().conditions().set(Condition.TOO_FEW_REPLICAS, true);
        var runner = new TranscriptRunner(protectedNode);
        runner.run(
                """
                > SET color
                (error) ERR wrong number of arguments for 'set' command
                > SET color red
                (error) NOAUTH Authentication required.
                > AUTH sesame
                OK
                > SET color red
                (error) NOREPLICAS Not enough good replicas to write.
                """);
        protectedNode.server().conditions().set(Condition.TOO_FEW_REPLICAS, false);
        runner.run(
                """
                > SET color red
                (error) READONLY You can't write against a read only replica.
                """);
        protectedNode.server().conditions().set(Condition.READ_ONLY, false);
        protectedNode.server().conditions().set(Condition.STALE, true);
        runner.client("A").session().kind(Session.Kind.PUBSUB);
        runner.run(
                """
                > SET color red
                (error) ERR Can't execute 'set': only (P|S)SUBSCRIBE / (P|S)UNSUBSCRIBE / PING / QUIT / RESET are allowed in this context
                > PING
                (error) MASTERDOWN Link with MASTER is down and replica-serve-stale-data is set to 'no'.
                """);
    }

    /// A replica's link carries the replication stream, so a reply would be mistaken for part of
    /// it.
    @Test
    void disconnects_replica_that_accesses_keys() {
        var replica = runner.client("R");
        replica.session().kind(Session.Kind.REPLICA);
        replica.request("GET", "color");
        assertThat(replica.isOpen()).isFalse();
        assertThat(replica.take()).isEmpty();
    }

    @Test
    @DisplayName("2-5: routing precedes the replica checks, and keyless commands are never routed")
    void routes_keys_before_checking_replica_count() {
        var routedCommands = new ArrayList<String>();
        var cluster = new TestNode("--cluster-enabled", "yes");
        cluster.dispatcher()
                .setRouting((_, command, request) -> {
                    routedCommands.add(command.fullName());
                    return request.count() > 1 && request.text(1).equals("here")
                            ? null
                            : "MOVED 866 127.0.0.1:7001";
                });
        cluster.server().conditions().set(Condition.TOO_FEW_REPLICAS, true);
        new TranscriptRunner(cluster)
                .run(
                        """
                        > SET there 1
                        (error) MOVED 866 127.0.0.1:7001
                        > SET here 1
                        (error) NOREPLICAS Not enough good replicas to write.
                        > PING
                        PONG
                        > MULTI
                        OK
                        > GET here
                        QUEUED
                        > EXEC
                        (error) MOVED 866 127.0.0.1:7001
                        > EXEC
                        (error) MOVED 866 127.0.0.1:7001
                        > MULTI
                        OK
                        > GET there
                        (error) MOVED 866 127.0.0.1:7001
                        > DISCARD
                        OK
                        """);
        assertThat(routedCommands).isEqualTo(List.of("set", "set", "get", "exec", "exec", "get"));
    }

    @Test
    void counts_calls_by_command_and_errors_by_code() {
        runner.run(
                """
                > SET color red
                OK
                > INCR color
                (error) ERR value is not an integer or out of range
                > INCR
                (error) ERR wrong number of arguments for 'incr' command
                > NOSUCH
                (error) ERR unknown command 'NOSUCH', with args beginning with:\\s
                > HELLO 9
                (error) NOPROTO unsupported protocol version
                > MULTI
                OK
                > INCR visits
                QUEUED
                > NOSUCH
                (error) ERR unknown command 'NOSUCH', with args beginning with:\\s
                > EXEC
                (error) EXECABORT Transaction discarded because of previous errors.
                > CLIENT GETNAME
                (nil)
                """
                        .replace("\\s", " "));
        assertThat(counted("set")).isEqualTo("1 0 0");
        assertThat(counted("incr")).isEqualTo("1 1 1");
        assertThat(counted("exec")).isEqualTo("1 0 1");
        assertThat(counted("client|getname")).isEqualTo("1 0 0");
        assertThat(node.server().commandStatistics().errors().toString())
                .isEqualTo("{ERR=4, EXECABORT=1, NOPROTO=1}");
        assertThat(node.server().statistics().commandsProcessed).isEqualTo(6);
        assertThat(node.server().statistics().errorReplies).isEqualTo(6);
        node.server().commandStatistics().reset();
        assertThat(counted("incr")).isEqualTo("0 0 0");
    }

    private String counted(String fullName) {
        for (var command : node.dispatcher().table().all()) {
            for (var candidate : command.isContainer() ? command.subcommands() : List.of(command)) {
                if (!candidate.fullName().equals(fullName)) continue;
                var entry = node.server().commandStatistics().of(candidate.number());
                return entry.calls() + " " + entry.rejected() + " " + entry.failed();
            }
        }
        throw new IllegalArgumentException(fullName);
    }
}
