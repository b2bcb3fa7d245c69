package hearsay.simulations.simulator.run.syntax;

import hearsay.node.version.ServerVersion;
import hearsay.simulations.faults.fault.Topology;
import hearsay.simulations.simulator.run.scenario.ScenarioTargets;
import hearsay.simulations.simulator.world.Location;
import hearsay.simulations.simulator.world.ObservedNode;
import hearsay.simulations.simulator.world.Original;
import hearsay.simulations.simulator.world.ReportedData;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.ServiceLoader;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Consumer;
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
    /// @param kindOfFiles present for configuration files, which list no members
    record Model(
            List<ObservedNode> nodes,
            Optional<ServerVersion> version,
            Optional<Duration> nodeTimeout,
            SortedMap<String, String> directives,
            List<SortedMap<String, String>> shown,
            Optional<SentinelGroup> group,
            Original original,
            Optional<Supplier<ReportedData>> data,
            Optional<Topology.Kind> kindOfFiles) {

        static final Model NONE =
                new Model(
                        List.of(),
                        Optional.empty(),
                        Optional.empty(),
                        new TreeMap<>(),
                        List.of(),
                        Optional.empty(),
                        Original.NONE,
                        Optional.empty(),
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

        /// Returns whether the scenario must add the topology.
        boolean listsNoMembers() {
            return nodes.isEmpty() && (data.isPresent() || kindOfFiles.isPresent());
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

    /// @param files the description of the cluster, or several configuration files
    /// @param locationsFile the file that maps each address to a machine and a zone
    /// @throws IllegalArgumentException if the input is invalid, stating what was recognized and
    ///   what was expected
    Model read(
            List<Path> files, Optional<Path> locationsFile, int firstPort, ScenarioTargets targets);

    /// Returns a reader that passes each file that the input includes to [ReadOptions#fileCheck].
    default ClusterReader checking(Consumer<Path> fileCheck) {
        return this;
    }

    /// Returns the reader on the class path, or a fallback that reports that there is none.
    static ClusterReader load() {
        return ServiceLoader.load(ClusterReader.class, ClusterReader.class.getClassLoader())
                .findFirst()
                .orElse((files, _, _, _) -> {
                    throw new IllegalArgumentException(
                            "this program cannot read "
                                    + files.getFirst()
                                    + "; use nodes { … }, or run it with ./hearsay sim");
                });
    }
}
