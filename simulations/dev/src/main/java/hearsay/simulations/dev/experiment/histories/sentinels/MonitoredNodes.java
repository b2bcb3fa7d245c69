package hearsay.simulations.dev.experiment.histories.sentinels;

import hearsay.simulations.dev.experiment.histories.runner.Step;
import hearsay.simulations.dev.experiment.histories.runner.TargetProcess;
import hearsay.simulations.faults.fault.Fault;
import hearsay.simulations.faults.fault.Topology;
import hearsay.simulations.launcher.command.LaunchPlan;
import hearsay.simulations.launcher.process.SentinelProcesses;
import hearsay.simulations.run.realtime.Polling;
import hearsay.simulations.run.realtime.ProcessGroup;
import hearsay.simulations.run.realtime.WorldKind;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/// A master, two replicas and three Sentinels. Each announces the port of its proxy, so that the
/// others connect through the proxy and can be cut off.
final class MonitoredNodes extends ComparedNodes {

    /// The `failover-timeout`. A failover takes half of this, and a second attempt is delayed by
    /// twice this.
    static final int FAILOVER_TIMEOUT_MILLIS = 4_000;

    /// The command that shortens the Sentinels' periods so that a step takes only seconds. They
    /// poll each other and their nodes more often, and stay in TILT mode for two seconds instead of
    /// thirty after a clock jump.
    private static final String SHORTEN_PERIODS_COMMAND =
            "SENTINEL DEBUG INFO-PERIOD 1000 PUBLISH-PERIOD 500 ASK-PERIOD 500 TILT-PERIOD 2000";

    /// Leaves JVMs time to start. [SentinelGroupResetter] sets the history's own value.
    private static final Duration LAUNCH_DOWN_AFTER = Duration.ofSeconds(5);

    private final Duration downAfter;

    MonitoredNodes(WorldKind world, int firstPort, Duration downAfter, PrintWriter out)
            throws IOException {
        super(world, firstPort, out);
        this.downAfter = downAfter;
    }

    Duration downAfter() {
        return downAfter;
    }

    @Override
    protected LaunchPlan launchPlan() {
        var topology =
                Topology.sentinel(
                        TargetProcess.MONITORED_NODES.size() - 1,
                        TargetProcess.SENTINELS.size(),
                        LAUNCH_DOWN_AFTER);
        return LaunchPlan.of(topology).firstSentinelPort(portOf(TargetProcess.sentinel(0).index()));
    }

    @Override
    protected void start(int index) throws IOException, InterruptedException {
        super.start(index);
        TargetProcess process = TargetProcess.NODES_AND_SENTINELS.get(index);
        if (process.isSentinel() && isRunning(process))
            awaitOk(process, SHORTEN_PERIODS_COMMAND.split(" "));
    }

    /// Repeats a command until it succeeds.
    void awaitOk(TargetProcess process, String... args) throws InterruptedException {
        awaitReply(
                process.index(),
                reply -> reply.startsWith("OK") || reply.contains("No such master"),
                args);
    }

    @Override
    protected String executeSpecificStep(Step step) throws InterruptedException {
        return switch (step) {
            case Step.Inject(Fault.ManualFailover _, TargetProcess sentinel) ->
                    call(sentinel, "SENTINEL", "FAILOVER", SentinelProcesses.MASTER_NAME);
            case Step.CrashInFailover(TargetProcess sentinel, String milestone) ->
                    crashDuringFailover(sentinel, milestone);
            case Step.Reset(TargetProcess sentinel) ->
                    call(sentinel, "SENTINEL", "RESET", SentinelProcesses.MASTER_NAME);
            case Step.Set(String name, String value, var target) ->
                    target.orElseThrow().isSentinel()
                            ? call(
                                    target.get(),
                                    "SENTINEL",
                                    "SET",
                                    SentinelProcesses.MASTER_NAME,
                                    name,
                                    value)
                            : setConfig(target.get().index(), name, value);
            case Step.Replicate(TargetProcess node, TargetProcess master) ->
                    call(node, "REPLICAOF", ProcessGroup.HOST, announcedPort(master));
            case Step.Promote(TargetProcess node) -> call(node, "REPLICAOF", "NO", "ONE");
            default -> throw new IllegalArgumentException("not a Sentinel step: " + step.format());
        };
    }

    /// Makes a Sentinel crash during a failover. It survives if it has no replica to promote. Its
    /// reply may be lost in the crash.
    private String crashDuringFailover(TargetProcess sentinel, String milestone)
            throws InterruptedException {
        call(sentinel, "SENTINEL", "SIMULATE-FAILURE", "crash-after-" + milestone);
        String reply = call(sentinel, "SENTINEL", "FAILOVER", SentinelProcesses.MASTER_NAME);
        var timeout = Duration.ofMillis(2L * FAILOVER_TIMEOUT_MILLIS);
        if (!reply.startsWith("(error)")
                && Polling.await(timeout, () -> !group.isAlive(portOf(sentinel.index())))) {
            kill(sentinel.index());
            return "crashed";
        }
        // SIMULATE-FAILURE HELP also clears the pending simulated failure.
        call(sentinel, "SENTINEL", "SIMULATE-FAILURE", "HELP");
        return reply;
    }

    /// Returns true if the other processes can reach this one.
    boolean isReachable(TargetProcess process) {
        return isRunning(process) && !isCut(process.index());
    }

    boolean isRunning(TargetProcess process) {
        return !isDown(process.index());
    }

    String announcedPort(TargetProcess process) {
        return Integer.toString(proxyPort(process.index()));
    }

    /// Returns the process that announces this port.
    Optional<TargetProcess> processOf(String port) {
        return TargetProcess.NODES_AND_SENTINELS.stream()
                .filter(process -> announcedPort(process).equals(port))
                .findFirst();
    }

    String call(TargetProcess process, String... args) {
        return call(process.index(), args);
    }

    /// Returns a Sentinel's reply as field-value pairs, or an empty map if it does not answer.
    Map<String, String> callForMap(TargetProcess sentinel, String... args) {
        return pairs(callForList(sentinel.index(), args));
    }

    /// Returns a Sentinel's reply as rows of field-value pairs, sorted by port.
    List<Map<String, String>> rows(TargetProcess sentinel, String... args) {
        try (var connection = group.connect(portOf(sentinel.index()))) {
            return connection.callForRows(args).stream()
                    .map(MonitoredNodes::pairs)
                    .sorted(Comparator.comparing(row -> row.getOrDefault("port", "")))
                    .toList();
        } catch (IOException _) {
            return List.of();
        }
    }

    private static Map<String, String> pairs(List<String> row) {
        Map<String, String> pairs = new LinkedHashMap<>();
        for (int i = 0; i + 1 < row.size(); i += 2) pairs.put(row.get(i), row.get(i + 1));
        return pairs;
    }

    @Override
    protected String replaceAddresses(String text) {
        String replaced = text;
        for (TargetProcess process : TargetProcess.NODES_AND_SENTINELS) {
            String port = announcedPort(process);
            replaced =
                    replaced.replace(ProcessGroup.HOST + ":" + port, process.toString())
                            .replace(ProcessGroup.HOST + " " + port, process.toString())
                            .replace("port " + port, "port of " + process);
        }
        return replaced;
    }

    /// Returns the state that a Sentinel would have after a restart: the `sentinel` lines of its
    /// sentinel.conf, with epochs masked.
    List<String> persistedState(TargetProcess sentinel) {
        Path file = group.nodeDirectory(portOf(sentinel.index())).path().resolve("sentinel.conf");
        try (Stream<String> lines = Files.lines(file)) {
            return lines.filter(line -> line.startsWith("sentinel "))
                    .map(line -> normalize(line).replaceAll("(-epoch .*?)[0-9]+$", "$1N"))
                    .sorted()
                    .toList();
        } catch (IOException | UncheckedIOException e) {
            return List.of(String.valueOf(e.getMessage()));
        }
    }
}
