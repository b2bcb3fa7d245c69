package hearsay.simulations.simulator.run.syntax;

import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import hearsay.simulations.faults.text.InputException;
import hearsay.simulations.faults.text.TextFileReader;
import hearsay.simulations.simulator.run.scenario.Scenario;
import hearsay.simulations.syntax.InvalidScenarioException;
import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.TreeMap;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@DisplayName("A scenario file is read regardless of its name and encoding")
class ScenarioFileTest {

    private static final String TEXT = "about = \"Größer\"\nlasts = 20s\n";

    @TempDir Path tempDir;

    @ParameterizedTest
    @ValueSource(strings = {"UTF-16", "UTF-16LE", "UTF-16BE", "UTF-32LE", "UTF-32BE"})
    void another_encoding_is_refused_with_its_cause(String encoding) {
        byte[] bytes = TEXT.getBytes(Charset.forName(encoding));

        var e = assertThrows(InputException.class, () -> TextFileReader.decode(bytes, "a.conf"));

        assertEquals(
                "a.conf: has zero bytes, as UTF-16 does; save the file as UTF-8", e.getMessage());
    }

    @Test
    void accepts_crlf_and_cr_line_endings() {
        for (String lineEnd : new String[] {"\r\n", "\r"}) {
            byte[] bytes = TEXT.replace("\n", lineEnd).getBytes(StandardCharsets.UTF_8);
            assertEquals(TEXT, TextFileReader.decode(bytes, "a.conf"));
        }
    }

    @Test
    void rejects_non_utf8_file_with_line_and_cause() {
        byte[] bytes = ("lasts = 20s\n" + TEXT).getBytes(StandardCharsets.ISO_8859_1);

        var e = assertThrows(InputException.class, () -> TextFileReader.decode(bytes, "a.conf"));

        assertEquals(
                "a.conf, line 2: the byte 0xF6 is not valid UTF-8; save the file as UTF-8",
                e.getMessage());
    }

    @ParameterizedTest
    @ValueSource(strings = {"My_Story.conf", "Größer als 3.hocon", "story", ".hidden"})
    void accepts_any_file_name(String name) throws IOException {
        Path file = Files.writeString(tempDir.resolve(name), TEXT);

        Scenario scenario = ScenarioCatalogue.find(file.toString(), new TreeMap<>());

        assertEquals("Größer", scenario.description());
        assertEquals(name.replaceFirst("(?<=.)\\..*", ""), scenario.name());
    }

    @Test
    void reports_missing_file() {
        assertRejected(
                "kill-master.conf",
                "there is no such file; the built-in scenario is called kill-master");
        assertRejected("mine.conf", "there is no such file");
        assertRejected(
                tempDir.toString(),
                "is a directory; expected a file, or the name of a built-in scenario");
    }

    @Test
    void any_space_separates_and_punctuation_is_kept() throws IOException {
        String text =
                "\uFEFFabout\u00A0= \"a – b\"\nworld { node-timeout = 3s } # “\nworkloads = [{ kind = lists, value-size = 4kb }]\n";

        Scenario scenario =
                ScenarioCatalogue.find(
                        Files.writeString(tempDir.resolve("a.conf"), text).toString(),
                        new TreeMap<>());

        assertEquals("a – b", scenario.description());
        assertEquals(Duration.ofSeconds(3), scenario.world().nodeTimeout());
        assertEquals(4096, scenario.workloads().getFirst().valueSize());
    }

    @Test
    void rejects_file_above_size_limit() throws IOException {
        Path dump =
                Files.write(
                        tempDir.resolve("dump.rdb"),
                        new byte[(TextFileReader.MAX_MEGABYTES << 20) + 1]);

        assertRejected(
                dump.toString(),
                "is larger than the limit of 16 MB; check that it is the right file");
    }

    private static void assertRejected(String file, String expected) {
        var e =
                assertThrows(
                        InvalidScenarioException.class,
                        () -> ScenarioCatalogue.find(file, new TreeMap<>()));
        assertEquals(file + ": " + expected, e.text());
    }

    @Test
    void appending_to_an_included_list_is_refused_with_the_cause() {
        String text =
                """
                include classpath("scenarios/kill-master.conf")
                faults += { at = 1s, pause = 7004, for = 1s }
                """;

        assertThatThrownBy(() -> ScenarioFile.read(text, "test.conf", new TreeMap<>()))
                .hasMessageContaining("cannot be extended");
    }
}
