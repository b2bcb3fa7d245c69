package hearsay.client.pattern.queue;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.client.SingleNodeExtension;
import hearsay.client.pattern.queue.DelayedJobs.Job;
import hearsay.client.routing.RedisClient;
import java.time.Duration;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

@ExtendWith(SingleNodeExtension.class)
@DisplayName("Delayed jobs")
class DelayedJobsIT {

    private static final Duration LONG_TIMEOUT = Duration.ofSeconds(30);
    private static final Duration SHORT_TIMEOUT = Duration.ofMillis(20);

    private final RedisClient client;

    DelayedJobsIT(RedisClient client) {
        this.client = client;
    }

    @Test
    void delivers_jobs_when_due() {
        var reminders = new DelayedJobs(client, "reminders", LONG_TIMEOUT);
        long startNanos = System.nanoTime();
        reminders.add("next year", "never", Duration.ofDays(365));
        reminders.add("soon", "first", SHORT_TIMEOUT);
        reminders.add("late", "second", SHORT_TIMEOUT.multipliedBy(10));
        assertThat(reminders.take(LONG_TIMEOUT).map(Job::text)).hasValue("first");
        assertThat(reminders.take(LONG_TIMEOUT).map(Job::text)).hasValue("second");
        assertThat(System.nanoTime() - startNanos)
                .isGreaterThan(SHORT_TIMEOUT.multipliedBy(10).toNanos());
        assertThat(reminders.take(SHORT_TIMEOUT)).isEmpty();
    }

    @Test
    void redelivers_job_until_acknowledged() {
        var reminders = new DelayedJobs(client, "reminders", SHORT_TIMEOUT);
        reminders.add("order 17", "pay", Duration.ZERO);
        reminders.add("order 17", "added twice", LONG_TIMEOUT);
        var staleJob = reminders.take(LONG_TIMEOUT).orElseThrow();
        var longTimeoutQueue = new DelayedJobs(client, "reminders", LONG_TIMEOUT);
        var redelivered = longTimeoutQueue.take(LONG_TIMEOUT).orElseThrow();
        assertThat(redelivered.text()).isEqualTo("pay");
        longTimeoutQueue.done(staleJob);
        assertThat(client.call("ZCARD", "reminders").text())
                .as("the second worker still holds the job")
                .isEqualTo("1");
        longTimeoutQueue.done(redelivered);
        assertThat(client.call("DBSIZE").text()).isEqualTo("0");
    }
}
