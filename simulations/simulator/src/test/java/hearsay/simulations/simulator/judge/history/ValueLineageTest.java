package hearsay.simulations.simulator.judge.history;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.node.replication.ReplicationHistory;
import java.util.List;
import org.junit.jupiter.api.Test;

class ValueLineageTest {

    @Test
    void master_that_gets_a_new_replication_id_keeps_its_own_branch() {
        var lineage = new ValueLineage();
        lineage.addWrite("counter", null, 1, origin("7000", 10, "a"));
        lineage.addWrite("counter", null, 1, origin("7001", 20, "b"));
        lineage.addSurvivor("counter", 1, origin("7000", 30, "c"));

        Operation rival = increment("7001", 20);
        assertThat(lineage.findDiscarded(List.of(increment("7000", 10), rival)))
                .hasValue(List.of(rival));
    }

    private static ValueLineage.Origin origin(String node, long nanos, String idDigit) {
        return new ValueLineage.Origin(node, nanos, ReplicationHistory.of(idDigit.repeat(40)), 0);
    }

    private static Operation increment(String node, long nanos) {
        var reply = OperationOutcome.Ok.number(1);
        return new Operation(1, "counter", ClientCall.INCR, 1, nanos, nanos + 1, reply, node);
    }
}
