package hearsay.simulations;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.node.host.FreePorts;
import hearsay.simulations.launcher.program.RespConnection;
import hearsay.tiers.Eventually;
import hearsay.tiers.StoredData;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Starts the clusters, Sentinel groups and managed groups that releases have saved. The saved
/// files are unchanged, except that their ports are remapped to free ones.
class StoredClustersIT {

    private static final Pattern NUMBER = Pattern.compile("\\b\\d+\\b");

    private final Map<String, String> newPorts = new HashMap<>();

    private String password = "";

    @TempDir private Path directory;

    @AfterEach
    void stopCluster() {
        CliResult.run("down", "--purge", "--dir=" + directory).assertSuccess();
    }

    @Test
    void restores_saved_cluster_with_data_and_roles() throws IOException {
        int firstPort = FreePorts.reserveRangeWithBuses(6);
        remapPorts(7000, firstPort, 6);
        remapPorts(17_000, firstPort + 10_000, 6);

        assertThat(restoreAndStart("clusters/6dde047e"))
                .containsPattern((firstPort + 3) + " +\\d+ +master +0-5460 +edbb309c")
                .containsPattern(firstPort + " +\\d+ +replica of " + (firstPort + 3));

        Eventually.holds(() -> {
            assertThat(call(firstPort + 2, "GET", "greeting")).isEqualTo("hello");
            assertThat(call(firstPort + 2, "LINDEX", "queue", "2")).isEqualTo("c");
            assertThat(call(firstPort + 1, "HGET", "user", "name")).isEqualTo("Ada");
            long keyCount = 0;
            for (int master = firstPort + 1; master <= firstPort + 3; master++)
                keyCount += Long.parseLong(call(master, "DBSIZE"));
            assertThat(keyCount).isEqualTo(6);
        });
    }

    @Test
    void restores_saved_sentinel_group_with_data_and_ids() throws IOException {
        int master = FreePorts.reserveRange(2);
        int sentinel = FreePorts.reserveRange(3);
        remapPorts(7100, master, 2);
        remapPorts(26_479, sentinel, 3);

        assertThat(restoreAndStart("sentinels/6dde047e")).contains("sentinel of " + master);

        assertThat(call(master, "GET", "greeting")).isEqualTo("hello");
        assertThat(call(sentinel, "SENTINEL", "MYID"))
                .isEqualTo("52073bdb9306a11c76fd64b2764c3c1b1da51129");
    }

    @Test
    void restores_saved_managed_group_with_its_promoted_master() throws IOException {
        int primary = FreePorts.reserveRange(4);
        remapPorts(28_700, primary, 4);

        assertThat(restoreAndStart("managed/f9cae336"))
                .contains("127.0.0.1:%s, leads to %s".formatted(primary, primary + 3))
                .contains("replica of " + (primary + 3));

        assertThat(call(primary, "GET", "greeting")).isEqualTo("hello");
    }

    /// In each folder, 7001 has taken over from 7000. Release d67e4fc stored no keys, and had its
    /// bus at port + 20000.
    @ParameterizedTest
    @CsvSource({"d67e4fc, 1221f28d, false", "e13f11ed, 949580d0, true", "d8e96002, 3c194f6b, true"})
    void restores_shard_of_another_release(String release, String masterId, boolean hasKeys)
            throws IOException {
        int replica = FreePorts.reserveRangeWithBuses(2);
        int master = replica + 1;
        for (int offset : List.of(0, 10_000, 20_000))
            remapPorts(7000 + offset, replica + offset, 2);

        assertThat(restoreAndStart("clusters/" + release))
                .containsPattern(master + " +\\d+ +master +0-16383 +" + masterId)
                .containsPattern(replica + " +\\d+ +replica of " + master);
        if (hasKeys) assertHasSavedKeys(master, 6);
    }

    @ParameterizedTest
    @CsvSource({"e13f11ed", "d8e96002"})
    void loads_rdb_file_of_another_release(String release) throws IOException {
        int port = FreePorts.reserveRangeWithBuses(1);
        CliResult.run(
                        "up",
                        "--dir=" + directory,
                        "--cluster=no",
                        "--replicas=0",
                        "--port=" + port,
                        "--timeout=120",
                        "--enable-debug-command",
                        "yes")
                .assertSuccess();
        Files.copy(
                StoredData.path("clusters/" + release + "/7000/dump.rdb"),
                directory.resolve(port + "/dump.rdb"));

        assertThat(call(port, "DEBUG", "RELOAD", "NOSAVE")).isEqualTo("OK");
        assertHasSavedKeys(port, 6);
    }

    private void assertHasSavedKeys(int port, int keyCount) {
        Eventually.holds(() -> {
            assertThat(call(port, "DBSIZE")).isEqualTo("" + keyCount);
            assertThat(call(port, "GET", "greeting")).isEqualTo("hello");
            assertThat(call(port, "GET", "visits")).isEqualTo("1");
            assertThat(call(port, "LINDEX", "queue", "2")).isEqualTo("c");
            assertThat(call(port, "HGET", "user", "name")).isEqualTo("Ada");
            assertThat(call(port, "ZSCORE", "ranking", "Ada")).isEqualTo("1.5");
            assertThat(call(port, "SISMEMBER", "tags", "red")).isEqualTo("1");
        });
    }

    @ParameterizedTest
    @CsvSource({
        "d67e4fc, d0e4988ca44fbafe3174414e435e4e8b81fae387",
        "d8e96002, 9b8f9cb7bbff739762b93b1821f8bff5ddc31561"
    })
    void restores_sentinel_of_another_release(String release, String id) throws IOException {
        int master = FreePorts.reserveRange(2);
        int sentinel = FreePorts.reserveRange(1);
        remapPorts(7100, master, 2);
        remapPorts(26_479, sentinel, 1);

        assertThat(restoreAndStart("sentinels/" + release)).contains("sentinel of " + master);
        assertThat(call(sentinel, "SENTINEL", "MYID")).isEqualTo(id);
        // Only sentinel.conf records the replica, which starts as a master.
        Eventually.holds(() ->
                assertThat(call(master + 1, "INFO", "replication"))
                        .contains("master_port:" + master));
    }

    /// 7001 has taken over from 7000. The nodes of the first folder have an AOF. Those of the
    /// second have only an RDB file, and share a JVM on the Akka bus.
    @ParameterizedTest
    @CsvSource({"428715858, 5cad2a15, false", "428715858-akka, be2d125e, true"})
    void restores_shard_with_all_its_data_on_either_bus(
            String name, String masterId, boolean isAkka) throws IOException {
        int replica = FreePorts.reserveRangeWithBuses(2);
        int master = replica + 1;
        remapPorts(7000, replica, 2);
        remapPorts(17_000, replica + 10_000, 2);
        remapPorts(27_000, replica + 20_000, 2);

        assertThat(restoreAndStart("clusters/" + name))
                .containsPattern(master + " +\\d+ +master +0-16383 +" + masterId)
                .containsPattern(replica + " +\\d+ +replica of " + master);

        assertHasKeysExpiryStreamAndFunction(master);
        assertThat(JsonResult.run("status", "--dir=" + directory).json().has("akka"))
                .isEqualTo(isAkka);
    }

    @Test
    void restores_sentinel_group_with_its_password_and_its_promoted_master() throws IOException {
        int replica = FreePorts.reserveRange(2);
        int sentinel = FreePorts.reserveRange(1);
        remapPorts(7100, replica, 2);
        remapPorts(26_479, sentinel, 1);

        assertThat(restoreAndStart("sentinels/428715858")).contains("sentinel of " + (replica + 1));

        assertThat(call(sentinel, "SENTINEL", "MYID"))
                .isEqualTo("540b86c9596552dfc1f2385d50e89c405e93b447");
        password = "secret";
        assertHasKeysExpiryStreamAndFunction(replica + 1);
    }

    @Test
    void restores_managed_group_with_its_rewritten_aof() throws IOException {
        int primary = FreePorts.reserveRange(4);
        remapPorts(28_700, primary, 4);

        assertThat(restoreAndStart("managed/428715858"))
                .contains("127.0.0.1:%s, leads to %s".formatted(primary, primary + 3));

        assertHasKeysExpiryStreamAndFunction(primary);
    }

    private void assertHasKeysExpiryStreamAndFunction(int port) throws IOException {
        assertHasSavedKeys(port, 8);
        assertThat(call(port, "EXPIRETIME", "session")).isEqualTo("4102444800");
        assertThat(call(port, "XLEN", "events")).isEqualTo("1");
        assertThat(call(port, "XACK", "events", "workers", "1-1"))
                .as("pending entries")
                .isEqualTo("1");
        assertThat(call(port, "FCALL", "answer", "0")).isEqualTo("42");
    }

    private void remapPorts(int from, int to, int count) {
        for (int i = 0; i < count; i++) newPorts.put("" + (from + i), "" + (to + i));
    }

    private String restoreAndStart(String name) throws IOException {
        Path saved = StoredData.path(name);
        try (var files = Files.walk(saved)) {
            for (Path file : files.filter(Files::isRegularFile).toList()) {
                Path copy = directory.resolve(withNewPorts(saved.relativize(file).toString()));
                Files.createDirectories(copy.getParent());
                if (file.toString().matches(".*\\.(conf|state|result|replicas|journal)"))
                    Files.writeString(copy, withNewPorts(Files.readString(file)));
                else Files.copy(file, copy);
            }
        }
        return CliResult.run("up", "--dir=" + directory, "--timeout=120").assertSuccess();
    }

    private String withNewPorts(String text) {
        return NUMBER.matcher(text)
                .replaceAll(number -> newPorts.getOrDefault(number.group(), number.group()));
    }

    private String call(int port, String... args) throws IOException {
        try (var node = RespConnection.to("127.0.0.1", port, 60_000)) {
            if (!password.isEmpty()) node.call("AUTH", password);
            return String.valueOf(node.call(args));
        }
    }
}
