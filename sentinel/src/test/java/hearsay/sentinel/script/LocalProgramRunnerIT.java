package hearsay.sentinel.script;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import hearsay.sentinel.script.ProgramRunner.ExitStatus;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/// D7.81: runs Sentinel scripts as real processes.
@DisabledOnOs(OS.WINDOWS)
final class LocalProgramRunnerIT {

    @TempDir private Path tempDir = Path.of("");

    private final CompletableFuture<ExitStatus> exitStatusFuture = new CompletableFuture<>();

    private Path writeScript(String... lines) throws IOException {
        var file = tempDir.resolve("script.sh");
        Files.writeString(file, "#!/bin/sh\n" + String.join("\n", lines) + "\n");
        Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rwxr-xr-x"));
        return file;
    }

    private ExitStatus awaitExit() throws Exception {
        return exitStatusFuture.get(60, TimeUnit.SECONDS);
    }

    @Test
    void passes_arguments_and_reports_exit_code() throws Exception {
        var outputFile = tempDir.resolve("out");
        var script = writeScript("echo \"$1|$2\" > " + outputFile, "exit 3");
        var process =
                newRunner().start(List.of(script.toString(), "+sdown", "two words"), this::onExit);
        assertThat(process.pid()).isPositive();
        assertThat(awaitExit()).isEqualTo(new ExitStatus(3, 0));
        assertThat(outputFile).hasContent("+sdown|two words");
    }

    @Test
    void killed_script_reports_signal() throws Exception {
        var process =
                newRunner().start(List.of(writeScript("exec sleep 600").toString()), this::onExit);
        process.kill();
        assertThat(awaitExit()).isEqualTo(new ExitStatus(0, 9));
    }

    @Test
    void start_throws_for_missing_program() {
        var missing = List.of(tempDir.resolve("missing").toString());
        assertThatThrownBy(() -> newRunner().start(missing, this::onExit))
                .isInstanceOf(IOException.class);
    }

    @Test
    void resolves_and_runs_relative_script_in_dir() throws Exception {
        var _ = writeScript("pwd > out");
        for (var name : List.of("script.sh", "./script.sh")) {
            var exitFuture = new CompletableFuture<ExitStatus>();
            newRunner().start(List.of(name), exitFuture::complete);
            assertThat(exitFuture.get(60, TimeUnit.SECONDS)).isEqualTo(new ExitStatus(0, 0));
            assertThat(tempDir.resolve("out")).hasContent(tempDir.toRealPath().toString());
            Files.delete(tempDir.resolve("out"));
        }
    }

    private LocalProgramRunner newRunner() {
        return new LocalProgramRunner(tempDir);
    }

    private void onExit(ExitStatus status) {
        exitStatusFuture.complete(status);
    }
}
