package hearsay.simulations.launcher.reshard;

import static hearsay.simulations.launcher.reshard.TopologyBuilder.id;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import hearsay.simulations.launcher.reshard.RepairStep.Announce;
import hearsay.simulations.launcher.reshard.RepairStep.BumpEpoch;
import hearsay.simulations.launcher.reshard.RepairStep.Claim;
import hearsay.simulations.launcher.reshard.RepairStep.Close;
import hearsay.simulations.launcher.reshard.RepairStep.Finish;
import hearsay.simulations.launcher.reshard.RepairStep.MoveKeys;
import hearsay.simulations.launcher.reshard.RepairStep.Release;
import org.junit.jupiter.api.Test;

class RepairPlannerTest {

    @Test
    void healthy_cluster_has_no_findings() {
        assertThat(TopologyBuilder.healthy().keys("a", 7, 3).diagnose().isHealthy()).isTrue();
    }

    @Test
    void completes_interrupted_migration() {
        var cluster =
                TopologyBuilder.healthy()
                        .openSlot("a", 7, ">", "b")
                        .openSlot("b", 7, "<", "a")
                        .keys("a", 7, 3)
                        .keys("b", 7, 2);
        assertThat(cluster.diagnose().steps())
                .containsExactly(new Finish(7, id("a"), id("b")), new Announce(7, id("b")));
        assertThat(cluster.diagnose().strayKeys()).isEqualTo(3);
        assertThat(cluster.diagnose().findings())
                .containsExactly(
                        "Slot 7: of 127.0.0.1:7000, migrating from 127.0.0.1:7000 to 127.0.0.1:7001,"
                                + " importing at 127.0.0.1:7001 from 127.0.0.1:7000, with keys at"
                                + " 127.0.0.1:7001");
    }

    @Test
    void completes_migration_after_target_restart() {
        var cluster = TopologyBuilder.healthy().openSlot("a", 7, ">", "b");
        assertThat(cluster.diagnose().steps())
                .containsExactly(new Finish(7, id("a"), id("b")), new Announce(7, id("b")));
    }

    @Test
    void moves_keys_back_after_source_failover() {
        // d was a's replica and now serves its slots; a is gone.
        var cluster =
                new TopologyBuilder()
                        .master("d", "0-5460")
                        .master("b", "5461-10922")
                        .master("c", "10923-16383")
                        .openSlot("b", 7, "<", "a")
                        .keys("b", 7, 2);
        assertThat(cluster.diagnose().steps())
                .containsExactly(
                        new Announce(7, id("d")),
                        new MoveKeys(7, id("b"), id("d")),
                        new Close(7, id("b")));
    }

    @Test
    void ignores_importers_stale_view_of_dead_source() {
        // b imports slot 7 from a and so ignores gossip about it; a is dead, and d is its
        // successor.
        var initial =
                new TopologyBuilder()
                        .master("d", "0-5460")
                        .master("b", "5461-16383")
                        .openSlot("b", 7, "<", "a")
                        .build();
        String replyOfD =
                clusterNodesOf(initial, "d")
                        + id("a")
                        + " 127.0.0.1:7009@0 master,fail - 0 0 1 down\n";
        String replyOfB =
                clusterNodesOf(initial, "b")
                                .replace("0-5460", "0-6 8-5460 [7-<-%s]".formatted(id("a")))
                        + id("a")
                        + " 127.0.0.1:7009@0 master,fail - 0 0 1 down 7\n";
        var topology = MergedTopology.of(java.util.List.of(replyOfD, replyOfB));
        assertThat(topology.unresponsiveMasters()).isEmpty();
        assertThat(topology.staleViews()).containsOnlyKeys(id("b"));
    }

    @Test
    void finds_promoted_target_by_its_keys() {
        var cluster =
                new TopologyBuilder()
                        .master("a", "0-5460")
                        .master("e", "5461-10922")
                        .master("c", "10923-16383")
                        .openSlot("a", 7, ">", "b")
                        .keys("a", 7, 1)
                        .keys("e", 7, 2);
        assertThat(cluster.diagnose().steps())
                .containsExactly(new Finish(7, id("a"), id("e")), new Announce(7, id("e")));
    }

    @Test
    void cancels_migration_with_no_moved_keys() {
        var cluster =
                new TopologyBuilder()
                        .master("a", "0-5460")
                        .master("e", "5461-10922")
                        .master("c", "10923-16383")
                        .openSlot("a", 7, ">", "b")
                        .keys("a", 7, 1);
        assertThat(cluster.diagnose().steps())
                .containsExactly(new Close(7, id("a")), new Announce(7, id("a")));
    }

    @Test
    void moves_keys_on_third_node_to_target() {
        var cluster =
                TopologyBuilder.healthy()
                        .openSlot("a", 7, ">", "b")
                        .openSlot("b", 7, "<", "a")
                        .openSlot("c", 7, "<", "a")
                        .keys("a", 7, 3)
                        .keys("c", 7, 1);
        assertThat(cluster.diagnose().steps())
                .containsExactly(
                        new Finish(7, id("a"), id("b")),
                        new MoveKeys(7, id("c"), id("b")),
                        new Close(7, id("c")),
                        new Announce(7, id("b")));
    }

    @Test
    void moves_stray_keys_to_owner() {
        var cluster = TopologyBuilder.healthy().keys("c", 7, 4).keys("a", 7, 1);
        assertThat(cluster.diagnose().steps())
                .containsExactly(new Announce(7, id("a")), new MoveKeys(7, id("c"), id("a")));
    }

    @Test
    void contested_slot_goes_to_master_with_most_keys() {
        var cluster =
                TopologyBuilder.healthy()
                        .master("b", "7 5461-10922")
                        .keys("a", 7, 1)
                        .keys("b", 7, 2);
        assertThat(cluster.diagnose().steps())
                .containsExactly(
                        new BumpEpoch(7, id("b")),
                        new Release(7, id("a"), id("b")),
                        new Announce(7, id("b")),
                        new MoveKeys(7, id("a"), id("b")),
                        new Close(7, id("a")));
    }

    @Test
    void empty_contested_slot_goes_to_highest_epoch() {
        var cluster = TopologyBuilder.healthy().master("b", "7 5461-10922");
        assertThat(cluster.diagnose().steps()).startsWith(new BumpEpoch(7, id("b")));
    }

    @Test
    void unowned_slot_goes_to_node_with_its_keys() {
        var cluster =
                new TopologyBuilder()
                        .master("a", "0-5460")
                        .master("b", "5463-10922")
                        .master("c", "10923-16383")
                        .keys("c", 5461, 1);
        assertThat(cluster.diagnose().steps())
                .containsExactly(
                        new Claim(5461, id("c")),
                        new Announce(5461, id("c")),
                        new Claim(5462, id("b")),
                        new Announce(5462, id("b")));
    }

    @Test
    void spreads_unowned_slots_over_masters() {
        var cluster = new TopologyBuilder().master("a", "").master("b", "");
        var steps = cluster.diagnose().steps();
        assertThat(
                        steps.stream()
                                .filter(step ->
                                        step instanceof Claim claim
                                                && claim.node().equals(id("a"))))
                .hasSize(8192);
        assertThat(cluster.diagnose().findings())
                .containsExactly("16384 slots (0-16383): served by no master");
    }

    @Test
    void announces_owner_to_master_with_stale_view() {
        var a = new TopologyBuilder().master("a", "0-99").master("b", "100-16383").build();
        var b = new TopologyBuilder().master("a", "0-50").master("b", "51-16383").build();
        // a claims slots 51 to 99, but b's view has no owner for them.
        String replyOfA = clusterNodesOf(a, "a");
        String replyOfB = clusterNodesOf(b, "b").replace(" 51-16383", " 100-16383");
        var topology = MergedTopology.of(java.util.List.of(replyOfA, replyOfB));
        var diagnosis = Diagnosis.of(topology, java.util.Map.of());
        assertThat(diagnosis.findings())
                .containsExactly("127.0.0.1:7001 does not know the owner of 51-99");
        assertThat(diagnosis.steps())
                .hasSize(49)
                .allMatch(step ->
                        step instanceof Announce announce && announce.owner().equals(id("a")));
    }

    @Test
    void refuses_repair_while_master_is_unresponsive() {
        assertThatThrownBy(() -> TopologyBuilder.healthy().unresponsive("a").diagnose())
                .hasMessageStartingWith(
                        "The master 127.0.0.1:7000 serves 5461 slots and does not answer");
    }

    /// Reconstructs one node's CLUSTER NODES reply from the merged view.
    private static String clusterNodesOf(MergedTopology topology, String letter) {
        var text = new StringBuilder();
        for (ClusterNodesLine line : topology.views().getOrDefault(id(letter), java.util.List.of()))
            text.append(
                    "%s %s@0 %s - 0 0 %d connected %s\n"
                            .formatted(
                                    line.id(),
                                    line.address(),
                                    String.join(",", line.flags()),
                                    line.configEpoch(),
                                    String.join(
                                            " ",
                                            line.slots().ranges().stream()
                                                    .map(Object::toString)
                                                    .toList())));
        return text.toString();
    }
}
