package hearsay.simulations.simulator.command.sim;

import static java.util.concurrent.TimeUnit.MILLISECONDS;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.typesafe.config.ConfigFactory;
import hearsay.simulations.console.JsonOption;
import hearsay.simulations.console.JsonReport;
import hearsay.simulations.console.ProgramName;
import hearsay.simulations.console.Terminal;
import hearsay.simulations.console.TimeOption;
import hearsay.simulations.observer.eventlog.EventLogEntry;
import hearsay.simulations.observer.eventlog.EventLogFormatter;
import hearsay.simulations.observer.eventlog.Excerpt;
import hearsay.simulations.observer.eventlog.ScenarioClock;
import hearsay.simulations.simulator.answer.Outcome;
import hearsay.simulations.simulator.answer.Verdict;
import hearsay.simulations.simulator.experiment.rerun.SecondRuns;
import hearsay.simulations.simulator.experiment.runner.Experiment;
import hearsay.simulations.simulator.experiment.runner.SeedRange;
import hearsay.simulations.simulator.experiment.runner.SeedRuns;
import hearsay.simulations.simulator.experiment.runner.VariantResults;
import hearsay.simulations.simulator.experiment.runner.WorldPool;
import hearsay.simulations.simulator.judge.limit.Limit;
import hearsay.simulations.simulator.judge.trace.JsonLinesWriter;
import hearsay.simulations.simulator.output.page.ReportOption;
import hearsay.simulations.simulator.output.page.RunData;
import hearsay.simulations.simulator.output.report.AnswerText;
import hearsay.simulations.simulator.output.report.OutputDirectory;
import hearsay.simulations.simulator.output.report.ResultJson;
import hearsay.simulations.simulator.output.report.ViolationFormatter;
import hearsay.simulations.simulator.run.RunResult;
import hearsay.simulations.simulator.run.scenario.Scenario;
import hearsay.simulations.simulator.world.binary.ServerPlan;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/// `hearsay replay`: repeats a run and prints its full event log.
@Command(
        name = "replay",
        sortOptions = false,
        mixinStandardHelpOptions = true,
        header =
                "Reruns a scenario with a seed, prints its event log, and verifies that the run is identical.",
        description = {
            "DIR is a directory that sim --out wrote: the run must have the hash that is recorded there.",
            "FILE is a scenario that names its seed, as sim --save writes it.",
            "With a SEED and a SCENARIO, the scenario is run twice, and both runs must have the same hash.",
            "A program that the scenario names runs only if you have named it with --server, or run it with sim.",
            ""
        },
        exitCodeListHeading = "%nExit codes:%n",
        exitCodeList = {
            "0:passed: all that was asked for was tried, and held in every run",
            "1:violated: an invariant, a step or a limit failed, or the runs differed",
            "2:the command line is invalid",
            "4:undecided: the output gives the reason, and what to do",
            "64:the scenario is invalid",
            "70:a file cannot be written, or a bug in this program",
            "130, 143:interrupted by Ctrl-C, or by SIGTERM"
        },
        footer = {
            "",
            "Examples:",
            "  ${ROOT-COMMAND-NAME} replay 7 kill-master --until 15s",
            "  ${ROOT-COMMAND-NAME} replay 7 kill-master --around 12.5s --node 7003",
            "  ${ROOT-COMMAND-NAME} replay /tmp/seven"
        })
public final class ReplayCommand implements Callable<Integer> {

    private static final int LINES_AROUND = 20;

    @Spec private CommandSpec spec = CommandSpec.create();

    @Mixin JsonOption jsonOption = new JsonOption();
    @Mixin private ScenarioOptions options = new ScenarioOptions();
    @Mixin private SecondRunOptions secondRunOptions = new SecondRunOptions();

    @Mixin private ReportOption report = new ReportOption();

    @Parameters(
            index = "0",
            paramLabel = "SEED|DIR|FILE",
            description = "A seed, a directory from sim --out, or a scenario from sim --save.")
    private String seedOrPath = "";

    @Parameters(
            index = "1",
            arity = "0..1",
            paramLabel = "SCENARIO",
            description = "A built-in scenario, or a HOCON file.")
    private String scenarioName = "";

    @Option(
            names = "--since",
            paramLabel = "TIME",
            converter = TimeOption.Moment.class,
            description =
                    "Prints nothing before this time, such as 12s. The scenario starts at 0, and its boot has negative times.")
    private @Nullable Duration from;

    @Option(
            names = "--until",
            paramLabel = "TIME",
            converter = TimeOption.Moment.class,
            description = "Prints nothing after this time.")
    private @Nullable Duration until;

    @Option(
            names = "--around",
            paramLabel = "TIME",
            converter = TimeOption.Moment.class,
            description = "Prints only some lines around this time.")
    private @Nullable Duration around;

    @Option(
            names = "--node",
            paramLabel = "NAME",
            description = "Prints only the events of this node and of the world.")
    private @Nullable String node;

    @Option(
            names = "--words",
            paramLabel = "WORD,…",
            split = ",",
            description = "Prints only these events.")
    private List<String> eventTypes = List.of();

    @Option(names = "--hash", paramLabel = "HASH", description = "The hash that the run must have.")
    private @Nullable String hash;

    @Option(names = "--all", description = "Adds the assumptions, all metrics and each invariant.")
    private boolean showAll;

    /// The metrics of a run whose hash another version has computed.
    private Optional<Map<String, Object>> earlierMetrics = Optional.empty();

    @Override
    public Integer call() throws Exception {
        String error = report.validationError();
        if (!error.isEmpty()) throw usageError(error);
        secondRunOptions.check(spec);
        Path directory = Path.of(seedOrPath);
        boolean isDirectory = scenarioName.isEmpty() && !Files.isRegularFile(directory);
        options.guard(
                isDirectory ? ScenarioGuard.Mode.REPLAY_FOLDER : ScenarioGuard.Mode.REPLAY,
                spec.commandLine().getErr());
        if (scenarioName.isEmpty() && !isDirectory) return replayFile(seedOrPath);
        if (isDirectory && !Files.isDirectory(directory))
            throw usageError(
                    "'" + seedOrPath + "' is not a directory; with a seed, name a scenario too.");
        String file =
                isDirectory
                        ? directory.resolve(OutputDirectory.SCENARIO_FILE).toString()
                        : scenarioName;
        if (isDirectory) requireOwnFiles(directory);
        long seed = isDirectory ? recordedSeed(directory) : parseSeed(seedOrPath);
        if (isDirectory) requireRecordedServers(directory);
        if (isDirectory
                && hash == null
                && !Integer.toString(ResultJson.CURRENT_HASH_FORMAT)
                        .equals(readRecordedField(directory, ResultJson.HASH_FORMAT))) {
            earlierMetrics =
                    Optional.of(
                            ConfigFactory.parseFile(
                                            directory
                                                    .resolve(OutputDirectory.METRICS_FILE)
                                                    .toFile())
                                    .getObject("figures")
                                    .unwrapped());
        }
        Scenario scenario = options.loadScenario(file);
        if (isDirectory) warnOfBootTimes(directory);
        return replay(
                scenario, file, seed, isDirectory && hash == null ? recordedHash(directory) : hash);
    }

    /// Replays a scenario file that names its seed, as written by sim --save.
    private int replayFile(String file) throws IOException, InterruptedException {
        Scenario scenario = options.loadScenario(file);
        if (scenario.seed().isEmpty())
            throw usageError(file + " names no seed: " + ProgramName.NAME + " replay SEED " + file);
        return replay(scenario, file, scenario.seed().getAsLong(), hash);
    }

    private int replay(Scenario scenario, String file, long seed, @Nullable String recordedHash)
            throws IOException, InterruptedException {
        Scenario replayed = scenario.withCriteria(scenario.criteria().forReplay());
        List<RunResult> runs = Experiment.record(List.of(replayed), seed);
        SecondRuns secondRuns =
                secondRunOptions
                        .rerunner(options, file, WorldPool.CORES, spec.commandLine().getErr())
                        .settle(VariantResults.of(runs));
        RunResult result = secondRuns.applyTo(runs.getFirst());
        Verdict verdict = Verdict.of(result);
        print(result);
        List<EventLogEntry> entries = result.eventLog().entries();
        warnOfAbsent("--words", eventTypes, entries.stream().map(EventLogEntry::type));
        warnOfAbsent(
                "--node",
                node == null ? List.of() : List.of(node),
                entries.stream().map(EventLogEntry::source));
        writer().print(
                        ViolationFormatter.formatAll(
                                result, options.commandLineBuilder(file).replayCommand(seed)));
        writer().println();
        AnswerText.of(result, showAll).secondRuns(secondRuns).print(writer());
        for (Limit limit : scenario.criteria().limits())
            if (verdict.limits().stream().noneMatch(judged -> judged.limit().equals(limit.text())))
                writer().print(
                                Terminal.of(writer())
                                        .wrap(
                                                "Limit not judged: %s (it is about many seeds, and this run does not count against it)."
                                                        .formatted(limit.text())));
        boolean isOutdated = earlierMetrics.isPresent() && !result.hashText().equals(recordedHash);
        boolean isSame = verifyHash(scenario, seed, result, isOutdated ? null : recordedHash);
        earlierMetrics.ifPresent(metrics -> compareMetrics(metrics, result, isOutdated));
        report.write(
                new RunData(result, options.commandLineBuilder(file).simCommand(seed)), writer());
        writer().flush();
        return isSame ? verdict.exitCode() : Outcome.VIOLATED.exitCode();
    }

    private void print(RunResult result) {
        var transcript = new EventLogFormatter(result.eventLog());
        Predicate<EventLogEntry> filter = entryFilter(result.clock());
        List<EventLogEntry> entries = result.eventLog().entries();
        List<EventLogEntry> shown;
        if (around != null) {
            long nanos = result.clock().toTimer(around.toNanos());
            Excerpt excerpt =
                    Excerpt.around(
                            entries.stream().filter(filter).toList(),
                            nanos,
                            LINES_AROUND,
                            LINES_AROUND);
            shown =
                    excerpt.parts().stream()
                            .filter(Excerpt.Included.class::isInstance)
                            .map(part -> ((Excerpt.Included) part).entry())
                            .toList();
            writer().print(transcript.of(excerpt));
        } else {
            shown = entries.stream().filter(filter).toList();
            transcript.write(entries, filter, writer());
        }
        if (!JsonReport.isRequested(writer())) return;
        var lines = new JsonLinesWriter(result.eventLog());
        JsonReport.putAll(writer(), ResultJson.of(result).members());

        JsonReport.put(writer(), "events", shown.stream().map(lines::toJson).toList());
    }

    /// A misspelt filter would look like a run without such events. It is no error, because a valid
    /// name need not occur either.
    private void warnOfAbsent(String option, List<String> wanted, Stream<String> logged) {
        if (wanted.isEmpty()) return;
        List<String> names = logged.distinct().sorted().toList();
        PrintWriter errors = spec.commandLine().getErr();
        for (String name : wanted)
            if (!names.contains(name))
                errors.printf(
                        "Warning: %s %s matches no event. This run has: %s.%n",
                        option, name, String.join(", ", names));
        errors.flush();
    }

    /// Both ends include the events that are printed with their time.
    private Predicate<EventLogEntry> entryFilter(ScenarioClock clock) {
        long fromNanos = from == null ? Long.MIN_VALUE : from.toNanos();
        long untilNanos = until == null ? Long.MAX_VALUE : until.toNanos();
        String nodeFilter = node;
        return entry ->
                MILLISECONDS.toNanos(clock.millis(entry.nanos())) >= fromNanos
                        && clock.nanos(entry.nanos()) <= untilNanos
                        && (nodeFilter == null
                                || entry.isFrom(nodeFilter)
                                || entry.isFrom(EventLogEntry.WORLD))
                        && (eventTypes.isEmpty() || eventTypes.contains(entry.type()));
    }

    /// Compares the run's hash with the recorded one, or with that of a second run if none was
    /// recorded.
    private boolean verifyHash(
            Scenario scenario, long seed, RunResult result, @Nullable String recordedHash) {
        String expected =
                recordedHash != null ? recordedHash : SeedRuns.of(scenario, seed).hashText();
        boolean hashMatches = expected.equals(result.hashText());
        String reference = recordedHash != null ? "as recorded" : "the same in a second run";
        writer().printf(
                        Locale.ROOT,
                        "%nhash %s, %s%n",
                        result.hashText(),
                        hashMatches ? reference : "NOT " + reference + ": " + expected);
        JsonReport.put(writer(), "hashMatches", hashMatches);
        return hashMatches;
    }

    private void compareMetrics(
            Map<String, Object> recorded, RunResult result, boolean hasOtherHash) {
        var current =
                ConfigFactory.parseString(ResultJson.of(result.metrics()).toString())
                        .root()
                        .unwrapped();
        List<String> different =
                recorded.keySet().stream()
                        .filter(name -> !Objects.equals(recorded.get(name), current.get(name)))
                        .sorted()
                        .toList();
        writer().println(
                        "Another version of Hearsay recorded this run"
                                + (hasOtherHash ? ", so its hash cannot be compared. " : ". ")
                                + (different.isEmpty()
                                        ? "All its %s metrics are the same."
                                                .formatted(recorded.size())
                                        : "These metrics differ: %s."
                                                .formatted(String.join(", ", different))));
        JsonReport.put(writer(), "recordedByAnotherVersion", true);
        JsonReport.put(writer(), "differentMetrics", different);
    }

    /// Earlier releases saved times that count from the boot, and a user may be about to pass one
    /// of them to `--around`. In their results, the scenario does not start at 0.
    private void warnOfBootTimes(Path directory) throws IOException {
        JsonNode start =
                new ObjectMapper()
                        .readTree(directory.resolve(OutputDirectory.METRICS_FILE).toFile())
                        .at("/service/fromNanos");
        if (start.isNumber() && start.asLong() == 0) return;
        PrintWriter errors = spec.commandLine().getErr();
        errors.printf(
                "Warning: The times in the files of %s count from the boot, because an earlier version wrote them. replay counts from the scenario's start, so take times from its output.%n",
                directory);
        errors.flush();
    }

    private void requireOwnFiles(Path directory) {
        for (String name : List.of(OutputDirectory.SCENARIO_FILE, OutputDirectory.METRICS_FILE))
            if (ScenarioGuard.isOutside(directory.resolve(name), directory))
                throw usageError(
                        directory.resolve(name)
                                + " is a link to a file outside its folder. Copy the file into the folder.");
    }

    /// The scenario file lacks the programs of `--server`, because their paths belong to one
    /// machine.
    private void requireRecordedServers(Path directory) throws IOException {
        if (readRecordedField(directory, ResultJson.REAL_TIME) != null)
            throw usageError(
                    "This run was on real processes, so it cannot be replayed. Its event log is "
                            + directory.resolve("events.txt")
                            + ".");
        String servers = readRecordedField(directory, ResultJson.SERVERS);
        if (servers != null
                && !ServerPlan.MODEL.describe().contains(servers)
                && !options.hasServers())
            throw usageError(
                    "This run used " + servers + ". Name the same programs with --server.");
    }

    private long recordedSeed(Path directory) throws IOException {
        String seed = readRecordedField(directory, "seed");
        if (seed == null)
            throw usageError(
                    directory.resolve(OutputDirectory.METRICS_FILE)
                            + " does not record a single seed.");
        return Long.parseLong(seed);
    }

    private @Nullable String recordedHash(Path directory) throws IOException {
        return readRecordedField(directory, "hash");
    }

    /// Returns a top-level field of figures.json.
    private static @Nullable String readRecordedField(Path directory, String field)
            throws IOException {
        try (JsonParser json =
                new JsonFactory()
                        .createParser(directory.resolve(OutputDirectory.METRICS_FILE).toFile())) {
            int depth = 0;
            for (JsonToken token = json.nextToken(); token != null; token = json.nextToken()) {
                if (token.isStructStart()) depth++;
                if (token.isStructEnd()) depth--;
                if (depth != 1 || token != JsonToken.FIELD_NAME) continue;
                if (!json.currentName().equals(field)) continue;
                json.nextToken();
                return json.getText();
            }
        }
        return null;
    }

    private long parseSeed(String text) {
        try {
            return SeedRange.parseSeed(text);
        } catch (IllegalArgumentException e) {
            throw usageError(String.valueOf(e.getMessage()));
        }
    }

    private ParameterException usageError(String text) {
        return new ParameterException(spec.commandLine(), text);
    }

    private PrintWriter writer() {
        return spec.commandLine().getOut();
    }
}
