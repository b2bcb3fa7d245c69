package hearsay.simulations.faults.fault;

import java.time.Duration;

/// The schedule of a fault, relative to the start of the scenario.
public sealed interface When {

    /// Once, at a fixed time.
    record At(Duration time) implements When {
        public At {
            ArgumentChecks.requireNonNegative("the time of a fault", time);
        }
    }

    /// Periodically: at `from` and then every `gap`, while before `until`.
    record Every(Duration gap, Duration from, Duration until) implements When {
        public Every {
            ArgumentChecks.requirePositive("the time between two faults", gap);
            checkRange(from, until);
        }
    }

    /// At uniformly random times.
    ///
    /// @param meanGap mean of the exponentially distributed time between faults; zero for a single
    ///   fault at a random moment in the interval
    record Between(Duration from, Duration until, Duration meanGap) implements When {
        public Between {
            checkRange(from, until);
            ArgumentChecks.requireNonNegative("the mean time between two faults", meanGap);
        }
    }

    /// Triggered by an event in the event log.
    ///
    /// @param event the event type
    /// @param delay time after the event; zero means before anything else happens
    /// @param nth the first occurrence that triggers the fault, counted from 1
    /// @param times number of occurrences that trigger it from then on
    /// @param from events before this time are ignored
    record On(String event, Duration delay, int nth, int times, Duration from) implements When {
        public On(String event, Duration delay, int nth, int times) {
            this(event, delay, nth, times, Duration.ZERO);
        }

        public On {
            if (event.isBlank())
                throw new IllegalArgumentException("the event name must not be empty");
            ArgumentChecks.requireNonNegative("the delay after an event", delay);
            if (nth < 1)
                throw new IllegalArgumentException("nth must be at least 1, but was " + nth);
            if (times < 1)
                throw new IllegalArgumentException("times must be at least 1, but was " + times);
            ArgumentChecks.requireNonNegative("from", from);
        }

        /// Returns whether the trigger is the sending of a message.
        public boolean isMessage() {
            return MessageType.isKeyword(event);
        }
    }

    /// Returns this schedule shifted later by the given duration.
    default When delayedBy(Duration offset) {
        return switch (this) {
            case At(var time) -> new At(time.plus(offset));
            case Every(var gap, var from, var until) ->
                    new Every(gap, from.plus(offset), until.plus(offset));
            case Between(var from, var until, var meanGap) ->
                    new Between(from.plus(offset), until.plus(offset), meanGap);
            case On(var event, var delay, var nth, var times, var from) ->
                    new On(event, delay, nth, times, from.plus(offset));
        };
    }

    private static void checkRange(Duration from, Duration until) {
        ArgumentChecks.requireNonNegative("the time of a fault", from);
        if (until.compareTo(from) <= 0)
            throw new IllegalArgumentException(
                    "from "
                            + Quantities.of(from)
                            + " until "
                            + Quantities.of(until)
                            + " is an empty interval; expected until after from");
    }
}
