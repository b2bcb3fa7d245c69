package hearsay.simulations.simulator.world.preload;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import hearsay.simulations.simulator.experiment.runner.SeedRuns;
import hearsay.simulations.simulator.run.QuickScenario;
import hearsay.simulations.simulator.run.scenario.Scenario;
import hearsay.simulations.simulator.run.syntax.RealServers;
import hearsay.simulations.simulator.world.binary.ServerException;
import hearsay.simulations.simulator.world.binary.ServerProgram;
import hearsay.tiers.Eventually;
import hearsay.tiers.ExternalTools;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Tests the guards with small programs that pretend to be servers.
class PreloadedProgramIT {

    private static final String SCENARIO =
            "about = test, world { masters = 1, replicas = 0 }, lasts = 1s";

    @TempDir Path directory;

    @BeforeAll
    static void requireCompiler() {
        var _ = ExternalTools.require("cc");
    }

    @Test
    void program_that_is_not_a_server_is_refused() {
        assertThatThrownBy(() -> PreloadedProgram.find("true").release())
                .hasMessageContaining("is not a Redis or Valkey server");
        assertThatThrownBy(() -> PreloadedProgram.find(directory + "/absent"))
                .hasMessageContaining("is not an executable file");
    }

    @Test
    void static_program_is_refused_because_it_would_use_the_real_network() throws IOException {
        assertThatThrownBy(compile("", "-static")::release)
                .hasMessageContaining("must be linked dynamically");
    }

    @Test
    void missing_compiler_is_reported_with_what_to_install() throws IOException {
        assertThatThrownBy(() ->
                        PreloadLibrary.compile(
                                directory + "/no-cc", directory.resolve("library.so")))
                .hasMessageContaining("apt-get install gcc libc6-dev");
        assertThat(directory).isEmptyDirectory();
    }

    @Test
    void library_compiles_for_arm64_without_warnings() throws IOException {
        Path library = directory.resolve("library.so");

        PreloadLibrary.compile(
                ExternalTools.require("aarch64-linux-gnu-gcc").toString(),
                library,
                "-Wall",
                "-Wextra",
                "-Wconversion",
                "-Wformat=2",
                "-Wundef",
                "-Werror",
                "-Wl,--no-undefined");

        assertThat(library).isNotEmptyFile();
    }

    @Test
    void call_that_is_not_simulated_ends_the_run_with_its_name() throws IOException {
        ServerProgram program = compile("select(1, 0, 0, 0, 0);");

        assertThatThrownBy(() -> run(program))
                .isInstanceOf(ServerException.class)
                .hasMessageContaining("not simulated: select");
    }

    @Test
    void network_socket_behind_the_librarys_back_ends_the_run() throws IOException {
        ServerProgram program = compile("syscall(SYS_socket, AF_INET, SOCK_STREAM, 0);");

        assertThatThrownBy(() -> run(program))
                .hasMessageContaining("tried to open a real network socket");
    }

    @Test
    void turn_that_never_ends_is_killed() throws IOException {
        var program = new PreloadedProgram(compile("for (;;);").path(), Duration.ofSeconds(1));

        assertThatThrownBy(() -> run(program)).hasMessageContaining("did not finish a turn");
        assertThat(processesOf(program.path())).isEmpty();
    }

    @Test
    void server_and_its_child_die_with_a_simulator_that_gets_sigkill() throws IOException {
        Path spinning = directory.resolve("spinning");
        Path program =
                compile(
                                "if (fork() != 0) sleep(100); mkdir(\"%s\", 0700); for (;;);"
                                        .formatted(spinning))
                        .path();
        Process simulator =
                simulator(program, Files.createDirectory(directory.resolve("t")))
                        .redirectErrorStream(true)
                        .redirectOutput(directory.resolve("simulator.log").toFile())
                        .start();
        try {
            Eventually.holdsWithin(Duration.ofMinutes(3), () -> assertThat(spinning).exists());
            assertThat(processesOf(program)).hasSize(2);

            simulator.destroyForcibly();

            Eventually.holds(() -> assertThat(processesOf(program)).isEmpty());
        } finally {
            simulator.destroyForcibly();
            processesOf(program).forEach(ProcessHandle::destroyForcibly);
        }
    }

    @Test
    void paths_may_contain_the_separators_of_ld_preload_and_exceed_a_socket_address()
            throws IOException {
        Path folder = Files.createDirectory(directory.resolve("a b:c" + "d".repeat(108)));
        Path link = Files.createSymbolicLink(directory.resolve("my link:1"), folder);
        Path compiled = compile("if (fork() != 0) sleep(100); select(1, 0, 0, 0, 0);").path();
        var simulator = simulator(Files.move(compiled, folder.resolve("my server")), link);

        // Only a child that has the library, and has reached the simulator, can cause this message.
        assertThat(CommandResult.of(simulator).output()).contains("not simulated: select");
    }

    /// @param folder both the temporary directory and the cache
    private static ProcessBuilder simulator(Path program, Path folder) {
        var simulator =
                new ProcessBuilder(
                        ProcessHandle.current().info().command().orElseThrow(),
                        "-XX:TieredStopAtLevel=1",
                        "-Djava.io.tmpdir=" + folder,
                        "-cp",
                        System.getProperty("java.class.path"),
                        Simulator.class.getName(),
                        program.toString());
        simulator.environment().put("XDG_CACHE_HOME", folder.toString());
        return simulator;
    }

    static final class Simulator {
        public static void main(String[] arguments) {
            run(PreloadedProgram.find(arguments[0]));
        }
    }

    private static void run(ServerProgram program) {
        Scenario scenario = QuickScenario.read(SCENARIO, "test.conf", new TreeMap<>());
        var _ = SeedRuns.of(RealServers.apply(scenario, List.of(Optional.of(program))), 1);
    }

    private static List<ProcessHandle> processesOf(Path program) {
        return ProcessHandle.allProcesses()
                .filter(process -> process.info().command().equals(Optional.of(program.toString())))
                .toList();
    }

    private ServerProgram compile(String statements, String... options) throws IOException {
        Path program = directory.toRealPath().resolve("server");
        Path source =
                Files.writeString(
                        directory.resolve("server.c"),
                        """
                        #include <stdio.h>
                        #include <string.h>
                        #include <sys/select.h>
                        #include <sys/socket.h>
                        #include <sys/stat.h>
                        #include <sys/syscall.h>
                        #include <unistd.h>
                        int main(int count, char **arguments) {
                            if (strcmp(arguments[1], "--version") == 0) return puts("Redis server v=7.2.0") < 0;
                            %s
                        }
                        """
                                .formatted(statements));
        var command = new ArrayList<>(List.of("cc", "-o", program.toString(), source.toString()));
        command.addAll(List.of(options));
        var result = CommandResult.of(new ProcessBuilder(command));
        assertThat(result.status()).as(result.output()).isZero();
        return PreloadedProgram.find(program.toString());
    }
}
