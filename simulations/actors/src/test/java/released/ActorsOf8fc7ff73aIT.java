package released;

import static akka.actor.testkit.typed.javadsl.FishingOutcomes.complete;
import static akka.actor.testkit.typed.javadsl.FishingOutcomes.continueAndIgnore;
import static org.assertj.core.api.Assertions.assertThat;

import akka.actor.testkit.typed.javadsl.ActorTestKit;
import akka.actor.typed.ActorRef;
import hearsay.client.actor.NodeEvent;
import hearsay.client.actor.NodeMessage;
import hearsay.client.actor.NodeView;
import hearsay.client.connection.Reply;
import hearsay.simulations.actors.ActorCluster;
import hearsay.simulations.actors.ActorRedis;
import hearsay.simulations.actors.ActorSentinels;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

/// Tests for the actors of 8fc7ff73a. Never change them to make them pass.
class ActorsOf8fc7ff73aIT {

    private static final Duration TIMEOUT = Duration.ofSeconds(60);

    @AutoClose("shutdownTestKit")
    private final ActorTestKit testKit = ActorTestKit.create();

    @Test
    void node_restarts_from_its_disk() {
        var redis = ActorRedis.spawn(testKit, "appendonly yes", "appendfsync always");
        execute(redis.node(), "SET", "basket", "apples");
        var stopped = redis.node();
        redis.stop(stopped);

        assertThat(execute(redis.restart(stopped), "GET", "basket").text()).isEqualTo("apples");
    }

    @Test
    void cluster_redirects_and_publishes_a_takeover() {
        var cluster = ActorCluster.spawn(testKit, 3, 1, "cluster-node-timeout 60000");
        assertThat(execute(cluster.master(0), "GET", "a"))
                .isEqualTo(new Reply.Failure("MOVED 15495 127.0.0.1:7002"));

        var replica = cluster.replica(0);
        var events = testKit.createTestProbe(NodeEvent.class);
        replica.tell(new NodeMessage.Subscribe(events.ref()));
        execute(replica, "CLUSTER", "FAILOVER", "TAKEOVER");
        events.fishForMessage(
                TIMEOUT,
                event -> event.name().equals("becomes-master") ? complete() : continueAndIgnore());

        assertThat(viewOf(replica, NodeView.Member.class).slots())
                .containsKey(cluster.port(replica));
    }

    @Test
    void sentinel_and_replica_name_their_master() {
        var group =
                ActorSentinels.spawn(
                        testKit, 1, 1, "sentinel down-after-milliseconds mymaster 60000");
        int master = group.port(group.master());

        assertThat(viewOf(group.sentinels().getFirst(), NodeView.Sentinel.class).masters())
                .containsEntry("mymaster", master);
        assertThat(viewOf(group.replica(), NodeView.Server.class).master()).hasValue(master);
    }

    private Reply execute(ActorRef<NodeMessage> node, String... command) {
        var replies = testKit.createTestProbe(Reply.class);
        node.tell(new NodeMessage.Execute(List.of(command), replies.ref()));
        return replies.receiveMessage(TIMEOUT);
    }

    private <T extends NodeView> T viewOf(ActorRef<NodeMessage> node, Class<T> type) {
        var views = testKit.createTestProbe(NodeView.class);
        node.tell(new NodeMessage.GetView(views.ref()));
        return views.expectMessageClass(type, TIMEOUT);
    }
}
