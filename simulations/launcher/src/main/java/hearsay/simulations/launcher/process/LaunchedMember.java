package hearsay.simulations.launcher.process;

import hearsay.simulations.launcher.program.NodeAccess;
import hearsay.simulations.launcher.program.NodeKind;
import hearsay.simulations.launcher.program.ProcessIdentity;
import hearsay.simulations.launcher.program.RespConnection;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// A node of a launched cluster and the process that it runs in.
///
/// @param machine the name of the node's machine if reported by an agent; empty for the local
///   machine
public record LaunchedMember(
        String machine, String host, int port, NodeKind kind, ProcessIdentity identity) {

    public LaunchedMember(
            String machine, String host, int port, NodeKind kind, long pid, long startedMillis) {
        this(machine, host, port, kind, new ProcessIdentity(pid, startedMillis));
    }

    /// Creates a member on the local machine.
    public LaunchedMember(String host, int port, NodeKind kind, long pid, long startedMillis) {
        this("", host, port, kind, pid, startedMillis);
    }

    public long pid() {
        return identity.pid();
    }

    public long startedMillis() {
        return identity.startedMillis();
    }

    /// Returns this member as seen from another machine.
    public LaunchedMember onMachine(String machineName) {
        return new LaunchedMember(machineName, host, port, kind, identity);
    }

    public static LaunchedMember of(String host, int port, NodeKind kind, ProcessHandle process) {
        return new LaunchedMember("", host, port, kind, ProcessIdentity.of(process));
    }

    /// Returns a member for another node in the same process.
    LaunchedMember withPort(int otherPort) {
        return new LaunchedMember(machine, host, otherPort, kind, identity);
    }

    /// Returns the process if the pid still belongs to the one that was started. Always empty for a
    /// node on another machine.
    public Optional<ProcessHandle> process() {
        if (!machine.isEmpty()) return Optional.empty();
        return identity.handle();
    }

    /// Returns whether both nodes run in the same process.
    public boolean sharesProcessWith(LaunchedMember other) {
        return machine.equals(other.machine) && identity.equals(other.identity);
    }

    /// Returns the first node of each process.
    public static List<LaunchedMember> onePerProcess(List<LaunchedMember> members) {
        List<LaunchedMember> representatives = new ArrayList<>();
        for (LaunchedMember member : members)
            if (representatives.stream().noneMatch(member::sharesProcessWith))
                representatives.add(member);
        return representatives;
    }

    /// Returns the node's directory inside the cluster directory.
    public Path directory(Path clusterDirectory) {
        return clusterDirectory.resolve(Integer.toString(port));
    }

    /// Returns the node's data files.
    public NodeData data(Path clusterDirectory) {
        return new NodeData(new ProcessDirectory(directory(clusterDirectory)));
    }

    /// Connects to the node with the credentials and TLS settings of the cluster's directory.
    public RespConnection connect(Path clusterDirectory, int timeoutMillis) throws IOException {
        return connect(access(clusterDirectory), timeoutMillis);
    }

    /// Opens a connection that no client fault hits.
    public RespConnection connect(NodeAccess access, int timeoutMillis) throws IOException {
        return access.connect(host, port, timeoutMillis, kind.isHearsay());
    }

    /// Returns the credentials and TLS settings for connecting to the node.
    public NodeAccess access(Path clusterDirectory) {
        return new ProcessDirectory(directory(clusterDirectory)).access();
    }
}
