package hearsay.simulations;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.tiers.ComputeOnly;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/// Runs commands whose output cannot be written, or whose directory has an earlier result.
@ComputeOnly
class OutputFilesIT {

    @TempDir private Path directory;
    @TempDir private Path out;
    private String passing = "";

    @BeforeEach
    void writeScenario() throws IOException {
        passing = write("passing.conf", "{ send = 7000, command = PING, reply = PONG }");
    }

    @Test
    @EnabledOnOs(OS.LINUX)
    void full_disk_is_no_verdict() throws IOException {
        Path junit = Files.createSymbolicLink(out.resolve("result.xml"), Path.of("/dev/full"));

        assertCannotWrite(
                junit,
                CliResult.run("check", "protocol", passing, "--seeds=1", "--junit=" + junit));
        Files.delete(junit);
    }

    @Test
    void unwritable_journal_ends_a_sweep_without_a_stack_trace() throws IOException {
        Path journal =
                Files.createSymbolicLink(
                        out.resolve("sweep.journal"), out.resolve("missing/journal"));

        assertCannotWrite(
                journal,
                CliResult.run(
                        "sim", passing, "--sweep=node-timeout=1s,2s", "--seeds=1", "--out=" + out));
    }

    @Test
    void directory_in_the_way_is_no_verdict() throws IOException {
        Path obstacle = Files.createDirectory(out.resolve("page.html.part"));

        assertCannotWrite(
                obstacle, CliResult.run("sim", passing, "--report=" + out.resolve("page.html")));
    }

    @Test
    void lost_standard_output_is_no_verdict() {
        var closed = new PrintWriter(new StringWriter());
        closed.close();
        var errors = new StringWriter();

        int exitCode =
                Launcher.commandLine()
                        .setOut(closed)
                        .setErr(new PrintWriter(errors))
                        .execute("sim", passing, "--json");

        assertThat(exitCode).isEqualTo(70);
        assertThat(errors.toString()).containsOnlyOnce("Cannot write to standard output");
    }

    @Test
    void reused_directory_keeps_nothing_of_another_scenario() throws IOException {
        runFailingCampaign();

        CliResult.run("sim", passing, "--out=" + out).assertSuccess();

        assertThat(out.toFile().list())
                .contains("events.txt")
                .doesNotContain("seed-1", "runs.csv", "figures.txt");
    }

    @Test
    void reused_directory_keeps_the_input() throws IOException {
        Path saved = runFailingCampaign();

        CliResult.run("sim", saved.toString(), "--out=" + out);

        assertThat(saved).exists();
        assertThat(saved.resolveSibling("events.txt")).doesNotExist();
    }

    /// Returns the saved scenario of the failed seed.
    private Path runFailingCampaign() throws IOException {
        CliResult.run(
                "sim",
                write("failing.conf", "{ expect = elected, within = 1s }"),
                "--seeds=1",
                "--out=" + out);
        Path saved = out.resolve("seed-1/story.conf");
        assertThat(saved).exists();
        return saved;
    }

    private static void assertCannotWrite(Path file, CliResult result) {
        assertThat(result.exitCode()).as(result.output()).isEqualTo(70);
        assertThat(result.output())
                .containsOnlyOnce("write " + file + ": ")
                .doesNotContain("Exception");
    }

    private String write(String name, String step) throws IOException {
        return Files.writeString(directory.resolve(name), "about = test, steps = [" + step + "]")
                .toString();
    }
}
