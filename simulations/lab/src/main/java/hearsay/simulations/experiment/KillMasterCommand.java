package hearsay.simulations.experiment;

import static hearsay.simulations.run.option.NumberOption.MASTERS;
import static hearsay.simulations.run.option.NumberOption.NODE_TIMEOUT;
import static hearsay.simulations.run.option.NumberOption.PORT;
import static hearsay.simulations.run.option.NumberOption.RATE;
import static hearsay.simulations.run.option.NumberOption.REPLICAS;
import static hearsay.simulations.run.option.NumberOption.RUNS;
import static hearsay.simulations.run.option.NumberOption.TIMEOUT;

import hearsay.gossip.routing.HashSlot;
import hearsay.gossip.topology.ClusterPlan;
import hearsay.simulations.check.MetricId;
import hearsay.simulations.console.CommandFailedException;
import hearsay.simulations.console.TimeOption;
import hearsay.simulations.eventlog.WorldEvent;
import hearsay.simulations.experiment.MasterCrashJson.Field;
import hearsay.simulations.launch.CommandLines;
import hearsay.simulations.realtime.RealRunOutcome;
import hearsay.simulations.realtime.Recovery;
import hearsay.simulations.realtime.WorldKind;
import hearsay.simulations.run.option.ExperimentOptions;
import hearsay.simulations.scenario.Scenario;
import hearsay.simulations.scenario.ScenarioFile;
import hearsay.simulations.sim.SimCommand;
import java.io.IOException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalDouble;
import java.util.TreeMap;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/// `hearsay dev kill-master`: measures how long a shard has no master and how many writes it loses.
@Command(
        name = "kill-master",
        sortOptions = false,
        mixinStandardHelpOptions = true,
        header = "Kills masters under load, and measures the failovers.",
        description = {
            "Launches a cluster and writes to it at a fixed rate. Each run kills the master of the next shard"
                    + " with SIGKILL, waits for the failover, restarts the node, and reads back every"
                    + " acknowledged write.",
            "",
            "Measures the time until a replica accepts a write (probed every 5 ms) and until all nodes agree,"
                    + " the outage of the other shards, lost writes, and the time from the restart until the node is in sync.",
            ""
        },
        footer = {
            "",
            "Example:",
            "  ${ROOT-COMMAND-NAME} dev kill-master --runs 3 --node-timeout 2s"
        })
final class KillMasterCommand extends MasterCrashCommand {

    /// The crash comes at a random time, so that runs are not synchronized with the nodes' pings.
    private static final String SCENARIO_TEMPLATE =
            """
            about = "A master is killed: how long until another node accepts writes?"
            world {
              masters = %s, replicas = %s, node-timeout = %sms
              redis-conf { cluster-require-full-coverage = %s }
            }
            lasts = 60s
            settles = 60s
            workloads = [{ kind = sets, rate = %s, keys = %s, reads = 0%% }]
            faults = [%s]
            """;

    private static final String CRASH = "{ between = [1s, 2s], crash = master of slot %s }";

    /// Pausing the replicas is not enough to cut them off: the kernel keeps buffering what the
    /// master sends, and they would read it on resuming. The master therefore also closes their
    /// connections, and they cannot reconnect while paused.
    private static final String CUT_THEN_CRASH =
            """
            { between = [1s, 2s], pause = replicas of slot %1$s }
            { on = pause, nth = %2$s, send = master of slot %1$s, command = "CLIENT KILL TYPE replica" }
            { on = fault, after = %3$sms, crash = master of slot %1$s }
            { on = crash, heal = replicas of slot %1$s, what = processes }
            """;

    /// The key that a `sets` workload uses when it is configured with a single key.
    private static final String ONLY_KEY = "set:0";

    private static final int KEYS_PER_SHARD = 100;

    // spotless:off
    private static final List<Field> TIME_FIELDS = List.of(
            Field.of("killToFirstWriteSeconds",     Recovery.FIRST_WRITE),
            Field.of("killToAgreementSeconds",      Recovery.AGREEMENT),
            Field.of("restartToFirstAnswerSeconds", Recovery.FIRST_REPLY),
            Field.of("restartToInSyncSeconds",      Recovery.IN_SYNC),
            new Field("cutBeforeKillSeconds",       KillMasterCommand::cutSeconds));
    private static final List<Field> SHARD_TOTAL_FIELDS = List.of(
            Field.of("othersRefusedSeconds",        MetricId.OTHER_SHARDS_OUTAGE),
            Field.of("othersErrors",                Recovery.OTHERS_ERRORS),
            Field.of("lostOfVictims",               Recovery.LOST_BY_CRASHED),
            Field.of("lostOfOthers",                Recovery.LOST_BY_OTHERS));
    // spotless:on

    @Mixin
    private ExperimentOptions options =
            new ExperimentOptions()
                    .withWorlds(
                            "hearsay",
                            WorldKind.JVMS,
                            WorldKind.REDIS_SERVER,
                            WorldKind.MIXED,
                            WorldKind.VIRTUAL)
                    .withOption(RUNS, 5)
                    .withOption(MASTERS, 3)
                    .withOption(REPLICAS, 1)
                    .withOption(NODE_TIMEOUT, 2000)
                    .withOption(RATE, 500)
                    .withOption(PORT, 7100)
                    .withOption(TIMEOUT, 60)
                    .withJsonOutput();

    @Option(
            names = "--full-coverage",
            paramLabel = "yes|no",
            defaultValue = "yes",
            description =
                    "cluster-require-full-coverage: whether all shards reject requests while one is down (default: ${DEFAULT-VALUE}).")
    private String fullCoverage = "yes";

    @Option(
            names = "--cut-replication",
            paramLabel = "TIME",
            converter = TimeOption.IntMillis.class,
            defaultValue = "0",
            description =
                    "Disconnects the master's replicas this long before the kill. All writes then go to"
                            + " one shard, so about rate x time of them are lost.")
    private int cutMillis;

    @Option(names = "--tls", description = "Nodes and clients use TLS.")
    private boolean tls;

    @Override
    public Integer call() throws IOException, InterruptedException {
        if (options.worlds().size() > 1)
            throw options.usageError(
                    "--on must be a single world. To compare worlds, run the scenario kill-master.conf.");
        if (options.worlds().contains(WorldKind.VIRTUAL)) return runVirtual();
        if (!fullCoverage.equals("yes") && !fullCoverage.equals("no"))
            throw options.usageError(
                    "--full-coverage must be yes or no, but was '" + fullCoverage + "'.");
        if (options.get(MASTERS) < 3)
            throw new CommandFailedException(
                    "--masters must be at least 3, so that a majority is left to vote.");
        if (cutMillis < 0 || cutMillis >= options.get(NODE_TIMEOUT))
            throw new CommandFailedException(
                    "--cut-replication must be from 0 to less than --node-timeout, or the replicas would be marked as failing.");
        return run(options, tls);
    }

    private int runVirtual() {
        if (tls) throw new CommandFailedException("--tls does not apply to virtual time.");
        var commandLine = CommandLines.of(new SimCommand());
        commandLine.setOut(spec.commandLine().getOut()).setErr(spec.commandLine().getErr());
        return commandLine.execute(
                "kill-master",
                "--seeds=1.." + options.get(RUNS),
                "--set=masters=" + options.get(MASTERS),
                "--set=replicas=" + options.get(REPLICAS),
                "--set=timeout=" + options.get(NODE_TIMEOUT) + "ms",
                "--set=rate=" + options.get(RATE));
    }

    @Override
    Scenario scenario(int run) {
        int masterCount = options.get(MASTERS);
        String faults =
                cutMillis > 0
                        ? CUT_THEN_CRASH.formatted(
                                HashSlot.of(ONLY_KEY), options.get(REPLICAS), cutMillis)
                        : CRASH.formatted(
                                ClusterPlan.splitSlots(masterCount).get(run % masterCount).first());
        String text =
                SCENARIO_TEMPLATE.formatted(
                        masterCount,
                        options.get(REPLICAS),
                        options.get(NODE_TIMEOUT),
                        fullCoverage,
                        options.get(RATE),
                        cutMillis > 0 ? 1 : KEYS_PER_SHARD * masterCount,
                        faults);
        return ScenarioFile.read(text, "kill-master.conf", new TreeMap<>());
    }

    @Override
    List<MetricId> requiredMetrics() {
        return List.of(Recovery.AGREEMENT, Recovery.IN_SYNC, Recovery.LOST_BY_CRASHED);
    }

    /// Returns the time from closing the replication links to the crash, if they were closed.
    private static OptionalDouble cutSeconds(RealRunOutcome run) {
        long crashNanos = run.recovery().orElseThrow().crashNanos();
        return run.result().eventLog().entries().stream()
                .filter(entry -> entry.is(WorldEvent.FAULT))
                .mapToDouble(entry -> (crashNanos - entry.nanos()) / 1e9)
                .findFirst();
    }

    @Override
    Map<String, Object> toJson(Map<WorldKind, List<RealRunOutcome>> outcomes) {
        List<RealRunOutcome> runs = outcomes.values().iterator().next();
        Map<String, Object> statistics = MasterCrashJson.statistics(TIME_FIELDS, runs);
        statistics.putAll(MasterCrashJson.statistics(SHARD_TOTAL_FIELDS, runs));
        Map<String, Object> json = new LinkedHashMap<>();
        json.put("experiment", "kill-master");
        json.put("settings", settings());
        json.put("figures", statistics);
        json.put("runs", runs.stream().map(KillMasterCommand::json).toList());
        return json;
    }

    private static Map<String, Object> json(RealRunOutcome run) {
        Recovery recovery = run.recovery().orElseThrow();
        Map<String, Object> json = MasterCrashJson.run(TIME_FIELDS, run);
        json.put("probe", MasterCrashJson.errorCounts(recovery.crashedShard()));
        // More than one failover means that the machine was too slow for the node timeout.
        json.put("otherFailovers", (int) MetricId.FAILOVERS.require(run.result().metrics()) - 1);
        json.put(
                "shards",
                recovery.shards().stream()
                        .map(shard -> MasterCrashJson.shardToJson(shard, recovery.crashNanos()))
                        .toList());
        return json;
    }

    private Map<String, Object> settings() {
        Map<String, Object> settings = new LinkedHashMap<>();
        settings.put("on", options.worldsAsGiven());
        settings.put("runs", options.get(RUNS));
        settings.put("masters", options.get(MASTERS));
        settings.put("replicas", options.get(REPLICAS));
        settings.put("nodeTimeoutMillis", options.get(NODE_TIMEOUT));
        settings.put("writesPerSecond", options.get(RATE));
        settings.put("fullCoverage", fullCoverage.equals("yes"));
        settings.put("cutReplicationMillis", cutMillis);
        settings.put("tls", tls);
        return MasterCrashJson.addMachineInfo(settings);
    }
}
