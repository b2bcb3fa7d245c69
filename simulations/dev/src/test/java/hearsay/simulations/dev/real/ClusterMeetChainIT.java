package hearsay.simulations.dev.real;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.tiers.Eventually;
import org.junit.jupiter.api.Test;

final class ClusterMeetChainIT {

    private static final int NODE_COUNT = 10;

    @Test
    void chain_of_meets_connects_all_ten_nodes() throws Exception {
        try (var cluster = OneJvmCluster.startUnformed(1, NODE_COUNT)) {
            for (int i = 1; i < NODE_COUNT; i++) {
                assertThat(cluster.call(i - 1, "CLUSTER MEET 127.0.0.1 " + cluster.port(i)))
                        .isEqualTo("OK");
            }
            Eventually.holds(() -> {
                for (int i = 0; i < NODE_COUNT; i++) {
                    assertThat(cluster.call(i, "CLUSTER NODES").lines())
                            .hasSize(NODE_COUNT)
                            .allMatch(line -> line.contains(" connected"))
                            .noneMatch(line -> line.contains("handshake"));
                }
            });
        }
    }
}
