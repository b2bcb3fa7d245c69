package hearsay.testkit;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;

import hearsay.simulations.junit.Cluster;
import hearsay.simulations.junit.HearsayCluster;
import hearsay.simulations.junit.Protection;
import hearsay.simulations.junit.Redis;
import java.io.IOException;
import java.net.URISyntaxException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;

/// Tests the kit as users get it: the class path has only its API and JUnit, and the nodes' classes
/// are bundled as data.
@HearsayCluster(masters = 3, replicas = 1)
class KitIT {

    @Test
    void only_the_api_is_on_the_class_path() throws IOException, URISyntaxException {
        var kit =
                Path.of(Cluster.class.getProtectionDomain().getCodeSource().getLocation().toURI());
        var packages = new TreeSet<String>();
        try (var files = Files.walk(kit)) {
            files.filter(file -> file.toString().endsWith(".class"))
                    .map(file -> kit.relativize(file.getParent()).toString())
                    .forEach(packages::add);
        }
        assertThat(packages)
                .containsExactly(
                        "",
                        "hearsay/client/connection",
                        "hearsay/gossip/bus",
                        "hearsay/gossip/model",
                        "hearsay/gossip/routing",
                        "hearsay/node/resp",
                        "hearsay/rules",
                        "hearsay/simulations/junit",
                        "hearsay/simulations/reply",
                        "hearsay/simulations/testkit/hosting");
    }

    @Test
    void nodes_use_tls_without_a_library_from_the_test() throws IOException {
        try (var redis = Redis.start(Protection.TLS);
                var client =
                        redis.tls()
                                .context()
                                .getSocketFactory()
                                .createSocket(redis.host(), redis.port())) {
            client.getOutputStream().write("PING\r\n".getBytes(US_ASCII));
            assertThat(client.getInputStream().readNBytes(7))
                    .asString(US_ASCII)
                    .isEqualTo("+PONG\r\n");
        }
    }

    @Test
    void nodes_that_run_beside_the_class_path_fail_over(Cluster cluster) {
        int slot = Cluster.slot("basket");
        cluster.master(slot).call("SET", "basket", "apples");
        cluster.awaitReplicated(slot);
        var dead = cluster.killMaster(slot);
        var successor = cluster.awaitFailover(slot);
        assertThat(successor).isNotEqualTo(dead);
        assertThat(successor.call("GET", "basket").text()).isEqualTo("apples");
        assertThat(cluster.eventLog())
                .contains(dead.port() + "  --- killed")
                .contains("is sent SET basket apples");
    }
}
