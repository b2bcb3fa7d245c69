package hearsay.simulations.sim;

import hearsay.simulations.runner.Campaign;
import hearsay.simulations.runner.LocalSeedRunner;
import hearsay.simulations.report.MetricTable;
import hearsay.simulations.report.OutputDirectory;
import hearsay.simulations.report.ResultFormatter;
import hearsay.simulations.runner.SeedRange;
import hearsay.simulations.runner.SeedResult;
import hearsay.simulations.runner.SeedRunner;
import hearsay.simulations.report.ViolationTable;
import hearsay.simulations.runner.WorldPool;
import hearsay.simulations.answer.Verdict;
import hearsay.simulations.check.Metric;
import hearsay.simulations.console.InterruptHook;
import hearsay.simulations.scenario.Scenario;
import hearsay.simulations.scenario.ScenarioRun;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Consumer;

/// Runs a scenario with many seeds on all cores. Shows a progress bar, then prints the summary, the
/// table of metrics and the invariants that did not hold.
public final class MultiSeedRun {

    private final Scenario scenario;
    private final SeedRange range;
    private final int threadCount;
    private final boolean showAll;
    private final boolean isBrief;
    private final PrintWriter out;
    private final PrintWriter errors;
    private final Optional<RemoteCampaignOptions> remote;

    /// @param showAll true to print all metrics, false to keep the report within one screen
    public MultiSeedRun(
            Scenario scenario,
            SeedRange range,
            int threadCount,
            boolean showAll,
            Optional<RemoteCampaignOptions> remote,
            PrintWriter out,
            PrintWriter errors) {
        this(scenario, range, threadCount, showAll, !showAll, remote, out, errors);
    }

    private MultiSeedRun(
            Scenario scenario,
            SeedRange range,
            int threadCount,
            boolean showAll,
            boolean isBrief,
            Optional<RemoteCampaignOptions> remote,
            PrintWriter out,
            PrintWriter errors) {
        this.scenario = scenario;
        this.range = range;
        this.threadCount = threadCount;
        this.showAll = showAll;
        this.isBrief = isBrief;
        this.remote = remote;
        this.out = out;
        this.errors = errors;
    }

    /// Creates a run that prints every metric that is not always zero.
    ///
    /// @param from the first seed
    /// @param errors where the progress bar is shown, if it is a terminal
    public MultiSeedRun(
            Scenario scenario, long from, int count, PrintWriter out, PrintWriter errors) {
        this(
                scenario,
                new SeedRange(from, from + count - 1),
                WorldPool.CORES,
                /* showAll= */ false,
                /* isBrief= */ false,
                Optional.empty(),
                out,
                errors);
    }

    /// The results of all seeds, in seed order.
    public static final class CampaignResults {

        private final List<SeedResult> summaries;

        private CampaignResults(List<SeedResult> summaries) {
            this.summaries = summaries;
        }

        public List<SeedResult> summaries() {
            return summaries;
        }

        public List<List<Metric>> metrics() {
            return summaries.stream().map(SeedResult::metrics).toList();
        }

        public Verdict verdict() {
            return SeedResult.verdictOf(summaries);
        }

        public int exitCode() {
            return verdict().exitCode();
        }
    }

    /// @param directory optional output directory for metrics and plots
    public CampaignResults run(Optional<Path> directory) throws IOException, InterruptedException {
        return run(directory, completed -> {});
    }

    /// @param onInterrupt receives the completed seeds after Ctrl-C, if there are any
    CampaignResults run(Optional<Path> directory, Consumer<List<SeedResult>> onInterrupt)
            throws IOException, InterruptedException {
        long from = System.nanoTime();
        List<SeedResult> summaries;
        try (var bar = new SeedProgressBar(scenario.name(), range.count(), errors)) {
            var campaign = new Campaign(createRunner(scenario, threadCount, remote, bar), range);
            try (var hook =
                    InterruptHook.open(() -> reportPartial(campaign, bar, from, onInterrupt))) {
                summaries = campaign.run(bar::onComplete);
            }
        }
        var metrics = printReport(summaries, from);
        if (directory.isPresent()) {
            new OutputDirectory(directory.get()).write(scenario, summaries, metrics);
            out.println();
            out.println("written to " + directory.get());
        }
        out.flush();
        return new CampaignResults(summaries);
    }

    static SeedRunner createRunner(
            Scenario scenario,
            int threadCount,
            Optional<RemoteCampaignOptions> remote,
            SeedProgressBar bar)
            throws IOException {
        if (remote.isPresent())
            return remote.get()
                    .machines()
                    .createRunner(scenario, threadCount, remote.get().resume(), bar);
        return new LocalSeedRunner(
                seed -> ScenarioRun.of(scenario, seed),
                WorldPool.maxParallelism(scenario, threadCount));
    }

    /// Reports the completed seeds on interruption, so that hours of results are not lost.
    private void reportPartial(
            Campaign campaign,
            SeedProgressBar bar,
            long from,
            Consumer<List<SeedResult>> onInterrupt) {
        var summaries = campaign.completed();
        if (summaries.isEmpty()) return;
        bar.close();
        onInterrupt.accept(summaries);
        var unused = printReport(summaries, from);
        if (remote.isPresent())
            out.println("\nTo run the remaining seeds, repeat the command with --resume.");
        out.flush();
    }

    private MetricTable printReport(List<SeedResult> summaries, long from) {
        double seconds = (System.nanoTime() - from) / 1e9;
        double virtualSeconds =
                summaries.stream().mapToDouble(summary -> summary.durationNanos() / 1e9).sum();
        int runCount = summaries.size();
        out.printf(
                Locale.ROOT,
                "%s, seeds %s: %s runs in %.1f s, %.1f per second, %.0f virtual seconds per second%n%n",
                scenario.name(),
                range,
                runCount == range.count() ? runCount : "interrupted after " + runCount,
                seconds,
                runCount / seconds,
                virtualSeconds / seconds);
        var metrics = new MetricTable(summaries);
        for (String sentence : SeedResult.summarize(summaries)) out.println(sentence);
        out.println();
        var violations = new ViolationTable(summaries);
        if (!isBrief || violations.isEmpty()) out.println(metrics.format(showAll, isBrief));
        Verdict verdict = SeedResult.verdictOf(summaries);
        if (showAll) out.println(verdict.details());
        if (violations.isEmpty()) out.println(verdict.conclusion() + ".");
        else out.print(violations);
        out.print(ResultFormatter.formatUnchecked(scenario));
        return metrics;
    }
}
