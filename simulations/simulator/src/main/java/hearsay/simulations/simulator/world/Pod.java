package hearsay.simulations.simulator.world;

import hearsay.simulations.faults.fault.Fault;
import hearsay.simulations.faults.testbed.FaultEvent;
import hearsay.simulations.faults.text.Durations;
import hearsay.simulations.observer.eventlog.PlatformEvents;
import hearsay.simulations.observer.eventlog.PlatformEvents.Cause;
import hearsay.simulations.observer.eventlog.WorldEvent;
import hearsay.simulations.simulator.world.kubernetes.Kubelet;
import hearsay.simulations.simulator.world.kubernetes.KubernetesPlan;
import hearsay.simulations.simulator.world.kubernetes.Probe;
import hearsay.simulations.simulator.world.scheduler.EventQueue;
import hearsay.simulations.simulator.world.scheduler.ScheduledTask;
import java.time.Duration;
import java.util.random.RandomGenerator;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/// Connects a [Kubelet] to a host. The object outlives the pods that replace each other there.
final class Pod implements Host.Supervisor {

    /// The services that all pods share.
    record Services(
            EventQueue eventQueue,
            KubeletClient client,
            LifecycleHooks hooks,
            PodAddresses addresses) {}

    /// Receives the changes that the API server would.
    interface Listener {

        void onReadinessChanged(Pod pod, boolean isReady);

        void onRemoved(Pod pod);
    }

    private final String name;
    private final Host host;
    private final KubernetesPlan plan;
    private final Services services;
    private final Listener listener;
    private final Kubelet kubelet;
    private Fault.DeletePod deletion = Fault.DeletePod.DEFAULT;
    private @Nullable ScheduledTask timer;
    private boolean isDeleted;

    Pod(
            String name,
            Host host,
            KubernetesPlan plan,
            Services services,
            Listener listener,
            RandomGenerator rng) {
        this.name = name;
        this.host = host;
        this.plan = plan;
        this.services = services;
        this.listener = listener;
        kubelet = new Kubelet(plan, services.eventQueue.nanos(), rng);
        resetTimer();
    }

    String name() {
        return name;
    }

    Host host() {
        return host;
    }

    boolean isPending() {
        return kubelet.isPending();
    }

    void delete(Fault.DeletePod request, Cause cause) {
        deletion = request;
        isDeleted = true;
        host.logEvent(
                event(
                                PlatformEvents.POD_DELETED,
                                cause == Cause.DELETION
                                        ? "is deleted"
                                        : "is deleted by the " + cause)
                        .withDetail(PlatformEvents.CAUSE, cause));
        post(new Kubelet.Event.PodDeleted(request.gracePeriod().orElse(plan.gracePeriod())));
    }

    void create() {
        isDeleted = false;
        boolean keepsVolume = deletion.keepsVolume().orElse(plan.keepsVolume());
        if (!keepsVolume) host.replaceDisk();
        boolean keepsAddress =
                deletion.address().map(Fault.DeletePod.KEPT::equals).orElse(plan.keepsAddress());
        int wanted = keepsAddress ? host.port() : deletion.formerOwner().orElse(0);
        boolean isReused = services.addresses.assignReleased(host, wanted);
        if (!isReused) services.addresses.assignFresh(host);
        services.addresses.setPublished(name, host, plan.publishesNotReady());

        boolean isOwn = isReused && wanted == host.port();
        String text = "is created at " + host.address().ip();
        if (isReused && !isOwn) text += ", the former address of " + wanted;
        if (!isReused && wanted != 0) text += ", because the address of " + wanted + " is in use";
        if (!keepsVolume) text += ", with an empty volume";
        var event =
                event(PlatformEvents.POD_CREATED, text)
                        .withDetail(PlatformEvents.ADDRESS, host.address().ip())
                        .withDetail(PlatformEvents.HAS_NEW_ADDRESS, !isOwn)
                        .withDetail(PlatformEvents.HAS_EMPTY_VOLUME, !keepsVolume);
        host.logEvent(
                isReused && !isOwn ? event.withDetail(PlatformEvents.FORMER_OWNER, wanted) : event);
        post(new Kubelet.Event.PodCreated());
    }

    @Override
    public void onExited() {
        post(new Kubelet.Event.ContainerExited());
    }

    @Override
    public void onPowerLost() {
        post(new Kubelet.Event.MachineLost());
    }

    @Override
    public void onPowerRestored() {
        post(new Kubelet.Event.MachineRestored());
    }

    @Override
    public boolean isTerminating() {
        return isDeleted && host.isUp();
    }

    /// Delivers an event after the current one, because effects cause events in turn.
    private void post(Kubelet.Event event) {
        var _ = services.eventQueue.after(0, () -> handle(event));
    }

    private void handle(Kubelet.Event event) {
        kubelet.on(event, services.eventQueue.nanos()).forEach(this::apply);
        resetTimer();
    }

    private void resetTimer() {
        if (timer != null) timer.cancel();
        long deadline = kubelet.deadlineNanos();
        if (deadline != Kubelet.NEVER)
            timer = services.eventQueue.at(deadline, () -> handle(new Kubelet.Event.TimerFired()));
    }

    private void apply(Kubelet.Effect effect) {
        switch (effect) {
            case Kubelet.Effect.StartContainer(boolean isRestart) -> start(isRestart);
            case Kubelet.Effect.RunProbe(long attempt, Probe probe) -> probe(attempt, probe);
            case Kubelet.Effect.RunPreStop() ->
                    services.hooks.preStop(
                            host, plan.preStop(), () -> post(new Kubelet.Event.PreStopFinished()));
            case Kubelet.Effect.SendSigterm() -> {
                host.logEvent(WorldEvent.of(WorldEvent.FAULT, FaultEvent.SIGTERM));
                host.terminate();
            }
            case Kubelet.Effect.SendSigkill(Duration after) -> kill(after);
            case Kubelet.Effect.SetReady(boolean isReady) -> {
                if (isReady) log(PlatformEvents.POD_READY, "is ready");
                else log(PlatformEvents.POD_UNREADY, "is not ready");
                services.addresses.setPublished(name, host, isReady || plan.publishesNotReady());
                listener.onReadinessChanged(this, isReady);
            }
            case Kubelet.Effect.RemovePod() -> {
                services.addresses.setPublished(name, host, false);
                services.addresses.release(host);
                listener.onRemoved(this);
            }
            case Kubelet.Effect.ReportProbeFailure(var kind, int inARow, String outcome) ->
                    log(
                            PlatformEvents.PROBE_FAILED,
                            kind,
                            "fails its %s probe (%s in a row): %s"
                                    .formatted(kind.keyword(), inARow, outcome));
            case Kubelet.Effect.ReportProbeKill(var kind, String outcome) ->
                    log(
                            PlatformEvents.PROBE_KILL,
                            kind,
                            "is stopped by its %s probe: %s".formatted(kind.keyword(), outcome));
            case Kubelet.Effect.ReportBackOff(Duration delay) ->
                    log(
                            PlatformEvents.BACK_OFF,
                            "is in CrashLoopBackOff for " + Durations.format(delay));
        }
    }

    private void start(boolean isRestart) {
        if (isRestart) log(PlatformEvents.CONTAINER_RESTARTED, "restarts its container");
        host.logEvent(WorldEvent.of(WorldEvent.START, "started"));
        host.start();
        if (!host.isUp()) onExited();
        else if (plan.meetsOnStart()) services.hooks.meet(host);
    }

    private void kill(Duration after) {
        if (!host.isUp()) return;
        if (after.isPositive())
            host.logEvent(
                    event(
                                    PlatformEvents.GRACE_PERIOD_OVER,
                                    "has not exited within " + Durations.format(after))
                            .withDetail(PlatformEvents.NANOS, after.toNanos()));
        host.logEvent(WorldEvent.of(WorldEvent.CRASH, "killed"));
        host.crash();
    }

    private void probe(long attempt, Probe probe) {
        services.client.send(
                host,
                probe.check().command(),
                probe.timeout(),
                (isReply, text) -> {
                    boolean isSuccess = isReply && probe.check().accepts(text);
                    String outcome = isSuccess ? "" : summarize(text);
                    post(new Kubelet.Event.ProbeAnswered(attempt, isSuccess, outcome));
                });
    }

    /// Returns the lines of an INFO that explain a failure, or else the whole reply or error.
    private static String summarize(String reply) {
        if (!reply.startsWith("$")) return reply.strip();
        return reply.lines()
                .filter(line -> line.matches("loading:1|master_link_status:down|cluster_state:.*"))
                .collect(Collectors.joining(", "));
    }

    private void log(String type, String text) {
        host.logEvent(event(type, text));
    }

    private void log(String type, Probe.Kind kind, String text) {
        host.logEvent(event(type, text).withDetail(PlatformEvents.PROBE, kind.keyword()));
    }

    private WorldEvent event(String type, String text) {
        return WorldEvent.of(type, "pod " + name + " " + text);
    }
}
