package hearsay.node.durable;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.node.disk.AtomicFile;
import hearsay.node.disk.FileDisk;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// The cases of [NodesConfLockTest] that need a second process.
class NodesConfLockIT {

    @TempDir Path directory;

    @Test
    void rejects_other_process_even_after_file_is_replaced() throws Exception {
        Path file = directory.resolve("nodes.conf");
        try (var _ = NodesConfLock.of(file)) {
            new AtomicFile(new FileDisk(), file.toString()).replace(new byte[100]);
            assertThat(lockInAnotherProcess(file)).isEqualTo(1);
        }
        assertThat(lockInAnotherProcess(file)).isEqualTo(0);
    }

    private static int lockInAnotherProcess(Path file) throws Exception {
        String javaExecutable = Path.of(System.getProperty("java.home"), "bin", "java").toString();
        return new ProcessBuilder(
                        javaExecutable,
                        "-Xshare:auto",
                        "-XX:TieredStopAtLevel=1",
                        "-cp",
                        System.getProperty("java.class.path"),
                        Contender.class.getName(),
                        file.toString())
                .inheritIO()
                .start()
                .waitFor();
    }

    /// A competing node process, which exits with 1 if it cannot get the lock.
    static final class Contender {
        public static void main(String[] arguments) throws IOException {
            try (var lock = NodesConfLock.of(Path.of(arguments[0]))) {
                assertThat(lock).isNotNull();
            } catch (NodesConfLock.AlreadyLockedException _) {
                System.exit(1);
            }
        }
    }
}
