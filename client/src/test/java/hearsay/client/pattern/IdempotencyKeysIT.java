package hearsay.client.pattern;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import hearsay.client.SingleNodeExtension;
import hearsay.client.routing.RedisClient;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

@DisplayName("Idempotency keys")
@ExtendWith(SingleNodeExtension.class)
class IdempotencyKeysIT {

    private final RedisClient client;
    private final IdempotencyKeys payments;
    private final AtomicInteger paymentCount = new AtomicInteger();

    IdempotencyKeysIT(RedisClient client) {
        this.client = client;
        payments = new IdempotencyKeys(client, "paid", Duration.ofMinutes(1), Duration.ofDays(1));
    }

    @Test
    void runs_operation_once_and_returns_stored_result() {
        assertThat(payments.once("order-7", this::pay)).hasValue("receipt 1");
        assertThat(payments.once("order-7", this::pay)).hasValue("receipt 1");
        assertThat(payments.once("order-8", this::pay)).hasValue("receipt 2");
    }

    @Test
    void returns_empty_while_operation_is_in_progress() {
        var first =
                payments.once(
                        "order-7",
                        () -> {
                            assertThat(payments.once("order-7", this::pay)).isEmpty();
                            return pay();
                        });
        assertThat(first).hasValue("receipt 1");
    }

    @Test
    void reruns_failed_operation() {
        assertThatThrownBy(() -> payments.once("order-7", this::failPayment))
                .hasMessage("no money");
        assertThat(payments.once("order-7", this::pay)).hasValue("receipt 1");
    }

    @Test
    void stores_result_after_marker_has_expired() {
        payments.once(
                "order-7",
                () -> {
                    var _ = client.call("DEL", "paid:order-7").orThrow(); // Simulates expiry.
                    return pay();
                });
        assertThat(payments.once("order-7", this::pay)).hasValue("receipt 1");
    }

    @Test
    void retries_storing_result_in_background() {
        var world = new ManualClock();
        var minute = Duration.ofMinutes(1);
        var manualClockPayments =
                new IdempotencyKeys(client, world, "paid", minute, Duration.ofDays(1));
        var receipt =
                manualClockPayments.once(
                        "order-7",
                        () -> {
                            var unused = client.call("DEL", "paid:order-7").orThrow();
                            unused = client.call("SADD", "paid:order-7", "no text").orThrow();
                            return pay();
                        });
        assertThat(receipt).hasValue("receipt 1");
        client.call("DEL", "paid:order-7").orThrow();
        world.runBackgroundTasks();
        assertThat(manualClockPayments.once("order-7", this::pay)).hasValue("receipt 1");
    }

    @Test
    void rejects_zero_retention() {
        assertThatThrownBy(() ->
                        new IdempotencyKeys(client, "paid", Duration.ofMinutes(1), Duration.ZERO))
                .hasMessage("retention must be at least 1 ms, but was PT0S");
    }

    private String pay() {
        return "receipt " + paymentCount.incrementAndGet();
    }

    private String failPayment() {
        throw new IllegalStateException("no money");
    }
}
