package hearsay.simulations.simulator.judge.invariant;

import hearsay.simulations.observer.eventlog.EventLogEntry;
import hearsay.simulations.observer.status.Observation;
import hearsay.simulations.simulator.judge.history.History;
import hearsay.simulations.simulator.judge.history.Operation;
import hearsay.simulations.simulator.world.World;
import hearsay.simulations.simulator.world.network.Tap;
import hearsay.simulations.simulator.world.scheduler.EventQueue;
import java.util.Collection;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// Receives what a runtime observes during a run, and judges it at the end.
public interface RunMonitor {

    /// Creates the monitor of a run. Tests alter the observations here, to see each check fail.
    interface Factory {
        /// @param invariants names from [Invariants]
        RunMonitor create(
                InvariantContext context,
                Collection<String> invariants,
                Set<Observation> observations);
    }

    /// Returns the tap for the cluster bus; null if none is needed.
    @Nullable Tap tap();

    void onLogEntry(EventLogEntry entry);

    /// Returns whether further calls of [#onTick] are needed.
    boolean needsTicks();

    /// Lets the monitor sample the nodes.
    void onTick();

    void onOperation(Operation operation);

    void onHealed();

    long settledSinceNanos();

    CheckResults finish(History history);

    /// Subscribes to a world's event log, and samples its nodes every 100 ms.
    default void attach(World world) {
        var _ = world.eventLog().subscribe(this::onLogEntry);
        if (needsTicks()) scheduleTick(world.eventQueue());
    }

    private void scheduleTick(EventQueue queue) {
        var _ =
                queue.after(
                        100_000_000,
                        () -> {
                            if (!needsTicks()) return;
                            onTick();
                            scheduleTick(queue);
                        });
    }
}
