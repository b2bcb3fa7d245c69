package hearsay.simulations.simulator.command.specification;

import hearsay.simulations.console.InterruptHook;
import hearsay.simulations.console.JsonOption;
import hearsay.simulations.console.JsonReport;
import hearsay.simulations.console.OutputPath;
import hearsay.simulations.console.ShellQuoting;
import hearsay.simulations.console.Table;
import hearsay.simulations.simulator.answer.Verdict;
import hearsay.simulations.simulator.command.sim.ClassPathOption;
import hearsay.simulations.simulator.command.sim.CriteriaOptions;
import hearsay.simulations.simulator.command.sim.ScenarioGuard;
import hearsay.simulations.simulator.command.sim.SeedProgressBar;
import hearsay.simulations.simulator.command.sim.SeedsOption;
import hearsay.simulations.simulator.experiment.runner.Experiment;
import hearsay.simulations.simulator.experiment.runner.Results;
import hearsay.simulations.simulator.experiment.runner.SeedRange;
import hearsay.simulations.simulator.experiment.runner.SeedResult;
import hearsay.simulations.simulator.experiment.runner.VariantResults;
import hearsay.simulations.simulator.output.page.ReportOption;
import hearsay.simulations.simulator.run.scenario.Scenario;
import hearsay.simulations.simulator.world.RulesPlan;
import hearsay.simulations.syntax.InvalidScenarioException;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/// `hearsay check protocol`.
@Command(
        name = "protocol",
        sortOptions = false,
        mixinStandardHelpOptions = true,
        header = "Tests the rules of Cluster, Sentinel and replication, in virtual time.",
        exitCodeListHeading = "%nExit codes:%n",
        exitCodeList = {
            "0:each test passed, or failed where it is marked to",
            "1:a test failed; with --baseline, a test did worse than on the baseline",
            "2:the command line is invalid",
            "4:a test is undecided",
            "64:a test is invalid, or cannot run on a server",
            "70:an internal error occurred"
        },
        footer = {
            "",
            "Examples:",
            "  ${ROOT-COMMAND-NAME} check protocol election",
            "  ${ROOT-COMMAND-NAME} check protocol --server valkey-server --report protocol.html",
            "  ${ROOT-COMMAND-NAME} check protocol --baseline old/valkey-server --server src/valkey-server",
            "  ${ROOT-COMMAND-NAME} check protocol my-tests --seeds 100 --junit results.xml"
        })
public final class ProtocolCommand implements Callable<Integer> {

    private static final int MAX_SEEDS = 10_000;

    @Spec private CommandSpec spec = CommandSpec.create();

    @Parameters(
            arity = "0..*",
            paramLabel = "TESTS",
            description =
                    "Your files or directories, or sections or tests of the specification (default: all of it).")
    private List<String> names = new ArrayList<>();

    @Option(
            names = "--server",
            paramLabel = "PROGRAM",
            description =
                    "A real redis-server or valkey-server (Linux), or a version of the model such as valkey-9.1.0. Each gets a column (default: the model of redis-7.2.11, or of the version in a test). NAME=PROGRAM names the column, and PROGRAM@9.1.0 states the release of a development build.")
    private List<String> serverNames = new ArrayList<>();

    @Option(
            names = "--baseline",
            paramLabel = "PROGRAM",
            description =
                    "The build without your patch, in the form of --server. Only a test that does worse than on it counts as a failure.")
    private @Nullable String baseline;

    @Option(
            names = "--seeds",
            paramLabel = SeedsOption.LABEL,
            converter = SeedsOption.Converter.class,
            description =
                    "Runs each test with this many seeds, or with this range (default: 1, or 30 for a test with a limit).")
    private Optional<SeedsOption> seeds = Optional.empty();

    @Option(
            names = "--seed",
            paramLabel = "N",
            description = "The first seed (default: the test's own, or 1).")
    private @Nullable Long firstSeed;

    @Option(
            names = "--set",
            paramLabel = "KEY=VALUE",
            description = "Sets a parameter of every test, such as latency=10ms; may be repeated.")
    private Map<String, String> settings = new LinkedHashMap<>();

    @Option(
            names = "--list",
            description =
                    "Lists the tests with their rules, and the manuals' rules and the fixed bugs that they cover.")
    private boolean isListing;

    @Option(
            names = "--junit",
            paramLabel = "FILE.xml",
            description = "Writes the results as JUnit XML.")
    private @Nullable Path junitFile;

    @Option(
            names = "--all",
            description = "Lists every test, also in a long table, and adds the assumptions.")
    private boolean showAll;

    @Mixin private ClassPathOption classPath = new ClassPathOption();

    @Mixin private CriteriaOptions criteria = new CriteriaOptions();

    @Mixin JsonOption jsonOption = new JsonOption();

    @Mixin private ReportOption report = new ReportOption();

    @Override
    public Integer call() throws IOException, InterruptedException {
        validateOptions();
        PrintWriter out = spec.commandLine().getOut();
        try {
            classPath.install();
            List<ServerColumn> servers =
                    ServerColumn.parseAll(
                            Optional.ofNullable(baseline),
                            serverNames.isEmpty() ? List.of("model") : serverNames);
            var programs =
                    servers.stream().flatMap(column -> column.server().program().stream()).toList();
            boolean areAllReal = programs.size() == servers.size();
            var values = new TreeMap<>(settings);
            if (isListing) return list(ProtocolTest.load(names, values, areAllReal), out);
            var guard =
                    new ScenarioGuard(
                            ScenarioGuard.Mode.RUN, programs, spec.commandLine().getErr());
            List<ProtocolTest> tests =
                    ProtocolTest.load(names, name -> guard.read(name, values, areAllReal));
            return finish(runAll(tests, servers, out), out);
        } finally {
            out.flush();
        }
    }

    private void validateOptions() {
        seeds.ifPresent(chosen -> chosen.checkAgainstSeed(spec));
        int seedCount = seeds.map(SeedsOption::count).orElse(1);
        String error = report.validationError();
        if (baseline != null && serverNames.isEmpty())
            error = "--baseline needs a --server to compare with it.";
        if (seedCount > MAX_SEEDS)
            error = "--seeds must be from 1 to %s, but was %s.".formatted(MAX_SEEDS, seedCount);
        if (junitFile != null)
            error =
                    Files.isDirectory(junitFile)
                            ? "--junit must be a file, but is a directory: " + junitFile + "."
                            : OutputPath.findWriteProblem(junitFile.resolveSibling(""))
                                    .map(problem -> "--junit: " + problem + ".")
                                    .orElse(error);
        if (!error.isEmpty()) throw new ParameterException(spec.commandLine(), error);
    }

    private static int list(List<ProtocolTest> tests, PrintWriter out) {
        var table = new Table("name", "rule");
        tests.forEach(test -> table.addRow(test.name(), test.scenario().description()));
        out.print(table);
        JsonReport.put(out, "rules", table.toJson());
        List<SourceTable> sources = SourceTable.covering(tests);
        sources.forEach(source -> out.print("\n" + source.toText()));
        JsonReport.put(out, "sources", sources.stream().map(SourceTable::toJson).toList());
        return 0;
    }

    private SeedRange seedsFor(Scenario test) {
        if (seeds.isEmpty() && firstSeed == null) return SeedRange.defaultFor(test);
        return seeds.orElse(SeedsOption.ofCount(1))
                .toRange(firstSeed != null ? firstSeed : test.seed().orElse(1));
    }

    /// @throws InvalidScenarioException naming each test that one of the servers cannot run
    private List<RuleRuns> plan(List<ProtocolTest> tests, List<ServerColumn> servers) {
        List<RuleRuns> runs = new ArrayList<>();
        List<InvalidScenarioException.Problem> mistakes = new ArrayList<>();
        for (ProtocolTest test : tests) {
            var scenario = criteria.applyTo(test.scenario());
            SeedRange range = seedsFor(scenario);
            try {
                for (ServerColumn server : servers)
                    runs.add(server.plan(scenario, range, report.isRequested()));
            } catch (InvalidScenarioException e) {
                for (var problem : e.problems())
                    mistakes.add(
                            new InvalidScenarioException.Problem(
                                    test.name(), 0, problem.toString()));
            }
        }
        if (!mistakes.isEmpty()) throw new InvalidScenarioException(mistakes);
        return runs;
    }

    private RuleTable runAll(List<ProtocolTest> tests, List<ServerColumn> servers, PrintWriter out)
            throws IOException, InterruptedException {
        List<RuleRuns> runs = plan(tests, servers);

        // CI must not publish the results of an earlier command if this one is interrupted.
        if (junitFile != null && Files.isRegularFile(junitFile))
            Files.write(junitFile, new byte[0]);

        List<RuleTable.Row> rows = Collections.synchronizedList(new ArrayList<>());
        List<RuleTable.Cell> cells = new ArrayList<>();
        var logs =
                new LogDirectory(Optional.ofNullable(junitFile).or(() -> report.path(spec.name())));
        var bar =
                new SeedProgressBar(
                        "protocol",
                        runs.stream().mapToInt(each -> each.variant().seeds().count()).sum(),
                        spec.commandLine().getErr());
        var collector =
                new Experiment.Listener() {
                    private CheckCounts baselineCounts = new CheckCounts();

                    @Override
                    public void onRun(SeedResult run) {
                        bar.onComplete(run);
                    }

                    @Override
                    public void onFinish(int variant, VariantResults results) {
                        ProtocolTest test = tests.get(rows.size());
                        ServerColumn server = servers.get(cells.size());
                        RuleRuns finished = runs.get(variant);
                        CheckCounts counts = finished.finishCounts(results.verdict());
                        if (server.isBaseline()) baselineCounts = counts;

                        var comparison =
                                compare(servers.getFirst(), server, baselineCounts, counts);
                        RuleTable.Cell cell = cellOf(test, server, finished, results, comparison);
                        if (cell.needsEvidence()) {
                            RunEvidence evidence = finished.evidenceOf(cell.result().seed());
                            cell = cell.with(FailureReport.save(test, server, evidence, logs));
                        }
                        finished.discardEvidence();
                        cells.add(cell);
                        if (cells.size() < servers.size()) return;

                        rows.add(new RuleTable.Row(test, List.copyOf(cells)));
                        JsonReport.add(out, "rules", rows.getLast().toJson(false));
                        cells.clear();
                    }
                };
        Results results;
        try (bar;
                var _ = InterruptHook.open(() -> printPartial(List.copyOf(rows), out))) {
            results =
                    new Experiment(runs.stream().map(RuleRuns::variant).toList())
                            .listener(collector)
                            .keepingOnlyVerdicts()
                            .run();
        }
        var arguments = new ArrayList<>(names);
        if (baseline != null) arguments.addAll(List.of("--baseline", baseline));
        serverNames.forEach(name -> arguments.addAll(List.of("--server", name)));
        if (firstSeed != null) arguments.addAll(List.of("--seed", firstSeed.toString()));
        arguments.addAll(criteria.criteria().toArguments());
        seeds.ifPresent(chosen -> arguments.addAll(List.of("--seeds", chosen.toString())));
        arguments.add("--report");
        Verdict verdict = RuleTable.verdictOf(rows, results.verdict(), runs);
        var table = new RuleTable(servers, rows, verdict, command(arguments.stream(), settings));
        return baseline == null ? table : table.judgedByBaseline();
    }

    private static void printPartial(List<RuleTable.Row> rows, PrintWriter out) {
        var table = new Table("Interrupted after these tests:");
        for (RuleTable.Row row : rows)
            table.addRow(
                    Stream.concat(
                                    Stream.of(row.test().name()),
                                    row.cells().stream().map(RuleTable.Cell::label))
                            .toArray(String[]::new));
        out.append(table.toString()).flush();
    }

    private static Optional<BaselineComparison> compare(
            ServerColumn first,
            ServerColumn server,
            CheckCounts baselineCounts,
            CheckCounts counts) {
        if (!first.isBaseline()) return Optional.empty();
        return Optional.of(
                server.isBaseline()
                        ? BaselineComparison.BASELINE
                        : BaselineComparison.of(
                                baselineCounts,
                                counts,
                                server.server().eventsLostSince(first.server())));
    }

    private RuleTable.Cell cellOf(
            ProtocolTest test,
            ServerColumn server,
            RuleRuns runs,
            VariantResults results,
            Optional<BaselineComparison> comparison) {
        RuleResult result = runs.resultOf(results, comparison.flatMap(BaselineComparison::seed));
        var arguments =
                Stream.of(
                        test.name(),
                        "--server",
                        server.argument(),
                        "--seed",
                        Long.toString(result.seed()),
                        "--report");
        Map<String, String> used = new LinkedHashMap<>(settings);
        if (server.isBaseline() && test.scenario().world().rules().isPresent()) {
            used.remove(RulesPlan.KEY);
            used.put("world." + RulesPlan.KEY, "redis");
        }
        return new RuleTable.Cell(
                result,
                results.scenario().world().describeServers(),
                command(Stream.concat(arguments, criteria.criteria().toArguments().stream()), used),
                comparison,
                results.verdict().doubts(),
                Optional.empty());
    }

    private String command(Stream<String> arguments, Map<String, String> values) {
        return Stream.concat(
                        Stream.concat(arguments, classPath.toArguments().stream()),
                        values.entrySet().stream()
                                .flatMap(entry ->
                                        Stream.of(
                                                "--set", entry.getKey() + "=" + entry.getValue())))
                .map(ShellQuoting::quote)
                .collect(Collectors.joining(" ", spec.qualifiedName() + " ", ""));
    }

    private int finish(RuleTable table, PrintWriter out) throws IOException {
        new RuleAnswer(table, showAll).toText().print(out);
        JsonReport.put(out, "servers", table.servers().stream().map(ServerColumn::label).toList());
        JsonReport.put(out, "warnings", table.warnings());
        if (JsonReport.isRequested(out)) JsonReport.put(out, "sources", table.sources());
        if (junitFile != null) JUnitXml.write(table, junitFile);
        report.write(table, out);
        JsonReport.put(out, "result", table.verdict().toJson());
        return table.verdict().exitCode();
    }
}
