package hearsay.simulations.simulator.world.preload;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import hearsay.gossip.model.Address;
import hearsay.gossip.model.NodeId;
import hearsay.gossip.version.Release;
import hearsay.node.link.LinkListener;
import hearsay.sentinel.model.Milestone;
import hearsay.simulations.observer.eventlog.EventLog;
import hearsay.simulations.observer.eventlog.EventLogEntry;
import hearsay.simulations.observer.eventlog.WorldEvent;
import hearsay.simulations.simulator.world.binary.BinaryServer;
import hearsay.simulations.simulator.world.binary.CrashReport;
import hearsay.simulations.simulator.world.binary.ServerHost;
import hearsay.simulations.simulator.world.binary.ServerLaunch;
import hearsay.simulations.simulator.world.binary.ServerProcess;
import hearsay.simulations.simulator.world.binary.ServerProgram;
import hearsay.simulations.simulator.world.disk.SimulatedDisk;
import hearsay.simulations.simulator.world.network.Network;
import hearsay.simulations.simulator.world.scheduler.EventQueue;
import hearsay.simulations.simulator.world.scheduler.Simulation;
import hearsay.tiers.ExternalTools;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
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
    static void compileContract() throws IOException {
        program = compile("contract");
    }

    private static Path compile(String name) throws IOException {
        return compile(name, "-fno-sanitize=all");
    }

    private static Path compile(String name, String sanitizer) throws IOException {
        Path source = directory.resolve(name + ".c");
        try (var text = KernelContractIT.class.getResourceAsStream(name + ".c")) {
            Files.copy(text, source);
        }
        Path executable = directory.resolve(name);
        outputOf(
                ExternalTools.require("cc").toString(),
                "-O2",
                sanitizer,
                "-D_GNU_SOURCE",
                "-U_FORTIFY_SOURCE",
                "-D_FORTIFY_SOURCE=2",
                "-Wall",
                "-Wextra",
                "-Werror",
                "-o",
                executable.toString(),
                source.toString(),
                "-lpthread");
        return executable;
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
                "locks",
                "file_calls",
                "crash_handler"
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

    @Test
    void hardware_clock_shows_virtual_time_or_is_refused() throws IOException {
        var reader = new Case(compile("hardware-clock"), "reader");

        if (!kernelTrapsCounter()) {
            assertThatThrownBy(() -> simulate(reader, 1))
                    .hasMessageContainingAll("not simulated: the hardware clock", "Linux 6.12");
            return;
        }
        assertThat(simulate(reader, 1))
                .isEqualTo(
                        """
                        before constructors: 0
                        frequency: 1000000000
                        with a crash handler: 1000000000
                        in a handler: 1000000000
                        in a thread that blocks signals: 1000000000
                        in a child: 1000000000
                        while crashing: 1000000000
                        """);
    }

    @Test
    void report_of_address_sanitizer_is_a_crash_with_a_stack_trace() throws IOException {
        EventLog log = run(new Case(compile("heap-error", "-fsanitize=address"), "faulty"), 1);

        assertThat(log.entries())
                .filteredOn(EventLogEntry::isServerCrash)
                .extracting(EventLogEntry::text)
                .containsExactly("the process crashed: AddressSanitizer: heap-buffer-overflow");
        assertThat(CrashReport.stackTraceIn(log.serverLog("faulty").toString()))
                .anyMatch(frame -> frame.contains(" in main "));
    }

    private static boolean kernelTrapsCounter() {
        String[] parts = System.getProperty("os.version").split("\\D", -1);
        int[] version = {Integer.parseInt(parts[0]), Integer.parseInt(parts[1])};
        return System.getProperty("os.arch").equals("amd64")
                || Arrays.compare(version, new int[] {6, 12}) >= 0;
    }

    private static String outputOf(String... command) throws IOException {
        var result = CommandResult.of(new ProcessBuilder(command));
        assertThat(result.status()).as(result.output()).isZero();
        return result.output();
    }

    private static String simulate(String name, long seed) {
        return simulate(new Case(program, name), seed);
    }

    private static String simulate(Case testCase, long seed) {
        return run(testCase, seed).serverLog(testCase.name()).toString();
    }

    private static EventLog run(Case testCase, long seed) {
        String name = testCase.name();
        try (var simulation = new Simulation(seed)) {
            var queue = simulation.eventQueue();
            var log = new EventLog(queue::nanos);
            // A first process that exits would count as a server that cannot start.
            int startCount = 2;
            var server =
                    new BinaryServer(
                            new ServerLaunch(
                                    testCase,
                                    name,
                                    "/data",
                                    Optional.empty(),
                                    List.of(),
                                    List.of(),
                                    startCount,
                                    seed,
                                    new ServerLaunch.Observation(List.of(), false)),
                            new LoneHost(queue, log),
                            simulation,
                            new Network(queue, simulation.nextRandom()).attach(ADDRESS.ip()),
                            new SimulatedDisk(queue, simulation.nextRandom()),
                            log);
            try {
                simulation.runUntil(Duration.ofSeconds(10).toNanos());
            } finally {
                server.kill();
            }
            return log;
        }
    }

    private record Case(Path path, String name) implements ServerProgram {
        @Override
        public Release release() {
            return Release.redis("7.2.0");
        }

        @Override
        public ServerProcess start(Path workspace, List<String> arguments, int pid, long seed)
                throws IOException {
            return PreloadedProgram.find(path.toString())
                    .start(workspace, List.of(name, "" + ADDRESS.port()), pid, seed);
        }
    }

    private record LoneHost(EventQueue queue, EventLog log) implements ServerHost {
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
        public long chargeSnapshot(long dataBytes) {
            return 0;
        }

        @Override
        public void onNodeId(NodeId id) {}

        @Override
        public void onMilestone(Milestone milestone) {}

        @Override
        public void onExit(WorldEvent event) {
            log.note(EventLogEntry.WORLD, event);
        }
    }
}
