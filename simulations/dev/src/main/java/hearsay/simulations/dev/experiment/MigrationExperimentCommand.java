package hearsay.simulations.dev.experiment;

import static hearsay.simulations.run.option.NumberOption.NODE_TIMEOUT;
import static hearsay.simulations.run.option.NumberOption.PORT;
import static hearsay.simulations.run.option.NumberOption.RATE;
import static hearsay.simulations.run.option.NumberOption.REPLICAS;
import static hearsay.simulations.run.option.NumberOption.TIMEOUT;

import hearsay.gossip.migration.MigrationMethod;
import hearsay.gossip.model.Slot;
import hearsay.node.version.ServerVersion;
import hearsay.simulations.console.CommandFailedException;
import hearsay.simulations.console.Table;
import hearsay.simulations.dev.experiment.load.MixedTypeDataSet;
import hearsay.simulations.faults.fault.Topology;
import hearsay.simulations.launcher.command.LaunchPlan;
import hearsay.simulations.launcher.process.reshard.NodeRequestException;
import hearsay.simulations.run.HelpOption;
import hearsay.simulations.run.InstalledServerVersion;
import hearsay.simulations.run.option.ExperimentOptions;
import hearsay.simulations.run.realtime.PortRangeAllocator;
import hearsay.simulations.run.realtime.ProcessGroup;
import hearsay.simulations.run.realtime.WorldKind;
import java.io.PrintWriter;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/// `hearsay dev migration`: compares atomic slot migration with moving key by key.
@Command(
        name = "migration",
        sortOptions = false,
        header = "Compares atomic slot migration with moving key by key.",
        description = {
            "Fills three masters with keys of all types, and moves slots back and forth with each method while a"
                    + " client sends requests at a fixed rate. Reports the duration, the client's latency and"
                    + " redirects, and checks every key. Then kills a master halfway through a move of each kind.",
            "",
            "--on redis-server uses the redis-server on the PATH, which must be Redis 8.4 or Valkey 9 or newer.",
            ""
        },
        exitCodeListHeading = "%nExit codes:%n",
        exitCodeList = {
            "0:without a crash, no request failed and no key was lost, duplicated or changed",
            "1:otherwise",
            "2:invalid command line"
        },
        footer = {"", "Example:", "  ${ROOT-COMMAND-NAME} dev migration --keys 100000"})
final class MigrationExperimentCommand implements Callable<Integer> {

    private static final int MASTER_COUNT = 3;
    private static final int LARGE_HEAP_KEY_THRESHOLD = 400_000;
    private static final long DAY_MILLIS = TimeUnit.DAYS.toMillis(1);

    private record Run(
            WorldKind world,
            MigrationMethod method,
            MigrationExperiment.Measurement measurement,
            Optional<MigrationExperiment.Aftermath> aftermath) {}

    /// A row of the report, and a field of its JSON form.
    private record Metric(
            String label,
            String field,
            String format,
            Function<Run, Optional<? extends Number>> value) {

        static Metric measured(
                String label,
                String field,
                String format,
                Function<MigrationExperiment.Measurement, Number> value) {
            return new Metric(
                    label, field, format, run -> Optional.of(value.apply(run.measurement())));
        }

        static Metric afterCrash(
                String label, String field, Function<MigrationExperiment.Aftermath, Number> value) {
            return new Metric(
                    "after a crash: " + label, field, "%,d", run -> run.aftermath().map(value));
        }
    }

    // spotless:off
    private static final List<Metric> METRICS =
            List.of(
                    Metric.measured(
                            "keys per move",
                            "movedKeys",
                            "%,d",
                            MigrationExperiment.Measurement::movedKeys),
                    Metric.measured(
                            "seconds, median",
                            "seconds",
                            "%.2f",
                            MigrationExperiment.Measurement::seconds),
                    Metric.measured(
                            "client latency p99, ms",
                            "p99Millis",
                            "%.1f",
                            MigrationExperiment.Measurement::p99Millis),
                    Metric.measured(
                            "client latency max, ms",
                            "maxMillis",
                            "%.0f",
                            MigrationExperiment.Measurement::maxMillis),
                    Metric.measured(
                            "MOVED per move",
                            "moved",
                            "%,d",
                            MigrationExperiment.Measurement::movedRedirects),
                    Metric.measured(
                            "ASK per move",
                            "ask",
                            "%,d",
                            MigrationExperiment.Measurement::askRedirects),
                    Metric.measured(
                            "failed requests",
                            "failedRequests",
                            "%,d",
                            MigrationExperiment.Measurement::failedRequests),
                    Metric.measured(
                            "keys lost, duplicated or changed",
                            "badKeys",
                            "%,d",
                            MigrationExperiment.Measurement::badKeys),
                    Metric.measured(
                            "increments lost or duplicated",
                            "badIncrements",
                            "%,d",
                            MigrationExperiment.Measurement::badIncrements),
                    Metric.afterCrash(
                            "slots moved",
                            "crashMovedSlots",
                            MigrationExperiment.Aftermath::movedSlots),
                    Metric.afterCrash(
                            "slots half moved",
                            "crashOpenSlots",
                            MigrationExperiment.Aftermath::openSlots),
                    Metric.afterCrash(
                            "keys lost, duplicated or changed",
                            "crashBadKeys",
                            MigrationExperiment.Aftermath::badKeys));
    // spotless:on

    @Spec private CommandSpec spec = CommandSpec.create();

    @Mixin
    private ExperimentOptions options =
            new ExperimentOptions()
                    .withWorlds("jvms", WorldKind.JVMS, WorldKind.REDIS_SERVER)
                    .withOption(RATE, 5000, "Operations per second")
                    .withOption(REPLICAS, 1)
                    .withOption(NODE_TIMEOUT, 5000)
                    .withOption(PORT, 7300)
                    .withOption(TIMEOUT, 120)
                    .withJsonOutput();

    @Option(
            names = "--version",
            paramLabel = "VERSION",
            defaultValue = "valkey-9.1",
            description =
                    "The version of Hearsay's nodes: valkey-9.0, valkey-9.1 or redis-8.4 (default: ${DEFAULT-VALUE}).")
    private String version = "valkey-9.1";

    @Option(
            names = "--method",
            paramLabel = "METHOD",
            defaultValue = "both",
            description = "atomic, key-by-key or both (default: ${DEFAULT-VALUE}).")
    private String methodName = "both";

    @Option(
            names = "--keys",
            paramLabel = "N",
            defaultValue = "1000000",
            description = "Number of keys in the cluster (default: ${DEFAULT-VALUE}).")
    private int keyCount;

    @Option(
            names = "--slots",
            paramLabel = "N",
            defaultValue = "4000",
            description = "Number of slots to move (default: ${DEFAULT-VALUE}).")
    private int slotCount;

    @Option(
            names = "--warm-up",
            paramLabel = "MOVES",
            defaultValue = "6",
            description = "Number of moves before the measured ones (default: ${DEFAULT-VALUE}).")
    private int warmUps;

    @Option(
            names = "--times",
            paramLabel = "N",
            defaultValue = "6",
            description = "Number of measured moves (default: ${DEFAULT-VALUE}).")
    private int times;

    @Option(
            names = "--crash",
            paramLabel = "source|target|none",
            defaultValue = "target",
            description = "The master to kill halfway through a move (default: ${DEFAULT-VALUE}).")
    private String victim = "target";

    @Mixin HelpOption helpOption = new HelpOption();

    @Override
    public Integer call() throws Exception {
        validate();
        var out = spec.commandLine().getOut();
        List<Run> runs = new ArrayList<>();
        var dataSet = new MixedTypeDataSet(keyCount, System.currentTimeMillis() + DAY_MILLIS);
        for (WorldKind world : options.worlds()) {
            try (var cluster = new ProcessGroup(out)) {
                cluster.launch(upArguments(world));
                var experiment =
                        new MigrationExperiment(
                                cluster, dataSet, slotCount, options.get(RATE), out);
                experiment.loadDataSet();
                runs.addAll(run(world, experiment, out));
                cluster.markSucceeded();
            } catch (NodeRequestException failure) {
                throw new CommandFailedException(failure.text());
            }
        }
        out.println();
        out.print(table(runs));
        out.flush();
        options.writeJson(
                Map.of("runs", runs.stream().map(MigrationExperimentCommand::toJson).toList()));
        boolean isClean =
                runs.stream()
                        .map(Run::measurement)
                        .allMatch(result ->
                                result.failedRequests() + result.badKeys() + result.badIncrements()
                                        == 0);
        return isClean ? 0 : CommandFailedException.FAILED;
    }

    /// The crashes come last, because a restarted JVM is slow at first.
    private List<Run> run(WorldKind world, MigrationExperiment experiment, PrintWriter out)
            throws InterruptedException, NodeRequestException {
        var measurements = new LinkedHashMap<MigrationMethod, MigrationExperiment.Measurement>();
        for (var method : methods()) {
            out.printf(
                    "%s: moving %s slots %s times, %s%n",
                    world.displayName(), slotCount, warmUps + times, method.id());
            out.flush();
            measurements.put(method, experiment.measure(method, warmUps, times));
        }
        List<Run> runs = new ArrayList<>();
        for (var entry : measurements.entrySet()) {
            Optional<MigrationExperiment.Aftermath> aftermath = Optional.empty();
            if (!victim.equals("none")) {
                out.printf(
                        "%s: killing the %s, %s%n",
                        world.displayName(), victim, entry.getKey().id());
                out.flush();
                double halfway = entry.getValue().seconds() / 2;
                aftermath =
                        Optional.of(
                                experiment.crash(entry.getKey(), victim.equals("source"), halfway));
            }
            runs.add(new Run(world, entry.getKey(), entry.getValue(), aftermath));
        }
        return runs;
    }

    private List<MigrationMethod> methods() {
        return switch (methodName) {
            case "both" -> List.of(MigrationMethod.ATOMIC, MigrationMethod.KEY_BY_KEY);
            case "atomic", "key-by-key" -> List.of(MigrationMethod.parse(methodName));
            default ->
                    throw options.usageError(
                            "--method must be atomic, key-by-key or both, but was '"
                                    + methodName
                                    + "'.");
        };
    }

    private void validate() {
        boolean needsAtomic = methods().contains(MigrationMethod.ATOMIC);
        if (!ServerVersion.fromId(version)
                .map(known -> !needsAtomic || known.hasAtomicSlotMigration())
                .orElse(false))
            throw options.usageError(
                    "--version must be valkey-9.0, valkey-9.1 or redis-8.4, but was '"
                            + version
                            + "'.");
        if (!List.of("source", "target", "none").contains(victim))
            throw options.usageError(
                    "--crash must be source, target or none, but was '" + victim + "'.");
        if (!victim.equals("none") && options.get(REPLICAS) < 1)
            throw options.usageError(
                    "--crash needs at least one replica per master; add --crash none.");
        checkRange("--keys", keyCount, 1, 100_000_000);
        checkRange("--warm-up", warmUps, 0, 100);
        checkRange("--times", times, 1, 1000);
        // A master must keep one slot to stay a master.
        checkRange("--slots", slotCount, 1, Slot.COUNT / MASTER_COUNT - 1);
        for (WorldKind world : options.worlds()) {
            world.requirePrograms(false);
            if (!needsAtomic || !world.usesRedisServer()) continue;
            var installed = InstalledServerVersion.find();
            if (installed.isPresent() && !installed.get().nearest().hasAtomicSlotMigration())
                throw new CommandFailedException(
                        "The redis-server on the PATH is %s, which has no atomic slot migration. Put Redis 8.4 or Valkey 9 first on the PATH."
                                .formatted(installed.get().server()));
        }
    }

    private void checkRange(String option, int value, int min, int max) {
        if (value < min || value > max)
            throw options.usageError(
                    "%s must be from %s to %s, but was %s.".formatted(option, min, max, value));
    }

    private LaunchPlan upArguments(WorldKind world) {
        int replicas = options.get(REPLICAS);
        int port =
                new PortRangeAllocator(options.get(PORT)).allocate(MASTER_COUNT * (1 + replicas));
        var up =
                world.plan(
                        Topology.cluster(
                                MASTER_COUNT,
                                replicas,
                                Duration.ofMillis(options.get(NODE_TIMEOUT))),
                        port,
                        options.get(TIMEOUT));
        if (world == WorldKind.JVMS) {
            up.directive("hearsay-version", version);
            up.heap(
                    keyCount > LARGE_HEAP_KEY_THRESHOLD
                            ? Math.max(768, keyCount / 2_000) + "m"
                            : "256m");
        }
        return up.directive("enable-debug-command", "yes");
    }

    private static Table table(List<Run> runs) {
        List<String> headings = new ArrayList<>(List.of("nodes / method"));
        for (Run run : runs) headings.add(run.world().nodeKind() + " / " + run.method().id());
        var table = new Table(headings.toArray(String[]::new));
        for (Metric metric : METRICS) {
            List<String> cells = new ArrayList<>(List.of(metric.label()));
            for (Run run : runs)
                metric.value()
                        .apply(run)
                        .ifPresent(value ->
                                cells.add(String.format(Locale.ROOT, metric.format(), value)));
            if (cells.size() > 1) table.addRow(cells.toArray(String[]::new));
        }
        return table;
    }

    private static Map<String, Object> toJson(Run run) {
        Map<String, Object> fields = new LinkedHashMap<>();
        fields.put("world", run.world().toString());
        fields.put("method", run.method().id());
        for (Metric metric : METRICS)
            metric.value().apply(run).ifPresent(value -> fields.put(metric.field(), value));
        return fields;
    }
}
