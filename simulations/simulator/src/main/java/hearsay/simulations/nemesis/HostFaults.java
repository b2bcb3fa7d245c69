package hearsay.simulations.nemesis;

import hearsay.simulations.eventlog.PlatformEvents;
import hearsay.simulations.eventlog.PlatformEvents.Cause;
import hearsay.simulations.eventlog.WorldEvent;
import hearsay.simulations.fault.Fault;
import hearsay.simulations.fault.Quantities;
import hearsay.simulations.world.Host;
import hearsay.simulations.world.World;
import java.util.LinkedHashMap;
import java.util.Map;

/// Injects process and clock faults. Each method logs the fault, applies it, and returns an action
/// that undoes it.
///
/// Faults may overlap: a node that was killed again in the meantime stays down until the later
/// fault ends, and a node that is paused twice resumes after the longer pause.
final class HostFaults {

    private static final double MILLION = 1e6;
    private static final long NANOS_PER_MILLI = 1_000_000;
    private static final String ANSWERS_BUSY = "answers BUSY";
    private static final long POLL_NANOS = 10_000_000;
    private static final Runnable NO_OP = () -> {};

    private final World world;
    private final Map<Host, PauseCounter> pauses = new LinkedHashMap<>();

    /// Number of pauses currently active on one incarnation of a node.
    private static final class PauseCounter {
        final int incarnation;
        int count;

        PauseCounter(int incarnation) {
            this.incarnation = incarnation;
        }
    }

    HostFaults(World world) {
        this.world = world;
    }

    Runnable crash(Host host) {
        if (!host.isUp()) return NO_OP;
        log(host, WorldEvent.CRASH, "killed");
        host.crash();
        return restartAction(host);
    }

    /// Sends SIGTERM. The process may take some time to exit.
    Runnable stop(Host host) {
        if (!host.isUp()) return NO_OP;
        log(host, WorldEvent.FAULT, "is sent SIGTERM");
        int incarnation = host.startCount();
        host.terminate();
        return () -> startAfterExit(host, incarnation);
    }

    private void startAfterExit(Host host, int incarnation) {
        if (host.startCount() != incarnation) return;
        if (host.isUp())
            world.eventQueue().after(POLL_NANOS, () -> startAfterExit(host, incarnation));
        else start(host);
    }

    Runnable powerCut(Host host) {
        if (!host.isUp()) return NO_OP;
        log(host, WorldEvent.POWER_CUT, "the machine loses power");
        host.powerCut();
        return restartAction(host);
    }

    private Runnable restartAction(Host host) {
        int incarnation = host.startCount();
        return () -> {
            if (host.startCount() == incarnation) start(host);
        };
    }

    void start(Host host) {
        if (host.isUp()) return;
        var supervisor = host.supervisor();
        if (supervisor != null) {
            supervisor.onPowerRestored();
            return;
        }
        log(host, WorldEvent.START, "started");
        host.start();
    }

    /// See [Fault.Busy].
    Runnable busy(Host host, Fault.Busy.Kind kind) {
        var components = host.components();
        if (components == null) return NO_OP;
        boolean isScript = kind == Fault.Busy.Kind.SCRIPT && !components.isSentinel();
        var cause = isScript ? Cause.SCRIPT : Cause.COMMAND;
        var event = WorldEvent.of(WorldEvent.PAUSE, "runs a long " + cause);
        var resume = pause(host, event.withDetail(PlatformEvents.CAUSE, cause));
        long thresholdMillis = components.server().settings().server().busyReplyThresholdMillis();
        if (!isScript || thresholdMillis <= 0) return resume;

        int incarnation = host.startCount();
        var threshold =
                world.eventQueue()
                        .after(
                                Math.min(thresholdMillis, Integer.MAX_VALUE) * NANOS_PER_MILLI,
                                () -> {
                                    if (!isRunning(host, incarnation)) return;
                                    host.setBusy(true);
                                    resume.run();
                                    log(host, WorldEvent.FAULT, ANSWERS_BUSY);
                                });
        return () -> {
            if (threshold.cancel()) {
                resume.run();
            } else if (isRunning(host, incarnation)) {
                log(host, WorldEvent.FAULT, "over: " + ANSWERS_BUSY);
                host.setBusy(false);
            }
        };
    }

    private static boolean isRunning(Host host, int incarnation) {
        return host.isUp() && host.startCount() == incarnation;
    }

    Runnable pause(Host host) {
        return pause(host, WorldEvent.of(WorldEvent.PAUSE, "is paused"));
    }

    private Runnable pause(Host host, WorldEvent event) {
        if (!host.isUp()) return NO_OP;
        var pauseCounter = pauses.get(host);
        if (pauseCounter == null || pauseCounter.incarnation != host.startCount())
            pauseCounter = new PauseCounter(host.startCount());
        pauses.put(host, pauseCounter);
        pauseCounter.count++;
        if (!host.isSuspended()) {
            world.eventLog().note(host.name(), event);
            host.pause();
        }
        var counter = pauseCounter;
        return () -> {
            if (--counter.count == 0 && host.startCount() == counter.incarnation) resume(host);
        };
    }

    void resume(Host host) {
        if (!host.isSuspended()) return;
        log(host, WorldEvent.RESUME, "is resumed");
        host.resume();
    }

    Runnable jumpClock(Host host, Fault.ClockJump fault) {
        log(host, WorldEvent.FAULT, "the clock is set by " + Quantities.of(fault.by()));
        host.clock().jump(fault.by().toNanos());
        return () -> {
            log(host, WorldEvent.FAULT, "over: the clock is set by " + Quantities.of(fault.by()));
            host.clock().jump(-fault.by().toNanos());
        };
    }

    Runnable driftClock(Host host, Fault.ClockDrift fault) {
        double previousDrift = host.clock().drift();
        String text = "the clock is %s ppm too fast".formatted(fault.partsPerMillion());
        log(host, WorldEvent.FAULT, text);
        host.clock().drift(fault.partsPerMillion() / MILLION);
        return () -> {
            log(host, WorldEvent.FAULT, "over: " + text);
            host.clock().drift(previousDrift);
        };
    }

    private void log(Host host, String type, String text) {
        world.eventLog().note(host.name(), WorldEvent.of(type, text));
    }
}
