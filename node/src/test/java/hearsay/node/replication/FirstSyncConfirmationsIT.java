package hearsay.node.replication;

import static hearsay.node.DifferentialServers.awaitCondition;
import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;

import hearsay.node.DifferentialServers;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Compares WAIT and WAITAOF with redis-server around the first sync of a replica.
@Timeout(120)
class FirstSyncConfirmationsIT {

    @TempDir Path directory;

    /// Without an AOF the offset stays 0, so Redis counts a replica that has acknowledged nothing.
    @ParameterizedTest
    @CsvSource({"no, 0, 1", "yes, 1, 0"})
    void only_an_aof_advances_the_offset_before_the_first_replica(
            String appendOnly, String offset, int confirmed) throws Exception {
        servers(appendOnly)
                .runOnBoth(master -> {
                    master.call("A", "SET a 1");
                    assertThat(master.info("master_repl_offset")).isEqualTo(offset);
                    try (var silentReplica =
                            new Socket(InetAddress.getLoopbackAddress(), master.port())) {
                        silentReplica.getOutputStream().write("PSYNC ? -1\r\n".getBytes(US_ASCII));
                        awaitCondition(() -> master.info("slave0").contains("state=online"));
                        assertThat(master.call("A", "WAIT 1 50"))
                                .isEqualTo("(integer) " + confirmed);
                    }
                });
    }

    @Test
    void appendfsync_no_syncs_the_first_base_but_not_the_writes_after_it() throws Exception {
        servers("yes")
                .runOnBothPairs((master, replica) -> {
                    master.call("before", "MSET a 1 b 2");
                    replica.call("A", "CONFIG SET rdb-key-save-delay 500000");
                    replica.call("A", "REPLICAOF 127.0.0.1 " + master.port());
                    awaitCondition(() -> replica.info("master_link_status").equals("up"));
                    master.call("after", "SET c 3");
                    awaitCondition(() -> replica.info("aof_rewrite_in_progress").equals("0"));
                    assertThat(master.call("before", "WAITAOF 0 1 0")).endsWith("2) (integer) 1");
                    assertThat(master.call("after", "WAITAOF 0 1 200")).endsWith("2) (integer) 0");
                });
    }

    private DifferentialServers servers(String appendOnly) {
        return new DifferentialServers(
                directory,
                "--appendonly",
                appendOnly,
                "--appendfsync",
                "no",
                "--repl-diskless-sync",
                "no");
    }
}
