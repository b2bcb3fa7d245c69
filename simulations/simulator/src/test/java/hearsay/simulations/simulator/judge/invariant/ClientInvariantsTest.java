package hearsay.simulations.simulator.judge.invariant;

import hearsay.client.connection.Reply;
import hearsay.gossip.eventlog.ClusterLogEvent;
import hearsay.simulations.observer.eventlog.WorldEvent;
import hearsay.simulations.simulator.judge.history.ClientCall;
import hearsay.simulations.simulator.judge.history.Operation;
import hearsay.simulations.simulator.judge.history.OperationOutcome;
import hearsay.simulations.simulator.judge.history.OperationOutcome.Ok;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Test;

@DisplayName("For client replies, it is an invariant that")
class ClientInvariantsTest {

    /// 7000 crashes, 7003 takes over, and 7000 returns as its replica.
    private static InvariantFixture simulateFailover(InvariantFixture fixture) {
        fixture.logWorldEvent("7000", WorldEvent.CRASH).advance(3);
        fixture.logEvent(fixture.node(7003), new ClusterLogEvent.ElectionWon()).advance(5);
        return fixture.logEvent(
                fixture.node(7000), new ClusterLogEvent.Follows(fixture.node(7003).toName()));
    }

    @Nested
    class acknowledged_writes {
        private final InvariantFixture run = new InvariantFixture(AcknowledgedWrites.INVARIANT);

        @Test
        void holds_when_all_writes_survive() {
            run.request(1, "list", ClientCall.RPUSH, 1, Ok.number(1))
                    .request(1, "set", ClientCall.SADD, 2, Ok.number(1))
                    .request(1, "counter", ClientCall.INCR, 1, Ok.number(1))
                    .request(1, "register", ClientCall.SET, 4, Ok.DONE)
                    .request(1, "register", ClientCall.SET, 5, Ok.DONE)
                    .request(1, "stream", ClientCall.XADD, 6, Ok.DONE)
                    .request(2, "stream", ClientCall.XREADGROUP, 0, Ok.numbers(6))
                    .readBack("stream", ClientCall.XRANGE, Ok.numbers(6))
                    .readBack("list", ClientCall.LRANGE, Ok.numbers(1))
                    .readBack("set", ClientCall.SMEMBERS, Ok.numbers(2))
                    .readBack("counter", ClientCall.GET, Ok.number(1))
                    .readBack("register", ClientCall.GET, Ok.number(5))
                    .assertNotViolated()
                    .assertMetric("acknowledged writes", 7)
                    .assertMetric("lost acknowledged writes", 0);
        }

        @Test
        void fails_when_element_is_lost_without_fault() {
            run.request(1, "list", ClientCall.RPUSH, 1, Ok.number(1))
                    .readBack("list", ClientCall.LRANGE, Ok.numbers())
                    .assertViolated(
                            "RPUSH list 1 → OK".replace("OK", "1")
                                    + " by 7000 at 1.001000 s was lost, although that master neither failed nor was replaced afterwards")
                    .assertMetric("lost acknowledged writes", 1);
        }

        @Test
        void fails_when_the_only_failover_was_in_another_shard() {
            run.request(1, "b", ClientCall.RPUSH, 1, Ok.number(1)) // slot 3300, on 7000
                    .logEvent(run.node(7004), new ClusterLogEvent.ElectionWon())
                    .readBack("b", ClientCall.LRANGE, Ok.numbers())
                    .assertViolated(
                            "RPUSH b 1 → 1 by 7000 at 1.001000 s was lost, although that master"
                                    + " neither failed nor was replaced afterwards");
        }

        @Test
        void holds_when_the_master_never_learns_that_it_was_replaced() {
            run.request(1, "b", ClientCall.RPUSH, 1, Ok.number(1))
                    .logEvent(run.node(7003), new ClusterLogEvent.ElectionWon())
                    .readBack("b", ClientCall.LRANGE, Ok.numbers())
                    .assertNotViolated()
                    .assertMetric("lost acknowledged writes", 1);
        }

        @Test
        void counts_register_rollback_as_lost_write() {
            run.request(1, "register", ClientCall.SET, 4, Ok.DONE)
                    .request(1, "register", ClientCall.SET, 5, Ok.DONE)
                    .readBack("register", ClientCall.GET, Ok.number(4))
                    .assertMetric("lost acknowledged writes", 1);
        }

        @Test
        void counts_counter_rollback_as_lost_writes() {
            for (int i = 1; i <= 5; i++)
                run.request(1, "counter", ClientCall.INCR, 1, Ok.number(i));
            run.request(1, "counter", ClientCall.INCR, 1, Ok.number(4))
                    .readBack("counter", ClientCall.GET, Ok.number(4))
                    .assertMetric("acknowledged writes", 6)
                    .assertMetric("lost acknowledged writes", 2);
        }

        /// The counter restarts from 0, and unanswered increments leave gaps in its new sums, so
        /// that the old sums form the longer sequence.
        private void regrowCounterWithGaps(long finalValue) {
            for (int sum : new int[] {1, 2, 3, 5})
                run.request(1, "c", ClientCall.INCR, 1, OperationOutcome.Ok.number(sum));
            run.logWorldEvent("7000", "crash").advance(1);
            run.request(1, "c", ClientCall.INCR, 1, OperationOutcome.Ok.number(1));
            run.request(1, "c", ClientCall.INCR, 1, OperationOutcome.Ok.number(4));
            run.request(1, "c", ClientCall.INCR, 1, OperationOutcome.PENDING);
            run.readBack("c", ClientCall.GET, OperationOutcome.Ok.number(finalValue));
        }

        @Test
        void gaps_from_unanswered_increments_do_not_shift_the_blame_to_later_ones() {
            regrowCounterWithGaps(5);
            run.assertNotViolated();
        }

        @Test
        void earlier_crash_does_not_explain_a_lost_later_increment() {
            regrowCounterWithGaps(3);
            run.assertViolated(
                    "INCR c 1 → 4 by 7000 at 2.011000 s was lost, although that master neither failed nor was replaced afterwards");
        }

        @Test
        void counts_stale_master_writes_as_lost() {
            for (int i = 1; i <= 5; i++)
                run.request(1, "counter", ClientCall.INCR, 1, Ok.number(i));
            run.logEvent(run.node(7003), new ClusterLogEvent.ElectionWon());
            run.request(1, "counter", ClientCall.INCR, 1, Ok.number(6), "7003")
                    .request(1, "counter", ClientCall.INCR, 1, Ok.number(7), "7003")
                    .request(2, "counter", ClientCall.INCR, 1, Ok.number(6))
                    .request(2, "counter", ClientCall.INCR, 1, Ok.number(7));
            run.logEvent(run.node(7000), new ClusterLogEvent.Follows(run.node(7003).toName()));
            run.request(1, "counter", ClientCall.INCR, 1, Ok.number(8), "7003")
                    .request(
                            Operation.READ_BACK, "counter", ClientCall.GET, 0, Ok.number(8), "7003")
                    .assertNotViolated()
                    .assertMetric("lost acknowledged writes", 2);
        }

        @Test
        void holds_when_replies_to_two_clients_are_reordered() {
            run.history.add(incr(1, 10, 30, 2));
            run.history.add(incr(2, 10, 40, 1));
            run.readBack("counter", ClientCall.GET, Ok.number(2))
                    .assertNotViolated()
                    .assertMetric("lost acknowledged writes", 0);
        }

        private Operation incr(int client, long from, long to, long sum) {
            return new Operation(
                    client, "counter", ClientCall.INCR, 1, from, to, Ok.number(sum), "7000");
        }

        @Test
        void fails_when_stream_message_is_gone_although_it_was_delivered() {
            run.request(1, "stream", ClientCall.XADD, 6, Ok.DONE)
                    .request(2, "stream", ClientCall.XREADGROUP, 0, Ok.numbers(6))
                    .readBack("stream", ClientCall.XRANGE, Ok.numbers())
                    .assertViolated(
                            "XADD stream 6 → OK by 7000 at 1.001000 s was lost, although that master neither failed nor was replaced afterwards");
        }

        @Test
        void records_cause_and_age_of_writes_lost_in_failover() {
            run.request(1, "list", ClientCall.RPUSH, 1, Ok.number(1));
            run.request(1, "list", ClientCall.WAIT, 1, Ok.number(1));
            simulateFailover(run);
            run.readBack("list", ClientCall.LRANGE, Ok.numbers())
                    .assertNotViolated()
                    .assertMetric("lost acknowledged writes", 1)
                    .assertMetric("lost by crash", 1)
                    .assertMetric("lost before the failover, at most", 3)
                    .assertMetric("lost although WAIT confirmed them", 1);
        }

        @Test
        void later_election_does_not_excuse_a_demotion_without_a_failover() {
            run.request(1, "b", ClientCall.RPUSH, 1, Ok.number(1)).advance(1);
            run.logEvent(run.node(7000), new ClusterLogEvent.Follows(run.node(7001).toName()))
                    .advance(1);
            run.logEvent(run.node(7000), new ClusterLogEvent.ElectionWon());
            run.readBack("b", ClientCall.LRANGE, Ok.numbers())
                    .assertViolated(
                            "RPUSH b 1 → 1 by 7000 at 1.001000 s was lost, although 7000 had it, and gave up its slot without a crash or a failover");
        }

        @Test
        void attributes_loss_on_isolated_master_to_partition() {
            run.logWorldEvent("world", WorldEvent.PARTITION).advance(1);
            run.request(1, "list", ClientCall.RPUSH, 1, Ok.number(1));
            run.logEvent(run.node(7003), new ClusterLogEvent.ElectionWon()).advance(5);
            run.logEvent(run.node(7000), new ClusterLogEvent.Follows(run.node(7003).toName()));
            run.readBack("list", ClientCall.LRANGE, Ok.numbers())
                    .assertNotViolated()
                    .assertMetric("lost by partition", 1);
        }

        @Test
        void attributes_loss_to_pause_when_reply_arrives_after_demotion() {
            run.logWorldEvent("7000", WorldEvent.PAUSE).advance(1);
            run.logEvent(run.node(7003), new ClusterLogEvent.ElectionWon()).advance(1);
            run.request(1, "list", ClientCall.RPUSH, 1, Ok.number(1)).rewind();
            run.logEvent(run.node(7000), new ClusterLogEvent.Follows(run.node(7003).toName()))
                    .advance(1);
            run.readBack("list", ClientCall.LRANGE, Ok.numbers())
                    .assertNotViolated()
                    .assertMetric("lost by pause", 1);
        }

        @Test
        void ignores_writes_to_keys_not_read_back() {
            run.request(1, "list", ClientCall.RPUSH, 1, Ok.number(1))
                    .assertNotViolated()
                    .assertMetric("keys that could not be read back", 1);
        }
    }

    @Nested
    class no_write_counts_twice {
        private final InvariantFixture run = new InvariantFixture(AtMostOnceExecution.INVARIANT);

        @Test
        void holds_when_unanswered_write_was_applied() {
            run.request(1, "counter", ClientCall.INCR, 1, OperationOutcome.PENDING)
                    .request(1, "counter", ClientCall.INCR, 1, Ok.number(2))
                    .assertNotViolated();
        }

        @Test
        void fails_when_rejected_write_was_applied() {
            run.request(
                            1,
                            "counter",
                            ClientCall.INCR,
                            1,
                            new OperationOutcome.Refused(new Reply.Failure("READONLY")))
                    .request(1, "counter", ClientCall.INCR, 1, Ok.number(2))
                    .assertViolated(
                            "INCR counter 1 → 2, but the increments that were not rejected add up to only"
                                    + " 1");
        }

        @Test
        void fails_when_list_has_duplicate_element() {
            run.request(1, "list", ClientCall.RPUSH, 7, Ok.number(1))
                    .request(1, "list", ClientCall.LRANGE, 0, Ok.numbers(7, 7))
                    .assertViolated(
                            "list contains 7 at least 2 times, more often than it was pushed");
        }
    }

    @Nested
    class linearizable_keys {
        private final InvariantFixture run = new InvariantFixture(LinearizableKeys.INVARIANT);

        private InvariantFixture staleRead() {
            return run.request(1, "x", ClientCall.SET, 1, Ok.DONE)
                    .request(1, "x", ClientCall.SET, 2, Ok.DONE)
                    .request(1, "x", ClientCall.GET, 0, Ok.number(1));
        }

        @Test
        void fails_on_stale_read_without_faults() {
            staleRead()
                    .assertViolated(
                            """
                            GET x → 1 cannot be linearized:
                                   1.000000 s  client 1   SET x 1 → OK  ├───┤
                                   1.002000 s  client 1   SET x 2 → OK          ├───┤
                                   1.004000 s  client 1   GET x → 1                     ├───┤      ◀ cannot be linearized
                            """);
        }

        @Test
        void counts_stale_read_as_metric_after_failover() {
            simulateFailover(run);
            staleRead()
                    .assertNotViolated()
                    .assertMetric("keys not linearizable", 1)
                    .assertMetric("breaches of linearizable", 1);
        }
    }

    @Nested
    class monotonic_counters {
        private final InvariantFixture run = new InvariantFixture(MonotonicCounters.INVARIANT);

        @Test
        void fails_when_counter_decreases_for_one_client() {
            run.request(1, "c", ClientCall.GET, 0, Ok.number(7))
                    .request(1, "c", ClientCall.GET, 0, Ok.number(6))
                    .assertViolated("client 1 got 7 from 7000 at 1.001000 s, and 6 at 1.003000 s");
        }

        @Test
        void holds_across_different_clients_or_masters() {
            run.request(1, "c", ClientCall.GET, 0, Ok.number(7))
                    .request(2, "c", ClientCall.GET, 0, Ok.number(6))
                    .request(1, "c", ClientCall.GET, 0, Ok.number(5), "7003")
                    .assertNotViolated();
        }

        @Test
        void fails_when_the_only_failover_was_in_another_shard() {
            run.request(1, "b", ClientCall.GET, 0, Ok.number(7)) // slot 3300, on 7000
                    .logEvent(run.node(7004), new ClusterLogEvent.ElectionWon())
                    .request(1, "b", ClientCall.GET, 0, Ok.number(6))
                    .assertViolated("client 1 got 7 from 7000 at 1.001000 s, and 6 at 1.003000 s");
        }

        @Test
        void counts_regression_as_metric_after_failover() {
            run.request(1, "c", ClientCall.GET, 0, Ok.number(7));
            simulateFailover(run);
            run.request(1, "c", ClientCall.GET, 0, Ok.number(6))
                    .assertNotViolated()
                    .assertMetric("counters that ran backwards over a failover", 1);
        }
    }

    @Nested
    class no_message_twice {
        private final InvariantFixture run = new InvariantFixture(StreamDeliveries.INVARIANT);

        @Test
        void holds_when_another_consumer_claims_pending_message() {
            run.request(1, "s", ClientCall.XADD, 1, Ok.DONE)
                    .request(2, "s", ClientCall.XREADGROUP, 0, Ok.numbers(1))
                    .request(3, "s", ClientCall.XAUTOCLAIM, 0, Ok.numbers(1))
                    .assertNotViolated();
        }

        @Test
        void fails_when_message_is_delivered_as_new_twice() {
            run.request(1, "s", ClientCall.XADD, 1, Ok.DONE)
                    .request(2, "s", ClientCall.XREADGROUP, 0, Ok.numbers(1))
                    .request(3, "s", ClientCall.XREADGROUP, 0, Ok.numbers(1))
                    .assertViolated(
                            "message 1 of s was delivered to client 2 at 1.003000 s and again to client 3 at"
                                    + " 1.005000 s");
        }

        @Test
        void fails_on_redelivery_during_failover_of_another_shard() {
            run.request(1, "s", ClientCall.XADD, 1, Ok.DONE)
                    .request(2, "s", ClientCall.XREADGROUP, 0, Ok.numbers(1));
            run.logWorldEvent("7001", WorldEvent.CRASH).advance(3);
            run.logEvent(run.node(7004), new ClusterLogEvent.ElectionWon()).advance(1);
            run.request(3, "s", ClientCall.XREADGROUP, 0, Ok.numbers(1))
                    .assertViolated(
                            "message 1 of s was delivered to client 2 at 1.003000 s and again to client 3 at"
                                    + " 5.005000 s");
        }

        @Test
        void fails_on_redelivery_when_failover_preceded_both_deliveries() {
            simulateFailover(run);
            run.request(1, "s", ClientCall.XADD, 1, Ok.DONE, "7003")
                    .request(2, "s", ClientCall.XREADGROUP, 0, Ok.numbers(1), "7003")
                    .request(3, "s", ClientCall.XREADGROUP, 0, Ok.numbers(1), "7003")
                    .assertViolated(
                            "message 1 of s was delivered to client 2 at 9.003000 s and again to client 3 at"
                                    + " 9.005000 s");
        }

        @Test
        void counts_redelivery_after_failover_as_metric() {
            run.request(1, "s", ClientCall.XADD, 1, Ok.DONE)
                    .request(2, "s", ClientCall.XREADGROUP, 0, Ok.numbers(1));
            simulateFailover(run);
            run.request(3, "s", ClientCall.XREADGROUP, 0, Ok.numbers(1), "7003")
                    .assertNotViolated()
                    .assertMetric("messages delivered again over a failover", 1);
        }

        @Test
        void counts_redelivery_by_stale_master_as_metric() {
            run.request(1, "s", ClientCall.XADD, 1, Ok.DONE);
            run.logEvent(run.node(7003), new ClusterLogEvent.ElectionWon());
            run.request(2, "s", ClientCall.XREADGROUP, 0, Ok.numbers(1), "7000")
                    .request(3, "s", ClientCall.XREADGROUP, 0, Ok.numbers(1), "7003")
                    .assertNotViolated()
                    .assertMetric("messages delivered again over a failover", 1);
        }

        @Test
        void final_read_does_not_count_as_delivery() {
            run.request(1, "s", ClientCall.XADD, 1, Ok.DONE)
                    .request(2, "s", ClientCall.XREADGROUP, 0, Ok.numbers(1));
            simulateFailover(run);
            run.readBack("s", ClientCall.XRANGE, Ok.numbers(1))
                    .assertNotViolated()
                    .assertMetric("messages delivered again over a failover", 0);
        }

        @Test
        void fails_only_when_same_subscriber_receives_message_twice() {
            run.request(1, "ch", ClientCall.PUBLISH, 1, Ok.number(1))
                    .request(2, "ch", ClientCall.MESSAGE, 1, Ok.DONE)
                    .request(3, "ch", ClientCall.MESSAGE, 1, Ok.DONE)
                    .request(3, "ch", ClientCall.MESSAGE, 1, Ok.DONE)
                    .assertViolated(
                            "message 1 of ch was delivered to client 3 at 1.005000 s and again to client 3"
                                    + " at 1.007000 s");
        }
    }

    @Nested
    class transactions_keep_the_sum {
        private final InvariantFixture run = new InvariantFixture(BalancesPreserved.INVARIANT);

        @Test
        void holds_when_transfers_preserve_total() {
            run.request(1, "bank", ClientCall.MGET, 0, Ok.numbers(0, 0))
                    .request(1, "bank", ClientCall.MSET, 2000, Ok.DONE)
                    .request(1, "bank", ClientCall.TRANSFER, 10, Ok.DONE)
                    .request(1, "bank", ClientCall.MGET, 0, Ok.numbers(990, 1010))
                    .assertNotViolated();
        }

        @Test
        void fails_when_partial_transfer_is_visible() {
            run.request(1, "bank", ClientCall.MSET, 2000, Ok.DONE)
                    .request(1, "bank", ClientCall.MGET, 0, Ok.numbers(990, 1000))
                    .assertViolated(
                            "MGET bank → [990, 1000] adds up to 1990, but the initial total was [2000]");
        }

        @Test
        void fails_on_partial_transfer_even_after_failover() {
            run.request(1, "bank", ClientCall.MSET, 2000, Ok.DONE);
            simulateFailover(run);
            run.request(1, "bank", ClientCall.MGET, 0, Ok.numbers(990, 1000))
                    .assertViolated(
                            "MGET bank → [990, 1000] adds up to 1990, but the initial total was [2000]");
        }

        @Test
        void fails_when_accounts_vanish_during_a_failover_in_another_shard() {
            run.request(1, "b", ClientCall.MSET, 2000, Ok.DONE) // slot 3300, on 7000
                    .logEvent(run.node(7004), new ClusterLogEvent.ElectionWon())
                    .request(1, "b", ClientCall.MGET, 0, Ok.numbers(0, 0))
                    .assertViolated(
                            "MGET b → [0, 0] adds up to 0, but the initial total was [2000]");
        }

        @Test
        void counts_lost_account_sets_as_metric() {
            run.request(1, "bank", ClientCall.MSET, 2000, Ok.DONE);
            simulateFailover(run);
            run.request(1, "bank", ClientCall.MGET, 0, Ok.numbers(-10, 10))
                    .assertNotViolated()
                    .assertMetric("counts of accounts that were lost altogether", 1);
        }
    }

    @Nested
    class wait_is_accurate {
        private final InvariantFixture run = new InvariantFixture(WaitIsAccurate.INVARIANT);

        private InvariantFixture push() {
            return run.request(1, "list", ClientCall.RPUSH, 7, Ok.number(1));
        }

        @Test
        void holds_when_replica_has_write() {
            run.node(7003).elements.add(7L);
            push().request(1, "list", ClientCall.WAIT, 7, Ok.number(1))
                    .assertNotViolated()
                    .assertMetric("writes confirmed by WAIT", 1);
        }

        @Test
        void fails_when_no_replica_has_write() {
            push().request(1, "list", ClientCall.WAIT, 7, Ok.number(1))
                    .assertViolated(
                            "7000 reports that 1 replicas have RPUSH list 7 → 1, but 0 have it");
        }

        @Test
        void fails_when_replica_has_older_register_value() {
            run.request(1, "r", ClientCall.SET, 1, Ok.DONE)
                    .request(1, "r", ClientCall.SET, 2, Ok.DONE);
            run.node(7003).number = 1L;
            run.request(1, "r", ClientCall.WAIT, 2, Ok.number(1))
                    .assertViolated(
                            "7000 reports that 1 replicas have SET r 2 → OK, but 0 have it");
        }

        @Test
        void holds_when_replica_has_newer_register_value() {
            run.request(1, "r", ClientCall.SET, 1, Ok.DONE)
                    .request(2, "r", ClientCall.SET, 2, Ok.DONE);
            run.node(7003).number = 2L;
            run.request(1, "r", ClientCall.WAIT, 1, Ok.number(1)).assertNotViolated();
        }

        @Test
        void fails_when_replica_counter_lags() {
            run.node(7003).number = 6L;
            run.request(1, "c", ClientCall.INCR, 1, Ok.number(7))
                    .request(1, "c", ClientCall.WAIT, 1, Ok.number(1))
                    .assertViolated(
                            "7000 reports that 1 replicas have INCR c 1 → 7, but 0 have it");
        }
    }
}
