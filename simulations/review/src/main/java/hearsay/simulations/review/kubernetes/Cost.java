package hearsay.simulations.review.kubernetes;

import hearsay.simulations.faults.text.ByteSizes;
import hearsay.simulations.faults.text.Durations;
import java.util.Optional;

/// A duration that grows linearly with the size of the data.
record Cost(double fixedSeconds, double secondsPerByte) {

    static final Cost NONE = new Cost(0, 0);

    /// The result of comparing a cost with the time that a setting allows.
    ///
    /// @param outcome OK, UNKNOWN or UNSUITABLE
    /// @param evidence a clause with the figures
    /// @param neededSeconds the time that is enough, with the margin; empty without a data size
    record Fit(Outcome outcome, String evidence, Optional<Long> neededSeconds) {}

    static Cost ofRate(long bytesPerSecond) {
        return new Cost(0, 1.0 / bytesPerSecond);
    }

    Cost plus(Cost other) {
        return new Cost(fixedSeconds + other.fixedSeconds, secondsPerByte + other.secondsPerByte);
    }

    double seconds(long size) {
        return fixedSeconds + secondsPerByte * size;
    }

    /// A prediction that fits only without the margin gives UNKNOWN.
    Fit fit(double allowedSeconds, DataProfile data) {
        if (data.size().isEmpty()) {
            if (fixedSeconds >= allowedSeconds)
                return new Fit(
                        Outcome.UNSUITABLE, "which is too little for any data", Optional.empty());
            double maxSize = (allowedSeconds - fixedSeconds) / secondsPerByte / data.margin();
            return new Fit(
                    Outcome.UNKNOWN,
                    "which is enough for about %s; provide the size with --data"
                            .formatted(ByteSizes.format(maxSize)),
                    Optional.empty());
        }
        long size = data.size().getAsLong();
        double worstSeconds = fixedSeconds + secondsPerByte * size * data.margin();
        String evidence =
                "and with %s that takes %s".formatted(data.describeSize(), format(seconds(size)));
        Optional<Long> needed = Optional.of((long) Math.ceil(worstSeconds));
        if (seconds(size) > allowedSeconds) return new Fit(Outcome.UNSUITABLE, evidence, needed);
        if (worstSeconds <= allowedSeconds) return new Fit(Outcome.OK, evidence, needed);
        return new Fit(
                Outcome.UNKNOWN,
                evidence
                        + ", which is too close to call"
                        + (data.isCalibrated() ? "" : " without your own --rates"),
                needed);
    }

    static String format(double seconds) {
        return Durations.formatSeconds(
                seconds, seconds < 9.95 && seconds != Math.rint(seconds) ? 1 : 0);
    }
}
