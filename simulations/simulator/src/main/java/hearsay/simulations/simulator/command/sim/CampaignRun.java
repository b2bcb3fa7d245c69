package hearsay.simulations.simulator.command.sim;

import hearsay.simulations.simulator.experiment.rerun.SecondRuns;
import hearsay.simulations.simulator.experiment.runner.Results;
import hearsay.simulations.simulator.experiment.runner.RunJournal;
import hearsay.simulations.simulator.experiment.runner.SeedRange;
import hearsay.simulations.simulator.experiment.runner.SeedResult;
import hearsay.simulations.simulator.experiment.runner.Variant;
import hearsay.simulations.simulator.experiment.runner.VariantResults;
import hearsay.simulations.simulator.output.report.AnswerText;
import hearsay.simulations.simulator.output.report.OutputDirectory;
import hearsay.simulations.simulator.output.report.ViolationFormatter;
import hearsay.simulations.simulator.run.scenario.Scenario;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;

/// Runs many seeds of one scenario for `sim` or `run`, and prints and writes their report.
///
/// @param showAll true to print all metrics and invariants

public record CampaignRun(Variant variant, boolean showAll, PrintWriter out) {

    /// Runs one of several campaigns that a command compares.
    public static VariantResults ofComparison(
            Scenario scenario,
            SeedRange seeds,
            Optional<Path> directory,
            PrintWriter out,
            PrintWriter errors)
            throws IOException, InterruptedException {
        var journal = directory.map(path -> new RunJournal(path, List.of(), /* resumes= */ true));
        return new CampaignRun(Variant.of(scenario, seeds), /* showAll= */ false, out)
                .run(TerminalRunner.local(journal, errors), directory, _ -> {});
    }

    /// Makes the second runs of a finished campaign.
    interface SecondRunner {
        SecondRuns run(VariantResults first) throws IOException, InterruptedException;
    }

    record Finished(VariantResults results, SecondRuns secondRuns) {}

    /// @param onResults also receives those of an interrupted campaign
    public VariantResults run(
            TerminalRunner runner, Optional<Path> directory, Consumer<VariantResults> onResults)
            throws IOException, InterruptedException {
        return run(runner, directory, onResults, _ -> SecondRuns.NONE).results();
    }

    Finished run(
            TerminalRunner runner,
            Optional<Path> directory,
            Consumer<VariantResults> onResults,
            SecondRunner secondRunner)
            throws IOException, InterruptedException {
        var startNanos = new AtomicLong(System.nanoTime());
        var secondRuns = new AtomicReference<>(SecondRuns.NONE);
        TerminalRunner.Reporter reporter =
                results -> {
                    onResults.accept(results.first());
                    print(
                            results.first(),
                            secondRuns.get(),
                            (System.nanoTime() - startNanos.get()) / 1e9);
                    if (directory.isEmpty()) return;
                    new OutputDirectory(directory.get())
                            .write(
                                    results.first(),
                                    /* hasPlots= */ isComplete(results.first().runs()),
                                    secondRuns.get());
                    out.printf("written to %s%n", directory.get()).flush();
                };
        VariantResults results =
                runner.run(
                                List.of(variant),
                                /* isChoice= */ false,
                                finished -> {
                                    long endNanos = System.nanoTime();
                                    secondRuns.set(secondRunner.run(finished.first()));
                                    // The reported speed is that of the first runs.
                                    startNanos.addAndGet(System.nanoTime() - endNanos);
                                    return Results.ofEach(
                                            List.of(secondRuns.get().applyTo(finished.first())));
                                },
                                reporter)
                        .first();
        return new Finished(results, secondRuns.get());
    }

    private boolean isComplete(List<SeedResult> runs) {
        return runs.size() == variant.seeds().count();
    }

    private void print(VariantResults results, SecondRuns secondRuns, double seconds) {
        AnswerText text = AnswerText.of(results, showAll).secondRuns(secondRuns);
        if (!showAll && isComplete(results.runs()))
            results.firstFailure()
                    .filter(run -> run.hash() != 0 && !run.verdict().violated().isEmpty())
                    .map(run -> ViolationFormatter.formatBriefly(variant.replay(run.seed())))
                    .ifPresent(text::evidence);
        text.origin(describeRuns(results.runs(), seconds)).followedBy(1).print(out);
    }

    private String describeRuns(List<SeedResult> runs, double seconds) {
        double virtualSeconds = runs.stream().mapToDouble(run -> run.durationNanos() / 1e9).sum();
        return String.format(
                Locale.ROOT,
                "%s, seeds %s: %s runs in %.1f s, %.1f per second, %.0f virtual seconds per second, on %s",
                variant.scenario().name(),
                variant.seeds(),
                isComplete(runs) ? runs.size() : "interrupted after " + runs.size(),
                seconds,
                runs.size() / seconds,
                virtualSeconds / seconds,
                variant.scenario().world().describeServers());
    }
}
