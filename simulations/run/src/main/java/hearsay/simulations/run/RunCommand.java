package hearsay.simulations.run;

import static hearsay.simulations.run.option.NumberOption.AT_ONCE;
import static hearsay.simulations.run.option.NumberOption.PORT;
import static hearsay.simulations.run.option.NumberOption.RUNS;
import static hearsay.simulations.run.option.NumberOption.SEEDS;
import static hearsay.simulations.run.option.NumberOption.TIMEOUT;

import hearsay.simulations.console.CommandFailedException;
import hearsay.simulations.console.CommandOptions;
import hearsay.simulations.console.JsonReport;
import hearsay.simulations.console.OutputPath;
import hearsay.simulations.console.ProgramName;
import hearsay.simulations.console.ShellQuoting;
import hearsay.simulations.launcher.command.CommandLines;
import hearsay.simulations.launcher.deployment.ReportedVersion;
import hearsay.simulations.launcher.program.LocalSystem;
import hearsay.simulations.run.option.ExperimentOptions;
import hearsay.simulations.run.realtime.PortRangeAllocator;
import hearsay.simulations.run.realtime.ScenarioLauncher;
import hearsay.simulations.run.realtime.WorldKind;
import hearsay.simulations.simulator.answer.Outcome;
import hearsay.simulations.simulator.command.sim.CriteriaOptions;
import hearsay.simulations.simulator.command.sim.ScenarioGuard;
import hearsay.simulations.simulator.command.sim.ServerOption;
import hearsay.simulations.simulator.command.sim.SimCommand;
import hearsay.simulations.simulator.command.sim.SweepOptions;
import hearsay.simulations.simulator.command.sim.SweepRun;
import hearsay.simulations.simulator.command.sim.TerminalRunner;
import hearsay.simulations.simulator.experiment.runner.RunJournal;
import hearsay.simulations.simulator.experiment.runner.SeedRange;
import hearsay.simulations.simulator.experiment.runner.Sweep;
import hearsay.simulations.simulator.experiment.runner.Variant;
import hearsay.simulations.simulator.experiment.runner.VariantResults;
import hearsay.simulations.simulator.output.page.ReportOption;
import hearsay.simulations.simulator.output.report.OutputDirectory;
import hearsay.simulations.simulator.output.report.ResultJson;
import hearsay.simulations.simulator.run.scenario.Scenario;
import hearsay.simulations.simulator.run.syntax.RealServers;
import hearsay.simulations.simulator.run.syntax.ScenarioCatalogue;
import hearsay.simulations.simulator.world.binary.ServerPlan;
import hearsay.simulations.simulator.world.binary.ServerProgram;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/// `hearsay run`: runs a scenario several times and measures it.
@Command(
        name = "run",
        sortOptions = false,
        customSynopsis = {
            "${ROOT-COMMAND-NAME} run SCENARIO [--on jvms|redis-server|network|virtual,...] [--runs N] [--set NAME=VALUE]... [...]",
            "${ROOT-COMMAND-NAME} run SCENARIO --version VERSION,VERSION... [--runs N] [--set NAME=VALUE]... [...]"
        },
        description = {
            "Runs a scenario several times on real processes, Hearsay's or Redis', and measures it.",
            "",
            "SCENARIO is a built-in scenario (${ROOT-COMMAND-NAME} sim --list) or a file. A fault that real"
                    + " processes cannot take is refused before anything starts.",
            "",
            "--on jvms starts one JVM per node, and redis-server uses the one on the PATH, or that of --server. network (redis-server)"
                    + " and network-jvms add packet loss, latency and partitions; they need root on Linux.",
            "",
            "With several worlds, as in --on virtual,jvms,redis-server, the metrics are compared, and a summary"
                    + " estimates how accurate virtual time is. Hearsay then emulates the version of the redis-server on the PATH.",
            ""
        },
        exitCodeListHeading = "%nExit codes:%n",
        exitCodeList = {
            "0:passed: all that was asked for was tried, and held in every run",
            "1:violated: an invariant, a step or a limit failed",
            "2:the command line is invalid",
            "4:undecided: the output gives the reason, and what to do",
            "64:the scenario is invalid, or cannot be run there"
        },
        footer = {
            "",
            "Examples:",
            "  ${ROOT-COMMAND-NAME} run kill-master --on jvms --seeds 3",
            "  ${ROOT-COMMAND-NAME} run kill-master --on virtual,redis-server --runs 3 --seeds 100"
        })
public final class RunCommand implements Callable<Integer> {

    @Spec private CommandSpec spec = CommandSpec.create();

    @Parameters(
            paramLabel = "SCENARIO",
            arity = "0..1",
            description = "A scenario's name, or its file.")
    private Optional<String> scenarioName = Optional.empty();

    @Mixin
    private ExperimentOptions options =
            new ExperimentOptions()
                    .withWorlds("jvms", WorldKind.values())
                    .withOption(RUNS, 1)
                    .withOptional(
                            SEEDS,
                            "The seeds to run, in place of --runs. With several worlds, only virtual time runs them all, and the others follow --runs.")
                    .withSeed()
                    .withOption(AT_ONCE, 1, "Number of clusters that share the runs, in each world")
                    .withOptional(
                            PORT,
                            "First port (default: the scenario's, usually 7000). Ports in the scenario are shifted to match.")
                    .withOption(TIMEOUT, 60);

    @Mixin private VersionsOption versions = new VersionsOption();

    @Mixin private SweepOptions sweep = new SweepOptions();

    @Mixin private CriteriaOptions criteria = new CriteriaOptions();

    @Mixin private ServerOption servers = new ServerOption();

    @Option(
            names = "--set",
            paramLabel = "KEY=VALUE",
            description = "Sets a parameter of the scenario.")
    private Map<String, String> settings = new LinkedHashMap<>();

    @Option(
            names = "--set-virtual",
            paramLabel = "KEY=VALUE",
            description =
                    "With several worlds, sets a parameter for virtual time only, such as a longer warm-up.")
    private Map<String, String> virtualSettings = new LinkedHashMap<>();

    @Option(
            names = "--until-failover",
            description =
                    "On real processes: ends each run once a crashed master has been replaced, to save time.")
    private boolean endsAtFailover;

    @Option(names = "--tls", description = "On real processes: nodes and clients use TLS.")
    private boolean tls;

    @Option(
            names = "--login",
            description =
                    "On real processes: clients and replicas authenticate with a generated password.")
    private boolean login;

    @Option(
            names = "--out",
            paramLabel = "DIR",
            description =
                    "Writes each run's event log to this directory. With several worlds, writes a subdirectory for each, and comparison.json.")
    private @Nullable Path outputDir;

    @Option(
            names = "--all",
            description =
                    "Adds the assumptions, all metrics, each invariant with its evidence, and each fault with its result.")
    private boolean showAll;

    @Option(
            names = "--resume",
            description =
                    "Keeps the runs on real processes that --out already has. Sweeps and virtual time always do.")
    private boolean resume;

    @Mixin private ReportOption report = new ReportOption();

    @Override
    public Integer call() throws Exception {
        if (versions.printProgramVersionIfRequested(spec)) return 0;
        String name =
                scenarioName.orElseThrow(() -> options.usageError("Missing the scenario to run."));
        Optional<String> problem =
                Optional.ofNullable(outputDir).flatMap(OutputPath::findWriteProblem);
        if (problem.isPresent())
            throw CommandFailedException.usage("--out: " + problem.get() + ".");
        if (!report.validationError().isEmpty()) throw options.usageError(report.validationError());
        if (resume && outputDir == null)
            throw options.usageError("--resume requires the --out of the interrupted command.");
        List<WorldKind> worlds = options.worlds();
        boolean isVirtualOnly = worlds.equals(List.of(WorldKind.VIRTUAL));
        if (options.find(SEEDS).isPresent() && worlds.size() == 1)
            CommandOptions.refuse(
                    spec, "--seeds in one world, where each seed is one run", "--runs");
        if (!virtualSettings.isEmpty() && (isVirtualOnly || !worlds.contains(WorldKind.VIRTUAL)))
            throw options.usageError(
                    "--set-virtual requires virtual time and another world, as in --on virtual,redis-server.");
        if (!servers.names().isEmpty()) checkServers(worlds);
        if ((tls || login) && isVirtualOnly)
            throw options.usageError(
                    "--tls and --login do not apply to virtual time. Use --on jvms or --on redis-server.");
        if (isVirtualOnly || versions.isPresent())
            CommandOptions.refuse(spec, "virtual time", "--until-failover", "--port", "--timeout");
        if (versions.isPresent()) CommandOptions.refuse(spec, "--version", "--parallel");
        Scenario loaded = find(Map.of());
        loaded.seed().ifPresent(options::setDefaultSeed);
        if (sweep.isSweep() && (versions.isPresent() || worlds.size() > 1))
            throw options.usageError(
                    "A sweep takes one world at a time. To compare versions, use --sweep version=A,B.");
        if (versions.isPresent()) return runVersions(loaded, isVirtualOnly);
        if (isVirtualOnly) return runVirtual(name, loaded);
        try {
            if (sweep.isSweep() || (worlds.size() == 1 && !loaded.schedule().cases().isEmpty()))
                return runSweep(loaded, worlds.getFirst());
            return worlds.size() > 1 ? runWorlds(loaded) : runReal(loaded, worlds.getFirst());
        } catch (CommandFailedException e) {
            // A run that could not finish has not violated an invariant, so the result is unknown.
            throw e.exitCode() == CommandFailedException.FAILED
                    ? new CommandFailedException(Outcome.UNDECIDED.exitCode(), e.text())
                    : e;
        }
    }

    private void checkServers(List<WorldKind> worlds) {
        boolean startsServers = worlds.stream().anyMatch(WorldKind::usesRedisServer);
        if (versions.isPresent() || !(startsServers || worlds.contains(WorldKind.VIRTUAL)))
            throw options.usageError(
                    "--server needs --on virtual or --on redis-server, and cannot be combined with --version.");
        if (startsServers && (servers.programs().size() > 1 || realServer().isEmpty()))
            throw options.usageError("In real time, --server takes one real server.");
    }

    private Optional<ServerProgram> realServer() {
        return servers.programs().stream().flatMap(Optional::stream).findFirst();
    }

    private ExperimentPage newPage(Scenario loaded) {
        return new ExperimentPage(
                report,
                loaded,
                scenarioName.orElseThrow(),
                settings,
                ExperimentPage.reproduceCommand(spec));
    }

    private Scenario find(Map<String, String> overrides) {
        var parameters = new TreeMap<>(settings);
        parameters.putAll(overrides);
        return load(parameters);
    }

    private Scenario load(SortedMap<String, String> parameters) {
        String name = scenarioName.orElseThrow();
        String baseName = name.replaceFirst("\\.conf$", "");
        if (ScenarioCatalogue.names().contains(baseName) && !Files.exists(Path.of(name)))
            return criteria.applyTo(ScenarioCatalogue.scenario(baseName, parameters));
        boolean isForRealServers =
                !versions.isPresent()
                        && options.worlds().stream().allMatch(this::hasOnlyRealServers);
        var guard =
                new ScenarioGuard(ScenarioGuard.Mode.RUN, List.of(), spec.commandLine().getErr());
        return criteria.applyTo(
                RealServers.probeNamed(
                        RealServers.withoutOptionalData(
                                guard.read(name, parameters, isForRealServers))));
    }

    private int runReal(Scenario loaded, WorldKind world) throws Exception {
        PrintWriter out = spec.commandLine().getOut();
        RealRuns runs = realRuns(loaded, world, newPortAllocator(loaded));
        if (outputDir != null) {
            Optional<String> conflict =
                    runCount() == 1
                            ? OutputDirectory.findConflict(outputDir, false)
                            : OutputDirectory.findSummaryConflict(outputDir);
            if (conflict.isPresent()) throw options.usageError(conflict.get());
        }
        out.println(loaded.name() + ": " + loaded.description());
        VariantResults results =
                runs.run(
                        Optional.ofNullable(outputDir),
                        spec.commandLine().getErr(),
                        finished -> {
                            RealRunReport.print(finished, showAll, out);
                            JsonReport.put(out, "scenario", loaded.name());
                            JsonReport.putAll(out, ResultJson.of(finished.verdict()).members());
                            JsonReport.put(
                                    out,
                                    "runs",
                                    finished.runs().stream().map(runs::toJson).toList());
                        });
        ExperimentPage page = newPage(loaded);
        page.add(world, results, runs.recorded());
        page.write(out);
        return results.verdict().exitCode();
    }

    private int runSweep(Scenario loaded, WorldKind world)
            throws IOException, InterruptedException {

        Sweep grid = sweep.toSweep(settings);
        PortRangeAllocator ports = newPortAllocator(loaded);
        List<Variant> variants =
                grid.variants(this::load, seeds(), world.usesRedisServer()).stream()
                        .map(point -> realRuns(point.scenario(), world, ports).asPoint(point))
                        .toList();
        Optional<Path> directory = Optional.ofNullable(outputDir);
        var journal =
                directory.map(
                        path -> new RunJournal(path, serverPaths(world), /* resumes= */ true));
        return new SweepRun(
                        variants,
                        (variant, seed) -> commandOf(world, grid.settingsOf(variant), seed),
                        showAll,
                        spec)
                .run(
                        TerminalRunner.local(journal, spec.commandLine().getErr()),
                        finished -> finished,
                        directory,
                        report);
    }

    private int runCount() {
        int runs = options.get(RUNS);
        return options.worlds().size() == 1 ? options.find(SEEDS).orElse(runs) : runs;
    }

    private SeedRange seeds() {
        return SeedRange.of(options.seed(), runCount());
    }

    private RealRuns realRuns(Scenario scenario, WorldKind world, PortRangeAllocator ports) {
        var plan =
                new RealRuns.Plan(
                        seeds(),
                        options.get(AT_ONCE),
                        runtimeArguments(world),
                        serverPaths(world),
                        resume);
        return new RealRuns(scenario, each -> newExperiment(each, world, ports), plan);
    }

    private List<Path> serverPaths(WorldKind world) {
        if (!world.usesRedisServer()) return List.of();
        if (realServer().isPresent()) return List.of(realServer().get().path());
        return Stream.of("redis-server", "redis-sentinel")
                .flatMap(name -> LocalSystem.findOnPath(name).stream())
                .toList();
    }

    private String runtimeArguments(WorldKind world) {
        List<String> words = new ArrayList<>(List.of("--on", world.toString()));
        if (tls) words.add("--tls");
        if (login) words.add("--login");
        if (endsAtFailover) words.add("--until-failover");
        words.addAll(servers.toArguments());
        return words.stream().map(ShellQuoting::quote).collect(Collectors.joining(" "));
    }

    private String commandOf(WorldKind world, Map<String, String> point, long seed) {
        String sets =
                point.entrySet().stream()
                        .map(entry -> " --set " + ShellQuoting.quote(entry))
                        .collect(Collectors.joining());
        return "%s run %s %s%s --seed %s --report"
                .formatted(
                        ProgramName.NAME,
                        ShellQuoting.quote(scenarioName.orElseThrow()),
                        runtimeArguments(world),
                        sets,
                        seed);
    }

    private boolean hasOnlyRealServers(WorldKind world) {
        return world == WorldKind.VIRTUAL
                ? servers.areAllReal()
                : world.usesRedisServer() && world != WorldKind.MIXED;
    }

    private PortRangeAllocator newPortAllocator(Scenario loaded) {
        return new PortRangeAllocator(options.find(PORT).orElse(loaded.world().firstPort()));
    }

    private ScenarioExperiment newExperiment(
            Scenario loaded, WorldKind world, PortRangeAllocator ports) {
        var launch =
                new ScenarioLauncher(
                        world,
                        tls,
                        login,
                        options.get(TIMEOUT),
                        realServer().map(ServerProgram::path));
        var experiment = new ScenarioExperiment(loaded, launch, ports, spec.commandLine().getOut());
        return endsAtFailover ? experiment.untilFailover() : experiment;
    }

    private int runWorlds(Scenario loaded) throws Exception {
        PortRangeAllocator shared = newPortAllocator(loaded);
        Scenario virtual = find(virtualSettings);
        Optional<ReportedVersion> installed =
                options.worlds().stream().anyMatch(WorldKind::usesRedisServer)
                        ? InstalledServerVersion.find(
                                realServer()
                                        .map(server -> server.path().toString())
                                        .orElse("redis-server"))
                        : Optional.empty();
        PrintWriter out = spec.commandLine().getOut();
        virtual = servers.applyTo(emulating(installed, virtual));
        ServerPlan plan = virtual.world().servers();
        if (plan.hasRealServers())
            out.printf("Virtual time runs %s.%n%n", String.join(" and ", plan.describe()));
        else
            installed.ifPresent(
                    version -> out.printf("Hearsay runs as %s.%n%n", version.describe()));
        Scenario emulated = emulating(installed, loaded);
        Map<WorldKind, RealRuns> realRuns = new EnumMap<>(WorldKind.class);
        for (WorldKind world : options.worlds()) {
            if (world == WorldKind.VIRTUAL) continue;
            PortRangeAllocator ports = options.get(AT_ONCE) > 1 ? shared : newPortAllocator(loaded);
            realRuns.put(
                    world, realRuns(world.usesRedisServer() ? loaded : emulated, world, ports));
        }
        return new MultiWorldExperiment(
                        virtual,
                        realRuns,
                        showAll,
                        options,
                        Optional.ofNullable(outputDir),
                        newPage(loaded),
                        out,
                        spec.commandLine().getErr())
                .run();
    }

    /// Returns the scenario for Hearsay's nodes. Beside real servers they emulate exactly that
    /// version, so that a difference is an inaccuracy and not a difference between versions.
    private static Scenario emulating(Optional<ReportedVersion> installed, Scenario loaded) {
        if (installed.isEmpty()) return loaded;
        String version = installed.get().nearest().id();
        return loaded.withWorld(loaded.world().withDirective("hearsay-version", version));
    }

    private int runVersions(Scenario loaded, boolean isVirtualOnly) throws Exception {
        boolean hasOnOption = spec.commandLine().getParseResult().hasMatchedOption("--on");
        if ((hasOnOption && !isVirtualOnly) || tls || login || report.isRequested() || showAll)
            throw options.usageError(
                    "--version runs in virtual time, and cannot be combined with --on, --tls, --login, --all or --report.");
        return new MultiVersionExperiment(
                        loaded,
                        versions.resolve(spec),
                        spec.commandLine().getOut(),
                        spec.commandLine().getErr())
                .run(runCount(), options.seed(), Optional.ofNullable(outputDir));
    }

    private int runVirtual(String name, Scenario loaded) {
        List<String> arguments = new ArrayList<>();
        arguments.add(name);
        boolean choosesSeeds =
                Stream.of("--seed", "--seeds", "--runs")
                        .anyMatch(spec.commandLine().getParseResult()::hasMatchedOption);
        SeedRange seeds = choosesSeeds ? seeds() : SeedRange.defaultFor(loaded);
        arguments.add("--seeds=" + seeds.from() + ".." + (seeds.from() + seeds.count() - 1));
        settings.forEach((key, value) -> {
            arguments.add("--set");
            arguments.add(key + "=" + value);
        });
        if (outputDir != null) {
            arguments.add("--out");
            arguments.add(outputDir.toString());
        }
        if (spec.commandLine().getParseResult().hasMatchedOption("--parallel"))
            arguments.add("--parallel=" + options.get(AT_ONCE));
        if (showAll) arguments.add("--all");
        arguments.addAll(servers.toArguments());
        arguments.addAll(sweep.toArguments());
        arguments.addAll(criteria.criteria().toArguments());
        arguments.addAll(report.toArgs());
        var commandLine = CommandLines.of(new SimCommand());
        commandLine.setOut(spec.commandLine().getOut()).setErr(spec.commandLine().getErr());
        return commandLine.execute(arguments.toArray(String[]::new));
    }
}
