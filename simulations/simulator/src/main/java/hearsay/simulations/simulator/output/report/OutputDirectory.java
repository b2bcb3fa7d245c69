package hearsay.simulations.simulator.output.report;

import hearsay.node.fault.CommandFilter;
import hearsay.node.fault.CommandLog;
import hearsay.simulations.console.FileException;
import hearsay.simulations.console.JsonObject;
import hearsay.simulations.console.OwnedFiles;
import hearsay.simulations.console.statistics.Distribution;
import hearsay.simulations.observer.eventlog.ScenarioClock;
import hearsay.simulations.simulator.experiment.rerun.SecondRuns;
import hearsay.simulations.simulator.experiment.runner.VariantResults;
import hearsay.simulations.simulator.judge.history.History;
import hearsay.simulations.simulator.judge.history.Operation;
import hearsay.simulations.simulator.judge.metric.MetricId;
import hearsay.simulations.simulator.judge.trace.EventLogFiles;
import hearsay.simulations.simulator.run.RunResult;
import hearsay.simulations.simulator.run.scenario.Scenario;
import hearsay.simulations.simulator.run.syntax.ScenarioFormatter;
import java.io.IOException;
import java.io.Writer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/// Writes the files of `--out DIR`.
///
/// | file          | contents |
/// |---------------|---------------|
/// | `story.conf`  | the scenario with its parameters substituted, ready to run again |
/// | `figures.json`| seed, hash, verdicts, metrics |
/// | `events.txt`  | the event log, one event per line |
/// | `events.jsonl`| the event log as JSON lines |
/// | `shiviz.log`  | for https://bestchai.bitbucket.io/shiviz |
/// | `trace.json`  | for https://ui.perfetto.dev |
/// | `history.txt` | every client operation: start, end (seconds), client, operation |
/// | `requests.csv`| every request of the application, with its due time and its fate |
/// | `commands.txt`| the command log, if the scenario has one |
///
/// For many seeds: `story.conf`, `figures.json` with all seeds, `figures.txt` with the table, a
/// plot of each metric, and a directory `seed-N` as above for the first seed that violated an
/// invariant.
///
/// A directory holds one result, so each `write` deletes the rest of the previous one.
public final class OutputDirectory {

    public static final String SCENARIO_FILE = "story.conf";
    public static final String METRICS_FILE = "figures.json";

    static final String COMPARISON_FILE = "comparison.json";

    private static final List<String> RUN_FILES =
            List.of(
                    SCENARIO_FILE,
                    METRICS_FILE,
                    "events.txt",
                    "events.jsonl",
                    "shiviz.log",
                    "trace.json",
                    "history.txt",
                    RequestsCsv.FILE);
    private static final List<String> CAMPAIGN_FILES =
            List.of(SCENARIO_FILE, METRICS_FILE, "figures.txt", RunsCsv.FILE);

    private static final List<String> SUMMARY_FILES = List.of(METRICS_FILE, RunsCsv.FILE);

    /// The files that no release has written without a list of its own files.
    private static final List<String> ALWAYS_LISTED =
            List.of(RunsCsv.FILE, RequestsCsv.FILE, "events.txt", "events.jsonl");

    /// The subdirectories that `--shrink` and `--at` add to a result.
    private static final List<String> DERIVED_FOLDERS = List.of("smallest", "as-it-is");

    private final Path directory;

    public OutputDirectory(Path directory) throws IOException {
        this.directory = Files.createDirectories(directory);
    }

    /// Returns a message if the results would replace a file of the user, so that a command can
    /// stop before its work. Writing checks this again, also in subdirectories.
    public static Optional<String> findConflict(Path directory, boolean isCampaign)
            throws IOException {
        return filesOf(directory).findConflict(isCampaign ? CAMPAIGN_FILES : RUN_FILES);
    }

    public static Optional<String> findSummaryConflict(Path directory) throws IOException {
        return filesOf(directory).findConflict(SUMMARY_FILES);
    }

    private static OwnedFiles filesOf(Path directory) {
        return filesOf(directory, _ -> false);
    }

    private static OwnedFiles filesOf(Path directory, Predicate<Path> isInput) {
        return new OwnedFiles(
                directory,
                name ->
                        !ALWAYS_LISTED.contains(name)
                                && OwnedFiles.hasNearStart(
                                        directory.resolve(
                                                name.equals(COMPARISON_FILE) ? name : METRICS_FILE),
                                        name.matches("[0-9]+\\.log") ? "\"servers\"" : "\"story\""),
                isInput);
    }

    public OutputDirectory forSeed(long seed) throws IOException {
        String name = "seed-" + seed;
        filesOf(directory).addFolder(name);
        return new OutputDirectory(directory.resolve(name));
    }

    /// Writes each run to the subdirectory of its name.
    public void writeEach(Map<String, RunResult> runs) throws IOException {
        replace(
                runs.values().iterator().next().scenario(),
                withFolders(List.of(), runs.keySet()),
                () -> {
                    for (var run : runs.entrySet())
                        new OutputDirectory(directory.resolve(run.getKey())).write(run.getValue());
                });
    }

    /// Writes a file that compares the results in some subdirectories.
    public void writeComparison(Scenario scenario, String json, Collection<String> folders)
            throws IOException {
        replace(
                scenario,
                withFolders(List.of(COMPARISON_FILE), folders),
                () -> Files.writeString(directory.resolve(COMPARISON_FILE), json));
    }

    public void write(RunResult result) throws IOException {
        write(result, ResultJson.of(result));
    }

    /// Writes a run on real processes, which cannot be replayed.
    public void writeRealTime(RunResult result) throws IOException {
        write(result, ResultJson.of(result).put(ResultJson.REAL_TIME, true));
    }

    private void write(RunResult result, JsonObject json) throws IOException {
        List<String> names = new ArrayList<>(RUN_FILES);
        result.eventLog().serverLogs().keySet().forEach(node -> names.add(node + ".log"));
        if (result.history().commands().isPresent()) names.add("commands.txt");
        replace(result.scenario(), names, () -> writeRun(result, json));
    }

    private void writeRun(RunResult result, JsonObject json) throws IOException {
        write(result.scenario());
        EventLogFiles.write(
                directory,
                result.eventLog(),
                result.traffic(),
                failureTimes(result.history()),
                result.nanos());
        writeHistory(result.history(), result.clock());
        RequestsCsv.write(result.service(), result.clock(), directory);
        var commands = result.history().commands();
        if (commands.isPresent()) writeCommands(commands.get().log());
        json.writeTo(directory.resolve(METRICS_FILE));
    }

    private void write(Scenario scenario) throws IOException {
        Files.writeString(directory.resolve(SCENARIO_FILE), ScenarioFormatter.of(scenario));
    }

    /// Writes the results of many seeds.
    ///
    /// @param hasPlots whether to plot each metric that varies
    public void write(VariantResults results, boolean hasPlots) throws IOException {
        write(results, hasPlots, SecondRuns.NONE);
    }

    public void write(VariantResults results, boolean hasPlots, SecondRuns secondRuns)
            throws IOException {
        var table = new MetricTable(results.runs());
        Map<MetricId, Distribution> plotted = hasPlots ? table.varyingMetrics() : Map.of();
        List<String> names = new ArrayList<>(CAMPAIGN_FILES);
        for (MetricId metric : plotted.keySet()) names.add(DistributionPlot.fileNameOf(metric));
        replace(
                results.scenario(),
                names,
                () -> {
                    DistributionPlot.writeAll(plotted, results.scenario().name(), directory);
                    write(results.scenario());
                    Files.writeString(directory.resolve("figures.txt"), table.toTable().toString());
                    RunsCsv.write(List.of(results), directory);
                    ResultJson.of(results)
                            .putAll(secondRuns.toJson())
                            .writeTo(directory.resolve(METRICS_FILE));
                });
    }

    public void write(SweepReport sweep) throws IOException {
        writeSummary(sweep.results().variants(), sweep.toJson());
    }

    /// Writes only the verdict and the metrics.
    public void writeSummary(VariantResults results) throws IOException {
        writeSummary(results, List.of());
    }

    /// @param folders the subdirectories that have the runs
    public void writeSummary(VariantResults results, List<String> folders) throws IOException {
        writeSummary(List.of(results), ResultJson.of(results), folders);
    }

    public void writeSummary(List<VariantResults> variants, JsonObject json) throws IOException {
        writeSummary(variants, json, List.of());
    }

    private void writeSummary(List<VariantResults> variants, JsonObject json, List<String> folders)
            throws IOException {
        replace(
                variants.getFirst().scenario(),
                withFolders(SUMMARY_FILES, folders),
                () -> {
                    RunsCsv.write(variants, directory);
                    json.writeTo(directory.resolve(METRICS_FILE));
                });
    }

    private void replace(Scenario scenario, List<String> names, FileException.Writing action)
            throws IOException {
        // The input may be here, as in `sim out/smallest/story.conf --out out`.
        OwnedFiles files = filesOf(directory, file -> file.endsWith(scenario.name() + ".conf"));
        for (String name : DERIVED_FOLDERS)
            if (Files.isDirectory(directory.resolve(name))) files.addFolder(name);
        files.write(names, action);
    }

    private static List<String> withFolders(List<String> files, Collection<String> folders) {
        return Stream.concat(files.stream(), folders.stream().map(name -> name + "/")).toList();
    }

    /// Returns the sorted times of failed operations: the completion time, or the invocation time
    /// if no node replied.
    private static long[] failureTimes(History history) {
        return IntStream.range(0, history.size())
                .mapToObj(history::get)
                .filter(operation -> !operation.isOk())
                .mapToLong(operation ->
                        operation.completedNanos() == Operation.NEVER
                                ? operation.invokedNanos()
                                : operation.completedNanos())
                .sorted()
                .toArray();
    }

    private void writeHistory(History history, ScenarioClock clock) throws IOException {
        try (Writer out = Files.newBufferedWriter(directory.resolve("history.txt"))) {
            for (int i = 0; i < history.size(); i++)
                out.append(OperationFormatter.of(history.get(i), clock)).append('\n');
        }
    }

    private void writeCommands(CommandLog log) throws IOException {
        try (Writer out = Files.newBufferedWriter(directory.resolve("commands.txt"))) {
            try {
                for (var command : log.find(CommandFilter.ANY))
                    out.append(OperationFormatter.of(command)).append('\n');
            } catch (IllegalStateException _) {
                out.append("The command log is full; raise command-log in the scenario.\n");
            }
        }
    }
}
