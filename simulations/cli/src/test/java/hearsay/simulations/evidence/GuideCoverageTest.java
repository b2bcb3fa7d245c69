package hearsay.simulations.evidence;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.simulations.AllCommands;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;
import picocli.CommandLine;

/// Checks that some test runs each example of the README and the guides, and that every `hearsay`
/// command in the manual has valid syntax. [GuideCommandsIT] runs the commands.
class GuideCoverageTest {

    /// The guides whose examples `simulations/packages/check` or the tests of the jars run.
    private static final Set<String> PACKAGE_GUIDES =
            Set.of(
                    "experiments-in-java.md",
                    "test-in-java.md",
                    "test-in-node.md",
                    "test-in-python.md",
                    "test-in-virtual-time.md",
                    "test-on-processes.md",
                    "test-over-http.md",
                    "test-with-actors.md");

    /// The guides whose commands are only parsed, because they need downloads, other servers, the
    /// reader's own files or a checkout. `HistoriesIT` runs the command of `compare-histories.md`.
    private static final Set<String> PARSED_GUIDES =
            Set.of("compare-clients.md", "compare-histories.md", "write-a-driver.md");

    /// The commands that the `hearsay` script handles itself, and the placeholder for any command.
    private static final Set<String> SCRIPT_COMMANDS =
            Set.of("jdk", "node", "sentinel", "testkit", "COMMAND");

    /// Matches a command up to the end of its line or code span, or to a comment or shell operator.
    private static final Pattern COMMAND =
            Pattern.compile("\\./hearsay ((?:\"[^\"\\n]*\"|'[^'\\n]*'|[^`#|&;<>)\\\\\\n])+)");

    /// Matches a command at the start of a line or of a code span, without its comment.
    private static final Pattern ANY_COMMAND =
            Pattern.compile(
                    "(?m)(?:^ *(?:\\$ )?|`)((?:(?:\\./)?hearsay|redis-cli|mvn|gradle|pip|npm|pytest) (?:(?! #)[^`\\n])+)");

    private static final Pattern WORD = Pattern.compile("(?:\"[^\"]*\"|'[^']*'|\\S)+");

    static List<String> scriptedPages() throws IOException {
        try (Stream<Path> files = Files.list(Checkout.ROOT.resolve("docs/guides"))) {
            Stream<String> guides =
                    files.map(file -> file.getFileName().toString())
                            .filter(name ->
                                    !PACKAGE_GUIDES.contains(name) && !PARSED_GUIDES.contains(name))
                            .sorted()
                            .map(name -> "docs/guides/" + name);
            return Stream.concat(Stream.of("README.md", "docs/tutorial.md"), guides).toList();
        }
    }

    /// Returns whether a command builds the project, which a test cannot do from within the build.
    static boolean isBuildCommand(String command) {
        return command.contains("mvn ") || command.startsWith("simulations/packages/build");
    }

    /// Returns the text by which `.ci/run` runs a build command.
    private static String stepOf(String command) {
        String words = command.replaceFirst(" +#.*", "");
        return command.contains("mvn ") ? "time " + words + " 2>&1" : words;
    }

    /// Returns whether a block has Java statements, as opposed to a class.
    static boolean isJavaSnippet(CodeBlock block) {
        return block.language().equals("java") && !block.text().contains("class ");
    }

    @ParameterizedTest
    @MethodSource("scriptedPages")
    void every_example_is_run(String page) throws IOException {
        String ci = Files.readString(Checkout.ROOT.resolve(".ci/run"));
        for (CodeBlock block : CodeBlock.readAll(Checkout.ROOT.resolve(page))) {
            boolean isCovered =
                    !block.commands().isEmpty()
                            || block.fileName().isPresent()
                            || isJavaSnippet(block)
                            || block.language().equals("text")
                            || hasOwnTest(page, block);
            assertThat(isCovered).as("a test runs:%n%s", block.text()).isTrue();
            for (String command : block.commands())
                if (isBuildCommand(command)) assertThat(ci).contains(stepOf(command));
        }
    }

    /// A command in a sentence or in a block of output is not run, so a block of commands must have
    /// it too.
    @ParameterizedTest
    @ValueSource(strings = {"README.md", "docs/tutorial.md"})
    void no_command_is_only_mentioned(String page) throws IOException {
        Path file = Checkout.ROOT.resolve(page);
        var executed = new ArrayList<String>();
        for (CodeBlock block : CodeBlock.readAll(file))
            block.commands().forEach(command -> executed.add(command.replaceFirst(" +#.*", "")));

        var mentioned =
                ANY_COMMAND
                        .matcher(Files.readString(file))
                        .results()
                        .map(command -> command.group(1).strip());

        assertThat(mentioned).isNotEmpty().isSubsetOf(executed);
    }

    /// CI builds the starter project. Each comment in the README's Java begins another excerpt.
    @Test
    void the_java_of_the_readme_is_from_the_starter_project() throws IOException {
        var sources = new StringBuilder();
        try (var files =
                Files.list(Checkout.ROOT.resolve("simulations/starter/src/test/java/starter"))) {
            for (Path file : files.toList()) sources.append(Files.readString(file));
        }
        var excerpts =
                CodeBlock.readAll(Checkout.ROOT.resolve("README.md")).stream()
                        .filter(block -> block.language().equals("java"))
                        .flatMap(block -> Stream.of(block.text().split("(?m)^//.*")))
                        .filter(excerpt -> !excerpt.isBlank());

        assertThat(excerpts)
                .isNotEmpty()
                .allSatisfy(excerpt -> assertThat(sources).containsIgnoringWhitespaces(excerpt));
    }

    /// The starter project has the README's Java.
    static boolean hasOwnTest(String page, CodeBlock block) {
        return page.equals("README.md") && block.language().equals("java");
    }

    @Test
    void every_command_has_valid_syntax() throws IOException {
        var errors = new ArrayList<String>();
        CommandLine parser = AllCommands.commandLine();
        int count = 0;
        for (Path page : DocumentationTest.pages()) {
            for (var command : COMMAND.matcher(Files.readString(page)).results().toList()) {
                String[] arguments =
                        WORD.matcher(command.group(1))
                                .results()
                                .map(word -> word.group().replaceAll("[\"']", ""))
                                .toArray(String[]::new);
                if (arguments.length == 0 || SCRIPT_COMMANDS.contains(arguments[0])) continue;
                count++;
                try {
                    parser.parseArgs(arguments);
                } catch (CommandLine.MissingParameterException _) {
                    // A sentence may name a command or an option without its arguments.
                } catch (CommandLine.ParameterException e) {
                    errors.add(
                            "%s: %s: %s"
                                    .formatted(
                                            page.getFileName(), command.group(), e.getMessage()));
                }
            }
        }
        assertThat(errors).isEmpty();
        assertThat(count).isPositive();
    }
}
