package hearsay.simulations.dev.experiment.pods;

import hearsay.simulations.dev.experiment.pods.PodSpec.Check;
import hearsay.simulations.dev.experiment.pods.PodSpec.Feature;
import hearsay.simulations.dev.experiment.pods.PodSpec.ProbeKind;
import hearsay.simulations.dev.experiment.pods.Timeline.Moment;
import java.util.List;
import java.util.OptionalLong;
import java.util.function.Function;
import java.util.stream.IntStream;

/// The failure modes that are reproduced on real servers, each as it happens and with its fix.
final class FailureModes {

    private static final int MASTER = 0;
    private static final int REPLICA = MASTER + PodSpec.SHARD_COUNT;

    static final List<FailureMode> ALL =
            List.of(
                    newAddresses(false),
                    newAddresses(true),
                    readyTooEarly(false),
                    readyTooEarly(true),
                    returnsEmpty(false),
                    returnsEmpty(true),
                    probeKillsLoading(false),
                    probeKillsLoading(true),
                    budgetAllowsShard(false),
                    budgetAllowsShard(true),
                    syncLoop(false),
                    syncLoop(true));

    private FailureModes() {}

    /// All pods are replaced at once, so no node knows another's address.
    private static FailureMode newAddresses(boolean isFixed) {
        // The simulated hook polls once a second. After a load of 4 s, its MEET would race with the
        // node timeout.
        var spec = new PodSpec(1, isFixed ? 3 : 4);
        // For up to a second after each write or PING, a stopping master sends GETACK, and a
        // replica
        // that misses it needs a full sync. So both kinds of run must stop in the same phase.
        // SimultaneousStopIT compares the other phase.
        if (isFixed) spec.afterPing();
        return new FailureMode(
                "new-addresses",
                isFixed,
                isFixed ? spec.with(Feature.MEETS_PEERS) : spec,
                new Disruption.Delete(IntStream.range(0, PodSpec.POD_COUNT).boxed().toList()),
                25,
                timeline ->
                        "%s shards accept writes, %s replicas are linked"
                                .formatted(
                                        timeline.last().shardsWith(PodView::acceptsWrites),
                                        timeline.last().shardsWith(PodView::isLinked)),
                isFixed ? "all are healthy" : "the cluster is down for good",
                isFixed
                        ? FailureModes::untilHealthy
                        : timeline ->
                                timeline.since(
                                        moment -> moment.shardsWith(PodView::acceptsWrites) == 0));
    }

    /// Without persistence, each master is stopped while its restarted replica still syncs.
    private static FailureMode readyTooEarly(boolean isFixed) {
        var spec = new PodSpec(7, 2).set("save", "");
        return new FailureMode(
                "ready-too-early",
                isFixed,
                isFixed
                        ? spec.with(Feature.FAILS_OVER)
                        : spec.probe(ProbeKind.READINESS, Check.RESPONDS, 1, 3),
                new Disruption.RollingUpdate(),
                isFixed ? 110 : 35,
                timeline ->
                        "%s of 3 shards keep their data"
                                .formatted(
                                        timeline.last()
                                                .shardsWith(
                                                        pod -> pod.isMaster() && pod.hasKeys())),
                "the last pod is replaced",
                timeline -> timeline.first(moment -> moment.pod(MASTER).startCount() > 1));
    }

    /// A master's pod is replaced, and takes longer to load than the node timeout.
    private static FailureMode returnsEmpty(boolean isFixed) {
        var spec = new PodSpec(1, 10);
        return new FailureMode(
                "returns-empty",
                isFixed,
                isFixed ? spec.with(Feature.FAILS_OVER) : spec.with(Feature.LOSES_VOLUME),
                new Disruption.Delete(List.of(MASTER)),
                25,
                timeline ->
                        "redis-0 knows %s of 6 nodes, redis-3 is a %s"
                                .formatted(
                                        timeline.last().pod(MASTER).knownNodes(),
                                        timeline.last().pod(REPLICA).isMaster()
                                                ? "master"
                                                : "replica"),
                isFixed ? "all are healthy" : "writes succeed again",
                isFixed
                        ? FailureModes::untilHealthy
                        : timeline -> timeline.since(Moment::isWritable));
    }

    /// The liveness probe allows 5 s, and loading takes 10 s.
    private static FailureMode probeKillsLoading(boolean isFixed) {
        var spec = new PodSpec(1, 10).probe(ProbeKind.LIVENESS, Check.PING, 2, 3);
        return new FailureMode(
                "probe-kills-loading",
                isFixed,
                isFixed ? spec.probe(ProbeKind.STARTUP, Check.PING, 2, 30) : spec,
                new Disruption.Delete(List.of(REPLICA)),
                isFixed ? 25 : 60,
                timeline ->
                        "redis-3 is restarted %s times, and %s"
                                .formatted(
                                        timeline.last().pod(REPLICA).startCount() - 2,
                                        timeline.last().pod(REPLICA).isLinked()
                                                ? "replicates"
                                                : "never serves"),
                isFixed ? "all are healthy" : "the third restart",
                isFixed
                        ? FailureModes::untilHealthy
                        : timeline ->
                                timeline.first(moment -> moment.pod(REPLICA).startCount() >= 5));
    }

    private static FailureMode budgetAllowsShard(boolean isFixed) {
        var spec = new PodSpec(1, 9);
        Function<Timeline, String> outcome =
                timeline ->
                        timeline.first(moment -> !moment.shardHas(0, PodView::isServing))
                                        .isPresent()
                                ? "a whole shard is down"
                                : "one pod of the shard always serves";
        return new FailureMode(
                "budget-allows-shard",
                isFixed,
                isFixed ? spec.with(Feature.FAILS_OVER) : spec.budget(2),
                new Disruption.Drain(List.of(MASTER, REPLICA)),
                isFixed ? 45 : 25,
                outcome,
                isFixed ? "all are healthy" : "writes succeed again",
                isFixed
                        ? FailureModes::untilHealthy
                        : timeline -> timeline.since(Moment::isWritable));
    }

    /// The buffer is full after 4 s of a sync that takes 10 s.
    private static FailureMode syncLoop(boolean isFixed) {
        return new FailureMode(
                "sync-loop",
                isFixed,
                new PodSpec(8, 2)
                        .set("save", "")
                        .writes(2)
                        .set(
                                "client-output-buffer-limit",
                                "replica %s 0 0".formatted(isFixed ? "64mb" : "8mb")),
                new Disruption.Delete(List.of(REPLICA)),
                isFixed ? 25 : 40,
                timeline ->
                        timeline.last().pod(REPLICA).isLinked()
                                ? "redis-3 replicates"
                                : "redis-3 never finishes a sync",
                isFixed ? "all are healthy" : "the fourth full sync",
                isFixed
                        ? FailureModes::untilHealthy
                        : timeline -> {
                            long before = timeline.moments().getFirst().pod(MASTER).fullSyncs();
                            return timeline.first(
                                    moment -> moment.pod(MASTER).fullSyncs() >= before + 4);
                        });
    }

    private static OptionalLong untilHealthy(Timeline timeline) {
        return timeline.since(Moment::isHealthy);
    }
}
