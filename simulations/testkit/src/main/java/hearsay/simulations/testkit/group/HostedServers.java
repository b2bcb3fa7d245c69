package hearsay.simulations.testkit.group;

import hearsay.client.connection.Reply;
import hearsay.gossip.model.SlotSet;
import hearsay.simulations.faults.fault.LiveTargetResolver;
import hearsay.simulations.faults.fault.TargetSelector.Role;
import hearsay.simulations.testkit.hosting.ServerGroup;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/// The operations of a non-cluster master, its replicas and the Sentinels that monitor them.
public class HostedServers extends Group implements ServerGroup {

    private final int serverCount;
    private final String masterName;

    /// Port of the master that all Sentinels agreed on when the test last waited.
    private int baselineMasterPort;

    /// @param backend has the master, then its replicas, then the Sentinels
    public HostedServers(Backend backend, int replicas, String masterName) {
        super(backend);
        serverCount = 1 + replicas;
        this.masterName = masterName;
    }

    private List<GroupNode> servers() {
        return nodes().subList(0, serverCount);
    }

    @Override
    List<GroupNode> sentinels() {
        return nodes().subList(serverCount, nodes().size());
    }

    @Override
    void forgetBaseline() {
        baselineMasterPort = ports()[0];
    }

    @Override
    public boolean isHealthy() {
        int master = agreedMasterPort();
        if (master == 0 || !node(master).isMaster()) return false;
        int runningCount = 0;
        for (var server : servers()) {
            if (!server.isResponsive()) continue;
            runningCount++;
            if (server.port() != master && !isSyncedReplicaOf(server, master)) return false;
        }
        for (var sentinel : sentinels()) {
            if (sentinel.isResponsive() && !isSentinelHealthy(sentinel, runningCount - 1))
                return false;
        }
        return true;
    }

    private static boolean isSyncedReplicaOf(GroupNode replica, int master) {
        var view = (ServerView) replica.view();
        return view != null && view.masterPort() == master && view.isInSync();
    }

    private boolean isSentinelHealthy(GroupNode sentinel, int replicas) {
        var view = (SentinelView) sentinel.view();
        long otherSentinels = sentinels().stream().filter(GroupNode::isResponsive).count() - 1;
        return view != null
                && view.isQuiet()
                && view.replicas() >= replicas
                && view.sentinels() >= otherSentinels;
    }

    /// Returns the port of the master that all running Sentinels report, or 0 if they disagree.
    /// Without Sentinels, returns the server that considers itself a master.
    int agreedMasterPort() {
        int agreedPort = 0;
        for (var sentinel : sentinels()) {
            if (!sentinel.isResponsive()) continue;
            var view = (SentinelView) sentinel.view();
            if (view == null || agreedPort != 0 && agreedPort != view.masterPort()) return 0;
            agreedPort = view.masterPort();
        }
        if (agreedPort != 0) return agreedPort;
        for (var server : servers()) if (server.isMaster()) return server.port();
        return 0;
    }

    @Override
    void recordBaseline() {
        int currentPort = agreedMasterPort();
        if (currentPort != 0) baselineMasterPort = currentPort;
    }

    @Override
    List<GroupNode> masters() {
        return List.of(node(master()));
    }

    @Override
    List<GroupNode> replicas(int masterPort) {
        return servers().stream()
                .filter(server ->
                        server.view() instanceof ServerView view && view.masterPort() == masterPort)
                .toList();
    }

    @Override
    GroupNode ownerOf(byte[] key) {
        return node(master());
    }

    @Override
    public LiveTargetResolver.Node<GroupNode> snapshot(GroupNode node) {
        if (sentinels().contains(node))
            return snapshot(node, Role.SENTINEL, Optional.empty(), SlotSet.EMPTY, 0);
        GroupNode master = node(master());
        return node == master
                ? snapshot(node, Role.MASTER, Optional.empty(), SlotSet.ALL, 0)
                : snapshot(node, Role.REPLICA, Optional.of(master), SlotSet.EMPTY, 0);
    }

    @Override
    public int master() {
        int agreedPort = agreedMasterPort();
        return agreedPort == 0 ? baselineMasterPort : agreedPort;
    }

    @Override
    public int master(int slot) {
        return master();
    }

    @Override
    public int failover() {
        disturb();
        recordBaseline();
        var initiator = sentinels().stream().filter(GroupNode::isResponsive).findFirst();
        if (initiator.isEmpty()) throw new IllegalStateException("no Sentinel is running");
        await(
                () -> tryStartFailover(initiator.get()),
                "a Sentinel knows a replica that it can promote");
        return awaitOrderedFailover();
    }

    int awaitOrderedFailover() {
        return awaitOrderedFailover(0, baselineMasterPort);
    }

    @Override
    public int awaitOrderedFailover(int slot, int oldMaster) {
        int port = awaitMasterOtherThan(oldMaster);
        recordOrderedFailover(port);
        return port;
    }

    public String masterName() {
        return masterName;
    }

    /// The master crashes last, or the Sentinels would start an election besides the ordered
    /// failover.
    @Override
    GroupNode replaceMaster(LiveTargetResolver.Node<GroupNode> master, Runnable crash) {
        if (master() == master.port() && master.value().isResponsive()) failover();
        crash.run();
        return node(awaitMasterOtherThan(master.port()));
    }

    /// Asks a Sentinel to start a failover, and returns false if it cannot yet. Right after another
    /// failover, a Sentinel has not discovered the replicas.
    private boolean tryStartFailover(GroupNode sentinel) {
        var reply = operator().call(sentinel, "SENTINEL", "FAILOVER", masterName);
        if (!(reply instanceof Reply.Failure failure)) return true;
        if (failure.code().equals("NOGOODSLAVE") || failure.code().equals("INPROG")) return false;
        throw new IllegalStateException(sentinel + " does not fail over: " + failure.text());
    }

    @Override
    public int awaitFailover(int slot, Duration timeout) {
        return awaitFailover(master(), () -> awaitMasterOtherThan(baselineMasterPort, timeout));
    }

    int awaitMasterOtherThan(int previousMasterPort) {
        return awaitMasterOtherThan(previousMasterPort, TIMEOUT);
    }

    private int awaitMasterOtherThan(int previousMasterPort, Duration timeout) {
        await(
                () -> {
                    int currentPort = agreedMasterPort();
                    return currentPort != 0
                            && currentPort != previousMasterPort
                            && node(currentPort).isMaster()
                            && haveSwitchedTo(currentPort);
                },
                timeout,
                (sentinels().isEmpty() ? "there is" : "all Sentinels report")
                        + " a master other than "
                        + previousMasterPort,
                () -> findFailoverObstacle(previousMasterPort));
        recordBaseline();
        return baselineMasterPort;
    }

    private Optional<String> findFailoverObstacle(int formerPort) {
        for (var server : servers())
            if (server.port() != formerPort && server.isResponsive() && server.isMaster())
                return Optional.of(
                        "%s acts as a master, but %s"
                                .formatted(
                                        server.port(),
                                        findCut()
                                                .orElse(
                                                        "it is not reported as the master everywhere")));
        return Optional.of(failoverConditions(node(formerPort)).describeObstacle());
    }

    @Override
    List<GroupNode> slotOwners() {
        return masters();
    }

    @Override
    FailoverConditions failoverConditions(GroupNode master) {
        List<GroupNode> voters = sentinels();
        return new FailoverConditions(
                master.port(),
                master.isResponsive() && voters.stream().noneMatch(voter -> isCut(master, voter)),
                voters.stream().anyMatch(HostedServers::suspectsMaster),
                replicas(master.port()).stream().anyMatch(GroupNode::isResponsive),
                FailoverConditions.Voters.SENTINELS,
                countReachable(voters, voters),
                voters.size());
    }

    private static boolean suspectsMaster(GroupNode sentinel) {
        return sentinel.isResponsive()
                && sentinel.view() instanceof SentinelView view
                && view.suspectsMaster();
    }

    /// The leader of a failover names the old master in SENTINEL MASTERS until it has reconfigured
    /// the replicas.
    private boolean haveSwitchedTo(int port) {
        return sentinels().stream()
                .filter(GroupNode::isResponsive)
                .allMatch(sentinel ->
                        sentinel.view() instanceof SentinelView view
                                && view.monitoredPort() == port);
    }
}
