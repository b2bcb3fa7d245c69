package hearsay.simulations.launcher.command;

import hearsay.simulations.console.CommandFailedException;
import hearsay.simulations.console.ProgramName;
import hearsay.simulations.launcher.process.ProcessDirectory;
import hearsay.simulations.launcher.process.Signal;
import hearsay.simulations.launcher.program.LocalSystem;
import java.io.IOException;
import java.io.PrintWriter;
import java.lang.ProcessBuilder.Redirect;
import java.lang.management.ManagementFactory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/// Records AOT caches in the background after the first `hearsay up`. The user gets a cluster
/// immediately, and later processes start faster.
final class AotTraining {

    /// The system property that the launcher script sets when there are no caches yet. Its value is
    /// the prefix for the cache file names.
    private static final String TRAIN_PROPERTY = "hearsay.train";

    private AotTraining() {}

    /// Starts the training in the background, at the lowest CPU priority.
    static void begin(PrintWriter out, boolean withAkka) throws IOException {
        String cachePrefix = System.getProperty(TRAIN_PROPERTY);
        if (cachePrefix == null) return;
        List<String> command = new ArrayList<>(ProcessDirectory.DETACH_PREFIX);
        command.addAll(List.of("nice", "-n", "19"));
        command.addAll(launcher(List.of(), "train", cachePrefix));
        if (withAkka) command.add("--akka");
        try {
            Files.createDirectories(Path.of(cachePrefix).toAbsolutePath().getParent());
            new ProcessBuilder(command)
                    .redirectInput(Redirect.from(Path.of("/dev/null").toFile()))
                    .redirectErrorStream(true)
                    .redirectOutput(Path.of(cachePrefix + "-training.log").toFile())
                    .start();
        } catch (IOException _) {
            // The cache directory is not writable. Hearsay also works without a cache.
            return;
        }
        out.println();
        out.println(
                "Recording an AOT cache in the background for a few seconds; afterwards nodes start faster.");
    }

    /// Returns the command line that starts another launcher with this JVM's options.
    ///
    /// @param extraOptions additional JVM options
    static List<String> launcher(List<String> extraOptions, String... arguments) {
        List<String> command = new ArrayList<>();
        command.add(LocalSystem.javaExecutable());
        command.addAll(jvmOptions());
        command.addAll(extraOptions);
        command.addAll(List.of("-cp", System.getProperty("java.class.path", "")));
        command.add(ProgramName.MAIN_CLASS);
        command.addAll(List.of(arguments));
        return command;
    }

    /// Returns this JVM's options, without those that concern AOT caches.
    static List<String> jvmOptions() {
        return ManagementFactory.getRuntimeMXBean().getInputArguments().stream()
                .filter(option ->
                        !option.startsWith("-XX:AOT") && !option.startsWith("-D" + TRAIN_PROPERTY))
                .toList();
    }

    /// Returns the options with which a JVM records a cache. The cache holds no machine code,
    /// because a release ships it to machines with other processors.
    static List<String> recordingOptions(String file) {
        return List.of(
                "-XX:AOTCacheOutput=" + file,
                "-XX:+UnlockDiagnosticVMOptions",
                "-XX:-AOTAdapterCaching",
                "-XX:-AOTStubCaching");
    }

    /// Kills a process and all its descendants immediately. In a graceful shutdown, a recording JVM
    /// would first write its cache.
    static void kill(ProcessHandle process) {
        List<ProcessHandle> processTree = new ArrayList<>(List.of(process));
        try {
            // Stop the process so that it cannot spawn children while we list them.
            Signal.STOP.to(process);
        } catch (CommandFailedException _) {
            // The process has exited, but its children may still be running.
        }
        process.descendants().forEach(processTree::add);
        processTree.forEach(Signal.KILL::to);
    }
}
