package hearsay.simulations.review.pods;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

/// A program in the sandbox, with the chain of launchers above it and the end of its output.
final class SandboxProcess {

    private static final int MAX_OUTPUT_CHARS = 32_768;
    private static final Duration EXIT_TIMEOUT = Duration.ofSeconds(5);

    private final Process launcher;
    private final ProcessHandle program;
    private final StringBuilder output = new StringBuilder();
    private final Thread reader;

    private SandboxProcess(Process launcher, ProcessHandle program) {
        this.launcher = launcher;
        this.program = program;
        reader = Thread.ofPlatform().daemon().name("sandbox-output").start(this::readOutput);
    }

    /// Starts a command with none of this JVM's environment.
    static Process spawn(List<String> command) {
        var builder = new ProcessBuilder(command).redirectErrorStream(true);
        builder.environment().clear();
        builder.environment().put("PATH", "/usr/bin:/bin:/usr/sbin:/sbin");
        try {
            return builder.start();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    static SandboxProcess launch(List<String> command) {
        Process process = spawn(command);
        return new SandboxProcess(process, process.toHandle());
    }

    /// Starts a program that prints an empty line once its namespaces are set up, and then waits
    /// for a line. Meanwhile it is the last process of the chain, and so can be identified.
    static SandboxProcess start(List<String> command) {
        Process process = spawn(command);
        try {
            int first = process.getInputStream().read();
            if (first != '\n')
                throw new IOException(
                        first < 0
                                ? "a launcher exited"
                                : (char) first
                                        + new String(
                                                process.getInputStream().readNBytes(500), UTF_8));
            ProcessHandle program = lastOfChain(process.toHandle());
            // The pipe belongs to this JVM's user. A script that runs as nobody may open it again,
            // as /dev/stdout.
            Files.setPosixFilePermissions(
                    Path.of("/proc/" + program.pid() + "/fd/1"),
                    PosixFilePermissions.fromString("-w--w--w-"));
            process.getOutputStream().write('\n');
            process.getOutputStream().flush();
            return new SandboxProcess(process, program);
        } catch (IOException e) {
            kill(process);
            throw new UncheckedIOException(e.getMessage(), e);
        }
    }

    /// [ProcessHandle#children] reads the status of every process of the machine, which costs more
    /// than the probe that is being started. So the kernel's list is preferred, where it exists.
    private static ProcessHandle lastOfChain(ProcessHandle parent) throws IOException {
        Path list = Path.of("/proc/%1$s/task/%1$s/children".formatted(parent.pid()));
        Optional<ProcessHandle> child =
                Files.exists(list)
                        ? Files.readString(list)
                                .lines()
                                .findFirst()
                                .flatMap(pids ->
                                        ProcessHandle.of(Long.parseLong(pids.split(" ", 2)[0])))
                        : parent.children().findFirst();
        return child.isEmpty() ? parent : lastOfChain(child.get());
    }

    ProcessHandle program() {
        return program;
    }

    boolean isAlive() {
        return launcher.isAlive();
    }

    /// Returns true if the process has exited. An interrupt ends the wait, and stays set.
    boolean waitFor(Duration timeout) {
        try {
            return launcher.waitFor(timeout.toMillis(), TimeUnit.MILLISECONDS);
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
            return false;
        }
    }

    /// Waits for the exit, and kills the process if it takes longer.
    ExecResult finish(Duration timeout) {
        boolean timedOut = !waitFor(timeout);
        if (timedOut) kill();
        try {
            reader.join(Duration.ofSeconds(1));
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
        return new ExecResult(launcher.isAlive() ? -1 : launcher.exitValue(), output(), timedOut);
    }

    /// Kills from the bottom up, so that each launcher reaps its child.
    void kill() {
        kill(launcher);
    }

    static void kill(Process launcher) {
        List<ProcessHandle> descendants = launcher.descendants().toList();
        descendants.reversed().forEach(ProcessHandle::destroyForcibly);
        if (descendants.isEmpty()) launcher.toHandle().destroyForcibly();
        launcher.onExit()
                .completeOnTimeout(launcher, EXIT_TIMEOUT.toMillis(), TimeUnit.MILLISECONDS)
                .join()
                .toHandle()
                .destroyForcibly();
    }

    synchronized String output() {
        return output.toString();
    }

    private void readOutput() {
        byte[] buffer = new byte[8192];
        try (InputStream in = launcher.getInputStream()) {
            for (int count = in.read(buffer); count >= 0; count = in.read(buffer))
                append(new String(buffer, 0, count, UTF_8));
        } catch (IOException _) {
            // The output ends here.
        }
    }

    private synchronized void append(String text) {
        output.append(text).delete(0, Math.max(0, output.length() - MAX_OUTPUT_CHARS));
    }
}
