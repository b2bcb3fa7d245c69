package hearsay.node.version;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.node.TestNetwork;
import hearsay.node.TestNode;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

@DisplayName("INFO has the fields of the emulated version")
class VersionedInfoTest {

    /// Fields that a node would have to fake, or measure on every write.
    private static final Set<String> OMITTED_FIELDS =
            Set.of("db0_distrib_strings_sizes", "expired_keys_with_volatile_items_stale_perc");

    @ParameterizedTest
    @EnumSource(ServerVersion.class)
    void added_and_removed_fields_match_real_server(ServerVersion version) throws IOException {
        var names = infoFieldNames(version);
        for (var line : loadRows()) {
            var cells = line.split("\t", -1);
            boolean inRealServer =
                    cells[1 + ServerVersion.lines().indexOf(version.line())].equals("+");
            boolean isExpected = inRealServer && !OMITTED_FIELDS.contains(cells[0]);
            assertThat(names.contains(cells[0])).as(cells[0]).isEqualTo(isExpected);
        }
    }

    @Test
    void manual_lists_omitted_fields() throws IOException {
        assertThat(Files.readString(Path.of("../docs/reference/compatibility.md")))
                .contains("`Keysizes`", "`expired_keys_with_volatile_items_stale_perc`");
    }

    /// Returns the INFO field names of a master and its replica.
    private static Set<String> infoFieldNames(ServerVersion version) {
        var network = new TestNetwork(version.id());
        var master = network.host(7000);
        var replica = network.host(7001);
        replica.call("REPLICAOF 127.0.0.1 7000");
        network.advance(7_000);
        var names = new TreeSet<String>();
        for (var host : List.of(master, replica)) {
            host.server()
                    .info()
                    .render(List.of())
                    .lines()
                    .map(line -> line.split(":", 2)[0])
                    .forEach(names::add);
        }
        return names;
    }

    private static List<String> loadRows() throws IOException {
        try (var resource =
                Objects.requireNonNull(
                        VersionedInfoTest.class.getResourceAsStream("newer-info.tsv"))) {
            return new String(resource.readAllBytes(), StandardCharsets.UTF_8)
                    .lines()
                    .filter(line -> !line.startsWith("#"))
                    .toList();
        }
    }

    @Test
    void redis_8_replica_reports_sync_attempts_and_disconnect_time() {
        var network = new TestNetwork("redis-8.4");
        var master = network.host(7000);
        var replica = network.host(7001);
        replica.call("REPLICAOF 127.0.0.1 7000");
        network.advance(10_000);
        assertThat(replica.info("master_current_sync_attempts")).isEqualTo("1");
        assertThat(replica.info("total_disconnect_time_sec")).isEqualTo("0");
        assertThat(Long.parseLong(replica.info("master_link_up_since_seconds"))).isBetween(1L, 10L);
        network.partition(master, replica);
        network.closeStreams(master, replica);
        network.advance(5_000);
        assertThat(replica.info("master_link_status")).isEqualTo("down");
        long attempts = Long.parseLong(replica.info("master_current_sync_attempts"));
        assertThat(attempts).isPositive();
        assertThat(replica.info("master_total_sync_attempts")).isEqualTo("" + (attempts + 1));
        assertThat(replica.info("total_disconnect_time_sec")).isIn("4", "5");
    }

    @Test
    void redis_8_reports_used_memory_peak_time() {
        var node = new TestNode("--hearsay-version", "redis-8.4");
        var client = node.connect();
        node.advance(5_000);
        client.request("SET", "k", "v".repeat(1_000_000));
        node.advance(1_000);
        long peakSecond = node.nowMillis() / 1000;
        client.request("DEL", "k");
        node.advance(60_000);
        client.take();
        client.request("INFO", "memory");
        var peakTimes =
                new String(client.take(), StandardCharsets.UTF_8)
                        .lines()
                        .filter(line -> line.startsWith("used_memory_peak_time:"))
                        .map(line -> Long.valueOf(line.substring(line.indexOf(':') + 1)))
                        .toList();
        assertThat(peakTimes).singleElement().isIn(peakSecond, peakSecond - 1);
    }
}
