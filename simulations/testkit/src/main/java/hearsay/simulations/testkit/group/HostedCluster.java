package hearsay.simulations.testkit.group;

import hearsay.gossip.bus.BusMessage;
import hearsay.gossip.migration.MigrationDialect;
import hearsay.gossip.model.SlotSet;
import hearsay.gossip.routing.HashSlot;
import hearsay.node.version.ServerVersion;
import hearsay.simulations.faults.fault.Fault;
import hearsay.simulations.faults.fault.LiveTargetResolver;
import hearsay.simulations.faults.fault.TargetSelector.Role;
import hearsay.simulations.testkit.hosting.ClusterGroup;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// The operations of a Redis Cluster.
public final class HostedCluster extends Group implements ClusterGroup {

    private static final int MIGRATE_TIMEOUT_MILLIS = 5_000;

    private final Set<HostedAtomicMove.Hold> staleHolds = new LinkedHashSet<>();
    private final ClusterRoles roles;

    public HostedCluster(Backend backend) {
        super(backend);
        roles = new ClusterRoles(backend);
    }

    @Override
    void forgetBaseline() {
        roles.clearBaseline();
    }

    @Override
    public boolean isHealthy() {
        return roles.isHealthy();
    }

    @Override
    void recordBaseline() {
        roles.recordBaseline();
    }

    @Override
    List<GroupNode> replicas(int masterPort) {
        return roles.replicasOf(node(masterPort));
    }

    @Override
    GroupNode ownerOf(byte[] key) {
        return roles.master(HashSlot.of(key));
    }

    @Override
    public LiveTargetResolver.Node<GroupNode> snapshot(GroupNode node) {
        MemberView ownView = node.memberView();
        Optional<MemberView> view =
                Stream.concat(Stream.of(node), nodes().stream())
                        .map(GroupNode::memberView)
                        .filter(Objects::nonNull)
                        .findFirst();
        Optional<GroupNode> master = view.map(v -> v.masters().get(node.id())).map(roles::byId);
        return snapshot(
                node,
                master.isPresent() ? Role.REPLICA : Role.MASTER,
                master,
                view.map(v -> v.owners().get(node.id())).orElse(SlotSet.EMPTY),
                ownView == null ? -1 : ownView.configEpoch());
    }

    @Override
    public String id(int port) {
        return node(port).id().hex();
    }

    @Override
    public int master(int slot) {
        return roles.master(slot).port();
    }

    @Override
    public BusFault begin(
            int @Nullable [] from, int @Nullable [] to, int type, long delayNanos, int times) {
        disturb();
        forgetOrderedFailovers();
        var kind = typeOf(type);
        var fault =
                new MessageFault(from, to, kind, delayNanos, times, message -> log("bus", message));
        Runnable undo = backend().begin(fault);
        return new BusFault() {
            @Override
            public int caught() {
                return fault.matchCount();
            }

            @Override
            public void awaitCaught(int count, Duration timeout) {
                await(
                        () -> caught() >= count,
                        timeout,
                        kind.word() + " is caught " + count + " times");
            }

            @Override
            public void end() {
                undo.run();
            }
        };
    }

    private static BusMessage.Type typeOf(int code) {
        for (var type : BusMessage.Type.values()) if (type.code() == code) return type;
        throw new IllegalArgumentException("no type of bus message has the number " + code);
    }

    @Override
    public int failover(int slot) {
        var candidates = replicas(master(slot));
        if (candidates.isEmpty())
            throw new IllegalStateException("the master of slot " + slot + " has no replica");
        promote(candidates.getFirst().port());
        return candidates.getFirst().port();
    }

    @Override
    public void promote(int replicaPort) {
        disturb();
        var successor = node(replicaPort);
        var master = snapshot(successor).master().orElseThrow();
        SlotSet slots = snapshot(master).slots();
        if (slots.isEmpty()) throw new IllegalStateException(master + " serves no slots");
        nemesis().orderFailover(replicaPort, Fault.ManualFailover.Kind.NORMAL);
        awaitOwner(slots.ranges().getFirst().first(), replicaPort);
        recordOrderedFailover(replicaPort);
    }

    /// Until all nodes know a replica's master, that master ignores its failover and the others do
    /// not vote for it: right after another failover, they still consider it a master.
    public void awaitKnownAsReplica(int port) {
        var replica = node(port);
        var master =
                snapshot(replica)
                        .master()
                        .orElseThrow(
                                () -> new IllegalStateException(replica + " is not a replica"));
        await(
                () -> roles.isKnownToFollow(replica, master),
                "all nodes know that " + replica + " is a replica of " + master);
    }

    @Override
    public int awaitOrderedFailover(int slot, int oldMaster) {
        await(
                () -> master(slot) != oldMaster,
                "another node takes over slot " + slot + " from " + oldMaster);
        int port = master(slot);
        awaitOwner(slot, port);
        recordOrderedFailover(port);
        return port;
    }

    /// TAKEOVER needs neither the node timeout nor a majority of masters.
    @Override
    GroupNode replaceMaster(LiveTargetResolver.Node<GroupNode> master, Runnable crash) {
        crash.run();
        int slot = master.slots().ranges().getFirst().first();
        int successor = master(slot);
        if (successor == master.port()) {
            successor = select("best replica of slot " + slot)[0];
            nemesis().orderFailover(successor, Fault.ManualFailover.Kind.TAKEOVER);
        }
        awaitOwner(slot, successor);
        return node(successor);
    }

    @Override
    public void moveKeys(int from, int to, String... keys) {
        var args = new ArrayList<>(migrateCommand(to));
        args.addAll(List.of(keys));
        operator().callOrThrow(node(from), args.toArray(String[]::new));
    }

    /// Returns the words of a MIGRATE to a node, up to the keys.
    private List<String> migrateCommand(int to) {
        var args =
                new ArrayList<>(List.of("MIGRATE", GroupNode.HOST, Integer.toString(to), "", "0"));
        args.add(Integer.toString(MIGRATE_TIMEOUT_MILLIS));
        args.addAll(node(to).kitUser().migrateAuthArgs());
        args.add("KEYS");
        return args;
    }

    @Override
    public boolean hasAtomicMigration() {
        return dialect().isPresent();
    }

    private Optional<MigrationDialect> dialect() {
        var node = nodes().stream().filter(GroupNode::isResponsive).findFirst().orElseThrow();
        // A real server has no such directive, and its migrations cannot be held or followed.
        var words = operator().callOrThrow(node, "CONFIG", "GET", "hearsay-version").items();
        if (words.isEmpty()) return Optional.empty();
        return MigrationDialect.of(
                ServerVersion.fromId(words.getLast().text()).orElseThrow().differences());
    }

    @Override
    public AtomicMove prepareAtomicMove(int firstSlot, int lastSlot, int to) {
        disturb();
        var dialect =
                dialect()
                        .orElseThrow(() ->
                                new IllegalStateException(
                                        "this version has no atomic slot migration; use valkey-9.0, valkey-9.1 or redis-8.4, without a real server"));
        var slots = SlotSet.range(firstSlot, lastSlot);
        return new HostedAtomicMove(
                this, dialect, slots, roles.master(firstSlot), node(to), staleHolds);
    }

    @Override
    public void awaitOwner(int slot, int port) {
        await(
                () -> roles.isOwnedBy(slot, node(port)),
                "all nodes know that " + port + " serves slot " + slot);
        recordBaseline();
    }

    @Override
    public int awaitFailover(int slot, Duration timeout) {
        return awaitFailover(master(slot), () -> awaitNextMaster(slot, timeout));
    }

    private int awaitNextMaster(int slot, Duration timeout) {
        await(
                () -> roles.isTakenOver(slot),
                timeout,
                "another node takes over slot " + slot + " from " + roles.baselineOwner(slot),
                () -> findFailoverObstacle(slot));
        recordBaseline();
        return master(slot);
    }

    private Optional<String> findFailoverObstacle(int slot) {
        GroupNode former = roles.baselineOwner(slot);
        GroupNode claimant = roles.findClaimant(slot);
        if (claimant == null || claimant.port() == former.port())
            return Optional.of(failoverConditions(former).describeObstacle());
        return Optional.of(
                "%s has taken over, but %s"
                        .formatted(
                                claimant.port(),
                                findHealthObstacle().orElse("not all nodes agree yet")));
    }

    @Override
    List<GroupNode> slotOwners() {
        return roles.slotOwners();
    }

    @Override
    FailoverConditions failoverConditions(GroupNode master) {
        List<GroupNode> voters = slotOwners();
        List<GroupNode> candidates = replicas(master.port());
        return new FailoverConditions(
                master.port(),
                master.isResponsive() && voters.stream().noneMatch(voter -> isCut(master, voter)),
                voters.stream().anyMatch(voter -> suspects(voter, master)),
                candidates.stream().anyMatch(GroupNode::isResponsive),
                FailoverConditions.Voters.MASTERS,
                countReachable(candidates, voters),
                voters.size());
    }

    private static boolean suspects(GroupNode voter, GroupNode master) {
        return voter.isResponsive()
                && voter.view() instanceof MemberView view
                && view.suspected().contains(master.id());
    }

    @Override
    public void awaitDown(int port, Duration timeout) {
        markAsTestOfNodes();
        await(
                () -> {
                    var view = node(port).memberView();
                    return view != null && !view.isOk();
                },
                timeout,
                port + " reports cluster_state:fail");
    }
}
