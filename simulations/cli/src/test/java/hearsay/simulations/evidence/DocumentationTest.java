package hearsay.simulations.evidence;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.simulations.simulator.judge.invariant.Invariants;
import hearsay.simulations.simulator.run.syntax.ScenarioFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Checks that everything the documentation refers to exists.
@DisplayName("The manual")
class DocumentationTest {

    private static final List<String> MODULES =
            List.of("gossip", "node", "client", "sentinel", "simulations");

    private static final Pattern LINK = Pattern.compile("]\\(([^)#\\s]*)#?([^)\\s]*)\\)");

    /// Matches source references such as `routing/Redirect`, `member/Member#route` and
    /// `process/reshard/`.
    private static final Pattern SOURCE_REFERENCE =
            Pattern.compile("`((?:[a-z]+/)+)([A-Z]\\w*)?(?:[#.]\\w+)?`");

    /// Matches directories of the build, of a release and of resources.
    private static final String NOT_A_PACKAGE =
            "(.*/)?(src|build|target|docs|app|scenarios|stories)/.*";

    private static final Pattern SCENARIO_BLOCK = Pattern.compile("(?s)```hocon\\n(.*?)```");

    private static final Pattern FIRST_CELL = Pattern.compile("(?m)^\\| `([^`]+)` \\|");

    private final Path root = Checkout.ROOT;

    @Test
    void all_links_and_anchors_resolve() throws IOException {
        var brokenLinks = new ArrayList<String>();
        for (var page : pages()) {
            var links = LINK.matcher(Files.readString(page));
            while (links.find()) {
                if (links.group(1).startsWith("http")) continue;
                var target = page.resolveSibling(links.group(1)).normalize();
                if (links.group(1).isEmpty()) target = page;
                boolean isValid =
                        Files.exists(target)
                                && (links.group(2).isEmpty()
                                        || anchors(target).contains(links.group(2)));
                if (!isValid) brokenLinks.add(root.relativize(page) + ": " + links.group());
            }
        }
        assertThat(brokenLinks).isEmpty();
    }

    @Test
    void referenced_source_files_exist() throws IOException {
        var missing = new ArrayList<String>();
        List<String> sources = sourcePaths();
        for (var page : pages()) {
            var references = SOURCE_REFERENCE.matcher(Files.readString(page));
            while (references.find()) {
                if (references.group(1).matches(NOT_A_PACKAGE)) continue;
                var type = references.group(2);
                String end = "/" + references.group(1) + (type == null ? "" : type + ".java");
                if (sources.stream().noneMatch(path -> path.endsWith(end)))
                    missing.add(root.relativize(page) + ": " + references.group());
            }
        }
        assertThat(missing).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({
        "tutorial.md, 1",
        "guides/write-a-scenario.md, 2",
        "reference/faults.md, 2",
        "reference/scenario-language.md, 0"
    })
    void the_example_scenario_is_valid(String page, int faultCount) throws IOException {
        var scenario = SCENARIO_BLOCK.matcher(readPage(page));
        assertThat(scenario.find()).isTrue();
        var parsed = ScenarioFile.read(scenario.group(1), "manual.conf", new TreeMap<>());
        assertThat(parsed.faults()).hasSize(faultCount);
    }

    @Test
    void the_reference_lists_exactly_the_invariants_that_exist() throws IOException {
        var page = readPage("reference/invariants.md");
        var rows = FIRST_CELL.matcher(page.substring(0, page.indexOf("## Results"))).results();
        assertThat(rows.map(row -> row.group(1)))
                .containsExactlyInAnyOrderElementsOf(Invariants.names());
    }

    @Test
    void the_index_links_to_every_page() throws IOException {
        var manual = root.resolve("docs");
        var index = readPage("README.md");
        for (var page : pages()) {
            if (page.startsWith(manual) && !page.equals(manual.resolve("README.md")))
                assertThat(index).contains("](" + manual.relativize(page) + ")");
        }
    }

    private String readPage(String page) throws IOException {
        return Files.readString(root.resolve("docs").resolve(page));
    }

    /// The README should fit on one or two screens. Anything more belongs on the other pages.
    @Test
    void readme_is_at_most_8_kb() throws IOException {
        assertThat(Files.size(root.resolve("README.md"))).isLessThanOrEqualTo(8 * 1024);
    }

    static List<Path> pages() throws IOException {
        var pages = new ArrayList<Path>();
        for (var name :
                List.of(
                        "README.md",
                        "CONTRIBUTING.md",
                        "CHANGELOG.md",
                        "SECURITY.md",
                        "THIRD-PARTY.md")) pages.add(Checkout.ROOT.resolve(name));
        for (var directory : Stream.concat(Stream.of("docs"), MODULES.stream()).toList()) {
            try (var files = Files.walk(Checkout.ROOT.resolve(directory), 3)) {
                files.filter(file -> file.toString().endsWith(".md"))
                        .filter(file -> !file.toString().contains("/target/"))
                        .sorted()
                        .forEach(pages::add);
            }
        }
        return pages;
    }

    /// Returns the anchors that a Markdown renderer generates for a page's headings.
    private static List<String> anchors(Path page) throws IOException {
        return Files.readString(page)
                .lines()
                .filter(line -> line.startsWith("#"))
                .map(line -> line.replaceFirst("^#+ ", "").toLowerCase(Locale.ROOT))
                .map(heading -> heading.replaceAll("[^\\w\\- ]", "").replace(' ', '-'))
                .toList();
    }

    /// Returns true if the path exists under a module's root package. These packages are named like
    /// the top-level directories. A reference may leave out the packages above its own.
    private static List<String> sourcePaths() throws IOException {
        List<String> paths = new ArrayList<>();
        for (var sources : Checkout.sourceDirectories())
            try (var files = Files.walk(sources)) {
                files.map(file -> file + (Files.isDirectory(file) ? "/" : ""))
                        .filter(path -> path.contains("/java/hearsay/"))
                        .forEach(paths::add);
            }
        return paths;
    }
}
