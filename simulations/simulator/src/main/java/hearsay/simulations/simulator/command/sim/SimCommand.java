package hearsay.simulations.simulator.command.sim;

import hearsay.simulations.console.CommandOptions;
import hearsay.simulations.console.FileException;
import hearsay.simulations.console.JsonOption;
import hearsay.simulations.console.JsonReport;
import hearsay.simulations.console.OutputPath;
import hearsay.simulations.console.ProgramName;
import hearsay.simulations.console.ShellQuoting;
import hearsay.simulations.faults.text.Durations;
import hearsay.simulations.simulator.answer.Outcome;
import hearsay.simulations.simulator.answer.Verdict;
import hearsay.simulations.simulator.experiment.branch.Branch;
import hearsay.simulations.simulator.experiment.museum.KnownBug;
import hearsay.simulations.simulator.experiment.rerun.Rerunner;
import hearsay.simulations.simulator.experiment.rerun.SecondRuns;
import hearsay.simulations.simulator.experiment.runner.Experiment;
import hearsay.simulations.simulator.experiment.runner.RunJournal;
import hearsay.simulations.simulator.experiment.runner.SeedRange;
import hearsay.simulations.simulator.experiment.runner.SeedResult;
import hearsay.simulations.simulator.experiment.runner.SeedRuns;
import hearsay.simulations.simulator.experiment.runner.Sweep;
import hearsay.simulations.simulator.experiment.runner.Variant;
import hearsay.simulations.simulator.experiment.runner.VariantResults;
import hearsay.simulations.simulator.experiment.runner.WorldPool;
import hearsay.simulations.simulator.judge.invariant.InvariantResult;
import hearsay.simulations.simulator.output.page.RunData;
import hearsay.simulations.simulator.output.report.AnswerText;
import hearsay.simulations.simulator.output.report.BranchFormatter;
import hearsay.simulations.simulator.output.report.CommandLineBuilder;
import hearsay.simulations.simulator.output.report.OutputDirectory;
import hearsay.simulations.simulator.output.report.ResultJson;
import hearsay.simulations.simulator.output.report.ViolationFormatter;
import hearsay.simulations.simulator.run.RunPlan;
import hearsay.simulations.simulator.run.RunResult;
import hearsay.simulations.simulator.run.scenario.Scenario;
import hearsay.simulations.simulator.run.syntax.ScenarioCatalogue;
import hearsay.simulations.simulator.run.syntax.ScenarioFormatter;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.Optional;
import java.util.ServiceLoader;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/// `hearsay sim`: runs a scenario in virtual time, with one seed or many.
@Command(
        name = "sim",
        sortOptions = false,
        mixinStandardHelpOptions = true,
        header = "Runs a scenario in virtual time, with one seed or many.",
        description = {
            "Runs the same actors as a real cluster, in one thread. The seed determines every random choice.",
            "Memory and recovery hold for the sizes, rates, capacity and retries that you declare.",
            ""
        },
        exitCodeListHeading = "%nExit codes:%n",
        exitCodeList = {
            "0:passed: all that was asked for was tried, and held in every run",
            "1:violated: an invariant, a step or a limit failed",
            "2:the command line is invalid",
            "4:undecided: the output gives the reason, and what to do",
            "64:the scenario is invalid",
            "70:a file cannot be written, or a bug in this program",
            "130, 143:interrupted by Ctrl-C, or by SIGTERM"
        },
        footer = {
            "",
            "Examples:",
            "  ${ROOT-COMMAND-NAME} sim kill-master --seed 7 --out /tmp/seven",
            "  ${ROOT-COMMAND-NAME} sim kill-master --seeds 1..1000 --set timeout=5s",
            "  ${ROOT-COMMAND-NAME} sim choose-node-timeout --sweep timeout=1s,5s --limit \"outage < 10s\"",
            "  ${ROOT-COMMAND-NAME} sim kill-master --at 19.5 --fault \"pause = 7003, for = 5s\"",
            "  ${ROOT-COMMAND-NAME} sim kill-master --at 12.5 --ask \"CLUSTER NODES\" --node 7002",
            "  ${ROOT-COMMAND-NAME} sim my-scenario.conf --shrink",
            "  ${ROOT-COMMAND-NAME} sim museum     # lists former Redis bugs that can be reproduced"
        })
public final class SimCommand implements Callable<Integer> {

    private static final int MAX_SHOWN_VIOLATIONS = 3;
    private static final String KNOWN_BUGS_ARGUMENT = "museum";

    @Spec private CommandSpec spec = CommandSpec.create();

    @Mixin JsonOption jsonOption = new JsonOption();
    @Mixin private ScenarioOptions options = new ScenarioOptions();
    @Mixin private SweepOptions sweep = new SweepOptions();

    @Mixin private PageOptions pageOptions = new PageOptions();

    @Parameters(
            paramLabel = "SCENARIO",
            arity = "0..1",
            description = "A built-in scenario, or a HOCON file.")
    private String scenarioName = "";

    @Option(
            names = "--list",
            description = "Lists a dozen built-in scenarios to start from; with --all, every one.")
    private boolean list;

    @Option(
            names = "--seed",
            paramLabel = "N",
            description =
                    "Runs one seed (default: 1; with a limit and without --watch, the seeds 1 to 30).")
    private @Nullable String seed;

    @Option(
            names = "--seeds",
            paramLabel = SeedsOption.LABEL,
            converter = SeedsOption.Converter.class,
            description = "Runs these seeds on all cores; N means 1..N.")
    private @Nullable SeedsOption seeds;

    @Mixin private BranchOptions branching = new BranchOptions();

    @Mixin private AskOptions ask = new AskOptions();
    @Mixin private SecondRunOptions secondRunOptions = new SecondRunOptions();

    @Option(
            names = "--save",
            paramLabel = "FILE.conf",
            description =
                    "Writes the scenario that was run, with its seed, so that it can be rerun.")
    private @Nullable Path saveFile;

    @Option(
            names = "--all",
            description =
                    "Adds the assumptions, all metrics, each invariant, and each violation with its event log.")
    private boolean showAll;

    @Option(
            names = "--out",
            paramLabel = "DIR",
            description =
                    "Writes the event log (text, JSON lines, ShiViz, Perfetto), the history, the scenario and the metrics. With --seeds, writes metrics and plots.")
    private @Nullable Path outputDirectory;

    @Option(
            names = "--shrink",
            description =
                    "If an invariant is violated, removes faults, workloads, operations and time, and prints the"
                            + " smallest scenario that still violates it.")
    private boolean shrink;

    @Option(
            names = "--parallel",
            paramLabel = "N",
            description = "Number of concurrent runs (default: one per core).")
    private Optional<Integer> threadCount = Optional.empty();

    @Option(
            names = "--on",
            paramLabel = "hosts",
            description =
                    "Runs --seeds on all machines that have an agent, with the same result: see"
                            + " ${ROOT-COMMAND-NAME} host --help.")
    private Optional<String> runOn = Optional.empty();

    @Option(
            names = "--resume",
            description =
                    "Resumes an interrupted run of --seeds --on hosts. With --out, any experiment resumes by itself.")
    private boolean resume;

    @Override
    public Integer call() throws Exception {
        if (list && !scenarioName.isEmpty())
            CommandOptions.warn(spec, "--list runs nothing, so " + scenarioName + " is ignored.");
        if (list) {
            ScenarioList.print(showAll, writer());
            return Outcome.PASSED.exitCode();
        }
        if (scenarioName.isEmpty())
            throw usageError(
                    "Missing scenario. "
                            + ProgramName.NAME
                            + " sim --list shows the built-in ones.");
        if (seed != null && seeds != null) throw usageError("Use either --seed or --seeds.");
        if (threadCount.orElse(1) < 1)
            throw usageError("--parallel must be at least 1, but was " + threadCount.get() + ".");
        secondRunOptions.check(spec);
        checkBranch();
        checkRunOn();
        checkOutput();
        String error = pageOptions.validationError();
        if (!error.isEmpty()) throw usageError(error);
        if (scenarioName.equals(KNOWN_BUGS_ARGUMENT) && !Files.exists(Path.of(scenarioName)))
            return listKnownBugs();
        options.guard(ScenarioGuard.Mode.RUN, errors());
        if (sweep.isSweep()) return runSweep();
        if (isKnownBugComparison())
            return runKnownBug(new KnownBugRunner(scenarioName, options, writer()));
        Scenario scenario = options.loadScenario(scenarioName);

        if (!scenario.schedule().cases().isEmpty()) {
            checkOutputDirectory(seeds != null);
            return runSweep();
        }
        if (seeds != null) return runSeeds(scenario, seeds.toRange(1));
        if (judgesManySeeds(scenario)) {
            checkOutputDirectory(/* hasManySeeds= */ true);
            return runSeeds(scenario, SeedRange.defaultFor(scenario));
        }
        checkOutputDirectory(/* hasManySeeds= */ false);
        long seedValue = seed == null ? scenario.seed().orElse(1) : parseSeed(seed);
        if (ask.isRequested())
            return ask.run(
                    scenario,
                    seedValue,
                    branching.firstMoment(),
                    options.commandLineBuilder(scenarioName),
                    spec);
        return branching.hasMoment()
                ? runBranch(scenario, seedValue)
                : runSeed(scenario, seedValue);
    }

    /// A live page, a branch and a saved run are each about one seed.
    private boolean judgesManySeeds(Scenario scenario) {
        return seed == null
                && !branching.hasMoment()
                && saveFile == null
                && !pageOptions.isWatching()
                && SeedRange.defaultFor(scenario).count() > 1;
    }

    private int runSweep() throws IOException, InterruptedException {
        CommandOptions.refuse(
                spec,
                sweep.isSweep()
                        ? "--sweep"
                        : "a scenario with several cases, of which --set each=CASE chooses one",
                "--at",
                "--save",
                "--shrink",
                "--watch");
        Sweep grid = sweep.toSweep(options.settings());
        SeedRange range = seeds == null ? SeedRange.DEFAULT : seeds.toRange(1);
        if (seed != null) range = SeedRange.of(parseSeed(seed), 1);
        List<Variant> variants =
                grid.variants(
                        settings -> options.loadScenario(scenarioName, settings),
                        range,
                        options.hasRealServers());
        CommandLineBuilder command = options.commandLineBuilder(scenarioName);
        return new SweepRun(
                        variants,
                        (variant, runSeed) ->
                                command.withSettings(grid.settingsOf(variant)).watchCommandPrefix()
                                        + runSeed,
                        showAll,
                        spec)
                .run(
                        runner(),
                        finished -> rerunner().settle(finished, grid::settingsOf),
                        Optional.ofNullable(outputDirectory),
                        pageOptions.report());
    }

    private TerminalRunner runner() {
        Optional<Path> directory = Optional.ofNullable(outputDirectory);
        // The journal in --out has all that the agents' database has.
        boolean hasJournal =
                directory.filter(path -> Files.exists(path.resolve(RunJournal.FILE))).isPresent();
        return new TerminalRunner(
                threadCount.orElse(runOn.isPresent() ? Integer.MAX_VALUE : WorldPool.CORES),
                runOn.map(_ -> new RemoteCampaignOptions(loadMachines(), resume && !hasJournal)),
                directory.map(path ->
                        new RunJournal(path, options.classPathEntries(), /* resumes= */ true)),
                errors());
    }

    private int listKnownBugs() {
        KnownBugRunner.printAll(writer());
        writer().printf("%nEach is run under two rules: %s sim museum/NAME%n", ProgramName.NAME);
        writer().flush();
        return Outcome.PASSED.exitCode();
    }

    /// Returns whether to run a known bug under both the old and the fixed rule. This is not done
    /// if the user chose a rule or asked to branch, save or shrink.
    private boolean isKnownBugComparison() {
        return ScenarioCatalogue.isKnownBugName(scenarioName)
                && ScenarioCatalogue.knownBugNames().contains(scenarioName)
                && !options.settings().containsKey(KnownBug.RULES_PARAMETER)
                && !branching.hasMoment()
                && saveFile == null
                && !shrink;
    }

    private int runKnownBug(KnownBugRunner run) throws Exception {
        CommandOptions.refuse(spec, "a museum scenario", "--limit");
        if (seeds != null) {
            CommandOptions.refuse(
                    spec, "a museum scenario with --seeds", "--report", "--watch", "--all");
            return run.runSeeds(seeds.toRange(1), runner(), Optional.ofNullable(outputDirectory));
        }
        CommandOptions.refuse(
                spec, "a museum scenario without --seeds", "--confidence", "--strict");
        return run.runSeed(
                seed == null ? run.defaultSeed() : parseSeed(seed),
                showAll,
                outputDirectory,
                pageOptions);
    }

    private void checkBranch() {
        ask.check(branching.hasMoment(), spec);
        branching.check(ask.isRequested(), spec);
        if (seeds != null && (branching.hasMoment() || saveFile != null))
            throw usageError(
                    "%s needs a single seed: save that scenario with --save, and run the file with --seeds."
                            .formatted(branching.hasMoment() ? "--at" : "--save"));
        if (saveFile != null && Files.exists(saveFile))
            throw usageError("--save: " + saveFile + " already exists; choose another name.");
        if (saveFile != null && !saveFile.toString().endsWith(".conf"))
            throw usageError(
                    "--save: the file name must end in .conf, as in " + saveFile + ".conf");
    }

    private void checkOutput() throws IOException {
        Optional<String> problem =
                Optional.ofNullable(outputDirectory).flatMap(OutputPath::findWriteProblem);
        if (problem.isPresent()) throw usageError("--out: " + problem.get() + ".");
        if (outputDirectory != null
                && OutputPath.isSameFile(
                        outputDirectory.resolve(OutputDirectory.SCENARIO_FILE),
                        Path.of(scenarioName)))
            throw usageError(
                    "--out would overwrite the input "
                            + scenarioName
                            + ". Name another directory.");
        if (seeds != null || sweep.isSweep() || isKnownBugComparison())
            checkOutputDirectory(seeds != null);
        Path parent = saveFile == null ? null : saveFile.toAbsolutePath().getParent();
        if (parent != null
                && (!Files.isDirectory(parent) || OutputPath.findWriteProblem(parent).isPresent()))
            throw usageError("--save: " + parent + " is not a writable directory.");
    }

    private void checkOutputDirectory(boolean hasManySeeds) throws IOException {
        if (outputDirectory == null) return;
        Optional<String> conflict = OutputDirectory.findConflict(outputDirectory, hasManySeeds);
        if (conflict.isPresent()) throw usageError(conflict.get());
    }

    private void checkRunOn() {
        if (resume && outputDirectory == null && (runOn.isEmpty() || sweep.isSweep()))
            throw usageError(
                    sweep.isSweep()
                            ? "A sweep resumes from its --out directory; name that."
                            : "--resume requires --on hosts or --out.");
        if (runOn.isEmpty()) return;
        if (!runOn.get().equals("hosts"))
            throw usageError("--on: '" + runOn.get() + "' is unknown; expected hosts");
        if (seeds == null && !sweep.isSweep())
            throw usageError("--on hosts requires --seeds, as in --seeds 1..1000");

        if (options.hasUserClasses())
            throw usageError("Classes from --class-path run only on this machine; remove --on.");
    }

    private int runSeed(Scenario scenario, long seedValue)
            throws IOException, InterruptedException {
        long startNanos = System.nanoTime();
        List<RunResult> runs;
        try (var printer = new RunProgressPrinter(errors())) {
            RunPlan plan = RunPlan.of(scenario, seedValue).reportingTo(printer.progress());
            // Only pages, traces and the diagrams of steps need the messages and views, which cost
            // a tenth of the time.
            boolean isDrawn =
                    pageOptions.showsPage() || outputDirectory != null || scenario.hasSteps();
            runs = Experiment.runEach(List.of(isDrawn ? plan.recorded() : plan));
        }
        long elapsedNanos = System.nanoTime() - startNanos;
        SecondRuns secondRuns = runAgain(VariantResults.of(runs));
        RunResult result = secondRuns.applyTo(runs.getFirst());
        AnswerText text = AnswerText.of(result, showAll).secondRuns(secondRuns);

        if (!showAll) text.evidence(ViolationFormatter.formatBriefly(result));
        String speed =
                ": %s of virtual time in %s"
                        .formatted(
                                Durations.formatNanos(result.nanos()),
                                Durations.formatNanos(elapsedNanos));
        text.origin(
                        "%s, seed %s%s, on %s"
                                .formatted(
                                        scenario.name(),
                                        seedValue,
                                        showAll ? speed : "",
                                        scenario.world().describeServers()))
                .followedBy(2)
                .print(writer());
        writer().println("hash " + result.hashText());
        if (outputDirectory != null) {
            new OutputDirectory(outputDirectory).write(result);
            writer().println("written to " + outputDirectory);
        } else {
            writer().println(
                            "replay: "
                                    + options.commandLineBuilder(scenarioName)
                                            .replayCommand(seedValue));
        }
        if (saveFile != null) save(scenario.withSeed(seedValue), saveFile);
        writer().flush();
        int code =
                finishRun(
                        scenario,
                        result,
                        options.commandLineBuilder(scenarioName).replayCommand(seedValue));
        CommandLineBuilder command = options.commandLineBuilder(scenarioName);
        var page = new RunData(result, command.simCommand(seedValue));
        page.setAdditions(secondRuns::addTo);

        pageOptions.show(page, command, writer());
        return code;
    }

    /// Compares the scenario with a run of the same seed that has extra faults from a given moment
    /// on.
    private int runBranch(Scenario scenario, long seedValue) throws Exception {
        Branch branch = Branch.of(scenario, seedValue, branching.points(spec));
        BranchFormatter.of(branch, showAll)
                .evidence(showAll ? "" : ViolationFormatter.formatBriefly(branch.changed()))
                .origin(
                        "%s, seed %s, on %s"
                                .formatted(
                                        scenario.name(),
                                        seedValue,
                                        scenario.world().describeServers()))
                .followedBy(3)
                .print(writer());
        JsonReport.put(writer(), "original", ResultJson.of(branch.original()));
        writer().println("hash " + branch.changed().hashText());
        if (outputDirectory != null) {
            new OutputDirectory(outputDirectory).write(branch.changed());
            new OutputDirectory(outputDirectory.resolve("as-it-is")).write(branch.original());
            writer().println("written to " + outputDirectory);
        }
        CommandLineBuilder command = options.commandLineBuilder(scenarioName);
        String replayCommand = command.branchCommand(seedValue, branch.points());
        if (saveFile == null)
            writer().println("save it: " + replayCommand + " --save what-if.conf");
        else {
            save(branch.scenario(), saveFile);
            replayCommand = command.replayFileCommand(saveFile.toString());
        }
        writer().flush();
        int code = finishRun(branch.scenario(), branch.changed(), replayCommand);
        pageOptions.show(branch, command, writer());
        return code;
    }

    private void save(Scenario scenario, Path file) throws IOException {
        String text = ScenarioFormatter.of(scenario);
        FileException.naming(
                file, () -> Files.writeString(file, text, StandardOpenOption.CREATE_NEW));
        writer().println(
                        "saved: %s sim %s"
                                .formatted(
                                        ProgramName.NAME,
                                        ShellQuoting.quote(file.toString())
                                                + options.commandLineBuilder(scenarioName)
                                                        .fileArguments()));
    }

    private int finishRun(Scenario scenario, RunResult result, String replayCommand)
            throws IOException {
        if (showAll) writer().print(ViolationFormatter.formatAll(result, replayCommand));
        if (JsonReport.isRequested(writer()))
            JsonReport.putAll(writer(), ResultJson.of(result).members());
        writer().flush();
        JsonReport.put(writer(), "ranOn", scenario.world().describeServers());
        if (shrink) shrink(scenario, result);
        return Verdict.of(result).exitCode();
    }

    private int runSeeds(Scenario scenario, SeedRange range) throws Exception {
        CampaignRun.Finished campaign =
                new CampaignRun(Variant.of(scenario, range), showAll, writer())
                        .run(
                                runner(),
                                Optional.ofNullable(outputDirectory),
                                this::putJson,
                                this::runAgain);
        VariantResults results = campaign.results();
        if (!showAll)
            results.firstFailure()
                    .ifPresent(run ->
                            writer().println(
                                            "replay: "
                                                    + options.commandLineBuilder(scenarioName)
                                                            .replayCommand(run.seed())));
        showViolations(scenario.withoutCriteria(), results.runs());
        pageOptions.show(
                results, campaign.secondRuns(), options.commandLineBuilder(scenarioName), writer());
        return results.verdict().exitCode();
    }

    private SecondRuns runAgain(VariantResults first) throws IOException, InterruptedException {
        SecondRuns runs = rerunner().run(first);
        JsonReport.putAll(writer(), runs.toJson().members());
        return runs;
    }

    private Rerunner rerunner() {
        int threads = Math.min(threadCount.orElse(WorldPool.CORES), WorldPool.CORES);
        return secondRunOptions.rerunner(options, scenarioName, threads, errors());
    }

    private void putJson(VariantResults results) {
        if (JsonReport.isRequested(writer()))
            JsonReport.putAll(writer(), ResultJson.of(results).members());
    }

    /// Loads the classes that connect to other machines. They are not loaded anywhere else.
    private static Machines loadMachines() {
        return ServiceLoader.load(Machines.class)
                .findFirst()
                .orElseThrow(() ->
                        new IllegalStateException(
                                "no implementation of Machines on the class path"));
    }

    /// Reruns the first few failing seeds for `--all`, `--out` and `--shrink`.
    private void showViolations(Scenario scenario, List<SeedResult> summaries) throws IOException {
        List<SeedResult> failedRuns =
                summaries.stream()
                        .filter(item -> !item.failedVerdicts().isEmpty())
                        .limit(MAX_SHOWN_VIOLATIONS)
                        .toList();
        boolean shrunk = false;
        for (SeedResult summary : failedRuns) {

            if (summary.hash() == 0 || summary.verdict().outcome() != Outcome.VIOLATED) {
                for (InvariantResult verdict : summary.failedVerdicts())
                    if (showAll && verdict instanceof InvariantResult.Unknown unknown)
                        writer().print("\n" + ViolationFormatter.format(unknown, summary.seed()));
                continue;
            }
            if (!showAll && outputDirectory == null && (shrunk || !shrink)) continue;
            RunResult result = SeedRuns.recorded(scenario, summary.seed());
            if (outputDirectory != null)
                new OutputDirectory(outputDirectory).forSeed(summary.seed()).write(result);
            if (showAll)
                writer().print(
                                ViolationFormatter.formatAll(
                                        result,
                                        options.commandLineBuilder(scenarioName)
                                                .replayCommand(result.seed())));
            writer().flush();
            if (shrink && !shrunk) shrink(scenario, result);
            shrunk = true;
        }
        writer().flush();
    }

    private void shrink(Scenario scenario, RunResult result) throws IOException {
        new ShrinkRunner(writer(), errors(), outputDirectory)
                .shrinkAndPrint(
                        scenario, result, options.commandLineBuilder(scenarioName).fileArguments());
    }

    private long parseSeed(String text) {
        try {
            return SeedRange.parseSeed(text);
        } catch (IllegalArgumentException e) {
            throw usageError("--seed: " + e.getMessage());
        }
    }

    private ParameterException usageError(String text) {
        return new ParameterException(spec.commandLine(), text);
    }

    private PrintWriter writer() {
        return spec.commandLine().getOut();
    }

    private PrintWriter errors() {
        return spec.commandLine().getErr();
    }
}
