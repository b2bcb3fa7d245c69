package hearsay.simulations.simulator.load.workload;

import java.time.Duration;

/// A step in the rate of a workload.
///
/// @param at the time of the step, relative to the start of the scenario
/// @param rate the total operations per second from then on
public record RateChange(Duration at, double rate) {

    public RateChange {
        if (!(rate > 0 && rate <= 1e9))
            throw new IllegalArgumentException(
                    "a changed rate must be above 0 and at most 1000000000 per second, but was "
                            + rate);
    }
}
