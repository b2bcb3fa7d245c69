package hearsay.simulations.simulator.command.sim;

import static java.time.temporal.ChronoUnit.MILLIS;

import hearsay.simulations.console.JsonObject;
import hearsay.simulations.console.JsonReport;
import hearsay.simulations.console.Table;
import hearsay.simulations.console.Terminal;
import hearsay.simulations.faults.fault.Quantities;
import hearsay.simulations.faults.text.Durations;
import hearsay.simulations.simulator.answer.Outcome;
import hearsay.simulations.simulator.experiment.museum.KnownBug;
import hearsay.simulations.simulator.experiment.museum.KnownBugComparison;
import hearsay.simulations.simulator.experiment.runner.ExhibitResults;
import hearsay.simulations.simulator.experiment.runner.Experiment;
import hearsay.simulations.simulator.experiment.runner.Results;
import hearsay.simulations.simulator.experiment.runner.SeedRange;
import hearsay.simulations.simulator.experiment.runner.Variant;
import hearsay.simulations.simulator.output.page.RuleComparisonData;
import hearsay.simulations.simulator.output.page.RuleComparisonData.RuleRun;
import hearsay.simulations.simulator.output.page.RunData;
import hearsay.simulations.simulator.output.report.CommandLineBuilder;
import hearsay.simulations.simulator.output.report.OutputDirectory;
import hearsay.simulations.simulator.output.report.ResultJson;
import hearsay.simulations.simulator.output.report.RunMetricTable;
import hearsay.simulations.simulator.run.RunResult;
import hearsay.simulations.simulator.run.scenario.Scenario;
import hearsay.simulations.simulator.world.doubt.Doubt;
import hearsay.simulations.simulator.world.doubt.Doubt.Level;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/// `hearsay sim museum/NAME`: runs the scenario of a known Redis bug twice, with the old protocol
/// rule that caused it and with the fixed rule.
final class KnownBugRunner {

    private static final int MAX_SEEDS_LISTED = 10;

    private final KnownBug knownBug;
    private final ScenarioOptions options;
    private final PrintWriter out;

    KnownBugRunner(String name, ScenarioOptions options, PrintWriter out) {
        knownBug = KnownBug.of(name);
        this.options = options;
        this.out = out;
    }

    /// Prints one line per known bug.
    static void printAll(PrintWriter out) {
        var table = new Table("", "");
        for (KnownBug item : KnownBug.all()) {
            table.addRow(item.name(), item.description());
            JsonReport.add(
                    out,
                    "museum",
                    new JsonObject()
                            .put("name", item.name())
                            .put("description", item.description())
                            .put("url", item.url()));
        }
        out.print(table);
    }

    private List<Scenario> scenarios() {
        return List.of(loadScenario(knownBug.oldRule()), loadScenario(knownBug.newRule()));
    }

    private Scenario loadScenario(String rule) {
        return options.withSetting(KnownBug.RULES_PARAMETER, rule).loadScenario(knownBug.name());
    }

    /// Returns the first seed that reproduces the bug.
    long defaultSeed() {
        return KnownBugComparison.findSeed(
                knownBug, loadScenario(knownBug.oldRule()), loadScenario(knownBug.newRule()));
    }

    int runSeed(long seed, boolean showAll, @Nullable Path directory, PageOptions pageOptions)
            throws IOException, InterruptedException {
        List<RunResult> runs = Experiment.record(scenarios(), seed);
        var comparison = new KnownBugComparison(knownBug, runs.getFirst(), runs.getLast());
        out.println(
                Terminal.of(out)
                        .wrap(
                                String.join(
                                        "\n",
                                        knownBug.description(),
                                        knownBug.url(),
                                        "",
                                        knownBug.affectedVersions()
                                                + ": "
                                                + comparison.describeBefore(),
                                        knownBug.fixedVersion()
                                                + ": "
                                                + comparison.describeAfter())));
        out.print(
                RunMetricTable.compare(
                                "old rule", comparison.before(), "fixed", comparison.now(), showAll)
                        .format(Terminal.of(out).columns()));
        if (!comparison.reproducesBug())
            out.printf(
                    "%nSeed %s does not reproduce the bug as described; --seeds 20 lists seeds that do.%n",
                    seed);
        if (directory != null) {
            new OutputDirectory(directory)
                    .writeEach(
                            new TreeMap<>(
                                    Map.of(
                                            "old",
                                            comparison.before(),
                                            "mended",
                                            comparison.now())));
            out.printf("%nwritten to %s%n", directory);
        }
        JsonReport.put(out, "reproduced", comparison.reproducesBug());
        JsonReport.put(out, "oldRule", ResultJson.of(comparison.before()));
        JsonReport.put(out, "fixedRule", ResultJson.of(comparison.now()));
        printNextSteps(comparison, seed);
        out.flush();
        CommandLineBuilder command = options.commandLineBuilder(knownBug.name());
        RunData page =
                RuleComparisonData.of(
                        new RuleComparisonData.Bug(knownBug.description(), knownBug.url()),
                        new RuleRun(
                                comparison.before(),
                                knownBug.affectedVersions(),
                                capitalize(comparison.describeBefore())),
                        new RuleRun(
                                comparison.now(),
                                knownBug.fixedVersion(),
                                capitalize(comparison.describeAfter())),
                        comparison.divergedAt(),
                        command.simCommand(seed));
        pageOptions.show(page, command, out);
        return comparison.reproducesBug() ? Outcome.PASSED.exitCode() : Outcome.VIOLATED.exitCode();
    }

    private static String capitalize(String text) {
        return text.substring(0, 1).toUpperCase(Locale.ROOT) + text.substring(1);
    }

    private void printNextSteps(KnownBugComparison comparison, long seed) {
        String name = knownBug.name();
        Duration divergedAt = comparison.divergedAt();
        // Runs whose boots differ need not reach time 0 together.
        String agreement =
                divergedAt.isNegative()
                        ? "differ already during the boot"
                        : "are identical until "
                                + Durations.formatExactSeconds(divergedAt.truncatedTo(MILLIS));
        out.printf("%nBoth runs have seed %s, and %s.%n", seed, agreement);
        var commands = new Table("Test the fix:", options.commandLineBuilder(name).seeds("60"));
        commands.addRow("See it:", options.commandLineBuilder(name).simCommand(seed) + " --watch");
        commands.addRow(
                "Share it:",
                options.commandLineBuilder(name).simCommand(seed) + " --report museum.html");
        commands.addRow("The event log:", replayCommand(knownBug.oldRule(), comparison, seed));
        commands.addRow("  with the fix:", replayCommand(knownBug.newRule(), comparison, seed));
        out.print(commands);
    }

    private String replayCommand(String rule, KnownBugComparison comparison, long seed) {
        return options.withSetting(KnownBug.RULES_PARAMETER, rule)
                        .commandLineBuilder(knownBug.name())
                        .replayCommand(seed)
                + " --since "
                + Quantities.of(Duration.ofSeconds(comparison.divergedAt().toSeconds()));
    }

    /// Compares the two rules over many seeds.
    int runSeeds(SeedRange range, TerminalRunner runner, Optional<Path> directory)
            throws IOException, InterruptedException {
        List<Variant> variants =
                scenarios().stream().map(scenario -> Variant.of(scenario, range)).toList();
        Results results =
                runner.run(
                        variants, /* isChoice= */ false, finished -> report(finished, directory));
        return new ExhibitResults(knownBug.symptom(), results).outcome().exitCode();
    }

    private void report(Results results, Optional<Path> directory) throws IOException {
        var exhibit = new ExhibitResults(knownBug.symptom(), results);
        SortedSet<Long> withBug = exhibit.seedsWithSymptom(exhibit.withBug());
        SortedSet<Long> withFix = exhibit.seedsWithSymptom(exhibit.withFix());
        out.printf("%s%n%s%n%n", knownBug.description(), knownBug.url());
        out.printf(
                "%s: reproduced with %s.%n",
                knownBug.affectedVersions(), seeds(withBug, exhibit.withBug().runs().size()));
        out.printf(
                "%s: reproduced with %s.%n",
                knownBug.fixedVersion(), seeds(withFix, exhibit.withFix().runs().size()));
        out.println(exhibit.conclusion());
        for (Doubt doubt : exhibit.doubts())
            if (doubt.level() != Level.ASSUMPTION) out.println(doubt.describe());
        out.flush();
        var json =
                new JsonObject()
                        .put("scenario", knownBug.name())
                        .put("seedsReproducedWithOldRule", withBug)
                        .put("seedsReproducedWithFixedRule", withFix)
                        .put(
                                "result",
                                new JsonObject()
                                        .put("outcome", exhibit.outcome().label())
                                        .put(
                                                "doubts",
                                                exhibit.doubts().stream()
                                                        .map(Doubt::toJson)
                                                        .toList()));
        JsonReport.putAll(out, json.members());
        if (directory.isPresent())
            new OutputDirectory(directory.get()).writeSummary(results.variants(), json);
    }

    private static String seeds(SortedSet<Long> reproduced, int runCount) {
        if (reproduced.isEmpty()) return "none of " + runCount + " seeds";
        if (reproduced.size() == runCount) return "each of " + runCount + " seeds";
        List<String> listedSeeds =
                reproduced.stream()
                        .limit(MAX_SEEDS_LISTED)
                        .map(seed -> Long.toString(seed))
                        .toList();
        String ellipsis = reproduced.size() > listedSeeds.size() ? ", …" : "";
        return "%s of %s seeds: %s%s"
                .formatted(reproduced.size(), runCount, String.join(", ", listedSeeds), ellipsis);
    }
}
