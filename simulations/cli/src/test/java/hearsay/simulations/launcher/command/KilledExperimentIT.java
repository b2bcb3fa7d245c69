package hearsay.simulations.launcher.command;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.node.host.FreePorts;
import hearsay.simulations.Launcher;
import hearsay.simulations.launcher.process.LaunchedMember;
import hearsay.simulations.launcher.process.StateFile;
import hearsay.tiers.Eventually;
import hearsay.tiers.ExternalTools;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class KilledExperimentIT {

    @TempDir private Path directory;

    @Test
    void killing_experiment_stops_its_nodes() throws Exception {
        ExternalTools.require("redis-server");
        Path scenario =
                Files.writeString(
                        directory.resolve("long.conf"),
                        "about = x, lasts = 120s, world { masters = 1, replicas = 0 }, workloads = [{ kind = counters, rate = 1 }]");
        Path log = directory.resolve("log");
        Process experiment =
                new ProcessBuilder(
                                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                                "-XX:TieredStopAtLevel=1",
                                "-Djava.io.tmpdir=" + directory,
                                "-cp",
                                System.getProperty("java.class.path"),
                                Launcher.class.getName(),
                                "run",
                                scenario.toString(),
                                "--on",
                                "redis-server",
                                "--port",
                                "" + FreePorts.reserveWithBuses())
                        .redirectErrorStream(true)
                        .redirectOutput(log.toFile())
                        .start();
        List<LaunchedMember> nodes = new ArrayList<>();
        try {
            Eventually.holds(() -> assertThat(log).content().contains("run 1"));
            try (Stream<Path> files = Files.list(directory)) {
                files.filter(Files::isDirectory)
                        .flatMap(clusterDir -> StateFile.read(clusterDir).stream())
                        .forEach(state -> nodes.addAll(state.members()));
            }
            assertThat(nodes).singleElement().matches(node -> node.process().isPresent());

            experiment.destroyForcibly();

            Eventually.holds(() -> assertThat(nodes.getFirst().process()).isEmpty());
        } finally {
            experiment.destroyForcibly();
            nodes.forEach(node -> node.process().ifPresent(ProcessHandle::destroyForcibly));
        }
    }
}
