package hearsay.simulations.simulator.load.workload;

/// Converts between time and the number of pipelines that are due at one client of a workload.
final class ArrivalSchedule {

    /// The mean interval between pipelines in each period of constant rate; 0 for no pauses.
    private final double[] intervalNanos;

    /// The end of each period but the last.
    private final long[] changeNanos;

    /// @param startNanos the start of the workload on the client's clock
    ArrivalSchedule(Workload workload, long startNanos) {
        var changes = workload.rateChanges();
        intervalNanos = new double[changes.size() + 1];
        changeNanos = new long[changes.size()];
        intervalNanos[0] = intervalAt(workload.rate(), workload);
        for (int i = 0; i < changes.size(); i++) {
            changeNanos[i] = startNanos + changes.get(i).at().minus(workload.start()).toNanos();
            intervalNanos[i + 1] = intervalAt(changes.get(i).rate(), workload);
        }
    }

    private static double intervalAt(double rate, Workload workload) {
        return rate == 0 ? 0 : 1e9 * workload.clients() * workload.pipeline() / rate;
    }

    /// Returns the time that lies a number of mean intervals after another. An interval that spans
    /// a change continues at the new rate, so that a slow client does not sleep through a burst.
    long advance(long fromNanos, double intervals) {
        long nanos = fromNanos;
        double remaining = intervals;
        int period = 0;
        for (; period < changeNanos.length; period++) {
            if (changeNanos[period] <= nanos) continue;
            double available = (changeNanos[period] - nanos) / intervalNanos[period];
            if (remaining < available) break;
            remaining -= available;
            nanos = changeNanos[period];
        }
        return nanos + (long) (intervalNanos[period] * remaining);
    }

    /// Returns the number of pipelines that are due between two times. Requires a rate.
    long countBetween(long fromNanos, long untilNanos) {
        long nanos = fromNanos;
        double count = 0;
        for (int period = 0; period < changeNanos.length; period++) {
            long end = Math.clamp(changeNanos[period], nanos, untilNanos);
            count += (end - nanos) / intervalNanos[period];
            nanos = end;
        }
        return (long) (count + (untilNanos - nanos) / intervalNanos[changeNanos.length]);
    }
}
