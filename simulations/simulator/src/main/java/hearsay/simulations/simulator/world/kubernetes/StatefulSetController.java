package hearsay.simulations.simulator.world.kubernetes;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/// The StatefulSet controller: replaces missing pods and performs rolling updates. Pods are
/// identified by ordinal, and start out ready.
///
/// With `OrderedReady`, a pod is created only when all lower ones are available, and updated only
/// when all are. With `Parallel`, missing pods are created at once, and an update waits only for
/// the higher ones. An update never consults a disruption budget.
///
/// Source: Kubernetes documentation, "StatefulSets".
public final class StatefulSetController {

    public sealed interface Event {
        record ReadinessChanged(int pod, boolean isReady) implements Event {}

        /// Someone else has deleted or evicted the pod, which is now terminating.
        record PodDeleted(int pod) implements Event {}

        record PodRemoved(int pod) implements Event {}

        record UpdateRequested(List<Integer> pods) implements Event {}

        /// A pod may have been ready for `minReadySeconds`.
        record TimerFired() implements Event {}
    }

    public sealed interface Effect {
        record CreatePod(int pod) implements Effect {}

        record DeletePod(int pod) implements Effect {}

        record SetTimer(Duration delay) implements Effect {}

        record ReportUpdateComplete() implements Effect {}
    }

    private sealed interface Status {
        record Missing() implements Status {}

        record NotReady() implements Status {}

        record Ready(long availableNanos) implements Status {}

        record Terminating() implements Status {}
    }

    private final KubernetesPlan plan;
    private final List<Status> pods;
    private final Set<Integer> outdated = new TreeSet<>();
    private boolean isUpdating;

    public StatefulSetController(KubernetesPlan plan, int podCount) {
        this.plan = plan;
        pods = new ArrayList<>(Collections.nCopies(podCount, new Status.Ready(Long.MIN_VALUE)));
    }

    public List<Effect> on(Event event, long nowNanos) {
        List<Effect> effects = new ArrayList<>();
        switch (event) {
            case Event.ReadinessChanged(int pod, boolean isReady) -> {
                if (!isPresent(pod)) break;
                long availableNanos = nowNanos + plan.minReady().toNanos();
                pods.set(pod, isReady ? new Status.Ready(availableNanos) : new Status.NotReady());
                if (isReady && availableNanos > nowNanos)
                    effects.add(new Effect.SetTimer(plan.minReady()));
            }
            case Event.PodDeleted(int pod) -> {
                if (isPresent(pod)) pods.set(pod, new Status.Terminating());
            }
            case Event.PodRemoved(int pod) -> pods.set(pod, new Status.Missing());
            case Event.UpdateRequested(List<Integer> requested) -> {
                outdated.addAll(requested);
                isUpdating = true;
            }
            case Event.TimerFired() -> {}
        }
        if (createMissingPods(nowNanos, effects) && isUpdating) update(nowNanos, effects);
        return effects;
    }

    /// Returns whether the pod is ready and not being deleted.
    public boolean isHealthy(int pod) {
        return pods.get(pod) instanceof Status.Ready;
    }

    /// Returns whether the pod exists and is not being deleted.
    public boolean isPresent(int pod) {
        return isHealthy(pod) || pods.get(pod) instanceof Status.NotReady;
    }

    public boolean isMissing(int pod) {
        return pods.get(pod) instanceof Status.Missing;
    }

    private boolean isAvailable(int pod, long nowNanos) {
        return pods.get(pod) instanceof Status.Ready ready && ready.availableNanos <= nowNanos;
    }

    /// @return false if the controller must wait for a pod before it does anything else
    private boolean createMissingPods(long nowNanos, List<Effect> effects) {
        for (int pod = 0; pod < pods.size(); pod++) {
            if (isMissing(pod)) {
                pods.set(pod, new Status.NotReady());
                outdated.remove(pod);
                effects.add(new Effect.CreatePod(pod));
            }
            if (plan.isOrdered() && !isAvailable(pod, nowNanos)) return false;
        }
        return true;
    }

    private void update(long nowNanos, List<Effect> effects) {
        for (int pod = pods.size() - 1; pod >= 0; pod--) {
            if (outdated.contains(pod) && isPresent(pod)) {
                pods.set(pod, new Status.Terminating());
                effects.add(new Effect.DeletePod(pod));
            }
            if (!isAvailable(pod, nowNanos)) return;
        }
        isUpdating = false;
        effects.add(new Effect.ReportUpdateComplete());
    }
}
