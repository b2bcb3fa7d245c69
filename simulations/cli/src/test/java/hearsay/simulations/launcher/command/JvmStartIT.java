package hearsay.simulations.launcher.command;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.simulations.evidence.Release;
import hearsay.tiers.ComputeOnly;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Checks how the `hearsay` script starts a JVM that the user or a container has limited.
@ComputeOnly
class JvmStartIT {

    @TempDir Path directory;

    private record Result(int exitCode, String output, String errors) {}

    @ParameterizedTest
    @CsvSource({
        "sim calm, HEARSAY_JAVA_OPTS, -Xmx1k",
        "check protocol, HEARSAY_JAVA_OPTS, -Xmx1k",
        "review, HEARSAY_JAVA_OPTS, -XX:+NoSuchOption",
        "run calm, JAVA_TOOL_OPTIONS, -XX:+UseG1GC",
        "check clients, JAVA_TOOL_OPTIONS, -XX:+UseG1GC",
        "status, _JAVA_OPTIONS, -Xmx1k",
        "sim calm, HEARSAY_JAVA_HOME, /nonexistent"
    })
    void jvm_that_cannot_start_gives_no_verdict(String command, String variable, String value)
            throws Exception {
        Result result = run(command + " --json", variable, value);

        assertThat(result.exitCode()).as(result.errors()).isEqualTo(70);
        assertThat(result.output()).isEmpty();
        assertThat(result.errors()).contains("HEARSAY_JAVA_");
    }

    @Test
    void warning_of_the_jvm_stays_out_of_the_json() throws Exception {
        Result result = run("sim --list --json", "HEARSAY_JAVA_OPTS", "-Xms64m -Xmn64m");

        assertThat(result.errors()).contains("[warning]");
        assertThat(result.output()).startsWith("{");
    }

    @Test
    void young_generation_fits_a_small_heap() throws Exception {
        Result result =
                run("sim --help", "HEARSAY_JAVA_OPTS", "-Xmx120m -XX:+PrintCommandLineFlags");

        assertThat(result.exitCode()).as(result.errors()).isZero();
        assertThat(result.errors()).contains("-XX:MaxNewSize=" + (40 << 20));
    }

    private Result run(String arguments, String variable, String value) throws Exception {
        List<String> command = new ArrayList<>(List.of(arguments.split(" ", -1)));
        command.addFirst(Release.install(directory.resolve("release")).toString());
        Path output = directory.resolve("output");
        Path errors = directory.resolve("errors");
        var builder =
                new ProcessBuilder(command)
                        .directory(directory.toFile())
                        .redirectOutput(output.toFile())
                        .redirectError(errors.toFile());
        builder.environment().put("HEARSAY_TRAINING_PORT", "0");
        builder.environment().put(variable, value);
        int exitCode = builder.start().waitFor();
        return new Result(exitCode, Files.readString(output), Files.readString(errors));
    }
}
