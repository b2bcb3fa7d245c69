package hearsay.simulations.experiment;

import static hearsay.simulations.run.option.NumberOption.AT_ONCE;
import static hearsay.simulations.run.option.NumberOption.RATE;
import static hearsay.simulations.run.option.NumberOption.RUNS;

import hearsay.node.host.FreePorts;
import hearsay.simulations.check.Invariants;
import hearsay.simulations.console.CommandFailedException;
import hearsay.simulations.experiment.LostWritesReport.KillResult;
import hearsay.simulations.experiment.LostWritesReport.Series;
import hearsay.simulations.page.ReportOption;
import hearsay.simulations.process.ParallelTasks;
import hearsay.simulations.realtime.PortRangeAllocator;
import hearsay.simulations.realtime.RealScenarioRun;
import hearsay.simulations.realtime.ScenarioLauncher;
import hearsay.simulations.realtime.WorldKind;
import hearsay.simulations.run.ExperimentPage;
import hearsay.simulations.run.ScenarioExperiment;
import hearsay.simulations.run.option.ExperimentOptions;
import hearsay.simulations.scenario.Scenario;
import hearsay.simulations.scenario.ScenarioFile;
import hearsay.simulations.text.Durations;
import java.io.IOException;
import java.io.PrintWriter;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/// `hearsay dev lost-writes`: counts the acknowledged writes that are lost when a node without a
/// replica is killed.
@Command(
        name = "lost-writes",
        sortOptions = false,
        mixinStandardHelpOptions = true,
        header = "Kills a node with an append-only file, and counts the writes that are lost.",
        description = {
            "Starts one node with an append-only file, and has 20 clients send INCR at a fixed rate. Each run"
                    + " kills the node with SIGKILL at a random time, restarts it, and reads every counter.",
            "",
            "Data that a killed process has passed to the operating system survives. For a power cut, which"
                    + " loses more, see ${ROOT-COMMAND-NAME} sim aof-everysec-crash.",
            ""
        },
        footer = {"", "Example:", "  ${ROOT-COMMAND-NAME} dev lost-writes --appendfsync everysec"})
final class LostWritesCommand implements Callable<Integer> {

    private static final List<String> POLICIES = List.of("always", "everysec", "no");
    private static final int LAUNCH_TIMEOUT_SECONDS = 60;

    /// The crash comes at a random time, so that runs are not synchronized with the `everysec`
    /// fsync.
    private static final String SCENARIO_TEMPLATE =
            """
            about = "A node is killed while clients write: how many acknowledged writes are lost?"
            world { masters = 1, replicas = 0, redis-conf { appendonly = yes, appendfsync = %s } }
            lasts = 10s
            settles = 60s
            workloads = [{ kind = counters, clients = 20, keys = 20, rate = %s, reads = 0%% }]
            faults = [{ between = [300ms, 1300ms], crash = master of slot 0 }]
            """;

    @Spec private CommandSpec spec = CommandSpec.create();

    @Mixin
    private ExperimentOptions options =
            new ExperimentOptions()
                    .withWorlds("both", WorldKind.JVMS, WorldKind.REDIS_SERVER)
                    .withOption(RUNS, 5, "Number of kills per node and policy")
                    .withOption(RATE, 5000)
                    .withOption(AT_ONCE, 3, "Number of nodes that run concurrently")
                    .withJsonOutput();

    @Option(
            names = "--appendfsync",
            paramLabel = "POLICY",
            split = ",",
            defaultValue = "always,everysec,no",
            description = "The policies to measure (default: ${DEFAULT-VALUE}).")
    private List<String> policies = POLICIES;

    @Mixin private ReportOption reportOption = new ReportOption();

    @Override
    public Integer call() throws IOException, InterruptedException {
        validate();
        PrintWriter out = spec.commandLine().getOut();
        var report = new LostWritesReport(settings(), new ArrayList<>());
        for (String policy : policies)
            for (WorldKind world : options.worlds())
                report.series().add(new Series(policy, world, new ArrayList<>()));
        ParallelTasks.forEach(
                options.get(AT_ONCE), report.series(), series -> run(series, report, out));
        out.println();
        out.print(report.table());
        out.flush();
        reportOption.write(
                report.toPage(scenario(policies.getFirst()), ExperimentPage.reproduceCommand(spec)),
                out);
        return 0;
    }

    private void validate() {
        for (String policy : policies)
            if (!POLICIES.contains(policy))
                throw options.usageError(
                        "--appendfsync must be always, everysec or no, but was '" + policy + "'.");
        if (!reportOption.validationError().isEmpty())
            throw CommandFailedException.usage(reportOption.validationError());
        for (WorldKind world : options.worlds()) world.requirePrograms(false);
    }

    private Scenario scenario(String policy) {
        String text = SCENARIO_TEMPLATE.formatted(policy, options.get(RATE));
        return ScenarioFile.read(text, "lost-writes.conf", new TreeMap<>())
                .with(List.of(Invariants.ACKNOWLEDGED_WRITES.name()));
    }

    private void run(Series series, LostWritesReport report, PrintWriter out)
            throws IOException, InterruptedException {
        Scenario scenario = scenario(series.policy());
        var launch = new ScenarioLauncher(series.world(), LAUNCH_TIMEOUT_SECONDS);
        var ports = new PortRangeAllocator(FreePorts.reserveWithBuses());
        int runCount = options.get(RUNS);
        new ScenarioExperiment(run -> scenario, launch, ports, out)
                .until(RealScenarioRun.Progress::hasMasterCrashed)
                .runQuietly(
                        runCount,
                        1,
                        1,
                        (run, outcome) -> {
                            KillResult kill = KillResult.of(outcome);
                            synchronized (report) {
                                series.kills().add(kill);
                                options.writeJson(report.toJson());
                            }
                            out.println(
                                    "%s, %s, kill %s of %s: %s acknowledged, %s lost, restarted in %s"
                                            .formatted(
                                                    series.policy(),
                                                    series.world().nodeKind(),
                                                    run + 1,
                                                    runCount,
                                                    kill.acknowledged(),
                                                    kill.lost(),
                                                    Durations.formatSeconds(
                                                            kill.restartSeconds(), 2)));
                            out.flush();
                        });
    }

    private Map<String, Object> settings() {
        Map<String, Object> settings = new LinkedHashMap<>();
        settings.put("on", options.worldsAsGiven());
        settings.put("runs", options.get(RUNS));
        settings.put("writesPerSecond", options.get(RATE));
        settings.put("atOnce", options.get(AT_ONCE));
        return MasterCrashJson.addMachineInfo(settings);
    }
}
