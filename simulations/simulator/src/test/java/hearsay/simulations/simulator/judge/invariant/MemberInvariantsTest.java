package hearsay.simulations.simulator.judge.invariant;

import hearsay.gossip.bus.BusMessage;
import hearsay.gossip.eventlog.ClusterLogEvent;
import hearsay.gossip.model.NodeId;
import hearsay.gossip.model.SlotSet;
import hearsay.gossip.version.Difference;
import hearsay.simulations.observer.eventlog.WorldEvent;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Test;

@DisplayName("For node messages and actions, it is an invariant that")
class MemberInvariantsTest {

    private static final long SECOND = InvariantFixture.SECOND;

    @Nested
    class one_owner_per_slot_and_epoch {
        private final InvariantFixture run = new InvariantFixture(OneOwnerPerSlot.INVARIANT);
        private final FakeInspectedNode oldMaster = run.node(7000);
        private final FakeInspectedNode successor = run.node(7003);

        private void promote(long epoch) {
            successor.master = null;
            successor.slots = SlotSet.range(0, 99);
            successor.configEpoch = epoch;
        }

        @Test
        void holds_when_successor_has_new_epoch() {
            run.deliver(oldMaster, oldMaster.ping()).deliver(successor, successor.ping());
            promote(4);
            run.deliver(successor, successor.ping())
                    .deliver(oldMaster, oldMaster.ping())
                    .assertNotViolated();
        }

        @Test
        void fails_when_successor_claims_slots_under_old_masters_epoch() {
            run.deliver(oldMaster, oldMaster.ping());
            promote(1);
            run.deliver(successor, successor.ping())
                    .assertViolated(
                            successor.id
                                    + " claims slots [0-99] under config epoch 1, under which "
                                    + oldMaster.id
                                    + " claimed them before");
        }

        @Test
        void fails_even_when_conflicting_claims_are_never_delivered() {
            run.drop(oldMaster, successor, oldMaster.ping());
            oldMaster.slots = SlotSet.range(100, 200);
            run.deliver(oldMaster, oldMaster.ping());
            promote(1);
            run.drop(successor, oldMaster, successor.ping())
                    .assertViolated(
                            successor.id
                                    + " claims slots [0-99] under config epoch 1, under which "
                                    + oldMaster.id
                                    + " claimed them before");
        }

        @Test
        void counts_conflict_as_metric_after_takeover() {
            run.deliver(oldMaster, oldMaster.ping());
            promote(1);
            run.logEvent(successor, new ClusterLogEvent.TakeoverAccepted())
                    .deliver(successor, successor.ping())
                    .assertNotViolated()
                    .assertMetric("slots claimed twice under one epoch", 1);
        }
    }

    @Nested
    class one_vote_per_epoch {
        private final InvariantFixture run = new InvariantFixture(OneVotePerEpoch.INVARIANT);

        private InvariantFixture vote(int voter, int candidate, long epoch) {
            return run.logEvent(
                    run.node(voter),
                    new ClusterLogEvent.VoteGranted(run.node(candidate).toName(), epoch));
        }

        @Test
        void holds_for_different_epochs_and_voters() {
            vote(7001, 7003, 4);
            vote(7002, 7003, 4);
            vote(7001, 7004, 5).assertNotViolated();
        }

        @Test
        void fails_when_voter_votes_again_after_restart() {
            vote(7001, 7003, 4);
            run.logEvent(run.node(7001), new ClusterLogEvent.IdentityLoaded(run.node(7001).id));
            vote(7001, 7004, 4)
                    .assertViolated(
                            "7001 votes for "
                                    + run.node(7004).id
                                    + " in epoch 4, in which it voted for "
                                    + run.node(7003).id
                                    + " at 1.000 s");
        }

        @Test
        void holds_when_voter_has_new_identity() {
            vote(7001, 7003, 4);
            run.logEvent(
                    run.node(7001),
                    new ClusterLogEvent.IdentityCreated(new NodeId("f".repeat(40))));
            vote(7001, 7004, 4).assertNotViolated();
        }
    }

    @Nested
    class majority_elects {
        private final InvariantFixture run = new InvariantFixture(PromotionNeedsMajority.INVARIANT);
        private final FakeInspectedNode candidate = run.node(7003);

        private InvariantFixture elect(int... voters) {
            run.logEvent(candidate, new ClusterLogEvent.ElectionStarted(4));
            for (int voter : voters) {
                var vote = new ClusterLogEvent.VoteGranted(candidate.toName(), 4);
                run.logEvent(run.node(voter), vote);
            }
            return run.logEvent(candidate, new ClusterLogEvent.ElectionWon());
        }

        @Test
        void holds_with_two_of_three_votes() {
            elect(7001, 7002).assertNotViolated();
        }

        @Test
        void fails_with_one_of_three_votes() {
            elect(7001)
                    .assertViolated(
                            "7003 was promoted with the votes [7001] in epoch 4, but 3 masters own"
                                    + " slots: 2 needed");
        }

        @Test
        void ignores_votes_for_another_candidate() {
            run.logEvent(
                    run.node(7001), new ClusterLogEvent.VoteGranted(run.node(7004).toName(), 4));
            elect(7002)
                    .assertViolated(
                            "7003 was promoted with the votes [7002] in epoch 4, but 3 masters own"
                                    + " slots: 2 needed");
        }
    }

    @Nested
    class majority_calls_fail {
        private final InvariantFixture run = new InvariantFixture(FailNeedsQuorum.INVARIANT);
        private final FakeInspectedNode failedNode = run.node(7000);

        private InvariantFixture markFailed(int reporter) {
            return run.logEvent(
                    run.node(reporter), new ClusterLogEvent.MarkedFailed(failedNode.toName()));
        }

        private InvariantFixture report(int from, int to) {
            return run.deliver(
                    run.node(from), run.node(to), run.node(from).pingSuspecting(failedNode));
        }

        @Test
        void holds_when_second_master_reports_failure() {
            report(7002, 7001);
            run.advance(1);
            markFailed(7001).assertNotViolated();
        }

        @Test
        void fails_when_only_replicas_report_failure() {
            report(7004, 7001);
            report(7005, 7001);
            markFailed(7001)
                    .assertViolated(
                            "7001 marks "
                                    + failedNode.id
                                    + " as FAIL with the reports of 1 masters: 2 needed");
        }

        @Test
        void fails_when_replica_counts_itself() {
            report(7002, 7004);
            markFailed(7004)
                    .assertViolated(
                            "7004 marks "
                                    + failedNode.id
                                    + " as FAIL with the reports of 1 masters: 2 needed");
        }

        @Test
        void fails_when_reports_have_expired() {
            report(7002, 7001);
            run.advance(6);
            markFailed(7001)
                    .assertViolated(
                            "7001 marks "
                                    + failedNode.id
                                    + " as FAIL with the reports of 1 masters: 2 needed");
        }

        @Test
        void holds_when_valkey_counts_a_report_one_second_longer() {
            run.node(7001).differences.add(Difference.REPORT_TIMES_ARE_ROUNDED_UP);
            report(7002, 7001);
            run.advance(5);
            markFailed(7001).assertNotViolated();
        }

        @Test
        void holds_when_valkey_finds_another_id_at_the_address() {
            run.node(7001).differences.add(Difference.REPLACED_NODE_FAILS);
            run.node(7001).peersWithoutAddress.add(failedNode.id);
            markFailed(7001).assertNotViolated();
        }

        @Test
        void fails_when_valkey_has_no_reports_about_a_node_that_kept_its_address() {
            run.node(7001).differences.add(Difference.REPLACED_NODE_FAILS);
            assertLacksOneReport();
        }

        @Test
        void fails_when_redis_has_no_reports_about_a_replaced_node() {
            run.node(7001).peersWithoutAddress.add(failedNode.id);
            assertLacksOneReport();
        }

        private void assertLacksOneReport() {
            markFailed(7001)
                    .assertViolated(
                            "7001 marks "
                                    + failedNode.id
                                    + " as FAIL with the reports of 1 masters: 2 needed");
        }

        @Test
        void holds_until_a_restarted_master_has_counted_the_masters_however_late() {
            run.node(7001).startCount++;
            run.node(7001).ok = false;
            run.advance(10);
            run.node(7001).ok = true;
            markFailed(7001).assertNotViolated();
        }

        @Test
        void fails_once_a_restarted_master_has_counted_the_masters() {
            run.node(7001).startCount++;
            run.advance(0.1);
            run.node(7001).ok = false;
            run.advance(0.1);
            assertLacksOneReport();
        }

        @Test
        void holds_when_the_deciding_report_also_brought_the_claim_of_a_new_master() {
            run.node(7004).owners.remove(run.node(7001).id);
            run.logWorldEvent("7002", WorldEvent.BECOMES_MASTER);
            report(7002, 7004);
            markFailed(7004).assertNotViolated();
        }

        @Test
        void holds_when_reports_were_delayed_by_slow_commands() {
            run.advance(1);
            run.node(7001).missingTimers = true;
            report(7002, 7001);
            run.advance(6);
            markFailed(7001).assertNotViolated();
        }

        @Test
        void holds_when_reports_were_delayed_by_disk_write() {
            run.advance(1);
            run.node(7001).saving = true;
            run.advance(1);
            report(7002, 7001);
            run.advance(6);
            run.node(7001).saving = false;
            run.advance(1);
            markFailed(7001).assertNotViolated();
        }

        @Test
        void fails_when_expired_reports_predate_disk_write() {
            report(7002, 7001);
            run.advance(1);
            run.node(7001).saving = true;
            run.advance(6);
            run.node(7001).saving = false;
            run.advance(0.1);
            markFailed(7001)
                    .assertViolated(
                            "7001 marks "
                                    + failedNode.id
                                    + " as FAIL with the reports of 1 masters: 2 needed");
        }

        @Test
        void holds_when_backward_clock_jump_keeps_reports_valid() {
            report(7002, 7001);
            run.node(7001).clockErrorNanos = -10 * SECOND;
            run.advance(6);
            markFailed(7001).assertNotViolated();
        }
    }

    @Nested
    class epochs_never_go_back {
        private final InvariantFixture run = new InvariantFixture(MonotonicEpochs.INVARIANT);
        private final FakeInspectedNode node = run.node(7000);

        @Test
        void holds_while_epochs_increase() {
            node.currentEpoch = 9;
            node.lastVoteEpoch = 9;
            run.advance(1).deliver(node, node.ping());
            run.drop(node, run.node(7001), node.ping()).advance(1).assertNotViolated();
        }

        @Test
        void fails_when_sent_vote_is_forgotten() {
            node.currentEpoch = 4;
            node.lastVoteEpoch = 4;
            run.deliver(node, run.node(7003), new BusMessage.Vote(node.ping().header()));
            run.advance(0.1);
            node.running = false;
            run.advance(1);
            node.running = true;
            node.lastVoteEpoch = 0;
            run.advance(0.1)
                    .assertViolated(
                            node.id + " remembers a last vote in 0, but at 1.000 s it was 4");
        }

        @Test
        void holds_when_unsent_vote_is_forgotten() {
            node.lastVoteEpoch = 4;
            run.advance(0.1);
            node.startCount++;
            node.lastVoteEpoch = 0;
            run.advance(0.1).assertNotViolated();
        }

        @Test
        void fails_when_vote_sent_between_samples_is_forgotten() {
            node.currentEpoch = 4;
            run.deliver(node, run.node(7003), new BusMessage.Vote(node.ping().header()));
            run.advance(0.1)
                    .assertViolated(
                            node.id + " remembers a last vote in 0, but at 1.000 s it was 4");
        }

        @Test
        void fails_when_current_epoch_decreases() {
            node.currentEpoch = 7;
            run.advance(1);
            node.currentEpoch = 6;
            run.advance(0.1)
                    .assertViolated(node.id + " has current epoch 6, but at 1.100 s it was 7");
        }

        @Test
        void counts_unpersisted_epoch_lost_in_crash_as_metric() {
            node.currentEpoch = 7;
            run.advance(1);
            node.currentEpoch = 6;
            node.startCount++;
            run.advance(1)
                    .assertNotViolated()
                    .assertMetric(
                            "current epochs that were only heard and forgotten in a crash", 1);
        }

        @Test
        void fails_when_election_epoch_is_lost_in_crash() {
            node.currentEpoch = 7;
            var request = new BusMessage.VoteRequest(node.ping().header());
            run.drop(node, run.node(7001), request).advance(1);
            node.currentEpoch = 6;
            node.startCount++;
            run.advance(0.1)
                    .assertViolated(node.id + " has current epoch 6, but at 1.000 s it was 7");
        }

        @Test
        void fails_when_master_config_epoch_decreases() {
            run.advance(1);
            node.configEpoch = 0;
            run.advance(0.1)
                    .assertViolated(node.id + " has config epoch 0, but at 1.100 s it was 1");
        }

        @Test
        void holds_when_replica_changes_master() {
            var replica = run.node(7005);
            run.deliver(replica, replica.ping()).advance(1);
            replica.master = run.node(7000);
            run.deliver(replica, replica.ping()).advance(1).assertNotViolated();
        }
    }

    @Nested
    class old_data_does_not_stand {
        private final InvariantFixture run = new InvariantFixture(StaleReplicaAbstains.INVARIANT);
        private final FakeInspectedNode replica = run.node(7003);

        @Test
        void holds_when_data_age_is_within_limit() {
            replica.dataAgeNanos = 32 * SECOND;
            run.logEvent(replica, new ClusterLogEvent.ElectionStarted(4)).assertNotViolated();
        }

        @Test
        void fails_when_data_age_exceeds_limit() {
            replica.dataAgeNanos = 60 * SECOND;
            run.logEvent(replica, new ClusterLogEvent.ElectionStarted(4))
                    .assertViolated(
                            "7003 starts an election with data that is 60.0 s old; the limit is 33.0 s");
        }

        @Test
        void holds_for_forced_failover() {
            replica.dataAgeNanos = 60 * SECOND;
            run.logEvent(replica, new ClusterLogEvent.ForcedFailoverAccepted());
            run.logEvent(replica, new ClusterLogEvent.ElectionStarted(4)).assertNotViolated();
        }
    }

    @Nested
    class minority_stops_serving {
        private final InvariantFixture run = new InvariantFixture(MinorityStopsServing.INVARIANT);
        private final FakeInspectedNode isolatedMaster = run.node(7000);

        /// Makes all nodes in `ports` exchange pings for that many seconds.
        private void exchangePings(double seconds, int... ports) {
            for (int i = 0; i < seconds * 2; i++) {
                for (int from : ports) {
                    for (int to : ports) {
                        if (from != to) {
                            run.deliver(run.node(from), run.node(to), run.node(from).ping());
                        }
                    }
                }
                run.advance(0.5);
            }
        }

        @Test
        void holds_while_all_masters_are_reachable() {
            exchangePings(10, 7000, 7001, 7002);
            run.assertNotViolated();
        }

        @Test
        void fails_when_isolated_master_serves_too_long() {
            exchangePings(10, 7000, 7001, 7002);
            exchangePings(6, 7001, 7002);
            run.assertViolated(
                    "7000 serves requests, but for 5.0 s has heard from only 1 of 3 masters, itself included");
        }

        @Test
        void holds_when_isolated_master_stops_in_time() {
            exchangePings(10, 7000, 7001, 7002);
            exchangePings(4, 7001, 7002);
            isolatedMaster.ok = false;
            exchangePings(10, 7001, 7002);
            run.assertNotViolated();
        }

        @Test
        void holds_when_majority_is_reachable_through_replica() {
            exchangePings(10, 7000, 7001, 7002, 7005);
            for (int i = 0; i < 10; i++) {
                exchangePings(0.5, 7000, 7005);
                exchangePings(0.5, 7001, 7002, 7005);
            }
            run.assertNotViolated();
        }

        /// Messages that arrive while the node is blocked on its disk are processed afterwards.
        @Test
        void holds_when_slow_disk_delays_received_messages() {
            receiveWhileSaving();
            exchangePings(4.5, 7001, 7002);
            run.assertNotViolated();
        }

        private void receiveWhileSaving() {
            exchangePings(10, 7000, 7001, 7002);
            isolatedMaster.saving = true;
            exchangePings(0.5, 7000, 7001, 7002);
            exchangePings(1.5, 7001, 7002);
            isolatedMaster.saving = false;
        }

        @Test
        void fails_when_delayed_messages_are_also_too_old() {
            receiveWhileSaving();
            exchangePings(5.5, 7001, 7002);
            run.assertViolated(
                    "7000 serves requests, but for 5.0 s has heard from only 1 of 3 masters, itself included");
        }

        @Test
        void holds_for_master_that_was_paused() {
            exchangePings(10, 7000, 7001, 7002);
            isolatedMaster.running = false;
            exchangePings(10, 7001, 7002);
            isolatedMaster.running = true;
            exchangePings(3, 7001, 7002);
            run.assertNotViolated();
        }
    }
}
