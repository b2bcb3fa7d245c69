package hearsay.simulations.experiment;

import static hearsay.simulations.run.option.NumberOption.PORT;
import static hearsay.simulations.run.option.NumberOption.RATE;
import static hearsay.simulations.run.option.NumberOption.REPLICAS;
import static hearsay.simulations.run.option.NumberOption.RUNS;
import static hearsay.simulations.run.option.NumberOption.TIMEOUT;

import hearsay.simulations.check.MetricId;
import hearsay.simulations.console.TimeOption;
import hearsay.simulations.experiment.MasterCrashJson.Field;
import hearsay.simulations.realtime.RealRunOutcome;
import hearsay.simulations.realtime.Recovery;
import hearsay.simulations.realtime.WorldKind;
import hearsay.simulations.run.option.ExperimentOptions;
import hearsay.simulations.scenario.Scenario;
import hearsay.simulations.scenario.ScenarioFile;
import java.io.IOException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/// `hearsay dev sentinel-failover`: measures the time until the Sentinels report a new master, the
/// time until it accepts a write, and the writes lost.
@Command(
        name = "sentinel-failover",
        sortOptions = false,
        mixinStandardHelpOptions = true,
        header = "Kills masters that Sentinels monitor, and measures the failovers.",
        description = {
            "Launches a master with replicas and Sentinels, and writes to it at a fixed rate. Each run kills"
                    + " the master with SIGKILL, waits for the failover, restarts the node, and reads back every"
                    + " acknowledged write.",
            "",
            "Measures the time until the first and the last Sentinel return the new master's address and until"
                    + " it accepts a write (all probed every 5 ms), lost writes, and the time from the restart until"
                    + " the node is in sync. --on both compares Hearsay with Redis.",
            ""
        },
        footer = {"", "Example:", "  ${ROOT-COMMAND-NAME} dev sentinel-failover --down-after 2s"})
final class SentinelFailoverCommand extends MasterCrashCommand {

    /// The crash comes at a random time, so that runs are not synchronized with the Sentinels'
    /// pings.
    private static final String SCENARIO_TEMPLATE =
            """
            about = "The master is killed: how long until the Sentinels report a new one?"
            world {
              masters = 1, replicas = %s
              sentinels { count = %s, down-after = %sms, failover-timeout = 60s }
            }
            lasts = 60s
            settles = 60s
            workloads = [{ kind = sets, rate = %s, reads = 0%% }]
            faults = [{ between = [1s, 2s], crash = master of slot 0 }]
            """;

    // spotless:off
    private static final List<Field> TIME_FIELDS = List.of(
            Field.of("killToFirstChangedAnswerSeconds", Recovery.FIRST_SENTINEL),
            Field.of("killToLastChangedAnswerSeconds",  Recovery.LAST_SENTINEL),
            Field.of("killToFirstWriteSeconds",         Recovery.FIRST_WRITE),
            Field.of("restartToInSyncSeconds",          Recovery.IN_SYNC));
    // spotless:on

    private static final Field LOST_FIELD = Field.of("lost", Recovery.LOST_BY_CRASHED);

    @Mixin
    private ExperimentOptions options =
            new ExperimentOptions()
                    .withWorlds("hearsay", WorldKind.JVMS, WorldKind.REDIS_SERVER)
                    .withOption(RUNS, 5)
                    .withOption(REPLICAS, 2)
                    .withOption(RATE, 500)
                    .withOption(PORT, 7200)
                    .withOption(TIMEOUT, 60)
                    .withJsonOutput();

    @Option(
            names = "--sentinels",
            paramLabel = "N",
            defaultValue = "3",
            description = "Number of Sentinels (default: ${DEFAULT-VALUE}).")
    private int sentinelCount;

    @Option(
            names = "--down-after",
            paramLabel = "TIME",
            converter = TimeOption.IntMillis.class,
            defaultValue = "2s",
            description = "down-after-milliseconds (default: ${DEFAULT-VALUE}).")
    private int downAfterMillis;

    @Override
    public Integer call() throws IOException, InterruptedException {
        if (sentinelCount < 1)
            throw options.usageError(
                    "--sentinels must be at least 1, but was " + sentinelCount + ".");
        if (downAfterMillis < 1)
            throw options.usageError(
                    "--down-after must be at least 1, but was " + downAfterMillis + ".");
        return run(options, false);
    }

    @Override
    Scenario scenario(int run) {
        String text =
                SCENARIO_TEMPLATE.formatted(
                        options.get(REPLICAS), sentinelCount, downAfterMillis, options.get(RATE));
        return ScenarioFile.read(text, "sentinel-failover.conf", new TreeMap<>());
    }

    @Override
    List<MetricId> requiredMetrics() {
        return List.of(Recovery.LAST_SENTINEL, Recovery.IN_SYNC, Recovery.LOST_BY_CRASHED);
    }

    @Override
    Map<String, Object> toJson(Map<WorldKind, List<RealRunOutcome>> outcomes) {
        Map<String, Object> json = new LinkedHashMap<>();
        json.put("experiment", "sentinel-failover");
        json.put("settings", settings());
        outcomes.forEach((world, runs) -> {
            Map<String, Object> results = MasterCrashJson.statistics(TIME_FIELDS, runs);
            results.putAll(MasterCrashJson.statistics(List.of(LOST_FIELD), runs));
            results.put("runs", runs.stream().map(SentinelFailoverCommand::json).toList());
            json.put(world.nodeKind().toString(), results);
        });
        return json;
    }

    private static Map<String, Object> json(RealRunOutcome run) {
        Recovery recovery = run.recovery().orElseThrow();
        Map<String, Object> json = MasterCrashJson.run(TIME_FIELDS, run);
        json.put(
                "writes",
                MasterCrashJson.shardToJson(recovery.crashedShard(), recovery.crashNanos()));
        return json;
    }

    private Map<String, Object> settings() {
        Map<String, Object> settings = new LinkedHashMap<>();
        settings.put("on", options.worldsAsGiven());
        settings.put("runs", options.get(RUNS));
        settings.put("replicas", options.get(REPLICAS));
        settings.put("sentinels", sentinelCount);
        settings.put("downAfterMillis", downAfterMillis);
        settings.put("writesPerSecond", options.get(RATE));
        return MasterCrashJson.addMachineInfo(settings);
    }
}
