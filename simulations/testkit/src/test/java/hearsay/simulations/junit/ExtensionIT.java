package hearsay.simulations.junit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.time.Duration;
import java.util.LinkedHashSet;
import java.util.List;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;

@SuppressWarnings({"NullAway", "NullAway.Init"}) // Injected by the extension.
@DisplayName("@HearsayCluster")
final class ExtensionIT {

    @Nested
    @HearsayCluster(masters = 2, replicas = 0)
    @TestMethodOrder(MethodOrderer.OrderAnnotation.class)
    @DisplayName("on a class")
    class ClassLevelAnnotation {

        private static Cluster staticField;
        private static List<String> addresses;
        private Cluster instanceField;

        @BeforeAll
        static void writeInitialKeys(Cluster cluster) {
            assertThat(cluster).isSameAs(staticField);
            addresses = cluster.addresses();
            cluster.nodes().getFirst().call("SET", "{06S}a", "from the begin");
        }

        @Test
        @Order(1)
        void first_test_sees_keys_from_before_all(Cluster cluster) {
            cluster.acceptDoubt("no-application");
            assertThat(cluster).isSameAs(instanceField).isSameAs(staticField);
            assertThat(cluster.master(0).call("GET", "{06S}a").text()).isEqualTo("from the begin");
            cluster.master(0).call("SET", "{06S}b", "of the first test");
        }

        @Test
        @Order(2)
        void next_test_sees_only_keys_from_before_all() {
            instanceField.acceptDoubt("no-application");
            assertThat(instanceField.master(0).call("GET", "{06S}a").text())
                    .isEqualTo("from the begin");
            assertThat(instanceField.master(0).call("DBSIZE").text()).isEqualTo("1");
            instanceField.master(0).call("SET", "{06S}a", "b");
            instanceField.killMaster(0);
        }

        @Test
        @Order(3)
        void recreates_cluster_on_same_ports_after_fault() {
            instanceField.acceptDoubt("no-application");
            assertThat(instanceField).isSameAs(staticField);
            assertThat(instanceField.addresses()).isEqualTo(addresses);
            assertThat(instanceField.master(0).call("GET", "{06S}a").text())
                    .isEqualTo("from the begin");
            assertThat(instanceField.master(0).call("CLUSTER", "INFO").text())
                    .contains("cluster_state:ok");
        }
    }

    @Test
    @HearsayCluster(masters = 1, replicas = 2, redisConf = "maxmemory 7mb")
    void method_annotation_starts_separate_cluster(Cluster cluster) {
        assertThat(cluster.nodes()).hasSize(3);
        assertThat(cluster.replicas(0)).hasSize(2);
        assertThat(cluster.master(0).call("CONFIG", "GET", "maxmemory").pretty())
                .contains("7340032");
    }

    @Test
    void close_releases_threads_and_ports() throws Exception {
        var threadsBefore = new LinkedHashSet<>(Thread.getAllStackTraces().keySet());
        var cluster = Cluster.start(new ClusterOptions(3, 1, 1000, List.of()));
        var ports = cluster.nodes().stream().map(ClusterNode::port).toList();
        cluster.acceptDoubt("no-application");
        cluster.pause(cluster.master(0));
        var clusterThreads = new LinkedHashSet<>(Thread.getAllStackTraces().keySet());
        clusterThreads.removeAll(threadsBefore);
        clusterThreads.removeIf(thread -> thread.getName().startsWith("globalEventExecutor"));
        assertThat(clusterThreads).hasSizeGreaterThan(6);
        cluster.close();
        for (var thread : clusterThreads) {
            thread.join(Duration.ofSeconds(5));
            assertThat(thread.isAlive()).as(thread.getName()).isFalse();
        }
        for (int port : ports) {
            assertThatThrownBy(() -> connect(port)).isInstanceOf(IOException.class);
        }
    }

    @Test
    void invalid_directive_is_named_first() {
        assertThatThrownBy(() -> Redis.start("maxmemry 1"))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageStartingWith("'maxmemry 1' is invalid");
    }

    private static void connect(int port) throws IOException {
        try (var socket = new Socket()) {
            socket.connect(new InetSocketAddress("127.0.0.1", port), 1000);
        }
    }
}
