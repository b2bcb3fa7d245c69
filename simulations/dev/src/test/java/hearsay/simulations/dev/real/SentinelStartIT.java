package hearsay.simulations.dev.real;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.node.host.FreePorts;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Tests the configurations with which a Sentinel refuses to start.
final class SentinelStartIT {

    @TempDir private Path directory = Path.of("");

    private record ExitResult(int exitCode, String output) {}

    private ExitResult run(String... arguments) throws Exception {
        var command = new ArrayList<String>();
        command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
        command.addAll(
                List.of("-XX:TieredStopAtLevel=1", "-cp", System.getProperty("java.class.path")));
        command.add(hearsay.sentinel.Main.class.getName());
        command.addAll(List.of(arguments));
        var outputFile = directory.resolve("out");
        var process =
                new ProcessBuilder(command)
                        .directory(directory.toFile())
                        .redirectErrorStream(true)
                        .redirectOutput(outputFile.toFile())
                        .start();
        assertThat(process.waitFor(60, TimeUnit.SECONDS)).isTrue();
        return new ExitResult(process.exitValue(), Files.readString(outputFile));
    }

    @Test
    void refuses_to_start_without_config_file() throws Exception {
        var result = run("--port", Integer.toString(FreePorts.reserveWithBuses()));
        assertThat(result.exitCode()).isEqualTo(1);
        assertThat(result.output())
                .contains("Sentinel needs config file on disk to save state. Exiting...");
    }

    @Test
    void reports_invalid_config_line_with_number_and_reason() throws Exception {
        Files.writeString(
                directory.resolve("sentinel.conf"),
                """
                port 26379
                sentinel monitor m 127.0.0.1 6379 2
                sentinel monitor m 127.0.0.1 6380 2
                """);
        var result = run("sentinel.conf");
        assertThat(result.exitCode()).isEqualTo(1);
        assertThat(result.output())
                .contains(
                        """
                        *** FATAL CONFIG FILE ERROR (Redis 7.2.11) ***
                        Reading the configuration file, at line 3
                        >>> 'sentinel monitor m 127.0.0.1 6380 2'
                        Duplicate master name.
                        """);
    }
}
