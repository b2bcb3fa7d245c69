package hearsay.simulations.simulator.judge.invariant;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import hearsay.client.connection.Reply;
import hearsay.simulations.observer.eventlog.ScenarioClock;
import hearsay.simulations.simulator.judge.history.ClientCall;
import hearsay.simulations.simulator.judge.history.History;
import hearsay.simulations.simulator.judge.history.Operation;
import hearsay.simulations.simulator.judge.history.OperationOutcome;
import hearsay.simulations.simulator.judge.history.RequestFailure;
import java.util.List;
import java.util.Random;
import java.util.SplittableRandom;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

@DisplayName("A history is linearizable")
class LinearizabilityCheckerTest {

    private final History history = new History();

    private LinearizabilityCheckerTest addOperation(
            int client,
            ClientCall call,
            long argument,
            long from,
            long to,
            OperationOutcome outcome) {
        history.add(new Operation(client, "x", call, argument, from, to, outcome, "7000"));
        return this;
    }

    private LinearizabilityCheckerTest set(int client, long value, long from, long to) {
        return addOperation(client, ClientCall.SET, value, from, to, OperationOutcome.Ok.DONE);
    }

    private LinearizabilityCheckerTest get(int client, long value, long from, long to) {
        return addOperation(client, ClientCall.GET, 0, from, to, OperationOutcome.Ok.number(value));
    }

    private void assertLinearizable() {
        var result = LinearizabilityChecker.of(history);
        assertTrue(result.holds(), result::toString);
    }

    private LinearizabilityChecker.Violation assertViolation() {
        var result = LinearizabilityChecker.of(history);
        assertEquals(1, result.violations().size(), result::toString);
        return result.violations().getFirst();
    }

    private static History of(List<Operation> operations) {
        var history = new History();
        operations.forEach(history::add);
        return history;
    }

    @Test
    void reading_the_last_write_is_linearizable() {
        set(1, 1, 0, 10).get(2, 1, 20, 30).assertLinearizable();
    }

    @Test
    void reading_an_overwritten_value_is_not_linearizable() {
        set(1, 1, 0, 10).set(1, 2, 20, 30).get(2, 1, 40, 50);
        assertEquals(history.get(2), assertViolation().operation());
    }

    @Test
    void either_of_two_concurrent_writes_may_win() {
        set(1, 1, 0, 100)
                .set(2, 2, 0, 100)
                .get(3, 1, 110, 120)
                .get(3, 1, 130, 140)
                .assertLinearizable();
    }

    @Test
    void two_concurrent_writes_cannot_both_be_last() {
        set(1, 1, 0, 100).set(2, 2, 0, 100).get(3, 1, 110, 120).get(3, 2, 130, 140);
        assertEquals(history.get(3), assertViolation().operation());
    }

    @Test
    void observed_write_must_be_visible_to_later_reads() {
        set(1, 1, 0, 10).set(1, 2, 20, 100).get(2, 2, 30, 40).get(3, 1, 50, 60);
        assertViolation();
    }

    @Test
    void unanswered_write_may_take_effect_late() {
        set(1, 1, 0, 10);
        addOperation(2, ClientCall.SET, 2, 5, Operation.NEVER, OperationOutcome.PENDING);
        get(3, 1, 20, 30).get(3, 2, 40, 50).get(3, 2, 60, 70).assertLinearizable();
    }

    @Test
    void write_cannot_be_visible_before_invocation() {
        set(1, 1, 0, 10).get(3, 2, 20, 30);
        addOperation(2, ClientCall.SET, 2, 40, Operation.NEVER, OperationOutcome.PENDING);
        assertViolation();
    }

    @Test
    void unanswered_write_cannot_take_effect_twice() {
        addOperation(2, ClientCall.SET, 2, 5, Operation.NEVER, OperationOutcome.PENDING);
        get(3, 2, 20, 30).set(1, 1, 40, 50).get(3, 1, 60, 70).get(3, 2, 80, 90);
        assertViolation();
    }

    @Test
    void rejected_write_cannot_be_visible() {
        addOperation(
                2,
                ClientCall.SET,
                2,
                0,
                10,
                new OperationOutcome.Refused(new Reply.Failure("READONLY")));
        get(1, 2, 20, 30);
        assertViolation();
    }

    @Test
    void unanswered_read_is_linearizable() {
        addOperation(2, ClientCall.GET, 0, 0, Operation.NEVER, OperationOutcome.PENDING);
        assertTrue(LinearizabilityChecker.of(history).holds());
    }

    @Test
    void two_increments_cannot_return_the_same_number() {
        addOperation(1, ClientCall.INCR, 1, 0, 50, OperationOutcome.Ok.number(1));
        addOperation(2, ClientCall.INCR, 1, 0, 60, OperationOutcome.Ok.number(1));
        assertViolation();
    }

    @Test
    void counter_may_include_unanswered_increments() {
        for (int i = 0; i < 200; i++) {
            addOperation(
                    i,
                    ClientCall.INCR,
                    1,
                    i,
                    Operation.NEVER,
                    new OperationOutcome.Unknown(
                            RequestFailure.of(RequestFailure.Kind.REPORTED, "closed")));
        }
        addOperation(1, ClientCall.INCR, 1, 300, 310, OperationOutcome.Ok.number(120))
                .get(2, 120, 320, 330)
                .assertLinearizable();
        addOperation(1, ClientCall.INCR, 1, 400, 410, OperationOutcome.Ok.number(203));
        assertViolation();
    }

    @Test
    void list_reads_must_agree_on_order() {
        addOperation(1, ClientCall.RPUSH, 1, 0, 90, OperationOutcome.Ok.number(1));
        addOperation(2, ClientCall.RPUSH, 2, 0, 90, OperationOutcome.Ok.number(2));
        addOperation(3, ClientCall.LRANGE, 0, 100, 110, OperationOutcome.Ok.numbers(1, 2))
                .assertLinearizable();
        addOperation(3, ClientCall.LRANGE, 0, 120, 130, OperationOutcome.Ok.numbers(2, 1));
        assertViolation();
    }

    @Test
    void appended_list_element_cannot_disappear() {
        addOperation(1, ClientCall.RPUSH, 1, 0, 10, OperationOutcome.Ok.number(1));
        addOperation(1, ClientCall.RPUSH, 2, 20, 30, OperationOutcome.Ok.number(2));
        addOperation(1, ClientCall.LRANGE, 0, 40, 50, OperationOutcome.Ok.numbers(1));
        assertEquals(history.get(2), assertViolation().operation());
    }

    @Test
    void removed_set_member_cannot_reappear() {
        addOperation(1, ClientCall.SADD, 7, 0, 10, OperationOutcome.Ok.number(1));
        addOperation(1, ClientCall.SREM, 7, 20, 30, OperationOutcome.Ok.number(1));
        addOperation(2, ClientCall.SMEMBERS, 0, 40, 50, OperationOutcome.Ok.numbers())
                .assertLinearizable();
        addOperation(2, ClientCall.SMEMBERS, 0, 60, 70, OperationOutcome.Ok.numbers(7));
        assertViolation();
    }

    @Test
    void draws_minimal_timeline_around_violation() {
        for (int i = 0; i < 100; i++) set(1, i, i * 10_000, i * 10_000 + 5_000);
        get(2, 98, 985_000, 1_000_000)
                .set(3, 100, 994_000, 999_000)
                .get(4, 97, 1_001_000, 1_003_000);
        assertEquals(
                """
                       0.000960 s  client 1   SET x 96 → OK   ├───┤
                       0.000970 s  client 1   SET x 97 → OK           ├───┤
                       0.000980 s  client 1   SET x 98 → OK                   ├───┤
                       0.000985 s  client 2   GET x → 98                          ├───────────────────┤
                       0.000990 s  client 1   SET x 99 → OK                           ├───────┤
                       0.000994 s  client 3   SET x 100 → OK                              ├───────┤
                       0.001001 s  client 4   GET x → 97                                                  ├───┤      ◀ cannot be linearized
                """
                        .replaceAll(" +\n", "\n"),
                assertViolation().timeline(ScenarioClock.ZERO).replaceAll(" +\n", "\n"));
    }

    @Test
    void reports_unknown_when_budget_is_exhausted() {
        var random = new SplittableRandom(3);
        var generated =
                new HistoryGenerator(random, HistoryGenerator.Kind.REGISTER, 6, 0).run("x", 300);
        var result = LinearizabilityChecker.of(of(generated), 200);
        assertFalse(result.holds());
        assertTrue(result.violations().isEmpty());
        assertEquals(
                "undecided after 200 search steps: key x has 300 operations, 0 of them"
                        + " without a reply",
                result.unknown());
    }

    @ParameterizedTest
    @EnumSource
    void agrees_with_brute_force_search(HistoryGenerator.Kind kind) {
        int violationCount = 0;
        for (int seed = 0; seed < 800; seed++) {
            var random = new SplittableRandom(seed);
            var generated = new HistoryGenerator(random, kind, 1 + seed % 3, seed % 4 * 0.15);
            var valid = generated.run("x", 2 + seed % 6);
            assertTrue(LinearizabilityChecker.of(of(valid)).holds(), () -> valid.toString());
            var corrupted = generated.corrupt(valid);
            boolean expected = BruteForceChecker.isLinearizable(corrupted);
            if (!expected) violationCount++;
            assertEquals(
                    expected,
                    LinearizabilityChecker.of(of(corrupted)).holds(),
                    () -> corrupted.toString());
        }
        assertTrue(violationCount > 80, "only %d of them were broken".formatted(violationCount));
    }

    @Test
    void takes_fewer_than_four_steps_per_operation() {
        var history = new History();
        var kinds = HistoryGenerator.Kind.values();
        for (int k = 0; k < 100; k++) {
            var generated = new HistoryGenerator(new Random(k), kinds[k % kinds.length], 3, 0.01);
            generated.run("key:" + k, 1_000).forEach(history::add);
        }
        var result = LinearizabilityChecker.of(history);
        assertTrue(result.holds(), result::toString);
        assertTrue(result.stepCount() < 4 * result.operations(), result::toString);
    }

    @ParameterizedTest
    @EnumSource
    void accepts_large_valid_concurrent_histories(HistoryGenerator.Kind kind) {
        for (int seed = 0; seed < 20; seed++) {
            var generated = new HistoryGenerator(new Random(seed), kind, 5, 0.02).run("x", 2_000);
            var result = LinearizabilityChecker.of(of(generated));
            assertTrue(result.holds(), result::toString);
        }
    }
}
