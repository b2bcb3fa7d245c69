package hearsay.simulations.launcher.machines;

import hearsay.simulations.launcher.packets.DirectedLink;
import hearsay.simulations.launcher.process.StateFile;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;

/// A request to one machine's agent. Files are named by their path in the cluster's directory, as
/// in `7003/redis.conf`.
///
/// @param <R> the reply
public sealed interface AgentRequest<R extends JsonSerializable> {

    record Ping() implements AgentRequest<Pong> {}

    record Describe() implements AgentRequest<MachineInfo> {}

    /// @param logOffsets the bytes of each log that the caller has, by port; empty to get no logs
    record GetNodes(Optional<Map<Integer, Long>> logOffsets) implements AgentRequest<NodeReport> {}

    /// Names the first of the ports that is in use; the output is empty if all are free.
    record CheckPorts(String ip, List<Integer> ports) implements AgentRequest<Output> {}

    /// Cuts nodes off from each other, including nodes on other machines.
    record SetCuts(SortedSet<DirectedLink> cuts) implements AgentRequest<Output> {}

    record WriteFiles(Map<String, String> files) implements AgentRequest<Output> {}

    /// Files that do not exist are omitted from the reply.
    record ReadFiles(List<String> paths) implements AgentRequest<FileContents> {}

    /// Runs a `hearsay` command on the machine's nodes.
    record Run(List<String> args) implements AgentRequest<Output> {}

    /// @param incarnation changes when the agent restarts, and so forgets its pending requests
    record Pong(long incarnation) implements JsonSerializable {}

    record MachineInfo(int cores, long memoryBytes, long nodes, String version)
            implements JsonSerializable {}

    record Output(int exitCode, String text) implements JsonSerializable {}

    record FileContents(Map<String, String> files) implements JsonSerializable {}

    /// @param state the lines of the machine's hearsay.state; empty if it has no nodes
    /// @param inactive the nodes whose process is paused or not running, by port
    /// @param logs the next bytes of each log, by port
    /// @param files the files that commands need to access the cluster
    record NodeReport(
            long memoryBytes,
            List<String> state,
            Map<Integer, InactiveNode> inactive,
            Map<Integer, byte[]> logs,
            Set<DirectedLink> cuts,
            Map<String, String> files)
            implements JsonSerializable {

        public static NodeReport withoutNodes(long memoryBytes) {
            return new NodeReport(memoryBytes, List.of(), Map.of(), Map.of(), Set.of(), Map.of());
        }

        public Optional<StateFile> stateFile() {
            return state.isEmpty() ? Optional.empty() : Optional.of(StateFile.parse(state));
        }
    }

    record InactiveNode(boolean paused, String nodesConf) {}
}
