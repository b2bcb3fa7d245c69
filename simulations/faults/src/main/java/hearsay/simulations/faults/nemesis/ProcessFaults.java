package hearsay.simulations.faults.nemesis;

import hearsay.simulations.faults.fault.Fault;
import hearsay.simulations.faults.testbed.Effect;
import hearsay.simulations.faults.testbed.Fact;
import hearsay.simulations.faults.testbed.FaultEvent;
import hearsay.simulations.faults.testbed.Processes;
import hearsay.simulations.faults.testbed.ScenarioTestbed;
import hearsay.simulations.faults.testbed.Testbed;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Collectors;

/// Stops, pauses and starts nodes.
///
/// Faults may overlap: a node that was killed again in the meantime stays down until the later
/// fault ends, and a node that is paused twice resumes after the longer pause.
final class ProcessFaults {

    static final long POLL_NANOS = 10_000_000;

    /// A caller waits 30 s for an exit. A master waits `shutdown-timeout`, 10 s by default, for its
    /// replicas.
    private static final int MAX_POLLS = 3_000;

    private static final Effect ALREADY_DOWN = Effect.none("its nodes were already down");

    /// The number of pauses that are active on one process.
    private record Pauses(long startCount, AtomicInteger count) {}

    private final Testbed testbed;
    private final Processes processes;
    private final Map<Integer, Pauses> pauses = new ConcurrentHashMap<>(); // never iterated

    ProcessFaults(Testbed testbed) {
        this.testbed = testbed;
        processes = testbed.processes();
    }

    Effect crash(int port) {
        if (!processes.isUp(port)) return ALREADY_DOWN;
        log(port, FaultEvent.Type.CRASH, "killed");
        processes.kill(port);
        return untilStarted(port);
    }

    Effect cutPower(int port) {
        if (processes.isUp(port)) log(port, FaultEvent.Type.POWER_CUT, "the machine loses power");
        return testbed.machines().orElseThrow().cutPower(port) ? untilStarted(port) : ALREADY_DOWN;
    }

    private Effect untilStarted(int port) {
        long startCount = processes.startCount(port);
        return Effect.uncounted(() -> {
            if (processes.startCount(port) == startCount) start(port);
        });
    }

    /// Sends SIGTERM. The process may take some time to exit, and is not started before it has.
    Effect stop(int port, Steps steps) {
        if (!processes.isUp(port)) return ALREADY_DOWN;
        steps.require(
                !processes.isPaused(port),
                "Node %s is paused and cannot handle SIGTERM. Heal it first.".formatted(port));
        log(port, FaultEvent.Type.FAULT, FaultEvent.SIGTERM);
        long startCount = processes.startCount(port);
        processes.terminate(port);
        steps.await(live -> {
            for (int i = 0; i < MAX_POLLS && processes.isUp(port); i++) live.sleep(POLL_NANOS);
            steps.require(
                    !processes.isUp(port),
                    "Node %s has not exited 30 s after SIGTERM.".formatted(port));
        });
        return Effect.uncounted(() -> startAfterExit(port, startCount, steps));
    }

    private void startAfterExit(int port, long startCount, Steps steps) {
        if (processes.startCount(port) != startCount) return;
        if (processes.isUp(port))
            steps.after(POLL_NANOS, () -> startAfterExit(port, startCount, steps));
        else start(port);
    }

    /// Prepares the next start of a master or replica. Sentinels have no redis.conf.
    void reconfigure(int port, List<String> directives) {
        if (directives.isEmpty() || testbed.roles().isSentinel(port)) return;
        processes.reconfigure(port, directives);
        String names =
                directives.stream()
                        .map(line -> line.split(" ", 2)[0])
                        .distinct()
                        .collect(Collectors.joining(", "));
        testbed.log(
                FaultEvent.of(port, FaultEvent.Type.FAULT, "will come back with another " + names));
    }

    Effect restart(int port, Fault.Restart spec, Steps steps) {
        if (!spec.directives().isEmpty() && testbed.roles().isSentinel(port))
            return Effect.none("a Sentinel has no redis.conf");
        reconfigure(port, spec.directives());
        if (spec.bySigterm() && processes.isUp(port)) {
            stop(port, steps).undo().run();
            return Effect.done();
        }
        crash(port);
        if (!spec.withDisk()) {
            testbed.log(
                    FaultEvent.of(port, FaultEvent.Type.FAULT, "lost its disk")
                            .with(Fact.Kind.FILES_LOST));
            processes.replaceDisk(port);
        }
        start(port);
        return Effect.done();
    }

    Effect restore(int port, ScenarioTestbed.Platform platform) {
        crash(port);
        testbed.log(
                FaultEvent.of(
                                port,
                                FaultEvent.Type.FAULT,
                                "the initial files are restored, and all else is lost")
                        .with(Fact.Kind.FILES_RESTORED));
        platform.restoreInitialFiles(port);
        start(port);
        return Effect.done();
    }

    void start(int port) {
        if (processes.isUp(port) || processes.startBySupervisor(port)) return;
        log(port, FaultEvent.Type.START, "started");
        processes.start(port);
    }

    Effect pause(List<Integer> ports, Steps steps) {
        for (int port : ports)
            steps.require(processes.isUp(port), "Node %s is down.".formatted(port));
        return Effect.onEach(ports, this::pause);
    }

    Effect pause(int port) {
        return pause(port, FaultEvent.of(port, FaultEvent.Type.PAUSE, "is paused"));
    }

    Effect pause(int port, FaultEvent event) {
        if (!processes.isUp(port)) return ALREADY_DOWN;
        long startCount = processes.startCount(port);
        boolean wasRunning = !processes.isPaused(port);
        // Pauses that were cut short neither prolong nor end this one.
        var own =
                pauses.compute(
                        port,
                        (_, known) ->
                                !wasRunning && known != null && known.startCount == startCount
                                        ? known
                                        : new Pauses(startCount, new AtomicInteger()));
        own.count.incrementAndGet();
        if (wasRunning) {
            testbed.log(event);
            processes.pause(port);
        }
        return new Effect(
                () -> {
                    if (own.count.decrementAndGet() == 0
                            && own.equals(pauses.get(port))
                            && processes.startCount(port) == startCount) resume(port);
                },
                () -> wasRunning ? 1 : 0,
                "its nodes were already paused");
    }

    /// Starts or resumes a node, and returns whether that was needed.
    boolean ensureRunning(int port) {
        if (processes.isUp(port) && !processes.isPaused(port)) return false;
        resume(port);
        start(port);
        return true;
    }

    void resume(int port) {
        if (!processes.isPaused(port)) return;
        log(port, FaultEvent.Type.RESUME, "is resumed");
        processes.resume(port);
    }

    private void log(int port, FaultEvent.Type type, String text) {
        testbed.log(FaultEvent.of(port, type, text));
    }
}
