package hearsay.simulations.run;

import hearsay.simulations.console.ProgramName;
import hearsay.simulations.console.ShellQuoting;
import hearsay.simulations.run.realtime.WorldKind;
import hearsay.simulations.simulator.answer.ReferenceValue;
import hearsay.simulations.simulator.experiment.runner.Results;
import hearsay.simulations.simulator.experiment.runner.VariantResults;
import hearsay.simulations.simulator.output.page.ManyRunsData;
import hearsay.simulations.simulator.output.page.ManyRunsData.Run;
import hearsay.simulations.simulator.output.page.ManyRunsData.World;
import hearsay.simulations.simulator.output.page.Question;
import hearsay.simulations.simulator.output.page.ReportOption;
import hearsay.simulations.simulator.output.page.RunData;
import hearsay.simulations.simulator.output.report.CommandLineBuilder;
import hearsay.simulations.simulator.output.report.SeedsPage;
import hearsay.simulations.simulator.run.RunResult;
import hearsay.simulations.simulator.run.scenario.Scenario;
import java.io.IOException;
import java.io.PrintWriter;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import picocli.CommandLine.Model.CommandSpec;

/// The optional HTML report of a scenario's runs in one or more worlds.
///
/// Runs on real processes cannot be reproduced, so the page embeds as many of them as fit. For
/// virtual time it embeds only the worst runs.
public final class ExperimentPage {

    /// Maximum number of characters that one world's runs may take up in the file.
    private static final int MAX_CHARS_PER_WORLD = 1_500_000;

    private final ReportOption report;
    private final List<VariantResults> worlds = new ArrayList<>();
    private final String nameOrFile;
    private final Map<String, String> settings;
    private final String command;
    private final ManyRunsData page;

    /// @param nameOrFile the scenario's name or file, as given on the command line
    /// @param command the command line that repeats the experiment
    public ExperimentPage(
            ReportOption report,
            Scenario scenario,
            String nameOrFile,
            Map<String, String> settings,
            String command) {
        this.report = report;
        this.nameOrFile = nameOrFile;
        this.settings = settings;
        this.command = command;
        page =
                new ManyRunsData(
                        scenario.name(),
                        scenario.description(),
                        command,
                        ReferenceValue.of(scenario));
        page.setQuestion(new Question(scenario));
    }

    /// Returns the user's command line without its output paths, which mean nothing to other
    /// readers of the page.
    public static String reproduceCommand(CommandSpec spec) {
        var text = new StringBuilder(ProgramName.NAME);
        String previous = "";
        for (String arg : spec.root().commandLine().getParseResult().originalArgs()) {
            boolean isFile =
                    arg.startsWith("--out")
                            || previous.matches("--out(-file)?")
                            || (previous.equals("--report") && arg.endsWith(".html"));
            if (arg.startsWith("--report")) text.append(" --report");
            else if (!isFile) text.append(' ').append(ShellQuoting.quote(arg));
            previous = arg;
        }
        return text.toString();
    }

    /// Adds the results from virtual time.
    public void add(VariantResults campaign) {
        if (!report.isRequested()) return;
        worlds.add(campaign);
        var seedsPage =
                new SeedsPage(
                        campaign,
                        new CommandLineBuilder(nameOrFile, new TreeMap<>(settings), List.of()));
        seedsPage.addTo(page);
        seedsPage.embedWorstRuns(page);
    }

    /// Adds the results from real processes.
    public void add(WorldKind world, List<RunResult> results) {
        if (report.isRequested() && !results.isEmpty())
            add(world, VariantResults.of(results), results);
    }

    /// @param recorded the runs that are available in full
    void add(WorldKind world, VariantResults results, List<RunResult> recorded) {
        if (!report.isRequested()) return;
        worlds.add(results);

        List<Run> runs =
                results.runs().stream()
                        .map(runResult -> new Run(runResult.seed(), runResult.metrics()))
                        .toList();
        List<String> answer = results.answer().sentences();
        page.add(
                new World(
                        world.toString(),
                        world.displayName(),
                        InstalledServerVersion.of(world),
                        "seed",
                        "",
                        answer,
                        runs));
        int remainingChars = MAX_CHARS_PER_WORLD;
        for (RunResult result : recorded) {
            String run = new RunData(result, command).json();
            remainingChars -= run.length();
            if (remainingChars < 0) return;
            page.addFullRun(world.toString(), result.seed(), run);
        }
    }

    /// Adds the comparison of the worlds.
    public void addComparison(WorldComparison comparison) {
        page.setVerdict(comparison.summary());
        comparison.forEachDistance(page::setDistance);
    }

    public void write(PrintWriter out) throws IOException {
        page.setResult(Results.ofEach(worlds).verdict());
        if (worlds.size() == 1) page.setAnswer(worlds.getFirst().answer());
        report.write(page, out);
    }
}
