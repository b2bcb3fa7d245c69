package hearsay.simulations.simulator.run;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import hearsay.simulations.faults.syntax.FaultRequest;
import hearsay.simulations.simulator.run.scenario.Scenario;
import hearsay.simulations.simulator.run.syntax.CapacitySyntax;
import hearsay.simulations.simulator.run.syntax.ScenarioCatalogue;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class IncludeTest {

    private final Path directory;

    IncludeTest(@TempDir Path directory) {
        this.directory = directory;
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "\"Common.conf\"",
                "\"Common\"",
                "\"./Common.conf\"",
                "required(\"Common.conf\")",
                "file(\"Common.conf\")"
            })
    void file_is_found_beside_the_file_that_includes_it(String target) throws IOException {
        write("Common.conf", "include \"parts/a.conf\"");
        write("parts/a.conf", "include \"b.inc\"");
        write("parts/b.inc", "lasts = ${time}");

        assertThat(read("parameters.time = 7s\ninclude " + target).duration()).hasSeconds(7);
    }

    @Test
    void local_url_and_plain_name_of_a_resource_still_work() throws IOException {
        Path file = write("common.json", "{\"lasts\": \"7s\"}");

        assertThat(read("include url(\"%s\")".formatted(file.toUri())).duration()).hasSeconds(7);
        assertThat(read("include \"scenarios/kill-master\"").faults()).isNotEmpty();
    }

    @Test
    void own_key_overrides_its_old_name_in_an_included_file() throws IOException {
        write("common.conf", "faults = [{ at = 1s, crash = 7000 }]");

        assertThat(read("include \"common.conf\"\nfaults = []").faults()).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"\"gone\"", "classpath(\"gone.conf\")", "file(\"gone.conf\")"})
    void missing_required_file_is_an_error(String target) {
        assertThatThrownBy(() -> read("include required(" + target + ")"))
                .hasMessageContaining("test.conf: 2: cannot include 'gone");
    }

    @Test
    void files_that_each_include_the_next_one_twice_are_refused() throws IOException {
        for (int i = 0; i < 15; i++)
            write(i + ".conf", "include \"%s.conf\"\n".formatted(i + 1).repeat(2));
        write("15.conf", "");

        assertThatThrownBy(() -> read("include \"0.conf\""))
                .hasMessageContaining("more than 1000 includes");
    }

    @ParameterizedTest
    @ValueSource(strings = {"\"gone.conf\"", "classpath(\"gone.conf\")", "file(\"gone.conf\")"})
    void missing_file_is_an_error(String target) {
        assertThatThrownBy(() -> read("include " + target))
                .hasMessageContaining("2: cannot include 'gone.conf'");
    }

    @Test
    void mistakes_in_an_included_file_name_that_file() throws IOException {
        write("twice.conf", "limits = []\nlimits = []");
        write("home.conf", "\nlasts = ${HOME}");

        assertThatThrownBy(() -> read("include \"twice.conf\""))
                .hasMessageContaining("twice.conf: 2");
        assertThatThrownBy(() -> read("include \"home.conf\""))
                .hasMessageContaining("home.conf: 2: 'HOME' is not declared");
        assertThatThrownBy(() -> read("include \"test.conf\""))
                .hasMessageContaining("include each other");
    }

    @Test
    void value_of_a_request_includes_nothing() throws IOException {
        String include = "include file(\"%s\")".formatted(write("empty.conf", ""));

        assertThatThrownBy(() -> FaultRequest.parse("crash = 7000, " + include))
                .hasMessageContaining("expected a keyword");
        assertThatThrownBy(() -> CapacitySyntax.parse("commands = 100, " + include))
                .hasMessageContaining("only in a file");
    }

    private Scenario read(String text) throws IOException {
        return ScenarioCatalogue.find(
                write("test.conf", "about = test\n" + text).toString(), new TreeMap<>());
    }

    private Path write(String name, String text) throws IOException {
        Path file = directory.resolve(name);
        Files.createDirectories(file.resolveSibling(""));
        return Files.writeString(file, text);
    }
}
