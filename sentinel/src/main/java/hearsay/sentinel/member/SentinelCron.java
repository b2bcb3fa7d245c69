package hearsay.sentinel.member;

import hearsay.gossip.eventlog.Level;
import hearsay.gossip.version.Difference;
import hearsay.sentinel.watch.Instance;
import hearsay.sentinel.watch.Master;
import hearsay.sentinel.watch.Tilt;
import hearsay.sentinel.watch.Tilt.Tilted;
import java.util.ArrayList;

/// The periodic work, run 10 to 20 times a second: monitor the instances, then act on the results
/// unless in TILT.
final class SentinelCron {

    private static final long MILLIS_PER_SECOND = 1_000;

    private final SentinelCore core;
    private final InstanceConnections connections;
    private final PeriodicCommands periodicCommands;
    private final SentinelFailureDetector failureDetector;
    private final FailoverCoordinator failovers;
    private long lastTickMillis;

    /// True if any instance had replied by the last tick.
    private boolean hadReceivedReply;

    SentinelCron(
            SentinelCore core,
            InstanceConnections connections,
            PeriodicCommands periodicCommands,
            SentinelFailureDetector failureDetector,
            FailoverCoordinator failovers) {
        this.core = core;
        this.connections = connections;
        this.periodicCommands = periodicCommands;
        this.failureDetector = failureDetector;
        this.failovers = failovers;
        lastTickMillis = core.now;
    }

    void tick() {
        core.outbox.flushDeferredSave();
        checkClock();
        for (var master : core.mastersSnapshot()) {
            handleInstance(master);
            new ArrayList<>(master.replicas.values()).forEach(this::handleInstance);
            new ArrayList<>(master.sentinels.values()).forEach(this::handleInstance);
            if (core.rules.has(Difference.SENTINEL_SWITCHES_AT_ONCE)) failovers.finish(master);
        }
        core.mastersSnapshot().forEach(failovers::finish);
        scheduleTick();
    }

    void scheduleTick() {
        core.outbox.add(
                new SentinelEffect.WakeAfter(
                        MILLIS_PER_SECOND / core.rules.ticksPerSecond(core.random)));
    }

    private void checkClock() {
        if (Tilt.isTriggered(core.now - lastTickMillis, core.periods.tiltTrigger())) {
            if (hadReceivedReply) enterTilt();
            else resetDetectionTimers();
        }
        lastTickMillis = core.now;
        hadReceivedReply = core.hasReceivedReply;
    }

    private void enterTilt() {
        core.tilt = new Tilted(core.now);
        core.totalTilts++;
        core.outbox.add(new SentinelEffect.EmitEvent(Level.WARNING, "+tilt", "#tilt mode entered"));
    }

    /// Restarts the failure detection timers instead of entering TILT. On a busy machine the first
    /// ticks of a JVM can be seconds apart because of class loading. No observation can be stale
    /// yet, because no reply has been received, and TILT would keep a newly started Sentinel from
    /// failing over for 30 seconds.
    private void resetDetectionTimers() {
        for (var master : core.masters.values()) {
            master.link.resetTimers(core.now);
            for (var replica : master.replicas.values()) replica.link.resetTimers(core.now);
            for (var sentinel : master.sentinels.values()) sentinel.link.resetTimers(core.now);
        }
    }

    private void handleInstance(Instance instance) {
        connections.reconnect(instance);
        periodicCommands.sendDue(instance);
        if (core.tilt instanceof Tilted(long sinceMillis)) {
            if (core.now - sinceMillis < core.periods.tilt()) return;
            core.tilt = Tilt.NORMAL;
            core.outbox.add(
                    new SentinelEffect.EmitEvent(Level.WARNING, "-tilt", "#tilt mode exited"));
        }
        failureDetector.checkSubjectivelyDown(instance);
        if (instance instanceof Master master) handleMaster(master);
    }

    private void handleMaster(Master master) {
        failureDetector.checkObjectivelyDown(master);
        if (failovers.startIfDue(master)) failureDetector.askMasterState(master, true);
        failovers.step(master);
        failureDetector.askMasterState(master, false);
    }
}
