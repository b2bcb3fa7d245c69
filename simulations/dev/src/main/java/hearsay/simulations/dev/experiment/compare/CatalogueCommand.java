package hearsay.simulations.dev.experiment.compare;

import hearsay.node.version.ServerVersion;
import hearsay.simulations.console.JsonObject;
import hearsay.simulations.console.JsonReport;
import hearsay.simulations.launcher.deployment.ReportedVersion;
import hearsay.simulations.run.option.ExperimentOptions;
import hearsay.simulations.run.option.NumberOption;
import hearsay.simulations.search.DrawnScenarios;
import hearsay.simulations.simulator.command.sim.ServerOption;
import hearsay.simulations.simulator.command.sim.TerminalRunner;
import hearsay.simulations.simulator.experiment.runner.LocalSeedRunner;
import hearsay.simulations.simulator.experiment.runner.SeedRange;
import hearsay.simulations.simulator.experiment.runner.SeedRuns;
import hearsay.simulations.simulator.experiment.runner.Variant;
import hearsay.simulations.simulator.judge.metric.MetricId;
import hearsay.simulations.simulator.run.RunResult;
import hearsay.simulations.simulator.run.scenario.Scenario;
import hearsay.simulations.simulator.run.syntax.RealServers;
import hearsay.simulations.simulator.run.syntax.ScenarioCatalogue;
import hearsay.simulations.simulator.run.syntax.ScenarioFormatter;
import hearsay.simulations.simulator.world.binary.ServerPlan;
import hearsay.simulations.simulator.world.binary.ServerProgram;
import hearsay.simulations.syntax.InvalidScenarioException;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.LongStream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/// `hearsay dev compare catalogue`: uses a real server in virtual time as the oracle for the model.
@Command(
        name = "catalogue",
        sortOptions = false,
        mixinStandardHelpOptions = true,
        header = "Runs scenarios on the model and on a real server, both in virtual time.",
        description = {
            "A scenario runs on the --server of the version that it names, or else on the first.",
            "A suspected difference gets more seeds. Exits with 1 if verdicts, harms, failovers or the states of the timeline then differ, if the median outage differs by more than 10 %%, or if no scenario could be compared.",
            ""
        },
        footer = {
            "",
            "Example:",
            "  ${ROOT-COMMAND-NAME} dev compare catalogue kill-master --server redis-server"
        })
final class CatalogueCommand implements Callable<Integer> {

    private static final String ROW = "%-34s  %-15s  %-15s  %s%n";

    private static final int MIN_CONFIRMING_SEEDS = 24;
    private static final int MAX_DRAWS = 10_000;

    /// Some drawn scenarios send a real server into an endless loop, in every seed.
    private static final Duration TURN_TIMEOUT = Duration.ofSeconds(5);

    @Spec private CommandSpec spec = CommandSpec.create();

    @Parameters(
            arity = "0..*",
            paramLabel = "SCENARIO",
            description = "Names or files (default: all built-in scenarios outside the museum).")
    private List<String> names = new ArrayList<>();

    @Mixin private ServerOption servers = new ServerOption();

    @Mixin
    private ExperimentOptions options =
            new ExperimentOptions()
                    .withOption(NumberOption.SEEDS, 100)
                    .withOptional(
                            NumberOption.RUNS,
                            "Compares the server with this many runs of its plain processes, in place of the model.")
                    .withSeed();

    @Option(
            names = "--draw",
            paramLabel = "N",
            description =
                    "Compares N short scenarios from the search's generator, which --seed chooses.")
    private int drawCount;

    @Option(names = "--stock", description = "With --draw, the scenarios state no setting.")
    private boolean isStock;

    @Option(
            names = "--out",
            paramLabel = "DIR",
            description = "Saves each scenario and its result here. The same command then resumes.")
    private @Nullable Path directory;

    private final List<ComparisonRow> rows = new ArrayList<>();

    @Override
    public Integer call() throws IOException, InterruptedException {
        if (servers.programs().isEmpty() || servers.programs().contains(Optional.empty()))
            throw options.usageError("Name only real servers, as in --server redis-server.");
        List<ServerProgram> programs =
                servers.programs().stream()
                        .flatMap(Optional::stream)
                        .map(program -> program.withTurnTimeout(TURN_TIMEOUT))
                        .toList();
        List<Scenario> scenarios = scenarios();
        PrintWriter out = spec.commandLine().getOut();
        out.printf(
                isAgainstPlainProcesses()
                        ? "%s seeds of %s, and its plain processes%n%n"
                        : "Medians of at least %s seeds: the model / %s%n%n",
                options.get(NumberOption.SEEDS),
                ServerPlan.describe(servers.programs()));
        out.printf(ROW, "scenario", "outage, ms", "lost writes", "differences (and notes)").flush();
        for (Scenario scenario : scenarios)
            report(scenario, RealServers.choose(scenario, programs), out);
        long sameCount = rows.stream().filter(row -> row.differences().isEmpty()).count();
        out.printf(
                        "%n%s agree, %s differ, %s are refused. In %s, the simulation is safer without a warning.%n",
                        sameCount,
                        rows.size() - sameCount,
                        scenarios.size() - rows.size(),
                        rows.stream().filter(ComparisonRow::isSilentlySafer).count())
                .flush();
        return sameCount == rows.size() && sameCount > 0 ? 0 : 1;
    }

    private boolean isAgainstPlainProcesses() {
        return options.find(NumberOption.RUNS).isPresent();
    }

    private List<Scenario> scenarios() {
        boolean isDrawn = spec.commandLine().getParseResult().hasMatchedOption("--draw");
        if (isStock && !isDrawn) throw options.usageError("--stock requires --draw.");
        if (!isDrawn)
            return (names.isEmpty() ? ScenarioCatalogue.names() : names)
                    .stream().map(name -> ScenarioCatalogue.find(name, new TreeMap<>())).toList();
        if (drawCount < 1 || drawCount > MAX_DRAWS)
            throw options.usageError(
                    "--draw must be from 1 to %s, but was %s.".formatted(MAX_DRAWS, drawCount));
        if (!names.isEmpty())
            throw options.usageError("--draw makes its own scenarios. Remove it, or the names.");
        return LongStream.range(0, drawCount)
                .mapToObj(index -> draw(options.seed() + index))
                .toList();
    }

    private Scenario draw(long seed) {
        if (isStock) return DrawnScenarios.drawStock(seed);
        return isAgainstPlainProcesses()
                ? DrawnScenarios.draw(seed, true)
                : DrawnScenarios.drawWide(seed);
    }

    private void report(Scenario scenario, List<ServerProgram> programs, PrintWriter out)
            throws IOException, InterruptedException {
        var json = new JsonObject().put("name", scenario.name());
        try {
            ComparisonRow row = loadOrCompare(scenario, programs);
            rows.add(row);
            String notes = row.notes().isEmpty() ? "" : " (" + String.join("; ", row.notes()) + ")";
            out.printf(
                    ROW,
                    scenario.name(),
                    row.outage(),
                    row.lostWrites(),
                    ((row.isSilentlySafer() ? "SAFER: " : "")
                                    + String.join("; ", row.differences())
                                    + notes)
                            .strip());
            json.putAll(row.toJson());
        } catch (InvalidScenarioException e) {
            out.printf(
                    ROW,
                    scenario.name(),
                    "",
                    "",
                    "refused: " + e.text().lines().findFirst().orElse(""));
            json.put("refused", e.text());
        }
        out.flush();
        JsonReport.add(out, "scenarios", json);
    }

    private ComparisonRow loadOrCompare(Scenario scenario, List<ServerProgram> programs)
            throws IOException, InterruptedException {
        if (directory == null) return compare(scenario, programs);
        String text = ScenarioFormatter.contentOf(scenario);
        String subject =
                "%s, %s seeds from %s, %s runs, scenario %08x"
                        .formatted(
                                ServerPlan.describe(servers.programs()),
                                options.get(NumberOption.SEEDS),
                                options.seed(),
                                options.find(NumberOption.RUNS).orElse(0),
                                text.hashCode());
        Path file = Files.createDirectories(directory).resolve(scenario.name() + ".compared.json");
        Optional<ComparisonRow> saved = ComparisonRow.load(file, subject);
        if (saved.isPresent()) return saved.get();
        Files.writeString(file.resolveSibling(scenario.name() + ".compared.conf"), text);
        ComparisonRow row = compare(scenario, programs);
        row.save(file, subject);
        return row;
    }

    private ComparisonRow compare(Scenario scenario, List<ServerProgram> programs)
            throws IOException, InterruptedException {
        int seedCount = options.get(NumberOption.SEEDS);
        if (isAgainstPlainProcesses())
            return new PlainComparison(programs.getFirst())
                    .compare(
                            scenario,
                            options.seedRange(),
                            options.get(NumberOption.RUNS),
                            spec.commandLine().getErr());
        ServerVersion version = ReportedVersion.modelOf(programs.getFirst().release());
        Scenario exact =
                scenario.withWorld(scenario.world().withDirective("hearsay-version", version.id()));
        Scenario onBinary = RealServers.apply(exact, programs.stream().map(Optional::of).toList());
        // An invariant that cannot be seen from outside would fail on the model only.
        Scenario onModel = exact.with(onBinary.checkedInvariants());

        var comparison = new ModelComparison(new ArrayList<>(), new ArrayList<>());
        for (int count :
                List.of(seedCount, 2 * seedCount, Math.max(2 * seedCount, MIN_CONFIRMING_SEEDS))) {
            runUpTo(count, onModel, comparison.model());
            runUpTo(count, onBinary, comparison.real());
            if (!comparison.isSuspect() || comparison.isClearlyDifferent()) break;
        }
        return new ComparisonRow(
                comparison.formatMedians(MetricId.OUTAGE),
                comparison.formatMedians(MetricId.LOST_WRITES),
                comparison.differences(),
                comparison.unconfirmed(),
                comparison.isModelSafer() && !comparison.hasWarning());
    }

    private void runUpTo(int count, Scenario scenario, List<ComparedRun> results)
            throws IOException, InterruptedException {
        if (results.size() == count) return;
        var seeds = new SeedRange(options.seed() + results.size(), options.seed() + count - 1);
        Map<Long, List<String>> states = new ConcurrentHashMap<>();
        var runner =
                new LocalSeedRunner(seed -> {
                    RunResult run = SeedRuns.of(scenario, seed);
                    states.put(seed, ComparedRun.statesOf(run));
                    return run;
                });
        TerminalRunner.local(Optional.empty(), spec.commandLine().getErr())
                .run(
                        List.of(Variant.of(scenario, seeds).simulatedBy(runner::runSeed)),
                        /* isChoice= */ false,
                        finished ->
                                finished.first()
                                        .runs()
                                        .forEach(run ->
                                                results.add(
                                                        new ComparedRun(
                                                                run,
                                                                states.getOrDefault(
                                                                        run.seed(), List.of())))));
    }
}
