package hearsay.node.host;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import hearsay.node.config.CommandLine;
import hearsay.node.config.DiskConfigFiles;
import hearsay.node.config.LoadedConfig;
import hearsay.node.config.RedisConf;
import java.io.InputStream;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class HeapSizeTest {

    private static final long GIGABYTE = 1L << 30;

    @ParameterizedTest
    @CsvSource({"1024, 1024", "8k, 8192", "256m, 268435456", "4G, 4294967296", "lots, 0", "'', 0"})
    void parses_sizes_like_the_jvm(String size, long bytes) {
        assertThat(HeapSize.parseBytes(size)).isEqualTo(bytes);
    }

    @Test
    void rewrites_sizes_that_the_jvm_would_refuse() {
        assertThat(HeapSize.options("1.5gb")).startsWith("-Xmx1536m", "-Xms1536m");
    }

    @Test
    void sets_initial_size_only_for_large_heaps() {
        assertThat(HeapSize.options("256m")).containsExactly("-Xmx256m");
        assertThat(HeapSize.options("2g")).startsWith("-Xmx2g", "-Xms2g");
    }

    @Test
    void sets_no_options_for_unset_or_small_maxmemory() {
        assertThat(HeapSize.options(List.of(node("0")), 8 * GIGABYTE)).isEmpty();
        assertThat(HeapSize.options(List.of(node("300mb")), 8 * GIGABYTE)).isEmpty();
    }

    @Test
    void heap_covers_combined_maxmemory_of_all_nodes() {
        assertThat(HeapSize.options(List.of(node("400mb"), node("400mb")), 8 * GIGABYTE))
                .startsWith("-Xmx1048m");
    }

    @Test
    void jvms_share_three_quarters_of_machine_memory() {
        assertThat(HeapSize.ramPercent(1, 8 * GIGABYTE)).isEqualTo(75);
        assertThat(HeapSize.ramPercent(6, 8 * GIGABYTE)).isEqualTo(12.5);
    }

    @Test
    void heap_stays_within_compressed_oops_limit() {
        assertThat(HeapSize.ramPercent(1, 310 * GIGABYTE)).isEqualTo(10);
    }

    @Test
    void caps_heap_at_three_quarters_of_machine_memory() {
        for (var oversized : List.of("2000gb", "18446744073709551615")) {
            assertThat(HeapSize.options(List.of(node(oversized)), 8 * GIGABYTE))
                    .startsWith("-Xmx6144m")
                    .noneMatch(option -> option.startsWith("-Xms"));
        }
    }

    @Test
    void rejects_invalid_or_excessive_size() {
        assertThatThrownBy(() -> HeapSize.validatedOptions("lots"))
                .hasMessageContaining("--heap 512m");
        assertThatThrownBy(() -> HeapSize.validatedOptions("900t"))
                .hasMessageContaining("exceeds this machine's memory");
    }

    private static LoadedConfig node(String maxmemory) {
        return RedisConf.read(
                CommandLine.parse(List.of("--maxmemory", maxmemory)),
                new DiskConfigFiles(Path.of(""), InputStream.nullInputStream()),
                _ -> false);
    }
}
