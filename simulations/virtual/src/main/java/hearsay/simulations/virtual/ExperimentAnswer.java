package hearsay.simulations.virtual;

import hearsay.simulations.console.ShellQuoting;
import hearsay.simulations.console.statistics.Sample;
import hearsay.simulations.observer.eventlog.EventLog;
import hearsay.simulations.observer.eventlog.EventLogFormatter;
import hearsay.simulations.simulator.answer.Outcome;
import hearsay.simulations.simulator.answer.TimelineText;
import hearsay.simulations.simulator.command.specification.RuleResult;
import hearsay.simulations.simulator.experiment.rerun.SecondRuns;
import hearsay.simulations.simulator.experiment.runner.Candidate;
import hearsay.simulations.simulator.experiment.runner.Results;
import hearsay.simulations.simulator.experiment.runner.SeedResult;
import hearsay.simulations.simulator.experiment.runner.Sweep;
import hearsay.simulations.simulator.experiment.runner.Variant;
import hearsay.simulations.simulator.experiment.runner.VariantResults;
import hearsay.simulations.simulator.judge.invariant.InvariantResult;
import hearsay.simulations.simulator.judge.limit.Judgement;
import hearsay.simulations.simulator.judge.limit.LimitSyntax;
import hearsay.simulations.simulator.judge.metric.MetricId;
import hearsay.simulations.simulator.judge.metric.Reading;
import hearsay.simulations.simulator.output.page.ManyRunsData;
import hearsay.simulations.simulator.output.page.PageData;
import hearsay.simulations.simulator.output.page.RunData;
import hearsay.simulations.simulator.output.page.SavedPage;
import hearsay.simulations.simulator.output.report.AnswerText;
import hearsay.simulations.simulator.output.report.CommandLineBuilder;
import hearsay.simulations.simulator.output.report.MetricTable;
import hearsay.simulations.simulator.output.report.OutputDirectory;
import hearsay.simulations.simulator.output.report.SeedsPage;
import hearsay.simulations.simulator.output.report.SweepReport;
import hearsay.simulations.simulator.output.report.ViolationFormatter;
import hearsay.simulations.simulator.world.WorldPlan;
import hearsay.simulations.simulator.world.doubt.Doubt;
import hearsay.simulations.testkit.hosting.Experiments;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/// The results of an experiment, in the types that the test kit shares with the simulator.
///
/// @param rule present for a protocol test
/// @param secondRuns completes them when a text or a page is first asked for
record ExperimentAnswer(
        Results results,
        Sweep sweep,
        CommandLineBuilder commands,
        Optional<RuleResult> rule,
        Supplier<SecondRuns> secondRuns)
        implements Experiments.Answer {

    @Override
    public String outcome() {
        return (isInapplicable() ? Outcome.UNDECIDED : results.verdict().outcome()).name();
    }

    private boolean isInapplicable() {
        return rule.filter(result -> result.status() == RuleResult.Status.NOT_APPLICABLE)
                .isPresent();
    }

    @Override
    public String text() {
        Variant first = results.first().variant();
        String servers =
                WorldPlan.describeServers(
                        results.variants().stream().map(each -> each.scenario().world()).toList());
        String origin =
                "%s, seeds %s, on %s: %s\n"
                        .formatted(
                                first.scenario().name(),
                                first.seeds(),
                                servers,
                                rule.map(result -> result.status().label())
                                        .orElse(results.verdict().outcome().label()));
        return JavaWording.of(report()).stripTrailing() + "\n" + origin;
    }

    /// Begins with the reason for the verdict, because build tools show only a failure's first
    /// line.
    private String report() {
        if (rule.isPresent()) return describe(rule.get());
        if (!isCampaign()) return sweepReport().summary() + describeFirstFailure();
        return AnswerText.of(point(), /* showsAll= */ false)
                        .secondRuns(secondRuns.get())
                        .table(new MetricTable(point().runs()).toTable())
                + describeFirstFailure();
    }

    private String describe(RuleResult result) {
        String reason = result.detail().isBlank() ? "" : ": " + result.detail().strip();
        return result.status().label() + reason + "\nreplay: " + command(result.seed());
    }

    private String describeFirstFailure() {
        for (VariantResults point : results.variants())
            for (SeedResult run : point.runs()) {
                if (run.failedVerdicts().isEmpty()) continue;
                if (run.runSummary().isEmpty()
                        && run.failedVerdicts().getFirst()
                                instanceof InvariantResult.Unknown unknown)
                    return "\n" + ViolationFormatter.format(unknown, run.seed());
                return ViolationFormatter.formatAll(
                        point.variant().replay(run.seed()),
                        commandsOf(point.variant()).replayCommand(run.seed()));
            }
        return "";
    }

    @Override
    public List<String> warnings() {
        List<String> warnings = new ArrayList<>(results.verdict().warnings());
        // A test that passes prints no answer, so the harm in its headline would go unseen.
        for (VariantResults point : results.variants())
            if (rule.isEmpty() && point.verdict().hasAllowedFailure())
                warnings.add(
                        (point.label().isEmpty() ? "" : point.label() + ": ")
                                + point.answer().headline().text());
        knownFailure().ifPresent(warnings::add);
        return warnings.stream().map(JavaWording::of).toList();
    }

    @Override
    public List<String> doubts() {
        return results.verdict().doubts().stream()
                .map(Doubt::describe)
                .map(JavaWording::of)
                .toList();
    }

    @Override
    public Optional<String> knownFailure() {
        return rule.filter(result ->
                        result.status().isKnownFailure()
                                || result.status() == RuleResult.Status.NOT_APPLICABLE)
                .map(result -> result.status().label() + ": " + result.detail());
    }

    @Override
    public ExperimentAnswer at(String name, String value) {
        List<VariantResults> points =
                results.variants().stream()
                        .filter(point -> value.equals(point.variant().settings().get(name)))
                        .toList();
        if (points.isEmpty())
            throw new IllegalArgumentException(
                    "No point has %s=%s. %s"
                            .formatted(
                                    name,
                                    value,
                                    isCampaign()
                                            ? "This experiment has no sweep."
                                            : describePoints()));
        return new ExperimentAnswer(Results.ofEach(points), sweep, commands, rule, secondRuns);
    }

    @Override
    public List<Map<String, String>> passingSettings() {
        if (isInapplicable()) return List.of();
        return results.approved().stream().map(Candidate::settings).toList();
    }

    @Override
    public double[] values(String metric) {
        var id = LimitSyntax.parseMetric(metric);
        List<Reading> readings = point().readingsOf(id);
        if (readings.isEmpty())
            throw new IllegalStateException(
                    "No run needed a failover, or had anything else to measure as %s.\n%s"
                            .formatted(metric, text()));
        long missingCount = readings.stream().filter(reading -> !reading.isMeasured()).count();
        if (missingCount > 0)
            throw new IllegalStateException(
                    "%s of %s runs did not measure %s.\n%s"
                            .formatted(missingCount, readings.size(), metric, text()));
        for (Reading reading : readings)
            if (!id.isNarrow(reading) || leavesLimitUndecided(id, reading))
                throw new IllegalStateException(
                        "A run shows only that %s is %s: %s. Use a limit, which can judge a range.\n%s"
                                .formatted(
                                        metric,
                                        id.unit().formatRange(reading),
                                        reading.why(),
                                        text()));
        return readings.stream().mapToDouble(Reading::value).toArray();
    }

    private boolean leavesLimitUndecided(MetricId id, Reading reading) {
        return !reading.isExact()
                && point().scenario().criteria().limits().stream()
                        .filter(limit -> limit.metric().equals(id))
                        .anyMatch(limit ->
                                limit.judge(point().readingsOf(id)) == Judgement.UNDECIDED);
    }

    @Override
    public double percentile(String metric, double percent) {
        return Sample.of(values(metric)).percentile(percent);
    }

    @Override
    public long worstSeed(String metric) {
        return point().worstSeed(LimitSyntax.parseMetric(metric));
    }

    @Override
    public double worstValue(String metric) {
        return percentile(metric, LimitSyntax.parseMetric(metric).isLowWorse() ? 0 : 100);
    }

    @Override
    public String command(long seed) {
        return commandsOf(point().variant()).replayCommand(seed);
    }

    @Override
    public String timeline(long seed) {
        return String.join("\n", TimelineText.of(point().variant().replay(seed)).format());
    }

    @Override
    public String eventLog(long seed) {
        EventLog log = point().variant().replay(seed).eventLog();
        var text = new StringWriter();
        new EventLogFormatter(log).write(log.entries(), _ -> true, new PrintWriter(text));
        return text.toString();
    }

    @Override
    public void writeReport(Path file) throws IOException {
        new SavedPage(file).write(page());
    }

    private PageData page() {
        if (!isCampaign()) return sweepReport();
        if (knownFailure().isPresent()) {
            long seed = rule.orElseThrow().seed();
            return new RunData(point().variant().replay(seed), command(seed));
        }
        var seeds = new SeedsPage(point(), commandsOf(point().variant()));
        ManyRunsData page = seeds.toPage();
        page.setAnswer(secondRuns.get().addTo(point().answer()));
        seeds.embedWorstRuns(page);
        return page;
    }

    void save(Path directory) throws IOException {
        if (isCampaign()) new OutputDirectory(directory).writeSummary(point());
        else new OutputDirectory(directory).write(sweepReport());
    }

    private SweepReport sweepReport() {
        var command =
                new StringBuilder(commands.seeds(results.first().variant().seeds().toString()));
        for (Sweep.Axis axis : sweep.axes())
            command.append(" --sweep ")
                    .append(
                            ShellQuoting.quote(
                                    axis.name() + "=" + String.join(",", axis.values())));
        return new SweepReport(
                results,
                (variant, seed) -> commandsOf(variant).watchCommandPrefix() + seed,
                command.toString());
    }

    private CommandLineBuilder commandsOf(Variant variant) {
        return commands.withSettings(sweep.settingsOf(variant));
    }

    private boolean isCampaign() {
        return results.first().variant().settings().isEmpty();
    }

    private VariantResults point() {
        if (results.variants().size() > 1)
            throw new IllegalStateException(
                    "Choose one point of the sweep with at(name, value). " + describePoints());
        return results.first();
    }

    private String describePoints() {
        return results.variants().stream()
                .map(VariantResults::label)
                .collect(Collectors.joining("; ", "The points are: ", "."));
    }
}
