package hearsay.simulations.preload;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.gossip.model.Address;
import hearsay.gossip.model.NodeId;
import hearsay.gossip.version.Release;
import hearsay.node.link.LinkListener;
import hearsay.sentinel.model.Milestone;
import hearsay.simulations.binary.BinaryServer;
import hearsay.simulations.binary.ServerHost;
import hearsay.simulations.binary.ServerLaunch;
import hearsay.simulations.binary.ServerProcess;
import hearsay.simulations.binary.ServerProgram;
import hearsay.simulations.disk.SimulatedDisk;
import hearsay.simulations.eventlog.EventLog;
import hearsay.simulations.eventlog.WorldEvent;
import hearsay.simulations.network.Network;
import hearsay.simulations.runtime.EventQueue;
import hearsay.simulations.runtime.Simulation;
import hearsay.tiers.ExternalTools;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.LongStream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Runs the cases of contract.c on Linux and on the simulated kernel.
class KernelContractIT {
    private static final Address ADDRESS = new Address("10.0.0.1", 7000, 0, 17000, "");

    @TempDir static Path directory;
    private static Path program;

    @BeforeAll
    static void compile() throws IOException {
        Path source = directory.resolve("contract.c");
        try (var text = KernelContractIT.class.getResourceAsStream("contract.c")) {
            Files.copy(text, source);
        }
        program = directory.resolve("contract");
        outputOf(
                ExternalTools.require("cc").toString(),
                "-O2",
                "-D_GNU_SOURCE",
                "-U_FORTIFY_SOURCE",
                "-D_FORTIFY_SOURCE=2",
                "-Wall",
                "-Wextra",
                "-Werror",
                "-o",
                program.toString(),
                source.toString(),
                "-lpthread");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "order_of_arrival",
                "order_after_random_calls",
                "partial_writes",
                "closed_peer",
                "reset",
                "half_close",
                "refusal",
                "timeouts",
                "child_process",
                "locks"
            })
    void program_sees_the_same_as_on_linux(String name) throws IOException {
        String onLinux = outputOf(program.toString(), name, "0");

        assertThat(onLinux).isNotEmpty();
        for (long seed = 1; seed <= 3; seed++) assertThat(simulate(name, seed)).isEqualTo(onLinux);
    }

    @Test
    void seed_chooses_among_the_orders_of_threads() {
        List<String> outputs =
                LongStream.range(0, 10).mapToObj(seed -> simulate("racing_threads", seed)).toList();

        assertThat(outputs).containsOnly("first\nsecond\n", "second\nfirst\n");
        for (int seed = 0; seed < outputs.size(); seed++)
            assertThat(simulate("racing_threads", seed)).isEqualTo(outputs.get(seed));
    }

    private static String outputOf(String... command) throws IOException {
        var result = CommandResult.of(new ProcessBuilder(command));
        assertThat(result.status()).as(result.output()).isZero();
        return result.output();
    }

    private static String simulate(String name, long seed) {
        try (var simulation = new Simulation(seed)) {
            var queue = simulation.eventQueue();
            var log = new EventLog(queue::nanos);
            // A first process that exits would count as a server that cannot start.
            int startCount = 2;
            var server =
                    new BinaryServer(
                            new ServerLaunch(
                                    new Case(name),
                                    name,
                                    "/data",
                                    Optional.empty(),
                                    List.of(),
                                    startCount,
                                    seed,
                                    new ServerLaunch.Observation(List.of(), false)),
                            new LoneHost(queue),
                            simulation,
                            new Network(queue, simulation.nextRandom()).attach(ADDRESS.ip()),
                            new SimulatedDisk(queue, simulation.nextRandom()),
                            log);
            try {
                simulation.runUntil(Duration.ofSeconds(10).toNanos());
            } finally {
                server.kill();
            }
            return log.serverLog(name).toString();
        }
    }

    private record Case(String name) implements ServerProgram {
        @Override
        public Path path() {
            return program;
        }

        @Override
        public Release release() {
            return Release.redis("7.2.0");
        }

        @Override
        public ServerProcess start(Path workspace, List<String> arguments, int pid, long seed)
                throws IOException {
            return PreloadedProgram.find(program.toString())
                    .start(workspace, List.of(name, "" + ADDRESS.port()), pid, seed);
        }
    }

    private record LoneHost(EventQueue queue) implements ServerHost {
        @Override
        public Address address() {
            return ADDRESS;
        }

        @Override
        public String localIp() {
            return ADDRESS.ip();
        }

        @Override
        public long wallNanos() {
            return Duration.ofDays(20_000).toNanos() + queue.nanos();
        }

        @Override
        public boolean isBusPort(int port) {
            return false;
        }

        @Override
        public LinkListener interceptClients(LinkListener server) {
            return server;
        }

        @Override
        public void resolve(String name, Consumer<String> onAnswer) {
            onAnswer.accept(null);
        }

        @Override
        public void onNodeId(NodeId id) {}

        @Override
        public void onMilestone(Milestone milestone) {}

        @Override
        public void onExit(WorldEvent event) {}
    }
}
