package hearsay.simulations.run.realtime;

import hearsay.simulations.observer.timeline.Span;
import hearsay.simulations.observer.timeline.State;
import hearsay.simulations.observer.timeline.Timeline;
import hearsay.simulations.simulator.run.RunResult;
import java.util.OptionalLong;
import java.util.concurrent.TimeUnit;

/// Waits between two runs on one cluster until no node remembers winning an election, so that every
/// run starts like the first.
public final class ElectionCooldown {

    /// Number of node timeouts for which Redis remembers an election. See the pauses-in-turn
    /// scenario.
    private static final int COOLDOWN_TIMEOUTS = 4;

    private ElectionCooldown() {}

    /// @param previous the run that has just ended
    public static void await(RunResult previous) throws InterruptedException {
        long cooldownNanos =
                COOLDOWN_TIMEOUTS * previous.scenario().world().nodeTimeout().toNanos();
        OptionalLong latest = lastRememberedElectionNanos(previous.service().whole());
        if (latest.isPresent())
            TimeUnit.NANOSECONDS.sleep(latest.getAsLong() + cooldownNanos - previous.nanos());
    }

    /// Returns the time of the last election won by a node that is now a replica. Only such nodes
    /// are affected by the cooldown.
    static OptionalLong lastRememberedElectionNanos(Timeline timeline) {
        return timeline.all(State.Elected.class).stream()
                .filter(win -> timeline.isAt(Span.OPEN, win.subject(), State.Replica.class))
                .filter(win -> timeline.startedNanos(Span.OPEN, win.subject()) <= win.fromNanos())
                .mapToLong(Span::fromNanos)
                .max();
    }
}
