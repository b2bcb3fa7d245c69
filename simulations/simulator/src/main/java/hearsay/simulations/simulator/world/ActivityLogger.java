package hearsay.simulations.simulator.world;

import hearsay.simulations.faults.text.Durations;
import hearsay.simulations.observer.eventlog.EventLog;
import hearsay.simulations.observer.eventlog.LogLine;
import hearsay.simulations.observer.eventlog.PlatformEvents;
import hearsay.simulations.observer.eventlog.WorldEvent;
import hearsay.simulations.simulator.world.scheduler.EventQueue;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/// Logs when nodes begin and finish syncing and loading. Each such change comes with a line in the
/// node's own log, so a node is inspected only after it has logged something.
final class ActivityLogger {

    private final Host host;
    private final EventQueue eventQueue;
    private String activity = PlatformEvents.SERVING;
    private int startCount;
    private long sinceNanos;
    private boolean isScheduled;

    private ActivityLogger(Host host, EventQueue eventQueue) {
        this.host = host;
        this.eventQueue = eventQueue;
        startCount = host.startCount();
    }

    static void attach(List<Host> nodes, EventQueue eventQueue, EventLog eventLog) {
        Map<String, ActivityLogger> loggers = new HashMap<>(); // never iterated
        for (var host : nodes) loggers.put(host.name(), new ActivityLogger(host, eventQueue));
        var _ =
                eventLog.subscribe(
                        LogLine.TYPE,
                        entry -> {
                            var logger = loggers.get(entry.source());
                            if (logger != null) logger.inspectAfterTurn();
                        });
    }

    private void inspectAfterTurn() {
        if (isScheduled) return;
        isScheduled = true;
        var _ = eventQueue.after(0, this::inspect);
    }

    private void inspect() {
        isScheduled = false;
        var components = host.components();
        if (components == null) return;
        if (startCount != host.startCount()) activity = PlatformEvents.SERVING;
        startCount = host.startCount();

        var master = components.replication().master();
        if (components.storage().isLoading()) change(PlatformEvents.LOADING, "loads its data");
        else if (master != null && master.isSyncing())
            change(PlatformEvents.SYNCING, "receives a snapshot from " + master.port());
        else
            change(
                    PlatformEvents.SERVING,
                    "stops %s after %s"
                            .formatted(
                                    activity,
                                    Durations.formatNanos(eventQueue.nanos() - sinceNanos)));
    }

    private void change(String newActivity, String text) {
        if (newActivity.equals(activity)) return;
        activity = newActivity;
        sinceNanos = eventQueue.nanos();
        host.logEvent(WorldEvent.of(newActivity, text));
    }
}
