package hearsay.simulations.launcher.program;

import hearsay.node.host.HeapOptions;
import hearsay.node.remote.Jvm;
import hearsay.simulations.console.CommandFailedException;
import java.io.File;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;

/// Builds the java command line for one node, or several in one JVM. The launcher script builds the
/// same for `hearsay node`.
public final class NodeJvm {

    /// The system property that names the directory with node.jar, lib/ and jvm.options.
    public static final String HOME_PROPERTY = Installation.HOME_PROPERTY;

    private static final String ONLY_C1 = "-XX:TieredStopAtLevel=1";
    private static final Pattern AKKA_DIRECTIVE =
            Pattern.compile("(?im)^(hearsay-)?cluster-bus akka$");

    /// Akka runs much code a few times as it starts. Profiling that code for the optimizing
    /// compiler would nearly double the CPU time of a launch, so these JVMs trade throughput for a
    /// faster start.
    private static final List<String> AKKA_OPTIONS =
            List.of(ONLY_C1, "-D" + Jvm.REMOTING_PROPERTY + "=true");

    private NodeJvm() {}

    static List<String> command(List<Path> configurations, List<String> jvmOptions) {
        List<String> options = new ArrayList<>();
        if (jvmOptions.stream().noneMatch(option -> option.startsWith("-Xmx")))
            options.addAll(HeapOptions.forConfigFiles(configurations));
        options.addAll(jvmOptions);
        List<String> command = javaCommand(configurations.getFirst(), options);
        command.addAll(List.of("-cp", findJar("node").toString(), "hearsay.node.Main"));
        command.addAll(arguments(configurations));
        return command;
    }

    /// node.jar comes first because the class path must start with the one that the AOT cache was
    /// built from.
    static List<String> sentinel(Path configuration, List<String> jvmOptions) {
        // A Sentinel has no hot path, and the optimizing compiler would compete with its elections.
        List<String> options = new ArrayList<>(List.of(ONLY_C1));
        options.addAll(jvmOptions);
        List<String> command = javaCommand(configuration, options);
        String classPath = findJar("node") + File.pathSeparator + findJar("sentinel");
        command.addAll(
                List.of("-cp", classPath, "hearsay.sentinel.Main", configuration.toString()));
        return command;
    }

    /// Finds a module's jar next to node.jar, or in the module's build directory.
    private static Path findJar(String module) {
        Path home = Installation.home();
        Path installed = home.resolve(module + ".jar");
        Path built = home.resolve("../../" + module + "/target/" + module + ".jar").normalize();
        if (Files.exists(installed)) return installed;
        if (Files.exists(built)) return built;
        throw new CommandFailedException(
                "There is no " + installed + ": build it with mvn package.");
    }

    private static List<String> javaCommand(Path configuration, List<String> jvmOptions) {
        Path home = Installation.home();
        List<String> command = new ArrayList<>();
        command.add(LocalSystem.javaExecutable());
        command.addAll(readOptions(home.resolve("jvm.options")));
        Path cache = Installation.nodeCache();
        Path akkaCache = Installation.akkaCache();
        if (joinsAkkaCluster(configuration)) {
            command.addAll(AKKA_OPTIONS);
            if (Files.exists(akkaCache)) cache = akkaCache;
        }
        boolean isRecording =
                jvmOptions.stream().anyMatch(option -> option.startsWith("-XX:AOTCacheOutput"));
        if (Files.exists(cache) && !isRecording) command.add("-XX:AOTCache=" + cache);
        command.addAll(jvmOptions);
        return command;
    }

    private static boolean joinsAkkaCluster(Path configuration) {
        try {
            return AKKA_DIRECTIVE
                    .matcher(Files.readString(configuration, StandardCharsets.ISO_8859_1))
                    .find();
        } catch (IOException _) {
            // The node reports an unreadable file itself.
            return false;
        }
    }

    /// Returns `conf1 --and conf2 --and conf3`. The JVM uses the first node's bus port.
    public static List<String> arguments(List<Path> configurations) {
        List<String> arguments = new ArrayList<>();
        for (Path configuration : configurations) {
            if (!arguments.isEmpty()) arguments.add("--and");
            arguments.add(configuration.toString());
        }
        return arguments;
    }

    private static List<String> readOptions(Path file) {
        try {
            return Files.readAllLines(file).stream()
                    .filter(line -> !line.isBlank() && !line.startsWith("#"))
                    .toList();
        } catch (IOException e) {
            throw new CommandFailedException("Cannot read " + file + ": " + e.getMessage());
        }
    }
}
