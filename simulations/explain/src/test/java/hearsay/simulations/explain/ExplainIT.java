package hearsay.simulations.explain;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.simulations.explain.cause.Example;
import hearsay.simulations.helpers.Browser;
import hearsay.simulations.simulator.experiment.runner.SeedRuns;
import hearsay.simulations.simulator.judge.metric.MetricId;
import hearsay.simulations.simulator.run.syntax.ScenarioCatalogue;
import hearsay.simulations.simulator.world.binary.ServerProgram;
import hearsay.simulations.simulator.world.preload.PreloadedProgram;
import hearsay.tiers.ComputeOnly;
import hearsay.tiers.ExternalTools;
import hearsay.tiers.Soak;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;

/// Explains the logs of incidents on real servers in virtual time, whose cause is known.
@ComputeOnly
class ExplainIT {

    @Test
    void finds_each_cause() {
        Scorecard score = score(0, IncidentRecipe.BY_CAUSE.size() - 1);

        assertThat(score.causes.percent()).as("%s", score.mistakes).isEqualTo(100);
        assertThat(score.certainCauses.percent()).as("%s", score.mistakes).isEqualTo(100);
        assertThat(score.timesAfterExit.percent()).as("%s", score.mistakes).isEqualTo(100);
    }

    @Test
    void examples_have_their_stated_topology_and_outcome() {
        for (Example example : Example.ALL) {
            var scenario = ScenarioCatalogue.scenario(example.scenario());
            var metrics = SeedRuns.of(scenario, scenario.seed().orElse(1)).metrics();
            assertThat(example)
                    .isEqualTo(
                            new Example(
                                    example.cause(),
                                    scenario.name(),
                                    scenario.world().topology().kind(),
                                    MetricId.FAILOVERS.find(metrics).orElse(0) > 0,
                                    MetricId.LOST_WRITES.find(metrics).orElse(0) > 0));
        }
    }

    @Test
    void page_shows_the_answer_and_the_lines_as_text(@TempDir Path directory) throws IOException {
        Path log =
                Files.writeString(
                        directory.resolve("<b>db.log"),
                        "7:M 20 Nov 2026 12:00:00.123 # Guru Meditation: </script><img src=x>\n");
        Path page = directory.resolve("incident.html");
        var command =
                new CommandLine(new ExplainCommand()).setOut(new PrintWriter(new StringWriter()));

        assertThat(command.execute(log.toString(), "--report", page.toString())).isZero();

        try (Browser browser = Browser.start()) {
            browser.open(page.toUri());
            browser.awaitText("#answer .sentences", "<b>db crashed at 12:00:00.123");
            browser.awaitText("#events .line time", "12:00:00.123");
            browser.awaitText("#events .line span", "</script><img src=x>");
            assertThat(browser.text("#notice")).isEmpty();
        }
    }

    /// The rules were written against the seeds below 1000. A consequence that a recipe does not
    /// list counts as a wrong cause, although it may have happened.
    @Test
    @Soak
    void is_right_about_500_incidents() {
        Scorecard score = score(1000, 1519);
        System.out.println(String.join("\n", score.mistakes) + "\n" + score);

        assertThat(score.causes.percent()).isGreaterThanOrEqualTo(90);
        assertThat(score.timesAfterExit.percent()).isGreaterThanOrEqualTo(90);
        assertThat(score.ranges.percent()).isGreaterThanOrEqualTo(90);
        assertThat(score.noLossClaims.percent()).isEqualTo(100);
        assertThat(score.certainCausesIfDamaged.percent()).isGreaterThanOrEqualTo(99);
    }

    private static Scorecard score(int firstSeed, int lastSeed) {
        var _ = ExternalTools.require("cc");
        List<ServerProgram> programs =
                Stream.of("redis-7.2", "redis-8.8", "valkey-9.1")
                        .map(version ->
                                PreloadedProgram.find(
                                        ExternalTools.requireServer(version).toString()))
                        .toList();
        var score = new Scorecard();
        IntStream.rangeClosed(firstSeed, lastSeed)
                .mapToObj(seed ->
                        SimulatedIncident.run(
                                seed,
                                programs.get(new SplittableRandom(-seed).nextInt(programs.size()))))
                .forEach(score::add);
        return score;
    }
}
