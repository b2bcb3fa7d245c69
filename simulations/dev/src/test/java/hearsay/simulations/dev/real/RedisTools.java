package hearsay.simulations.dev.real;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.tiers.ExternalTools;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;

/// Runs Redis' command-line tools from the PATH.
final class RedisTools {

    private static final int TIMEOUT_SECONDS = 60;

    /// A tool's exit status and its combined standard output and standard error.
    record ToolResult(int exitCode, String output) {
        /// Asserts that the tool succeeded, and returns its output.
        String assertSuccess() {
            assertThat(exitCode).as(output).isZero();
            return output;
        }
    }

    private RedisTools() {}

    /// Runs a tool to completion. If it is not installed, the test is skipped with a message.
    static ToolResult run(String tool, Object... arguments) throws Exception {
        return runWithInput(new byte[0], tool, arguments);
    }

    static ToolResult runWithInput(byte[] input, String tool, Object... arguments)
            throws Exception {
        var program = ExternalTools.require(tool);
        var command = new ArrayList<String>(List.of(program.toString()));
        for (var argument : arguments) command.add(argument.toString());
        var inputFile = Files.createTempFile("input", "");
        var outputFile = Files.createTempFile("output", "");
        try {
            Files.write(inputFile, input);
            var process =
                    new ProcessBuilder(command)
                            .redirectErrorStream(true)
                            .redirectInput(inputFile.toFile())
                            .redirectOutput(outputFile.toFile())
                            .start();
            if (!process.waitFor(TIMEOUT_SECONDS, TimeUnit.SECONDS)) {
                process.destroyForcibly();
                throw new AssertionError(
                        command + " did not exit. Its output: " + read(outputFile));
            }
            return new ToolResult(process.exitValue(), read(outputFile));
        } finally {
            Files.delete(inputFile);
            Files.delete(outputFile);
        }
    }

    private static String read(Path file) throws IOException {
        return Files.readString(file, StandardCharsets.UTF_8);
    }
}
