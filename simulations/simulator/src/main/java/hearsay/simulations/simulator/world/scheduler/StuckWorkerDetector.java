package hearsay.simulations.simulator.world.scheduler;

import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/// Detects a [VirtualTurnThread] that computes without end. Such a thread runs on the simulation's
/// own thread, which therefore cannot notice it, so another thread has to call [#poll] regularly.
public final class StuckWorkerDetector {

    private static final Set<VirtualTurnThread> WATCHED = ConcurrentHashMap.newKeySet();
    private static volatile boolean isEnabled;

    private record Observation(long turn, int polls) {}

    private final int maxPolls;
    private Map<VirtualTurnThread, Observation> lastObservations = new HashMap<>();

    /// Watches the threads that start from now on.
    ///
    /// @param maxPolls the maximum number of consecutive polls that may find a thread in the same
    ///   turn
    public StuckWorkerDetector(int maxPolls) {
        this.maxPolls = maxPolls;
        isEnabled = true;
    }

    static void register(VirtualTurnThread thread) {
        if (isEnabled) WATCHED.add(thread);
    }

    public Optional<SimulationBlockedException> poll() {
        WATCHED.removeIf(thread -> thread.thread().getState() == Thread.State.TERMINATED);
        Map<VirtualTurnThread, Observation> current = new HashMap<>();
        for (VirtualTurnThread thread : WATCHED) {
            long turn = thread.currentTurn();
            if (turn == 0) continue;
            Observation previous = lastObservations.get(thread);
            int polls = previous != null && previous.turn() == turn ? previous.polls() + 1 : 1;
            if (polls > maxPolls)
                return Optional.of(new SimulationBlockedException(thread.thread()));
            current.put(thread, new Observation(turn, polls));
        }
        lastObservations = current;
        return Optional.empty();
    }
}
