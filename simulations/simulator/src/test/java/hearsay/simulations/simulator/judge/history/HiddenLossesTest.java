package hearsay.simulations.simulator.judge.history;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.gossip.eventlog.ClusterLogEvent;
import hearsay.simulations.observer.eventlog.WorldEvent;
import hearsay.simulations.simulator.judge.history.OperationOutcome.Ok;
import hearsay.simulations.simulator.judge.invariant.AcknowledgedWrites;
import hearsay.simulations.simulator.judge.invariant.InvariantFixture;
import hearsay.simulations.simulator.judge.metric.MetricId;
import org.junit.jupiter.api.Test;

/// These histories have no lineage, like those of real servers.
class HiddenLossesTest {

    private final InvariantFixture run = new InvariantFixture(AcknowledgedWrites.INVARIANT);

    private void set(long value, String node) {
        run.request(1, "b", ClientCall.SET, value, Ok.DONE, node);
    }

    private void restart() {
        run.logWorldEvent("7000", WorldEvent.CRASH)
                .logLine("7000", "DB loaded from disk: 0.001 seconds")
                .advance(1);
    }

    private void assertLost(long finalValue, String master, int low, int high) {
        run.request(Operation.READ_BACK, "b", ClientCall.GET, 0, Ok.number(finalValue), master)
                .assertNotViolated()
                .assertRange(MetricId.LOST_WRITES, low, high);
    }

    @Test
    void a_fault_in_another_shard_puts_no_write_at_risk() {
        set(1, "7000");
        run.logWorldEvent("7001", WorldEvent.CRASH).advance(1);
        set(2, "7000");
        assertLost(2, "7000", 0, 0);
    }

    @Test
    void a_command_of_the_scenario_may_be_lost_only_if_a_crash_follows() {
        set(1, "7000");
        run.logCommand("7001", "DEL other").logCommand("7001", "GET other").advance(2);
        run.logWorldEvent("7001", WorldEvent.CRASH).advance(2).logCommand("7001", "DEL later");
        assertLost(1, "7000", 0, 1);
    }

    @Test
    void a_write_that_is_overwritten_after_a_crash_may_be_lost() {
        set(1, "7000");
        restart();
        set(2, "7000");
        assertLost(2, "7000", 0, 1);
    }

    @Test
    void a_read_after_the_crash_decides_the_writes_before_and_after_its_value() {
        for (int value = 1; value <= 3; value++) set(value, "7000");
        restart();
        run.request(1, "b", ClientCall.GET, 0, Ok.number(2));
        set(4, "7000");
        assertLost(4, "7000", 1, 1);
    }

    @Test
    void a_master_that_restarts_empty_has_lost_all_earlier_writes() {
        set(1, "7000");
        run.logWorldEvent("7000", WorldEvent.CRASH).advance(1);
        set(2, "7000");
        assertLost(2, "7000", 1, 1);
    }

    @Test
    void a_write_to_a_replaced_master_is_lost() {
        run.logEvent(run.node(7003), new ClusterLogEvent.ElectionWon()).advance(1);
        set(1, "7000");
        restart();
        set(2, "7003");
        assertLost(2, "7003", 1, 1);
    }

    @Test
    void an_unanswered_increment_may_replace_a_lost_one() {
        run.request(1, "b", ClientCall.INCR, 1, Ok.number(1));
        restart();
        run.request(1, "b", ClientCall.INCR, 1, OperationOutcome.PENDING);
        assertLost(1, "7000", 0, 1);
    }

    @Test
    void the_wait_of_a_later_increment_does_not_confirm_a_lost_one() {
        run.request(1, "b", ClientCall.INCR, 1, Ok.number(1))
                .request(1, "b", ClientCall.WAIT, 1, Ok.number(0));
        restart();
        run.request(1, "b", ClientCall.INCR, 1, Ok.number(1))
                .request(1, "b", ClientCall.WAIT, 1, Ok.number(1));
        assertLost(1, "7000", 1, 1);
        assertThat(WriteAccounting.of(run.history).isConfirmed(run.history.get(0))).isFalse();
    }

    @Test
    void unanswered_increments_may_hide_how_far_a_counter_fell_back() {
        run.request(1, "b", ClientCall.INCR, 1, Ok.number(1))
                .request(1, "b", ClientCall.INCR, 1, Ok.number(2));
        restart();
        run.request(1, "b", ClientCall.INCR, 1, Ok.number(1))
                .request(1, "b", ClientCall.INCR, 1, OperationOutcome.PENDING);
        assertLost(2, "7000", 1, 2);
    }

    @Test
    void a_flush_loses_nothing() {
        run.request(1, "b", ClientCall.SADD, 1, Ok.number(1))
                .logCommand("7000", "flushall async")
                .readBack("b", ClientCall.SMEMBERS, Ok.numbers())
                .assertNotViolated()
                .assertRange(MetricId.LOST_WRITES, 0, 0);
    }

    @Test
    void a_command_that_cannot_delete_the_key_excuses_nothing() {
        run.request(1, "b", ClientCall.SADD, 1, Ok.number(1))
                .logCommand("7000", "DEL c")
                .logCommand("7000", "SCARD b")
                .readBack("b", ClientCall.SMEMBERS, Ok.numbers())
                .assertRange(MetricId.LOST_WRITES, 1, 1);
    }
}
