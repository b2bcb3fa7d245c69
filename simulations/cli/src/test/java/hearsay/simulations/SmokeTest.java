package hearsay.simulations;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.node.host.FreePorts;
import hearsay.simulations.evidence.Checkout;
import hearsay.simulations.launcher.program.NodeJvm;
import hearsay.simulations.launcher.program.RespConnection;
import hearsay.tiers.Eventually;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.jar.Attributes;
import java.util.jar.JarOutputStream;
import java.util.jar.Manifest;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/// The README's first example, on real JVMs and free ports. It is the only test of the fast tier
/// that may start processes and open sockets.
class SmokeTest {

    /// A key in slot 3300, which belongs to the first master.
    private static final String KEY = "b";

    @TempDir(cleanup = CleanupMode.ON_SUCCESS)
    private Path directory;

    /// `mvn test` builds no jars, so the nodes start from one that only lists a class path.
    @BeforeAll
    static void installNode(@TempDir Path home) throws IOException {
        var manifest = new Manifest();
        manifest.getMainAttributes().put(Attributes.Name.MANIFEST_VERSION, "1.0");
        manifest.getMainAttributes().put(Attributes.Name.CLASS_PATH, classPathAsUris());
        new JarOutputStream(Files.newOutputStream(home.resolve("node.jar")), manifest).close();
        Files.copy(
                Checkout.ROOT.resolve("node/src/main/launch/jvm.options"),
                home.resolve("jvm.options"));
        System.setProperty(NodeJvm.HOME_PROPERTY, home.toString());
    }

    /// Leaves out the directories of other modules, which a node would search for each class. The
    /// node's own come first, because one of its classes replaces a class of Akka.
    private static String classPathAsUris() {
        Stream<Path> modules =
                Stream.of("node", "gossip", "node/lua")
                        .map(module -> Checkout.ROOT.resolve(module + "/target/classes"));
        Stream<Path> libraries =
                Stream.of(System.getProperty("java.class.path").split(File.pathSeparator))
                        .filter(entry -> entry.endsWith(".jar"))
                        .map(Path::of);
        return Stream.concat(modules, libraries)
                .map(entry -> entry.toUri().toASCIIString())
                .collect(Collectors.joining(" "));
    }

    @AfterAll
    static void forgetNode() {
        System.clearProperty(NodeJvm.HOME_PROPERTY);
    }

    @Test
    void replica_takes_over_with_data_after_master_is_killed() throws IOException {
        int masterPort = FreePorts.reserveRangeWithBuses(6);
        int replicaPort = masterPort + 3;
        String dirOption = "--dir=" + directory;
        CliResult.run(
                        "up",
                        dirOption,
                        "--port=" + masterPort,
                        "--cluster-node-timeout",
                        "3000",
                        "--timeout=300")
                .assertSuccess();
        try {
            try (var node = RespConnection.to("127.0.0.1", masterPort, 60_000)) {
                Eventually.holds(() -> node.call("SET", KEY, "apples"));
                assertThat(node.call("WAIT", "1", "0")).isEqualTo("1");
            }

            assertThat(CliResult.run("kill", dirOption, "master of slot 0").assertSuccess())
                    .contains("Killed " + masterPort);

            Eventually.holds(() -> {
                try (var node = RespConnection.to("127.0.0.1", replicaPort, 60_000)) {
                    assertThat(node.call("GET", KEY)).isEqualTo("apples");
                }
            });
            assertThat(CliResult.run("status", dirOption).output())
                    .containsPattern(replicaPort + " +\\d+ +master +0-5460");
        } finally {
            CliResult.run("down", dirOption).assertSuccess();
        }
    }
}
