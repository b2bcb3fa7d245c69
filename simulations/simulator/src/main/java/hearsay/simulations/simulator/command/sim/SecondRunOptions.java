package hearsay.simulations.simulator.command.sim;

import hearsay.simulations.simulator.experiment.rerun.Rerunner;
import hearsay.simulations.simulator.experiment.runner.Experiment;
import hearsay.simulations.simulator.experiment.runner.SeedResult;
import hearsay.simulations.simulator.experiment.runner.Variant;
import hearsay.simulations.simulator.experiment.runner.VariantResults;
import java.io.IOException;
import java.io.PrintWriter;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.TreeMap;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;

/// The option that sets the budget of the second runs, which get a progress bar.
final class SecondRunOptions {
    @Option(
            names = "--second-runs",
            paramLabel = "N",
            description =
                    "The most extra runs for trying remedies and assumptions; 0 makes none"
                            + " (default: up to 6 for one seed, and about 12%% of many).")
    private Optional<Integer> budget = Optional.empty();

    void check(CommandSpec spec) {
        if (budget.orElse(0) < 0)
            throw new ParameterException(
                    spec.commandLine(),
                    "--second-runs must be at least 0, but was " + budget.orElse(0) + ".");
    }

    Rerunner rerunner(
            ScenarioOptions options, String scenario, int threadCount, PrintWriter errors) {
        return new Rerunner(
                changes -> {
                    var settings = new TreeMap<>(options.settings());
                    settings.putAll(changes);
                    return options.loadScenario(scenario, settings);
                },
                budget.map(OptionalInt::of).orElse(OptionalInt.empty()),
                variants -> run(variants, threadCount, errors));
    }

    private static List<VariantResults> run(
            List<Variant> variants, int threadCount, PrintWriter errors)
            throws IOException, InterruptedException {
        int runCount = variants.stream().mapToInt(variant -> variant.seeds().count()).sum();
        try (var bar = new SeedProgressBar("second runs", runCount, errors)) {
            var progress =
                    new Experiment.Listener() {
                        @Override
                        public void onRun(SeedResult run) {
                            bar.onComplete(run);
                        }
                    };
            return new Experiment(variants)
                    .threads(threadCount)
                    .listener(progress)
                    .run()
                    .variants();
        }
    }
}
