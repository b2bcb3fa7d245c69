package hearsay.simulations.simulator.world.kubernetes;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.random.RandomGenerator;

/// The kubelet's handling of one pod with one container: probes, restarts and termination.
///
/// ```
/// Absent ──created──→ Waiting ──→ Running ──probe fails, or deleted──→ Stopping
///    ↑                   ↑           │ exits                              │ exits
///    │                   └─back-off──┴──────────── not deleted ───────────┤
///    └───────────────────────────────────────────── deleted ──────────────┘
/// ```
///
/// The caller sends [Event.TimerFired] at [#deadlineNanos], which may change with every event.
///
/// A real kubelet runs each probe on a ticker that is independent of the container, so the first
/// attempt comes up to one period after the initial delay. Here it comes at the earliest moment.
///
/// Source: Kubernetes documentation, "Pod Lifecycle" and "Liveness, Readiness, and Startup Probes".
public final class Kubelet {

    public static final long NEVER = Long.MAX_VALUE;

    private static final long FIRST_BACK_OFF_NANOS = Duration.ofSeconds(10).toNanos();
    private static final long MAX_BACK_OFF_NANOS = Duration.ofMinutes(5).toNanos();

    /// A container that has run this long is restarted at once again.
    private static final long BACK_OFF_RESET_NANOS = Duration.ofMinutes(10).toNanos();

    /// The least time between SIGTERM and SIGKILL, even if preStop has used up the grace period.
    private static final long MIN_TERMINATION_NANOS = Duration.ofSeconds(2).toNanos();

    public sealed interface Event {
        record PodCreated() implements Event {}

        /// @param gracePeriod zero for a forced deletion
        record PodDeleted(Duration gracePeriod) implements Event {}

        record ContainerExited() implements Event {}

        record MachineLost() implements Event {}

        record MachineRestored() implements Event {}

        /// @param outcome the reply or the error, for the event log
        record ProbeAnswered(long attempt, boolean isSuccess, String outcome) implements Event {}

        record PreStopFinished() implements Event {}

        record TimerFired() implements Event {}
    }

    public sealed interface Effect {
        record StartContainer(boolean isRestart) implements Effect {}

        record RunProbe(long attempt, Probe probe) implements Effect {}

        record RunPreStop() implements Effect {}

        record SendSigterm() implements Effect {}

        /// @param after the time since termination began; zero for a forced deletion
        record SendSigkill(Duration after) implements Effect {}

        record SetReady(boolean isReady) implements Effect {}

        /// The pod is gone, and its controller may replace it.
        record RemovePod() implements Effect {}

        record ReportProbeFailure(Probe.Kind kind, int inARow, String outcome) implements Effect {}

        record ReportProbeKill(Probe.Kind kind, String outcome) implements Effect {}

        record ReportBackOff(Duration delay) implements Effect {}
    }

    private sealed interface Phase {
        record Absent() implements Phase {}

        record Waiting(long startNanos, boolean isRestart) implements Phase {}

        record Running(List<ProbeWorker> workers) implements Phase {}

        /// @param deadlineNanos the end of the grace period
        record Stopping(long sinceNanos, long deadlineNanos, boolean isInPreStop)
                implements Phase {}

        /// The machine is down, so nothing happens to the pod.
        record Unreachable() implements Phase {}
    }

    private final KubernetesPlan plan;
    private final List<Effect> effects = new ArrayList<>();
    private Phase phase;
    private boolean isReady = true;
    private boolean isDeleted;

    /// The readiness probe of a container that another probe is stopping. It keeps running.
    private List<ProbeWorker> stoppingWorkers = List.of();

    private long startedNanos;
    private long backOffNanos;
    private long lastAttempt;

    /// Takes over a container that has long been running and is ready.
    ///
    /// @param rng places each probe's next attempt within its period
    public Kubelet(KubernetesPlan plan, long nowNanos, RandomGenerator rng) {
        this.plan = plan;
        startedNanos = nowNanos;
        List<ProbeWorker> workers = new ArrayList<>();
        plan.probes()
                .forEach((kind, probe) -> {
                    long firstNanos = nowNanos + rng.nextLong(probe.period().toNanos());
                    if (kind != Probe.Kind.STARTUP)
                        workers.add(new ProbeWorker(kind, probe, firstNanos));
                });
        phase = new Phase.Running(workers);
    }

    public List<Effect> on(Event event, long nowNanos) {
        switch (event) {
            case Event.PodCreated() -> {
                backOffNanos = 0;
                phase = new Phase.Waiting(nowNanos + plan.startDelay().toNanos(), false);
            }
            case Event.PodDeleted(Duration gracePeriod) -> onDeleted(gracePeriod, nowNanos);
            case Event.ContainerExited() -> onExited(nowNanos);
            case Event.MachineLost() -> {
                setReady(false);
                if (!(phase instanceof Phase.Absent)) phase = new Phase.Unreachable();
            }
            case Event.MachineRestored() -> {
                if (phase instanceof Phase.Unreachable && isDeleted) remove();
                else if (phase instanceof Phase.Unreachable) start(true, nowNanos);
            }
            case Event.ProbeAnswered(long attempt, boolean isSuccess, String outcome) -> {
                for (var worker : workers())
                    if (worker.awaits(attempt)) onResult(worker, isSuccess, outcome, nowNanos);
            }
            case Event.PreStopFinished() -> {
                if (phase instanceof Phase.Stopping stopping && stopping.isInPreStop)
                    terminate(stopping, nowNanos);
            }
            case Event.TimerFired() -> onTimer(nowNanos);
        }
        var result = List.copyOf(effects);
        effects.clear();
        return result;
    }

    /// Returns when the timer must fire next, or [#NEVER].
    public long deadlineNanos() {
        long earliest =
                switch (phase) {
                    case Phase.Absent _ -> NEVER;
                    case Phase.Unreachable _ -> NEVER;
                    case Phase.Running _ -> NEVER;
                    case Phase.Waiting waiting -> waiting.startNanos;
                    case Phase.Stopping stopping -> stopping.deadlineNanos;
                };
        for (var worker : workers()) earliest = Math.min(earliest, worker.deadlineNanos());
        return earliest;
    }

    /// Returns whether the pod exists but its container has never started. No budget protects it.
    public boolean isPending() {
        return phase instanceof Phase.Waiting waiting && !waiting.isRestart;
    }

    private void onTimer(long nowNanos) {
        if (nowNanos < deadlineNanos()) return;
        if (phase instanceof Phase.Waiting waiting) {
            start(waiting.isRestart, nowNanos);
        } else if (phase instanceof Phase.Stopping stopping && nowNanos >= stopping.deadlineNanos) {
            if (stopping.isInPreStop) terminate(stopping, nowNanos);
            else kill(stopping.sinceNanos, nowNanos);
        }
        // One worker at a time, because a result may stop the container.
        for (var worker : workers()) {
            if (worker.deadlineNanos() > nowNanos) continue;
            if (worker.isRunning()) {
                onResult(worker, false, "timed out", nowNanos);
            } else {
                worker.begin(++lastAttempt, nowNanos);
                effects.add(new Effect.RunProbe(lastAttempt, worker.probe));
            }
            return;
        }
    }

    // ---- Starting and probing. ----

    private void start(boolean isRestart, long nowNanos) {
        startedNanos = nowNanos;
        effects.add(new Effect.StartContainer(isRestart));
        if (plan.probes().containsKey(Probe.Kind.STARTUP)) runProbes(Probe.Kind.STARTUP);
        else onStartedUp();
    }

    private void onStartedUp() {
        runProbes(Probe.Kind.LIVENESS, Probe.Kind.READINESS);
        if (!plan.probes().containsKey(Probe.Kind.READINESS)) setReady(true);
    }

    private void runProbes(Probe.Kind... kinds) {
        List<ProbeWorker> workers = new ArrayList<>();
        for (var kind : kinds) {
            var probe = plan.probes().get(kind);
            if (probe != null)
                workers.add(
                        new ProbeWorker(
                                kind, probe, startedNanos + probe.initialDelay().toNanos()));
        }
        phase = new Phase.Running(workers);
    }

    private List<ProbeWorker> workers() {
        if (phase instanceof Phase.Stopping && !isDeleted) return stoppingWorkers;
        return phase instanceof Phase.Running running ? running.workers : List.of();
    }

    private void onResult(ProbeWorker worker, boolean isSuccess, String outcome, long nowNanos) {
        boolean isDecided = worker.finish(isSuccess);
        if (!isSuccess)
            effects.add(new Effect.ReportProbeFailure(worker.kind, worker.failures(), outcome));
        if (!isDecided) return;
        if (worker.kind == Probe.Kind.READINESS) {
            setReady(isSuccess);
        } else if (!isSuccess) {
            effects.add(new Effect.ReportProbeKill(worker.kind, outcome));
            stop(plan.gracePeriod(), nowNanos);
        } else if (worker.kind == Probe.Kind.STARTUP) {
            onStartedUp();
        }
    }

    private void setReady(boolean ready) {
        if (ready != isReady) effects.add(new Effect.SetReady(ready));
        isReady = ready;
    }

    // ---- Stopping. ----

    private void onDeleted(Duration gracePeriod, long nowNanos) {
        if (phase instanceof Phase.Absent) return;
        isDeleted = true;
        setReady(false);
        if (phase instanceof Phase.Waiting) remove();
        else if (phase instanceof Phase.Running) stop(gracePeriod, nowNanos);
        else if (gracePeriod.isZero() && phase instanceof Phase.Unreachable) remove();
        else if (gracePeriod.isZero()) kill(nowNanos, nowNanos);
    }

    private void stop(Duration gracePeriod, long nowNanos) {
        stoppingWorkers =
                workers().stream().filter(worker -> worker.kind == Probe.Kind.READINESS).toList();
        var stopping = new Phase.Stopping(nowNanos, nowNanos + gracePeriod.toNanos(), true);
        if (gracePeriod.isZero()) {
            kill(nowNanos, nowNanos);
        } else if (plan.preStop() instanceof PreStop.None) {
            terminate(stopping, nowNanos);
        } else {
            phase = stopping;
            effects.add(new Effect.RunPreStop());
        }
    }

    private void terminate(Phase.Stopping stopping, long nowNanos) {
        long deadlineNanos = Math.max(stopping.deadlineNanos, nowNanos + MIN_TERMINATION_NANOS);
        phase = new Phase.Stopping(stopping.sinceNanos, deadlineNanos, false);
        effects.add(new Effect.SendSigterm());
    }

    private void kill(long sinceNanos, long nowNanos) {
        phase = new Phase.Stopping(sinceNanos, NEVER, false);
        effects.add(new Effect.SendSigkill(Duration.ofNanos(nowNanos - sinceNanos)));
    }

    private void onExited(long nowNanos) {
        if (!(phase instanceof Phase.Running || phase instanceof Phase.Stopping)) return;
        setReady(false);
        if (isDeleted) {
            remove();
            return;
        }
        if (nowNanos - startedNanos >= BACK_OFF_RESET_NANOS) backOffNanos = 0;
        phase = new Phase.Waiting(nowNanos + backOffNanos, true);
        if (backOffNanos > 0) effects.add(new Effect.ReportBackOff(Duration.ofNanos(backOffNanos)));
        backOffNanos = Math.clamp(2 * backOffNanos, FIRST_BACK_OFF_NANOS, MAX_BACK_OFF_NANOS);
    }

    private void remove() {
        isDeleted = false;
        phase = new Phase.Absent();
        effects.add(new Effect.RemovePod());
    }
}
