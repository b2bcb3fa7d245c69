package hearsay.gossip.view;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.gossip.bus.Gossip;
import hearsay.gossip.bus.GossipEntry;
import hearsay.gossip.model.Address;
import hearsay.gossip.model.Health;
import hearsay.gossip.model.NodeId;
import hearsay.gossip.model.Role;
import java.util.List;
import java.util.SplittableRandom;
import java.util.TreeMap;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@DisplayName("Known nodes")
class KnownNodesTest {

    private static final long NOW = 1_700_000_000_700L;
    private static final long MAX_PONG_SECONDS = NOW / 1000 + 1;

    private final SplittableRandom random = new SplittableRandom(1);
    private final Node self = node();
    private final ClusterView view = new ClusterView(self);
    private final KnownNodes nodes = view.nodes;

    private Node node() {
        var node = new Node(NodeId.random(random), NodeId.random(random), false, NOW);
        node.setRole(Role.MASTER);
        node.setAddress(Address.of("10.0.0.1", 7000));
        node.setPongReceived(NOW);
        return node;
    }

    /// Delivers gossip from a peer that knows the same nodes, reporting a PONG from `node` at the
    /// given time.
    private boolean mergePong(Node node, long seconds, long maxPongSeconds) {
        var peerNodes = new KnownNodes();
        for (Node knownNode : nodes)
            peerNodes.add(copy(knownNode, knownNode == node ? seconds : 0));
        var gossip = new Gossip(1);
        int rank = peerNodes.rank(node.position);
        peerNodes.appendGossip(rank, gossip);
        assertThat(gossip.stretches()).isEqualTo(1);
        return nodes.mergeGossip(gossip, 0, maxPongSeconds);
    }

    private static Node copy(Node node, long pongSeconds) {
        var copy = new Node(new NodeId(node.id().hex()), node.shardId(), false, NOW);
        copy.setLink(7);
        copy.setPongReceived(pongSeconds * 1000);
        return copy;
    }

    private List<GossipEntry> gossipAbout(Node node) {
        var gossip = new Gossip(1);
        int rank = nodes.rank(node.position);
        nodes.appendGossip(rank, gossip);
        return gossip;
    }

    @Test
    void finds_nodes_by_id_under_random_changes() {
        var byId = new TreeMap<NodeId, Node>();
        byId.put(self.id(), self);
        for (int step = 0; step < 3_000; step++) {
            if (random.nextInt(3) == 0 && nodes.size() > 1) {
                var removed = nodes.get(1 + random.nextInt(nodes.size() - 1));
                view.remove(removed);
                byId.remove(removed.id());
                assertThat(nodes.get(removed.id())).isNull();
            } else {
                var node = node();
                node.setPongReceived(NOW + step);
                nodes.add(node);
                byId.put(node.id(), node);
            }
            if (random.nextInt(5) == 0) {
                var renamed = nodes.random(random);
                byId.remove(renamed.id());
                nodes.rename(renamed, NodeId.random(random));
                byId.put(renamed.id(), renamed);
            }
            var sample = nodes.random(random);
            assertThat(nodes.get(new NodeId(sample.id().hex()))).isSameAs(byId.get(sample.id()));
            assertThat(nodes.get(nodes.find(sample.id()))).isSameAs(sample);
        }
        assertThat(nodes).hasSameSizeAs(byId.values());
    }

    @Test
    void keeps_pong_times_when_another_node_is_removed() {
        var first = node();
        var second = node();
        nodes.add(first);
        nodes.add(second);
        assertThat(mergePong(second, MAX_PONG_SECONDS, MAX_PONG_SECONDS)).isTrue();
        view.remove(first);
        assertThat(second.pongReceived()).isEqualTo(MAX_PONG_SECONDS * 1000);
        assertThat(first.pongReceived()).isEqualTo(NOW);
    }

    @Test
    void merges_healthy_gossip_in_bulk_with_same_roster() {
        var node = node();
        nodes.add(node);
        assertThat(mergePong(node, MAX_PONG_SECONDS, MAX_PONG_SECONDS - 1))
                .as("a pong time in the future")
                .isFalse();
        assertThat(node.pongReceived()).isEqualTo(NOW);
        assertThat(mergePong(node, NOW / 1000, MAX_PONG_SECONDS)).isTrue();
        assertThat(node.pongReceived()).isEqualTo(NOW);
        assertThat(mergePong(node, MAX_PONG_SECONDS, MAX_PONG_SECONDS)).isTrue();
        assertThat(node.pongReceived()).isEqualTo(MAX_PONG_SECONDS * 1000);
        node.setHealth(Health.PFAIL);
        assertThat(mergePong(node, MAX_PONG_SECONDS + 1, MAX_PONG_SECONDS + 1)).isFalse();
        assertThat(node.pongReceived()).isEqualTo(MAX_PONG_SECONDS * 1000);
    }

    @Test
    void pending_ping_prevents_gossip_from_updating_pong_time() {
        var node = node();
        nodes.add(node);
        node.setPingSent(NOW);
        assertThat(mergePong(node, MAX_PONG_SECONDS, MAX_PONG_SECONDS)).isTrue();
        assertThat(node.pongReceived()).isEqualTo(NOW);
        node.addFailureReport(self, NOW);
        assertThat(mergePong(node, MAX_PONG_SECONDS, MAX_PONG_SECONDS))
                .as("a failure report may need to be removed")
                .isFalse();
        assertThat(node.pongReceived()).isEqualTo(NOW);
    }

    @Test
    void merges_gossip_entry_by_entry_with_different_roster() {
        var node = node();
        nodes.add(node);
        var peerNodes = new KnownNodes();
        peerNodes.add(copy(node, MAX_PONG_SECONDS));
        var gossip = new Gossip(1);
        peerNodes.appendGossip(0, gossip);
        assertThat(nodes.mergeGossip(gossip, 0, MAX_PONG_SECONDS)).isFalse();
        assertThat(
                        nodes.mergeGossip(
                                gossip.told(0), gossip.pongReceivedSeconds(0), MAX_PONG_SECONDS))
                .isTrue();
        assertThat(node.pongReceived()).isEqualTo(MAX_PONG_SECONDS * 1000);
    }

    @Test
    void gossip_entry_reflects_current_node_state() {
        var node = node();
        nodes.add(node);
        assertThat(gossipAbout(node)).as("no link, no slots").isEmpty();
        node.setLink(7);
        assertThat(gossipAbout(node)).containsExactly(node.gossip());
        mergePong(node, MAX_PONG_SECONDS, MAX_PONG_SECONDS);
        assertThat(gossipAbout(node)).containsExactly(node.gossip());
        assertThat(gossipAbout(node).getFirst().pongReceivedSeconds()).isEqualTo(MAX_PONG_SECONDS);
        node.setAddress(Address.of("10.0.0.2", 7000));
        assertThat(gossipAbout(node)).containsExactly(node.gossip());
        node.setPingSent(NOW);
        assertThat(gossipAbout(node)).containsExactly(node.gossip());
        assertThat(gossipAbout(node).getFirst().pingSentSeconds()).isEqualTo(NOW / 1000);
        node.setHealth(Health.PFAIL);
        assertThat(gossipAbout(node)).isEmpty();
    }

    @Test
    void failed_node_is_gossiped_outside_stretches() {
        var node = node();
        nodes.add(node);
        node.setLink(7);
        node.setHealth(Health.FAIL);
        var gossip = new Gossip(1);
        for (int rank = 0; rank < 2; rank++) nodes.appendGossip(rank, gossip);
        assertThat(gossip).containsExactly(node.gossip());
        assertThat(gossip.stretches()).isZero();
        assertThat(gossip.isAllWell()).isFalse();
    }

    @Test
    void gossiped_pong_postpones_check() {
        var node = node();
        nodes.add(node);
        nodes.scheduleCheck(self, Long.MAX_VALUE);
        nodes.scheduleCheckWhenSilent(node, 1_000);
        assertThat(nodes.nextDue(0, NOW + 999)).isEqualTo(-1);
        assertThat(nodes.nextDue(0, NOW + 1_000)).isEqualTo(1);
        mergePong(node, MAX_PONG_SECONDS, MAX_PONG_SECONDS);
        assertThat(nodes.nextDue(0, MAX_PONG_SECONDS * 1000 + 999)).isEqualTo(-1);
        assertThat(nodes.nextDue(0, MAX_PONG_SECONDS * 1000 + 1_000)).isEqualTo(1);
    }

    @Test
    void check_is_due_at_deadline_or_after_change() {
        var node = node();
        nodes.add(node);
        nodes.scheduleCheck(self, NOW + 50);
        nodes.scheduleCheck(node, NOW + 100);
        assertThat(nodes.nextDue(0, NOW + 49)).isEqualTo(-1);
        assertThat(nodes.nextDue(0, NOW + 50)).isZero();
        assertThat(nodes.nextDue(1, NOW + 100)).isEqualTo(1);
        nodes.scheduleCheck(self, NOW + 300);
        nodes.scheduleCheck(node, NOW + 300);
        node.setPingSent(NOW);
        assertThat(nodes.nextDue(0, NOW)).isEqualTo(1);
    }
}
