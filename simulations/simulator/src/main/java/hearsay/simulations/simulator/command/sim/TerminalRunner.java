package hearsay.simulations.simulator.command.sim;

import hearsay.simulations.console.CommandFailedException;
import hearsay.simulations.console.InterruptHook;
import hearsay.simulations.simulator.experiment.runner.Experiment;
import hearsay.simulations.simulator.experiment.runner.Results;
import hearsay.simulations.simulator.experiment.runner.RunJournal;
import hearsay.simulations.simulator.experiment.runner.SeedResult;
import hearsay.simulations.simulator.experiment.runner.Variant;
import hearsay.simulations.simulator.experiment.runner.WorldPool;
import java.io.IOException;
import java.io.PrintWriter;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// Runs experiments for a command. It shows their progress, and reports the finished runs after
/// Ctrl-C.
///
/// @param threadCount the most concurrent runs on each machine
/// @param remote present to simulate on the agents' cluster
public record TerminalRunner(
        int threadCount,
        Optional<RemoteCampaignOptions> remote,
        Optional<RunJournal> journal,
        PrintWriter errors) {

    /// Prints and saves results.
    public interface Reporter {
        void accept(Results results) throws IOException;
    }

    /// Returns one that uses all cores of this machine.
    public static TerminalRunner local(Optional<RunJournal> journal, PrintWriter errors) {
        return new TerminalRunner(WorldPool.CORES, Optional.empty(), journal, errors);
    }

    /// @param isChoice whether it is enough that one variant meets the limits
    /// @param report receives the results, also those of an interrupted experiment
    public Results run(List<Variant> variants, boolean isChoice, Reporter report)
            throws IOException, InterruptedException {
        return run(variants, isChoice, results -> results, report);
    }

    /// Work between the last run and the report. After Ctrl-C, the report comes without it.
    public interface Sequel {
        Results complete(Results results) throws IOException, InterruptedException;
    }

    Results run(List<Variant> variants, boolean isChoice, Sequel sequel, Reporter report)
            throws IOException, InterruptedException {
        Variant first = variants.getFirst();
        int runCount = variants.stream().mapToInt(variant -> variant.seeds().count()).sum();
        // Real processes show the progress of each run themselves.
        boolean hasBar = isChoice || first.isInVirtualTime();
        Results results;
        try (var bar =
                hasBar
                        ? new SeedProgressBar(first.scenario().name(), runCount, errors)
                        : new SeedProgressBar(errors)) {
            var experiment =
                    new Experiment(place(variants, bar))
                            .threads(threadCount)
                            .journal(journal)
                            .listener(new Progress(variants, bar));
            if (isChoice) experiment.asChoice();
            try (var _ =
                    InterruptHook.open(() -> reportPartial(experiment.interrupt(), bar, report))) {
                results = experiment.run();
                bar.close();
                results = sequel.complete(results);
            }
            InterruptHook.awaitExitIfInterrupted();
        }
        report.accept(results);
        return results;
    }

    private List<Variant> place(List<Variant> variants, SeedProgressBar bar) throws IOException {
        if (remote.isEmpty()) return variants;
        List<Variant> placed = new ArrayList<>();
        for (Variant variant : variants)
            placed.add(
                    variant.runBy(
                            "",
                            remote.get()
                                    .machines()
                                    .createRunner(
                                            variant.scenario().withoutCriteria(),
                                            threadCount,
                                            remote.get().resume(),
                                            bar)));
        return placed;
    }

    private void reportPartial(Results results, SeedProgressBar bar, Reporter report) {
        if (results.variants().stream().allMatch(variant -> variant.runs().isEmpty())) return;
        bar.close();
        try {
            report.accept(results);
        } catch (IOException e) {
            bar.printMessage(CommandFailedException.ofIo(e).text());
        }
        if (remote.isPresent() || journal.isPresent())
            bar.printMessage("\nTo run the remaining seeds, repeat the command with --resume.");
    }

    private record Progress(List<Variant> variants, SeedProgressBar bar)
            implements Experiment.Listener {

        @Override
        public void onMessage(String text) {
            bar.printMessage(text);
        }

        @Override
        public void onStart(int index, int missingCount) {
            Variant variant = variants.get(index);
            if (variant.settings().isEmpty()) return;
            bar.printMessage(
                    "%s (%s of %s): %s of %s runs to do"
                            .formatted(
                                    variant.label(),
                                    index + 1,
                                    variants.size(),
                                    missingCount,
                                    variant.seeds().count()));
        }

        @Override
        public void onRun(SeedResult run) {
            bar.onComplete(run);
        }
    }
}
