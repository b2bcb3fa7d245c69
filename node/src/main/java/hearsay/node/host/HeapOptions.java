package hearsay.node.host;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;

import hearsay.node.command.Commands;
import hearsay.node.config.CommandLine;
import hearsay.node.config.ConfigException;
import hearsay.node.config.DiskConfigFiles;
import hearsay.node.config.LoadedConfig;
import hearsay.node.config.RedisConf;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/// Computes JVM heap options from the nodes' configuration. A JVM cannot change its own heap
/// options, so the launcher needs them before it starts one.
public final class HeapOptions {

    private HeapOptions() {}

    /// Prints the options for the launcher script, one per line. The first argument is the size
    /// given with `--heap`, or empty; the rest are the arguments of the node's `main`.
    public static void main(String[] arguments) {
        try {
            List<String> args = Arrays.asList(arguments).subList(1, arguments.length);
            var options =
                    arguments[0].isEmpty()
                            ? of(splitPerNode(args))
                            : HeapSize.validatedOptions(arguments[0]);
            options.forEach(System.out::println);
        } catch (StartupException failure) {
            System.err.println(failure.getMessage());
            System.exit(1);
        }
    }

    /// Splits the arguments at `--and` into one list per node.
    private static List<List<String>> splitPerNode(List<String> args) {
        List<List<String>> nodes = new ArrayList<>(List.of(new ArrayList<>()));
        for (var arg : args) {
            if (arg.equals("--and")) nodes.add(new ArrayList<>());
            else nodes.getLast().add(toByteString(arg));
        }
        return nodes;
    }

    /// Returns the options for nodes that share a JVM, given their configuration files.
    public static List<String> forConfigFiles(List<Path> configFiles) {
        return of(
                configFiles.stream().map(file -> List.of(toByteString(file.toString()))).toList());
    }

    private static List<String> of(List<List<String>> commandLines) {
        var nodes = new ArrayList<LoadedConfig>();
        try {
            for (var args : commandLines) nodes.add(readConfig(args));
        } catch (ConfigException _) {
            // The node reports the error itself when it starts.
            return List.of();
        }
        return HeapSize.options(nodes);
    }

    private static LoadedConfig readConfig(List<String> args) {
        return RedisConf.read(
                CommandLine.parse(args),
                new DiskConfigFiles(Path.of(""), System.in),
                Commands::isKnown);
    }

    private static String toByteString(String text) {
        return new String(text.getBytes(UTF_8), ISO_8859_1);
    }
}
