package hearsay.simulations.answer;
import hearsay.simulations.timeline.State;
import hearsay.simulations.timeline.Span;

import hearsay.simulations.eventlog.EventLogEntry;
import hearsay.simulations.eventlog.PlatformEvents;
import hearsay.simulations.eventlog.PlatformEvents.Cause;
import hearsay.simulations.kubernetes.DisruptionBudget;
import hearsay.simulations.kubernetes.KubernetesPlan;
import hearsay.simulations.kubernetes.Probe;
import hearsay.simulations.scenario.RunResult;
import hearsay.simulations.text.Durations;
import hearsay.simulations.world.WorldPlan;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/// Finds rolling updates and drains that took away more than the deployment could spare, or that
/// never finished. Each mechanism is described by its first occurrence.
final class DisruptionDetector implements MechanismDetector {

    private final RunResult result;
    private final WorldPlan world;
    private final NodeStatuses nodes;
    private final Map<Mechanism.Kind, Mechanism> found = new EnumMap<>(Mechanism.Kind.class);

    /// The nodes whose last eviction was refused.
    private final Set<String> refused = new TreeSet<>();

    DisruptionDetector(RunResult result, NodeStatuses nodes) {
        this.result = result;
        this.nodes = nodes;
        world = result.scenario().world();
    }

    @Override
    public void onEntry(EventLogEntry entry) {
        var node = nodes.get(entry.source());
        if (node == null) return;
        if (entry.is(PlatformEvents.EVICTION_REFUSED)) refused.add(node.name);
        if (entry.is(PlatformEvents.POD_DELETED)) {
            refused.remove(node.name);
            var cause = NodeStatuses.causeOf(entry);
            if (cause != Cause.DELETION && result.shards().isMasterAt(node.name, entry.nanos()))
                checkReadiness(node, cause, entry.nanos());
            if (cause == Cause.DRAIN) checkShard(node);
        }
        // Only at its exit is it known that a master has not handed over.
        if (NodeStatuses.isExit(entry) && isEvictedMaster(node, entry.nanos()) && world.isCluster())
            checkMajority(node, entry.nanos());
    }

    private boolean isEvictedMaster(NodeStatuses.Status node, long nanos) {
        return result.shards().isMasterAt(node.name, nanos) && node.deletion == Cause.DRAIN;
    }

    private void checkReadiness(NodeStatuses.Status master, @Nullable Cause cause, long nanos) {
        var ready = nodes.peersOf(master).stream().filter(peer -> peer.isReady).toList();
        if (ready.isEmpty() || ready.stream().anyMatch(peer -> peer.hasSyncedAt(nanos))) return;
        var probe = world.platform().kubernetes().orElseThrow().probes().get(Probe.Kind.READINESS);
        boolean checksSync = probe != null && probe.check() == Probe.Check.SYNCED;
        add(
                Mechanism.Kind.READY_TOO_EARLY,
                "The %s deleted master %s before %s had its data, because %s."
                        .formatted(
                                cause,
                                master.name,
                                names(ready),
                                checksSync
                                        ? "the readiness probe had not yet noticed the lost link"
                                        : "a replica counts as ready before it has synced"),
                checksSync
                        ? "a readiness probe that fails sooner"
                        : "a readiness probe that requires master_link_status:up");
    }

    private void checkShard(NodeStatuses.Status node) {
        var peers = nodes.peersOf(node);
        if (peers.isEmpty()
                || peers.stream().anyMatch(peer -> peer.isReady && peer.deletion == null)) return;
        add(
                Mechanism.Kind.SHARD_EVICTED,
                "The drain evicted %s while the rest of its shard, %s, was unavailable: %s."
                        .formatted(node.name, names(peers), budgetRole()),
                budgetRemedy());
    }

    private void checkMajority(NodeStatuses.Status node, long nanos) {
        var gone =
                nodes.all().stream()
                        .filter(other ->
                                isEvictedMaster(other, nanos) && (other == node || !other.isUp))
                        .toList();
        if (gone.size() < 2 || world.masters() - gone.size() > world.masters() / 2) return;
        add(
                Mechanism.Kind.MAJORITY_EVICTED,
                "The drain left %s of the %s masters down at once (%s), so no majority could elect replacements: %s."
                        .formatted(gone.size(), world.masters(), names(gone), budgetRole()),
                budgetRemedy());
    }

    private String budgetRole() {
        return world.platform().kubernetes().flatMap(KubernetesPlan::budget).isPresent()
                ? "the disruption budget allows that"
                : "there is no disruption budget";
    }

    private String budgetRemedy() {
        var strictest =
                new DisruptionBudget(
                        DisruptionBudget.Limit.MAX_UNAVAILABLE, 1, DisruptionBudget.Scope.ALL);
        var budget = world.platform().kubernetes().flatMap(KubernetesPlan::budget);
        return budget.equals(Optional.of(strictest))
                ? ""
                : "one disruption budget for all pods with maxUnavailable 1";
    }

    @Override
    public List<Mechanism> mechanisms() {
        for (var rollout : result.service().whole().all(State.Rollout.class)) if (rollout.untilNanos() == Span.OPEN) addUnfinished(rollout);
        return List.copyOf(found.values());
    }

    private void addUnfinished(Span<State.Rollout> rollout) {
        var unready = nodes.all().stream().filter(node -> !node.isReady).toList();
        String sentence =
                "The %s has not finished after %s"
                        .formatted(
                                rollout.state().cause(),
                                Durations.formatNanos(result.nanos() - rollout.fromNanos()));
        boolean isRefused = rollout.state().cause() == Cause.DRAIN && !refused.isEmpty();
        if (isRefused) sentence += ": the disruption budget protects " + Words.list(refused);
        if (!unready.isEmpty())
            sentence +=
                    "%s%s %s not ready"
                            .formatted(
                                    isRefused ? ", because " : ": ",
                                    names(unready),
                                    unready.size() == 1 ? "is" : "are");
        add(
                Mechanism.Kind.UNFINISHED,
                sentence + ".",
                isRefused && unready.isEmpty() ? "a disruption budget that lets one pod go" : "");
    }

    private void add(Mechanism.Kind kind, String sentence, String remedy) {
        found.putIfAbsent(kind, new Mechanism(kind, sentence, remedy));
    }

    private static String names(List<NodeStatuses.Status> some) {
        return Words.list(some.stream().map(node -> node.name).toList());
    }
}
