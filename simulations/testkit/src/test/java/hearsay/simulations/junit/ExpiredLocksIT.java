package hearsay.simulations.junit;

import static hearsay.simulations.junit.LibraryClients.lockConfig;
import static java.util.concurrent.TimeUnit.MILLISECONDS;
import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import hearsay.tiers.Eventually;
import java.time.Duration;
import net.javacrumbs.shedlock.core.LockProvider;
import net.javacrumbs.shedlock.provider.redis.spring.RedisLockProvider;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.redisson.api.RLock;
import org.redisson.api.RedissonClient;
import org.springframework.integration.redis.util.RedisLockRegistry;

/// The first holder takes a lock with a short TTL and keeps working after it expires. The table of
/// libraries in `docs/results/libraries.md` documents the results.
@DisplayName("When a holder keeps working after its lock has expired")
@HearsayRedis
final class ExpiredLocksIT {

    private static final int SHORT_TTL_MILLIS = 200;
    private static final Duration MINUTE = Duration.ofMinutes(1);

    private final LibraryClients clients = new LibraryClients();
    private final Redis redis;

    ExpiredLocksIT(Redis redis) {
        this.redis = redis;
    }

    @AfterEach
    void disconnect() {
        clients.close();
    }

    @Test
    void redisson_rejects_unlock_of_expired_lock() throws InterruptedException {
        assertLockPassesToNextHolder(
                clients.newRedisson(redis).getLock("lock"),
                clients.newRedisson(redis).getLock("lock"));
    }

    @Test
    void redisson_rejects_unlock_of_expired_multi_lock() throws InterruptedException {
        assertLockPassesToNextHolder(
                multiLock(clients.newRedisson(redis)), multiLock(clients.newRedisson(redis)));
    }

    private static RLock multiLock(RedissonClient client) {
        return client.getMultiLock(client.getLock("one"), client.getLock("two"));
    }

    private static void assertLockPassesToNextHolder(RLock expiredHolder, RLock nextHolder)
            throws InterruptedException {
        assertThat(expiredHolder.tryLock(0, SHORT_TTL_MILLIS, MILLISECONDS)).isTrue();
        assertThat(nextHolder.tryLock(30, 60, SECONDS)).isTrue();
        assertThatThrownBy(expiredHolder::unlock).isInstanceOf(IllegalMonitorStateException.class);
        nextHolder.unlock(); // The next holder still has the lock.
    }

    @Test
    void redisson_fencing_token_increases_after_expiry() {
        var expiredHolder = clients.newRedisson(redis).getFencedLock("lock");
        var nextHolder = clients.newRedisson(redis).getFencedLock("lock");
        long token = expiredHolder.tryLockAndGetToken(0, SHORT_TTL_MILLIS, MILLISECONDS);
        assertThat(nextHolder.tryLockAndGetToken(30, 60, SECONDS)).isGreaterThan(token);
    }

    @Test
    void spring_integration_rejects_unlock_of_expired_lock() throws InterruptedException {
        // It tries DELEX of Redis 8.4 first, and then a script.
        redis.acceptDoubt("unknown-command");
        var connections = clients.newSpringConnectionFactory(redis);
        var expiredHolder =
                new RedisLockRegistry(connections, "locks", SHORT_TTL_MILLIS).obtain("lock");
        var nextHolder = new RedisLockRegistry(connections, "locks", 60_000).obtain("lock");
        assertThat(expiredHolder.tryLock()).isTrue();
        assertThat(nextHolder.tryLock(30, SECONDS)).isTrue();
        assertThatThrownBy(expiredHolder::unlock).hasMessageContaining("expiration");
        nextHolder.unlock(); // The next holder still has the lock.
    }

    @Test
    void shedlock_expired_holder_releases_next_holders_lock() {
        var provider = new RedisLockProvider(clients.newSpringConnectionFactory(redis));
        unlockAfterExpiry(provider);
        assertThat(provider.lock(lockConfig("job", MINUTE))).isPresent();
    }

    @Test
    void shedlock_safe_update_protects_next_holders_lock() {
        var provider =
                new RedisLockProvider.Builder(clients.newSpringConnectionFactory(redis))
                        .safeUpdate(true)
                        .build();
        unlockAfterExpiry(provider);
        assertThat(provider.lock(lockConfig("job", MINUTE))).isEmpty();
    }

    /// Lets a lock expire and pass to the next holder, then unlocks it as the expired holder. The
    /// next holder should keep it.
    private static void unlockAfterExpiry(LockProvider provider) {
        var expiredHolder =
                provider.lock(lockConfig("job", Duration.ofMillis(SHORT_TTL_MILLIS))).orElseThrow();
        Eventually.holds(() -> assertThat(provider.lock(lockConfig("job", MINUTE))).isPresent());
        expiredHolder.unlock();
    }
}
