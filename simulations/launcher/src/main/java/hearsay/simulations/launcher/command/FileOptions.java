package hearsay.simulations.launcher.command;

import hearsay.node.version.ServerVersion;
import hearsay.simulations.console.CommandFailedException;
import hearsay.simulations.faults.fault.Topology;
import hearsay.simulations.faults.syntax.FileLine;
import hearsay.simulations.faults.syntax.ServerFiles;
import hearsay.simulations.launcher.program.NodeKind;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import picocli.CommandLine.Option;

/// The configuration files of `up`: its first arguments, and those of `--include`.
final class FileOptions {

    private static final String VERSION = "hearsay-version";

    @Option(
            names = "--include",
            paramLabel = "FILE",
            description =
                    "Your redis.conf or sentinel.conf, like a FILE before the directives. May be repeated.")
    private List<Path> included = new ArrayList<>();

    private Optional<ServerFiles> files = Optional.empty();

    /// The directives that the user has written, in a file or on the command line.
    private final List<List<String>> stated = new ArrayList<>();

    /// Reads the files, and removes their names from the arguments that no option has taken.
    void read(List<String> arguments) {
        List<Path> paths = new ArrayList<>();
        while (!arguments.isEmpty() && !arguments.getFirst().startsWith("-")) {
            String name = arguments.removeFirst();
            if (!Files.exists(Path.of(name)))
                throw CommandFailedException.usage(
                        "'%s' is neither an option of up nor a directive. No file has that name either."
                                .formatted(name));
            paths.add(Path.of(name));
        }
        paths.addAll(included);
        if (!paths.isEmpty()) files = Optional.of(new ServerFiles(paths));
    }

    boolean arePresent() {
        return files.isPresent();
    }

    boolean lackClusterMode() {
        return files.filter(each -> each.kind() != Topology.Kind.CLUSTER).isPresent();
    }

    Optional<ServerFiles.Monitor> monitor() {
        return files.flatMap(ServerFiles::monitor);
    }

    /// Returns the checked directives of the nodes: those of the files, and then the given ones.
    ///
    /// @param version the directive of `--version`
    List<List<String>> mergeWith(
            List<List<String>> given,
            NodeKind program,
            Optional<List<String>> version,
            PrintWriter out) {
        files.ifPresent(each -> each.ofServers(given).forEach(line -> stated.add(line.words())));
        stated.addAll(given);
        if (files.isPresent() && program.isHearsay()) {
            String id = version.map(List::getLast).orElse(ClusterLaunch.lastValue(given, VERSION));
            ServerVersion needed = files.get().requireVersion(ServerVersion.fromId(id));
            if (id.isEmpty() && needed != ServerVersion.DEFAULT) {
                stated.add(List.of(VERSION, needed.id()));
                out.printf("The nodes emulate %s, which accepts your files.%n", needed.id());
            }
            // The servers accept some obsolete directives, and ignore them.
            stated.removeIf(
                    line -> !given.contains(line) && !UpDirectives.isKnown(line.getFirst()));
        }
        return UpDirectives.complete(stated, program);
    }

    void addSentinelsTo(LaunchPlan plan) {
        if (monitor().isEmpty()) return;
        plan.parallelSyncs(monitor().get().parallelSyncs());
        files.orElseThrow().ofSentinels().forEach(line -> plan.sentinelDirective(line.words()));
        for (FileLine option : monitor().get().options()) {
            var words = new ArrayList<>(option.words());
            words.set(2, plan.masterName);
            plan.sentinelDirective(words);
        }
    }

    /// @param effective the directives with those that the launcher has added
    void printChanges(List<List<String>> effective, PrintWriter out) {
        List<String> added =
                effective.stream()
                        .filter(line -> !stated.contains(line))
                        .map(List::getFirst)
                        .filter(name -> name.matches("user|master(user|auth)"))
                        .toList();
        files.flatMap(each -> each.describeChanges(added)).ifPresent(out::println);
    }
}
