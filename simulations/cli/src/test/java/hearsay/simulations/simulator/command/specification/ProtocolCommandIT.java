package hearsay.simulations.simulator.command.specification;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.simulations.helpers.Browser;
import hearsay.simulations.launcher.command.CommandLines;
import hearsay.tiers.ComputeOnly;
import hearsay.tiers.ExternalTools;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import javax.xml.parsers.DocumentBuilderFactory;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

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
        var _ = ExternalTools.require("cc");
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
        assertThat(output.toString())
                .startsWith("PASSED WITH KNOWN FAILURES: ")
                .doesNotContain("despite mark", "protocol/election/majority ");
    }

    @Test
    void findings_are_reproduced_on_a_real_server() {
        assertThat(check(Path.of("..", "findings"), "--server", server("valkey-9.1"))).isZero();
        assertThat(output.toString()).contains(": 11 known bugs, 0 failed.");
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
    void mark_does_not_excuse_an_invariant() throws IOException {
        Path test =
                Files.writeString(
                        directory.resolve("a.conf"),
                        """
                        about = test, world { standalone = yes, replicas = 0 }
                        workloads = [{ kind = lists, rate = 20, clients = 1, keys = 1, reads = 0, connection.resend = yes }]
                        invariants { runs-once { command = RPUSH } }
                        steps = [
                          { drop-reply = all, command = RPUSH, times = 1 }, { wait = 2s }
                          { send = 7000, command = PING, reply = PANG, fails-on = redis, bug = text }
                        ]
                        """);

        assertThat(check(test)).isEqualTo(1);
        assertThat(output.toString()).contains("The invariant runs-once is violated");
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

        assertThat(check("epoch/bump", directory, "--junit", xml, "--report", page)).isEqualTo(1);

        assertThat(
                        DocumentBuilderFactory.newInstance()
                                .newDocumentBuilder()
                                .parse(xml.toFile())
                                .getElementsByTagName("failure")
                                .item(0)
                                .getTextContent())
                .contains(
                        "<b>A rule</b>",
                        "line 3: never = auth-ack",
                        "a.conf:3",
                        "Cluster state changed: fail",
                        "events.txt");
        try (var browser = Browser.start()) {
            browser.open(page.toUri());
            browser.awaitText("table.rules", "<b>A rule</b>");
            browser.click("button.failed");
            browser.awaitText(".step.failed", "It occurred");
            browser.awaitText(".sequence .heads", "7000");
            browser.awaitText(".sequence", "failed: 7000");
            browser.click("summary[title^='auth-ack']");
            browser.awaitText("details[open] pre", "epoch = 7");
            browser.awaitText("table.rules", "a.conf:3");
            browser.type(".test-filter input", "EPOCH/bump passed");
            browser.awaitText(".test-filter", "1 of 2 tests");
            assertThat(browser.text("#answer")).doesNotContain("<b>A rule</b>");
        }
    }

    @Test
    void run_with_a_known_bug_keeps_its_metrics_for_limits() throws IOException {
        Files.writeString(
                directory.resolve("a.conf"),
                HEAD + "steps = [{ never = ping, for = 2s, fails-on = redis, bug = text }]");

        assertThat(check(directory, "--seed=1", "--limit", "worst failovers = 0"))
                .as(output.toString())
                .isZero();
    }

    @Test
    void crash_is_named_and_has_its_stack_trace_and_logs() throws IOException {
        Path test =
                write(
                        "a",
                        "steps = [{ send = 7000, command = \"DEBUG SEGFAULT\", client = a, pending = yes }, { never = gave-up, for = 1s }]");

        assertThat(
                        check(
                                test,
                                "--server",
                                server("valkey-9.1"),
                                "--junit",
                                directory.resolve("a.xml")))
                .isEqualTo(1);

        assertThat(output.toString())
                .containsSubsequence(
                        "rule: <b>A rule</b>",
                        "the process crashed",
                        "crashed on 7000",
                        "Stack trace of 7000",
                        "(processCommand+",
                        "a.conf:3",
                        "log: " + directory);
        String log =
                output.toString()
                        .lines()
                        .filter(line -> line.endsWith("7000.log"))
                        .findFirst()
                        .orElseThrow();
        assertThat(Path.of(log.strip().substring("log: ".length())))
                .content(StandardCharsets.ISO_8859_1)
                .contains("BUG REPORT END");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    Failover election won | election/late-votes | has replaced its master without a log line
                    New configEpoch set   | epoch/bump          | has raised its config epoch without a log line
                    +switch-master        | sentinel/failover   | monitors another master without a log line
                    +selected-slave       | sentinel/failover   | has no recognized log line
                    ' voted for '         | sentinel/failover   | reworded or removed a log line for 'peer-vote'
                    """)
    void reworded_log_line_is_neither_a_fix_nor_a_regression(
            String words, String test, String reason) throws IOException {
        Path original = server("redis-7.2").toRealPath();
        Path copy = Files.createDirectory(directory.resolve("bin")).resolve("redis-server");
        Files.createSymbolicLink(directory.resolve("lib"), original.resolveSibling("../lib"));
        Files.copy(original, copy);
        String program = Files.readString(original, StandardCharsets.ISO_8859_1);
        Files.writeString(
                copy, program.replace(words, words.replace('e', 'y')), StandardCharsets.ISO_8859_1);

        assertThat(
                        check(
                                test,
                                "--baseline",
                                original,
                                "--server",
                                copy,
                                "--junit",
                                directory.resolve("a.xml")))
                .as(output.toString())
                .isEqualTo(4);
        assertThat(output.toString()).containsOnlyOnce(reason);
    }

    private Path write(String name, String text) throws IOException {
        return Files.writeString(directory.resolve(name + ".conf"), HEAD + text);
    }

    @Test
    void only_a_regression_fails_against_a_baseline_even_if_it_is_marked() throws Exception {
        write("both", "steps = [{ never = ping, for = 2s }]");
        Path xml = directory.resolve("results.xml");
        Path page = directory.resolve("page.html");
        Object[] arguments = {
            directory,
            "--baseline=valkey-9.1.0",
            "--server=patch=model",
            "--junit",
            xml,
            "--report",
            page
        };

        assertThat(check(arguments)).as(output.toString()).isZero();
        assertThat(xml).content().doesNotContain("<failure").contains("fails on both");

        write(
                "marked",
                "steps = [{ send = 7000, command = INFO, reply = \"*valkey_version*\", fails-on = redis, bug = text }]");
        assertThat(check(arguments)).isEqualTo(1);
        assertThat(output.toString()).contains("patch against the baseline: 1 regression.");
        assertThat(xml).content().containsOnlyOnce("<failure").containsOnlyOnce("failures=\"1\"");
        try (var browser = Browser.start()) {
            browser.open(page.toUri());
            browser.awaitText("button.alarm", "regression");
        }
    }

    @Test
    void builds_of_one_release_have_distinct_junit_names() throws IOException {
        Path server = server("valkey-9.1");
        Path link = Files.createSymbolicLink(directory.resolve("a=valkey-server@1"), server);
        Path xml = directory.resolve("results.xml");

        assertThat(
                        check(
                                write("a", "steps = [{ expect = ping }]"),
                                "--server=" + server,
                                "--server=" + link,
                                "--server=" + link,
                                "--junit",
                                xml))
                .isZero();

        assertThat(Files.readAllLines(xml))
                .filteredOn(line -> line.startsWith("<testcase"))
                .hasSize(3)
                .doesNotHaveDuplicates();
    }

    @Test
    void stated_release_decides_which_marks_apply() throws IOException {
        Path test =
                write(
                        "a",
                        "steps = [{ never = ping, for = 2s, fails-on = \"valkey < 9.1\", bug = text }]");

        assertThat(check(test, "--server", server("valkey-9.1"))).isEqualTo(1);
        assertThat(check(test, "--server", server("valkey-9.1") + "@9.0.3")).isZero();
        assertThat(check(test, "--server", server("valkey-9.1") + "@9")).isEqualTo(2);
        assertThat(check(test, "--server", "model@9.0.3")).isEqualTo(2);
    }

    @Test
    void one_node_runs_its_own_server_and_comes_back_as_another() throws IOException {
        Path test =
                write(
                        "a",
                        """
                        world.nodes.7003.server = "%s"
                        steps = [
                          { send = 7003, command = INFO, reply = "*valkey_version:9.0*" }
                          { restart = 7003, server = "%s", address = new }
                          { send = 7003, command = INFO, reply = "*valkey_version:9.1*", within = 1s }
                          { send = 7001, command = "CLUSTER NODES", reply = "*10.128.0.1:7003*", within = 5s }
                          { expect = view, node = 7003, with { synced = yes } }
                          { crash = 7000 }
                          { expect = log, node = 7003, with { text = "Failover election won*new primary*" } }
                        ]
                        """
                                .formatted(server("valkey-9.0"), server("valkey-9.1")));

        assertThat(check(test, "--server=model", "--server", server("valkey-9.1")))
                .as(output.toString())
                .isZero();
    }

    @Test
    void rule_of_a_manual_leads_to_the_run_of_its_test() throws Exception {
        Path page = directory.resolve("page.html");

        assertThat(check("--list")).isZero();
        assertThat(output.toString()).contains("fixed bugs", "no test: ");
        assertThat(check("election/rank", "--report", page)).isZero();
        try (var browser = Browser.start()) {
            browser.open(page.toUri());
            browser.click(".sources summary");
            browser.click("table.source button");
            browser.awaitText("table.rules .sequence", "7000");
        }
    }

    /// Redis fails the first step of the group at its end, and Valkey fails the second one earlier.
    @Test
    void baseline_does_not_excuse_another_step_of_its_group() throws IOException {
        Files.writeString(
                directory.resolve("a.conf"),
                HEAD
                        + """
                        steps = [
                          { send = 7000, command = "CLUSTER SETSLOT 1 MIGRATING id-of:7001" }
                          { any-order = [
                            { expect = elected, within = 1s }
                            { never = view, node = 7003, with { migrating = 1 }, for = 2s }
                          ] }
                        ]
                        """);

        assertThat(check(directory, "--baseline", "redis-7.2.11", "--server", "valkey-9.1.0"))
                .as(output.toString())
                .isEqualTo(4);
    }

    private Path writeTest(String text) throws IOException {
        return Files.writeString(directory.resolve("a.conf"), HEAD + text);
    }

    @Test
    void raised_log_level_cannot_hide_events_from_never() throws IOException {
        Path test =
                writeTest(
                        "steps = [{ send = all, command = \"CONFIG SET loglevel warning\" }, { never = failed, for = 1s }]");

        assertThat(check(test, "--server", server("redis-7.2"))).isEqualTo(64);
        assertThat(output.toString()).contains("raises the loglevel");
    }

    @Test
    void mark_does_not_excuse_a_node_of_another_release() throws IOException {
        assertThat(
                        check(
                                writeTest(
                                        "world.nodes.7003.version = valkey-9.1.0, steps = [{ send = 7003, command = PING, reply = wrong, fails-on = redis, bug = text }]")))
                .isEqualTo(1);
    }

    @Test
    void operation_goes_on_after_the_last_step() throws IOException {
        assertThat(
                        check(
                                writeTest(
                                        "steps = [{ rolling-restart = all }, { never = elected, for = 1s }]")))
                .isZero();
        assertThat(output.toString()).doesNotContain("the rolling restart was");
    }

    @Test
    void warnings_of_a_passing_test_are_printed() throws IOException {
        Files.writeString(
                directory.resolve("a.conf"),
                HEAD
                        + "world.redis-conf.tcp-keepalive = 5, steps = [{ never = elected, for = 1s }]");
        Files.writeString(
                directory.resolve("b.conf"), HEAD + "steps = [{ never = elected, for = 1s }]");

        assertThat(check(directory)).isZero();
        assertThat(output.toString())
                .contains("The model ignores tcp-keepalive", "PASSED WITH A WARNING");
    }

    @Test
    void refusal_names_each_test_that_the_server_cannot_run() throws IOException {
        String test = HEAD + "world.data = 1gb, steps = [{ expect = ping }]";
        Files.writeString(directory.resolve("a.conf"), test);
        Files.writeString(directory.resolve("b.conf"), test);

        assertThat(check(directory, "--server", server("valkey-9.1"))).isEqualTo(64);
        assertThat(output.toString()).contains("a.conf: --server: ", "b.conf: --server: ");
    }
}
