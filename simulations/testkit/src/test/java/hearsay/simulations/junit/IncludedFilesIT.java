package hearsay.simulations.junit;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class IncludedFilesIT {

    @TempDir Path directory;

    @Test
    void sentinels_and_servers_have_the_settings_of_their_files() throws IOException {
        List<String> lines =
                List.of(
                        include(
                                "redis.conf",
                                "port 6379\nrequirepass s3\nsave 900 1\nhz 20\nrepl-diskless-sync-delay 0"),
                        include(
                                "sentinel.conf",
                                "sentinel monitor shop db 6379 3\nsentinel parallel-syncs shop 2"),
                        "save 60 5");

        try (var group = Sentinels.start(new SentinelOptions(1, 3, "mymaster", 1000, lines))) {
            assertThat(group.masterName()).isEqualTo("shop");
            assertThat(group.master().call("CONFIG", "GET", "hz").toString()).contains("20");
            assertThat(group.master().call("CONFIG", "GET", "save").toString())
                    .contains("60 5")
                    .doesNotContain("900");
            assertThat(group.sentinels().get(0).call("SENTINEL", "MASTER", "shop").toString())
                    .contains(pair("down-after-milliseconds", "30000"))
                    .contains(pair("quorum", "3"))
                    .contains(pair("failover-timeout", "180000"))
                    .contains(pair("parallel-syncs", "2"));
        }
    }

    @Test
    void a_cluster_has_the_node_timeout_of_its_file_unless_the_test_sets_one() throws IOException {
        List<String> lines =
                List.of(include("redis.conf", "cluster-enabled yes\ncluster-node-timeout 4321"));

        for (int stated : List.of(1000, 2000))
            try (var cluster = Cluster.start(new ClusterOptions(1, 0, stated, lines))) {
                assertThat(
                                cluster.master(0)
                                        .call("CONFIG", "GET", "cluster-node-timeout")
                                        .toString())
                        .contains(stated == 1000 ? "4321" : "2000");
            }
    }

    private String include(String name, String text) throws IOException {
        return "include \"" + Files.writeString(directory.resolve(name), text) + "\"";
    }

    private static String pair(String field, String value) {
        return "Bulk[\"" + field + "\"], Bulk[\"" + value + "\"]";
    }
}
