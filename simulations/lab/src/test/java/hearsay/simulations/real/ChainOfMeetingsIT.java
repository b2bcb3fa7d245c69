package hearsay.simulations.real;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.simulations.helpers.Eventually;
import org.junit.jupiter.api.Test;

final class ChainOfMeetingsIT {

    private static final int NODES = 10;

    @Test
    void ten_nodes_of_which_each_is_told_to_meet_the_next_all_know_each_other() throws Exception {
        try (var cluster = OneJvmCluster.unformed(1, NODES)) {
            for (int i = 1; i < NODES; i++) {
                assertThat(cluster.text(i - 1, "CLUSTER MEET 127.0.0.1 " + cluster.port(i)))
                        .isEqualTo("OK");
            }
            Eventually.holds(() -> {
                for (int i = 0; i < NODES; i++) {
                    assertThat(cluster.text(i, "CLUSTER NODES").lines())
                            .hasSize(NODES)
                            .allMatch(line -> line.contains(" connected"))
                            .noneMatch(line -> line.contains("handshake"));
                }
            });
        }
    }
}
