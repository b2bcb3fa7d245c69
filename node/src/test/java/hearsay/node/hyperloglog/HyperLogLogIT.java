package hearsay.node.hyperloglog;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import hearsay.tiers.ComputeOnly;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.random.RandomGeneratorFactory;
import org.junit.jupiter.api.Test;

@ComputeOnly
class HyperLogLogIT {

    private static final long ALWAYS_SPARSE = 1 << 20;

    @Test
    void sparse_and_dense_counts_agree_within_error_bound() throws Exception {
        var sparse = new HyperLogLog();
        var dense = new HyperLogLog();
        dense.toDense();
        int checkpoint = 1;
        for (int i = 1; i <= 100_000; i++) {
            assertThat(add(sparse, "element " + i)).isEqualTo(add(dense, "element " + i));
            if (i != checkpoint) continue;
            long count = dense.count();
            assertThat(sparse.count()).isEqualTo(count);
            assertThat(Math.abs(count - i)).isLessThanOrEqualTo(1 + i * 25 / 1000);
            checkpoint *= 10;
        }
        assertThat(add(dense, "element 77")).isFalse();
        sparse.toDense();
        dense.count();
        sparse.count();
        assertThat(sparse.bytes()).isEqualTo(dense.bytes());
    }

    @Test
    void caches_count_until_modified() throws Exception {
        var hll = new HyperLogLog();
        assertThat(hll.hasCachedCount()).isTrue();
        assertThat(hll.cachedCount()).isZero();
        add(hll, "a");
        assertThat(hll.hasCachedCount()).isFalse();
        assertThat(hll.count()).isEqualTo(1);
        assertThat(hll.hasCachedCount()).isTrue();
        assertThat(hll.cachedCount()).isEqualTo(1);
        add(hll, "a");
        assertThat(hll.hasCachedCount()).isTrue();
    }

    @Test
    void random_sparse_bytes_are_counted_or_rejected() {
        var random = RandomGeneratorFactory.of("L64X128MixRandom").create(1);
        int rejectedCount = 0;
        for (int i = 0; i < 20_000; i++) {
            var bytes = Arrays.copyOf("HYLL\u0001".getBytes(StandardCharsets.UTF_8), 200);
            int length = 16 + random.nextInt(30);
            for (int j = 16; j < length; j++) bytes[j] = (byte) random.nextInt();
            assertThat(HyperLogLog.isValid(bytes, length)).isTrue();
            var hll = new HyperLogLog(bytes, length);
            try {
                for (int j = 0; j < 20; j++)
                    hll.raise(random.nextInt(16384), 1 + random.nextInt(50), 40);
                hll.mergeInto(new byte[HyperLogLog.REGISTER_COUNT]);
                hll.count();
            } catch (HyperLogLog.CorruptHllException _) {
                rejectedCount++;
            }
        }
        assertThat(rejectedCount).isBetween(1, 20_000);
    }

    @Test
    void sparse_runs_must_cover_exactly_all_registers() {
        assertThatThrownBy(() -> sparseWithOpcodes(0x7f, 0xfe).count())
                .isInstanceOf(HyperLogLog.CorruptHllException.class);
        assertThatThrownBy(() -> sparseWithOpcodes(0x7f, 0xff, 0).toDense())
                .isInstanceOf(HyperLogLog.CorruptHllException.class);
        assertThatThrownBy(() -> sparseWithOpcodes().raise(1, 1, 100))
                .isInstanceOf(HyperLogLog.CorruptHllException.class);
    }

    @Test
    void rejects_invalid_header() {
        var bytes = new HyperLogLog().bytes();
        assertThat(HyperLogLog.isValid(bytes, 18)).isTrue();
        assertThat(HyperLogLog.isValid(bytes, 15)).isFalse();
        for (int i = 0; i < 4; i++) {
            var corrupted = bytes.clone();
            corrupted[i] ^= 1;
            assertThat(HyperLogLog.isValid(corrupted, 18)).isFalse();
        }
        bytes[4] = 0;
        assertThat(HyperLogLog.isValid(bytes, 18)).as("dense encoding, but too short").isFalse();
        bytes[4] = 2;
        assertThat(HyperLogLog.isValid(bytes, 18)).as("unknown encoding").isFalse();
    }

    private static HyperLogLog sparseWithOpcodes(int... opcodes) {
        var bytes =
                Arrays.copyOf("HYLL\u0001".getBytes(StandardCharsets.UTF_8), 16 + opcodes.length);
        for (int i = 0; i < opcodes.length; i++) bytes[16 + i] = (byte) opcodes[i];
        return new HyperLogLog(bytes, bytes.length);
    }

    private static boolean add(HyperLogLog hll, String element)
            throws HyperLogLog.CorruptHllException {
        var bytes = element.getBytes(StandardCharsets.UTF_8);
        return hll.add(bytes, 0, bytes.length, ALWAYS_SPARSE);
    }
}
