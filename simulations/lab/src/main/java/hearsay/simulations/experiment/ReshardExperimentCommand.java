package hearsay.simulations.experiment;

import static hearsay.simulations.run.option.NumberOption.MASTERS;
import static hearsay.simulations.run.option.NumberOption.NODE_TIMEOUT;
import static hearsay.simulations.run.option.NumberOption.PORT;
import static hearsay.simulations.run.option.NumberOption.RATE;
import static hearsay.simulations.run.option.NumberOption.REPLICAS;
import static hearsay.simulations.run.option.NumberOption.TIMEOUT;

import hearsay.simulations.console.CommandFailedException;
import hearsay.simulations.experiment.load.MixedTypeDataSet;
import hearsay.simulations.fault.Topology;
import hearsay.simulations.launch.LaunchPlan;
import hearsay.simulations.realtime.PortRangeAllocator;
import hearsay.simulations.realtime.ProcessGroup;
import hearsay.simulations.realtime.WorldKind;
import hearsay.simulations.run.option.ExperimentOptions;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/// `hearsay dev reshard`: measures the effect of slot migration on clients and keys.
@Command(
        name = "reshard",
        sortOptions = false,
        mixinStandardHelpOptions = true,
        header = "Moves slots under load, with Hearsay and redis-cli, and checks all keys.",
        description = {
            "Fills a cluster with keys of all types and takes a digest of each. Moves slots to the last master with Hearsay's"
                    + " reshard, and from there to the first with redis-cli, while Hearsay's client, Jedis and Lettuce send"
                    + " requests at a fixed rate. Then compares every key on every master with its digest.",
            "",
            "With --failover, the source or the target is killed halfway through. The half-moved slots are listed and"
                    + " repaired before the keys are compared.",
            ""
        },
        exitCodeListHeading = "%nExit codes:%n",
        exitCodeList = {
            "0:no request of Hearsay's client failed and no key was lost, duplicated or changed; with --failover, the cluster was repaired",
            "1:otherwise",
            "2:invalid command line"
        },
        footer = {"", "Example:", "  ${ROOT-COMMAND-NAME} dev reshard --keys 100000"})
final class ReshardExperimentCommand implements Callable<Integer> {

    private static final List<String> TOOLS = List.of("hearsay", "redis-cli");
    private static final int LARGE_HEAP_KEY_THRESHOLD = 400_000;
    private static final long DAY_MILLIS = TimeUnit.DAYS.toMillis(1);

    @Spec private CommandSpec spec = CommandSpec.create();

    @Mixin
    private ExperimentOptions options =
            new ExperimentOptions()
                    .withWorlds("both", WorldKind.JVMS, WorldKind.REDIS_SERVER)
                    .withOption(RATE, 5000, "Operations per second, over all three clients")
                    .withOption(MASTERS, 3, "Number of masters, up to 8")
                    .withOption(REPLICAS, 1)
                    .withOption(NODE_TIMEOUT, 5000)
                    .withOption(PORT, 7300)
                    .withOption(TIMEOUT, 120)
                    .withJsonOutput();

    @Option(
            names = "--keys",
            paramLabel = "N",
            defaultValue = "1000000",
            description = "Number of keys (default: ${DEFAULT-VALUE}).")
    private int keyCount;

    @Option(
            names = "--slots",
            paramLabel = "N",
            defaultValue = "4000",
            description = "Number of slots to move (default: ${DEFAULT-VALUE}).")
    private int slotCount;

    @Option(
            names = "--by",
            paramLabel = "TOOL",
            defaultValue = "both",
            description =
                    "The tool that moves the slots: hearsay, redis-cli or both (default: ${DEFAULT-VALUE}).")
    private String toolOption = "both";

    @Option(
            names = "--failover",
            paramLabel = "source|target",
            description = "The node to kill halfway through. Implies --by hearsay.")
    private Optional<String> failoverVictim = Optional.empty();

    @Option(
            names = "--fix-by",
            paramLabel = "TOOL",
            defaultValue = "hearsay",
            description =
                    "The tool that repairs the cluster after --failover: hearsay or redis-cli (default: ${DEFAULT-VALUE}).")
    private String repairTool = "hearsay";

    @Option(
            names = "--heap",
            paramLabel = "SIZE",
            description = "Heap size of each JVM (default: 768m; 256m up to 400,000 keys).")
    private Optional<String> heapSize = Optional.empty();

    @Option(
            names = "--warm-up",
            paramLabel = "ROUNDS",
            defaultValue = "12",
            description =
                    "Maximum number of warm-up rounds, which stop once they get no faster (default: ${DEFAULT-VALUE}).")
    private int maxWarmUpRounds;

    @Option(
            names = "--times",
            paramLabel = "N",
            defaultValue = "5",
            description =
                    "Number of measured reshards with Hearsay; the median is reported (default: ${DEFAULT-VALUE}).")
    private int repetitions;

    @Override
    public Integer call() throws Exception {
        validate();
        var out = spec.commandLine().getOut();
        List<ReshardRun> runs = new ArrayList<>();
        var dataSet = new MixedTypeDataSet(keyCount, System.currentTimeMillis() + DAY_MILLIS);
        for (WorldKind world : options.worlds()) {
            try (var cluster = new ProcessGroup(out)) {
                cluster.launch(upArguments(world));
                var experiment =
                        new ReshardExperiment(
                                cluster,
                                world.nodeKind().toString(),
                                dataSet,
                                slotCount,
                                options.get(RATE),
                                repetitions,
                                failoverVictim,
                                repairTool,
                                out);
                experiment.loadDataSet();
                experiment.warmUp(maxWarmUpRounds);
                for (String tool : tools()) {
                    runs.add(experiment.run(tool));
                    options.writeJson(new ReshardReport(runs).toJson(settings()));
                }
                cluster.markSucceeded();
            }
        }
        out.println();
        out.print(new ReshardReport(runs).toText());
        out.flush();
        return runs.stream().allMatch(this::hasPassed) ? 0 : CommandFailedException.FAILED;
    }

    private boolean hasPassed(ReshardRun run) {
        if (failoverVictim.isPresent()) return run.wasRepaired();
        return run.difference().isEmpty()
                && run.clients().stream()
                        .allMatch(c -> !c.name().equals("hearsay") || c.failedCount() == 0);
    }

    private List<String> tools() {
        if (failoverVictim.isPresent()) return List.of("hearsay");
        return toolOption.equals("both") ? TOOLS : List.of(toolOption);
    }

    private void validate() {
        int masterCount = options.get(MASTERS);
        if (!TOOLS.contains(toolOption) && !toolOption.equals("both"))
            throw options.usageError(
                    "--by must be hearsay, redis-cli or both, but was '" + toolOption + "'.");
        if (!TOOLS.contains(repairTool))
            throw options.usageError(
                    "--fix-by must be hearsay or redis-cli, but was '" + repairTool + "'.");
        failoverVictim.ifPresent(victim -> {
            if (!victim.equals("source") && !victim.equals("target"))
                throw options.usageError(
                        "--failover must be source or target, but was '" + victim + "'.");
            if (options.get(REPLICAS) < 1 || masterCount < 3)
                throw new CommandFailedException(
                        "--failover needs at least one replica per master, and three masters to vote.");
        });
        for (WorldKind world : options.worlds()) world.requirePrograms(false);
        if (tools().contains("redis-cli") || repairTool.equals("redis-cli"))
            WorldKind.requireProgram("redis-cli", "redis-tools");
        checkRange("--keys", keyCount, 1, 100_000_000);
        checkRange("--rate", options.get(RATE), 3, Integer.MAX_VALUE);
        checkRange("--warm-up", maxWarmUpRounds, 0, 100);
        checkRange("--times", repetitions, 1, 100);
        checkRange("--masters", masterCount, 2, 8);
        // A master must keep one slot to stay a master.
        checkRange("--slots", slotCount, 1, 16_384 / masterCount - 1);
    }

    private void checkRange(String option, int value, int min, int max) {
        if (value < min || value > max)
            throw options.usageError(
                    "%s must be from %s to %s, but was %s.".formatted(option, min, max, value));
    }

    private LaunchPlan upArguments(WorldKind world) {
        int masterCount = options.get(MASTERS);
        int replicaCount = options.get(REPLICAS);
        int port =
                new PortRangeAllocator(options.get(PORT))
                        .allocate(masterCount * (1 + replicaCount));
        var up =
                world.plan(
                        Topology.cluster(
                                masterCount,
                                replicaCount,
                                Duration.ofMillis(options.get(NODE_TIMEOUT))),
                        port,
                        options.get(TIMEOUT));
        if (world == WorldKind.JVMS)
            up.heap(heapSize.orElse(keyCount > LARGE_HEAP_KEY_THRESHOLD ? "768m" : "256m"));
        return up.directive("enable-debug-command", "yes");
    }

    private Map<String, Object> settings() {
        Map<String, Object> settings = new LinkedHashMap<>();
        settings.put("keys", keyCount);
        settings.put("slots", slotCount);
        settings.put("rate", options.get(RATE));
        settings.put("masters", options.get(MASTERS));
        settings.put("replicas", options.get(REPLICAS));
        settings.put("failover", failoverVictim.orElse(""));
        settings.put("fixBy", repairTool);
        settings.put("nodeTimeoutMillis", options.get(NODE_TIMEOUT));
        settings.put("processors", Runtime.getRuntime().availableProcessors());
        return settings;
    }
}
