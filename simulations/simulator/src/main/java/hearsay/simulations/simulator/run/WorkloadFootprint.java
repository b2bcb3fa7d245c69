package hearsay.simulations.simulator.run;

import hearsay.simulations.simulator.judge.history.StoredKeys;
import hearsay.simulations.simulator.load.workload.KeyDistribution;
import hearsay.simulations.simulator.load.workload.Workload;
import hearsay.simulations.simulator.world.WorldPlan;
import java.time.Duration;
import java.util.function.DoubleUnaryOperator;

/// The heap that one workload takes at the peak of a run, which is in the checks at its end. The
/// constants are measured, and rounded up so that the collector has room.
record WorkloadFootprint(Workload load, WorldPlan world) {

    /// The history, and the indices of the checks and metrics.
    private static final double BYTES_PER_REQUEST = 70;

    /// Short lists and the ends of long ones are not packed.
    private static final double BYTES_PER_UNPACKED_REQUEST = 120;

    private static final double MAX_UNPACKED_BYTES = 16 << 20;

    /// Outages are computed for one shard at a time, and invariants for one key at a time.
    private static final double BYTES_PER_REQUEST_OF_SHARD = 30;

    private static final double BYTES_PER_REQUEST_OF_KEY = 70;

    /// A transfer writes two accounts, and its read returns four.
    private static final double BYTES_PER_TRANSFER = 30;

    private static final double BYTES_PER_WAIT = 40;
    private static final double BYTES_PER_CONNECTION = 3_500;

    /// A key's entries in the history, and its final read.
    private static final double BYTES_PER_USED_KEY = 850;

    /// The overhead of each node for a key, and for an element of a collection.
    private static final double BYTES_PER_STORED_KEY = 100;

    private static final double BYTES_PER_LIST_ELEMENT = 10;
    private static final double BYTES_PER_SET_MEMBER = 55;
    private static final double BYTES_PER_STREAM_ENTRY = 100;

    /// Snapshots and the final reads copy a part of the values.
    private static final double TRANSIENT_COPIES = 1;

    /// An element in the reply to a read of a whole list or set. The history packs it into about 3
    /// bytes, and the checks unpack those of one key.
    private static final double BYTES_PER_READ_ELEMENT = 5.5;

    private static final double BYTES_PER_DELIVERY = 18;

    /// The XREADGROUP and the XACK of a message.
    private static final double BYTES_PER_GROUP_READ = 150;

    /// The invariants keep each replication offset that they have seen on a node.
    private static final double BYTES_PER_OFFSET_SAMPLE = 60;

    private static final double SAMPLES_PER_SECOND = 10;

    /// The name of a channel or a stream, which the readers need from the start.
    private static final double BYTES_PER_NAME = 60;

    /// Two tables of cumulative probabilities.
    private static final double BYTES_PER_ZIPF_RANK = 16;

    /// Returns the requests up to some time; 0 for clients without a rate, which cannot be known.
    /// Clients that wait for replies, or have a full queue, send only as fast as they are served.
    double requestsUntil(Duration time) {
        if (load.rate() == 0 || load.queue() == Workload.UNBOUNDED_QUEUE)
            return load.countUntil(time);
        double pending = Math.max(load.queue(), (double) load.clients() * load.pipeline());
        double roundTripSeconds = 2 * world.hardware().latency().high().toNanos() / 1e9;
        double capacity = world.platform().capacity().commands().orElse(Double.POSITIVE_INFINITY);
        double servedRate = Math.min(pending / roundTripSeconds, capacity);
        return load.countUntil(time) * Math.min(1, servedRate / ScaleFactor.peakRateOf(load));
    }

    /// Also counts the independent arrivals that a full queue drops, of which a pipeline is one.
    double recordedUntil(Duration time) {
        double arrivals =
                load.hasIndependentArrivals() ? load.countUntil(time) / load.pipeline() : 0;
        return Math.max(arrivals, requestsUntil(time));
    }

    /// Returns the memory that does not depend on the duration.
    double fixedBytes() {
        double bytes = load.clients() * BYTES_PER_CONNECTION;
        if (load.distribution() instanceof KeyDistribution.Zipf)
            bytes += load.keys() * BYTES_PER_ZIPF_RANK;
        if (load.kind() == Workload.Kind.PUBSUB || load.kind() == Workload.Kind.STREAMS)
            bytes += load.keys() * BYTES_PER_NAME;
        return bytes;
    }

    /// Returns the memory for requests, whether or not they succeed.
    double historyBytes(double requests) {
        double waitShare = load.waitReplicas() > 0 ? 1 - load.reads() : 0;
        boolean isTransfer =
                load.kind() == Workload.Kind.TRANSFERS || load.kind() == Workload.Kind.SCRIPTS;
        double hottestShare = weightOfRank(1) / sumOverRanks(this::weightOfRank);

        return Math.min(requests * BYTES_PER_UNPACKED_REQUEST, MAX_UNPACKED_BYTES)
                + requests
                        * (BYTES_PER_REQUEST
                                + BYTES_PER_REQUEST_OF_SHARD / shardCount()
                                + BYTES_PER_REQUEST_OF_KEY * hottestShare
                                + BYTES_PER_WAIT * waitShare
                                + (isTransfer ? BYTES_PER_TRANSFER : 0));
    }

    /// Returns the further memory for requests that succeed: their keys, the data on the nodes, and
    /// the replies that contain such data.
    double dataBytes(double requests) {
        double connections = Math.min(requests, (double) load.clients() * (shardCount() - 1));
        double writes = requests * (1 - load.reads());
        double stored =
                switch (load.kind()) {
                    case COUNTERS -> keysUsedBy(writes) * BYTES_PER_STORED_KEY;
                    case REGISTERS ->
                            keysUsedBy(writes) * (BYTES_PER_STORED_KEY + load.valueSize());
                    case TRANSFERS, SCRIPTS ->
                            keysUsedBy(requests) * StoredKeys.ACCOUNT_COUNT * BYTES_PER_STORED_KEY;
                    case LISTS -> collectionBytes(writes, BYTES_PER_LIST_ELEMENT);
                    case SETS -> collectionBytes(writes, BYTES_PER_SET_MEMBER);
                    case STREAMS -> collectionBytes(requests, BYTES_PER_STREAM_ENTRY);
                    case PUBSUB -> 0;
                };
        return connections * BYTES_PER_CONNECTION
                + keysUsedBy(requests) * BYTES_PER_USED_KEY
                + stored * (1 + world.replicas())
                + storedValues(requests, writes) * load.valueSize() * TRANSIENT_COPIES
                + sampledShare() * writes * (1 + world.replicas()) * BYTES_PER_OFFSET_SAMPLE
                + replyBytes(requests, writes);
    }

    private double storedValues(double requests, double writes) {
        return switch (load.kind()) {
            case REGISTERS -> keysUsedBy(writes);
            case LISTS, SETS -> writes;
            case STREAMS -> requests;
            case COUNTERS, TRANSFERS, SCRIPTS, PUBSUB -> 0;
        };
    }

    /// Returns the share of the writes after which the offsets of their shard are sampled.
    private double sampledShare() {
        double writeRate = ScaleFactor.peakRateOf(load) * (1 - load.reads());
        return Math.min(1, SAMPLES_PER_SECOND * Math.min(load.keys(), shardCount()) / writeRate);
    }

    private int shardCount() {
        return world.isCluster() ? world.masters() : 1;
    }

    private double collectionBytes(double elements, double overheadBytes) {
        return keysUsedBy(elements) * BYTES_PER_STORED_KEY
                + elements * (overheadBytes + load.valueSize());
    }

    /// A read returns all earlier elements of its key, so their sum is quadratic in the duration.
    private double replyBytes(double requests, double writes) {
        return switch (load.kind()) {
            case LISTS, SETS -> {
                double sameKeyChance = sumOverKeys(share -> share * share);
                yield (requests - writes) * writes / 2 * sameKeyChance * BYTES_PER_READ_ELEMENT;
            }
            case PUBSUB -> requests * load.clients() * BYTES_PER_DELIVERY;
            case STREAMS -> requests * BYTES_PER_GROUP_READ;
            case COUNTERS, REGISTERS, TRANSFERS, SCRIPTS -> 0;
        };
    }

    /// Returns the expected number of distinct keys among some requests.
    private double keysUsedBy(double requests) {
        return sumOverKeys(share -> -Math.expm1(-requests * share));
    }

    /// Sums a function of each key's share of the requests.
    private double sumOverKeys(DoubleUnaryOperator function) {
        double totalWeight = sumOverRanks(this::weightOfRank);
        return sumOverRanks(rank -> function.applyAsDouble(weightOfRank(rank) / totalWeight));
    }

    /// The steps grow by a tenth, because there can be a billion keys.
    private double sumOverRanks(DoubleUnaryOperator function) {
        double sum = 0;
        for (long rank = 1, count; rank <= load.keys(); rank += count) {
            count = Math.min(1 + rank / 10, load.keys() - rank + 1);
            sum += count * function.applyAsDouble(rank + (count - 1) / 2.0);
        }
        return sum;
    }

    private double weightOfRank(double rank) {
        return switch (load.distribution()) {
            case KeyDistribution.Uniform _ -> 1;
            case KeyDistribution.Zipf(double exponent) -> Math.pow(rank, -exponent);
            case KeyDistribution.Hot(double fraction) ->
                    (1 - fraction) / load.keys() + (rank == 1 ? fraction : 0);
        };
    }
}
