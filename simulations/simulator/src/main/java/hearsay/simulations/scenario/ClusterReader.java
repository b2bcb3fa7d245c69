package hearsay.simulations.scenario;

import hearsay.node.version.ServerVersion;
import hearsay.simulations.world.Location;
import hearsay.simulations.world.ObservedNode;
import hearsay.simulations.world.Original;
import hearsay.simulations.world.ReportedData;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.ServiceLoader;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Supplier;

/// Reads the topology of a real cluster, for a scenario that models it.
///
/// The simulator cannot parse cluster descriptions itself, so it loads an implementation from the
/// class path through `ServiceLoader`.
public interface ClusterReader {

    /// A real deployment, in a form that a scenario can copy.
    ///
    /// @param nodes the servers in the order of their ports in the copy, each with its own
    ///   directives
    /// @param version the server version to emulate; empty if unknown
    /// @param directives those that all servers share
    /// @param shown for each server, the settings that the input shows, whether they are copied or
    ///   not. They are in the form of CONFIG GET, without addresses, paths and passwords
    /// @param group present if it has Sentinels
    /// @param data present if the input has INFO with `used_memory`; throws
    ///   [IllegalArgumentException] if that cannot be used
    record Model(
            List<ObservedNode> nodes,
            Optional<ServerVersion> version,
            Optional<Duration> nodeTimeout,
            SortedMap<String, String> directives,
            List<SortedMap<String, String>> shown,
            Optional<SentinelGroup> group,
            Original original,
            Optional<Supplier<ReportedData>> data) {

        static final Model NONE =
                new Model(
                        List.of(),
                        Optional.empty(),
                        Optional.empty(),
                        new TreeMap<>(),
                        List.of(),
                        Optional.empty(),
                        Original.NONE,
                        Optional.empty());

        /// Returns the value of the first server that shows a setting.
        Optional<String> shownValue(String name) {
            return shown.stream()
                    .flatMap(server -> Optional.ofNullable(server.get(name)).stream())
                    .findFirst();
        }

        boolean shows(String name) {
            return directives.containsKey(name) || shownValue(name).isPresent();
        }

        boolean isOnlyData() {
            return nodes.isEmpty() && data.isPresent();
        }
    }

    /// @param priorities the priority of each replica
    /// @param places the place of each Sentinel
    record SentinelGroup(
            int sentinels,
            int quorum,
            List<Integer> priorities,
            Duration downAfter,
            Duration failoverTimeout,
            int parallelSyncs,
            List<String> options,
            List<Location> places) {}

    /// @param file the description of the cluster
    /// @param locationsFile the file that maps each address to a machine and a zone
    /// @throws IllegalArgumentException if the input is invalid, stating what was recognized and
    ///   what was expected
    Model read(Path file, Optional<Path> locationsFile, int firstPort, ScenarioTargets targets);

    /// Returns the reader on the class path, or a fallback that reports that there is none.
    static ClusterReader load() {
        return ServiceLoader.load(ClusterReader.class, ClusterReader.class.getClassLoader())
                .findFirst()
                .orElse((file, locationsFile, firstPort, targets) -> {
                    throw new IllegalArgumentException(
                            "this program cannot read "
                                    + file
                                    + "; use nodes { … }, or run it with ./hearsay sim");
                });
    }
}
