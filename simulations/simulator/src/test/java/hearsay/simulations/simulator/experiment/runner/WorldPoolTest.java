package hearsay.simulations.simulator.experiment.runner;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.LongConsumer;
import org.junit.jupiter.api.Test;

class WorldPoolTest {

    @Test
    void every_seed_runs_exactly_once() throws InterruptedException {
        var seeds = new ConcurrentLinkedQueue<Long>();

        try (var pool = new WorldPool(3)) {
            pool.forEachSeed(5, 4, seeds::add);
        }

        assertThat(seeds).containsExactlyInAnyOrder(5L, 6L, 7L, 8L);
    }

    @Test
    void error_cancels_remaining_seeds_and_propagates() {
        var started = new AtomicInteger();
        var failure = new OutOfMemoryError("seed 2");
        LongConsumer task =
                seed -> {
                    started.incrementAndGet();
                    if (seed == 2) throw failure;
                };

        try (var pool = new WorldPool(1)) {
            assertThatThrownBy(() -> pool.forEachSeed(1, 100, task)).isSameAs(failure);
        }

        assertThat(started).hasValue(2);
    }
}
