package hearsay.simulations.explain;

import hearsay.simulations.console.CommandFailedException;
import hearsay.simulations.console.JsonOption;
import hearsay.simulations.console.JsonReport;
import hearsay.simulations.console.OutputPath;
import hearsay.simulations.console.ProgramName;
import hearsay.simulations.console.ShellQuoting;
import hearsay.simulations.console.TimeOption;
import hearsay.simulations.explain.read.LogCollector;
import hearsay.simulations.explain.read.Logs;
import hearsay.simulations.explain.read.Printable;
import hearsay.simulations.explain.read.Timeouts;
import hearsay.simulations.explain.report.Explanation;
import hearsay.simulations.explain.report.ExplanationJson;
import hearsay.simulations.explain.report.ExplanationText;
import hearsay.simulations.explain.report.IncidentPage;
import hearsay.simulations.faults.text.TextFileReader;
import hearsay.simulations.simulator.output.page.ReportOption;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.ZoneOffset;
import java.time.format.DateTimeParseException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.Callable;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/// `hearsay explain`: merges the logs of an incident into one timeline.
@Command(
        name = "explain",
        sortOptions = false,
        mixinStandardHelpOptions = true,
        header = "Merges the logs of Redis or Valkey servers and Sentinels into one timeline.",
        description = {
            "Shows who failed and who took over, and cites the lines. It gives a cause where a line states one, and marks any other as suggested. It only reads the files.",
            ""
        },
        exitCodeListHeading = "%nExit codes:%n",
        exitCodeList = {
            "0:the logs were read, whatever they show",
            "2:the command line is invalid",
            "64:a file cannot be read, or none contains a log"
        },
        footer = {
            "",
            "Examples:",
            "  ${ROOT-COMMAND-NAME} explain redis-*.log sentinel-*.log --report incident.html",
            "  docker compose logs | ${ROOT-COMMAND-NAME} explain - --down-after 5s"
        })
public final class ExplainCommand implements Callable<Integer> {

    private static final String STANDARD_INPUT = "-";

    /// The largest difference of two time zones. Events are selected before the clocks are aligned.
    private static final long ZONE_MARGIN_MILLIS = Duration.ofHours(26).toMillis();

    @Spec private CommandSpec spec = CommandSpec.create();

    @Parameters(
            paramLabel = "LOG",
            arity = "1..*",
            description =
                    "Log files or their CSV and JSON exports, also with gzip or zip; directories of them; - for standard input.")
    private List<String> inputs = new ArrayList<>();

    @Option(
            names = "--cluster-node-timeout",
            paramLabel = "TIME",
            converter = TimeOption.Millis.class,
            description = "The cluster's node timeout, which tells when a master fell silent.")
    private Optional<Long> nodeTimeoutMillis = Optional.empty();

    @Option(
            names = "--down-after",
            paramLabel = "TIME",
            converter = TimeOption.Millis.class,
            description = "The Sentinels' down-after-milliseconds, for the same purpose.")
    private Optional<Long> downAfterMillis = Optional.empty();

    @Option(
            names = "--since",
            paramLabel = "TIME",
            description =
                    "Omits incidents before a time of the logs: 2026-11-20 or 2026-11-20T12:00.")
    private Optional<String> since = Optional.empty();

    @Option(
            names = "--until",
            paramLabel = "TIME",
            description = "Omits incidents after that time.")
    private Optional<String> until = Optional.empty();

    @Option(names = "--all", description = "Shows every incident, statement and unknown warning.")
    private boolean showAll;

    @Mixin private ReportOption report = new ReportOption();
    @Mixin JsonOption jsonOption = new JsonOption();

    @Override
    public Integer call() throws IOException {
        String error = report.validationError();
        if (!error.isEmpty()) throw CommandFailedException.usage(error);
        var timeouts =
                new Timeouts(
                        positive("--cluster-node-timeout", nodeTimeoutMillis),
                        positive("--down-after", downAfterMillis));
        long fromMillis = since.map(text -> parseTime("--since", text)).orElse(Long.MIN_VALUE / 2);
        long toMillis = until.map(text -> parseTime("--until", text)).orElse(Long.MAX_VALUE / 2);
        if (fromMillis > toMillis)
            throw CommandFailedException.usage("--since must be before --until.");

        Logs logs =
                read(listFiles(), fromMillis - ZONE_MARGIN_MILLIS, toMillis + ZONE_MARGIN_MILLIS);
        Explanation explanation = Explanation.of(logs, timeouts).during(fromMillis, toMillis);
        PrintWriter out = spec.commandLine().getOut();
        out.print(ExplanationText.of(explanation, showAll));
        out.flush();
        if (JsonReport.isRequested(out))
            JsonReport.putAll(out, ExplanationJson.of(explanation).members());
        if (report.isRequested()) report.write(new IncidentPage(explanation, commandLine()), out);
        return 0;
    }

    private List<String> listFiles() throws IOException {
        var files = new ArrayList<String>();
        for (String input : inputs) {
            if (!Files.isDirectory(Path.of(input))) files.add(input);
            else
                try (Stream<Path> tree = Files.walk(Path.of(input))) {
                    tree.filter(Files::isRegularFile)
                            .map(Path::toString)
                            .filter(file -> !file.matches(".*\\.(rdb|aof|html)"))
                            .sorted()
                            .forEach(files::add);
                }
        }
        Optional<Path> page = report.path("incident");
        for (String file : files)
            if (page.isPresent() && OutputPath.isSameFile(page.get(), Path.of(file)))
                throw CommandFailedException.usage(
                        "--report would overwrite the input %s. Name another file."
                                .formatted(Printable.of(file)));
        return files.stream().distinct().toList();
    }

    private Logs read(List<String> files, long fromMillis, long toMillis) {
        PrintWriter errors = spec.commandLine().getErr();
        var collector =
                new LogCollector(
                        files,
                        millis -> millis >= fromMillis && millis <= toMillis,
                        progress -> errors.printf("Reading %s%n", progress).flush());
        for (String file : files)
            if (file.equals(STANDARD_INPUT)) collector.read("stdin", System.in);
            else collector.read(file, TextFileReader.open(Path.of(file)));
        Logs logs = collector.finish();
        if (logs.nodes().isEmpty())
            throw new CommandFailedException(
                    CommandFailedException.INVALID_FILE,
                    String.join("\n", logs.remarks())
                            + "\nNo log was found. A line looks like this: 4711:M 20 Nov 2026 12:00:00.123 * Ready to accept connections"
                            + "\nFor a node list, a configuration or a manifest, use %s review."
                                    .formatted(ProgramName.NAME));
        return logs;
    }

    private static OptionalLong positive(String option, Optional<Long> value) {
        if (value.isEmpty()) return OptionalLong.empty();
        if (value.get() < 1 || value.get() > Integer.MAX_VALUE)
            throw CommandFailedException.usage(
                    "%s must be between 1 and %s, but was %s."
                            .formatted(option, Integer.MAX_VALUE, value.get()));
        return OptionalLong.of(value.get());
    }

    private static long parseTime(String option, String text) {
        try {
            String iso = text.strip().replace(' ', 'T');
            var time =
                    iso.contains("T")
                            ? LocalDateTime.parse(iso)
                            : LocalDate.parse(iso).atStartOfDay();
            return time.toInstant(ZoneOffset.UTC).toEpochMilli();
        } catch (DateTimeParseException | ArithmeticException _) {
            throw CommandFailedException.usage(
                    "%s: '%s' is not a time; expected 2026-11-20 or 2026-11-20T12:00."
                            .formatted(option, Printable.of(text)));
        }
    }

    private String commandLine() {
        return spec.commandLine().getParseResult().originalArgs().stream()
                .map(ShellQuoting::quote)
                .collect(Collectors.joining(" ", ProgramName.NAME + " ", ""));
    }
}
