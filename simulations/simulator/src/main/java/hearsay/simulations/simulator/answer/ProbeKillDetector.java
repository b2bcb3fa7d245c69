package hearsay.simulations.simulator.answer;

import hearsay.simulations.observer.eventlog.PlatformEvents.Cause;
import hearsay.simulations.observer.timeline.Span;
import hearsay.simulations.observer.timeline.State;
import hearsay.simulations.observer.timeline.Timeline;
import hearsay.simulations.simulator.answer.Alarm.Activity;
import hearsay.simulations.simulator.run.RunResult;
import hearsay.simulations.simulator.world.kubernetes.Probe;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/// Finds containers that the kubelet killed, and what they were doing then.
final class ProbeKillDetector {
    private record Reason(Probe.Kind probe, Activity activity, Optional<Cause> stall) {}

    private ProbeKillDetector() {}

    static List<Alarm> find(RunResult result) {
        Timeline timeline = result.service().whole();
        List<String> nodes = result.shards().nodes();
        Map<Reason, Map<String, Integer>> kills = new LinkedHashMap<>();
        for (var kill : timeline.all(State.ProbeKill.class))
            if (nodes.contains(kill.subject()))
                kills.computeIfAbsent(reasonOf(kill, timeline), _ -> new TreeMap<>())
                        .merge(kill.subject(), 1, Integer::sum);
        List<Alarm> found = new ArrayList<>();
        kills.forEach((reason, counts) ->
                found.add(
                        new Alarm.ProbeKills(reason.probe, reason.activity, reason.stall, counts)));
        for (boolean isSaving : List.of(true, false)) {
            Map<String, Long> killed = new TreeMap<>();
            for (var kill : timeline.all(State.GracePeriodOver.class))
                if (nodes.contains(kill.subject())
                        && stallAt(kill, timeline).equals(Optional.of(Cause.SAVE)) == isSaving)
                    killed.put(kill.subject(), kill.state().nanos());
            if (!killed.isEmpty()) found.add(new Alarm.GracePeriodKills(isSaving, killed));
        }
        return found;
    }

    private static Reason reasonOf(Span<State.ProbeKill> kill, Timeline timeline) {
        var probe =
                kill.state().probe().equals(Probe.Kind.STARTUP.keyword())
                        ? Probe.Kind.STARTUP
                        : Probe.Kind.LIVENESS;
        Optional<Cause> stall =
                kill.state().wasBusy() ? Optional.of(Cause.SCRIPT) : stallAt(kill, timeline);
        Activity activity =
                stall.map(cause -> cause == Cause.FREE ? Activity.FREEING : Activity.STALLED)
                        .orElseGet(() -> activityOf(kill.subject(), kill.fromNanos(), timeline));
        return new Reason(probe, activity, stall);
    }

    private static Optional<Cause> stallAt(Span<?> kill, Timeline timeline) {
        return timeline.at(kill.fromNanos(), kill.subject(), State.Stalled.class)
                .map(State.Stalled::cause);
    }

    private static Activity activityOf(String node, long nanos, Timeline timeline) {
        if (timeline.isAt(nanos, node, State.Paused.class)) return Activity.PAUSED;
        boolean isSyncing = timeline.isAt(nanos, node, State.Syncing.class);
        if (timeline.isAt(nanos, node, State.Loading.class))
            return isSyncing ? Activity.LOADING_FROM_MASTER : Activity.LOADING_FROM_DISK;
        return isSyncing ? Activity.SYNCING : Activity.OTHER;
    }
}
