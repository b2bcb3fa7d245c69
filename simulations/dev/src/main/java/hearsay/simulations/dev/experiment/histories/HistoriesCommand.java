package hearsay.simulations.dev.experiment.histories;

import static hearsay.simulations.run.option.NumberOption.AT_ONCE;
import static hearsay.simulations.run.option.NumberOption.NODE_TIMEOUT;
import static hearsay.simulations.run.option.NumberOption.PORT;
import static hearsay.simulations.run.option.NumberOption.RUNS;
import static hearsay.simulations.run.option.NumberOption.TIMEOUT;

import hearsay.simulations.claims.plain.ServerProgram;
import hearsay.simulations.console.JsonReport;
import hearsay.simulations.dev.experiment.histories.runner.HistoryKind;
import hearsay.simulations.dev.experiment.histories.runner.HistoryRunner;
import hearsay.simulations.dev.experiment.histories.runner.Side;
import hearsay.simulations.dev.experiment.histories.runner.Step;
import hearsay.simulations.dev.experiment.histories.runner.TargetProcess;
import hearsay.simulations.dev.experiment.histories.sentinels.SentinelSide;
import hearsay.simulations.dev.experiment.histories.servers.ServerProcesses;
import hearsay.simulations.dev.experiment.histories.servers.ServerSetup;
import hearsay.simulations.dev.experiment.histories.servers.Servers;
import hearsay.simulations.dev.experiment.histories.servers.VirtualServers;
import hearsay.simulations.run.option.ExperimentOptions;
import hearsay.simulations.run.realtime.PortRangeAllocator;
import hearsay.simulations.run.realtime.WorldKind;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/// `hearsay dev histories`: differential testing of Hearsay against real servers, with random
/// histories.
@Command(
        name = "histories",
        sortOptions = false,
        mixinStandardHelpOptions = true,
        header = "Looks for differences between Redis and Hearsay, with random histories.",
        description = {
            "Applies the same random steps to a cluster of real servers and to one of Hearsay nodes that emulate their"
                    + " version: kills, pauses, manual failovers, slot moves, configuration changes and disconnected clients."
                    + " After each step, compares the nodes' views of the cluster and the replies to clients. A history that"
                    + " differs is run again on both sides, to tell a race from a difference. A difference is reduced to the"
                    + " fewest steps that show it.",
            "",
            ""
        },
        exitCodeListHeading = "%nExit codes:%n",
        exitCodeList = {"0:no difference", "1:a reproducible difference was found"},
        footer = {"", "Example:", "  ${ROOT-COMMAND-NAME} dev histories --steps 5"})
public final class HistoriesCommand implements Callable<Integer> {

    private static final int NODE_TIMEOUT_MILLIS = 1_000;

    /// Default down-after-milliseconds. Sentinels reconnect at most once per second and a failover
    /// closes their connections, so with one second a newly promoted master could be marked as
    /// down.
    private static final int DOWN_AFTER_MILLIS = 2_000;

    @Spec private CommandSpec spec = CommandSpec.create();

    @Option(
            names = "--sentinels",
            description = "Uses a master, two replicas and three Sentinels instead of a cluster.")
    private boolean useSentinels;

    @Mixin
    private ExperimentOptions options =
            new ExperimentOptions()
                    .withWorlds("jvms", WorldKind.VIRTUAL, WorldKind.JVMS)
                    .withOption(RUNS, 5, "Number of histories")
                    .withSeed()
                    .withOption(
                            AT_ONCE,
                            1,
                            "Number of concurrent histories, each with up to twelve processes")
                    .withOptional(
                            NODE_TIMEOUT,
                            "cluster-node-timeout (default: 1000), or the Sentinels' down-after-milliseconds (default: 2000).")
                    .withOption(PORT, 7000)
                    .withOption(TIMEOUT, 120);

    @Option(
            names = "--steps",
            paramLabel = "N",
            defaultValue = "5",
            description = "Number of steps per history (default: ${DEFAULT-VALUE}).")
    private int length;

    @Option(
            names = "--schedule",
            paramLabel = "STEPS",
            description =
                    "Runs these steps instead of random ones: \"kill 0, failover 4 force\"; with --sentinels"
                            + " \"kill 0, failover by sentinel 1\".")
    private Optional<String> schedule = Optional.empty();

    @Option(
            names = "--membership",
            description =
                    "Adds steps that change the membership: MEET, FORGET, RESET, REPLICATE to another shard, lost files,"
                            + " empty shards and repeated failovers.")
    private boolean changesMembership;

    @Option(
            names = "--server",
            paramLabel = "PROGRAM",
            split = ",",
            description =
                    "The redis-server or valkey-server to compare with (default: redis-server on the PATH). The nodes of"
                            + " both sides take several in turn, which gives a cluster of mixed versions.")
    private List<String> programs = new ArrayList<>();

    @Option(
            names = "--virtual-servers",
            description =
                    "Runs the real servers in virtual time too, so that each of their runs repeats (Linux).")
    private boolean hasVirtualServers;

    @Option(
            names = "--reruns",
            paramLabel = "N",
            defaultValue = "5",
            description =
                    "Maximum number of further runs on the real servers of a history that differs (default: ${DEFAULT-VALUE}).")
    private int reruns;

    @Option(names = "--no-shrink", description = "Does not reduce differences to the fewest steps.")
    private boolean skipsShrinking;

    @Option(
            names = "--keep",
            paramLabel = "DIR",
            description =
                    "Keeps the output and the log of every run in this directory. Runs of the real servers that are already"
                            + " there are not repeated.")
    private Optional<Path> directory = Optional.empty();

    @Override
    public Integer call() throws IOException, InterruptedException {
        // Usage errors have their own exit code, because 1 means that a difference was found.
        if (length < 1)
            throw options.usageError("--steps must be at least 1, but was " + length + ".");
        if (reruns < 0)
            throw options.usageError("--reruns must be at least 0, but was " + reruns + ".");
        if (programs.size() > TargetProcess.COUNT)
            throw options.usageError(
                    "--server takes at most %s programs, one per node, but got %s."
                            .formatted(TargetProcess.COUNT, programs.size()));
        List<WorldKind> worlds = options.worlds();
        if (worlds.contains(WorldKind.REDIS_SERVER))
            throw options.usageError(
                    "--on must be virtual or jvms: real servers always take part.");
        if (useSentinels
                && (changesMembership || !programs.isEmpty() || worlds.contains(WorldKind.VIRTUAL)))
            throw options.usageError(
                    "--membership, --server and --on virtual are for clusters: remove them or --sentinels.");
        if (useSentinels && hasVirtualServers)
            throw options.usageError(
                    "--virtual-servers is for clusters: remove it or --sentinels.");
        HistoryKind kind = useSentinels ? HistoryKind.SENTINELS : HistoryKind.CLUSTER;
        Optional<List<Step>> givenSteps = schedule.map(text -> parse(kind, text));
        if (programs.isEmpty()) WorldKind.REDIS_SERVER.requirePrograms(useSentinels);

        int timeoutMillis =
                options.find(NODE_TIMEOUT)
                        .orElse(useSentinels ? DOWN_AFTER_MILLIS : NODE_TIMEOUT_MILLIS);
        var timeout = Duration.ofMillis(timeoutMillis);
        // Runs with another timeout must not be reused.
        Optional<Path> runs =
                directory.map(path ->
                        path.resolve(
                                (useSentinels ? "sentinels-" : "cluster-") + timeoutMillis + "ms"));
        PrintWriter out = spec.commandLine().getOut();
        var ports = new PortRangeAllocator(options.get(PORT));
        var histories =
                new HistoryRunner(
                        useSentinels
                                ? world ->
                                        new SentinelSide(
                                                world, ports, timeout, options.get(TIMEOUT), out)
                                : clusterSides(ports, timeout, out),
                        new HistoryRunner.Settings(worlds, reruns, !skipsShrinking, runs),
                        out);
        if (givenSteps.isPresent()) histories.add("", givenSteps.get());
        else
            for (long seed = options.seed(); seed < options.seed() + options.get(RUNS); seed++)
                histories.add(
                        "seed " + seed + ": ",
                        changesMembership
                                ? RandomSteps.withMembershipChanges(seed, length)
                                : RandomSteps.of(kind, seed, length));
        int differences = histories.run(options.get(AT_ONCE));
        JsonReport.put(out, "differences", differences);
        return differences == 0 ? 0 : 1;
    }

    private Side.Factory clusterSides(
            PortRangeAllocator ports, Duration nodeTimeout, PrintWriter out) {
        List<String> names = programs.isEmpty() ? List.of("redis-server") : programs;
        var setup = new ServerSetup(names.stream().map(ServerProgram::probe).toList(), nodeTimeout);
        for (ServerProgram program : setup.programs())
            out.println(
                    "Comparing %s with Hearsay as %s."
                            .formatted(program.release(), program.emulatedVersion()));
        out.flush();
        return world -> {
            Servers servers;
            if (world == WorldKind.VIRTUAL) servers = new VirtualServers(setup);
            else if (world == WorldKind.REDIS_SERVER && hasVirtualServers)
                servers = VirtualServers.ofBinaries(setup);
            else
                servers =
                        new ServerProcesses(
                                world.nodeKind(), setup, ports.allocate(TargetProcess.COUNT), out);
            return new ClusterSide(servers, nodeTimeout, Duration.ofSeconds(options.get(TIMEOUT)));
        };
    }

    private List<Step> parse(HistoryKind kind, String text) {
        try {
            return kind.parse(text);
        } catch (IllegalArgumentException e) {
            throw options.usageError(String.valueOf(e.getMessage()));
        }
    }
}
