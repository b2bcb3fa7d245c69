package hearsay.testkit;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;

import hearsay.simulations.junit.Cluster;
import hearsay.simulations.junit.ClusterOptions;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.util.List;
import org.junit.jupiter.api.Test;

/// The jar has no epoll, and the JDK closes a socket only when its selector runs again.
class KilledPortIT {
    @Test
    void port_is_free_as_soon_as_kill_returns() {
        try (var cluster = Cluster.start(new ClusterOptions(1, 0, 60_000, List.of()))) {
            cluster.acceptDoubt("no-application");
            var node = cluster.master(0);
            for (int round = 0; round < 50; round++) {
                node.kill();
                assertDoesNotThrow(() ->
                        new ServerSocket(node.port(), 1, InetAddress.getByName(node.host()))
                                .close());
                node.restart();
            }
        }
    }
}
