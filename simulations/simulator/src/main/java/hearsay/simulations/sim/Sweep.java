package hearsay.simulations.sim;

import hearsay.simulations.runner.RunRow;
import hearsay.simulations.report.RunsCsv;
import hearsay.simulations.runner.SeedRange;
import hearsay.simulations.runner.SeedRunner;
import hearsay.simulations.runner.SweepJournal;
import hearsay.simulations.report.SweepPoint;
import hearsay.simulations.report.SweepReport;
import hearsay.simulations.console.JsonReport;
import hearsay.simulations.console.OwnedFiles;
import hearsay.simulations.console.ProgramName;
import hearsay.simulations.console.ShellQuoting;
import hearsay.simulations.limit.Limit;
import hearsay.simulations.page.ReportOption;
import hearsay.simulations.scenario.RunResult;
import hearsay.simulations.scenario.Scenario;
import hearsay.simulations.scenario.Schedule;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import picocli.CommandLine.Model.CommandSpec;

/// Runs the same seeds at each point of a grid, in any runtime, and reports them together.
public record Sweep(SweepOptions options, Subject subject, SeedRange seeds, CommandSpec spec) {

    private static final int MAX_RUNS = 200_000;

    /// The scenario, and where it runs.
    public interface Subject {
        /// Names the runtime and its options, so that the runs of another are not reused.
        String runtime();

        boolean hasRealServers();

        /// Returns the names that `--set` has given values.
        Set<String> fixedNames();

        Scenario load(Map<String, String> settings);

        SeedRunner runnerFor(Scenario scenario, SeedProgressBar bar) throws IOException;

        /// Returns the command that shows one run.
        String commandOf(Map<String, String> settings, long seed);

        /// Repeats a run for the page; empty if a seed does not determine it.
        default Optional<RunResult> replay(Map<String, String> settings, long seed) {
            return Optional.empty();
        }
    }

    /// Returns the exit code.
    public int run(Optional<Path> directory, ReportOption page)
            throws IOException, InterruptedException {
        List<Map<String, String>> grid = options.grid(subject.fixedNames());
        if ((long) grid.size() * seeds.count() > MAX_RUNS)
            throw SweepOptions.error(
                    "A sweep may have at most %s runs; use fewer seeds or values."
                            .formatted(MAX_RUNS));
        boolean needsPairing =
                !subject.fixedNames().contains(Schedule.PAIRED_FAULTS)
                        && !haveSameFaults(grid.stream().map(subject::load).toList());
        UnaryOperator<Map<String, String>> complete =
                settings ->
                        needsPairing
                                ? SweepOptions.with(settings, Schedule.PAIRED_FAULTS, "on")
                                : settings;
        List<Scenario> scenarios = grid.stream().map(complete).map(subject::load).toList();
        if (subject.hasRealServers()
                && scenarios.stream()
                                .map(each ->
                                        each.world()
                                                .directives()
                                                .getOrDefault("hearsay-version", ""))
                                .distinct()
                                .count()
                        > 1)
            throw SweepOptions.error(
                    "A real server has its own version. Sweep the versions on the model, or run each server by itself.");
        List<List<Limit>> limits = scenarios.stream().map(options::limitsOf).toList();
        Optional<OwnedFiles> files = directory.map(each -> new OwnedFiles(each, name -> false));
        if (files.isPresent()) {
            Optional<String> conflict = files.get().findConflict(List.of(RunsCsv.FILE));
            if (conflict.isPresent()) throw SweepOptions.error(conflict.get());
            Files.createDirectories(directory.orElseThrow());
        }
        var journal = new SweepJournal(directory);
        List<SweepPoint> points = new ArrayList<>();
        for (int i = 0; i < grid.size(); i++)
            points.add(
                    new SweepPoint(
                            grid.get(i),
                            limits.get(i),
                            runPoint(
                                    scenarios.get(i),
                                    "%s (%s of %s)"
                                            .formatted(
                                                    SweepPoint.labelOf(grid.get(i)),
                                                    i + 1,
                                                    grid.size()),
                                    journal)));

        var report =
                new SweepReport(
                        scenarios.getFirst(),
                        points,
                        (settings, seed) -> subject.commandOf(complete.apply(settings), seed),
                        (settings, seed) -> subject.replay(complete.apply(settings), seed),
                        command());
        PrintWriter out = spec.commandLine().getOut();
        out.printf(
                "%s, seeds %s at each of %s settings%n%n%s",
                report.title(), seeds, points.size(), report.summary());
        JsonReport.putAll(out, report.toJson().members());
        if (files.isPresent()) {
            files.get()
                    .write(
                            List.of(RunsCsv.FILE),
                            () -> RunsCsv.write(points, directory.orElseThrow()));
            out.println("written to " + directory.orElseThrow());
        }
        page.write(report, out);
        out.flush();
        return report.outcome().exitCode();
    }

    /// Unless they are paired, the random choices of a fault depend on its fields and on the number
    /// of nodes.
    private static boolean haveSameFaults(List<Scenario> scenarios) {
        Scenario first = scenarios.getFirst();
        return scenarios.stream()
                .allMatch(each ->
                        each.faults().equals(first.faults())
                                && each.world().allPorts().equals(first.world().allPorts()));
    }

    private List<RunRow> runPoint(Scenario scenario, String label, SweepJournal journal)
            throws IOException, InterruptedException {
        String key = SweepJournal.keyOf(scenario, subject.runtime());
        long[] missing =
                LongStream.rangeClosed(seeds.from(), seeds.to())
                        .filter(seed -> !journal.rowsOf(key).containsKey(seed))
                        .toArray();
        Set<String> caveats = new ConcurrentSkipListSet<>();
        try (var bar = new SeedProgressBar(label, missing.length, spec.commandLine().getErr())) {
            bar.printMessage(
                    "%s: %s of %s runs to do".formatted(label, missing.length, seeds.count()));
            int first = 0;
            for (int last = 0; last < missing.length; last++) {
                if (last + 1 < missing.length && missing[last + 1] == missing[last] + 1) continue;
                subject.runnerFor(scenario, bar)
                        .run(
                                new SeedRange(missing[first], missing[last]),
                                result -> {
                                    journal.add(key, RunRow.of(result));
                                    result.runSummary()
                                            .ifPresent(
                                                    summary -> caveats.addAll(summary.caveats()));
                                    bar.onComplete(result);
                                });
                first = last + 1;
            }
            caveats.forEach(bar::printMessage);
        }
        return journal.rowsOf(key).values().stream()
                .filter(row -> seeds.contains(row.seed()))
                .toList();
    }

    private String command() {
        return spec.root().commandLine().getParseResult().originalArgs().stream()
                .map(ShellQuoting::quote)
                .collect(
                        Collectors.joining(
                                " ",
                                spec.parent() == null
                                        ? ProgramName.NAME + " " + spec.name() + " "
                                        : ProgramName.NAME + " ",
                                ""));
    }
}
