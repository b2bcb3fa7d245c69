package hearsay.simulations.simulator.judge.invariant;

import static hearsay.simulations.simulator.judge.history.OperationOutcome.PENDING;
import static org.assertj.core.api.Assertions.assertThat;

import hearsay.gossip.eventlog.ClusterLogEvent;
import hearsay.simulations.simulator.judge.history.ClientCall;
import hearsay.simulations.simulator.judge.history.History;
import hearsay.simulations.simulator.judge.history.Operation;
import hearsay.simulations.simulator.judge.history.OperationOutcome.Ok;
import java.util.stream.LongStream;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@DisplayName("The invariants on a write that was retried")
class RetriedWritesTest {

    /// Starts with a write of the value 1 whose second attempt is acknowledged.
    private static InvariantFixture retried(Invariant invariant, ClientCall call, Ok reply) {
        var run = new InvariantFixture(invariant);
        run.history.setModelsOverload();
        return run.request(1, "b", call, 1, PENDING).request(1, "b", call, 1, reply);
    }

    @Test
    void late_attempt_that_overwrites_a_register_is_neither_blamed_nor_called_safe() {
        retried(AcknowledgedWrites.INVARIANT, ClientCall.SET, Ok.DONE)
                .request(1, "b", ClientCall.SET, 2, Ok.DONE)
                .readBack("b", ClientCall.GET, Ok.number(1))
                .assertNotViolated()
                .assertMetric("keys that may hide a loss", 1);
    }

    @Test
    void unanswered_increments_after_a_failover_may_hide_a_loss() {
        var run = retried(AcknowledgedWrites.INVARIANT, ClientCall.INCR, Ok.number(2));
        run.logEvent(run.node(7003), new ClusterLogEvent.ElectionWon())
                .request(1, "b", ClientCall.INCR, 1, PENDING)
                .request(1, "b", ClientCall.INCR, 1, Ok.number(3), "7003")
                .readBack("b", ClientCall.GET, Ok.number(3))
                .assertMetric("keys that may hide a loss", 1);
    }

    @Test
    void retry_does_not_excuse_a_loss() {
        retried(AcknowledgedWrites.INVARIANT, ClientCall.SET, Ok.DONE)
                .readBack("b", ClientCall.GET, Ok.NIL)
                .assertViolated(
                        "SET b 1 → OK by 7000 at 1.003000 s was lost, although that master neither failed nor was replaced afterwards");
    }

    @Test
    void message_may_arrive_once_for_each_attempt() {
        deliver(2).assertNotViolated();
        deliver(3)
                .assertViolated(
                        "message 1 of b was delivered to client 2 at 1.007000 s and again to client 2 at 1.009000 s");
    }

    @Test
    void failover_may_repeat_each_copy_of_a_retried_message_once() {
        redeliver(2)
                .assertNotViolated()
                .assertMetric("messages delivered again over a failover", 2);
        redeliver(3)
                .assertViolated(
                        "message 1 of b was delivered to client 2 at 1.109000 s and again to client 2 at 1.111000 s");
    }

    @Test
    void unanswered_additions_to_a_set_do_not_exhaust_the_search() {
        var history = new History();
        long[] members = LongStream.range(0, 40).toArray();
        for (long member : members)
            history.add(
                    new Operation(
                            1, "b", ClientCall.SADD, member, 0, Operation.NEVER, PENDING, ""));
        history.add(new Operation(2, "b", ClientCall.SADD, 99, 1, 8, Ok.number(1), "7000"));
        history.add(
                new Operation(3, "b", ClientCall.SMEMBERS, 0, 2, 9, Ok.numbers(members), "7000"));

        assertThat(LinearizabilityChecker.of(history, 10_000).holds()).isTrue();
    }

    /// Delivers both copies of a message before a failover, and then some from the new master.
    private static InvariantFixture redeliver(int times) {
        var run = retried(StreamDeliveries.INVARIANT, ClientCall.XADD, Ok.DONE);
        run.request(2, "b", ClientCall.XREADGROUP, 0, Ok.numbers(1, 1))
                .logEvent(run.node(7003), new ClusterLogEvent.ElectionWon())
                .advance(0.1);
        for (int i = 0; i < times; i++)
            run.request(2, "b", ClientCall.XREADGROUP, 0, Ok.numbers(1), "7003");
        return run;
    }

    private static InvariantFixture deliver(int times) {
        var run = retried(StreamDeliveries.INVARIANT, ClientCall.PUBLISH, Ok.number(1));
        for (int i = 0; i < times; i++) run.request(2, "b", ClientCall.MESSAGE, 1, Ok.DONE);
        return run;
    }
}
