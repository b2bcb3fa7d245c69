package hearsay.simulations.virtual;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.simulations.simulator.command.sim.SimCommand;
import hearsay.tiers.ComputeOnly;
import hearsay.tiers.Randomized;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.LongStream;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/// Checks on drawn scenarios that the way to a result does not change it.
@ComputeOnly
@Randomized
class ExperimentPropertiesIT {

    @TempDir Path directory;

    static LongStream seeds() {
        return LongStream.rangeClosed(
                1,
                2L
                        * Integer.getInteger("hearsay.draw.scale", 1)
                        * Integer.getInteger("hearsay.seeds", 1));
    }

    private static String pick(SplittableRandom random, String... choices) {
        return choices[random.nextInt(choices.length)];
    }

    private Path draw(SplittableRandom random) throws IOException {
        String text =
                """
                about = drawn, lasts = 9s, parameters.timeout = 1s
                world { %s, replicas = %s, redis-conf.repl-diskless-sync-delay = 0 }
                workloads = [{ kind = %s, rate = %s, clients = 2 }]
                faults = [{ between = [1s, 2s], %s = %s, for = %sms }]
                """
                        .formatted(
                                pick(
                                        random,
                                        "node-timeout = ${timeout}",
                                        "masters = 4, node-timeout = ${timeout}",
                                        "masters = 1, sentinels { count = 3, down-after = ${timeout} }"),
                                random.nextInt(1, 3),
                                pick(random, "counters", "registers"),
                                random.nextInt(10, 60),
                                pick(random, "crash", "pause", "isolate"),
                                pick(random, "any master", "any node"),
                                random.nextInt(200, 6000));
        return Files.writeString(directory.resolve("drawn.conf"), text);
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void limit_and_its_negation_are_never_both_met(long seed) throws IOException {
        var random = new SplittableRandom(seed);
        List<Object> arguments = new ArrayList<>(List.of(draw(random), "--seeds=6"));
        if (seed % 2 == 0) arguments.add("--confidence=80%");
        for (String statistic : List.of("", "worst", "min", "mean", "sum", "p20", "p80"))
            for (String metric :
                    List.of("outage", "failover", "failovers", "availability", "lost writes")) {
                String bound = pick(random, "0", "1", "90", "100", "2000");
                for (String comparison : List.of("<", ">=", ">", "<="))
                    arguments.add(
                            "--limit=" + String.join(" ", statistic, metric, comparison, bound));
            }

        List<String> outcomes =
                CommandOutput.of(new SimCommand(), arguments.toArray())
                        .json()
                        .get("limits")
                        .findValuesAsText("outcome");

        assertThat(outcomes).hasSize(140).contains("passed", "violated");
        for (int i = 0; i < outcomes.size(); i += 2)
            assertThat(outcomes.subList(i, i + 2)).isNotEqualTo(List.of("passed", "passed"));
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void point_of_a_sweep_equals_the_campaign_with_its_setting(long seed) throws IOException {
        var random = new SplittableRandom(-seed);
        Path file = draw(random);
        String value = random.nextInt(600, 2500) + "ms";
        Path swept = directory.resolve("swept");
        Path set = directory.resolve("set");

        // A sweep tries the libraries only at the settings that pass.
        var sweep =
                CommandOutput.of(
                        new SimCommand(),
                        file,
                        "--seeds=3",
                        "--limit=mean outage < 2s",
                        "--second-runs=0",
                        "--sweep=timeout=500ms," + value,
                        "--out",
                        swept);
        var campaign =
                CommandOutput.of(
                        new SimCommand(),
                        file,
                        "--seeds=3",
                        "--limit=mean outage < 2s",
                        "--second-runs=0",
                        "--set=timeout=" + value,
                        "--out",
                        set);

        assertThat(sweep.json().at("/points/1/result")).isEqualTo(campaign.json().get("result"));
        assertThat(Files.readAllLines(swept.resolve("sweep.journal")))
                .containsAll(Files.readAllLines(set.resolve("sweep.journal")));
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void page_files_cores_and_interruption_change_no_result(long seed) throws IOException {
        var random = new SplittableRandom(seed << 32);
        Path file = draw(random);
        Path out = directory.resolve("out");
        String limit = "--limit=worst outage < 2s";

        var plain = CommandOutput.of(new SimCommand(), file, "--seeds=4", limit, "--parallel=1");
        var saved =
                CommandOutput.of(
                        new SimCommand(),
                        file,
                        "--seeds=4",
                        limit,
                        "--parallel=3",
                        "--out",
                        out,
                        "--report",
                        directory.resolve("page.html"));
        byte[] journal = Files.readAllBytes(out.resolve("sweep.journal"));
        Files.write(
                out.resolve("sweep.journal"),
                Arrays.copyOf(journal, random.nextInt(journal.length / 2, journal.length)));
        var resumed = CommandOutput.of(new SimCommand(), file, "--seeds=4", limit, "--out", out);

        assertThat(plain.json().get("seeds")).hasSize(4);
        assertThat(List.of(saved.json(), resumed.json(), CommandOutput.readFigures(out)))
                .containsOnly(plain.json());
        assertThat(resumed.text())
                .contains("Reusing", plain.text().substring(0, plain.text().indexOf(" runs in ")));
    }
}
