package hearsay.simulations.specification;

import hearsay.simulations.answer.Outcome;
import hearsay.simulations.binary.ServerException;
import hearsay.simulations.runner.WorldPool;
import hearsay.simulations.console.JsonOption;
import hearsay.simulations.console.JsonReport;
import hearsay.simulations.console.OutputPath;
import hearsay.simulations.console.ShellQuoting;
import hearsay.simulations.console.Table;
import hearsay.simulations.page.ReportOption;
import hearsay.simulations.scenario.Scenario;
import hearsay.simulations.scenario.ScenarioRun;
import hearsay.simulations.specification.RuleResult.Status;
import hearsay.simulations.story.BadStory;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import java.util.concurrent.Future;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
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
            "1:a test failed",
            "2:the command line is invalid",
            "4:a test could not tell",
            "64:a test is invalid, or cannot run on a server"
        },
        footer = {
            "",
            "Examples:",
            "  ${ROOT-COMMAND-NAME} check protocol election",
            "  ${ROOT-COMMAND-NAME} check protocol --server valkey-server --report protocol.html",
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
                    "A real redis-server or valkey-server (Linux), or a version of the model such as valkey-9.1.0. Each gets a column (default: the model of redis-7.2.11, or of the version in a test).")
    private List<String> serverNames = new ArrayList<>();

    @Option(
            names = "--seeds",
            paramLabel = "N",
            description = "Runs each test with this many seeds (default: 1).")
    private int seedCount = 1;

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

    @Option(names = "--list", description = "Lists the tests with their rules.")
    private boolean isListing;

    @Option(
            names = "--junit",
            paramLabel = "FILE.xml",
            description = "Writes the results as JUnit XML.")
    private @Nullable Path junitFile;

    @Mixin JsonOption jsonOption = new JsonOption();

    @Mixin private ReportOption report = new ReportOption();

    @Override
    public Integer call() throws IOException, InterruptedException {
        validateOptions();
        PrintWriter out = spec.commandLine().getOut();
        try {
            List<TestedServer> servers =
                    (serverNames.isEmpty() ? Stream.of("model") : serverNames.stream())
                            .map(TestedServer::find)
                            .toList();
            List<ProtocolTest> tests =
                    ProtocolTest.load(
                            names,
                            new TreeMap<>(settings),
                            servers.stream().allMatch(server -> server.program().isPresent()));
            return isListing ? list(tests, out) : finish(runAll(tests, servers, out), out);
        } catch (BadStory e) {
            spec.commandLine().getErr().println(e.text());
            return BadStory.EXIT_CODE;
        } finally {
            out.flush();
        }
    }

    private void validateOptions() {
        String error = report.validationError();
        if (seedCount < 1 || seedCount > MAX_SEEDS)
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
        return 0;
    }

    private RuleTable runAll(List<ProtocolTest> tests, List<TestedServer> servers, PrintWriter out)
            throws InterruptedException {
        List<Scenario> scenarios =
                tests.stream()
                        .flatMap(test ->
                                servers.stream().map(server -> server.apply(test.scenario())))
                        .toList();
        int nameWidth = tests.stream().mapToInt(test -> test.name().length()).max().orElseThrow();
        printRow("", nameWidth, servers.stream().map(TestedServer::label), out);
        List<RuleTable.Row> rows = new ArrayList<>();
        try (var pool =
                new WorldPool(
                        scenarios.stream()
                                .mapToInt(each -> WorldPool.maxParallelism(each, WorldPool.CORES))
                                .min()
                                .orElseThrow())) {
            Queue<Future<RuleResult>> pending = new ArrayDeque<>();
            for (int i = 0; i < scenarios.size(); i++) {
                Scenario scenario = scenarios.get(i);
                TestedServer server = servers.get(i % servers.size());
                pending.add(pool.submit(() -> runSeeds(scenario, server)));
            }
            for (ProtocolTest test : tests) {
                List<RuleTable.Cell> cells = new ArrayList<>();
                for (TestedServer server : servers) {
                    RuleResult result = WorldPool.await(pending.remove());
                    cells.add(
                            new RuleTable.Cell(
                                    result,
                                    command(
                                            Stream.of(
                                                    test.name(),
                                                    "--server",
                                                    server.name(),
                                                    "--seed",
                                                    Long.toString(result.seed()),
                                                    "--report"))));
                }
                printRow(
                        test.name(),
                        nameWidth,
                        cells.stream()
                                .map(cell -> cell.result().status())
                                .map(status ->
                                        status == Status.FAILED ? status.name() : status.label()),
                        out);
                rows.add(new RuleTable.Row(test, cells));
                JsonReport.add(out, "rules", rows.getLast().toJson(false));
            }
        }
        var arguments = new ArrayList<>(names);
        serverNames.forEach(name -> arguments.addAll(List.of("--server", name)));
        if (firstSeed != null) arguments.addAll(List.of("--seed", firstSeed.toString()));
        arguments.addAll(List.of("--seeds", Integer.toString(seedCount), "--report"));
        return new RuleTable(servers, rows, command(arguments.stream()));
    }

    private static void printRow(
            String name, int nameWidth, Stream<String> cells, PrintWriter out) {
        out.println(
                (name
                                + " ".repeat(nameWidth - name.length())
                                + cells.map("  %-21s"::formatted).collect(Collectors.joining()))
                        .stripTrailing());
        out.flush();
    }

    private RuleResult runSeeds(Scenario scenario, TestedServer server) {
        long first = firstSeed != null ? firstSeed : scenario.seed().orElse(1);
        RuleResult worst =
                RuleResult.worstOf(
                        LongStream.range(0, seedCount)
                                .mapToObj(index ->
                                        run(
                                                scenario,
                                                server,
                                                first + index,
                                                index == 0 && report.isRequested()))
                                .toList());
        if (worst.seed() == first || !report.isRequested()) return worst;
        return new RuleResult(
                worst.status(),
                worst.seed(),
                worst.detail(),
                run(scenario, server, worst.seed(), true).diagram());
    }

    private static RuleResult run(
            Scenario scenario, TestedServer server, long seed, boolean needsDiagram) {
        try {
            return RuleResult.of(
                    ScenarioRun.of(scenario, seed), server.releaseIn(scenario), needsDiagram);
        } catch (ServerException e) {
            return new RuleResult(
                    Status.CANNOT_TELL, seed, String.valueOf(e.getMessage()), Optional.empty());
        }
    }

    private String command(Stream<String> arguments) {
        return Stream.concat(
                        arguments,
                        settings.entrySet().stream()
                                .flatMap(entry ->
                                        Stream.of(
                                                "--set", entry.getKey() + "=" + entry.getValue())))
                .map(ShellQuoting::quote)
                .collect(Collectors.joining(" ", spec.qualifiedName() + " ", ""));
    }

    private int finish(RuleTable table, PrintWriter out) throws IOException {
        for (var row : table.rows())
            for (int server = 0; server < row.cells().size(); server++) {
                RuleTable.Cell cell = row.cells().get(server);
                if (cell.result().status() == Status.PASSED) continue;
                out.printf(
                        "%n%s, %s: %s%n",
                        row.test().name(),
                        table.servers().get(server).label(),
                        cell.result().status().label());
                out.print(cell.result().detail().indent(4));
                if (cell.result().status().compareTo(Status.CANNOT_TELL) >= 0)
                    out.println("    see it: " + cell.command());
            }
        out.printf("%n%s%n", table.summary());
        JsonReport.put(out, "servers", table.servers().stream().map(TestedServer::label).toList());
        if (junitFile != null) JUnitXml.write(table, junitFile);
        report.write(table, out);
        if (table.has(Status.FAILED)) return Outcome.VIOLATED.exitCode();
        return (table.has(Status.CANNOT_TELL) ? Outcome.INCONCLUSIVE : Outcome.PASSED).exitCode();
    }
}
