package hearsay.simulations.testkit.embedded;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import hearsay.simulations.testkit.group.HostedCluster;
import hearsay.simulations.testkit.hosting.Hosting.Common;
import hearsay.simulations.testkit.hosting.TimedOut;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

final class GroupEventLogIT {

    @Test
    void timeout_includes_node_state_and_event_log() {
        var anyPorts = new Common(List.of(), 0, 0, List.of(), null);
        try (var group = new EmbeddedHosting().startCluster(1, 0, 1000, anyPorts)) {
            var cluster = (HostedCluster) group;
            int port = cluster.ports()[0];
            cluster.call(port, "SET", "a", "1");
            var timeout =
                    catchThrowableOfType(
                            TimedOut.class,
                            () ->
                                    cluster.backend()
                                            .await(
                                                    () -> false,
                                                    Duration.ofMillis(1),
                                                    "hell freezes over",
                                                    cluster::describeState));
            assertThat(timeout).hasMessage("timed out after 1 ms, waiting until hell freezes over");
            assertThat(timeout.state()).contains(port + "  ok, master of [0-16383]");
            assertThat(timeout.eventLog()).contains(Integer.toString(port)).contains("SET a 1");
        }
    }
}
