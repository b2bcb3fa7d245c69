package hearsay.simulations.simulator.judge.history;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.util.List;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@DisplayName("A history")
class HistoryTest {

    private static final Operation SET =
            new Operation(1, "a", ClientCall.SET, 7, 10, 20, OperationOutcome.Ok.DONE, "7000");
    private static final Operation GET =
            new Operation(2, "b", ClientCall.GET, 0, 11, 30, OperationOutcome.Ok.NIL, "7001");

    private static History of(Operation... operations) {
        var history = new History();
        for (var operation : operations) history.add(operation);
        return history;
    }

    @Test
    void returns_operations_by_position_and_key() {
        var laterGet =
                new Operation(
                        1, "a", ClientCall.GET, 0, 40, 50, OperationOutcome.Ok.number(7), "7000");
        var history = of(SET, GET, laterGet);
        assertEquals(List.of("a", "b"), history.keys());
        assertEquals(List.of(SET, laterGet), history.of("a"));
        assertEquals(List.of(), history.of("c"));
        assertEquals(GET, history.get(1));
        assertThrows(IndexOutOfBoundsException.class, () -> history.get(3));
    }

    @Test
    void key_with_too_many_operations_to_cache_is_split_into_its_attempts() {
        var history = new History();
        for (int i = 0; i < 100_001; i++) history.add(SET);
        var attempts = new Attempts(10);
        attempts.markLastUnanswered();
        attempts.add(15);
        history.add(SET, attempts);

        List<Operation> operations = history.of("a");

        assertEquals(100_003, operations.size());
        assertEquals(SET, operations.get(100_000));
        assertEquals(OperationOutcome.PENDING, operations.get(100_001).outcome());
        assertEquals(Operation.NEVER, operations.get(100_001).completedNanos());
        assertEquals(15, operations.getLast().invokedNanos());
    }

    @Test
    void grows_beyond_initial_capacity() {
        var history = new History();
        for (int i = 0; i < 5_000; i++) {
            history.add(
                    new Operation(
                            i,
                            "k" + i % 7,
                            ClientCall.INCR,
                            1,
                            i,
                            i,
                            OperationOutcome.Ok.number(i),
                            "n"));
        }
        assertEquals(5_000, history.size());
        assertEquals(4_999, history.get(4_999).client());
        assertEquals(5_000 / 7 + 1, history.positionsOf("k0").length);
    }

    @Test
    void hash_depends_on_order_and_every_field() {
        assertEquals(of(SET, GET).hash(), of(SET, GET).hash());
        assertNotEquals(of(SET, GET).hash(), of(GET, SET).hash());
        var variants =
                List.of(
                        new Operation(
                                2,
                                "a",
                                ClientCall.SET,
                                7,
                                10,
                                20,
                                OperationOutcome.Ok.DONE,
                                "7000"),
                        new Operation(
                                1,
                                "c",
                                ClientCall.SET,
                                7,
                                10,
                                20,
                                OperationOutcome.Ok.DONE,
                                "7000"),
                        new Operation(
                                1,
                                "a",
                                ClientCall.INCR,
                                7,
                                10,
                                20,
                                OperationOutcome.Ok.DONE,
                                "7000"),
                        new Operation(
                                1,
                                "a",
                                ClientCall.SET,
                                8,
                                10,
                                20,
                                OperationOutcome.Ok.DONE,
                                "7000"),
                        new Operation(
                                1, "a", ClientCall.SET, 7, 9, 20, OperationOutcome.Ok.DONE, "7000"),
                        new Operation(
                                1,
                                "a",
                                ClientCall.SET,
                                7,
                                10,
                                21,
                                OperationOutcome.Ok.DONE,
                                "7000"),
                        new Operation(
                                1, "a", ClientCall.SET, 7, 10, 20, OperationOutcome.Ok.NIL, "7000"),
                        new Operation(
                                1,
                                "a",
                                ClientCall.SET,
                                7,
                                10,
                                20,
                                OperationOutcome.PENDING,
                                "7000"),
                        new Operation(
                                1,
                                "a",
                                ClientCall.SET,
                                7,
                                10,
                                20,
                                OperationOutcome.Ok.DONE,
                                "7001"));
        for (var variant : variants) assertNotEquals(of(SET).hash(), of(variant).hash());
    }

    @Test
    void rejects_completion_before_invocation() {
        assertThrows(
                IllegalArgumentException.class,
                () -> new Operation(1, "a", ClientCall.GET, 0, 10, 9, OperationOutcome.Ok.NIL, ""));
    }

    @Test
    void formats_operation_as_one_line() {
        assertEquals("SET a 7 → OK", SET.toString());
        assertEquals("GET b → nil", GET.toString());
    }
}
