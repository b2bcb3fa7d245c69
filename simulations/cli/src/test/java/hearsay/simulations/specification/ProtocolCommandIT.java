package hearsay.simulations.specification;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.simulations.helpers.Browser;
import hearsay.simulations.launch.CommandLines;
import hearsay.tiers.ComputeOnly;
import hearsay.tiers.ExternalTools;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import javax.xml.parsers.DocumentBuilderFactory;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@ComputeOnly
class ProtocolCommandIT {

    private static final String HEAD =
            "include classpath(\"scenarios/protocol/cluster.conf\")\nabout = \"<b>A rule</b>\"\n";

    @TempDir Path directory;

    private final StringWriter output = new StringWriter();

    private int check(Object... arguments) {
        var writer = new PrintWriter(output, true);
        return CommandLines.of(new ProtocolCommand())
                .setOut(writer)
                .setErr(writer)
                .execute(Stream.of(arguments).map(String::valueOf).toArray(String[]::new));
    }

    private static Path server(String name) {
        var unused = ExternalTools.require("cc");
        return ExternalTools.requireServer(name);
    }

    @Test
    void models_and_a_real_server_meet_the_specification() {
        int exitCode =
                check(
                        "--server",
                        "model",
                        "--server",
                        "valkey-9.1.0",
                        "--server",
                        server("valkey-9.1"));

        assertThat(exitCode).as(output.toString()).isZero();
        assertThat(output.toString()).doesNotContain("despite mark");
    }

    @Test
    void findings_are_reproduced_on_a_real_server() {
        assertThat(check(Path.of("..", "findings"), "--server", server("valkey-9.1"))).isZero();
        assertThat(output.toString()).contains(": 5 known bugs, 0 failed.");
    }

    @Test
    void mark_excuses_only_its_own_step_and_releases() throws IOException {
        Path test =
                Files.writeString(
                        directory.resolve("a.conf"),
                        HEAD
                                + "steps = [{ never = ping, for = 2s, fails-on = valkey, bug = text }]");
        Path other =
                Files.writeString(
                        directory.resolve("b.conf"),
                        HEAD
                                + "steps = [{ expect = ping, fails-on = redis, bug = text }, { never = ping, for = 2s }]");

        assertThat(check(test, "--server", "valkey-9.1.0")).isZero();
        assertThat(check(test)).isEqualTo(1);
        assertThat(check(other)).isEqualTo(1);
    }

    @Test
    void directory_without_expectations_is_refused() throws IOException {
        assertThat(check(directory)).isEqualTo(64);
        Files.writeString(directory.resolve("a.conf"), HEAD + "steps = [{ crash = 7000 }]");
        assertThat(check(directory)).isEqualTo(64);
        assertThat(output.toString()).contains("has no tests", "tests nothing");
    }

    @Test
    void failure_appears_in_the_xml_and_as_a_diagram() throws Exception {
        Files.writeString(
                directory.resolve("a.conf"),
                HEAD + "steps = [{ crash = 7000 }, { never = auth-ack, for = 9s }]");
        Path xml = directory.resolve("results.xml");
        Path page = directory.resolve("page.html");

        assertThat(check(directory, "--junit", xml, "--report", page)).isEqualTo(1);

        assertThat(
                        DocumentBuilderFactory.newInstance()
                                .newDocumentBuilder()
                                .parse(xml.toFile())
                                .getElementsByTagName("failure")
                                .item(0)
                                .getTextContent())
                .contains("<b>A rule</b>", "line 3: never = auth-ack");
        try (var browser = Browser.start()) {
            browser.open(page.toUri());
            browser.awaitText("table.rules", "<b>A rule</b>");
            browser.click("button.failed");
            browser.awaitText(".step.failed", "It occurred");
            browser.click("summary[title^='auth-ack']");
            browser.awaitText("details[open] pre", "epoch = 7");
        }
    }

    @Test
    void run_with_a_known_bug_keeps_its_metrics_for_limits() throws IOException {
        Files.writeString(
                directory.resolve("a.conf"),
                HEAD + "steps = [{ never = ping, for = 2s, fails-on = redis, bug = text }]");

        assertThat(check(directory, "--limit", "worst failovers = 0"))
                .as(output.toString())
                .isZero();
    }
}
