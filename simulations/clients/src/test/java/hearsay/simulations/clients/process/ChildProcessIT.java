package hearsay.simulations.clients.process;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;

class ChildProcessIT {

    @Test
    void a_process_that_is_killed_at_exit_is_not_replaced() throws IOException {
        var jvm =
                new ProcessBuilder(
                                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                                "-cp",
                                System.getProperty("java.class.path"),
                                Restarter.class.getName())
                        .start();

        assertThat(new String(jvm.getInputStream().readAllBytes(), UTF_8))
                .isEqualToIgnoringNewLines("Hearsay is exiting");
    }

    /// Exits, and tries to replace its child once that has been killed.
    static final class Restarter {

        public static void main(String[] args) throws IOException {
            Process first = ChildProcess.start(new ProcessBuilder("cat")).process();
            Runtime.getRuntime().addShutdownHook(new Thread(() -> replace(first)));
        }

        private static void replace(Process first) {
            first.onExit().join();
            try (var second = ChildProcess.start(new ProcessBuilder("cat"))) {
                System.out.println("started " + second.process().pid());
            } catch (IOException e) {
                System.out.println(e.getMessage());
            }
        }
    }
}
