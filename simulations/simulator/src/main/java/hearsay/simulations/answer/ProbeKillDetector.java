package hearsay.simulations.answer;

import hearsay.simulations.eventlog.EventLogEntry;
import hearsay.simulations.eventlog.PlatformEvents;
import hearsay.simulations.eventlog.PlatformEvents.Cause;
import hearsay.simulations.kubernetes.Probe;
import hearsay.simulations.text.ByteSizes;
import hearsay.simulations.text.Durations;
import hearsay.simulations.world.Platform;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/// Finds containers that the kubelet killed, and what they were doing then.
final class ProbeKillDetector implements MechanismDetector {

    private enum Situation {
        LOADING_FROM_DISK,
        LOADING_FROM_MASTER,
        SYNCING,
        FREEING,
        STALLED,
        PAUSED,
        OTHER
    }

    /// @param stall the cause of a stall, or null
    private record Reason(Probe.Kind probe, Situation situation, @Nullable Cause stall) {}

    private final Platform platform;
    private final NodeStatuses nodes;
    private final Map<Reason, Map<String, Integer>> kills = new LinkedHashMap<>();

    /// The nodes killed at the end of their grace period, with the nanoseconds that they had.
    private final Map<String, Long> killedWhileSaving = new TreeMap<>();

    private final Map<String, Long> killedOtherwise = new TreeMap<>();

    ProbeKillDetector(Platform platform, NodeStatuses nodes) {
        this.platform = platform;
        this.nodes = nodes;
    }

    @Override
    public void onEntry(EventLogEntry entry) {
        var node = nodes.get(entry.source());
        if (node == null) return;
        if (entry.is(PlatformEvents.GRACE_PERIOD_OVER))
            (node.stall == Cause.SAVE ? killedWhileSaving : killedOtherwise)
                    .put(
                            node.name,
                            entry.detail(PlatformEvents.NANOS, Long.class)
                                    .orElseThrow());
        if (!entry.is(PlatformEvents.PROBE_KILL)) return;
        var probe =
                entry.has(PlatformEvents.PROBE, Probe.Kind.STARTUP.keyword())
                        ? Probe.Kind.STARTUP
                        : Probe.Kind.LIVENESS;
        var stall = entry.text().contains("-BUSY") ? Cause.SCRIPT : node.stall;
        kills.computeIfAbsent(
                        new Reason(probe, situationOf(node, stall, entry.nanos()), stall),
                        _ -> new TreeMap<>())
                .merge(node.name, 1, Integer::sum);
    }

    private static Situation situationOf(
            NodeStatuses.Status node, @Nullable Cause stall, long nanos) {
        if (stall != null) return stall == Cause.FREE ? Situation.FREEING : Situation.STALLED;
        if (node.isPaused) return Situation.PAUSED;
        if (node.isLoadingAt(nanos))
            return node.isSyncingAt(nanos)
                    ? Situation.LOADING_FROM_MASTER
                    : Situation.LOADING_FROM_DISK;
        return node.isSyncingAt(nanos) ? Situation.SYNCING : Situation.OTHER;
    }

    @Override
    public List<Mechanism> mechanisms() {
        List<Mechanism> found = new ArrayList<>();
        kills.forEach((reason, counts) -> found.add(describe(reason, counts)));
        if (!killedWhileSaving.isEmpty()) {
            String time =
                    platform.data()
                            .filter(data -> data.size() > 0)
                            .map(data -> Durations.format(data.snapshotTime()))
                            .orElse("the time to write all keys");
            found.add(
                    new Mechanism(
                            Mechanism.Kind.GRACE_PERIOD_KILL,
                            "%s while saving, which takes %s, so the snapshot on disk is the old one."
                                    .formatted(gracePeriodKill(killedWhileSaving), time),
                            "a grace period above " + time));
        }
        if (!killedOtherwise.isEmpty())
            found.add(
                    new Mechanism(
                            Mechanism.Kind.GRACE_PERIOD_KILL,
                            gracePeriodKill(killedOtherwise) + ".",
                            "a longer grace period"));
        return found;
    }

    private static String gracePeriodKill(Map<String, Long> killed) {
        return "At the end of the grace period, the kubelet killed "
                + Words.list(
                        killed.entrySet().stream()
                                .map(kill ->
                                        kill.getKey()
                                                + " after "
                                                + Durations.formatNanos(kill.getValue()))
                                .toList());
    }

    private Mechanism describe(Reason reason, Map<String, Integer> counts) {
        String victims =
                Words.list(
                        counts.entrySet().stream()
                                .map(kill -> kill.getKey() + " " + Words.times(kill.getValue()))
                                .toList());
        String activity =
                switch (reason.situation) {
                    case LOADING_FROM_DISK -> "loading";
                    case LOADING_FROM_MASTER -> "loading its master's snapshot";
                    case SYNCING -> "receiving its master's snapshot";
                    case STALLED -> "blocked by a " + reason.stall;
                    case FREEING -> "freeing the old data for a full sync";
                    case PAUSED -> "paused";
                    case OTHER -> "";
                };
        String sentence = "The %s probe killed %s".formatted(reason.probe.keyword(), victims);
        if (!activity.isEmpty())
            sentence += (counts.size() == 1 ? " while it was " : " while they were ") + activity;
        return new Mechanism(
                Mechanism.Kind.PROBE_KILL, sentence + explanation(reason) + ".", remedy(reason));
    }

    private String explanation(Reason reason) {
        boolean isLoading =
                reason.situation == Situation.LOADING_FROM_DISK
                        || reason.situation == Situation.LOADING_FROM_MASTER;
        if (!isLoading || platform.data().isEmpty()) return "";
        var data = platform.data().get();
        var probe = probeOf(reason);
        var allowed = probe.period().multipliedBy(probe.failures() - 1);
        if (reason.situation == Situation.LOADING_FROM_DISK)
            allowed = allowed.plus(probe.initialDelay());
        if (data.loadTime().compareTo(allowed) <= 0) return "";
        return ": %s take %s to load, and the probe allows %s"
                .formatted(
                        ByteSizes.format(data.size()),
                        Durations.format(data.loadTime()),
                        Durations.format(allowed));
    }

    private String remedy(Reason reason) {
        String probe = "a " + reason.probe.keyword() + " probe that ";
        return switch (reason.situation) {
            case LOADING_FROM_DISK -> "a startup probe that outlasts the load";
            case LOADING_FROM_MASTER -> probe + "accepts -LOADING";
            case SYNCING -> probe + "does not depend on the link to the master";
            case STALLED -> probe + "outlasts the longest " + reason.stall;
            case FREEING -> "replica-lazy-flush yes";
            case PAUSED -> probe + "outlasts the longest pause";
            case OTHER ->
                    switch (probeOf(reason).check()) {
                        case CLUSTER_OK, SYNCED -> probe + "tests only whether the process answers";
                        case TCP, RESPONDS, PING, PING_OR_LOADING -> "";
                    };
        };
    }

    private Probe probeOf(Reason reason) {
        return Objects.requireNonNull(
                platform.kubernetes().orElseThrow().probes().get(reason.probe));
    }
}
