package hearsay.simulations.simulator.world.binary;

import hearsay.node.version.ServerVersion;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/// The real servers that the processes of a world run.
///
/// @param initial the programs that the nodes and Sentinels take in turn, in the order of their
///   ports; an empty one stands for the model
/// @param upgrades the programs that a node runs after it has been upgraded
/// @param named the programs that the scenario itself gives to single nodes, by their names there
public record ServerPlan(
        List<Optional<ServerProgram>> initial,
        List<ServerProgram> upgrades,
        SortedMap<String, ServerProgram> named) {

    /// The plan of a world in which every process is modelled.
    public static final ServerPlan MODEL = new ServerPlan(List.of(Optional.empty()), List.of());

    public ServerPlan {
        initial = List.copyOf(initial);
        upgrades = List.copyOf(upgrades);
        named = Collections.unmodifiableSortedMap(new TreeMap<>(named));
    }

    public ServerPlan(List<Optional<ServerProgram>> initial, List<ServerProgram> upgrades) {
        this(initial, upgrades, new TreeMap<>());
    }

    public ServerPlan withNamed(SortedMap<String, ServerProgram> programs) {
        return new ServerPlan(initial, upgrades, programs);
    }

    public boolean hasRealServers() {
        return initial.stream().anyMatch(Optional::isPresent) || !named.isEmpty();
    }

    /// Returns the program of the process with this 0-based index; empty for the model.
    public Optional<ServerProgram> programOf(int index) {
        return initial.get(index % initial.size());
    }

    /// Returns the program of the version's release line, preferring the upgrades.
    public Optional<ServerProgram> find(ServerVersion version) {
        return programs().reversed().stream()
                .filter(program -> program.release().isSameLine(version.release()))
                .findFirst();
    }

    /// Returns all programs, the upgrades last.
    public List<ServerProgram> programs() {
        return Stream.of(
                        named.values().stream(),
                        initial.stream().flatMap(Optional::stream),
                        upgrades.stream())
                .flatMap(programs -> programs)
                .toList();
    }

    /// Returns the names of what runs, such as `Redis 7.2.11` and `the model`.
    public List<String> describe() {
        return Stream.concat(
                        initial.stream()
                                .map(program ->
                                        program.map(ServerProgram::describe).orElse("the model")),
                        upgrades.stream().map(ServerProgram::describe))
                .distinct()
                .toList();
    }

    /// Returns the names of some programs, such as `Redis 7.2.11 and the model`.
    public static String describe(List<Optional<ServerProgram>> programs) {
        return String.join(" and ", new ServerPlan(programs, List.of()).describe());
    }
}
