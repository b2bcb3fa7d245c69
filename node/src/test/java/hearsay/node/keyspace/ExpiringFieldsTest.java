package hearsay.node.keyspace;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.HashMap;
import java.util.Map;
import java.util.random.RandomGenerator;
import java.util.random.RandomGeneratorFactory;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ExpiringFieldsTest {

    private static final int FIELD_COUNT = 40;

    private final ValueSettings limits = SetValueTest.limits(512, 20, 64);

    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3, 4})
    void field_expiries_match_model(long seed) {
        var random = RandomGeneratorFactory.of("L64X128MixRandom").create(seed);
        var hash = new HashValue();
        Map<String, Long> expected = new HashMap<>();
        for (int now = 1; now < 3000; now++) {
            applyRandomChange(hash, expected, random, now);
            long currentTime = now;
            assertThat(expiryByField(hash.withoutExpired(now)))
                    .isEqualTo(withoutExpired(expected, now));
            assertThat(hash.earliestExpiry()).isEqualTo(earliestExpiry(expected));
            if (random.nextInt(10) > 0) continue;
            hash.removeExpired(now, Integer.MAX_VALUE);
            expected.values()
                    .removeIf(expiresAt -> expiresAt != Entry.NEVER && expiresAt < currentTime);
            assertThat(expiryByField(hash)).isEqualTo(expected);
            assertThat(expiryByField(hash.copy())).isEqualTo(expected);
            assertThat(hash.copy().memory()).isPositive();
        }
    }

    private void applyRandomChange(
            HashValue hash, Map<String, Long> expected, RandomGenerator random, int now) {
        var name = "f" + random.nextInt(FIELD_COUNT);
        var field = name.getBytes(US_ASCII);
        switch (random.nextInt(5)) {
            case 0 -> {
                assertThat(hash.remove(field, 0, field.length))
                        .isEqualTo(expected.remove(name) != null);
            }
            case 1 -> {
                long before = expected.getOrDefault(name, Entry.NEVER);
                assertThat(hash.persist(field, 0, field.length)).isEqualTo(before != Entry.NEVER);
                expected.computeIfPresent(name, (_, _) -> Entry.NEVER);
            }
            case 2, 3 -> {
                if (!expected.containsKey(name)) return;
                long expiresAt = now + random.nextInt(50);
                hash.expireAt(field, 0, field.length, expiresAt, limits);
                expected.put(name, expiresAt);
            }
            default -> {
                hash.set(field, 0, field.length, field, 0, field.length, limits);
                expected.putIfAbsent(name, Entry.NEVER);
            }
        }
    }

    private static Map<String, Long> expiryByField(HashValue hash) {
        Map<String, Long> expiries = new HashMap<>();
        hash.forEach((field, value) -> {
            assertThat(value).isEqualTo(field);
            expiries.put(new String(field, US_ASCII), hash.expireAt(field, 0, field.length));
        });
        assertThat(hash.count()).isEqualTo(expiries.size());
        return expiries;
    }

    private static Map<String, Long> withoutExpired(Map<String, Long> fieldExpiries, long now) {
        Map<String, Long> live = new HashMap<>(fieldExpiries);
        live.values().removeIf(expiresAt -> expiresAt != Entry.NEVER && expiresAt < now);
        return live;
    }

    private static long earliestExpiry(Map<String, Long> fieldExpiries) {
        return fieldExpiries.values().stream()
                .filter(expiresAt -> expiresAt != Entry.NEVER)
                .min(Long::compare)
                .orElse(Long.MAX_VALUE);
    }
}
