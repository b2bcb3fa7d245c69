package hearsay.simulations.experiment.pods;

import hearsay.simulations.console.CommandFailedException;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/// A cluster of real servers in [Pod]s, with the parts of the StatefulSet controller and of
/// `kubectl drain`.
final class RealPods implements AutoCloseable {

    private static final Duration POLL_TIMEOUT = Duration.ofMillis(500);
    private static final Duration EVICTION_RETRY = Duration.ofSeconds(5);
    private static final int SETUP_TIMEOUT_MILLIS = 120_000;
    private static final int WAIT_MILLIS = 20;

    /// More than `loading-process-events-interval-bytes`, so that a loading server answers after
    /// each key.
    private static final int VALUE_BYTES = 2000;

    private static final int WRITES_PER_SECOND = 20;

    private interface Task {
        void run() throws IOException, InterruptedException;
    }

    private final PodSpec spec;
    private final PodNetwork network = new PodNetwork();
    private final List<Pod> pods = new ArrayList<>();
    private final Map<Pod, PodView> views = new ConcurrentHashMap<>();
    private final List<Thread> threads = new ArrayList<>();
    private volatile @Nullable Exception failure;

    private RealPods(PodSpec spec, String program, Path directory) throws IOException {
        this.spec = spec;
        for (int i = 0; i < PodSpec.POD_COUNT; i++)
            pods.add(new Pod(spec, program, directory.resolve("redis-" + i), network, pods));
    }

    static Timeline run(FailureMode mode, String program, Path directory)
            throws IOException, InterruptedException {
        try (var cluster = new RealPods(mode.spec(), program, directory)) {
            cluster.form();
            return cluster.observe(mode);
        }
    }

    private void form() throws IOException, InterruptedException {
        for (Pod pod : pods) {
            spawn(pod::run);
            spawn(() -> poll(pod));
        }
        awaitSetup(() -> moment(0).pods().stream().allMatch(PodView::isServing));
        for (int i = 0; i < pods.size(); i++)
            server(i).call("CLUSTER", "SET-CONFIG-EPOCH", "" + (i + 1));
        for (int shard = 0; shard < PodSpec.SHARD_COUNT; shard++) {
            int lastSlot = PodSpec.firstSlotOf(shard + 1) - 1;
            server(shard)
                    .call(
                            "CLUSTER",
                            "ADDSLOTSRANGE",
                            "" + PodSpec.firstSlotOf(shard),
                            "" + lastSlot);
        }
        for (int i = 0; i < pods.size(); i++)
            for (Pod other : pods.subList(0, i))
                server(i).call("CLUSTER", "MEET", other.address(), "" + Pod.PORT);
        awaitSetup(() -> moment(0).pods().stream().allMatch(PodView::isClusterOk));
        for (int shard = 0; shard < PodSpec.SHARD_COUNT; shard++) {
            server(shard).fill(PodSpec.tagOf(shard), 0, Pod.KEY_COUNT, VALUE_BYTES);
            server(shard + PodSpec.SHARD_COUNT)
                    .call("CLUSTER", "REPLICATE", server(shard).call("CLUSTER", "MYID"));
        }
        awaitSetup(this::isFormed);
        // A replica whose offset is 0 has never been part of a replication stream.
        for (int shard = 0; shard < PodSpec.SHARD_COUNT; shard++)
            server(shard).fill(PodSpec.tagOf(shard), 0, 1, VALUE_BYTES);
        for (int i = 0; i < pods.size(); i++) {
            if (!spec.directives.getOrDefault("save", "").isEmpty()) server(i).call("SAVE");
            pods.get(i).finishSetup();
        }
        if (spec.writeMegabytes > 0) spawn(this::write);
        Thread.sleep(Duration.ofSeconds(1));
    }

    private boolean isFormed() {
        for (int i = 0; i < pods.size(); i++)
            if (!pods.get(i).isReady()
                    || server(i)
                                    .ask(POLL_TIMEOUT, "CLUSTER", "NODES")
                                    .lines()
                                    .filter(line -> line.contains("slave "))
                                    .count()
                            != PodSpec.SHARD_COUNT) return false;
        return moment(0).isHealthy()
                && moment(0).shardsWith(PodView::isLinked) == PodSpec.SHARD_COUNT;
    }

    private Timeline observe(FailureMode mode) throws InterruptedException {
        long startMillis = Pod.millis();
        switch (mode.disruption()) {
            case Disruption.Delete(List<Integer> ordinals) ->
                    ordinals.forEach(i -> pods.get(i).delete());
            case Disruption.Drain(List<Integer> ordinals) -> spawn(() -> drain(ordinals));
            case Disruption.RollingUpdate ignored -> spawn(this::update);
        }
        List<Timeline.Moment> moments = new ArrayList<>();
        while (Pod.millis() - startMillis < 1000L * mode.seconds()) {
            Thread.sleep(Timeline.STEP_MILLIS);
            checkTasks();
            moments.add(moment(Pod.millis() - startMillis));
        }
        return new Timeline(moments);
    }

    /// Replaces the pods from the highest ordinal down, each once its successor is ready.
    private void update() throws InterruptedException {
        for (Pod pod : pods.reversed()) {
            pod.delete();
            while (!pod.isReady()) Thread.sleep(WAIT_MILLIS);
        }
    }

    private void drain(List<Integer> ordinals) throws InterruptedException {
        List<Pod> remaining = new ArrayList<>(ordinals.stream().map(pods::get).toList());
        for (; !remaining.isEmpty(); Thread.sleep(EVICTION_RETRY))
            for (Pod pod : List.copyOf(remaining)) {
                if (pods.stream().filter(other -> !other.isReady()).count() >= spec.maxUnavailable)
                    continue;
                pod.delete();
                remaining.remove(pod);
            }
    }

    /// Overwrites one key of the first shard, which is the only one whose traffic matters.
    private void write() throws IOException, InterruptedException {
        String value = "x".repeat((spec.writeMegabytes << 20) / WRITES_PER_SECOND);
        try (ControlSocket socket = server(0).connect(Duration.ofMinutes(1))) {
            for (long dueMillis = Pod.millis(); ; dueMillis += 1000 / WRITES_PER_SECOND) {
                Thread.sleep(Math.max(0, dueMillis - Pod.millis()));
                socket.call("SET", PodSpec.tagOf(0) + 0, value);
            }
        }
    }

    private void poll(Pod pod) throws InterruptedException {
        for (; ; Thread.sleep(Timeline.STEP_MILLIS)) {
            int startCount = pod.startCount();
            views.put(
                    pod,
                    pod.server()
                            .map(server -> view(server, startCount))
                            .orElse(PodView.notServing(startCount)));
        }
    }

    private static PodView view(ServerProcess server, int startCount) {
        Map<String, String> fields =
                ServerProcess.fields(
                        server.ask(
                                POLL_TIMEOUT,
                                "INFO",
                                "persistence",
                                "stats",
                                "replication",
                                "keyspace"));
        if (!"0".equals(fields.get("loading"))) return PodView.notServing(startCount);
        fields.putAll(ServerProcess.fields(server.ask(POLL_TIMEOUT, "CLUSTER", "INFO")));
        if (!fields.containsKey("cluster_state")) return PodView.notServing(startCount);
        return new PodView(
                startCount,
                true,
                "master".equals(fields.get("role")),
                "up".equals(fields.get("master_link_status")),
                "ok".equals(fields.get("cluster_state")),
                fields.containsKey("db0"),
                Integer.parseInt(fields.getOrDefault("cluster_known_nodes", "0")),
                Long.parseLong(fields.getOrDefault("sync_full", "0")));
    }

    private Timeline.Moment moment(long millis) {
        return new Timeline.Moment(
                millis,
                pods.stream().map(pod -> views.getOrDefault(pod, PodView.notServing(0))).toList());
    }

    private ServerProcess server(int ordinal) {
        return pods.get(ordinal)
                .server()
                .orElseThrow(() ->
                        new CommandFailedException(
                                "The server of redis-%s has exited.".formatted(ordinal)));
    }

    private void awaitSetup(BooleanSupplier condition) throws InterruptedException {
        long deadlineMillis = Pod.millis() + SETUP_TIMEOUT_MILLIS;
        for (; !condition.getAsBoolean(); Thread.sleep(Timeline.STEP_MILLIS)) {
            checkTasks();
            if (pods.stream().anyMatch(pod -> pod.startCount() > 1))
                throw new CommandFailedException(
                        "A server exited at its start. It must be Redis 7 or newer, or Valkey.");
            if (Pod.millis() > deadlineMillis)
                throw new CommandFailedException("The cluster did not form.");
        }
    }

    /// Starts a platform thread, because a server dies with the thread that started it.
    private void spawn(Task task) {
        threads.add(
                Thread.ofPlatform()
                        .daemon()
                        .start(() -> {
                            try {
                                task.run();
                            } catch (IOException | InterruptedException | RuntimeException e) {
                                failure = e;
                            }
                        }));
    }

    private void checkTasks() {
        Exception cause = failure;
        if (cause != null) throw new CommandFailedException("The supervisor failed: " + cause);
    }

    @Override
    public void close() {
        boolean wasInterrupted = Thread.interrupted();
        try {
            for (Thread thread : threads) {
                do thread.interrupt();
                while (!thread.join(Duration.ofSeconds(1)));
            }
        } catch (InterruptedException e) {
            wasInterrupted = true;
        } finally {
            network.close();
            if (wasInterrupted) Thread.currentThread().interrupt();
        }
    }
}
