package hearsay.simulations.simulator.judge.invariant;

import hearsay.gossip.member.NodesConf;
import hearsay.gossip.model.NodeFlags;
import hearsay.gossip.model.NodeId;
import hearsay.gossip.model.Slot;
import hearsay.gossip.model.SlotSet;
import hearsay.simulations.observer.eventlog.EventLogEntry;
import hearsay.simulations.observer.status.InspectedNode;
import hearsay.simulations.observer.status.ShardList.Shard;
import hearsay.simulations.simulator.judge.history.History;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Checks that, after the last fault, each member of a cluster has the view of every other that
/// this one has of itself. Unlike [Convergence], it allows an operator to remove and add members.
///
/// Source: Redis Cluster specification, "Cluster node attributes", "Configuration handling,
/// propagation, and failovers".
final class MembersAgree extends InvariantCheck {

    static final Invariant INVARIANT =
            new Invariant(
                    "members-agree",
                    "After the last fault, all members know each other, agree on roles, shards and slots,"
                            + " and each replica follows a running master.");

    private static final long NEVER = Long.MAX_VALUE;

    /// Views are compared at every fifth tick, because that takes quadratic time.
    private static final int TICKS_PER_COMPARISON = 5;

    private record Disagreement(InspectedNode node, String predicate) {}

    private final InvariantContext context;
    private final MembershipChanges changes = new MembershipChanges();
    private long deadlineNanos = NEVER;
    private boolean hasAgreed;
    private InvariantResult.@Nullable Unknown undecided;
    private long agreedNanos = NEVER;
    private int tickCount;

    MembersAgree(InvariantContext context) {
        super(INVARIANT, EventKind.EVENT_LOG, EventKind.TIME);
        this.context = context;
    }

    @Override
    void onLogEntry(EventLogEntry entry) {
        changes.onLogEntry(entry);
    }

    @Override
    void onHealed(long nanos) {
        deadlineNanos = nanos + context.convergenceTimeoutNanos();
        hasAgreed = false;
        agreedNanos = NEVER;
    }

    @Override
    void onTick(long nanos) {
        if (deadlineNanos == NEVER || ++tickCount % TICKS_PER_COMPARISON != 0) return;
        agreedNanos = findDisagreement().isPresent() ? NEVER : Math.min(agreedNanos, nanos);
        hasAgreed |= agreedNanos != NEVER;
    }

    @Override
    long settledSinceNanos() {
        return agreedNanos;
    }

    @Override
    void onEnd(History history, Incidents incidents) {
        examined(members().size());
        findDisagreement().ifPresent(this::report);
    }

    /// A run ends early once the members agree. TCP may then still deliver an old packet, which
    /// changes a view until the next heartbeat.
    private void report(Disagreement found) {
        String text = found.node().name() + " " + found.predicate();
        if (hasAgreed && context.nanos() < deadlineNanos)
            undecided =
                    new InvariantResult.Unknown(
                            INVARIANT,
                            "The members had agreed, but as the run ended, %s. Raise lasts."
                                    .formatted(text));
        else reportViolation(context.nanos(), found.node().name(), text);
    }

    @Override
    InvariantResult verdict() {
        return undecided == null ? super.verdict() : undecided;
    }

    private List<InspectedNode> members() {
        return changes.membersAmong(
                context.nodes().stream()
                        .filter(InspectedNode::isRunning)
                        .map(InspectedNode.class::cast)
                        .toList());
    }

    /// Returns the first disagreement. Causes come before their consequences, so that one defect is
    /// always described in the same words.
    private Optional<Disagreement> findDisagreement() {
        return context.nodes().stream()
                .filter(node -> !node.isRunning())
                .map(node -> new Disagreement(node, "does not run"))
                .findFirst()
                .or(() -> findInPairs(this::compareMembership))
                .or(() -> findInMembers(this::checkMaster))
                .or(() -> findInPairs(this::compareRoles))
                .or(() -> findInPairs(this::compareSlots))
                .or(() -> findInMembers(this::checkService))
                .or(() -> findInPairs(this::compareShards))
                .or(() -> findInMembers(this::checkSuccession));
    }

    private interface Comparison {
        Optional<String> of(InspectedNode observer, InspectedNode subject);
    }

    private Optional<Disagreement> findInPairs(Comparison comparison) {
        List<InspectedNode> members = members();
        return findInMembers(observer ->
                members.stream()
                        .flatMap(subject -> comparison.of(observer, subject).stream())
                        .findFirst());
    }

    private Optional<Disagreement> findInMembers(Function<InspectedNode, Optional<String>> check) {
        return members().stream()
                .flatMap(node ->
                        check.apply(node).map(text -> new Disagreement(node, text)).stream())
                .findFirst();
    }

    private static Optional<NodesConf.Entry> viewOf(InspectedNode observer, InspectedNode subject) {
        return observer.viewOf(subject.id());
    }

    private Optional<String> compareMembership(InspectedNode observer, InspectedNode subject) {
        Optional<NodesConf.Entry> view = viewOf(observer, subject);
        if (view.isEmpty()) return Optional.of("does not know " + subject.name());
        int flags = view.get().flags();
        if ((flags & NodeFlags.NOADDR) != 0)
            return Optional.of("has no address for " + subject.name());
        return when(
                (flags & NodeFlags.FAILING) != 0, "takes %s for failed".formatted(subject.name()));
    }

    /// Returns empty for a replica whose master the protocol is not responsible for.
    private Optional<InspectedNode> masterOf(InspectedNode replica) {
        return members().stream()
                .filter(member -> member.id().equals(replica.master()))
                .filter(master -> !changes.wasRestored(replica) && !changes.wasRestored(master))
                .findFirst();
    }

    private Optional<String> checkMaster(InspectedNode node) {
        if (node.isMaster()) return Optional.empty();
        Optional<InspectedNode> master = masterOf(node);
        if (master.isEmpty()) return when(!changes.hasDiscardedNodes(), "follows no member");
        if (master.get().isMaster()) return Optional.empty();
        boolean isCycle =
                masterOf(master.get()).filter(other -> other.id().equals(node.id())).isPresent();
        return Optional.of(
                (isCycle ? "and %s follow each other" : "follows a replica, %s")
                        .formatted(master.get().name()));
    }

    private Optional<String> checkSuccession(InspectedNode node) {
        if (node.isMaster() || changes.wasRestored(node)) return Optional.empty();
        List<InspectedNode> members = members();
        NodeId master = node.master();
        if (master == null
                || members.stream().anyMatch(member -> member.id().equals(master))
                || !LostMaster.mustBeReplacedBy(node, members, context)) return Optional.empty();
        boolean isFlagged =
                node.viewOf(master)
                        .filter(view -> (view.flags() & NodeFlags.FAIL) != 0)
                        .isPresent();
        return Optional.of(
                isFlagged
                        ? "does not replace its failed master"
                        : "does not take its lost master for failed");
    }

    private Optional<String> compareRoles(InspectedNode observer, InspectedNode subject) {
        NodesConf.Entry view = viewOf(observer, subject).orElseThrow();
        boolean isSeenAsMaster = (view.flags() & NodeFlags.MASTER) != 0;
        if (isSeenAsMaster != subject.isMaster())
            return Optional.of(
                    "takes the %s %s for a %s"
                            .formatted(
                                    roleOf(subject.isMaster()),
                                    subject.name(),
                                    roleOf(isSeenAsMaster)));
        return when(
                masterOf(subject).isPresent() && !Objects.equals(view.master(), subject.master()),
                "knows another master of " + subject.name());
    }

    private static String roleOf(boolean isMaster) {
        return isMaster ? "master" : "replica";
    }

    /// A master that is reset gives up its slots, and does not tell the others. A restored one has
    /// forgotten the slots that it has received.
    private Optional<String> compareSlots(InspectedNode observer, InspectedNode subject) {
        if (changes.wasReset(subject) || changes.wasRestored(observer)) return Optional.empty();
        var seen = viewOf(observer, subject).orElseThrow().slots();
        var own = viewOf(subject, subject).orElseThrow().slots();
        if (!own.minus(seen).isEmpty())
            return Optional.of("does not know of slots that %s serves".formatted(subject.name()));
        var others = seen.minus(own);
        // Nobody corrects the view of a slot that has vanished with its last owner.
        if (changes.hasDiscardedNodes() && !others.isEmpty())
            others = others.intersection(claimedSlots());
        return when(
                !others.isEmpty(),
                "assigns slots to %s, which it does not serve".formatted(subject.name()));
    }

    private SlotSet claimedSlots() {
        return members().stream()
                .map(member -> viewOf(member, member).orElseThrow().slots())
                .reduce(SlotSet.EMPTY, SlotSet::union);
    }

    private Optional<String> checkService(InspectedNode node) {
        if (masterOf(node).isPresent() && !node.isLinkUp())
            return Optional.of("has no link to its master");
        if (changes.hasDiscardedNodes()) return Optional.empty();
        int slotCount = node.slotOwners().values().stream().mapToInt(slots -> slots.size()).sum();
        if (slotCount < Slot.COUNT) return Optional.of("knows no owner of some slots");
        return when(!node.isOk(), "reports cluster_state:fail");
    }

    /// A shard is a master, its slots and its replicas, and nothing else.
    private Optional<String> compareShards(InspectedNode observer, InspectedNode subject) {
        Map<NodeId, Shard> shards = observer.knownShards();
        Shard shard = shards.get(subject.id());
        if (shards.isEmpty()) return Optional.empty();
        if (shard == null) return Optional.of("lists %s in no shard".formatted(subject.name()));
        Optional<String> apart =
                masterOf(subject)
                        .filter(master -> !shard.equals(shards.get(master.id())))
                        .map(_ ->
                                "lists %s and its master in different shards"
                                        .formatted(subject.name()));
        Stream<String> together =
                members().stream()
                        .filter(other ->
                                other.isMaster()
                                        && subject.isMaster()
                                        && !other.id().equals(subject.id()))
                        .filter(other -> shard.equals(shards.get(other.id())))
                        .map(other ->
                                "lists the masters %s and %s in one shard"
                                        .formatted(subject.name(), other.name()));
        var served = viewOf(observer, subject).orElseThrow().slots();
        boolean omitsSlots =
                shard.slots().filter(slots -> !served.minus(slots).isEmpty()).isPresent();
        return apart.or(together::findFirst)
                .or(() ->
                        when(
                                omitsSlots,
                                "lists the shard of %s without its slots"
                                        .formatted(subject.name())));
    }

    private static Optional<String> when(boolean condition, String predicate) {
        return condition ? Optional.of(predicate) : Optional.empty();
    }
}
