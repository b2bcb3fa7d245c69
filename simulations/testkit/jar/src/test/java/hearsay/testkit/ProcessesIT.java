package hearsay.testkit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assertions.assertEquals;

import hearsay.simulations.junit.AkkaMember;
import hearsay.simulations.junit.Cluster;
import hearsay.simulations.junit.ClusterBus;
import hearsay.simulations.junit.ClusterOptions;
import hearsay.simulations.junit.HearsayCluster;
import hearsay.simulations.junit.Processes;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

/// Launches JVMs with only the kit on the class path.
class ProcessesIT {
    /// The example of the guide. Most of its time goes into recording the AOT cache.
    @Test
    @HearsayCluster(jvms = 3, bus = ClusterBus.AKKA, nodeTimeoutMillis = 3000)
    void a_replica_takes_over(Cluster cluster) {
        var replica = cluster.replica(0);
        cluster.awaitAkkaMembers(3);
        var dead = cluster.killMaster(0);
        assertEquals(replica, cluster.awaitFailover(0));
        assertThat(cluster.awaitAkkaMembers(2))
                .flatMap(AkkaMember::ports)
                .hasSize(4)
                .doesNotContain(dead.port());

        assertThatThrownBy(() -> Class.forName("akka.actor.ActorRef"))
                .isInstanceOf(ClassNotFoundException.class);
        if (!"0".equals(System.getenv("HEARSAY_TRAINING_PORT")))
            assertThat(
                            ProcessHandle.of(replica.pid())
                                    .orElseThrow()
                                    .info()
                                    .commandLine()
                                    .orElseThrow())
                    .contains("akka.aot");
    }

    @Test
    void no_process_outlives_a_killed_test_jvm() throws Exception {
        var builder =
                new ProcessBuilder(
                        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                        "-XX:TieredStopAtLevel=1",
                        "-cp",
                        System.getProperty("java.class.path"),
                        KilledTest.class.getName());
        builder.environment().put("HEARSAY_TRAINING_PORT", "0");
        Process test = builder.redirectErrorStream(true).start();
        List<ProcessHandle> children = List.of();
        try {
            // The JVM itself reports JAVA_TOOL_OPTIONS. The kit must print no warning.
            assertThat(
                            test.inputReader()
                                    .lines()
                                    .filter(line -> !line.contains("Picked up"))
                                    .findFirst())
                    .contains("paused");
            children = test.descendants().toList();
            assertThat(children).as("two nodes and their reaper").hasSize(3);
            test.toHandle().destroyForcibly();
            long deadline = System.nanoTime() + TimeUnit.MINUTES.toNanos(1);
            while (children.stream().anyMatch(ProcessesIT::isRunning)
                    && System.nanoTime() < deadline) TimeUnit.MILLISECONDS.sleep(20);
            assertThat(children).noneMatch(ProcessesIT::isRunning);
        } finally {
            test.destroyForcibly();
            children.forEach(ProcessHandle::destroyForcibly);
        }
    }

    /// A zombie counts as alive until it is reaped, but has no command.
    private static boolean isRunning(ProcessHandle process) {
        return process.isAlive() && process.info().command().isPresent();
    }

    /// Pauses one of two JVMs, and waits to be killed.
    static final class KilledTest {
        public static void main(String[] arguments) throws IOException {
            try (var cluster =
                    Cluster.start(new ClusterOptions(1, 1, 15_000, List.of()), Processes.jvms(2))) {
                cluster.replica(0).pause();
                System.out.println("paused");
                var _ = System.in.read();
            }
        }
    }
}
