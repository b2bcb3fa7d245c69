package hearsay.simulations.launcher.command;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import hearsay.simulations.Launcher;
import hearsay.tiers.Eventually;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/// Runs `hearsay` commands as users on several machines would, in separate processes with a
/// temporary state directory.
///
/// Short commands run one after another in a single shared process.
final class CliProcesses implements AutoCloseable {

    private static final Duration TIMEOUT = Duration.ofMinutes(3);
    private static final String EXIT_PREFIX = "exit ";

    private final Path directory;
    private final List<Process> processes = new ArrayList<>();

    CliProcesses(Path directory) {
        this.directory = directory;
    }

    /// Starts a long-running command in its own process.
    Process start(String name, String... arguments) throws IOException {
        return start(name, List.of(), Launcher.class, arguments);
    }

    /// Starts a command pinned to one core, as if it ran on another, single-core machine.
    Process startOnOneCore(String name, String... arguments) throws IOException {
        return start(name, List.of("taskset", "-c", "0"), Launcher.class, arguments);
    }

    private Process start(
            String name, List<String> commandPrefix, Class<?> main, String... arguments)
            throws IOException {
        List<String> command = new ArrayList<>(commandPrefix);
        command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
        command.addAll(List.of("-XX:+UseSerialGC", "-XX:TieredStopAtLevel=1", "-Xmx256m"));
        command.addAll(List.of("--enable-native-access=ALL-UNNAMED"));
        command.addAll(List.of("--add-opens", "java.base/java.lang=ALL-UNNAMED"));
        for (String property : List.of("hearsay.node.home", "hearsay.node.aot")) {
            String value = System.getProperty(property);
            if (value != null) command.add("-D" + property + "=" + value);
        }
        command.addAll(List.of("-cp", System.getProperty("java.class.path"), main.getName()));
        command.addAll(List.of(arguments));
        var builder = new ProcessBuilder(command).directory(directory.toFile());
        builder.environment().put("XDG_STATE_HOME", directory.resolve("state").toString());
        builder.redirectError(directory.resolve(name + ".err").toFile());
        if (main == Launcher.class)
            builder.redirectOutput(directory.resolve(name + ".txt").toFile());
        Process process = builder.start();
        processes.add(process);
        return process;
    }

    /// Waits until the command has printed the text.
    void awaitText(String name, String text) {
        Eventually.holdsWithin(TIMEOUT, () -> assertThat(output(name)).contains(text));
    }

    /// Returns the command's output so far.
    String output(String name) throws IOException {
        return Files.readString(directory.resolve(name + ".txt"))
                + Files.readString(directory.resolve(name + ".err"));
    }

    /// Returns the join arguments that `hearsay host` prints for the next machine.
    String[] awaitJoinArgs(String name) throws IOException {
        awaitText(name, "--token ");
        String line = output(name).replaceFirst("(?s).* host (--join \\S+ --token \\S+).*", "$1");
        return line.split(" ", -1);
    }

    /// Starts a process that runs commands one after another.
    Shell startShell() throws IOException {
        return new Shell(start("user", List.of(), Shell.class));
    }

    @Override
    public void close() throws InterruptedException {
        for (Process process : processes) process.destroyForcibly().waitFor();
    }

    /// Sends commands to a dedicated process, one per line.
    static final class Shell {

        private final PrintWriter stdin;
        private final BufferedReader stdout;

        private Shell(Process process) {
            stdin = new PrintWriter(process.getOutputStream(), true, UTF_8);
            stdout = new BufferedReader(new InputStreamReader(process.getInputStream(), UTF_8));
        }

        /// Runs a command and returns its output, followed by `exit` and its exit code.
        String types(String command) throws IOException {
            stdin.println(command);
            var output = new StringBuilder();
            while (true) {
                String line = stdout.readLine();
                if (line == null) throw new IOException("the process has exited: " + output);
                output.append(line);
                if (line.startsWith(EXIT_PREFIX)) return output.toString();
                output.append('\n');
            }
        }

        /// The child process: runs each line of standard input as a command.
        public static void main(String[] args) throws IOException {
            var in = new BufferedReader(new InputStreamReader(System.in, UTF_8));
            for (String line = in.readLine(); line != null; line = in.readLine()) {
                var output = new StringWriter();
                var commandLine = Launcher.commandLine();
                commandLine
                        .setOut(new PrintWriter(output, true))
                        .setErr(new PrintWriter(output, true));
                int exitCode = commandLine.execute(line.split(" ", -1));
                System.out.print(output.toString().strip() + "\n" + EXIT_PREFIX + exitCode + "\n");
                System.out.flush();
            }
        }
    }
}
