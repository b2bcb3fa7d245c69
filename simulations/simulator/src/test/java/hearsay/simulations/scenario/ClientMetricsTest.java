package hearsay.simulations.scenario;

import static org.junit.jupiter.api.Assertions.assertEquals;

import hearsay.simulations.check.ClientCall;
import hearsay.simulations.check.History;
import hearsay.simulations.check.Operation;
import hearsay.simulations.check.OperationOutcome;
import java.util.stream.Collectors;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@DisplayName("Client metrics")
class ClientMetricsTest {

    private static final long MILLI = 1_000_000;

    private final History history = new History();

    @Test
    void outage_lasts_from_first_failure_to_next_success() {
        add("a", 0, 1, OperationOutcome.Ok.DONE);
        add("b", 5, 6, new OperationOutcome.Refused("CLUSTERDOWN"));
        add("b", 20, 22, OperationOutcome.Ok.DONE);
        add("a", 10, 11, new OperationOutcome.Refused("CLUSTERDOWN"));
        add("a", 12, 13, new OperationOutcome.Refused("CLUSTERDOWN"));
        add("a", 40, 43, OperationOutcome.Ok.DONE);
        add("c", 45, 46, new OperationOutcome.Refused("CLUSTERDOWN"));

        assertEquals(
                """
                operations: 7
                refused operations: 4
                operations without answer: 0
                outage: 33 ms
                availability: 42.857 %
                latency median: 1 ms
                latency p99: 3 ms
                latency longest: 3 ms\
                """,
                metrics());
    }

    @Test
    void outage_includes_unanswered_operations_but_not_final_reads() {
        add("a", 10, 11, OperationOutcome.Ok.DONE);
        history.add(
                new Operation(
                        1,
                        "a",
                        ClientCall.INCR,
                        1,
                        0,
                        Operation.NEVER,
                        new OperationOutcome.Unknown("lost"),
                        ""));
        add("a", 30, 31, OperationOutcome.Ok.DONE);
        history.add(
                new Operation(
                        Operation.READ_BACK,
                        "a",
                        ClientCall.GET,
                        0,
                        0,
                        500 * MILLI,
                        OperationOutcome.Ok.number(1),
                        "7000"));

        assertEquals(
                """
                operations: 3
                refused operations: 0
                operations without answer: 1
                outage: 11 ms
                availability: 66.667 %
                latency median: 1 ms
                latency p99: 1 ms
                latency longest: 1 ms\
                """,
                metrics());
    }

    @Test
    void empty_history_has_no_metrics() {
        assertEquals("", metrics());
    }

    private void add(String key, long invoked, long completed, OperationOutcome outcome) {
        history.add(
                new Operation(
                        0,
                        key,
                        ClientCall.INCR,
                        1,
                        invoked * MILLI,
                        completed * MILLI,
                        outcome,
                        "7000"));
    }

    private String metrics() {
        return ClientMetrics.of(history, Outages.longestNanos(history, key -> key)).stream()
                .map(Object::toString)
                .collect(Collectors.joining("\n"));
    }
}
