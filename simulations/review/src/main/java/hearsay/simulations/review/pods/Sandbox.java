package hearsay.simulations.review.pods;

import hearsay.simulations.console.CommandFailedException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.DirectoryIteratorException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// The outer sandbox of a deployment: user, mount, process and network namespaces that show nothing
/// of this machine but its system programs. Each container is another bubblewrap inside it.
///
/// ```
/// /usr/bin, /usr/lib ...   this machine's, read-only
/// /stage                   written by this JVM, read-only inside: images, ConfigMaps, hosts files
/// /work                    a tmpfs of limited size: volumes and the containers' root directories
/// ```
///
/// The JVM never opens a path that a container can write, so a symbolic link cannot mislead it.
/// Process 1 reads from the JVM, so every process inside dies with the JVM. Root runs all of it as
/// `nobody`, because the kernel exempts root from the limit on processes.
final class Sandbox implements AutoCloseable {

    static final List<String> LIBRARY_DIRECTORIES =
            List.of("/lib", "/lib64", "/usr/lib", "/usr/lib64", "/usr/libexec");

    private static final List<String> PROGRAM_DIRECTORIES =
            List.of("/usr/bin", "/bin", "/usr/sbin", "/sbin");

    private static final String REQUIREMENTS =
            "Scripts run only in a sandbox, which needs Linux with unprivileged user namespaces, and bubblewrap 0.8 or newer. On Debian or Ubuntu: apt-get install bubblewrap busybox iproute2 util-linux.";

    private static final int NOBODY = 65_534;
    private static final int PAGE_BYTES = 4096;
    private static final Duration SETUP_TIMEOUT = Duration.ofSeconds(30);
    private static final Duration WATCH_INTERVAL = Duration.ofMillis(200);

    private final SandboxLimits limits;
    private final Path stage;
    private final List<String> launcher = new ArrayList<>(List.of("setsid", "setpriv", "--nnp"));
    private final Process janitor;
    private volatile @Nullable SandboxProcess holder;
    private volatile Optional<String> exceededLimit = Optional.empty();

    /// @throws CommandFailedException if this machine cannot provide the sandbox
    Sandbox(SandboxLimits limits) {
        this.limits = limits;
        for (String program :
                List.of("bwrap", "busybox", "bash", "ip", "nsenter", "setpriv", "setsid"))
            if (systemProgram(program).isEmpty()) throw unavailable(program + " is not installed");
        try {
            stage = Files.createTempDirectory("hearsay-pods-");
        } catch (IOException e) {
            throw unavailable(e.toString());
        }
        // A shutdown hook would race with the threads that still write there, and miss SIGKILL.
        janitor =
                SandboxProcess.spawn(
                        List.of(
                                "setsid",
                                "sh",
                                "-c",
                                "read -r _; rm -rf \"$0\"",
                                stage.toString()));
        try {
            if (Files.getAttribute(stage, "unix:uid").equals(0)) {
                Files.setAttribute(stage, "unix:uid", NOBODY);
                launcher.addAll(
                        List.of("--reuid=" + NOBODY, "--regid=" + NOBODY, "--clear-groups"));
            }
            holder = startHolder();
            run(
                    "bwrap --unshare-user --disable-userns --unshare-pid --ro-bind / / --proc /proc true");
        } catch (IOException | UncheckedIOException e) {
            close();
            throw unavailable(String.valueOf(e.getMessage()));
        }
        Thread.ofPlatform().daemon().name("sandbox-limits").start(this::enforceLimits);
    }

    static CommandFailedException unavailable(String reason) {
        return CommandFailedException.usage(
                "Cannot create the sandbox: %s. %s".formatted(reason.strip(), REQUIREMENTS));
    }

    /// Finds a program that is visible inside the sandbox.
    static Optional<Path> systemProgram(String name) {
        return PROGRAM_DIRECTORIES.stream()
                .map(directory -> Path.of(directory, name))
                .filter(Files::isExecutable)
                .findFirst();
    }

    /// A container may mount its own /proc only if one without bubblewrap's covers is visible.
    private SandboxProcess startHolder() {
        List<String> command = new ArrayList<>(launcher);
        command.addAll(
                words(
                        "bwrap --unshare-user --uid 0 --gid 0 --cap-add ALL --unshare-pid --as-pid-1 --unshare-net --unshare-ipc --unshare-uts --proc /proc --dev /dev --dir /tmp --dir /run --symlink /run /var/run --chdir /"));
        Stream.concat(PROGRAM_DIRECTORIES.stream(), LIBRARY_DIRECTORIES.stream())
                .forEach(path -> command.addAll(List.of("--ro-bind-try", path, path)));
        command.addAll(List.of("--ro-bind", stage.toString(), "/stage"));
        command.addAll(words("--size %s --tmpfs /work bash -c".formatted(limits.diskBytes())));
        command.add("busybox mount -t proc proc /proc && echo && read && read");
        return SandboxProcess.start(command);
    }

    static List<String> words(String text) {
        return List.of(text.split(" ", -1));
    }

    /// Returns the directory that is `/stage` inside.
    Path stage() {
        return stage;
    }

    /// Runs a script of this package, never one of the user's.
    ///
    /// @throws UncheckedIOException if it fails
    String run(String script, String... arguments) {
        List<String> command = new ArrayList<>(List.of("bash", "-ec", script, "bash"));
        command.addAll(List.of(arguments));
        ExecResult result = SandboxProcess.launch(inside(command)).finish(SETUP_TIMEOUT);
        if (!result.succeeded()) throw new UncheckedIOException(new IOException(result.output()));
        return result.output();
    }

    /// Returns the command line that runs a command in the outer sandbox.
    List<String> inside(List<String> command) {
        return enter("--mount --net --pid --ipc --uts --root --wd", command);
    }

    /// Returns the command line that runs a command in the container of this process.
    List<String> insideContainer(long pid, List<String> command) {
        List<String> nested =
                new ArrayList<>(
                        words(
                                "nsenter --preserve-credentials --user --mount --net --pid --ipc --uts --root --wd --target "
                                        + pid));
        nested.addAll(command);
        return enter("--net", nested);
    }

    private List<String> enter(String namespaces, List<String> command) {
        SandboxProcess running = holder;
        if (running == null || !running.isAlive())
            throw new UncheckedIOException(new IOException("the sandbox has stopped"));
        List<String> line = new ArrayList<>(launcher);
        line.addAll(
                words(
                        "nsenter --preserve-credentials --user %s --target %s prlimit --core=0 --nproc=%s --as=%s --fsize=%s"
                                .formatted(
                                        namespaces,
                                        running.program().pid(),
                                        limits.taskCount(),
                                        limits.memoryBytes(),
                                        limits.diskBytes())));
        line.addAll(command);
        return line;
    }

    /// Returns a clause if the sandbox was stopped because it exceeded a limit.
    Optional<String> exceededLimit() {
        return exceededLimit;
    }

    /// Only a control group could limit the memory of all processes together, and users have none.
    private void enforceLimits() {
        SandboxProcess running = holder;
        long deadline = System.nanoTime() + limits.lifetime().toNanos();
        while (running != null && !running.waitFor(WATCH_INTERVAL)) {
            if (System.nanoTime() > deadline)
                exceededLimit =
                        Optional.of(
                                "it ran for more than %s s"
                                        .formatted(limits.lifetime().toSeconds()));
            else if (residentBytes(running.program().pid()) > limits.memoryBytes())
                exceededLimit =
                        Optional.of(
                                "it used more than %s MB of memory"
                                        .formatted(limits.memoryBytes() >> 20));
            if (exceededLimit.isPresent()) running.kill();
        }
    }

    private static long residentBytes(long holderPid) {
        long pages = 0;
        try (DirectoryStream<Path> processes =
                Files.newDirectoryStream(Path.of("/proc/" + holderPid + "/root/proc"), "[0-9]*")) {
            for (Path process : processes) pages += residentPages(process);
        } catch (IOException | DirectoryIteratorException _) {
            return 0;
        }
        return pages * PAGE_BYTES;
    }

    private static long residentPages(Path process) {
        try {
            return Long.parseLong(words(Files.readString(process.resolve("statm"))).get(1));
        } catch (IOException _) {
            return 0;
        }
    }

    /// The janitor removes the stage when its input ends: here, or at the exit of the JVM.
    @Override
    public void close() {
        SandboxProcess running = holder;
        if (running != null) running.kill();
        try {
            janitor.getOutputStream().close();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        janitor.onExit().join();
    }
}
