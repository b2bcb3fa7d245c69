package hearsay.simulations.dev.experiment.compare;

import hearsay.gossip.model.NodeId;
import hearsay.simulations.console.CommandFailedException;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.function.BiConsumer;
import java.util.regex.Pattern;

/// Measures the gossip of one cluster, with the same steps in every world. T is the node timeout.
///
/// After a warm-up of 2 T, replicas move to the next master, round after round. Redis does not
/// broadcast this change, so each node learns of it from the replica's next heartbeat. Then a
/// master crashes every T / 2, each in another shard, and restarts once it has been replaced. The
/// outages overlap, so that real servers yield enough samples in a few minutes.
final class GossipTrial {

    enum Metric {
        PINGS("pings per node and second"),
        SPREAD("half know of a change after, s"),
        FAIL("crash to FAIL, s"),
        FAILOVER("crash to promotion, s");

        final String title;

        Metric(String title) {
            this.title = title;
        }
    }

    /// Maximum number of replicas that move in one round. Every node rewrites nodes.conf for each.
    private static final int MAX_MOVES = 30;

    /// Spreads the starts of the rounds evenly over a second (the golden ratio). Gossip has whole
    /// seconds, so pings come in waves, and a round would otherwise always start just after one.
    private static final long PHASE_STEP_MILLIS = 618;

    private static final long SPREAD_POLL_MILLIS = 100;
    private static final long OUTAGE_POLL_MILLIS = 20;

    /// Time limit of a round or an outage, in node timeouts. Allows for two lost elections.
    private static final int TIMEOUTS_TO_WAIT = 12;

    private static final long EXTRA_WAIT_MILLIS = 20_000;

    private static final Pattern PINGS_SENT = Pattern.compile("messages_ping_sent:(\\d+)");

    private static final class Outage {
        final int shard;
        final double startMillis;
        boolean isDetected;

        Outage(int shard, double startMillis) {
            this.shard = shard;
            this.startMillis = startMillis;
        }
    }

    private final PolledCluster cluster;
    private final long timeoutMillis;
    private final BiConsumer<Metric, Double> samples;
    private final List<NodeId> ids = new ArrayList<>();

    // Node numbers, indexed by shard.
    private final List<Integer> masters = new ArrayList<>();
    private final List<Integer> replicas = new ArrayList<>();

    /// @param samples receives each measurement
    GossipTrial(PolledCluster cluster, long timeoutMillis, BiConsumer<Metric, Double> samples) {
        this.cluster = cluster;
        this.timeoutMillis = timeoutMillis;
        this.samples = samples;
    }

    /// @param count number of rounds of moves, and of crashes; at most the number of masters
    void run(int count) throws IOException, InterruptedException {
        cluster.advance(2 * timeoutMillis);
        findShards();
        long pingsBefore = pingsSent();
        double startMillis = cluster.nowMillis();
        for (int i = 0; i < count; i++) {
            cluster.advance(i * PHASE_STEP_MILLIS % 1000);
            samples.accept(Metric.SPREAD, measureSpread());
        }
        double nodeSeconds = cluster.nodeCount() * secondsSince(startMillis);
        samples.accept(Metric.PINGS, (pingsSent() - pingsBefore) / nodeSeconds);
        awaitMovesKnown();
        measureOutages(count);
    }

    private void findShards() throws IOException {
        for (int node = 0; node < cluster.nodeCount(); node++) ids.add(cluster.id(node));
        for (int node = 0; node < cluster.nodeCount(); node++) {
            var master = cluster.view(node).masterOf(ids.get(node));
            if (master == null) continue;
            masters.add(ids.indexOf(master));
            replicas.add(node);
        }
    }

    private long pingsSent() throws IOException {
        long sum = 0;
        for (int node = 0; node < cluster.nodeCount(); node++) {
            var count = PINGS_SENT.matcher(cluster.info(node));
            if (count.find()) sum += Long.parseLong(count.group(1));
        }
        return sum;
    }

    /// Moves replicas, and returns the seconds until the average node knows half of the moves. The
    /// time is interpolated between two polls.
    private double measureSpread() throws IOException, InterruptedException {
        Collections.rotate(replicas.subList(0, moveCount()), 1);
        double beforeMillis = cluster.nowMillis();
        for (int shard = 0; shard < moveCount(); shard++)
            cluster.replicate(replicas.get(shard), ids.get(masters.get(shard)));
        double startMillis = midpointSince(beforeMillis);
        double lastMillis = startMillis;
        double lastShare = 0;
        while (true) {
            cluster.advance(SPREAD_POLL_MILLIS);
            beforeMillis = cluster.nowMillis();
            double share = knownShare();
            double millis = midpointSince(beforeMillis);
            if (share >= 0.5) {
                double fraction = (0.5 - lastShare) / (share - lastShare);
                return (lastMillis + fraction * (millis - lastMillis) - startMillis) / 1000;
            }
            checkDeadline(startMillis, "Half of the nodes did not learn of a replica's new master");
            lastMillis = millis;
            lastShare = share;
        }
    }

    private int moveCount() {
        return Math.min(MAX_MOVES, masters.size());
    }

    /// Returns the share of all pairs of a move and a node in which the node knows of the move.
    private double knownShare() throws IOException {
        int known = 0;
        for (int node = 0; node < cluster.nodeCount(); node++) {
            var view = cluster.view(node);
            for (int shard = 0; shard < moveCount(); shard++) {
                var master = view.masterOf(ids.get(replicas.get(shard)));
                if (ids.get(masters.get(shard)).equals(master)) known++;
            }
        }
        return (double) known / (moveCount() * cluster.nodeCount());
    }

    /// Lets the moved replicas synchronize. Voters that have not heard of a move yet would deny
    /// their vote, so this also waits until most of them have.
    private void awaitMovesKnown() throws IOException, InterruptedException {
        double startMillis = cluster.nowMillis();
        do {
            checkDeadline(startMillis, "The nodes did not learn of a replica's new master");
            cluster.advance(timeoutMillis / 4);
        } while (knownShare() < 0.75);
    }

    private void measureOutages(int count) throws IOException, InterruptedException {
        var outages = new ArrayList<Outage>();
        double nextCrashMillis = cluster.nowMillis();
        // A majority of the masters must stay up to elect the replicas.
        int maxOutages = (masters.size() - 1) / 2;
        for (int shard = 0; shard < count || !outages.isEmpty(); ) {
            boolean isDue = shard < count && cluster.nowMillis() >= nextCrashMillis;
            if (isDue && outages.size() < maxOutages) {
                cluster.crash(masters.get(shard));
                outages.add(new Outage(shard++, cluster.nowMillis()));
                nextCrashMillis = cluster.nowMillis() + timeoutMillis / 2.0;
            }
            cluster.advance(OUTAGE_POLL_MILLIS);
            for (var outage : List.copyOf(outages)) {
                if (!poll(outage)) continue;
                outages.remove(outage);
                cluster.restart(masters.get(outage.shard));
            }
        }
    }

    /// Records the progress that the shard's replica has made. Returns whether it is promoted.
    private boolean poll(Outage outage) throws IOException {
        int replica = replicas.get(outage.shard);
        var view = cluster.view(replica);
        if (!outage.isDetected && view.isFailed(ids.get(masters.get(outage.shard)))) {
            outage.isDetected = true;
            samples.accept(Metric.FAIL, secondsSince(outage.startMillis));
        }
        if (view.masterOf(ids.get(replica)) != null) {
            checkDeadline(outage.startMillis, "A crashed master was not replaced");
            return false;
        }
        samples.accept(Metric.FAILOVER, secondsSince(outage.startMillis));
        return true;
    }

    private void checkDeadline(double startMillis, String failure) {
        long limitMillis = TIMEOUTS_TO_WAIT * timeoutMillis + EXTRA_WAIT_MILLIS;
        if (cluster.nowMillis() - startMillis > limitMillis)
            throw new CommandFailedException(
                    "%s within %s s.".formatted(failure, limitMillis / 1000));
    }

    /// Returns the time that stands for a series of requests, which take a while on real servers.
    private double midpointSince(double startMillis) {
        return (startMillis + cluster.nowMillis()) / 2;
    }

    private double secondsSince(double startMillis) {
        return (cluster.nowMillis() - startMillis) / 1000;
    }
}
