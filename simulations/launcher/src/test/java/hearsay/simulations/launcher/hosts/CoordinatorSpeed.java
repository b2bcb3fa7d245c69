package hearsay.simulations.launcher.hosts;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.typesafe.config.ConfigFactory;
import hearsay.simulations.launcher.workers.CampaignSpec;
import hearsay.simulations.launcher.workers.InProcessSimulator;
import hearsay.simulations.launcher.workers.Simulator;
import hearsay.simulations.simulator.command.sim.SeedProgressBar;
import hearsay.simulations.simulator.experiment.runner.SeedRange;
import hearsay.simulations.simulator.experiment.runner.SeedResult;
import hearsay.simulations.simulator.run.syntax.ScenarioCatalogue;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Measures how many results per second a campaign can collect when the seeds cost nothing. Three
/// agents in this JVM answer each seed with a copy of one real result. Everything else is real:
/// TLS, serialization, reliable delivery and the journal.
///
/// `mvn test -pl simulations/launcher -am -Dtest=CoordinatorSpeed
/// -Dsurefire.failIfNoSpecifiedTests=false`
public final class CoordinatorSpeed {

    @Test
    void print_results_per_second(@TempDir Path directory) throws Exception {
        main(new String[] {directory.toString(), "100000"});
    }

    /// @param args an empty directory, and the number of seeds
    public static void main(String[] args) throws Exception {
        var seeds = new SeedRange(1, Long.parseLong(args[1]));
        SeedResult sample;
        try (var simulator =
                new InProcessSimulator(
                        CampaignSpec.of(ScenarioCatalogue.scenario("kill-master"), 1))) {
            sample = simulator.run(List.of(1L), null).toCompletableFuture().join().getFirst();
        }
        try (var group =
                new TestGroup(
                        Path.of(args[0]), ConfigFactory.empty(), _ -> new EmptySimulator(sample))) {
            group.found();
            group.add();
            group.add();
            var bar =
                    new SeedProgressBar(
                            "", seeds.count(), new PrintWriter(System.err, true, UTF_8));
            long startNanos = System.nanoTime();
            group.machines().createRunner(TestGroup.SCENARIO, 1, false, bar).run(seeds, _ -> {});
            double seconds = (System.nanoTime() - startNanos) / 1e9;
            System.out.printf(
                    Locale.ROOT,
                    "%s results in %.1f s, including startup: %.0f per second%n",
                    seeds.count(),
                    seconds,
                    seeds.count() / seconds);
        }
    }

    private record EmptySimulator(SeedResult sample) implements Simulator {

        @Override
        public CompletionStage<Integer> threads() {
            return CompletableFuture.completedStage(4);
        }

        @Override
        public CompletionStage<List<SeedResult>> run(List<Long> seeds, String probeText) {
            return CompletableFuture.completedStage(seeds.stream().map(this::copy).toList());
        }

        private SeedResult copy(long seed) {
            return new SeedResult(
                    seed,
                    sample.failedVerdicts(),
                    sample.metrics(),
                    sample.hash(),
                    sample.durationNanos(),
                    sample.runSummary());
        }

        @Override
        public void close() {}
    }
}
