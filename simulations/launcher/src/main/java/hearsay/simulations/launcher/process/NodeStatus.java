package hearsay.simulations.launcher.process;

import hearsay.node.remote.MembershipView;
import hearsay.simulations.launcher.program.NodeAccess;
import hearsay.simulations.launcher.program.NodeKind;
import hearsay.simulations.launcher.program.RespConnection;
import hearsay.simulations.launcher.program.RespConnection.ErrorReplyException;
import hearsay.simulations.launcher.reshard.ClusterNodesLine;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executors;

/// The result of probing a node once.
///
/// @param report the node's replies; empty if it did not answer
/// @param savedNodes the cluster view that it last saved in nodes.conf
public record NodeStatus(
        LaunchedMember member,
        Condition condition,
        Optional<NodeReport> report,
        List<ClusterNodesLine> savedNodes) {

    /// The state of the node's process.
    public enum Condition {
        RUNNING,
        /// Running, but rejects the launcher's credentials.
        LOCKED,
        PAUSED,
        GONE
    }

    /// A node's report about itself and the cluster.
    ///
    /// @param nodes CLUSTER NODES; empty without cluster mode
    /// @param clusterState `ok` or `fail`; `ok` without cluster mode
    /// @param replication the fields of INFO, at least of the sections replication, keyspace and
    ///   errorstats
    /// @param currentEpoch the highest epoch that the node has seen; 0 without cluster mode
    /// @param sentinelStatus a Sentinel's report about its master; empty for a data node, or if no
    ///   master is monitored
    /// @param akka its JVM's view of the Akka cluster, if it is in one
    public record NodeReport(
            List<ClusterNodesLine> nodes,
            String clusterState,
            Map<String, String> replication,
            long currentEpoch,
            Optional<SentinelStatus> sentinelStatus,
            Optional<MembershipView> akka) {

        /// Creates the report of a data node.
        public NodeReport(
                List<ClusterNodesLine> nodes,
                String clusterState,
                Map<String, String> replication,
                long currentEpoch) {
            this(
                    nodes,
                    clusterState,
                    replication,
                    currentEpoch,
                    Optional.empty(),
                    Optional.empty());
        }

        /// Returns a peer from which this node has not had a PONG yet.
        public Optional<ClusterNodesLine> findUnheardPeer() {
            return nodes.stream()
                    .filter(line -> !line.isMyself() && !line.hasAnswered())
                    .findFirst();
        }

        public boolean isMaster() {
            return "master".equals(replication.get("role"));
        }

        public boolean isLinkUp() {
            return "up".equals(replication.get("master_link_status"));
        }

        /// Returns whether a replica has been in sync with its master since it started.
        public boolean hasReplicated() {
            return isLinkUp() || longField("master_link_down_since_seconds") >= 0;
        }

        public boolean isSyncing() {
            return "1".equals(replication.get("master_sync_in_progress"));
        }

        public int masterPort() {
            return (int) longField("master_port");
        }

        /// Returns the replication offset in bytes, as a master or as a replica.
        public long offset() {
            return longField(isMaster() ? "master_repl_offset" : "slave_repl_offset");
        }

        private long longField(String field) {
            String text = replication.getOrDefault(field, "");
            return text.isEmpty() ? 0 : Long.parseLong(text);
        }
    }

    private static final int TIMEOUT_MILLIS = 1000;

    /// Probes every node of the cluster in this directory, one at a time.
    public static List<NodeStatus> probeAll(Path directory, StateFile state) {
        return state.members().stream().map(m -> of(m, directory, state.isClusterMode())).toList();
    }

    /// Probes all nodes concurrently, because sequential probes are slow on a network with latency.
    public static List<NodeStatus> probeAllConcurrently(Path directory, StateFile state) {
        // Not virtual threads: see LaunchedClusterView.invokeAll.
        try (var executor = Executors.newCachedThreadPool()) {
            List<CompletableFuture<NodeStatus>> futures =
                    state.members().stream()
                            .map(m ->
                                    CompletableFuture.supplyAsync(
                                            () -> of(m, directory, state.isClusterMode()),
                                            executor))
                            .toList();
            return futures.stream().map(CompletableFuture::join).toList();
        }
    }

    public static NodeStatus of(LaunchedMember member, Path cluster, boolean clusterMode) {
        var directory = new ProcessDirectory(member.directory(cluster));
        Optional<ProcessHandle> process = member.process();
        List<ClusterNodesLine> savedNodes = directory.readNodesConf();
        if (process.isEmpty())
            return new NodeStatus(member, Condition.GONE, Optional.empty(), savedNodes);
        if (Signal.isStopped(process.get()))
            return new NodeStatus(member, Condition.PAUSED, Optional.empty(), savedNodes);
        return probe(member, directory.access(), clusterMode, savedNodes);
    }

    /// Probes a node, on any machine, whose process is assumed to be running.
    public static NodeStatus probe(
            LaunchedMember member,
            NodeAccess access,
            boolean clusterMode,
            List<ClusterNodesLine> savedNodes) {
        try (RespConnection node = member.connect(access, TIMEOUT_MILLIS)) {
            return new NodeStatus(
                    member,
                    Condition.RUNNING,
                    Optional.of(query(node, member.kind(), clusterMode)),
                    savedNodes);
        } catch (IOException e) {
            return new NodeStatus(
                    member,
                    isRefusedLogin(e) ? Condition.LOCKED : Condition.RUNNING,
                    Optional.empty(),
                    savedNodes);
        }
    }

    public static boolean isRefusedLogin(IOException error) {
        return error instanceof ErrorReplyException
                && String.valueOf(error.getMessage()).matches("(?s)(NOAUTH|WRONGPASS|NOPERM).*");
    }

    /// Opens a connection, and authenticates if the node requires it.
    public static RespConnection connect(
            LaunchedMember member, ProcessDirectory directory, int timeoutMillis)
            throws IOException {
        return member.connect(directory.access(), timeoutMillis);
    }

    static NodeReport query(RespConnection node, NodeKind kind, boolean clusterMode)
            throws IOException {
        String section = kind.isSentinel() ? "sentinel" : "replication";
        // Redis before 7.0 accepts only one section.
        Map<String, String> info =
                kind.isHearsay()
                        ? node.callForFields("INFO", section, "akka", "keyspace", "errorstats")
                        : node.callForFields("INFO", kind.isSentinel() ? section : "default");
        var akka = MembershipView.parse(info);
        if (kind.isSentinel())
            return new NodeReport(List.of(), "ok", Map.of(), 0, SentinelStatus.of(info), akka);
        if (!clusterMode) return new NodeReport(List.of(), "ok", info, 0, Optional.empty(), akka);
        Map<String, String> cluster = node.callForFields("CLUSTER", "INFO");
        return new NodeReport(
                ClusterNodesLine.parseAll(node.call("CLUSTER", "NODES")),
                cluster.getOrDefault("cluster_state", "fail"),
                info,
                Long.parseLong(cluster.getOrDefault("cluster_current_epoch", "0")),
                Optional.empty(),
                akka);
    }
}
