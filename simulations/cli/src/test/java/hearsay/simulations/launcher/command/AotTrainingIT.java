package hearsay.simulations.launcher.command;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.simulations.evidence.Release;
import hearsay.simulations.launcher.program.NodeJvm;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Tests recording AOT caches, in a separate launcher process.
class AotTrainingIT {

    private static final long TIMEOUT_SECONDS = 60;

    /// Path prefix of the caches with which the other tests start their nodes. The pom therefore
    /// runs the test that writes them first.
    private static final Path BUILD_CACHE_PREFIX =
            Path.of("target", "aot", "tests").toAbsolutePath();

    @TempDir private Path directory = Path.of("");

    @Test
    @Tag("aot-cache")
    void training_writes_node_and_launcher_caches() throws Exception {
        // CI trains once, before the tests of all modules.
        Path cachePrefix =
                Release.TRAINED.isPresent()
                        ? Release.TRAINED.get().resolve("cache/tests")
                        : train();

        assertThat(Path.of(cachePrefix + "-node.aot")).as(readLog()).isNotEmptyFile();
        assertThat(Path.of(cachePrefix + "-launcher.aot")).as(readLog()).isNotEmptyFile();
    }

    private Path train() throws Exception {
        for (String suffix : List.of("-node.aot", "-launcher.aot"))
            Files.deleteIfExists(Path.of(BUILD_CACHE_PREFIX + suffix));
        assertThat(startTraining(BUILD_CACHE_PREFIX).waitFor(4 * TIMEOUT_SECONDS, TimeUnit.SECONDS))
                .as(readLog())
                .isTrue();
        return BUILD_CACHE_PREFIX;
    }

    private Process startTraining(Path cachePrefix) throws IOException {
        String homeOption =
                "-D" + NodeJvm.HOME_PROPERTY + "=" + System.getProperty(NodeJvm.HOME_PROPERTY);
        List<String> command =
                AotTraining.launcher(List.of(homeOption), "train", cachePrefix.toString());
        // The JVM records only classes loaded from jars.
        var jar = Path.of("target", "simulations.jar").toAbsolutePath();
        command.set(command.indexOf("-cp") + 1, jar.toString());
        return new ProcessBuilder(command)
                .redirectErrorStream(true)
                .redirectOutput(directory.resolve("log").toFile())
                .start();
    }

    @Test
    void interrupted_training_stops_its_child_processes() throws Exception {
        Path cachePrefix = directory.resolve("cache/jdk");
        Process training = startTraining(cachePrefix);
        List<ProcessHandle> children = awaitNodes(training);

        training.destroy();

        assertThat(training.waitFor(TIMEOUT_SECONDS, TimeUnit.SECONDS)).isTrue();
        for (ProcessHandle child : children) child.onExit().get(TIMEOUT_SECONDS, TimeUnit.SECONDS);
        assertThat(Path.of(cachePrefix + "-node.aot")).doesNotExist();
        assertThat(Path.of(cachePrefix + "-failed")).doesNotExist();
    }

    /// Waits until the training process has started a launcher and its nodes, and returns those
    /// processes.
    private List<ProcessHandle> awaitNodes(Process training) throws InterruptedException {
        long deadline = System.nanoTime() + TimeUnit.SECONDS.toNanos(TIMEOUT_SECONDS);
        while (training.descendants().count() < 3) {
            boolean hasExited = training.waitFor(20, TimeUnit.MILLISECONDS);
            assertThat(!hasExited && System.nanoTime() < deadline).as(() -> readLog()).isTrue();
        }
        return training.descendants().toList();
    }

    private String readLog() {
        try {
            return Files.readString(directory.resolve("log"));
        } catch (IOException e) {
            return e.toString();
        }
    }
}
