package hearsay.simulations.measure;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.simulations.program.NodeKind;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("cluster")
class GreedyClientTableTest {

    @Test
    void a_node_takes_each_request_and_another_client_has_waited_for_each() {
        var table = new GreedyClientTable(1);
        var said = new ArrayList<String>();
        try (var node = MeasuredNode.start(NodeKind.HEARSAY, List.of())) {
            var waits = table.of(List.of(node), said::add).getFirst();
            assertThat(waits).hasSameSizeAs(table.rows()).allMatch(millis -> millis > 0);
            assertThat(node.info("stats", "total_error_replies")).isZero();
        }
        assertThat(table.rows()).contains("a transaction of 10,000 SETs");
        assertThat(said).noneMatch(line -> line.contains("refuses"));
    }
}
