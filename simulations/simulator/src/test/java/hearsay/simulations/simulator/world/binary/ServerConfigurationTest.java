package hearsay.simulations.simulator.world.binary;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import hearsay.gossip.version.Release;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ServerConfigurationTest {
    @TempDir Path directory;

    @Test
    void only_a_server_that_protects_its_bus_is_told_not_to() throws IOException {
        assertThat(adaptFor("newer", BusProtection.DIRECTIVE))
                .isEqualTo("cluster-bus-port-protected-mode no\ncluster-enabled yes\n");
        assertThat(adaptFor("older", "protected-mode")).isEqualTo("cluster-enabled yes\n");
    }

    @Test
    void server_on_arm64_starts_although_it_cannot_test_the_kernel() throws IOException {
        Path file = Files.createFile(directory.resolve("server"));
        var configuration = new ServerConfiguration(new Program(file, Release.redis("7.2.0")));

        assertThat(configuration.arguments(Path.of("redis.conf"), false, "aarch64"))
                .containsSequence("--ignore-warnings", "ARM64-COW-BUG");
        assertThat(configuration.arguments(Path.of("redis.conf"), false, "amd64"))
                .doesNotContain("--ignore-warnings");
    }

    private String adaptFor(String name, String knownDirective) throws IOException {
        var program =
                new Program(
                        Files.writeString(directory.resolve(name), "\0" + knownDirective + "\0"),
                        Release.redis("8.8.0"));
        return new String(
                new ServerConfiguration(program)
                        .adapt("redis.conf", "cluster-enabled yes\n".getBytes(UTF_8)),
                UTF_8);
    }

    private record Program(Path path, Release release) implements ServerProgram {
        @Override
        public ServerProcess start(Path workspace, List<String> arguments, int pid, long seed) {
            throw new UnsupportedOperationException();
        }
    }
}
