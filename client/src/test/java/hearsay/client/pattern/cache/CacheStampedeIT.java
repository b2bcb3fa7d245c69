package hearsay.client.pattern.cache;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import hearsay.client.FakeServer;
import hearsay.client.SingleNodeExtension;
import hearsay.client.connection.ConnectionSettings;
import hearsay.client.pattern.ManualClock;
import hearsay.client.pattern.TimeAndChance;
import hearsay.client.routing.ClusterClient;
import hearsay.client.routing.RedisClient;
import hearsay.client.routing.RetryPolicy;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

@ExtendWith(SingleNodeExtension.class)
@DisplayName("A value that many readers request at once")
class CacheStampedeIT {

    private static final Duration MINUTE = Duration.ofMinutes(1);

    private final ManualClock clock = new ManualClock();
    private final AtomicInteger loadCount = new AtomicInteger();
    private final RedisClient client;

    CacheStampedeIT(RedisClient client) {
        this.client = client;
    }

    @Test
    void one_loader_loads_once_for_concurrent_readers() throws InterruptedException {
        var pages =
                new OneLoader(
                        client,
                        "page",
                        MINUTE,
                        MINUTE,
                        id -> {
                            TimeAndChance.real().sleep(Duration.ofMillis(50));
                            return id + " " + loadCount.incrementAndGet();
                        });
        var matchingReads = new AtomicInteger();
        var readers = new ArrayList<Thread>();
        for (int i = 0; i < 50; i++)
            readers.add(
                    Thread.startVirtualThread(() -> {
                        if (pages.get("home").equals("home 1")) matchingReads.incrementAndGet();
                    }));
        for (var reader : readers) reader.join();
        assertThat(matchingReads).hasValue(50);
    }

    @Test
    void early_expiry_reloads_once_before_expiry() {
        var pages =
                new EarlyExpiry(
                        client,
                        clock,
                        "page",
                        MINUTE,
                        id -> {
                            clock.advance(Duration.ofSeconds(2));
                            return id + " " + loadCount.incrementAndGet();
                        });
        for (int i = 0; i < 50; i++) assertThat(pages.get("home")).isEqualTo("home 1");
        client.call("PEXPIRE", "page:home", "3000");
        for (int i = 0; i < 50; i++) pages.get("home");
        assertThat(pages.get("home")).isEqualTo("home 2");
    }

    @Test
    void background_refresh_loads_once_across_processes() {
        for (int process = 0; process < 3; process++) {
            var rates =
                    new BackgroundRefresh(
                            client,
                            clock,
                            "rate",
                            MINUTE,
                            List.of("EUR"),
                            id -> id + " " + loadCount.incrementAndGet());
            clock.runBackgroundTasks();
            assertThat(rates.get("EUR")).isEqualTo("EUR 1");
        }
        client.call("DEL", "{rate:EUR}:mark");
        clock.runBackgroundTasks();
        assertThat(loadCount).hasValue(2);
    }

    @Test
    void key_copies_reject_older_versions() {
        var banner = new KeyCopies(client, clock, "banner", 4, MINUTE);
        assertThat(banner.get()).isEmpty();
        banner.set("Sale!");
        for (int i = 0; i < 20; i++) assertThat(banner.get()).hasValue("Sale!");
        var futureVersion =
                "" + (Long.parseLong(client.call("GET", "banner").text()) + 3_600_000_000L);
        client.call(
                "HSET", "banner:2", "number", futureVersion, "value", "written at the same time");
        banner.set("Over.");
        assertThat(client.call("HGET", "banner:1", "value").text()).isEqualTo("Over.");
        assertThat(client.call("HGET", "banner:2", "value").text())
                .isEqualTo("written at the same time");
        assertThatThrownBy(() -> new KeyCopies(client, "{a}banner", 4, MINUTE))
                .hasMessage(
                        "the key must not have a hash tag, which would put all copies on one node: {a}banner");
    }

    @Test
    void replica_reads_use_master_after_write() {
        try (var master = new FakeServer(_ -> FakeServer.resp("+master"));
                var replica = new FakeServer(_ -> FakeServer.resp("+replica"))) {
            var slots =
                    FakeServer.slotsReply(
                            FakeServer.slotRange(0, 16383, master.endpoint(), replica.endpoint()));
            master.setScript(request ->
                    request.getFirst().equals("CLUSTER") ? slots : FakeServer.resp("+master"));
            try (var cluster =
                    ClusterClient.open(
                                    List.of(master.endpoint()),
                                    ConnectionSettings.DEFAULT,
                                    RetryPolicy.DEFAULT,
                                    new SplittableRandom(1))
                            .toCompletableFuture()
                            .join()) {
                var pages = new ReplicaReads(cluster, clock, MINUTE);
                assertThat(readRepeatedly(pages)).contains("master", "replica");
                pages.set("page", "new");
                assertThat(readRepeatedly(pages)).containsOnly("master");
                clock.advance(MINUTE);
                assertThat(readRepeatedly(pages)).contains("master", "replica");
            }
        }
    }

    private static List<String> readRepeatedly(ReplicaReads pages) {
        var values = new ArrayList<String>();
        for (int i = 0; i < 20; i++) values.add(pages.get("page").orElseThrow());
        return values;
    }
}
