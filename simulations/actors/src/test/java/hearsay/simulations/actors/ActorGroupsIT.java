package hearsay.simulations.actors;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import akka.actor.typed.ActorRef;
import hearsay.client.actor.NodeEvent;
import hearsay.client.actor.NodeMessage;
import hearsay.client.actor.NodeView;
import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.api.Test;

class ActorGroupsIT extends ActorFixture {

    private static final String NO_FAILURES = "cluster-node-timeout 60000";

    @Test
    void replica_is_elected_and_the_old_master_follows_it() {
        var cluster = ActorCluster.spawn(testKit, 3, 1);
        var master = cluster.master(0);
        var replica = cluster.replica(0);
        var client = new Client(master);
        client.call("SET b 1");
        assertThat(client.call("WAIT 1 0")).isEqualTo("(integer) 1");
        var candidate = subscribe(replica);
        var voter = subscribe(cluster.master(16383));

        cluster.kill(master);
        assertThat(cluster.awaitFailover(0)).isEqualTo(replica);
        assertThatThrownBy(() -> cluster.awaitFailover(1, Duration.ZERO))
                .hasMessageContaining("takes over from 7003");
        assertThat(until("elected", candidate))
                .extracting(NodeEvent::name)
                .containsSubsequence("plans-election", "asks-for-votes", "elected");
        assertThat(until("votes", voter).getLast().fields()).containsEntry("candidate", "7003");
        assertThat(cluster.master(0)).isEqualTo(replica);
        assertThat(view(replica, NodeView.Member.class).suspected()).contains(7000);
        assertThatThrownBy(() -> cluster.replica(0))
                .hasMessage("no running node is a replica of slot 0");

        var restarted = cluster.restart(master);
        new Client(restarted).awaitReply("DBSIZE", "1");
        assertThat(view(restarted, NodeView.Member.class).master()).hasValue(7003);
    }

    @Test
    void migrating_slot_redirects_with_moved_and_ask() {
        var cluster = ActorCluster.spawn(testKit, 2, 0, NO_FAILURES);
        var source = new Client(cluster.node(7001));
        var target = new Client(cluster.node(7000));
        source.call("SET a 1");
        target.call("CLUSTER SETSLOT 15495 IMPORTING " + source.call("CLUSTER MYID"));
        source.call("CLUSTER SETSLOT 15495 MIGRATING " + target.call("CLUSTER MYID"));
        assertThat(source.call("MIGRATE 127.0.0.1 7000 a 0 30000")).isEqualTo("OK");

        assertThat(source.call("GET a")).endsWith("ASK 15495 127.0.0.1:7000");
        assertThat(target.call("GET a")).endsWith("MOVED 15495 127.0.0.1:7001");
        target.call("ASKING");
        assertThat(target.call("GET a")).isEqualTo("1");
    }

    @Test
    void slot_opens_and_changes_its_owner_as_events() {
        var cluster = ActorCluster.spawn(testKit, 2, 0, NO_FAILURES);
        var source = new Client(cluster.node(7001));
        var target = new Client(cluster.node(7000));
        var atSource = subscribe(cluster.node(7001));
        var atTarget = subscribe(cluster.node(7000));

        target.call("CLUSTER SETSLOT 15495 IMPORTING " + source.call("CLUSTER MYID"));
        target.call("CLUSTER SETSLOT 15495 NODE " + target.call("CLUSTER MYID"));

        assertThat(until("takes-slot", atTarget).getLast().fields())
                .isEqualTo(Map.of("slots", "15495", "source", "7001"));
        assertThat(until("assigns-slot", atTarget).getLast().fields())
                .containsEntry("owner", "7000");
        assertThat(until("sees-owner", atSource).getLast().fields())
                .containsEntry("slots", "15495")
                .containsEntry("owner", "7000");
    }

    @Test
    void large_value_reaches_a_replica_in_the_stream_and_in_a_snapshot() {
        var cluster = ActorCluster.spawn(testKit, 1, 1, NO_FAILURES, "rdbcompression no");
        new Client(cluster.master(0)).call("SET a " + "x".repeat(5_000_000));
        awaitLargeValue(cluster.replica(0));
        awaitLargeValue(cluster.restart(cluster.replica(0)));
    }

    private void awaitLargeValue(ActorRef<NodeMessage> replica) {
        var reader = new Client(replica);
        reader.awaitReply("READONLY", "OK");
        reader.awaitReply("STRLEN a", "5000000");
    }

    @Test
    void replicas_and_sentinels_log_in_with_requirepass() {
        var cluster = ActorCluster.spawn(testKit, 1, 1, "requirepass secret");
        assertThat(new Client(cluster.replica(0)).call("GET a")).contains("NOAUTH");

        var group = ActorSentinels.spawn(testKit, 1, 1, "requirepass \"two words\"");
        assertThat(new Client(group.replica()).call("GET a")).contains("NOAUTH");
    }

    @Test
    void sentinels_promote_the_replica() {
        var group =
                ActorSentinels.spawn(
                        testKit,
                        1,
                        3,
                        "requirepass p",
                        "masterauth p",
                        "sentinel auth-pass mymaster p",
                        "hearsay-version valkey-9.0");
        var sentinel = group.sentinels().getFirst();
        var events = subscribe(sentinel);
        var replica = group.replica();
        assertThat(new Client(sentinel).call("INFO server")).contains("valkey_version:9.0");

        group.stop(group.master());
        assertThat(until("+switch-master", events).getLast().fields())
                .containsEntry("master", "7001");
        assertThat(group.master()).isEqualTo(replica);
        assertThat(group.awaitFailover()).isEqualTo(replica);
        assertThat(new Client(sentinel).call("SENTINEL GET-MASTER-ADDR-BY-NAME mymaster"))
                .contains("7001");
        assertThat(view(group.restart(sentinel), NodeView.Sentinel.class).masters())
                .isEqualTo(Map.of("mymaster", 7001));

        group.close();
        for (var node : group.nodes()) events.expectTerminated(node);
    }

    @Test
    void sentinel_promotes_the_replica_of_a_killed_master() {
        var group =
                ActorSentinels.spawn(
                        testKit, 1, 1, "sentinel down-after-milliseconds mymaster 2000");
        var replica = group.replica();

        group.kill(group.master());

        assertThat(group.awaitFailoverWithin(Duration.ofMinutes(1))).isEqualTo(replica);
    }

    @Test
    void failover_without_a_majority_fails_with_that_reason() {
        var cluster = ActorCluster.spawn(testKit, 2, 1, NO_FAILURES);
        cluster.kill(cluster.master(0));
        assertThatThrownBy(() -> cluster.awaitFailover(0, Duration.ZERO))
                .hasMessageStartingWith("the majority is missing");
    }

    @Test
    void sentinels_decide_between_two_masters() {
        var group =
                ActorSentinels.spawn(
                        testKit, 1, 1, "sentinel down-after-milliseconds mymaster 60000");
        new Client(group.replica()).call("REPLICAOF NO ONE");
        assertThat(group.master()).isEqualTo(group.node(7000));
    }

    @Test
    void wait_is_for_the_successor_of_the_killed_master() {
        var cluster = ActorCluster.spawn(testKit, 1, 1, NO_FAILURES);
        new Client(cluster.replica(0)).call("CLUSTER FAILOVER TAKEOVER");
        new Client(cluster.node(7000)).awaitReply("ROLE", "slave");
        cluster.kill(cluster.master(0));
        new Client(cluster.node(7000)).call("CLUSTER FAILOVER TAKEOVER");
        assertThat(cluster.awaitFailover(0)).isEqualTo(cluster.node(7000));
    }
}
