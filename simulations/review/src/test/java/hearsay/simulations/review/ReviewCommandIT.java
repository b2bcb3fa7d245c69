package hearsay.simulations.review;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import hearsay.simulations.launcher.command.CommandLines;
import hearsay.simulations.simulator.answer.OutcomeReport;
import hearsay.simulations.simulator.experiment.runner.SeedRuns;
import hearsay.simulations.simulator.run.scenario.Scenario;
import hearsay.simulations.simulator.run.syntax.ScenarioCatalogue;
import hearsay.tiers.ComputeOnly;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/// Reviews files as a user does. `resources/clusters` has layouts that caused problems for users.
@ComputeOnly
class ReviewCommandIT {

    private static final String HEALTHY = "11-nodes-in-handshake";
    private static final String TWO_MASTERS_ON_ONE_HOST = "02-two-masters-on-one-host";
    private static final String TWO_MACHINES =
            """
            sentinel monitor shop 10.0.0.1 6379 1
            sentinel down-after-milliseconds shop 1000
            sentinel failover-timeout shop 5000
            sentinel known-replica shop 10.0.0.2 6379
            sentinel known-sentinel shop 10.0.0.2 26379 1
            """;
    private static final String THREE_MACHINES =
            TWO_MACHINES
                    + "sentinel known-replica shop 10.0.0.3 6379\nsentinel known-sentinel shop 10.0.0.3 26379 2\n";

    @TempDir private Path directory;

    record CommandResult(int exitCode, String out, String err) {}

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    01-all-on-one-host               | If machine 10.1.0.1 fails, the whole cluster stops and does not come back by itself: all masters run there
                    02-two-masters-on-one-host       | redis-cli -h 10.2.0.2 -p 7000 CLUSTER FAILOVER helps: then none of these failures stops it, until the next failover
                    08-one-master-has-all-slots      | redis-cli -h 10.8.0.2 -p 7000 CLUSTER FAILOVER TAKEOVER
                    09-two-of-three-hosts-dead       | This cluster is down now: 1820 of 16384 slots belong to 10.9.0.2:9000, which has failed
                    13-open-slots-uneven-no-replicas | slots 8190, 8191 are open
                    """)
    void known_bad_layouts_are_unsafe(String name, String sentence) throws IOException {
        CommandResult result = review(readSample(name));

        assertThat(result.exitCode()).isEqualTo(1);
        assertThat(result.out()).contains(sentence).endsWith("Verdict: unsafe\n");
    }

    @Test
    void safe_verdict_lists_assumptions_and_saves_replayable_trials() throws IOException {
        Path saved = directory.resolve("trials");

        CommandResult result = review(readSample(HEALTHY), "--save", saved.toString());

        assertThat(result.exitCode()).isZero();
        assertThat(result.out())
                .startsWith("The layout survives any one failure")
                .contains("cannot show a broken link", "In handshake");
        Scenario replay =
                ScenarioCatalogue.find(
                        saved.resolve("machine-10.11.0.1-fails.conf").toString(), new TreeMap<>());
        assertThat(OutcomeReport.of(SeedRuns.of(replay, replay.seed().orElseThrow())))
                .anyMatch(sentence -> sentence.startsWith("7004 replaced 7001"));
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    redis_version:8.8.3  | cluster-bus-port-protected-mode no  | 0 | the nearest to Redis 8.8.3
                    redis_version:8.8.3  | cluster-bus-port-protected-mode yes | 4 | only with tls-cluster
                    redis_version:8.8.2  | cluster-bus-port-protected-mode no  | 4 | unknown
                    valkey_version:9.2.0 | forkless-policy prefer-forkless     | 0 | the nearest to Valkey 9.2.0
                    redis_version:7.2.11 | user default on nopass +@all        | 4 | drops all transactions
                    redis_version:7.2.11 | user default on nopass ~* +@all     | 0 | Verdict: safe
                    redis_version:8.8.0  | user default on nopass +@all        | 0 | Verdict: safe
                    """)
    void release_decides_which_directives_are_known_and_safe(
            String version, String line, int exitCode, String text) throws IOException {
        String input =
                readSample(HEALTHY)
                        + "\n# Server\n%s\n\nport 7000\ncluster-enabled yes\nappendonly yes\n%s\n";

        CommandResult result = review(input.formatted(version, line));

        assertThat(result.out()).contains(text);
        assertThat(result.exitCode()).as(result.out()).isEqualTo(exitCode);
    }

    @Test
    void replica_of_one_group_must_not_be_the_master_of_another() throws IOException {
        String groups =
                THREE_MACHINES
                        + "sentinel monitor cart 10.0.0.2 %s 1\nsentinel known-sentinel cart 10.0.0.2 26379 1\n";

        assertThat(review(groups.formatted(6379)).out())
                .contains("10.0.0.2:6379 is a replica of shop and the master of cart");
        assertThat(review(groups.formatted(6380)).out()).doesNotContain("and the master of");
    }

    @Test
    void reports_fatal_zone_layouts_with_remedies() throws IOException {
        String places =
                "10.4.7.12 n1 a\n10.4.2.31 n2 a\n10.4.5.8 n3 b\n10.4.2.40 n4 b\n10.4.7.23 n5 c\n10.4.5.17 n6 c\n";

        assertThat(
                        review(
                                        readSample("04-replica-in-its-masters-zone"),
                                        "--places",
                                        writeFile("a", places))
                                .out())
                .startsWith("If zone b fails")
                .contains(
                        "the master 10.4.5.8:6379 has no replica anywhere else",
                        "These 2 commands help");
        assertThat(
                        review(
                                        readSample("06-two-data-centres-after-a-switch"),
                                        "--places",
                                        writeFile("b", "10.6.1.* - 1\n10.6.2.* - 2\n"))
                                .out())
                .startsWith("If zone 2 fails")
                .contains("to a machine of its own in a new zone helps");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    10.2.0.2      | 4 | Cannot tell: The input does not show whether replication works on 10.2.0.1:7001
                    10.2.0.1      | 1 | No: 10.2.0.1:7000 is a master. First let a replica take its place: redis-cli -h 10.2.0.2 -p 7001 CLUSTER FAILOVER
                    7000          | 2 | 3 members have the port 7000
                    10.2.0.9      | 2 | There is no machine, zone or member
                    """)
    void ok_to_stop_depends_on_masters_on_target(String name, int exitCode, String sentence)
            throws IOException {
        CommandResult result = review(readSample(TWO_MASTERS_ON_ONE_HOST), "--ok-to-stop", name);

        assertThat(result.exitCode()).isEqualTo(exitCode);
        assertThat(result.out() + result.err()).startsWith(sentence);
    }

    @Test
    void ok_to_stop_says_yes_if_the_text_shows_the_links_that_remain() throws IOException {
        String link = "10.2.0.1:7001> INFO replication\nrole:slave\nmaster_link_status:up\n";

        assertThat(
                        review(readSample(TWO_MASTERS_ON_ONE_HOST) + link, "--ok-to-stop=10.2.0.2")
                                .out())
                .startsWith("Yes: no master with slots runs there");
    }

    @Test
    void ok_to_stop_requires_healthy_replicas_and_min_replicas() throws IOException {
        String syncing = "10.2.0.1:7001> INFO replication\nrole:slave\nmaster_link_status:down\n";

        assertThat(
                        review(
                                        readSample(TWO_MASTERS_ON_ONE_HOST) + syncing,
                                        "--ok-to-stop",
                                        "10.2.0.2")
                                .out())
                .startsWith("No: 10.2.0.1:7001 is not healthy");
        assertThat(
                        review(
                                        readSample(TWO_MASTERS_ON_ONE_HOST)
                                                + "min-replicas-to-write 1\n",
                                        "--ok-to-stop",
                                        "10.2.0.2")
                                .out())
                .startsWith("No: clients would notice");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "",
                "--json",
                "--plan=restart",
                "--ok-to-stop=10.2.0.2",
                "--ok-to-stop=10.2.0.2 --json"
            })
    void incomplete_input_is_inconclusive_in_every_mode(String options) throws IOException {
        String text =
                readSample(TWO_MASTERS_ON_ONE_HOST)
                        + "ffff 10.2.0.8:7000 handshake - 0 0 0 connected\nffff0123456789abcdef 10.2.0.7:7000 mas\n";

        CommandResult result =
                review(text, options.isEmpty() ? new String[0] : options.split(" ", -1));

        assertThat(result.exitCode()).isEqualTo(4);
        assertThat(result.out())
                .contains("Cannot tell: Line 9", "In handshake", "cannot show a broken link")
                .doesNotContain("Yes:", "layout survives");
    }

    @Test
    void localhost_address_makes_verdict_inconclusive() throws IOException {
        CommandResult result =
                review(readSample(HEALTHY).replace("10.11.0.3:7000", "localhost:7009"));

        assertThat(result.exitCode()).isEqualTo(4);
        assertThat(result.out())
                .startsWith("Cannot tell: The input does not show whether localhost:7009");
    }

    @Test
    void restart_plan_fails_over_masters_first() throws IOException {
        CommandResult result = review(readSample(TWO_MASTERS_ON_ONE_HOST), "--plan", "restart");

        assertThat(result.exitCode()).isZero();
        assertThat(result.out())
                .containsSubsequence(
                        "every slot had a master",
                        "1. 10.2.0.2",
                        "2. 10.2.0.1",
                        "-h 10.2.0.2 -p 7001 CLUSTER FAILOVER",
                        "3. 10.2.0.3");
        assertThat(review(readSample("01-all-on-one-host"), "--plan", "restart").out())
                .startsWith("No:")
                .contains("refused writes for");
    }

    @Test
    void all_modes_work_for_sentinels() throws IOException {
        assertThat(review(TWO_MACHINES).out())
                .startsWith(
                        "If machine 10.0.0.1 fails, no replica takes the place of the master shop: 1 of 2 Sentinels is left, and a failover takes 2.")
                .contains("to a machine of its own helps");
        assertThat(review(THREE_MACHINES + "valkey_version:9.0.1").out())
                .startsWith("The layout survives any one failure")
                .contains("as valkey-9.0");
        assertThat(review(THREE_MACHINES, "--ok-to-stop", "10.0.0.2").out())
                .contains("whether replication works on 10.0.0.3:6379");
        assertThat(review(THREE_MACHINES, "--ok-to-stop", "10.0.0.1").out())
                .contains("SENTINEL FAILOVER shop");
        assertThat(review(THREE_MACHINES, "--plan", "restart").out())
                .startsWith("Yes:")
                .contains("3. 10.0.0.1");
        assertThat(review(TWO_MACHINES, "--json").out())
                .contains("\"watched\"", "\"master\": \"shop\"", "\"stops\": true");
    }

    @Test
    void sentinels_skip_replica_with_broken_link_in_trial() throws IOException {
        CommandResult result =
                review(
                        THREE_MACHINES
                                + "10.0.0.2:6379> INFO replication\nrole:slave\nmaster_link_status:down\n");

        assertThat(result.out())
                .startsWith("The layout survives any one failure")
                .contains("link is down on 10.0.0.2:6379");
    }

    @Test
    void stdout_has_only_json_and_input_is_never_overwritten() throws IOException {
        CommandResult result =
                review(
                        readSample("08-one-master-has-all-slots"),
                        "--json",
                        "--report",
                        directory.resolve("page.html").toString());
        String input = writeFile("nodes.html", readSample(TWO_MASTERS_ON_ONE_HOST));

        assertThat(result.out()).startsWith("{").endsWith("}\n");
        assertThat(result.err()).contains("page.html");
        assertThat(execute(input, "--report", input).exitCode()).isEqualTo(2);
        assertThat(execute(input, "--save", directory.toString()).exitCode()).isEqualTo(2);
        assertThat(execute(input, "--report", input + "/page.html").err())
                .contains("is not a directory");
        assertThat(Path.of(input)).hasContent(readSample(TWO_MASTERS_ON_ONE_HOST));
    }

    static String readSample(String name) throws IOException {
        try (var in = ReviewCommandIT.class.getResourceAsStream("/clusters/" + name + ".txt")) {
            return new String(in.readAllBytes(), UTF_8);
        }
    }

    private String writeFile(String name, String text) throws IOException {
        return Files.writeString(directory.resolve(name), text).toString();
    }

    private CommandResult review(String text, String... options) throws IOException {
        return execute(
                Stream.concat(
                                Stream.of(writeFile("input", text), "--node-timeout=1000"),
                                Stream.of(options))
                        .toArray(String[]::new));
    }

    static CommandResult execute(String... arguments) {
        var out = new StringWriter();
        var err = new StringWriter();
        int exitCode =
                CommandLines.of(new ReviewCommand())
                        .setOut(new PrintWriter(out))
                        .setErr(new PrintWriter(err, true))
                        .execute(arguments);
        return new CommandResult(exitCode, out.toString(), err.toString());
    }
}
