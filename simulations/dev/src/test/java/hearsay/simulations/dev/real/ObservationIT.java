package hearsay.simulations.dev.real;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.node.host.FreePorts;
import hearsay.node.remote.Jvm;
import hearsay.node.remote.NodeDirectory;
import hearsay.node.remote.SharedCertificateAuthority;
import hearsay.tiers.Eventually;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// The Akka cluster that JVMs use to discover each other runs only when it is configured.
final class ObservationIT {

    private static final String SEED_NODES_DIRECTIVE = "hearsay-seed-nodes";

    @TempDir Path authorityDir;

    @Test
    void akka_remoting_runs_only_when_seed_nodes_are_set() throws Exception {
        var directives = new ArrayList<>(RealNode.CLUSTER_DIRECTIVES);
        directives.add("--hearsay-authority " + authorityDir);
        try (var node = RealNode.start(directives.toArray(String[]::new));
                var client = node.connect()) {
            int remotingPort = node.port() + 20_000;
            assertThat(FreePorts.isFree(remotingPort)).isTrue();
            var address = "127.0.0.1:" + remotingPort;
            assertThat(client.call("CONFIG", "SET", SEED_NODES_DIRECTIVE, address).text())
                    .isEqualTo("OK");
            Eventually.holds(() -> assertThat(FreePorts.isFree(remotingPort)).isFalse());
            assertDiscoverable(node.port(), address);

            assertThat(client.call("CONFIG", "SET", SEED_NODES_DIRECTIVE, "").text())
                    .isEqualTo("OK");
            Eventually.holds(() -> assertThat(FreePorts.isFree(remotingPort)).isTrue());
            assertThat(client.callForText("PING")).isEqualTo("PONG");
        }
    }

    private void assertDiscoverable(int port, String address) throws Exception {
        var options =
                Jvm.Options.clustered(
                        SharedCertificateAuthority.loadOrCreate(authorityDir), "127.0.0.1", 0);
        var observer = Jvm.start(options.withoutExitOnFatalError());
        try {
            var entries = new AtomicReference<>(List.<NodeDirectory.Entry>of());
            observer.directory().watch(entries::set);
            observer.join(List.of(address));
            Eventually.holds(() ->
                    assertThat(entries.get())
                            .extracting(NodeDirectory.Entry::port)
                            .containsExactly(port));
        } finally {
            observer.stop().toCompletableFuture().get(60, TimeUnit.SECONDS);
        }
    }
}
