package hearsay.simulations.simulator.judge.history;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

class EvictedWritesTest {

    private final History history = new History();
    private long nanos;

    @Test
    void evicting_an_older_value_does_not_excuse_the_newer_write() {
        write(ClientCall.SET, 1, 2);
        evict(1L);
        assertThat(readBack(new RedisReply.Nil()).lostWrites())
                .extracting(Operation::argument)
                .containsExactly(2L);
    }

    @Test
    void element_that_was_gone_before_the_eviction_is_lost() {
        write(ClientCall.RPUSH, 1, 2, 3);
        evict(1L, 3L);
        assertThat(readBack(new RedisReply.Nil()).lostWrites())
                .extracting(Operation::argument)
                .containsExactly(2L);
    }

    @Test
    void increment_that_was_gone_before_the_eviction_is_lost() {
        increment(1, 2, 2, 3);
        evict(3L);
        increment(1, 2);
        assertThat(readBack(new RedisReply.Number(2)).lostWrites()).hasSize(1);
    }

    @Test
    void lost_eviction_does_not_hide_the_increments_that_followed_it() {
        increment(1, 2, 3, 4);
        evict(4L);
        increment(1, 2, 5);
        assertThat(readBack(new RedisReply.Number(5)).evictedOrLostWrites()).hasSize(2);
    }

    @Test
    void unknown_evictions_cast_doubt_only_on_earlier_writes() {
        write(ClientCall.SET, 1);
        history.evictions().addUnknownKeys(++nanos);
        write(ClientCall.SET, 2);
        var accounting = readBack(new RedisReply.Nil());
        assertThat(accounting.evictedOrLostWrites())
                .extracting(Operation::argument)
                .containsExactly(1L);
        assertThat(accounting.lostWrites()).extracting(Operation::argument).containsExactly(2L);
    }

    @Test
    void unknown_evictions_do_not_explain_an_older_value() {
        write(ClientCall.SET, 1, 2);
        history.evictions().addUnknownKeys(++nanos);
        assertThat(readBack(new RedisReply.Number(1)).lostWrites()).hasSize(1);
    }

    @Test
    void unknown_evictions_do_not_explain_a_gap_after_a_surviving_element() {
        write(ClientCall.RPUSH, 1, 2, 3);
        history.evictions().addUnknownKeys(++nanos);
        assertThat(readBack(new RedisReply.Numbers(new long[] {2})).lostWrites())
                .extracting(Operation::argument)
                .containsExactly(3L);
    }

    private void write(ClientCall call, long... arguments) {
        for (long argument : arguments) add(1, call, argument, RedisReply.DONE);
    }

    private void increment(long... sums) {
        for (long sum : sums) add(1, ClientCall.INCR, 1, new RedisReply.Number(sum));
    }

    private void evict(Long... numbers) {
        history.evictions().addValue("key", ++nanos, List.of(numbers));
    }

    private WriteAccounting readBack(RedisReply reply) {
        add(Operation.READ_BACK, ClientCall.GET, 0, reply);
        return WriteAccounting.of(history);
    }

    private void add(int client, ClientCall call, long argument, RedisReply reply) {
        nanos += 10;
        history.add(
                new Operation(
                        client,
                        "key",
                        call,
                        argument,
                        nanos - 1,
                        nanos,
                        new OperationOutcome.Ok(reply),
                        "7000"));
    }
}
