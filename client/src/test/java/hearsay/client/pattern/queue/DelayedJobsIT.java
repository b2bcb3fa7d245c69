package hearsay.client.pattern.queue;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.client.OneNode;
import hearsay.client.pattern.queue.DelayedJobs.Job;
import hearsay.client.routing.RedisClient;
import java.time.Duration;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

@ExtendWith(OneNode.class)
@DisplayName("Delayed jobs")
class DelayedJobsIT {

    private static final Duration LONG = Duration.ofSeconds(30);
    private static final Duration SHORT = Duration.ofMillis(20);

    private final RedisClient client;

    DelayedJobsIT(RedisClient client) {
        this.client = client;
    }

    @Test
    void are_handed_out_when_their_time_has_come() {
        var reminders = new DelayedJobs(client, "reminders", LONG);
        long begun = System.nanoTime();
        reminders.add("late", "second", SHORT.multipliedBy(10));
        reminders.add("soon", "first", SHORT);
        reminders.add("next year", "never", Duration.ofDays(365));
        assertThat(reminders.take(LONG).map(Job::text)).hasValue("first");
        assertThat(reminders.take(LONG).map(Job::text)).hasValue("second");
        assertThat(System.nanoTime() - begun).isGreaterThan(SHORT.multipliedBy(10).toNanos());
        assertThat(reminders.take(SHORT)).isEmpty();
    }

    @Test
    void come_again_until_they_are_done() {
        var reminders = new DelayedJobs(client, "reminders", SHORT);
        reminders.add("order 17", "pay", Duration.ZERO);
        reminders.add("order 17", "added twice", LONG);
        var late = reminders.take(LONG).orElseThrow();
        var patient = new DelayedJobs(client, "reminders", LONG);
        var again = patient.take(LONG).orElseThrow();
        assertThat(again.text()).isEqualTo("pay");
        patient.done(late);
        assertThat(client.call("ZCARD", "reminders").text()).as("the second has it").isEqualTo("1");
        patient.done(again);
        assertThat(client.call("DBSIZE").text()).isEqualTo("0");
    }
}
