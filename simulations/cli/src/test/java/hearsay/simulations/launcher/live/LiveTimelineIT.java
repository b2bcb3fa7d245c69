package hearsay.simulations.launcher.live;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.node.host.FreePorts;
import hearsay.simulations.JsonResult;
import hearsay.simulations.launcher.command.TemporaryCluster;
import hearsay.simulations.launcher.process.LaunchedClusterView;
import hearsay.simulations.launcher.process.StateFile;
import hearsay.simulations.launcher.program.RespConnection;
import hearsay.simulations.observer.timeline.Span;
import hearsay.simulations.observer.timeline.State;
import hearsay.simulations.observer.timeline.StateKind;
import hearsay.simulations.observer.timeline.Timeline;
import hearsay.tiers.Eventually;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.function.Predicate;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Asks drawn nodes of a launched group for their state while it fails over and is partitioned, and
/// compares their replies with the timeline of its live page.
class LiveTimelineIT {
    private static final int NODE_TIMEOUT_MILLIS = 60_000;

    /// A node may log a change this much earlier or later than a reply shows it.
    private static final long TOLERANCE_NANOS = 1_000_000_000;

    /// @param master "" for a master
    private record Reply(
            String node, long askedNanos, long answeredNanos, String master, boolean hasLink) {}

    private final SplittableRandom random = new SplittableRandom(Long.getLong("hearsay.seed", 1));
    private final List<Reply> replies = new ArrayList<>();
    private final int port = FreePorts.reserveRangeWithBuses(10);

    /// The timeouts are so long that only the ordered failover happens, and nothing makes its
    /// winner log again.
    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void timeline_agrees_with_the_nodes_through_a_quiet_failover_and_a_healed_partition(
            boolean isCluster) throws Exception {
        int nodeCount = isCluster ? 6 : 2;
        int successor = port + nodeCount / 2;
        try (var launched = new TemporaryCluster(new PrintWriter(new StringWriter()))) {
            String shape =
                    isCluster
                            ? "--jvms=1 --cluster-node-timeout " + NODE_TIMEOUT_MILLIS
                            : "--sentinels=1 --replicas=1 --down-after=60s --sentinel-port="
                                    + (port + 5);
            run(launched, "up --port=%s %s".formatted(port, shape));
            var cluster =
                    new LiveCluster(
                            LaunchedClusterView.of(launched.directory()),
                            StateFile.read(launched.directory()).orElseThrow());
            observeUntil(cluster, nodeCount, _ -> true);

            Eventually.holds(() -> {
                try (var node =
                        RespConnection.to(
                                "127.0.0.1",
                                isCluster ? successor : port + 5,
                                NODE_TIMEOUT_MILLIS)) {
                    if (isCluster) node.call("CLUSTER", "FAILOVER");
                    else node.call("SENTINEL", "FAILOVER", "mymaster");
                }
            });
            observeUntil(
                    cluster,
                    nodeCount,
                    timeline -> !timeline.all("" + successor, State.Master.class).isEmpty());

            run(launched, "partition " + port);
            observeUntil(
                    cluster,
                    nodeCount,
                    timeline -> timeline.isAt(Span.OPEN, "", State.Impaired.class));
            run(launched, "heal");
            observeUntil(
                    cluster,
                    nodeCount,
                    timeline -> !timeline.isAt(Span.OPEN, "", State.Impaired.class));

            Timeline timeline = cluster.timeline();
            List<Reply> comparable =
                    replies.stream().filter(reply -> isSteady(timeline, reply)).toList();
            assertThat(comparable)
                    .allSatisfy(reply -> assertThat(told(timeline, reply)).isEqualTo(reply));
            assertThat(comparable)
                    .anyMatch(reply -> reply.node.equals("" + successor) && reply.master.isEmpty());
            launched.markSucceeded();
        }
    }

    private static void run(TemporaryCluster cluster, String command) {
        JsonResult.run((command + " --dir=" + cluster.directory()).split(" ")).assertSuccess();
    }

    /// Asks one drawn node after the other, until the timeline meets a condition, and each node has
    /// given a reply after that which can be compared.
    private void observeUntil(LiveCluster cluster, int nodeCount, Predicate<Timeline> condition) {
        Eventually.holds(() -> {
            ask(cluster, port + random.nextInt(nodeCount));
            assertThat(condition).accepts(cluster.timeline());
        });
        int known = replies.size();
        Eventually.holds(() -> {
            ask(cluster, port + random.nextInt(nodeCount));
            Timeline timeline = cluster.timeline();
            long loggedNanos = cluster.elapsedNanos() - 2 * TOLERANCE_NANOS;
            assertThat(
                            replies.stream()
                                    .skip(known)
                                    .filter(reply ->
                                            reply.answeredNanos < loggedNanos
                                                    && isSteady(timeline, reply))
                                    .map(Reply::node)
                                    .distinct())
                    .hasSize(nodeCount);
        });
    }

    private void ask(LiveCluster cluster, int node) throws IOException, InterruptedException {
        long askedNanos = cluster.elapsedNanos();
        try (var connection = RespConnection.to("127.0.0.1", node, NODE_TIMEOUT_MILLIS)) {
            Map<String, String> info = connection.callForFields("INFO", "replication");
            replies.add(
                    new Reply(
                            "" + node,
                            askedNanos,
                            cluster.elapsedNanos(),
                            info.getOrDefault("master_port", ""),
                            "up".equals(info.get("master_link_status"))));
        }
        cluster.poll();
    }

    private static boolean isSteady(Timeline timeline, Reply reply) {
        return timeline.of(reply.node).stream()
                .noneMatch(span ->
                        span.beganIn(
                                reply.askedNanos - TOLERANCE_NANOS,
                                reply.answeredNanos + TOLERANCE_NANOS));
    }

    /// Returns the reply that the timeline would have given.
    private static Reply told(Timeline timeline, Reply reply) {
        String master =
                timeline.at(reply.askedNanos, reply.node, State.Replica.class)
                        .map(State.Replica::peer)
                        .orElse("");
        boolean hasLink =
                timeline.of(reply.node).stream()
                        .anyMatch(span ->
                                span.isActiveAt(reply.askedNanos)
                                        && (span.kind() == StateKind.FULLY_SYNCED
                                                || span.kind() == StateKind.PARTIALLY_SYNCED));
        return new Reply(reply.node, reply.askedNanos, reply.answeredNanos, master, hasLink);
    }
}
