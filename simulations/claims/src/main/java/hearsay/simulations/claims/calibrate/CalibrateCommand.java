package hearsay.simulations.claims.calibrate;

import static hearsay.simulations.run.option.NumberOption.PORT;
import static hearsay.simulations.run.option.NumberOption.RUNS;

import com.sun.management.OperatingSystemMXBean;
import hearsay.simulations.claims.plain.ServerProgram;
import hearsay.simulations.console.CommandFailedException;
import hearsay.simulations.console.JsonObject;
import hearsay.simulations.console.JsonReport;
import hearsay.simulations.console.SizeOption;
import hearsay.simulations.console.Table;
import hearsay.simulations.faults.text.ByteSizes;
import hearsay.simulations.faults.text.Durations;
import hearsay.simulations.run.option.ExperimentOptions;
import hearsay.simulations.simulator.world.DataRates;
import java.io.IOException;
import java.io.PrintWriter;
import java.lang.management.ManagementFactory;
import java.nio.file.Files;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.function.ToDoubleFunction;
import java.util.stream.Collectors;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/// `hearsay check calibrate`: measures the [DataRates] of a real server on this machine.
@Command(
        name = "calibrate",
        sortOptions = false,
        mixinStandardHelpOptions = true,
        header = "Measures how fast a real server forks, saves, transfers and loads its data.",
        description = {
            "Syncs a replica with a master on loopback, and prints the rates for a scenario's data {} and for"
                    + " review --rates. The values are random strings. Between machines, lower transfer to the"
                    + " network's bandwidth.",
            ""
        },
        exitCodeListHeading = "%nExit codes:%n",
        exitCodeList = {
            "0:measured",
            "1:with --check, a sync or load time was mispredicted by more than a quarter"
        },
        footer = {"", "Example:", "  ${ROOT-COMMAND-NAME} check calibrate --size 200mb"})
public final class CalibrateCommand implements Callable<Integer> {

    private static final double TOLERANCE = 0.25;
    private static final long MIN_SIZE = 10L << 20;
    private static final long MAX_VALUE_SIZE = 1 << 20;

    /// A master and a replica hold the data, with room for fragmentation. The disk holds three RDB
    /// files.
    private static final int COPIES = 3;

    /// @param isJudged whether the prediction must be within the tolerance
    private record Step(String name, ToDoubleFunction<SyncTimes> seconds, boolean isJudged) {}

    private static final List<Step> STEPS =
            List.of(
                    new Step("fork", SyncTimes::fork, false),
                    new Step("snapshot", SyncTimes::snapshot, false),
                    new Step("transfer", SyncTimes::transfer, false),
                    new Step("free", SyncTimes::free, false),
                    new Step("load", SyncTimes::load, true),
                    new Step("full sync through a file", SyncTimes::diskSync, true),
                    new Step("diskless full sync", SyncTimes::disklessSync, true));

    @Spec private CommandSpec spec = CommandSpec.create();

    @Option(
            names = "--size",
            paramLabel = "SIZE",
            converter = SizeOption.WithUnit.class,
            description = "used_memory of the master (default: 200mb).")
    private long bytes = 200L << 20;

    @Option(
            names = "--value-size",
            paramLabel = "SIZE",
            converter = SizeOption.WithUnit.class,
            description = "Size of each value (default: 500b).")
    private long valueBytes = 500;

    @Option(
            names = "--check",
            paramLabel = "SIZE",
            converter = SizeOption.WithUnit.class,
            description =
                    "Then measures once at this size, such as 2gb, and compares with the predictions.")
    private Optional<Long> checkBytes = Optional.empty();

    @Option(
            names = "--server",
            paramLabel = "PROGRAM",
            description = "The server (default: redis-server).")
    private String server = "redis-server";

    @Mixin
    private ExperimentOptions options =
            new ExperimentOptions()
                    .withOption(RUNS, 5, "Number of runs, whose median counts")
                    .withOption(PORT, 7000, "The master's port");

    @Override
    public Integer call() throws IOException, InterruptedException {
        checkSize("--size", bytes);
        checkBytes.ifPresent(size -> checkSize("--check", size));
        if (valueBytes > MAX_VALUE_SIZE)
            throw CommandFailedException.usage(
                    "--value-size must be at most 1mb, but was "
                            + ByteSizes.format(valueBytes)
                            + ".");
        ServerProgram program = ServerProgram.probe(server);
        PrintWriter out = spec.commandLine().getOut();
        try (var directory = new WorkDirectory(out)) {
            long neededBytes = COPIES * Math.max(bytes, checkBytes.orElse(0L));
            if (Files.getFileStore(directory.path()).getUsableSpace() < neededBytes) {
                directory.markSucceeded();
                throw CommandFailedException.usage(
                        "The temporary directory needs %s of free space. Choose a smaller size."
                                .formatted(ByteSizes.format(neededBytes)));
            }
            var benchmark =
                    new SyncBenchmark(
                            program.program(),
                            directory.path(),
                            options.get(PORT),
                            (int) valueBytes);
            out.printf(
                    "%s, %s in values of %s, median of %s runs%n",
                    program.release(),
                    ByteSizes.format(bytes),
                    ByteSizes.format(valueBytes),
                    options.get(RUNS));
            out.flush();
            DataRates rates = benchmark.measure(bytes, options.get(RUNS)).rates();
            printRates(rates, out);
            boolean isAccurate =
                    checkBytes.isEmpty()
                            || compare(benchmark.measure(checkBytes.get(), 1), rates, out);
            directory.markSucceeded();
            return isAccurate ? 0 : 1;
        } finally {
            out.flush();
        }
    }

    private static void checkSize(String option, long bytes) {
        long max =
                ManagementFactory.getPlatformMXBean(OperatingSystemMXBean.class)
                                .getTotalMemorySize()
                        / COPIES;
        if (bytes < MIN_SIZE || bytes > max)
            throw CommandFailedException.usage(
                    "%s must be from 10mb to a third of this machine's memory (%s), but was %s."
                            .formatted(option, ByteSizes.format(max), ByteSizes.format(bytes)));
    }

    private static void printRates(DataRates rates, PrintWriter out) {
        Map<String, Long> byName = new LinkedHashMap<>();
        byName.put("fork", rates.fork());
        byName.put("snapshot", rates.snapshot());
        byName.put("transfer", rates.transfer());
        byName.put("load", rates.load());
        byName.put("free", rates.free());
        String settings =
                byName.entrySet().stream()
                        .map(rate ->
                                "%s = %smb"
                                        .formatted(
                                                rate.getKey(), Math.max(1, rate.getValue() >> 20)))
                        .collect(Collectors.joining(", "));
        out.println("Bytes of used_memory per second:");
        out.println("  in a scenario  data { " + settings + " }");
        out.println("  for review     --rates " + settings.replace(" ", ""));
        out.flush();
        var json = new JsonObject();
        byName.forEach(json::put);
        JsonReport.put(out, "rates", json);
    }

    private static boolean compare(SyncTimes real, DataRates rates, PrintWriter out) {
        SyncTimes predicted = SyncTimes.predict(real.size(), rates);
        var table = new Table("at " + ByteSizes.format(real.size()), "predicted", "real", "error");
        boolean isAccurate = true;
        for (Step step : STEPS) {
            double expected = step.seconds().applyAsDouble(predicted);
            double actual = step.seconds().applyAsDouble(real);
            double error = expected / Math.max(actual, 0.001) - 1;
            isAccurate &= !step.isJudged() || Math.abs(error) <= TOLERANCE;
            table.addRow(
                    step.name(),
                    Durations.formatMillis(1000 * expected),
                    Durations.formatMillis(1000 * actual),
                    (error < 0 ? "" : "+") + Math.round(100 * error) + " %");
            JsonReport.add(
                    out,
                    "check",
                    new JsonObject()
                            .put("step", step.name())
                            .put("predicted_ms", Math.round(1000 * expected))
                            .put("real_ms", Math.round(1000 * actual)));
        }
        out.println();
        out.print(table);
        out.println();
        out.println(
                isAccurate
                        ? "Load and sync times are within 25 % of the predictions."
                        : "A load or sync time is not within 25 % of its prediction. Large data can be slower per byte, above all in a virtual machine, so calibrate with a --size close to yours. Other work on this machine also disturbs the times.");
        return isAccurate;
    }
}
