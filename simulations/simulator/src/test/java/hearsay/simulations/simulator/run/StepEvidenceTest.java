package hearsay.simulations.simulator.run;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import hearsay.simulations.simulator.answer.Outcome;
import hearsay.simulations.simulator.answer.Verdict;
import hearsay.simulations.simulator.experiment.runner.SeedRuns;
import hearsay.simulations.simulator.run.scenario.Scenario;
import hearsay.simulations.simulator.run.syntax.ScenarioCatalogue;
import hearsay.simulations.simulator.run.syntax.ScenarioFormatter;
import hearsay.simulations.syntax.InvalidScenarioException;
import java.util.List;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// A step passes only on evidence.
class StepEvidenceTest {
    static Scenario read(String world, String steps) {
        return QuickScenario.read(
                "include classpath(\"scenarios/protocol/%s.conf\")\nabout = test\nsteps = [%s]"
                        .formatted(world, steps),
                "test.conf",
                new TreeMap<>());
    }

    private static void assertExitCode(int exitCode, String world, String steps) {
        var saved =
                QuickScenario.read(
                        ScenarioFormatter.of(read(world, steps)), "saved.conf", new TreeMap<>());
        var run = SeedRuns.of(saved, 1);
        assertThat(Verdict.of(run).exitCode())
                .as("%s", run.steps().failure().map(each -> each.describe()))
                .isEqualTo(exitCode);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    0 | { pause = 7001 }, { expect = "+sdown", node = all, within = 4s }
                    1 | { pause = "7001, 26381" }, { expect = "+sdown", node = all sentinels, within = 4s }
                    0 | { pause = "7001, 26381" }, { expect = "+sdown", node = any 2 sentinels, within = 4s }
                    1 | { pause = "26380, 26381" }, { expect = "+sdown", node = any 2 sentinels, within = 4s }
                    1 | { expect = hello, from = any 3 sentinels, to = 26379, within = 3s }
                    0 | { pause = 26381 }, { expect = hello, from = 26380 or 26381, within = 3s }
                    1 | { pause = 26381 }, { expect = hello, from = 26380 and 26381, within = 3s }
                    0 | { expect = hello, from = all sentinels, to = all, within = 3s }
                    1 | { crash = 7002 }, { wait = 1s }, { expect = hello, to = all replicas, within = 3s }
                    0 | { crash = 7002 }, { expect = view, node = any replica, with { synced = yes }, within = 1s }
                    """)
    void quantifier_says_how_many_nodes_must_match(int exitCode, String steps) {
        assertExitCode(exitCode, "sentinel", steps);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    4 | { crash = 7000 }, { never = failed, node = 7000, for = 1s }
                    4 | { pause = 7001, for = 900ms }, { never = view, node = 7001, with { state = fail }, for = 500ms }
                    4 | { send = 7000, client = a, command = "BLPOP b 1", pending = yes }, { isolate = 7000, clients = with-others }, { never = reply, client = a, for = 2s }
                    4 | { send = 7000, client = a, command = PING }, { pause = 7000, for = 1400ms }, { never = reply, client = a, for = 1401ms }
                    4 | { stop = 7003 }, { never = failed, node = 7003, for = 3s }
                    4 | { pause = 7000, for = 1s }, { never = failed, node = 7000, for = 1s }
                    0 | { pause = 7000, for = 1s }, { never = failed, node = 7000, for = 1500ms }
                    4 | { crash = 7003 }, { never = auth-ack, to = 7003, for = 1s }
                    4 | { never = ping, from = 7000, to = master of slot 0, for = 1s }
                    0 | { crash = 7000 }, { never = elected, node = all, for = 1s }
                    4 | { expect = ping, save { old = epoch } }, { never = ping, with { epoch = "> old, < 2" }, for = 1s }
                    """)
    void never_needs_a_chance_to_match(int exitCode, String steps) {
        assertExitCode(exitCode, "cluster", steps);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    1 | { crash = 7000 }, { send = 7003, command = "SET b 1", within = 9s }, { expect = failed, within = 1s }
                    0 | { crash = 7000 }, { send = 7003, command = "SET b 1", within = 9s }, { never = failed, for = 1s }
                    1 | { crash = 7000 }, { send = 7001, command = "WAIT 2 7000", within = 9s }, { expect = elected, within = 1s }
                    1 | { crash = 7000, for = 7s }, { expect = view, node = 7000, with { known = yes } }, { expect = elected, within = 1s }
                    1 | { crash = 7000 }, { expect = view, node = 7003, with { role = master } }, { expect = auth-req, within = 1s }
                    1 | { pause = 7000, for = 1500ms }, { expect = view, node = 7000, with { role = master }, within = 1s }
                    0 | { send = 7000, command = "WAIT 2 3000", reply = 1, within = 20s }
                    """)
    void step_sees_only_what_follows_the_previous_one(int exitCode, String steps) {
        assertExitCode(exitCode, "cluster", steps);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    0 | { send = 7000, client = a, command = "BLPOP b 0", pending = yes }, { never = reply, client = a, for = 3s }, { send = 7000, command = "RPUSH b x" }, { expect = reply, client = a, reply = "b x" }
                    1 | { send = 7000, client = a, command = "BLPOP b 0", pending = yes }, { expect = reply, client = a, reply = "*", within = 1s }
                    1 | { send = 7000, client = a, command = PING, pending = yes }, { never = reply, client = a, for = 1s }
                    4 | { send = 7000, client = a, command = PING, pending = yes }, { send = 7000, client = a, command = PING }
                    0 | { send = 7000, client = a, command = "SUBSCRIBE c" }, { send = 7001, command = "PUBLISH c x" }, { expect = reply, client = a, reply = "message c x" }
                    0 | { send = 7000, client = a, command = PING }, { restart = 7000 }, { send = 7000, client = a, command = PING, reply = "(closed)" }
                    1 | { crash = 7000 }, { send = 7000, client = a, command = PING, reply = "(closed)" }
                    4 | { send = 7000, client = a, command = PING }, { pause = 7000 }, { never = reply, client = a, for = 1s }
                    4 | { send = all masters, client = a, command = PING }
                    """)
    void named_client_keeps_its_connection_and_its_replies(int exitCode, String steps) {
        assertExitCode(exitCode, "cluster", steps);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    0 | { requires = "redis >= 7.0", because = text }, { expect = ping }
                    4 | { requires = valkey, because = text }, { expect = ping }
                    4 | { requires = real-server, because = text }, { expect = ping }
                    """)
    void unmet_requirement_is_no_pass(int exitCode, String steps) {
        assertExitCode(exitCode, "cluster", steps);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    cluster  | votes, with { candidate = "7003, 7004" }         | can never hold
                    cluster  | ping, with { role = "not master, not replica" }  | can never hold
                    cluster  | ping, with { epoch = "> 5, < 6" }                | can never hold
                    cluster  | ping, with { slots = "0-99, not 50" }            | can never hold
                    cluster  | view, node = 7000, with { flags = "fail, none" } | can never hold
                    cluster  | view, node = 7000, with { known = no, slots = 1 } | no other fields
                    cluster  | reply, client = a                                | has sent nothing
                    sentinel | "+sdown", node = master                          | comes only from Sentinels
                    sentinel | leader-req, to = any replica                     | goes only to Sentinels
                    sentinel | hello, with { name = mymastr }                   | expected mymaster
                    sentinel | leader-ack, with { leader = 7001 }               | unknown value
                    """)
    void never_that_cannot_match_is_refused(String world, String pattern, String message) {
        assertThatThrownBy(() -> read(world, "{ never = " + pattern + ", for = 1s }"))
                .hasMessageContaining(message);
    }

    @Test
    void narrower_pattern_of_a_group_takes_an_occurrence_first() {
        for (int voter : List.of(7001, 7002))
            assertExitCode(
                    0,
                    "cluster",
                    "{ failover = 7003 }, { any-order = [{ expect = auth-ack }, { expect = auth-ack }, { expect = auth-ack, from = %s }] }"
                            .formatted(voter));
    }

    @Test
    void shutdown_passes_only_if_it_has_reached_its_node() {
        assertExitCode(0, "cluster", "{ send = 7003, command = SHUTDOWN }");
        assertExitCode(1, "cluster", "{ pause = 7003 }, { send = 7003, command = SHUTDOWN }");
        assertExitCode(1, "cluster", "{ crash = 7003 }, { send = 7003, command = SHUTDOWN }");
    }

    @Test
    void count_that_one_node_would_meet_is_refused() {
        for (String nodes :
                List.of("any 2 machines", "any 2 replicas, any master", "all replicas, any master"))
            assertThatThrownBy(() -> read("cluster", "{ expect = ping, from = \"" + nodes + "\" }"))
                    .hasMessageContaining("nodes of one group");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '`',
            textBlock =
                    """
                    any one node of '7003, 7004' | { expect = elected, node = "7003, 7004" }
                    any one node of              | { expect = ping, to = machine of 7000 }
                    leave out the reason         | { never = refuses-vote, with { reason = "already*" }, for = 1s }
                    'or' would be a part         | { never = publish, with { channel = "a or b" }, for = 1s }
                    """)
    void step_that_checks_less_than_it_seems_to_is_refused_unless_it_was_saved(
            String message, String step) {
        assertThatThrownBy(() -> read("cluster", step)).hasMessageContaining(message);
        assertThat(read("cluster", step + "]\nformat = 4, faults = [").hasSteps()).isTrue();
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '`',
            textBlock =
                    """
                    any one node of 'it'  | { delay = "7000, 7001", latency = 1ms }, { expect = ping, from = it }
                    later than 'within'   | { pause = 7000, for = 500ms }, { send = 7000, command = PING, within = 100ms }
                    has not exited yet    | { pause = 7003 }, { send = 7000, command = "SET b 1" }, { send = 7000, command = SHUTDOWN }
                    is now another node   | { send = master of slot 0, client = a, command = PING }, { failover = 7003 }, { wait = 1s }, { send = master of slot 0, client = a, command = PING }
                    """)
    void step_that_has_checked_less_than_it_seems_to_is_refused_in_place_of_a_pass(
            String message, String steps) {
        var scenario = read("cluster", steps);

        assertThatThrownBy(() -> SeedRuns.of(scenario, 1))
                .isInstanceOf(InvalidScenarioException.class)
                .hasMessageContaining(message);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    UNDECIDED | 7003 to 7001
                    UNDECIDED | 7001 to 7003, count = 1
                    PASSED    | 7003 to 7001, count = 1
                    """)
    void release_without_effect_does_not_blame_the_server(Outcome outcome, String release) {
        String steps =
                """
                { hold = 7003, direction = from, type = auth-req }, { crash = 7000 }
                { expect = auth-req, from = 7003, to = 7001 }, { release = %s }
                { expect = votes, node = 7001, within = 100ms }
                """;
        var run = SeedRuns.of(read("cluster", steps.formatted(release)), 1);

        assertThat(Verdict.of(run).outcome()).isEqualTo(outcome);
    }

    @Test
    void last_step_does_not_cut_an_outage_off() {
        var scenario =
                read(
                        "cluster",
                        "{ wait = 1s }, { crash = 7000 }, { expect = elected }]\nworkloads = [{ kind = counters, rate = 20 }");
        assertThat(Verdict.of(SeedRuns.of(scenario, 1)).endsInOutage()).isFalse();
    }

    @Test
    void resp3_reply_matches_with_and_without_its_types() {
        assertExitCode(
                0,
                "sentinel",
                """
                { send = 7000, client = a, command = "HELLO 3", reply = "server * proto 3 *" }
                { send = 7000, client = a, command = "ZINCRBY z 1.5 m", reply = "1.5" }
                { send = 7000, client = a, command = "ZMSCORE z m", reply = "(double) 1.5" }
                { send = 7000, client = a, command = "SADD s m" }
                { send = 7000, client = a, command = "SMEMBERS s", reply = m }
                { send = 7000, client = a, command = "SMEMBERS s", reply = "1~ ?m?" }
                { send = 7000, client = a, command = "SUBSCRIBE c", reply = "1) ?subscribe*" }
                { send = 7000, command = "PUBLISH c m" }
                { expect = reply, client = a, reply = "message c m" }
                """);
    }

    @Test
    void failure_after_a_client_fault_without_effect_is_undecided() {
        String send = "{ send = 7000, client = a, command = PING, reply = \"(no reply)\" }";
        assertExitCode(4, "sentinel", "{ silence = 7000 }, " + send);
        assertExitCode(1, "sentinel", "{ silence = 7000, optional = yes }, " + send);
    }

    @Test
    void votes_of_an_earlier_promotion_are_no_evidence() {
        var run = SeedRuns.of(ScenarioCatalogue.scenario("protocol/manual/repeated"), 1);

        assertThat(Verdict.of(run).notObservable().get("votes-suffice"))
                .contains("promoted a second time");
    }

    @Test
    void event_of_a_managed_service_needs_no_details() {
        String text =
                "about = test, world.managed {}, steps = [{ failover = master }, { expect = becomes-master }]";
        var run = SeedRuns.of(QuickScenario.read(text, "test.conf", new TreeMap<>()), 1);

        assertThat(run.steps().failure()).isEmpty();
    }

    @Test
    void rejected_pending_command_is_undecided_unless_a_step_reads_the_error() {
        String steps =
                "{ send = 7000, client = a, command = \"BLPOP a 0\", pending = yes }, { never = elected, for = 1s }";
        assertExitCode(4, "cluster", steps);
        assertExitCode(
                0, "cluster", steps + ", { expect = reply, client = a, reply = \"MOVED*\" }");
    }
}
