package hearsay.simulations.dev.benchmark;

import hearsay.simulations.console.Table;
import hearsay.simulations.console.statistics.Sample;
import hearsay.simulations.simulator.experiment.runner.SeedRuns;
import hearsay.simulations.simulator.run.scenario.Scenario;
import hearsay.simulations.simulator.run.syntax.RealServers;
import hearsay.simulations.simulator.run.syntax.ScenarioCatalogue;
import hearsay.simulations.simulator.world.World;
import hearsay.simulations.simulator.world.binary.ServerProgram;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.ToDoubleFunction;

/// Compares the speed of virtual time on a real server and on the model. Only one process of a
/// world runs at a time, so elapsed time is the time of one core.
final class RealServerBenchmark {

    static final String TITLE =
            "virtual seconds per second of one world; medians of 5 alternating runs, after 2 to warm up";

    private static final int WARM_UP_RUNS = 2;
    private static final int RUNS = 5;
    private static final Duration FIRST_SYNC = Duration.ofSeconds(20);
    private static final Duration IDLE_TIME = Duration.ofSeconds(200);

    private final ServerProgram program;
    private final Consumer<String> progress;
    private final Table table = new Table("", "real server", "model", "ratio");

    RealServerBenchmark(ServerProgram program, Consumer<String> progress) {
        this.program = program;
        this.progress = progress;
    }

    Table measure() {
        compare(
                "six idle nodes, T = 15 s",
                ScenarioCatalogue.scenario("kill-master", new TreeMap<>(Map.of("timeout", "15s"))),
                RealServerBenchmark::idleSpeed);
        compare(
                "kill-master",
                ScenarioCatalogue.scenario("kill-master"),
                RealServerBenchmark::scenarioSpeed);
        return table;
    }

    private void compare(String row, Scenario onModel, ToDoubleFunction<Scenario> speed) {
        progress.accept(row);
        Scenario onServer = RealServers.apply(onModel, List.of(Optional.of(program)));
        var real = new double[RUNS];
        var model = new double[RUNS];
        for (int run = -WARM_UP_RUNS; run < RUNS; run++) {
            real[Math.max(run, 0)] = speed.applyAsDouble(onServer);
            model[Math.max(run, 0)] = speed.applyAsDouble(onModel);
        }
        double realSpeed = Sample.of(real).median();
        double modelSpeed = Sample.of(model).median();
        table.addRow(
                row,
                Long.toString(Math.round(realSpeed)),
                Long.toString(Math.round(modelSpeed)),
                String.format(Locale.ROOT, "%.2f", realSpeed / modelSpeed));
    }

    private static double idleSpeed(Scenario scenario) {
        try (var world = new World(scenario.world(), 1)) {
            world.runFor(FIRST_SYNC.toNanos());
            long startNanos = System.nanoTime();
            world.runFor(IDLE_TIME.toNanos());
            return (double) IDLE_TIME.toNanos() / (System.nanoTime() - startNanos);
        }
    }

    private static double scenarioSpeed(Scenario scenario) {
        long startNanos = System.nanoTime();
        return (double) SeedRuns.of(scenario, 1).nanos() / (System.nanoTime() - startNanos);
    }
}
