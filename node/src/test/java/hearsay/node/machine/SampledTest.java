package hearsay.node.machine;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

class SampledTest {

    private final AtomicLong nanos = new AtomicLong();
    private final AtomicLong readCount = new AtomicLong();
    private final Sampled<Long> sampled = new Sampled<>(readCount::incrementAndGet, nanos::get);

    @Test
    void reuses_a_sample_until_it_is_too_old() {
        assertThat(sampled.get()).isEqualTo(1);
        nanos.addAndGet(Sampled.MAX_AGE_NANOS - 1);
        assertThat(sampled.get()).isEqualTo(1);
        nanos.incrementAndGet();
        assertThat(sampled.get()).isEqualTo(2);
    }

    @Test
    void does_not_reuse_the_sample_of_another_thread() throws InterruptedException {
        Thread.ofPlatform().start(sampled::get).join();
        assertThat(sampled.get()).isEqualTo(2);
    }
}
