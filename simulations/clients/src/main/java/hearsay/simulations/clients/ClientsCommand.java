package hearsay.simulations.clients;

import hearsay.simulations.clients.application.ApplicationRun;
import hearsay.simulations.clients.application.ServerView;
import hearsay.simulations.clients.driver.Installer;
import hearsay.simulations.clients.driver.Manifest;
import hearsay.simulations.clients.driver.Settings;
import hearsay.simulations.clients.input.Keywords;
import hearsay.simulations.clients.report.EarlierResults;
import hearsay.simulations.clients.report.ReportDirectory;
import hearsay.simulations.clients.report.Results;
import hearsay.simulations.clients.report.TextTables;
import hearsay.simulations.clients.run.Cell;
import hearsay.simulations.clients.run.Limits;
import hearsay.simulations.clients.run.TableRun;
import hearsay.simulations.clients.servers.ProxiedTestbed;
import hearsay.simulations.clients.servers.SituationGroup;
import hearsay.simulations.clients.situation.Situation;
import hearsay.simulations.clients.situation.Situations;
import hearsay.simulations.clients.situation.TimedFault;
import hearsay.simulations.clients.verdict.CellVerdict;
import hearsay.simulations.clients.verdict.Judgement;
import hearsay.simulations.console.CommandFailedException;
import hearsay.simulations.console.JsonObject;
import hearsay.simulations.console.JsonOption;
import hearsay.simulations.console.JsonReport;
import hearsay.simulations.console.OutputPath;
import hearsay.simulations.console.OwnedFiles;
import hearsay.simulations.console.ProgramVersion;
import hearsay.simulations.console.Table;
import hearsay.simulations.console.TimeOption;
import hearsay.simulations.faults.fault.Quantities;
import hearsay.simulations.faults.fault.Topology;
import hearsay.simulations.faults.testbed.RuntimeKind;
import hearsay.simulations.faults.text.Durations;
import hearsay.simulations.faults.text.InputException;
import hearsay.simulations.testkit.embedded.EmbeddedHosting;
import java.io.IOException;
import java.io.PrintWriter;
import java.lang.management.ManagementFactory;
import java.nio.file.Path;
import java.time.Duration;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Collectors;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/// `hearsay check clients`.
@Command(
        name = "clients",
        mixinStandardHelpOptions = true,
        sortOptions = false,
        description = {
            "Puts client libraries through failovers, lost replies and redirections, and judges them by the servers' command log."
                    + " Installs the libraries on first use. With --app, runs the situations against your own application."
        },
        footer = {
            "Exit codes: 0 nothing wrong; 1 a verdict is wrong; 2 usage error; 4 nothing wrong, but something was not measured; 64 an input file is invalid."
                    + " With --known-bugs or --compare, 1 means that a bug was not reproduced or a verdict differs.",
            "",
            "Example:",
            "  ${ROOT-COMMAND-NAME} check clients jedis lettuce"
        })
public final class ClientsCommand implements Callable<Integer> {

    private static final int INCOMPLETE = 4;
    private static final Duration MAX_TIME = Duration.ofHours(1);

    /// Longer than the 60 s after which several libraries time out by default.
    private static final Duration DEFAULT_WATCH = Duration.ofSeconds(75);

    private static final int MAX_PARALLEL = 256;
    private static final int MAX_IN_PROCESS_NODES = 120;
    private static final int MAX_REAL_SERVERS = 30;

    @Spec private CommandSpec spec = CommandSpec.create();
    @Mixin private final ClientSelection clients = new ClientSelection();

    @Option(names = "--list", description = "Lists the clients and situations.")
    private boolean isListing;

    @Option(
            names = "--situation",
            paramLabel = "NAME",
            split = ",",
            description = "Names, glob patterns or .conf files (default: all).")
    private List<String> situations = List.of();

    @Option(
            names = "--settings",
            paramLabel = "WHICH",
            description =
                    "defaults, tuned or both (default: both; defaults for a plain --driver command).")
    private Optional<String> settings = Optional.empty();

    @Option(
            names = "--known-bugs",
            description =
                    "Runs the affected and the fixed version of each public bug that the drivers list.")
    private boolean runsKnownBugs;

    @Option(
            names = "--real",
            description = "Uses real servers behind the proxy instead of Hearsay's nodes.")
    private boolean isReal;

    @Option(
            names = "--server",
            paramLabel = "PROGRAM",
            description = "The real server (default: redis-server); implies --real.")
    private Optional<String> server = Optional.empty();

    @Option(
            names = "--app",
            paramLabel = "TOPOLOGY",
            description =
                    "Starts a cluster, sentinel or managed group for your own application, and reports what the servers see.")
    private Optional<String> application = Optional.empty();

    @Option(
            names = "--port",
            paramLabel = "PORT",
            description = "With --app, the group's first port (default: 7000; 0 for any).")
    private Optional<Integer> port = Optional.empty();

    @Option(
            names = "--recovery-timeout",
            paramLabel = "TIME",
            converter = TimeOption.WithUnit.class,
            description = "The time that a client has to recover (default: 75s).")
    private Duration watch = DEFAULT_WATCH;

    @Option(
            names = "--start-timeout",
            paramLabel = "TIME",
            converter = TimeOption.WithUnit.class,
            description = "The time that a client has to work before the fault (default: 90s).")
    private Duration startTimeout = Duration.ofSeconds(90);

    @Option(
            names = "--parallel",
            paramLabel = "N",
            description = "Cells to run at once; each needs about 60 MB (default: 96).")
    private int parallel = 96;

    @Option(
            names = "--compare",
            paramLabel = "FILE",
            description = "Lists the verdicts that differ from an earlier results.json.")
    private Optional<Path> earlierFile = Optional.empty();

    @Option(
            names = "--out",
            paramLabel = "DIR",
            description = "The directory of the report (default: clients-report).")
    private Path out = Path.of("clients-report");

    @Option(
            names = "--cache",
            paramLabel = "DIR",
            description = "The directory of the libraries (default: ~/.cache/hearsay/clients).")
    private Optional<Path> cache = Optional.empty();

    @Mixin private final JsonOption json = new JsonOption();

    @Override
    public Integer call() throws IOException, InterruptedException {
        PrintWriter output = spec.commandLine().getOut();
        if (isListing) return list(output);
        if (application.isPresent())
            return runApplication(output, parse("--app", application.get(), Situation.KINDS));
        if (port.isPresent()) throw CommandFailedException.usage("--port needs --app.");
        if (parallel < 1 || parallel > MAX_PARALLEL)
            throw CommandFailedException.usage(
                    "--parallel must be from 1 to %s, but was %s."
                            .formatted(MAX_PARALLEL, parallel));
        if (runsKnownBugs && (!situations.isEmpty() || settings.isPresent()))
            throw CommandFailedException.usage(
                    "--known-bugs chooses the situations and settings itself; leave those options out.");
        var limits =
                new Limits(
                        checkTime("--start-timeout", startTimeout),
                        checkTime("--recovery-timeout", watch),
                        parallel,
                        usesRealServers() ? MAX_REAL_SERVERS : MAX_IN_PROCESS_NODES);
        List<Manifest> manifests = clients.manifests(runsKnownBugs);
        List<Situation> rows =
                situations.isEmpty() ? Situations.table() : Situations.select(situations);
        if (usesRealServers()) rows.forEach(ClientsCommand::checkRealServersCanStage);
        List<Settings> columns = chooseSettings(manifests);
        Optional<EarlierResults> earlier = earlierFile.map(EarlierResults::read);
        SituationGroup.Factory factory = factory(0);
        checkOut();

        try (var plan =
                new Plan(
                        new Installer(
                                cache.orElseGet(Installer::defaultCache), this::showProgress))) {
            if (runsKnownBugs) plan.addKnownBugs(manifests);
            else plan.addTable(manifests, columns, rows);
            plan.skipped()
                    .forEach((name, reason) -> output.println("Skipped " + name + ": " + reason));
            output.flush();
            Results results = runTable(output, plan, factory, limits);
            if (runsKnownBugs) return reportBugs(output, plan, results);
            if (earlier.isPresent()) return reportDifferences(output, earlier.get(), results);
            if (results.count(CellVerdict.WRONG) > 0) return CommandFailedException.FAILED;
            return results.count(CellVerdict.NOT_MEASURED) > 0 || !plan.skipped().isEmpty()
                    ? INCOMPLETE
                    : 0;
        }
    }

    private void checkOut() throws IOException {
        boolean isReport =
                OwnedFiles.hasNearStart(out.resolve("index.html"), "in a failover</title>");
        Optional<String> conflict =
                new OwnedFiles(out, _ -> isReport)
                        .findConflict(List.of("index.html", "table.md", "results.json"));
        if (conflict.isPresent()) throw CommandFailedException.usage(conflict.get());
        OutputPath.findWriteProblem(out)
                .ifPresent(problem -> {
                    throw CommandFailedException.usage(
                            "Cannot write the report: "
                                    + problem
                                    + ". Choose another directory with --out.");
                });
    }

    private int list(PrintWriter output) {
        var clientTable =
                new Table("client", "version", "topologies", "further packages", "remark");
        for (Manifest manifest : clients.manifests(true))
            clientTable.addRow(
                    manifest.name(),
                    manifest.version(),
                    manifest.topologies().stream()
                            .sorted()
                            .map(Keywords::of)
                            .collect(Collectors.joining(" ")),
                    manifest.packages().entrySet().stream()
                            .map(Object::toString)
                            .collect(Collectors.joining(" ")),
                    manifest.isOutdated()
                            ? "outdated: " + manifest.latest() + " has been released"
                            : "");
        var situationTable = new Table("situation", "about");
        for (Situation situation :
                situations.isEmpty() ? Situations.all() : Situations.select(situations))
            situationTable.addRow(situation.name(), situation.about());
        output.print(clientTable + "\n" + situationTable);
        output.flush();
        JsonReport.put(output, "clients", clientTable.toJson());
        JsonReport.put(output, "situations", situationTable.toJson());
        return 0;
    }

    private Results runTable(
            PrintWriter output, Plan plan, SituationGroup.Factory factory, Limits limits)
            throws IOException, InterruptedException {
        List<Cell> cells = plan.cells();
        var results = new Results(cells, commonArguments());
        var report = new ReportDirectory(out, results);
        var done = new AtomicInteger();
        long startedAt = System.nanoTime();
        showProgress(
                "Running %s cells; a client that does not recover is watched for %s."
                        .formatted(cells.size(), Quantities.of(watch)));
        new TableRun(
                        factory,
                        usesRealServers(),
                        limits,
                        line -> showProgress(line.replaceAll("\\p{Cc}+", " ")),
                        result -> {
                            results.add(result);
                            report.writeCell(result);
                            int number = done.incrementAndGet();
                            if (result.judgement().verdict() != CellVerdict.NOT_SUPPORTED)
                                showProgress(
                                        "[%s/%s] %s: %s"
                                                .formatted(
                                                        number,
                                                        cells.size(),
                                                        result.cell()
                                                                .client()
                                                                .manifest()
                                                                .markIfOutdated(result.cell().id()),
                                                        TextTables.summarize(result.judgement())));
                        })
                .run(cells);

        long seconds = TimeUnit.NANOSECONDS.toSeconds(System.nanoTime() - startedAt);
        double load = ManagementFactory.getOperatingSystemMXBean().getSystemLoadAverage();
        int cores = Runtime.getRuntime().availableProcessors();
        String servers = usesRealServers() ? server.orElse("redis-server") : "Hearsay's nodes";
        var summary =
                new JsonObject()
                        .put("servers", servers)
                        .put("seconds", seconds)
                        .put("cores", cores)
                        .put("loadAverage", load)
                        .put("watchMillis", limits.watch().toMillis())
                        .put("skipped", plan.skipped())
                        .put("cells", results.toJson())
                        .put("pairs", results.pairsToJson());
        String conditions =
                "Run on %s against %s by Hearsay %s, in %s s on %s cores at a load of %s. Clients had %s to recover."
                        .formatted(
                                LocalDate.now(ZoneOffset.UTC),
                                servers,
                                ProgramVersion.version(),
                                seconds,
                                cores,
                                Durations.formatDecimal(load, 1),
                                Quantities.of(watch));
        report.writeSummary(conditions, plan.skipped(), summary);
        JsonReport.putAll(output, summary.members());
        if (!runsKnownBugs && !cells.isEmpty())
            output.println("\n" + TextTables.forTerminal(results));
        if (!runsKnownBugs) TextTables.totals(results).forEach(output::println);
        output.println(
                "Finished in "
                        + seconds
                        + " s. Report, with wire logs and the drivers' output: "
                        + report.index());
        output.flush();
        return results;
    }

    private static int reportBugs(PrintWriter output, Plan plan, Results results) {
        var table =
                new Table(
                        "client",
                        "situation",
                        "affected",
                        "shows",
                        "fixed",
                        "then",
                        "reproduced",
                        "bug");
        int reproduced = 0;
        int wrong = 0;
        for (var pair : plan.bugs()) {
            var bug = pair.bug();
            Judgement affected =
                    results.find(pair.affected().client(), pair.affected().situation())
                            .orElseThrow()
                            .judgement();
            Judgement fixed =
                    results.find(pair.fixed().client(), pair.fixed().situation())
                            .orElseThrow()
                            .judgement();
            boolean isFixed =
                    fixed.verdict() == CellVerdict.CORRECT
                            || (fixed.verdict() == CellVerdict.TRADE_OFF
                                    && !fixed.has(bug.finding()));
            boolean isReproduced = affected.has(bug.finding()) && isFixed;
            boolean isWrong =
                    affected.observations().stream()
                            .anyMatch(
                                    each -> each.finding() == bug.finding() && !each.isTradeOff());
            if (isReproduced) reproduced++;
            if (isReproduced && isWrong) wrong++;
            String answer = isWrong ? "yes" : "as a trade-off";
            table.addRow(
                    pair.manifest().name(),
                    bug.situation(),
                    bug.affected(),
                    affected.label(),
                    bug.fixed(),
                    fixed.label(),
                    isReproduced ? answer : "no",
                    bug.link());
        }
        output.println(
                "\n%s%s of %s bugs show in the affected version and not in the fixed one: %s as wrong, %s as a trade-off."
                        .formatted(
                                table, reproduced, plan.bugs().size(), wrong, reproduced - wrong));
        output.flush();
        JsonReport.put(output, "bugs", table.toJson());
        if (reproduced < plan.bugs().size()) return CommandFailedException.FAILED;
        return plan.skipped().isEmpty() ? 0 : INCOMPLETE;
    }

    private static int reportDifferences(
            PrintWriter output, EarlierResults earlier, Results results) {
        List<String> differences = earlier.differences(results);
        int common = earlier.common(results).size();
        List<String> otherTimes = earlier.otherTimeClasses(results);
        otherTimes.forEach(output::println);
        differences.forEach(output::println);
        output.println(
                "%s of %s cells that both runs have differ in their verdict or main finding, and %s only in their time class."
                        .formatted(differences.size(), common, otherTimes.size()));
        output.flush();
        JsonReport.put(output, "differences", differences);
        JsonReport.put(output, "otherTimeClasses", otherTimes);
        if (!differences.isEmpty()) return CommandFailedException.FAILED;
        return common == 0 ? INCOMPLETE : 0;
    }

    private int runApplication(PrintWriter output, Topology.Kind topology)
            throws IOException, InterruptedException {
        if (!clients.isEmpty()
                || runsKnownBugs
                || usesRealServers()
                || settings.isPresent()
                || earlierFile.isPresent())
            throw CommandFailedException.usage(
                    "--app needs no driver, and takes only --situation, --port, --recovery-timeout, --out and --json.");
        int firstPort = port.orElse(Situation.FIRST_PORT);
        if (firstPort < 0 || firstPort > 55_000)
            throw CommandFailedException.usage(
                    "--port must be from 0 to 55000, but was " + firstPort + ".");
        List<Situation> selected =
                (situations.isEmpty() ? Situations.table() : Situations.select(situations))
                        .stream()
                                .filter(situation ->
                                        situation.suitsApplications()
                                                && situation.topology().kind() == topology)
                                .toList();
        if (selected.isEmpty())
            throw CommandFailedException.usage(
                    "None of these situations has the topology %s and a workload of the kind application."
                            .formatted(Keywords.of(topology)));
        checkOut();
        var views = new ArrayList<ServerView>();
        try (var run =
                new ApplicationRun(
                        topology, factory(firstPort), checkTime("--recovery-timeout", watch))) {
            output.println(
                    "Point your application at %s, and keep it busy. Situations to run: %s."
                            .formatted(run.describeAddresses(), selected.size()));
            output.flush();
            for (Situation situation : selected) {
                ServerView view = run.run(situation);
                views.add(view);
                // An interrupted run keeps the situations that it has finished.
                ReportDirectory.writeApplication(out, views);
                JsonReport.add(output, "situations", view.toJson());
                output.println(view.describe());
                output.flush();
            }
        } catch (IllegalStateException e) {
            throw new CommandFailedException("The servers failed: " + e.getMessage());
        }
        CellVerdict verdict = ServerView.verdictOf(views);
        output.println(ServerView.summarize(views));
        output.println("Report: " + out.resolve("index.html"));
        output.flush();
        JsonReport.put(output, "verdict", Keywords.of(verdict));
        if (verdict == CellVerdict.WRONG) return CommandFailedException.FAILED;
        return verdict == CellVerdict.CORRECT ? 0 : INCOMPLETE;
    }

    private boolean usesRealServers() {
        return isReal || server.isPresent();
    }

    private static void checkRealServersCanStage(Situation situation) {
        for (TimedFault each : situation.faults()) {
            Optional<String> refusal = RuntimeKind.CLIENTS_ON_REDIS_SERVER.refusal(each.fault());
            if (refusal.isPresent()) throw new InputException(situation.source(), refusal.get());
        }
    }

    private SituationGroup.Factory factory(int firstPort) {
        if (!usesRealServers()) return SituationGroup.inProcess(new EmbeddedHosting(), firstPort);
        String program = server.orElse("redis-server");
        if (Installer.isOnPath(program)) return ProxiedTestbed.factory(program);
        throw CommandFailedException.usage(
                "There is no program '"
                        + program
                        + "'. Install Redis 7 or newer, or name it with --server.");
    }

    private List<Settings> chooseSettings(List<Manifest> manifests) {
        String choice =
                settings.orElse(
                        manifests.stream().allMatch(manifest -> manifest.settings().isEmpty())
                                ? "defaults"
                                : "both");
        if (!List.of("defaults", "tuned", "both").contains(choice))
            throw CommandFailedException.usage(
                    "--settings must be defaults, tuned or both, but was '" + choice + "'.");
        return choice.equals("both")
                ? List.of(Settings.values())
                : List.of(parse("--settings", choice, List.of(Settings.values())));
    }

    private List<String> commonArguments() {
        var arguments = new ArrayList<String>();
        if (isReal) arguments.add("--real");
        server.ifPresent(program -> arguments.addAll(List.of("--server", program)));
        if (!watch.equals(DEFAULT_WATCH))
            arguments.addAll(List.of("--recovery-timeout", Quantities.of(watch)));
        return arguments;
    }

    private void showProgress(String line) {
        PrintWriter errors = spec.commandLine().getErr();
        errors.println(line);
        errors.flush();
    }

    private static <E extends Enum<E>> E parse(String option, String word, List<E> constants) {
        try {
            return Keywords.parse(option, word, constants);
        } catch (IllegalArgumentException e) {
            throw CommandFailedException.usage(e.getMessage() + ".");
        }
    }

    private static Duration checkTime(String option, Duration time) {
        if (time.toSeconds() >= 2 && time.compareTo(MAX_TIME) <= 0) return time;
        throw CommandFailedException.usage(
                "%s must be a time from 2s to 1h, but was %s."
                        .formatted(option, Quantities.of(time)));
    }
}
