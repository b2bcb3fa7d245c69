package hearsay.simulations.evidence;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.simulations.Launcher;
import hearsay.simulations.console.Terminal;
import hearsay.simulations.observer.eventlog.EventLogFormatter;
import hearsay.simulations.simulator.experiment.runner.SeedRuns;
import hearsay.simulations.simulator.run.syntax.ScenarioCatalogue;
import hearsay.tiers.ComputeOnly;
import hearsay.tiers.Soak;
import java.io.File;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import javax.tools.ToolProvider;
import org.assertj.core.data.Offset;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Checks that the virtual-time output shown in the documentation matches what the commands print
/// now. The seed determines all of it. `-Dhearsay.write=docs` replaces each excerpt with the most
/// similar lines of the current output.
@DisplayName("Simulation output shown in the manual")
@ComputeOnly
class DocumentedOutputIT {

    /// Matches a command after `$` and its output, up to the end of the block.
    private static final Pattern SESSION =
            Pattern.compile(
                    "(?m)^\\$ \\./hearsay ((?:sim|review|check protocol) [^#\\n]*).*\\n((?:(?!```|\\$ ).*\\n)+)");

    /// Matches consecutive lines of output. A line with only `…` stands for omitted ones.
    private static final Pattern EXCERPT = Pattern.compile("(?m)(?:^(?!…$).*\\n)+");

    private static final Pattern JAVAC = Pattern.compile("(?m)^\\$ javac .* (\\w+\\.java)");

    /// Matches an event log line, such as ` 26.940 7000 crash killed`.
    private static final Pattern EVENT_LOG_LINE = Pattern.compile("(?m)^ +\\d+\\.\\d{3}  \\d+ .*$");

    private static final Pattern WORD = Pattern.compile("\"([^\"]*)\"|(\\S+)");

    /// The files that a reader of the manual would create. The test keeps them in its temporary
    /// directory.
    private static final List<String> EXAMPLE_FILES = List.of("classes", "seven", "nodes.txt");

    /// A table prints a median count of 100 or more as a whole number.
    private static final Offset<Double> ROUNDING = Offset.offset(0.5);

    /// The output of each command, because several pages may show the same one.
    private final Map<String, String> outputs = new HashMap<>();

    @TempDir private Path directory = Path.of("");

    @Test
    void documented_sessions_match_command_output() throws IOException {
        Files.copy(
                Checkout.ROOT.resolve(
                        "simulations/review/src/test/resources/clusters/02-two-masters-on-one-host.txt"),
                directory.resolve("nodes.txt"));
        int matchCount = 0;
        for (var page : DocumentationTest.pages()) {
            saveExamples(page);
            if (GeneratedSection.isRewriteRequested()) rewriteSessions(page);
            var session = SESSION.matcher(Files.readString(page));
            while (session.find()) {
                matchCount++;
                assertThat(outputOf(session))
                        .as(
                                "%s: %s; CONTRIBUTING.md says how to regenerate it",
                                page, session.group(1))
                        .containsSubsequence(
                                EXCERPT.matcher(session.group(2))
                                        .results()
                                        .map(excerpt -> excerpt.group().stripTrailing())
                                        .toList());
            }
        }
        assertThat(matchCount).isPositive();
        outputs.forEach((command, output) -> {
            boolean sweepsOneSetting = command.split("--sweep", -1).length == 2;
            if (sweepsOneSetting && !command.contains("--all"))
                assertThat(new Terminal(100, false).wrap(output).lines())
                        .as(output)
                        .hasSizeLessThanOrEqualTo(24);
        });
    }

    private String outputOf(MatchResult session) {
        return outputs.computeIfAbsent(session.group(1), this::run);
    }

    private void rewriteSessions(Path page) throws IOException {
        var text = new StringBuilder(Files.readString(page));
        for (MatchResult session : SESSION.matcher(text.toString()).results().toList().reversed()) {
            String output = outputOf(session);
            String current =
                    EXCERPT.matcher(session.group(2))
                            .replaceAll(excerpt ->
                                    Matcher.quoteReplacement(refresh(excerpt.group(), output)));
            text.replace(session.start(2), session.end(2), current);
        }
        Files.writeString(page, text);
    }

    private static String refresh(String excerpt, String output) {
        if (output.contains(excerpt.stripTrailing())) return excerpt;
        return String.join("\n", mostSimilar(excerpt.lines().toList(), output.lines().toList()))
                + "\n";
    }

    /// Returns as many consecutive lines of the output as the excerpt has, with the most words in
    /// common.
    private static List<String> mostSimilar(List<String> excerpt, List<String> output) {
        return IntStream.rangeClosed(0, output.size() - excerpt.size())
                .mapToObj(start -> output.subList(start, start + excerpt.size()))
                .max(Comparator.comparingInt(lines -> countCommonWords(excerpt, lines)))
                .orElse(excerpt);
    }

    private static int countCommonWords(List<String> first, List<String> second) {
        int count = 0;
        for (int i = 0; i < first.size(); i++) {
            var words = new HashSet<>(List.of(first.get(i).strip().split("\\W+")));
            words.retainAll(List.of(second.get(i).strip().split("\\W+")));
            count += words.size();
        }
        return count;
    }

    @Test
    void documented_event_logs_match_failover_time_seed_7() throws IOException {
        var result = SeedRuns.recorded(ScenarioCatalogue.scenario("failover-time"), 7);
        var eventLog =
                new EventLogFormatter(result.eventLog())
                        .of(result.eventLog().entries(), entry -> !entry.is("log"));
        int matchCount = 0;
        for (var page : DocumentationTest.pages()) {
            // That guide shows the log of its own example, which virtual/guide/run compares.
            if (page.endsWith("test-in-virtual-time.md")) continue;
            var lines = EVENT_LOG_LINE.matcher(Files.readString(page)).results();
            for (var line : lines.toList()) {
                matchCount++;
                assertThat(eventLog).as(page.toString()).contains(line.group() + "\n");
            }
        }
        assertThat(matchCount).isGreaterThanOrEqualTo(10);
    }

    @Test
    @Soak
    void documented_failover_times_match_simulation() throws IOException {
        var documented =
                find(
                        "docs/results/simulations.md",
                        "takes over after (\\S+ s) in the median and (\\S+ s) at most, and no"
                                + " acknowledged write is lost");

        assertThat(run("sim kill-master --seeds 200"))
                .contains(
                        "A replica takes over after %s (median; %s at worst"
                                .formatted(documented.group(1), documented.group(2)),
                        "no acknowledged write was lost.");
    }

    @ParameterizedTest
    @Soak
    @ValueSource(
            strings = {
                "--set down-after=2s",
                "default",
                "--set min-replicas=1",
                "--set min-replicas=2"
            })
    void documented_split_brain_losses_match_simulation(String settings) throws IOException {
        var row =
                find(
                        "docs/results/simulations.md",
                        "\\| `?" + settings + "[^|]*\\| ([0-9,.]+) \\| ([0-9,.]+)");

        var command = "sim sentinel-split-brain --seeds 20 --all ";
        var output = run(command + (settings.startsWith("--") ? settings : ""));
        assertThat(median(output, "refused operations"))
                .isCloseTo(parseNumber(row.group(1)), ROUNDING);
        assertThat(median(output, "lost acknowledged writes"))
                .isCloseTo(parseNumber(row.group(2)), ROUNDING);
    }

    @Test
    @Soak
    void documented_losses_by_client_count_match_simulation() throws IOException {
        var documented =
                find(
                        "docs/results/simulations.md",
                        "30 clients lose (\\d+) writes [^.]*, and 600 clients ([0-9.]+)");

        for (int i = 1; i <= 2; i++) {
            var clients = i == 1 ? "30" : "600";
            var command = "sim partition-minority --seeds 20 --all --set clients=" + clients;
            assertThat(median(run(command), "lost acknowledged writes"))
                    .isCloseTo(parseNumber(documented.group(i)), ROUNDING);
        }
    }

    /// Finds a pattern in a documentation page, ignoring line breaks.
    private static MatchResult find(String page, String pattern) throws IOException {
        var text = Files.readString(Checkout.ROOT.resolve(page)).replaceAll("\\s+", " ");
        return Pattern.compile(pattern).matcher(text).results().findFirst().orElseThrow();
    }

    private static double parseNumber(String text) {
        return Double.parseDouble(text.replace(",", ""));
    }

    /// Returns a metric's median, which is the first column after its name in the output.
    private static double median(String output, String metric) {
        var line = Pattern.compile("(?m)^" + metric + " +([0-9,.]+) ").matcher(output);
        assertThat(line.find()).as(output).isTrue();
        return parseNumber(line.group(1));
    }

    /// Saves a page's example files and runs its `javac` commands, as a reader would.
    private void saveExamples(Path page) throws IOException {
        for (CodeBlock block : CodeBlock.readAll(page)) {
            if (block.fileName().isPresent())
                Files.writeString(directory.resolve(block.fileName().get()), block.text());
            JAVAC.matcher(block.text())
                    .results()
                    .forEach(command -> compile(directory.resolve(command.group(1))));
        }
    }

    private void compile(Path source) {
        int exitCode =
                ToolProvider.getSystemJavaCompiler()
                        .run(
                                null,
                                null,
                                null,
                                "-cp",
                                System.getProperty("java.class.path"),
                                "-proc:none",
                                "-d",
                                directory.resolve("classes").toString(),
                                source.toString());
        assertThat(exitCode).isZero();
    }

    /// Runs a command and returns its output. Saved files go to the test's temporary directory.
    private String run(String command) {
        List<String> args = new ArrayList<>();
        var word = WORD.matcher(command);
        while (word.find()) {
            var text = word.group(1) != null ? word.group(1) : word.group(2);
            if (text.startsWith("like="))
                text = "like=" + directory.resolve(text.substring("like=".length()));
            boolean isFile =
                    EXAMPLE_FILES.contains(text)
                            || text.matches("[\\w-]+\\.(conf|html)")
                            || !args.isEmpty() && args.getLast().equals("--save");
            args.add(isFile ? directory.resolve(text).toString() : text);
        }
        var out = new StringWriter();
        var line = Launcher.commandLine();
        line.setOut(new PrintWriter(out));
        line.execute(args.toArray(String[]::new));
        return out.toString().replace(directory + File.separator, "");
    }
}
