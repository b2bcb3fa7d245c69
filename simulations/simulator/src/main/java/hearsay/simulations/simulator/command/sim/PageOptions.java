package hearsay.simulations.simulator.command.sim;

import hearsay.simulations.console.JsonReport;
import hearsay.simulations.simulator.experiment.branch.Branch;
import hearsay.simulations.simulator.experiment.rerun.SecondRuns;
import hearsay.simulations.simulator.experiment.runner.VariantResults;
import hearsay.simulations.simulator.output.page.ManyRunsData;
import hearsay.simulations.simulator.output.page.ReportOption;
import hearsay.simulations.simulator.output.page.RunData;
import hearsay.simulations.simulator.output.report.CommandLineBuilder;
import hearsay.simulations.simulator.output.report.SeedsPage;
import java.io.IOException;
import java.io.PrintWriter;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/// The options that show a run in a browser.
final class PageOptions {

    @Mixin private ReportOption report = new ReportOption();

    @Option(
            names = "--watch",
            description =
                    "Serves the report page until Ctrl-C. There you can rerun the seed with additional faults."
                            + " With --seeds, click a seed to open it.")
    private boolean watch;

    @Option(
            names = "--port",
            paramLabel = "PORT",
            description = "The port for --watch, on 127.0.0.1 (default: 8379, or a free one).")
    private Optional<Integer> port = Optional.empty();

    boolean showsPage() {
        return watch || report.isRequested();
    }

    boolean isWatching() {
        return watch;
    }

    /// Returns an error message if the options are invalid, or an empty string.
    String validationError() {
        if (port.isPresent() && !watch) return "--port requires --watch.";
        return report.validationError();
    }

    /// Writes or serves the page as requested. With `--watch`, blocks until the process is stopped.
    void show(RunData run, CommandLineBuilder command, PrintWriter out) throws IOException {
        report.write(run, out);
        if (!watch) return;
        try (var site = new ScenarioSite(run, command, port)) {
            site.warmUp();
            serve(site.address(), out);
        }
    }

    /// Writes or serves the page that compares the runs of a branch.
    void show(Branch branch, CommandLineBuilder command, PrintWriter out) throws IOException {
        if (report.isRequested()) report.write(ScenarioSite.dataOf(branch, command), out);
        if (!watch) return;
        try (var site = new ScenarioSite(branch, command, port)) {
            serve(site.address(), out);
        }
    }

    /// Writes or serves the page for many seeds.
    void show(
            VariantResults results,
            SecondRuns secondRuns,
            CommandLineBuilder command,
            PrintWriter out)
            throws IOException {
        if (!report.isRequested() && !watch) return;
        var seeds = new SeedsPage(results, command);
        ManyRunsData page = seeds.toPage();
        page.setAnswer(secondRuns.addTo(results.answer()));
        if (report.isRequested()) {
            seeds.embedWorstRuns(page);
            report.write(page, out);
        }
        if (!watch) return;
        try (var site = new SeedsSite(results, page, command, port)) {
            serve(site.address(), out);
        }
    }

    /// Blocks until the process is stopped.
    private static void serve(String address, PrintWriter out) {
        out.println("See it: " + address);
        out.println("Press Ctrl-C to stop.");
        JsonReport.put(out, "url", address);
        JsonReport.finish(out);
        out.flush();
        try {
            new CountDownLatch(1).await();
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
    }

    ReportOption report() {
        return report;
    }
}
