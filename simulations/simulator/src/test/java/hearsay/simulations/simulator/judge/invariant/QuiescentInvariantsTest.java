package hearsay.simulations.simulator.judge.invariant;

import hearsay.gossip.model.SlotSet;
import hearsay.simulations.faults.testbed.Fact;
import java.util.TreeMap;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@DisplayName("Once the faults have ended, it is an invariant that")
class QuiescentInvariantsTest {

    @Nested
    class views_converge {
        private final InvariantFixture run = new InvariantFixture(Convergence.INVARIANT);

        @Test
        void holds_and_records_convergence_time() {
            run.node(7001).ok = false;
            run.heal().advance(3);
            run.node(7001).ok = true;
            run.advance(10)
                    .assertNotViolated()
                    .assertMetric("views agree after the last fault healed", 3100);
        }

        @Test
        void fails_when_views_converge_too_late() {
            run.node(7001).ok = false;
            run.heal().advance(12);
            run.node(7001).ok = true;
            run.advance(1)
                    .assertViolated("the views agreed only 12.1 s after the last fault healed");
        }

        @Test
        void fails_when_node_reports_cluster_state_fail() {
            run.node(7001).ok = false;
            run.heal()
                    .advance(10)
                    .assertViolated(
                            "10.0 s after the last fault healed, 7001 reports cluster_state:fail");
        }

        @Test
        void fails_when_replica_link_is_down() {
            run.node(7004).linkUp = false;
            run.heal()
                    .advance(10)
                    .assertViolated(
                            "10.0 s after the last fault healed, 7004 has no link to its master"
                                    + " 7001");
        }

        @Test
        void fails_when_slot_ownership_views_differ() {
            var divergentOwners = new TreeMap<>(run.node(7005).owners);
            divergentOwners.put(run.node(7000).id, SlotSet.of(1));
            run.node(7005).owners = divergentOwners;
            run.heal()
                    .advance(10)
                    .assertViolated(
                            "10.0 s after the last fault healed, 7005 disagrees with other nodes about slot ownership");
        }

        @Test
        void fails_when_slot_has_no_owner() {
            run.node(7000).slots = SlotSet.range(1, 5461);
            for (var node : run.nodes) node.owners = FakeInspectedNode.ownersOf(run.nodes);
            run.heal()
                    .advance(10)
                    .assertViolated(
                            "10.0 s after the last fault healed, 7000 knows the owners of only 16383"
                                    + " slots");
        }

        @Test
        void fails_when_slot_owner_is_down() {
            run.node(7000).running = false;
            run.node(7003).master = run.node(7001);
            run.heal()
                    .advance(10)
                    .assertViolated(
                            "10.0 s after the last fault healed, 7001 assigns slots to a node that is down");
        }
    }

    @Nested
    class distinct_config_epochs {
        private final InvariantFixture run = new InvariantFixture(DistinctEpochs.INVARIANT);

        @Test
        void ignores_config_epochs_of_replicas() {
            run.node(7003).configEpoch = 1;
            run.assertNotViolated();
        }

        @Test
        void fails_when_two_masters_share_config_epoch() {
            run.node(7002).configEpoch = 1;
            run.assertViolated("7000 and 7002 both have config epoch 1");
        }
    }

    @Nested
    class greatest_epoch_wins {
        private final InvariantFixture run = new InvariantFixture(HighestEpochWins.INVARIANT);
        private final FakeInspectedNode successor = run.node(7003);

        private void promote() {
            successor.master = null;
            successor.configEpoch = 4;
            successor.slots = run.node(7000).slots;
        }

        @Test
        void holds_when_all_nodes_accept_successor() {
            for (var node : run.nodes) run.deliver(node, node.ping());
            promote();
            run.deliver(successor, successor.ping());
            run.node(7000).slots = SlotSet.EMPTY;
            for (var node : run.nodes) node.owners = FakeInspectedNode.ownersOf(run.nodes);
            run.assertNotViolated();
        }

        @Test
        void fails_when_node_keeps_old_master_as_owner() {
            promote();
            run.deliver(successor, successor.ping());
            run.assertViolated(
                    "slot 0 belongs to %s in the view of 7000, but %s claims it under the greatest config epoch, 4"
                            .formatted(run.node(7000).id, successor.id));
        }

        @ParameterizedTest
        @CsvSource({"7003, false, false", "7001, false, true", "7003, true, true"})
        void a_claim_counts_until_an_operator_withdraws_it(
                String node, boolean isRenewed, boolean isViolated) {
            promote();
            successor.slots = SlotSet.range(0, 0);
            run.deliver(successor, successor.ping());
            run.logFact(node, "CLUSTER SETSLOT", Fact.Kind.ROLES_ORDERED);
            if (isRenewed) run.deliver(successor, successor.ping());

            if (isViolated)
                run.assertViolated(
                        "slot 0 belongs to %s in the view of 7000, but %s claims it under the greatest config epoch, 4"
                                .formatted(run.node(7000).id, successor.id));
            else run.assertNotViolated();
        }

        @Test
        void holds_when_claim_was_never_delivered() {
            promote();
            run.drop(successor, run.node(7001), successor.ping()).assertNotViolated();
        }
    }

    @Nested
    class replicas_equal_their_master {
        private final InvariantFixture run = new InvariantFixture(EqualReplicas.INVARIANT);

        @Test
        void tolerates_offset_lag_of_one_ping() {
            run.node(7001).offset += 14;
            run.assertNotViolated();
        }

        @Test
        void fails_when_digests_differ() {
            run.node(7004).digest = "another";
            run.assertViolated("7004 has different data from its master 7001, at offset 100");
        }

        @Test
        void fails_when_replica_offset_lags() {
            run.node(7004).offset = 20;
            run.assertViolated("7004 has read up to offset 20, but its master 7001 is at 100");
        }
    }
}
