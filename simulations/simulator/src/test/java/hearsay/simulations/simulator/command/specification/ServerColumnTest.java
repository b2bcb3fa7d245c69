package hearsay.simulations.simulator.command.specification;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.gossip.version.Release;
import hearsay.simulations.simulator.world.binary.ServerProcess;
import hearsay.simulations.simulator.world.binary.ServerProgram;
import hearsay.simulations.simulator.world.doubt.Doubt;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class ServerColumnTest {

    private record Program(Path path, Release release) implements ServerProgram {
        @Override
        public ServerProcess start(Path workspace, List<String> arguments, int pid, long seed) {
            throw new AssertionError("these tests start nothing");
        }
    }

    @Test
    void labels_are_distinct() {
        assertThat(
                        ServerColumn.parseAll(
                                Optional.of("model"),
                                List.of("model", "model", "a=model", "a=valkey-9.1")))
                .extracting(ServerColumn::label)
                .containsExactly(
                        "model (baseline)", "model", "model #2", "a (model)", "a (valkey-9.1)");
    }

    @Test
    void only_a_development_build_gets_a_warning() {
        assertThat(warningFor("255.255.255").orElseThrow()).contains("valkey-server@9.1.0");
        assertThat(warningFor("9.1.0")).isEmpty();
    }

    private static Optional<String> warningFor(String release) {
        String name = "valkey-server";
        var server =
                new TestedServer(
                        name,
                        Optional.of(new Program(Path.of(name), Release.valkey(release))),
                        Optional.empty());
        return server.doubt(server.label()).map(Doubt::text);
    }
}
