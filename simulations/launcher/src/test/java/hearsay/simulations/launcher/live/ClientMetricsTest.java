package hearsay.simulations.launcher.live;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@DisplayName("Client-side metrics of a live cluster")
class ClientMetricsTest {

    private final AtomicLong now = new AtomicLong(toNanos(10_000));
    private final ClientMetrics metrics = new ClientMetrics(now::get);
    private final ClientMetrics.MetricsCursor cursor = metrics.new MetricsCursor();

    private static long toNanos(long millis) {
        return TimeUnit.MILLISECONDS.toNanos(millis);
    }

    private void setTime(long millis) {
        now.set(toNanos(millis));
    }

    @Test
    void outage_lasts_from_first_failure_to_next_success() {
        int shard = metrics.addShard("0-5460");
        metrics.recordSuccess(shard, "7000", toNanos(10_100), toNanos(10_101));
        metrics.recordFailure(shard, toNanos(10_200), toNanos(10_700));
        metrics.recordFailure(shard, toNanos(10_800), toNanos(11_300));
        setTime(11_500);
        assertThat(cursor.nextUpdate()).contains("\"outages\":[[10200,11500]],\"isOut\":true");

        metrics.recordSuccess(shard, "7003", toNanos(12_000), toNanos(12_001));
        setTime(12_600);
        assertThat(cursor.nextUpdate()).contains("\"outages\":[[10200,12001]],\"isOut\":false");
    }

    @Test
    void single_failure_is_not_an_outage() {
        int shard = metrics.addShard("0-5460");
        metrics.recordFailure(shard, toNanos(10_100), toNanos(10_101));
        metrics.recordSuccess(shard, "7000", toNanos(10_200), toNanos(10_201));
        setTime(10_600);
        assertThat(cursor.nextUpdate()).contains("\"done\":[1],\"stuck\":[1],\"outages\":[]");
    }

    @Test
    void buckets_hold_operation_counts_and_max_latency() {
        int shard = metrics.addShard("0-5460");
        metrics.recordSuccess(shard, "7000", toNanos(10_000), toNanos(10_003));
        metrics.recordSuccess(shard, "7000", toNanos(10_100), toNanos(10_101));
        setTime(10_400);
        metrics.recordOperations("7000", 70);
        setTime(10_900);
        metrics.recordOperations("7000", 5);
        setTime(11_000);
        assertThat(cursor.nextUpdate())
                .contains("\"7000\":{\"done\":[70,5],\"longest\":[3.0,null]}");
    }

    @Test
    void new_cursor_receives_full_history() {
        int shard = metrics.addShard("0-5460");
        metrics.recordSuccess(shard, "7000", toNanos(10_100), toNanos(10_101));
        metrics.recordLostWrite(toNanos(10_101), "7000", "number 1");
        setTime(20_000);
        String first = cursor.nextUpdate();
        assertThat(first).contains("\"first\":0", "\"lost\":[[10101,\"7000\",\"number 1\"]]");
        assertThat(cursor.nextUpdate()).contains("\"lost\":[]");
        assertThat(metrics.new MetricsCursor().nextUpdate()).isEqualTo(first);
    }

    @Test
    void excludes_internal_commands_from_operation_count() {
        String commandstats =
                """
                # Commandstats
                cmdstat_set:calls=12,usec=40,usec_per_call=3.33,rejected_calls=0,failed_calls=0
                cmdstat_xgroup|create:calls=1,usec=40,usec_per_call=3.33,rejected_calls=0,failed_calls=0
                cmdstat_cluster|nodes:calls=100,usec=1,usec_per_call=1.00,rejected_calls=0,failed_calls=0
                cmdstat_info:calls=100,usec=1,usec_per_call=1.00,rejected_calls=0,failed_calls=0
                """;
        assertThat(OperationCounter.countOperations(commandstats)).isEqualTo(13);
    }
}
