package hearsay.simulations.dev.experiment.histories.servers;

import hearsay.simulations.claims.plain.ServerProgram;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;

/// The configuration that all sides of a comparison share.
///
/// @param programs the servers that the nodes run in turn; with two, every shard starts out mixed
public record ServerSetup(List<ServerProgram> programs, Duration nodeTimeout) {

    ServerProgram programOf(int node) {
        return programs.get(node % programs.size());
    }

    /// Returns the directives other than addresses and paths. Nothing is persisted but nodes.conf.
    SortedMap<String, String> directives() {
        return new TreeMap<>(
                Map.of(
                        "cluster-enabled", "yes",
                        "cluster-node-timeout", Long.toString(nodeTimeout.toMillis()),
                        "rdb-del-sync-files", "yes",
                        "repl-diskless-sync-delay", "0"));
    }

    String releases() {
        return programs.stream().map(ServerProgram::release).collect(Collectors.joining("+"));
    }
}
