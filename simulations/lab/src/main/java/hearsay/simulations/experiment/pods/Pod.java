package hearsay.simulations.experiment.pods;

import hearsay.simulations.experiment.pods.PodSpec.Feature;
import hearsay.simulations.experiment.pods.PodSpec.Probe;
import hearsay.simulations.experiment.pods.PodSpec.ProbeKind;
import hearsay.simulations.program.LocalSystem;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// A pod with a real server, and the kubelet's part in its life: probes, restarts with back-off,
/// the preStop hook and the grace period. A deleted pod is created again, with a new address.
///
/// The rules are written from Kubernetes' documentation of the pod lifecycle, and share no code
/// with the simulator that they check.
final class Pod {

    static final int PORT = 6379;

    /// Few keys with a long delay each make a server as slow as a large data set does, without the
    /// memory and the CPU time.
    static final int KEY_COUNT = 100;

    private static final Duration PROBE_TIMEOUT = Duration.ofSeconds(1);
    private static final int TICK_MILLIS = 20;
    private static final int FIRST_BACK_OFF_SECONDS = 10;
    private static final int MAX_BACK_OFF_SECONDS = 300;

    private final PodSpec spec;
    private final String program;
    private final Path directory;
    private final PodNetwork network;
    private final List<Pod> peers;

    private volatile @Nullable ServerProcess server;
    private volatile String address = "";
    private volatile boolean isReady;
    private volatile boolean isDeleted;
    private volatile boolean isSetUp;
    private int startCount;

    /// @param peers all pods of the StatefulSet
    Pod(PodSpec spec, String program, Path directory, PodNetwork network, List<Pod> peers) {
        this.spec = spec;
        this.program = program;
        this.directory = directory;
        this.network = network;
        this.peers = peers;
    }

    /// Runs until the thread is interrupted.
    void run() throws IOException, InterruptedException {
        long startMillis = millis();
        while (true) {
            try (PodNetwork.Sandbox sandbox = network.createSandbox()) {
                address = sandbox.address();
                Thread.sleep(Math.max(0, startMillis - millis()));
                runContainers(sandbox);
                // The delay includes the time for replacing the sandbox.
                startMillis = millis() + 1000L * PodSpec.START_DELAY;
            }
            if (spec.features.contains(Feature.LOSES_VOLUME))
                LocalSystem.deleteRecursively(ServerProcess.dataDirectory(directory));
            isReady = false;
            isDeleted = false;
        }
    }

    /// Slows the server down, and enables the probes that kill.
    void finishSetup() {
        delays().forEach((name, micros) ->
                server().orElseThrow().call("CONFIG", "SET", name, micros));
        isSetUp = true;
    }

    void delete() {
        isDeleted = true;
    }

    /// A terminating pod does not count as ready.
    boolean isReady() {
        return !isDeleted && isReady;
    }

    Optional<ServerProcess> server() {
        return Optional.ofNullable(server);
    }

    String address() {
        return address;
    }

    synchronized int startCount() {
        return startCount;
    }

    private synchronized void countStart() {
        startCount++;
    }

    /// The first restart is immediate. Each later one waits twice as long as the one before.
    private void runContainers(PodNetwork.Sandbox sandbox)
            throws IOException, InterruptedException {
        int backOffSeconds = 0;
        while (!isDeleted) {
            try (var process =
                    new ServerProcess(sandbox.enterCommand(), program, directory, directives())) {
                server = process;
                countStart();
                probeUntilStopped(process);
                isReady = false;
                stop(process);
            } finally {
                server = null;
            }
            long restartMillis = millis() + 1000L * backOffSeconds;
            while (!isDeleted && millis() < restartMillis) Thread.sleep(TICK_MILLIS);
            backOffSeconds =
                    Math.clamp(2L * backOffSeconds, FIRST_BACK_OFF_SECONDS, MAX_BACK_OFF_SECONDS);
        }
    }

    /// Returns when the pod is deleted, the server exits, or a probe demands a restart.
    private void probeUntilStopped(ServerProcess process) throws InterruptedException {
        Map<ProbeKind, Long> dueMillis = new EnumMap<>(ProbeKind.class);
        Map<ProbeKind, Integer> failureCounts = new EnumMap<>(ProbeKind.class);
        for (ProbeKind kind : spec.probes.keySet())
            dueMillis.put(kind, millis() + 1000L * PodSpec.INITIAL_DELAY);
        boolean hasStarted = !spec.probes.containsKey(ProbeKind.STARTUP);
        boolean mustMeet = isSetUp && spec.features.contains(Feature.MEETS_PEERS);
        for (; !isDeleted && process.isAlive(); Thread.sleep(TICK_MILLIS)) {
            if (mustMeet) mustMeet = !meetPeers(process);
            for (Map.Entry<ProbeKind, Probe> entry : spec.probes.entrySet()) {
                ProbeKind kind = entry.getKey();
                Probe probe = entry.getValue();
                if (millis() < dueMillis.getOrDefault(kind, 0L)) continue;
                dueMillis.merge(kind, 1000L * probe.period(), Long::sum);
                if (hasStarted == (kind == ProbeKind.STARTUP)) continue;
                if (passes(probe, process)) {
                    failureCounts.remove(kind);
                    hasStarted = true;
                    if (kind == ProbeKind.READINESS) isReady = true;
                } else if (failureCounts.merge(kind, 1, Integer::sum) >= probe.failures()) {
                    if (kind != ProbeKind.READINESS && isSetUp) return;
                    isReady = false;
                }
            }
        }
    }

    private static boolean passes(Probe probe, ServerProcess process) {
        return switch (probe.check()) {
            case RESPONDS -> !process.ask(PROBE_TIMEOUT, "PING").isEmpty();
            case PING -> process.ask(PROBE_TIMEOUT, "PING").equals("PONG");
            case SYNCED -> {
                String info = process.ask(PROBE_TIMEOUT, "INFO");
                yield info.contains("\nloading:0")
                        && (info.contains("role:master") || info.contains("master_link_status:up"));
            }
        };
    }

    private boolean meetPeers(ServerProcess process) {
        return peers.stream()
                .filter(peer -> !peer.equals(this))
                .allMatch(peer ->
                        process.ask(PROBE_TIMEOUT, "CLUSTER", "MEET", peer.address, "" + PORT)
                                .equals("OK"));
    }

    /// The hook and the shutdown share the grace period.
    private void stop(ServerProcess process) throws InterruptedException {
        long deadlineMillis = millis() + 1000L * PodSpec.GRACE_PERIOD;
        if (spec.features.contains(Feature.FAILS_OVER) && startFailover(process))
            while (millis() < deadlineMillis
                    && process.ask(PROBE_TIMEOUT, "INFO", "replication").contains("role:master"))
                Thread.sleep(TICK_MILLIS);
        process.terminate(Duration.ofMillis(deadlineMillis - millis()));
    }

    private boolean startFailover(ServerProcess master) {
        String info = master.ask(PROBE_TIMEOUT, "INFO", "replication");
        return peers.stream()
                .filter(peer ->
                        info.contains("ip=%s,port=%s,state=online".formatted(peer.address, PORT)))
                .flatMap(peer -> peer.server().stream())
                .anyMatch(
                        replica -> replica.ask(PROBE_TIMEOUT, "CLUSTER", "FAILOVER").equals("OK"));
    }

    private List<String> directives() {
        List<String> lines =
                new ArrayList<>(
                        List.of(
                                "port " + PORT,
                                "protected-mode no",
                                "cluster-enabled yes",
                                "cluster-node-timeout " + 1000 * PodSpec.NODE_TIMEOUT,
                                "loading-process-events-interval-bytes 1024"));
        spec.directives.forEach(
                (name, value) -> lines.add(name + " " + (value.isEmpty() ? "\"\"" : value)));
        if (isSetUp) delays().forEach((name, micros) -> lines.add(name + " " + micros));
        return lines;
    }

    private Map<String, String> delays() {
        return Map.of(
                "rdb-key-save-delay", Long.toString(1_000_000L * spec.snapshotTime / KEY_COUNT),
                "key-load-delay", Long.toString(1_000_000L * spec.loadTime / KEY_COUNT));
    }

    static long millis() {
        return System.nanoTime() / 1_000_000;
    }
}
