package hearsay.simulations.claims.calibrate;

import hearsay.simulations.console.statistics.Sample;
import hearsay.simulations.simulator.world.DataRates;
import java.util.List;
import java.util.function.ToDoubleFunction;

/// The times, in seconds, that a server takes for a data set.
///
/// @param size the master's `used_memory`
/// @param transfer of a finished RDB file to a replica's disk
/// @param free for a replica to drop its old data
/// @param diskSync a full sync through an RDB file to an empty replica, from REPLICAOF until the
///   link is up
/// @param disklessSync the same through a socket, to a replica that has old data
record SyncTimes(
        long size,
        double fork,
        double snapshot,
        double transfer,
        double load,
        double free,
        double diskSync,
        double disklessSync) {

    /// The resolution of a server's log.
    private static final double MIN_SECONDS = 0.001;

    static SyncTimes median(List<SyncTimes> runs) {
        return new SyncTimes(
                runs.getFirst().size(),
                median(runs, SyncTimes::fork),
                median(runs, SyncTimes::snapshot),
                median(runs, SyncTimes::transfer),
                median(runs, SyncTimes::load),
                median(runs, SyncTimes::free),
                median(runs, SyncTimes::diskSync),
                median(runs, SyncTimes::disklessSync));
    }

    /// Returns the times that the simulator takes with these rates.
    static SyncTimes predict(long size, DataRates rates) {
        double fork = (double) size / rates.fork();
        double snapshot = (double) size / rates.snapshot();
        double transfer = (double) size / rates.transfer();
        double load = (double) size / rates.load();
        double free = (double) size / rates.free();
        return new SyncTimes(
                size,
                fork,
                snapshot,
                transfer,
                load,
                free,
                fork + snapshot + transfer + load,
                fork + Math.max(snapshot, transfer) + free + load);
    }

    DataRates rates() {
        return new DataRates(rate(fork), rate(snapshot), rate(transfer), rate(load), rate(free));
    }

    private long rate(double seconds) {
        return Math.round(size / Math.max(MIN_SECONDS, seconds));
    }

    private static double median(List<SyncTimes> runs, ToDoubleFunction<SyncTimes> time) {
        return Sample.of(runs, time).median();
    }
}
