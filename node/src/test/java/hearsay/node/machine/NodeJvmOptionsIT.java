package hearsay.node.machine;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/// Tests the options of a node's JVM in `src/main/launch/jvm.options`.
class NodeJvmOptionsIT {

    @Test
    void short_lived_garbage_triggers_no_concurrent_g1_cycle() throws Exception {
        var command = new ArrayList<>(List.of(System.getProperty("java.home") + "/bin/java"));
        command.addAll(readOptions());
        // A small heap, so that G1 cannot avoid collecting by growing it.
        command.add("-Xmx32m");
        var classes = GarbageWorkload.class.getProtectionDomain().getCodeSource().getLocation();
        command.addAll(List.of("-cp", Path.of(classes.toURI()).toString()));
        command.add(GarbageWorkload.class.getName());

        var process = new ProcessBuilder(command).redirectErrorStream(true).start();
        var output = new String(process.getInputStream().readAllBytes());
        assertThat(process.waitFor()).as(output).isZero();
        assertThat(output).isEqualToIgnoringNewLines("0");
    }

    @Test
    void keeps_compressed_oops_on_large_machine() throws Exception {
        var command = new ArrayList<>(List.of(System.getProperty("java.home") + "/bin/java"));
        command.addAll(readOptions());
        command.addAll(List.of("-XX:MaxRAM=200g", "-XX:+PrintFlagsFinal", "-version"));

        var process = new ProcessBuilder(command).redirectErrorStream(true).start();
        var output = new String(process.getInputStream().readAllBytes());

        assertThat(output).containsPattern(" UseCompressedOops += true");
    }

    private static List<String> readOptions() throws IOException {
        return Files.readAllLines(Path.of("src/main/launch/jvm.options")).stream()
                .filter(line -> !line.isBlank() && !line.startsWith("#"))
                .toList();
    }
}
