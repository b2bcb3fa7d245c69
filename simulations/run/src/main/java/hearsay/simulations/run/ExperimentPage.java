package hearsay.simulations.run;

import hearsay.simulations.answer.OutcomeReport;
import hearsay.simulations.answer.ReferenceValue;
import hearsay.simulations.answer.RunSummary;
import hearsay.simulations.sim.MultiSeedRun;
import hearsay.simulations.report.SeedsPage;
import hearsay.simulations.console.ProgramName;
import hearsay.simulations.console.ShellQuoting;
import hearsay.simulations.page.ManyRunsData;
import hearsay.simulations.page.ManyRunsData.Run;
import hearsay.simulations.page.ManyRunsData.World;
import hearsay.simulations.page.ReportOption;
import hearsay.simulations.page.RunData;
import hearsay.simulations.realtime.WorldKind;
import hearsay.simulations.scenario.RunResult;
import hearsay.simulations.scenario.Scenario;
import java.io.IOException;
import java.io.PrintWriter;
import java.util.List;
import java.util.Map;
import picocli.CommandLine.Model.CommandSpec;

/// The optional HTML report of a scenario's runs in one or more worlds.
///
/// Runs on real processes cannot be reproduced, so the page embeds as many of them as fit. For
/// virtual time it embeds only the worst runs.
public final class ExperimentPage {

    /// Maximum number of characters that one world's runs may take up in the file.
    private static final int MAX_CHARS_PER_WORLD = 1_500_000;

    private final ReportOption report;
    private final Scenario scenario;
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
        this.scenario = scenario;
        this.nameOrFile = nameOrFile;
        this.settings = settings;
        this.command = command;
        page =
                new ManyRunsData(
                        scenario.name(),
                        scenario.description(),
                        command,
                        ReferenceValue.of(scenario));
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
    public void add(MultiSeedRun.CampaignResults campaign) {
        if (!report.isRequested()) return;
        var seedsPage = new SeedsPage(scenario, campaign.summaries(), nameOrFile, settings);
        seedsPage.addTo(page);
        seedsPage.embedWorstRuns(page);
    }

    /// Adds the results from real processes.
    public void add(WorldKind world, List<RunResult> results) {
        if (!report.isRequested()) return;

        List<Run> runs =
                results.stream()
                        .map(runResult -> new Run(runResult.seed(), runResult.metrics()))
                        .toList();
        List<String> answer = OutcomeReport.of(results.stream().map(RunSummary::of).toList());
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
        for (RunResult result : results) {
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
        report.write(page, out);
    }
}
