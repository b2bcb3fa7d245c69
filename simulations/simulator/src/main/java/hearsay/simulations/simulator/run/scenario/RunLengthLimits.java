package hearsay.simulations.simulator.run.scenario;

import hearsay.simulations.faults.fault.Quantities;
import hearsay.simulations.faults.fault.ScheduledFault;
import hearsay.simulations.faults.fault.When;
import java.time.Duration;
import java.util.List;

/// Refuses a scenario whose run would practically never end.
final class RunLengthLimits {

    /// Even an idle world takes an hour to simulate for that long.
    private static final Duration MAX_DURATION = Duration.ofDays(365);

    private static final long MAX_REPETITIONS = 10_000_000;

    private RunLengthLimits() {}

    /// @param mayEndEarly whether `duration` is only an upper bound
    /// @throws IllegalArgumentException if a limit is exceeded
    static void check(Duration duration, List<ScheduledFault> faults, boolean mayEndEarly) {
        if (mayEndEarly) return;
        if (duration.compareTo(MAX_DURATION) > 0)
            throw new IllegalArgumentException(
                    "lasts must be at most 365d, but was %sd".formatted(duration.toDays()));
        for (ScheduledFault fault : faults) {
            switch (fault.when()) {
                case When.Every(var gap, var from, var until) ->
                        checkRepetitions(gap, from, min(until, duration));
                case When.Between(var from, var until, var meanGap) ->
                        checkRepetitions(meanGap, from, min(until, duration));
                case When.At _ -> {}
                case When.On _ -> {}
            }
        }
    }

    /// @param gap zero for a fault that happens once
    private static void checkRepetitions(Duration gap, Duration from, Duration until) {
        long count = gap.isZero() ? 1 : until.minus(from).dividedBy(gap);
        if (count > MAX_REPETITIONS)
            throw new IllegalArgumentException(
                    "a fault may happen at most %s times, but one every %s happens %s times"
                            .formatted(MAX_REPETITIONS, Quantities.of(gap), count));
    }

    private static Duration min(Duration a, Duration b) {
        return a.compareTo(b) < 0 ? a : b;
    }
}
