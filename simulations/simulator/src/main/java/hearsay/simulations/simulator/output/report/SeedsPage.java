package hearsay.simulations.simulator.output.report;

import hearsay.simulations.console.statistics.Distribution;
import hearsay.simulations.simulator.answer.ReferenceValue;
import hearsay.simulations.simulator.experiment.runner.SeedResult;
import hearsay.simulations.simulator.experiment.runner.VariantResults;
import hearsay.simulations.simulator.judge.metric.MetricId;
import hearsay.simulations.simulator.output.page.ManyRunsData;
import hearsay.simulations.simulator.output.page.ManyRunsData.Run;
import hearsay.simulations.simulator.output.page.ManyRunsData.World;
import hearsay.simulations.simulator.output.page.Question;
import hearsay.simulations.simulator.output.page.RunData;
import hearsay.simulations.simulator.run.scenario.Scenario;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/// The report page for many seeds. It has the metrics of all seeds and a few complete runs: the
/// first that violated an invariant, and the worst and median runs for each key metric.
public final class SeedsPage {

    /// ID under which the report page groups the runs that were simulated in virtual time. The
    /// page's JavaScript checks for this value.
    private static final String VIRTUAL_WORLD_ID = "virtual";

    /// Size budget for embedded runs, in characters. A file of a few megabytes still works as an
    /// email attachment.
    static final int SIZE_BUDGET = 3_500_000;

    private static final int MAX_RUNS = 16;
    private static final int WORST_RUNS_PER_METRIC = 3;

    /// The key metrics, whose worst and median runs are embedded.
    private static final List<MetricId> KEY_METRICS =
            List.of(
                    MetricId.RECOVERY_TIME,
                    MetricId.OUTAGE,
                    MetricId.FAILOVER,
                    MetricId.TIME_TO_FIRST_WRITE,
                    MetricId.LOST_WRITES);

    private final VariantResults results;
    private final Scenario scenario;
    private final List<SeedResult> summaries;
    private final CommandLineBuilder command;

    public SeedsPage(VariantResults results, CommandLineBuilder command) {
        this.results = results;
        this.command = command;
        scenario = results.scenario();
        summaries = results.runs();
    }

    /// Returns a page with only this campaign.
    public ManyRunsData toPage() {
        var page =
                new ManyRunsData(
                        scenario.name(),
                        scenario.description(),
                        command.seeds(results.variant().seeds().toString()),
                        ReferenceValue.of(scenario));
        addTo(page);
        page.setQuestion(new Question(scenario));
        page.setAnswer(results.answer());
        page.setResult(results.verdict());
        return page;
    }

    /// Adds the metrics of all seeds to a page.
    public void addTo(ManyRunsData page) {
        List<Run> runs =
                summaries.stream()
                        .map(summary -> new Run(summary.seed(), summary.metrics()))
                        .toList();
        page.add(
                new World(
                        VIRTUAL_WORLD_ID,
                        "virtual time",
                        "",
                        "seed",
                        command.watchCommandPrefix(),
                        results.answer().sentences(),
                        runs));
    }

    /// Embeds the most interesting runs, as many as fit the size budget.
    public void embedWorstRuns(ManyRunsData page) {
        int budget = SIZE_BUDGET;
        for (long seed : notableSeeds()) {
            String run = RunData.ofOne(results, seed, command.simCommand(seed)).json();
            budget -= run.length();
            if (budget < 0) return;
            page.addFullRun(VIRTUAL_WORLD_ID, seed, run);
        }
    }

    private Set<Long> notableSeeds() {
        Set<Long> seeds = new LinkedHashSet<>();
        summaries.stream()
                .filter(summary -> !summary.failedVerdicts().isEmpty() && summary.hash() != 0)
                .limit(WORST_RUNS_PER_METRIC)
                .forEach(summary -> seeds.add(summary.seed()));
        summaries.stream()
                .filter(summary -> summary.toRow().staysDown())
                .findFirst()
                .ifPresent(summary -> seeds.add(summary.seed()));
        Map<MetricId, Distribution> keyMetrics = new MetricTable(summaries).varyingMetrics();
        keyMetrics.keySet().retainAll(KEY_METRICS);
        for (int rank = 1; rank <= WORST_RUNS_PER_METRIC; rank++) {
            for (Distribution metric : keyMetrics.values()) {
                List<Distribution.Point> sorted = metric.sorted();
                seeds.add(sorted.get(Math.max(0, sorted.size() - rank)).seed());
                if (rank == 1) seeds.add(sorted.get(sorted.size() / 2).seed());
            }
        }
        if (seeds.isEmpty() && summaries.getFirst().runSummary().isPresent())
            seeds.add(summaries.getFirst().seed());
        return new LinkedHashSet<>(seeds.stream().limit(MAX_RUNS).toList());
    }
}
