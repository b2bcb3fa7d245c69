package hearsay.simulations.run.realtime;

import hearsay.simulations.simulator.judge.history.Operation;
import hearsay.simulations.simulator.judge.metric.Metric;
import hearsay.simulations.simulator.judge.metric.MetricId;
import java.util.List;
import java.util.OptionalInt;

/// The recovery from a master's crash, as measured by a [RecoveryProbe].
///
/// @param promotedPort the replica that took over; empty if none did
/// @param shards in the order of their masters' ports
/// @param metrics those that the probe could measure
public record Recovery(
        int crashedPort,
        long crashNanos,
        OptionalInt promotedPort,
        List<Shard> shards,
        List<Metric> metrics) {

    /// Time until a replica accepts a write. Unlike [MetricId#TIME_TO_FIRST_WRITE], this excludes
    /// the time that a client needs to find that replica.
    public static final MetricId FIRST_WRITE = MetricId.millis("crash to first accepted write");

    /// Time until all other nodes report `cluster_state:ok` and know the new master.
    public static final MetricId AGREEMENT = MetricId.millis("crash to agreement of all nodes");

    public static final MetricId FIRST_SENTINEL = MetricId.millis("crash to first Sentinel switch");
    public static final MetricId LAST_SENTINEL = MetricId.millis("crash to last Sentinel switch");

    public static final MetricId OTHERS_ERRORS = MetricId.count("errors of other shards");
    public static final MetricId LOST_BY_CRASHED = MetricId.count("lost writes, crashed shard");
    public static final MetricId LOST_BY_OTHERS = MetricId.count("lost writes, other shards");
    public static final MetricId FIRST_REPLY = MetricId.millis("restart to first reply");
    public static final MetricId IN_SYNC = MetricId.millis("restart to in sync");

    public Shard crashedShard() {
        return shards.stream().filter(Shard::hasCrashed).findFirst().orElseThrow();
    }

    /// The errors and writes of one shard.
    ///
    /// @param masterPort the shard's master at the time of the crash
    /// @param errors the replies to the probe's failed writes, in chronological order
    /// @param writes the workload's writes to this shard
    /// @param lostWrites the acknowledged writes that are missing at the end, in order of
    ///   acknowledgement
    public record Shard(
            int masterPort,
            boolean hasCrashed,
            List<ProbeError> errors,
            List<Operation> writes,
            List<Operation> lostWrites) {

        /// Returns the time from the first error to the last one.
        public double outageMillis() {
            return errors.isEmpty()
                    ? 0
                    : (errors.getLast().nanos() - errors.getFirst().nanos()) / 1e6;
        }
    }

    /// A failed write of the probe.
    ///
    /// @param kind the code of an error reply, such as `MOVED`, or `refused`, `timeout` or `broken`
    public record ProbeError(long nanos, String kind) {}
}
