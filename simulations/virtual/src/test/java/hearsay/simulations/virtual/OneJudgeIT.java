package hearsay.simulations.virtual;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import hearsay.simulations.claims.claim.ClaimsCommand;
import hearsay.simulations.claims.claim.metric.MetricResolver;
import hearsay.simulations.claims.claim.metric.RunMetrics;
import hearsay.simulations.junit.Experiment;
import hearsay.simulations.junit.Metric;
import hearsay.simulations.junit.Results;
import hearsay.simulations.simulator.command.sim.ReplayCommand;
import hearsay.simulations.simulator.command.sim.SimCommand;
import hearsay.simulations.simulator.experiment.runner.SeedResult;
import hearsay.simulations.simulator.experiment.runner.SeedRuns;
import hearsay.simulations.simulator.judge.invariant.StandardMetrics;
import hearsay.simulations.simulator.judge.limit.Bound;
import hearsay.simulations.simulator.judge.limit.Judgement;
import hearsay.simulations.simulator.judge.limit.Readings;
import hearsay.simulations.simulator.judge.metric.MetricId;
import hearsay.simulations.simulator.judge.metric.Reading;
import hearsay.simulations.simulator.run.syntax.ScenarioFile;
import hearsay.tiers.ComputeOnly;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/// Asks the same question through every caller that compares a metric with a bound.
@ComputeOnly
class OneJudgeIT {

    private static final String COMMON =
            """
            about = test, lasts = 8s, settles = 8s
            world { node-timeout = 1s, redis-conf.repl-diskless-sync-delay = 0 }
            """;

    private static final String CLIENTS = "workloads = [{ kind = sets, rate = 20, clients = 1 }], ";
    private static final String FAILOVER = CLIENTS + "faults = [{ at = 1s, crash = 7000 }]";
    private static final String ENDLESS_OUTAGE =
            CLIENTS + "faults = [{ at = 1s, crash = \"7000, 7003\" }]";
    private static final String BLOCKED_DRAIN =
            "world { memory = 1gb, data = 20mb, kubernetes.budget.max-unavailable = 0 }, faults = [{ at = 1s, drain = 7000 }]";
    private static final String CAPACITY =
            "world { masters = 1, capacity = 100 }, workloads = [{ kind = counters, rate = 10, retry.attempts = 2 }]";
    private static final String UNSEEN_FAULT =
            "workloads = [{ kind = sets, rate = 20, until = 3s }], faults = [{ at = 1s, crash = 7004 }, { at = 4s, crash = 7000 }]";

    private static final Map<Judgement, String> OUTCOMES =
            Map.of(
                    Judgement.HOLDS,
                    "passed",
                    Judgement.UNDECIDED,
                    "undecided",
                    Judgement.FAILS,
                    "violated");

    @TempDir Path directory;

    private Path write(String text) throws IOException {
        return Files.writeString(directory.resolve("R99.conf"), COMMON + text);
    }

    @ParameterizedTest
    @ValueSource(strings = {FAILOVER, ENDLESS_OUTAGE, BLOCKED_DRAIN, CAPACITY, UNSEEN_FAULT})
    void limit_claim_java_json_and_csv_agree_on_every_metric(String text) throws IOException {
        Path file = write(text);
        Path out = directory.resolve("out");
        Results java = Experiment.of(file).seeds(1).out(out).run();
        JsonNode json = CommandOutput.readFigures(out).at("/seeds/0");
        Map<String, String> csv = readRow(out.resolve("runs.csv"));
        var run = SeedRuns.of(ScenarioFile.read(COMMON + text, "R99.conf", new TreeMap<>()), 1);
        Readings readings = SeedResult.of(run).readings();
        Map<String, Judgement> expected = new LinkedHashMap<>();

        for (MetricId id : StandardMetrics.all()) {
            Reading reading = readings.of(id);
            assertJavaAgrees(java, id, reading);
            if (readings.has(id) && reading.hasValue()) assertFilesAgree(json, csv, id, reading);
            expected.putAll(boundsAround(id, reading));
        }

        // A second run would measure the availability again, with other arrivals.
        List<Object> arguments = new ArrayList<>(List.of(file, "--seed=1", "--second-runs=0"));
        expected.keySet().forEach(bound -> arguments.add("--limit=" + bound));
        var limits =
                CommandOutput.of(new SimCommand(), arguments.toArray())
                        .json()
                        .get("limits")
                        .elements();
        var runs = List.of(RunMetrics.of(run, readings, List.of()));
        var claims = new MetricResolver(List.of(), runs);
        expected.forEach((words, judgement) -> {
            assertThat(limits.next().get("outcome").asText())
                    .as("limit " + words)
                    .isEqualTo(OUTCOMES.get(judgement));
            Bound bound = Bound.parse(words);
            assertThat(claims.resolve(bound.metric()).orElseThrow().judge(bound, runs))
                    .as("claim " + words)
                    .isEqualTo(judgement);
        });
    }

    /// Returns bounds on the bad side of a metric, with the judgement that each must get.
    private static Map<String, Judgement> boundsAround(MetricId id, Reading reading) {
        Map<String, Judgement> bounds = new LinkedHashMap<>();
        long near = Double.isFinite(reading.value()) ? (long) reading.value() : 0;
        for (long limit : new long[] {near / 2, near + 1, 10 * near + 100_000}) {
            boolean holds = id.isLowWorse() ? reading.low() > limit : reading.high() < limit;
            boolean fails = id.isLowWorse() ? reading.high() <= limit : reading.low() >= limit;
            Judgement judgement = Judgement.UNDECIDED;
            if (reading.isMeasured() && holds) judgement = Judgement.HOLDS;
            if (reading.isMeasured() && fails) judgement = Judgement.FAILS;
            String words =
                    id.isLowWorse() ? "least " + id.name() + " > " : "most " + id.name() + " < ";
            bounds.put(words + limit + id.unit().symbol(), judgement);
        }
        return bounds;
    }

    private static void assertJavaAgrees(Results java, MetricId id, Reading reading) {
        var metric = Metric.named(id.name());
        if (id.isNarrow(reading))
            assertThat(java.metric(metric).worst()).as(id.name()).isEqualTo(reading.value());
        else
            assertThatThrownBy(() -> java.metric(metric), id.name())
                    .isInstanceOf(IllegalStateException.class);
    }

    private static void assertFilesAgree(
            JsonNode json, Map<String, String> csv, MetricId id, Reading reading) {
        String key = (id.name() + " " + id.unit().symbol()).strip();
        JsonNode range = json.get("ranges").path(key);
        String cell = csv.getOrDefault(id.name(), "missing");
        assertThat(range.has("never")).as(key).isEqualTo(reading.isNever());
        assertThat(cell.equals("inf")).as(key).isEqualTo(reading.isNever());
        if (reading.isNever()) return;
        assertThat(json.get("figures").get(key).asDouble()).as(key).isEqualTo(reading.value());
        if (reading.isExact() || !cell.isEmpty())
            assertThat(Double.parseDouble(cell)).as(key).isEqualTo(reading.value());
        assertThat(range.isMissingNode()).as(key).isEqualTo(reading.isExact());
        assertThat(("|" + csv.get("ranges")).contains("|" + id.name() + "="))
                .as(key)
                .isNotEqualTo(reading.isExact());
        if (reading.isExact()) return;
        assertThat(range.get("low").asDouble()).as(key).isEqualTo(reading.low());
        assertThat(range.get("high").asDouble(Double.POSITIVE_INFINITY))
                .as(key)
                .isEqualTo(reading.high());
    }

    private static Map<String, String> readRow(Path csv) throws IOException {
        String unquotedComma = ",(?=(?:[^\"]*\"[^\"]*\")*[^\"]*$)";
        List<String> lines = Files.readAllLines(csv);
        String[] names = lines.getFirst().split(unquotedComma, -1);
        String[] cells = lines.getLast().split(unquotedComma, -1);
        Map<String, String> row = new TreeMap<>();
        for (int i = 0; i < names.length; i++)
            row.put(names[i].replace("\"", ""), cells[i].replace("\"", ""));
        return row;
    }

    @ParameterizedTest
    @CsvSource({"most outage < 20000, never", "least availability > 0.99, > 99 %"})
    void claim_does_not_hold_for_an_outage_that_never_ends(String bound, String words)
            throws IOException {
        String claim =
                "\nclaim { statement = Short, verdict = holds, seeds = 1, decides = \"%s\", answer = Yes }"
                        .formatted(bound);

        var output = CommandOutput.of(new ClaimsCommand(), write(ENDLESS_OUTAGE + claim));

        assertThat(output.exitCode()).isEqualTo(1);
        assertThat(output.text()).contains("Unexpected verdict", words);
    }

    @ParameterizedTest
    @CsvSource({"1, 4, needs at least 2 seeds", "2, 0, All limits are met"})
    void capacity_needs_the_seeds_of_its_confidence(int seeds, int exitCode, String words)
            throws IOException {
        var output =
                CommandOutput.of(
                        new SimCommand(), write(CAPACITY), "--seeds", seeds, "--confidence=60%");

        assertThat(output.exitCode()).isEqualTo(exitCode);
        assertThat(output.text()).contains(words);
    }

    @ParameterizedTest
    @ValueSource(strings = {"worst latency longest < 1s", "worst refused operations = 0"})
    void fault_that_no_client_saw_leaves_their_metrics_undecided(String limit) throws IOException {
        var output =
                CommandOutput.of(
                        new SimCommand(), write(UNSEEN_FAULT), "--seed=1", "--limit", limit);

        assertThat(output.exitCode()).isEqualTo(4);
        assertThat(output.text()).contains("the clients had stopped before a fault");
    }

    @Test
    void sweep_does_not_pass_if_it_approves_no_setting() throws IOException {
        var output =
                CommandOutput.of(
                        new SimCommand(),
                        write(BLOCKED_DRAIN),
                        "--sweep=world.memory=1gb,2gb",
                        "--seeds=1");

        assertThat(output.json().at("/decision/approved")).isEmpty();
        assertThat(output.exitCode()).isEqualTo(4);
    }

    @Test
    void chosen_setting_must_pass_at_each_of_its_points() throws IOException {
        Results results =
                Experiment.of(write(FAILOVER + ", limits = [\"worst failover < 3s\"]"))
                        .sweep("node-timeout", "500ms", "3s")
                        .sweep("maxclients", "500", "600")
                        .seeds(1)
                        .run();

        results.at("node-timeout", "500ms").assertPassed();
        assertThatThrownBy(results.at("maxclients", "500")::assertPassed)
                .isInstanceOf(AssertionError.class);
    }

    @Test
    void java_does_not_return_a_value_that_leaves_its_limit_undecided() throws IOException {
        Path file =
                write(
                        "world { masters = 1, data = 100mb }, limits = [\"worst peak memory < 108mb\"]");
        Results results = Experiment.of(file).seeds(1).run();

        assertThatThrownBy(() -> results.metric(Metric.named("peak memory")))
                .hasMessageContaining("too close to tell");
    }

    @Test
    void replay_leaves_a_percentile_out_of_every_output() throws IOException {
        Path page = directory.resolve("page.html");
        Path file = write(CAPACITY + ", confidence = 95%, limits = [\"p90 outage < 9s\"]");

        var output = CommandOutput.of(new ReplayCommand(), 1, file, "--report", page);

        assertThat(output.exitCode()).isZero();
        assertThat(output.text()).contains("Limit not judged: p90");
        assertThat(output.json().get("limits").findValuesAsText("outcome"))
                .containsExactly("passed");
        assertThat(CommandOutput.readPage(page).at("/result/outcome").asText()).isEqualTo("passed");
    }
}
