package hearsay.simulations.launcher.process;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class DetachedProcessIT {

    private final List<ProcessHandle> recorded = new ArrayList<>();

    @TempDir private Path directory = Path.of("");

    @Test
    void the_program_runs_with_the_recorded_pid() throws Exception {
        assertThat(DetachedProcess.start(writePid(), recorded::add).waitFor()).isZero();

        assertThat(directory.resolve("pid")).hasContent(Long.toString(recorded.getFirst().pid()));
    }

    /// The pipe closes in the same way if the launcher is killed.
    @Test
    void the_program_never_runs_if_the_launcher_does_not_get_to_record_it() {
        assertThatIllegalStateException()
                .isThrownBy(() ->
                        DetachedProcess.start(
                                writePid(),
                                process -> {
                                    recorded.add(process);
                                    throw new IllegalStateException();
                                }));
        recorded.getFirst().onExit().join();

        assertThat(directory).isEmptyDirectory();
    }

    private ProcessBuilder writePid() {
        return new ProcessBuilder("sh", "-c", "echo $$ >pid").directory(directory.toFile());
    }
}
