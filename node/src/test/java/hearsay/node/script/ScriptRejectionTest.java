package hearsay.node.script;

import hearsay.node.TestNode;
import hearsay.node.TranscriptRunner;
import hearsay.node.server.Conditions.Condition;
import org.junit.jupiter.api.Test;

/// Tests the errors that scripts get in states where a client would be rejected. Redis 7.0 returns
/// the same.
class ScriptRejectionTest {

    private final TestNode node = new TestNode();
    private final TranscriptRunner runner = new TranscriptRunner(node);

    private void setConditions(Condition... conditions) {
        for (var condition : conditions) node.server().conditions().set(condition, true);
    }

    @Test
    void stale_replica_requires_allow_stale_flag() {
        setConditions(Condition.REPLICA, Condition.STALE);
        runner.run(
                """
                > EVAL "return 1" 0
                (error) MASTERDOWN Link with MASTER is down and replica-serve-stale-data is set to 'no'.
                > EVAL "#!lua flags=no-writes\\nreturn 1" 0
                (error) MASTERDOWN Link with MASTER is down and replica-serve-stale-data is set to 'no'.
                > EVAL "#!lua flags=no-writes,allow-stale\\nreturn redis.pcall('GET', 'k').err" 0
                "ERR Can not execute the command on a stale replica"
                """);
    }

    @Test
    void read_only_replica_rejects_script_writes() {
        setConditions(Condition.REPLICA, Condition.READ_ONLY);
        runner.run(
                """
                > EVAL "return redis.pcall('SET', 'k', 'v').err" 0
                "READONLY You can't write against a read only replica."
                > EVAL "#!lua\\nreturn 1" 0
                (error) READONLY You can't write against a read only replica.
                > EVAL "#!lua flags=no-writes\\nreturn 1" 0
                (integer) 1
                """);
    }

    @Test
    void rejects_script_writes_without_enough_good_replicas() {
        setConditions(Condition.TOO_FEW_REPLICAS);
        runner.run(
                """
                > EVAL "return redis.pcall('SET', 'k', 'v').err" 0
                "NOREPLICAS Not enough good replicas to write."
                > EVAL "#!lua\\nreturn 1" 0
                (error) NOREPLICAS Not enough good replicas to write.
                """);
    }

    @Test
    void cluster_restricts_script_to_local_keys_of_one_slot() {
        var cluster = new TestNode("--cluster-enabled", "yes");
        cluster.dispatcher()
                .setRouting((_, _, request) ->
                        switch (request.count() > 1 ? request.text(1) : "") {
                            case "there" -> "MOVED 866 127.0.0.1:7001";
                            case "down" -> "CLUSTERDOWN The cluster is down";
                            default -> null;
                        });
        new TranscriptRunner(cluster)
                .run(
                        """
                        > EVAL "return redis.pcall('GET', 'there').err" 0
                        "ERR Script attempted to access a non local key in a cluster node"
                        > EVAL "return redis.pcall('GET', 'down').err" 0
                        "ERR Script attempted to execute a command while the cluster is down"
                        > EVAL "#!lua\\nredis.call('GET', 'a') return redis.pcall('GET', 'b').err" 0
                        "ERR Script attempted to access keys that do not hash to the same slot"
                        > EVAL "#!lua flags=no-cluster\\nreturn 1" 0
                        (error) ERR Can not run script on cluster, 'no-cluster' flag is set.
                        """);
    }
}
