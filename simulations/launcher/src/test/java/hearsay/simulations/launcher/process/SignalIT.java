package hearsay.simulations.launcher.process;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.simulations.launcher.program.LocalSystem;
import hearsay.tiers.Eventually;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

final class SignalIT {

    @Test
    void a_process_that_has_exited_is_not_paused() throws IOException, InterruptedException {
        Process process = new ProcessBuilder("true").start();
        process.waitFor();

        assertThat(Signal.isStopped(process.toHandle())).isFalse();
    }

    @Test
    @EnabledOnOs(OS.LINUX)
    void a_pause_waits_for_the_thread_that_receives_the_signal(@TempDir Path directory)
            throws IOException {
        Path output = directory.resolve("output");
        String java = Path.of(System.getProperty("java.home"), "bin", "java").toString();
        String classPath = System.getProperty("java.class.path");
        Process process =
                new ProcessBuilder(java, "-cp", classPath, Writers.class.getName())
                        .redirectOutput(output.toFile())
                        .start();
        try {
            Eventually.holds(() -> assertThat(output).isNotEmptyFile());
            // This lowers the priority of the first thread only, which receives the signal.
            LocalSystem.run(List.of("chrt", "--idle", "-p", "0", "" + process.pid()), "");
            for (int i = 0; i < 10; i++) {
                Signal.STOP.to(process.toHandle());
                long size = Files.size(output);
                Eventually.holds(() -> assertThat(Signal.isStopped(process.toHandle())).isTrue());
                assertThat(output).hasSize(size);
                Signal.CONT.to(process.toHandle());
            }
        } finally {
            process.destroyForcibly();
        }
    }

    /// Keeps each core busy with a thread that prints.
    static final class Writers {
        public static void main(String[] arguments) {
            for (int i = 0; i < Runtime.getRuntime().availableProcessors(); i++)
                new Thread(Writers::write).start();
        }

        private static void write() {
            while (!System.out.checkError()) {
                for (int i = 0; i < 1000; i++) Thread.onSpinWait();
                System.out.println();
            }
        }
    }
}
