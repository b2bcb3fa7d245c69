package hearsay.simulations.install;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.regex.Pattern;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ReleaseIT {

    private static final Path APP = Path.of("target/layout/app");
    private static final Path TESTKIT = Path.of("target/layout/testkit");
    private static final Path KIT = Path.of("../testkit/jar/target/hearsay-testkit.jar");
    private static final Path ACTORS = Path.of("../actors/target/hearsay-actors.jar");

    @TempDir Path directory;

    @Test
    void the_release_has_each_class_once() throws IOException {
        var seen = new HashSet<String>();
        var repeated = new ArrayList<String>();
        for (Path folder : List.of(APP, APP.resolve("lib"), TESTKIT))
            for (Path jar : files(folder, "*.{jar,delta}"))
                for (String name : names(jar))
                    if (name.endsWith(".jar") || (name.endsWith(".class") && !seen.add(name)))
                        repeated.add(name);
        // The command has picocli recompiled, and app/ has no use for the kit's own jar.
        repeated.removeIf(
                name -> name.matches("picocli/.*|.*module-info.class|.*/testkit-nodes.jar"));
        assertThat(repeated).isEmpty();
    }

    @Test
    void the_archive_and_the_kit_stay_small() throws IOException {
        assertThat(Files.size(archive("tar.gz"))).isLessThanOrEqualTo(85_000_000);
        assertThat(Files.size(KIT)).isLessThanOrEqualTo(46_000_000);
    }

    @Test
    void the_starter_has_its_test_resources() throws IOException {
        assertThat(names(archive("zip")))
                .anyMatch(name -> name.endsWith("starter/src/test/resources/logback-test.xml"));
    }

    @ParameterizedTest
    @CsvSource({
        "testkit/jar, testkit, junit/Cluster.java, junit/Cluster.html",
        "virtual/jar, virtual-time, virtual/ScenarioSandboxes.java, junit/Experiment.html",
        "actors, actors, actor/NodeMessage.java, actors/ActorCluster.html"
    })
    void an_artifact_has_sources_javadoc_and_notices(
            String module, String artifact, String source, String page) throws IOException {
        var classes = names(Path.of("..", module, "target/hearsay-" + artifact + ".jar"));
        var sources = names(TESTKIT.resolve("hearsay-" + artifact + "-sources.jar"));
        var javadoc = names(TESTKIT.resolve("hearsay-" + artifact + "-javadoc.jar"));
        assertThat(sources).anyMatch(name -> name.endsWith(source));
        assertThat(javadoc).anyMatch(name -> name.endsWith(page));
        for (var jar : List.of(classes, sources, javadoc))
            assertThat(jar)
                    .contains(
                            "META-INF/LICENSE",
                            "META-INF/NOTICE",
                            "META-INF/THIRD-PARTY-NOTICES.txt");
        // Libraries are only in whole jars of app/lib, which ThirdPartyLicensesIT checks.
        assertThat(classes)
                .filteredOn(name -> name.contains(".class"))
                .allMatch(name -> name.startsWith("hearsay/") || name.equals("module-info.class"));
    }

    @Test
    void published_poms_name_only_published_artifacts() throws IOException {
        var ours = Pattern.compile("<groupId>hearsay</groupId>\\s*<artifactId>([^<]+)");
        var named = new HashSet<String>();
        for (Path pom : files(TESTKIT, "*.pom"))
            ours.matcher(Files.readString(pom)).results().forEach(each -> named.add(each.group(1)));

        assertThat(named).containsExactlyInAnyOrder("testkit", "virtual-time", "actors");
    }

    @Test
    void pom_of_the_kit_names_the_licence_of_each_jar_in_it() throws IOException {
        var jars = names(KIT).stream().map(name -> name.replaceFirst(".*/jars/lib/", "")).toList();
        var licences = new HashSet<String>();
        for (String row : Files.readAllLines(Path.of("../../THIRD-PARTY.md"))) {
            if (!row.startsWith("| `")) continue;
            String[] cells = row.split("\\|", -1);
            var globs = Pattern.compile("`([^`]+)`").matcher(cells[1]).results();
            if (globs.map(glob -> glob.group(1).replace("*", ".*"))
                    .anyMatch(pattern -> jars.stream().anyMatch(jar -> jar.matches(pattern))))
                licences.add(cells[3].strip().split(",|[.]? ", -1)[0]);
        }

        assertThat(licences).hasSizeGreaterThan(1);
        assertThat(Files.readString(TESTKIT.resolve("kit.pom")))
                .contains(licences.stream().map("<name>%s</name>"::formatted).toList());
    }

    @Test
    void restored_jars_have_the_entries_of_the_originals() throws IOException {
        for (Path original : List.of(KIT, ACTORS)) {
            Path delta = directory.resolve("delta");
            Path restored = directory.resolve(original.getFileName());
            JarDelta.create(APP, original, delta);
            JarDelta.restore(APP, delta, restored);
            assertThat(checksums(restored)).isEqualTo(checksums(original));
        }
    }

    @Test
    void restoring_fails_if_a_library_is_missing() {
        Path delta = TESTKIT.resolve("hearsay-testkit.jar.delta");
        assertThatThrownBy(() -> JarDelta.restore(directory, delta, directory.resolve("kit")))
                .hasMessageContaining("Reinstall the package");
    }

    private static Path archive(String format) throws IOException {
        return files(Path.of("target"), "hearsay-*." + format).get(0);
    }

    private static List<Path> files(Path folder, String glob) throws IOException {
        var files = new ArrayList<Path>();
        try (var stream = Files.newDirectoryStream(folder, glob)) {
            stream.forEach(files::add);
        }
        return files;
    }

    private static List<String> names(Path file) throws IOException {
        try (var zip = new ZipFile(file.toFile())) {
            return zip.stream().map(ZipEntry::getName).toList();
        }
    }

    private static List<String> checksums(Path file) throws IOException {
        try (var zip = new ZipFile(file.toFile())) {
            return zip.stream().map(entry -> entry.getName() + " " + entry.getCrc()).toList();
        }
    }
}
