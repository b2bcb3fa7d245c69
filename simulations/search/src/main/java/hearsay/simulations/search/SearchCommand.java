package hearsay.simulations.search;

import hearsay.simulations.console.Fingerprint;
import hearsay.simulations.console.InterruptHook;
import hearsay.simulations.console.JsonOption;
import hearsay.simulations.console.OutputPath;
import hearsay.simulations.console.TimeOption;
import hearsay.simulations.faults.fault.Quantities;
import hearsay.simulations.launcher.hosts.HostExplorer;
import hearsay.simulations.simulator.command.sim.ClassPathOption;
import hearsay.simulations.simulator.command.sim.ServerOption;
import hearsay.simulations.simulator.experiment.runner.Explorer;
import hearsay.simulations.simulator.experiment.runner.LocalExplorer;
import hearsay.simulations.simulator.experiment.runner.WorldPool;
import hearsay.simulations.simulator.run.scenario.Scenario;
import hearsay.simulations.simulator.run.syntax.ScenarioCatalogue;
import hearsay.simulations.simulator.world.RulesPlan;
import hearsay.simulations.simulator.world.binary.ServerPlan;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.function.Consumer;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/// `hearsay search`: looks for protocol bugs in virtual time.
@Command(
        name = "search",
        sortOptions = false,
        mixinStandardHelpOptions = true,
        header = "Searches for protocol bugs in a real server or in the model, in virtual time.",
        description = {
            "Generates clusters, Sentinel groups and plain replication with faults and operators' commands, and shrinks the runs that violate an invariant. Run it again with the same --out to resume.",
            ""
        },
        exitCodeListHeading = "%nExit codes:%n",
        exitCodeList = {
            "0:nothing was found, which proves nothing",
            "1:an invariant was violated",
            "2:the command line is invalid, --out belongs to another search, or its journal is damaged",
            "4:nothing was found, but no run was completed, or some could not be judged"
        },
        footer = {
            "",
            "Example:",
            "  ${ROOT-COMMAND-NAME} search --server valkey-server --for 1h --out findings"
        })
public final class SearchCommand implements Callable<Integer> {

    /// A trial has no scripts and little data, so no turn takes long. An endless one is a finding,
    /// and each attempt to shrink it takes this long.
    private static final Duration TURN_TIMEOUT = Duration.ofSeconds(5);

    @Spec private CommandSpec spec = CommandSpec.create();

    @Mixin private ServerOption servers = new ServerOption();

    @Option(
            names = "--for",
            paramLabel = "TIME",
            converter = TimeOption.WithUnit.class,
            description = "How long to search (default: 10m).")
    private Duration duration = Duration.ofMinutes(10);

    @Option(names = "--runs", paramLabel = "N", description = "Ends the search after so many runs.")
    private long maxRuns = Long.MAX_VALUE;

    @Option(
            names = "--out",
            paramLabel = "DIR",
            description = "The directory for the findings (default: findings).")
    private Path directory = Path.of("findings");

    @Option(
            names = "--examples",
            paramLabel = "N",
            description = "The most findings to shrink and write for each symptom (default: 10).")
    private int examples = 10;

    @Option(
            names = "--seed",
            paramLabel = "N",
            description = "The seed of the generator (default: 1).")
    private long seed = 1;

    @Option(
            names = "--parallel",
            paramLabel = "N",
            description = "Number of concurrent runs per machine (default: one per core).")
    private Optional<Integer> threadCount = Optional.empty();

    @Option(
            names = "--on",
            paramLabel = "hosts",
            description =
                    "Searches on all machines that have an agent: see ${ROOT-COMMAND-NAME} host --help.")
    private Optional<String> runOn = Optional.empty();

    @Option(
            names = "--no-real-time",
            description = "Does not repeat the findings of a real server in real time.")
    private boolean skipsRealTime;

    @Option(
            names = "--set",
            paramLabel = "KEY=VALUE",
            description = "With rules=CLASS, searches the model with your protocol rules.")
    private Map<String, String> settings = new LinkedHashMap<>();

    @Mixin private ClassPathOption classPath = new ClassPathOption();

    @Mixin JsonOption jsonOption = new JsonOption();

    @Override
    public Integer call() throws IOException, InterruptedException {
        var plan =
                new Search.Plan(
                        seed,
                        positiveDuration(),
                        atLeast("--runs", 1, maxRuns),
                        (int) atLeast("--examples", 0, examples));
        Explorer explorer = parseExplorer();
        int threads =
                (int)
                        atLeast(
                                "--parallel",
                                1,
                                threadCount.orElse(
                                        runOn.isPresent() ? Integer.MAX_VALUE : WorldPool.CORES));
        Optional<String> problem = OutputPath.findWriteProblem(directory);
        if (problem.isPresent()) throw usageError("--out: " + problem.get() + ".");
        Scenario example = servers.applyTo(loadExample());
        ServerPlan serverPlan =
                new ServerPlan(
                        example.world().servers().initial().stream()
                                .map(program ->
                                        program.map(each -> each.withTurnTimeout(TURN_TIMEOUT)))
                                .toList(),
                        List.of());

        var journal = new Journal(Files.createDirectories(directory));
        try (var _ = journal.lock()) {
            return search(plan, serverPlan, journal, example, explorer, threads);
        }
    }

    private int search(
            Search.Plan plan,
            ServerPlan serverPlan,
            Journal journal,
            Scenario example,
            Explorer explorer,
            int threads)
            throws IOException, InterruptedException {
        String subject =
                String.join(" and ", serverPlan.describe()) + example.world().describeRules();
        Optional<RulesPlan> rules = example.world().rules();
        // The findings of a class say nothing about its next version.
        String build =
                rules.isEmpty()
                        ? ""
                        : ", compiled as " + Fingerprint.ofClasses(classPath.entries());
        var arguments = new ArrayList<>(servers.toArguments());
        arguments.addAll(classPath.toArguments());
        var findings = new FindingWriter(directory, arguments);
        PrintWriter errors = spec.commandLine().getErr();
        Consumer<String> progress = line -> errors.printf("%s%n", line).flush();
        Optional<RealTimeCheck> realTime =
                skipsRealTime || serverPlan.initial().size() > 1
                        ? Optional.empty()
                        : serverPlan
                                .programOf(0)
                                .map(server -> new RealTimeCheck(server.path(), progress));
        var search =
                new Search(
                        plan,
                        serverPlan,
                        rules,
                        journal,
                        journal.open(subject + build),
                        findings,
                        realTime,
                        progress);
        Runnable report =
                () -> {
                    // After a signal, other threads are still adding runs.
                    synchronized (search) {
                        SearchReport.print(search, subject, findings, spec.commandLine().getOut());
                    }
                };
        try (var _ =
                InterruptHook.open(() -> {
                    search.finish();
                    report.run();
                })) {
            explorer.explore(
                    search,
                    example.withWorld(example.world().withServers(serverPlan)),
                    threads,
                    errors);
            search.finish();
            realTime.ifPresent(RealTimeCheck::close);
        }
        report.run();
        return search.verdict().exitCode();
    }

    /// Returns a scenario with the rules that all trials get.
    private Scenario loadExample() {
        for (String name : settings.keySet())
            if (!name.equals(RulesPlan.KEY))
                throw usageError(
                        "--set: a search draws its own settings, so it cannot set %s; expected rules."
                                .formatted(name));
        classPath.install();
        Scenario calm = ScenarioCatalogue.scenario("calm");
        Optional<RulesPlan> rules;
        try {
            rules = Optional.ofNullable(settings.get(RulesPlan.KEY)).flatMap(RulesPlan::parse);
        } catch (IllegalArgumentException e) {
            throw usageError("--set rules: " + e.getMessage() + ".");
        }
        if (rules.isPresent() && runOn.isPresent())
            throw usageError("Classes from --class-path run only on this machine; remove --on.");
        if (rules.isPresent() && !rules.get().ports().isEmpty())
            throw usageError(
                    "--set rules: each trial has other ports; expected @masters or @replicas.");
        return calm.withWorld(calm.world().withRules(rules));
    }

    private Explorer parseExplorer() {
        if (runOn.isEmpty()) return new LocalExplorer();
        if (runOn.get().equals("hosts")) return new HostExplorer();
        throw usageError("--on: '%s' is unknown; expected hosts.".formatted(runOn.get()));
    }

    private Duration positiveDuration() {
        if (duration.isPositive()) return duration;
        throw usageError("--for must be positive, but was %s.".formatted(Quantities.of(duration)));
    }

    private long atLeast(String option, long min, long value) {
        if (value < min)
            throw usageError("%s must be at least %s, but was %s.".formatted(option, min, value));
        return value;
    }

    private ParameterException usageError(String text) {
        return new ParameterException(spec.commandLine(), text);
    }
}
