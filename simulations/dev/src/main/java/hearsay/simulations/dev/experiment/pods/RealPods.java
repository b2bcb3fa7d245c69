package hearsay.simulations.dev.experiment.pods;

import hearsay.simulations.console.CommandFailedException;
import hearsay.simulations.review.pods.PodDeployment;
import hearsay.simulations.review.pods.PodEvent;
import hearsay.simulations.review.pods.Reply;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BooleanSupplier;
import java.util.stream.IntStream;

/// Runs a failure mode on real servers, in the pods of `review --run-scripts`. Their kubelet shares
/// no code with the simulator that it checks.
final class RealPods {

    private static final Duration KUBELET_BACK_OFF = Duration.ofSeconds(10);
    private static final Duration POLL_TIMEOUT = Duration.ofMillis(500);
    private static final Duration STEP = Duration.ofMillis(Timeline.STEP_MILLIS);
    private static final Duration EVICTION_RETRY = Duration.ofSeconds(5);
    private static final Duration TIMEOUT = Duration.ofMinutes(2);
    private static final int PORT = 6379;

    /// More than `loading-process-events-interval-bytes`, so that a loading server answers after
    /// each key.
    private static final int VALUE_BYTES = 2000;

    private static final int WRITES_PER_SECOND = 20;

    private final PodSpec spec;
    private final PodDeployment copy;
    private final List<String> pods;
    private final Map<String, PodView> views = new ConcurrentHashMap<>();

    private RealPods(PodSpec spec, PodDeployment copy) {
        this.spec = spec;
        this.copy = copy;
        pods = copy.podNames();
    }

    static Timeline run(FailureMode mode, Path server) {
        try (var copy = PodDeployment.start(PodManifest.of(mode.spec()), server)) {
            copy.setFirstBackOff(KUBELET_BACK_OFF);
            var cluster = new RealPods(mode.spec(), copy);
            cluster.form();
            Timeline timeline = cluster.observe(mode);
            cluster.require(copy.differences().isEmpty(), "did not run as specified");
            return timeline;
        }
    }

    private void form() {
        for (String pod : pods) repeat(STEP, () -> views.put(pod, view(pod)));
        awaitSetup(() ->
                pods.stream().anyMatch(pod -> startCount(pod) > 1)
                        || moment(0).pods().stream().allMatch(PodView::isServing));
        require(
                pods.stream().allMatch(pod -> startCount(pod) == 1),
                "exited. They must be Redis 7 or newer, or Valkey");
        require(copy.formCluster(1, TIMEOUT), "did not form a cluster");
        // Random text does not compress below the size at which a loading server answers.
        var random = new Random(1);
        for (int shard = 0; shard < PodSpec.SHARD_COUNT; shard++) {
            for (int i = 0; i < PodManifest.KEY_COUNT; i++)
                call(
                        pods.get(shard),
                        "SET",
                        PodSpec.tagOf(shard) + i,
                        new String(random.ints(VALUE_BYTES, '0', 'z').toArray(), 0, VALUE_BYTES));
            call(pods.get(shard), "WAIT", "1", "0");
        }
        if (!spec.directives.getOrDefault("save", "").isEmpty())
            pods.forEach(pod -> call(pod, "SAVE"));
        if (spec.writeMegabytes > 0) {
            // Only the first shard's traffic matters.
            String value = "x".repeat((spec.writeMegabytes << 20) / WRITES_PER_SECOND);
            repeat(
                    Duration.ofSeconds(1).dividedBy(WRITES_PER_SECOND),
                    () -> copy.call(pods.getFirst(), PORT, "SET", PodSpec.tagOf(0) + 0, value));
        }
        copy.await(Duration.ofSeconds(1), () -> false);
        awaitSetup(() -> moment(0).isHealthy() && countUnready() == 0);
        if (spec.awaitsPing) awaitAcknowledgedPing();
    }

    /// Nothing writes, so only a PING raises a master's offset. The masters have started together,
    /// so the next PING of each is several seconds away afterwards.
    private void awaitAcknowledgedPing() {
        List<String> masters = pods.subList(0, PodSpec.SHARD_COUNT);
        List<String> offsets =
                masters.stream().map(pod -> replication(pod).field("master_repl_offset")).toList();
        awaitSetup(() ->
                IntStream.range(0, masters.size())
                        .allMatch(i -> isAcknowledgedPast(masters.get(i), offsets.get(i))));
    }

    private boolean isAcknowledgedPast(String master, String earlierOffset) {
        Reply info = replication(master);
        String offset = info.field("master_repl_offset");
        return !offset.equals(earlierOffset)
                && info.field("slave0").contains("offset=" + offset + ",");
    }

    private Reply replication(String pod) {
        return copy.call(pod, PORT, TIMEOUT, "INFO", "replication");
    }

    private Timeline observe(FailureMode mode) {
        long startMillis = copy.millis();
        switch (mode.disruption()) {
            case Disruption.Delete(List<Integer> ordinals) -> ordinals.forEach(this::delete);
            case Disruption.Drain(List<Integer> ordinals) -> copy.spawn(() -> drain(ordinals));
            case Disruption.RollingUpdate _ -> copy.spawn(() -> copy.rollingUpdate(TIMEOUT));
        }
        List<Timeline.Moment> moments = new ArrayList<>();
        copy.await(
                Duration.ofSeconds(mode.seconds()),
                () -> {
                    long millis = copy.millis() - startMillis;
                    if (millis / Timeline.STEP_MILLIS > moments.size()) moments.add(moment(millis));
                    return false;
                });
        return new Timeline(moments);
    }

    /// Acts as `kubectl drain` does under the disruption budget.
    private void drain(List<Integer> ordinals) {
        for (int ordinal : ordinals) {
            while (countUnready() >= spec.maxUnavailable && copy.isRunning())
                copy.await(EVICTION_RETRY, () -> false);
            delete(ordinal);
            copy.await(TIMEOUT, () -> !copy.status(pods.get(ordinal)).isReady());
        }
    }

    private void delete(int ordinal) {
        copy.spawn(() -> copy.delete(pods.get(ordinal)));
    }

    private long countUnready() {
        return pods.stream().filter(pod -> !copy.status(pod).isReady()).count();
    }

    private PodView view(String pod) {
        int startCount = startCount(pod);
        if (!copy.status(pod).isRunning()) return PodView.notServing(startCount);
        Reply info =
                copy.call(
                        pod,
                        PORT,
                        POLL_TIMEOUT,
                        "INFO",
                        "persistence",
                        "stats",
                        "replication",
                        "keyspace");
        if (!info.field("loading").equals("0")) return PodView.notServing(startCount);
        Reply cluster = copy.call(pod, PORT, POLL_TIMEOUT, "CLUSTER", "INFO");
        if (cluster.failed()) return PodView.notServing(startCount);
        return new PodView(
                startCount,
                true,
                info.field("role").equals("master"),
                info.field("master_link_status").equals("up"),
                cluster.field("cluster_state").equals("ok"),
                !info.field("db0").isEmpty(),
                Integer.parseInt(cluster.field("cluster_known_nodes")),
                Long.parseLong(info.field("sync_full")));
    }

    private int startCount(String pod) {
        return (int)
                copy.events().stream()
                        .filter(event -> event.kind() == PodEvent.Kind.STARTED)
                        .filter(event ->
                                event.pod().equals(pod) && event.container().equals("server"))
                        .count();
    }

    private Timeline.Moment moment(long millis) {
        return new Timeline.Moment(
                millis,
                pods.stream().map(pod -> views.getOrDefault(pod, PodView.notServing(0))).toList());
    }

    /// Runs a task at a fixed rate, until the pods are removed.
    private void repeat(Duration period, Runnable task) {
        copy.spawn(() -> {
            for (long dueMillis = copy.millis(); copy.isRunning(); dueMillis += period.toMillis()) {
                copy.await(Duration.ofMillis(dueMillis - copy.millis()), () -> false);
                task.run();
            }
        });
    }

    private void call(String pod, String... command) {
        Reply reply = copy.call(pod, PORT, TIMEOUT, command);
        require(!reply.failed(), "refused %s: %s".formatted(command[0], reply.text()));
    }

    private void awaitSetup(BooleanSupplier condition) {
        require(copy.await(TIMEOUT, condition), "did not become ready");
    }

    /// @param failure completes "the servers"
    private void require(boolean condition, String failure) {
        if (!condition)
            throw new CommandFailedException(
                    "The servers %s. %s%n%s"
                            .formatted(
                                    failure,
                                    String.join("; ", copy.differences()),
                                    copy.log(pods.getFirst())));
    }
}
