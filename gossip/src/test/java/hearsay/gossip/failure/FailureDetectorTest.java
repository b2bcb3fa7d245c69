package hearsay.gossip.failure;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.gossip.failure.FailureDetector.Recovery;
import hearsay.gossip.model.Health;
import hearsay.gossip.model.NodeId;
import hearsay.gossip.model.Role;
import hearsay.gossip.model.SlotSet;
import hearsay.gossip.rules.Rules;
import hearsay.gossip.view.ClusterView;
import hearsay.gossip.view.Node;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@DisplayName("A node that stops responding")
class FailureDetectorTest {

    private static final long NOW = 1_000_000;
    private static final long T = 1_000;

    private final Node self = node('0', true);
    private final ClusterView view = new ClusterView(self);
    private final Node silentNode = node('1', false);
    private final Node firstReporter = node('2', false);
    private final Node secondReporter = node('3', false);

    @BeforeEach
    void setUpFourMasters() {
        view.nodes.add(silentNode);
        view.nodes.add(firstReporter);
        view.nodes.add(secondReporter);
        int slot = 0;
        for (Node node : view.nodes) {
            node.setRole(Role.MASTER);
            view.bind(node, SlotSet.of(slot++));
        }
        view.voterCount = 4;
    }

    @Test
    @DisplayName("25: is suspected after T without a reply, counted from the unanswered PING")
    void marks_silent_node_pfail_after_timeout() {
        assertThat(FailureDetector.suspectIfSilent(Rules.REDIS, silentNode, NOW, T)).isFalse();
        silentNode.setPingSent(NOW);
        assertThat(FailureDetector.suspectIfSilent(Rules.REDIS, silentNode, NOW + T, T)).isFalse();
        assertThat(FailureDetector.suspectIfSilent(Rules.REDIS, silentNode, NOW + T + 1, T))
                .isTrue();
        assertThat(silentNode.health()).isEqualTo(Health.PFAIL);
        assertThat(FailureDetector.suspectIfSilent(Rules.REDIS, silentNode, NOW + T + 2, T))
                .isFalse();
    }

    @Test
    @DisplayName("23, 25: counts as alive when any data arrives from it")
    void any_received_data_postpones_pfail() {
        silentNode.setPingSent(NOW);
        silentNode.setDataReceived(NOW + 500);
        assertThat(FailureDetector.suspectIfSilent(Rules.REDIS, silentNode, NOW + T + 1, T))
                .isFalse();
        assertThat(FailureDetector.suspectIfSilent(Rules.REDIS, silentNode, NOW + T + 501, T))
                .isTrue();
    }

    @Test
    @DisplayName(
            "26: is marked FAIL when a majority of masters with slots report it, including this node")
    void marks_node_fail_on_majority_of_reports() {
        silentNode.setHealth(Health.PFAIL);
        silentNode.addFailureReport(firstReporter, NOW);
        assertThat(failOnQuorum(NOW)).isFalse();
        silentNode.addFailureReport(firstReporter, NOW);
        assertThat(failOnQuorum(NOW)).isFalse();
        silentNode.addFailureReport(secondReporter, NOW);
        assertThat(failOnQuorum(NOW + 5)).isTrue();
        assertThat(silentNode.failedAt()).isEqualTo(NOW + 5);
    }

    @Test
    @DisplayName("26: this node's own suspicion counts only if it is a master")
    void replica_does_not_count_its_own_suspicion() {
        silentNode.setHealth(Health.PFAIL);
        view.voterCount = 3;
        silentNode.addFailureReport(firstReporter, NOW);
        view.setReplica(self);
        assertThat(failOnQuorum(NOW)).isFalse();
        silentNode.addFailureReport(secondReporter, NOW);
        assertThat(failOnQuorum(NOW)).isTrue();
    }

    @Test
    @DisplayName("26: is never marked FAIL while this node can reach it")
    void reports_alone_do_not_fail_reachable_node() {
        for (Node reporter : view.nodes) silentNode.addFailureReport(reporter, NOW);
        assertThat(failOnQuorum(NOW)).isFalse();
    }

    @Test
    @DisplayName("26, 30: failure reports are valid for 2 T")
    void failure_reports_expire_after_two_timeouts() {
        silentNode.addFailureReport(firstReporter, NOW);
        silentNode.addFailureReport(secondReporter, NOW + 500);
        assertThat(FailureDetector.reportCount(Rules.REDIS, silentNode, NOW + 2 * T, T))
                .isEqualTo(2);
        assertThat(FailureDetector.reportCount(Rules.REDIS, silentNode, NOW + 2 * T + 1, T))
                .isEqualTo(1);
        silentNode.addFailureReport(firstReporter, NOW + 2 * T + 2);
        assertThat(FailureDetector.reportCount(Rules.REDIS, silentNode, NOW + 2 * T + 501, T))
                .isEqualTo(1);
    }

    @Test
    @DisplayName("26: a failure report can be withdrawn, and is removed with its reporter")
    void removes_report_when_withdrawn_or_reporter_is_forgotten() {
        silentNode.addFailureReport(firstReporter, NOW);
        silentNode.addFailureReport(secondReporter, NOW);
        assertThat(silentNode.removeFailureReport(firstReporter)).isTrue();
        assertThat(silentNode.removeFailureReport(firstReporter)).isFalse();
        view.remove(secondReporter);
        assertThat(FailureDetector.reportCount(Rules.REDIS, silentNode, NOW, T)).isZero();
    }

    @Test
    @DisplayName(
            "29: a PONG clears PFAIL immediately, and also FAIL for a replica or a master without slots")
    void pong_clears_pfail_and_fail_of_nodes_without_slots() {
        silentNode.setHealth(Health.PFAIL);
        assertThat(recover(NOW)).isEqualTo(Recovery.UNSUSPECTED);
        view.slots.unbind(silentNode.slots());
        silentNode.markFailed(NOW);
        assertThat(recover(NOW)).isEqualTo(Recovery.MASTER_WITHOUT_SLOTS);
        view.setReplica(silentNode);
        silentNode.markFailed(NOW);
        assertThat(recover(NOW)).isEqualTo(Recovery.REPLICA);
    }

    @Test
    @DisplayName("29: a master with slots recovers after 2 T if no replica replaced it")
    void failed_master_with_slots_recovers_after_two_timeouts() {
        silentNode.markFailed(NOW);
        assertThat(recover(NOW + 2 * T)).isEqualTo(Recovery.NONE);
        assertThat(silentNode.isFailed()).isTrue();
        assertThat(recover(NOW + 2 * T + 1)).isEqualTo(Recovery.MASTER_NOT_REPLACED);
        assertThat(silentNode.health()).isEqualTo(Health.OK);
    }

    private boolean failOnQuorum(long now) {
        return FailureDetector.failOnQuorum(view, silentNode, now, T);
    }

    private Recovery recover(long now) {
        return FailureDetector.tryRecover(Rules.REDIS, silentNode, now, T);
    }

    private static Node node(char name, boolean myself) {
        var id = new NodeId(String.valueOf(name).repeat(40));
        return new Node(id, id, myself, NOW);
    }
}
