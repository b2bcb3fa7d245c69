package hearsay.simulations.dev.benchmark;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.simulations.claims.measure.MeasuredNode;
import hearsay.simulations.claims.measure.PingLatencyProbe;
import hearsay.simulations.launcher.program.NodeKind;
import hearsay.tiers.Eventually;
import hearsay.tiers.Soak;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

@Soak
class GreedyClientMeasurementIT {

    @Test
    void measures_wait_for_every_request_without_errors() {
        var table = new GreedyClientMeasurement(1);
        var messages = new ArrayList<String>();
        try (var node = MeasuredNode.start(NodeKind.HEARSAY, List.of())) {
            var waitsMillis = table.of(List.of(node), messages::add).getFirst();
            assertThat(waitsMillis).hasSameSizeAs(table.rows()).allMatch(millis -> millis > 0);
            assertThat(node.infoNumber("stats", "total_commands_processed"))
                    .isGreaterThan(3 * 20_000);
            assertThat(node.infoNumber("stats", "total_error_replies")).isZero();
        }
        assertThat(table.rows()).contains("a transaction of 10,000 SETs");
        assertThat(messages).noneMatch(line -> line.contains("refuses"));
    }

    /// Every measured wait is above 0 anyway, so only a stall of known length shows that the probe
    /// really measures stalls.
    @Test
    void probe_latency_reflects_node_stall() {
        try (var node = MeasuredNode.start(NodeKind.HEARSAY, List.of());
                var probe = new PingLatencyProbe(node.port())) {
            // Retry, because on a busy machine the probe's PING may be sent only partway through
            // the stall.
            Eventually.holds(() -> {
                node.call("DEBUG", "SLEEP", "0.3");
                assertThat(probe.takeLongestMillisAfterNextPong()).isGreaterThan(200);
            });
        }
    }
}
