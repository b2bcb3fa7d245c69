package hearsay.node.replication;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.node.InProcessNode;
import hearsay.node.RealRedis;
import hearsay.tiers.Eventually;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@DisplayName("Dual-channel replication with a real Valkey")
class RealValkeyDualChannelIT {

    private static final List<String> ARGS =
            List.of(
                    "--dual-channel-replication-enabled", "yes",
                    "--enable-debug-command", "yes",
                    "--repl-diskless-sync-delay", "0",
                    "--save", "");

    @TempDir Path directory;

    private interface Peer {
        String call(String... args);
    }

    @ParameterizedTest
    @CsvSource({"valkey-9.0, disabled", "valkey-9.1, swapdb"})
    void writes_during_the_snapshot_arrive_in_either_direction(String version, String loadMethod)
            throws Exception {
        var ourArgs =
                Stream.concat(
                        ARGS.stream(),
                        Stream.of("--hearsay-version", version, "--loglevel", "warning"));
        try (var real =
                        RealRedis.start(
                                RealRedis.programFor(version), ARGS.toArray(String[]::new));
                var ours = new InProcessNode(directory, ourArgs.toArray(String[]::new))) {
            sync(real::callRaw, real.port(), ours::call, loadMethod);
            ours.call("REPLICAOF", "NO", "ONE");
            real.callRaw("SET", "diverged", "1");
            sync(ours::call, ours.port(), real::callRaw, loadMethod);
        }
    }

    private static void sync(Peer master, int masterPort, Peer replica, String loadMethod) {
        for (int i = 0; i < 200; i++) master.call("SET", "key:" + i, "" + masterPort);
        master.call("CONFIG", "SET", "rdb-key-save-delay", "10000");
        replica.call("CONFIG", "SET", "repl-diskless-load", loadMethod);
        replica.call("REPLICAOF", "127.0.0.1", "" + masterPort);
        Eventually.holds(() -> {
            master.call("INCR", "counter");
            assertThat(master.call("INFO", "replication"))
                    .containsPattern("state=online.*type=replica");
        });
        Eventually.holds(() ->
                assertThat(replica.call("DEBUG", "DIGEST"))
                        .isEqualTo(master.call("DEBUG", "DIGEST")));
        assertThat(replica.call("INFO", "replication"))
                .contains("master_link_status:up")
                .containsPattern("replicas_repl_buffer_peak:[1-9]");
        assertThat(master.call("INFO", "stats"))
                .contains("sync_full:1\r\n", "sync_partial_ok:1\r\n");
    }
}
