package hearsay.simulations.simulator.run;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import hearsay.gossip.version.Release;
import hearsay.simulations.observer.status.Observer;
import hearsay.simulations.simulator.answer.Verdict;
import hearsay.simulations.simulator.experiment.runner.SeedRuns;
import hearsay.simulations.simulator.run.scenario.Scenario;
import hearsay.simulations.simulator.run.step.KnownFailure;
import hearsay.simulations.simulator.run.step.ReleaseRanges;
import hearsay.simulations.simulator.run.step.Step;
import hearsay.simulations.simulator.run.syntax.ScenarioCatalogue;
import hearsay.simulations.simulator.run.syntax.ScenarioFormatter;
import hearsay.simulations.syntax.InvalidScenarioException;
import hearsay.tiers.ComputeOnly;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@ComputeOnly
class StepsIT {

    private static Scenario read(String steps) {
        return QuickScenario.read(
                "include classpath(\"scenarios/protocol/cluster.conf\")\nabout = test\nsteps = ["
                        + steps
                        + "]",
                "test.conf",
                new TreeMap<>());
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    0 | { expect = pong, from = master of slot 0, to = any replica }
                    4 | { crash = 7000 }, { expect = VOTE }, { crash = it }, { never = pong, from = it, for = 1s }
                    1 | { never = ping, for = 2s }
                    1 | { expect = elected, within = 1s }
                    1 | { expect = ping, save { old = epoch } }, { expect = ping, with { epoch = "> old" }, within = 2s }
                    1 | { crash = 7000 }, { expect = elected }, { expect = elected, within = 1s }
                    1 | { crash = 7000 }, { expect = elected }, { expect = auth-req, within = 1s }
                    1 | { crash = 7000 }, { expect = auth-req }, { pause = it }, { expect = auth-req, within = 1s }
                    1 | { any-order = [{ expect = ping, from = 7000 }, { never = ping, from = 7000, for = 2s }] }
                    1 | { expect = view, node = all, with { role = master }, within = 1s }
                    1 | { never = view, node = all, with { slots = 5 }, for = 1s }
                    1 | { send = 7001, command = "GET b" }
                    1 | { pause = 7000 }, { send = 7000, command = PING, reply = "*" }
                    4 | { crash = 7000 }, { never = view, node = 7000, with { role = replica }, for = 1s }
                    4 | { never = elected, node = the winner, for = 1s }
                    4 | { hold = 7000, type = auth-ack }, { never = elected, for = 1s }
                    0 | { hold = 7000, type = auth-ack, optional = yes }, { never = elected, for = 1s }
                    """)
    void steps_decide_the_exit_code(int exitCode, String steps) {
        assertThat(Verdict.of(SeedRuns.of(read(steps), 1)).exitCode()).isEqualTo(exitCode);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '`',
            textBlock =
                    """
                    { never = electd, for = 1s }                                    | expected 'elected'
                    { never = hello, for = 1s }                                     | cannot observe 'hello'
                    { never = gets-vote, for = 1s }                                 | cannot observe 'gets-vote'
                    { never = elected }                                             | 'for' is missing
                    { never = elected, for = 0s }                                   | more than 0s
                    { never = elected, nod = 7000, for = 1s }                       | expected 'node'
                    { never = elected, node = 7009, for = 1s }                      | the nodes are 7000 to 7005
                    { never = ping, with { epoc = 1 }, for = 1s }                   | expected 'epoch'
                    { never = ping, with { epoch = old }, for = 1s }                | 'old' is not a comparison
                    { never = ping, with { role = mastr }, for = 1s }               | expected 'master'
                    { never = ping, from = 7000, to = 7000, for = 1s }              | nothing to itself
                    { never = view, node = 7000, with { flags = sdown }, for = 1s } | unknown value 'sdown'
                    { expct = elected }                                             | expected 'expect'
                    { hold = 7000, type = hello }                                   | never send hello
                    { drop = 7000, type = psync }                                   | held but not dropped
                    """)
    void step_that_could_not_fail_is_refused(String steps, String message) {
        assertThatThrownBy(() -> read(steps))
                .isInstanceOf(InvalidScenarioException.class)
                .hasMessageContaining(message);
    }

    @Test
    void failure_names_its_line_and_what_came_instead() {
        var run =
                SeedRuns.of(
                        read(
                                "{ crash = 7000 }\n{ expect = auth-req, with { epoch = 99 }, within = 8s }"),
                        1);

        assertThat(run.steps().failure().orElseThrow().describe())
                .contains("line 4: expect = auth-req", "auth-req from 7003 to 7001: epoch = 7");
    }

    @Test
    void release_with_a_count_delivers_one_vote_at_a_time() {
        var scenario =
                read(
                        """
                        { hold = all, type = auth-ack }, { crash = 7000 }, { expect = auth-ack }, { expect = auth-ack }
                        { release = all, count = 1 }, { never = elected, for = 300ms }
                        { release = all, count = 1 }, { expect = elected, within = 300ms }
                        """);

        assertThat(Verdict.of(SeedRuns.of(scenario, 1)).held()).containsEntry("steps", 4L);
    }

    @Test
    void workloads_end_with_the_steps_and_are_read_back() {
        var run =
                SeedRuns.of(
                        read(
                                "{ wait = 1s }, { crash = 7000 }, { expect = elected }, { wait = 2s }]\nworkloads = [{ kind = counters, rate = 50 }"),
                        1);

        assertThat(Verdict.of(run).held()).containsKeys("steps", "acknowledged-writes");
        assertThat(Verdict.of(run).exitCode()).isZero();
    }

    @Test
    void specification_survives_formatting() {
        for (String name : ScenarioCatalogue.protocolNames()) {
            Scenario scenario = ScenarioCatalogue.scenario(name);
            Scenario again =
                    QuickScenario.read(ScenarioFormatter.of(scenario), name, new TreeMap<>());
            assertThat(actionsOf(again)).as(name).isEqualTo(actionsOf(scenario));
        }
    }

    private static List<Step.Action> actionsOf(Scenario scenario) {
        return scenario.expectations().steps().stream()
                .flatMap(Step::flatten)
                .map(Step::action)
                .toList();
    }

    @Test
    void steps_follow_the_world_to_other_ports() {
        var moved = ScenarioCatalogue.scenario("protocol/election/majority").withFirstPort(9000);

        assertThat(Verdict.of(SeedRuns.of(moved, 1)).exitCode()).isZero();
    }

    @Test
    void messages_are_not_observable_on_plain_processes() {
        var scenario = read("{ never = ping, for = 1s }, { expect = elected }");

        assertThat(
                        scenario.expectations()
                                .findUnobservable(scenario.world(), Observer.REAL_SERVERS))
                .containsExactly("the message ping in line 3");
    }

    @Test
    void mark_applies_only_within_its_ranges() {
        var mark =
                new KnownFailure(
                        new ReleaseRanges("redis, valkey >= 8.0 < 8.1.2"),
                        true,
                        "a reason",
                        Optional.empty());

        assertThat(
                        Stream.of("7.2.9", "8.0.0", "8.1.1", "8.1.2")
                                .filter(number -> mark.appliesTo(Release.valkey(number))))
                .containsExactly("8.0.0", "8.1.1");
        assertThat(mark.appliesTo(Release.redis("8.8.0"))).isTrue();
    }
}
