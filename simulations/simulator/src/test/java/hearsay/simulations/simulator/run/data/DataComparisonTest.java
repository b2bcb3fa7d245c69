package hearsay.simulations.simulator.run.data;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import hearsay.simulations.simulator.experiment.runner.SeedRuns;
import hearsay.simulations.simulator.judge.invariant.InvariantResult;
import hearsay.simulations.simulator.judge.invariant.Invariants;
import hearsay.simulations.simulator.run.QuickScenario;
import hearsay.simulations.simulator.run.scenario.Scenario;
import hearsay.simulations.simulator.run.step.StepReport;
import hearsay.simulations.simulator.run.syntax.ScenarioFormatter;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class DataComparisonTest {
    private static final String IF_SYNCED = "invariants.replicas-equal-master = if-synced";
    private static final String DIVERGE = send("SET b right") + send("DEBUG REPLICATE SET b wrong");

    @ParameterizedTest
    @CsvSource({
        "standalone, if-synced",
        "sentinel, if-synced",
        "cluster, if-synced",
        "standalone, on",
        "sentinel, on"
    })
    void replica_with_other_data_is_found_in_every_topology_also_after_saving(
            String world, String mode) {
        Scenario written = read(world, DIVERGE, "invariants.replicas-equal-master = " + mode);
        Scenario saved =
                QuickScenario.read(ScenarioFormatter.of(written), "saved.conf", new TreeMap<>());

        assertThat(compare(saved))
                .isInstanceOfSatisfying(
                        InvariantResult.Violated.class,
                        violation ->
                                assertThat(violation.text())
                                        .contains(
                                                "key b: the string is \"wrong\", but should be \"right\""));
    }

    @Test
    void test_that_only_includes_a_world_starts_empty_and_may_diverge() {
        Scenario scenario =
                read("standalone", "{ send = all, command = DBSIZE, reply = 0 }," + DIVERGE, "");

        assertThat(SeedRuns.of(scenario, 1).verdicts()).noneMatch(InvariantResult::isFailure);
    }

    @Test
    void replica_that_lags_is_not_compared() {
        assertThat(compare(read("standalone", "{ hold = 7000 to 7001 }," + DIVERGE, IF_SYNCED)))
                .isInstanceOf(InvariantResult.NotExercised.class);
    }

    @Test
    void data_that_cannot_be_read_is_not_equal() {
        assertThat(
                        compare(
                                read(
                                        "standalone",
                                        DIVERGE + send("ACL SETUSER default -get"),
                                        IF_SYNCED)))
                .isInstanceOf(InvariantResult.Unknown.class);
    }

    @Test
    void fixture_is_compared_in_what_a_digest_omits() {
        String steps =
                "{ write-fixture = 7000 }, { expect = fixture, node = 7001 },"
                        + send("PEXPIREAT fixture1{b}set-pxat 4102444804124")
                        + send("HPEXPIREAT fixture1{b}hexpire 4102444809124 FIELDS 1 pxat")
                        + send("XCLAIM fixture1{b}stream-groups readers dave 0 4-14")
                        + send("FUNCTION DELETE fixture1_restored")
                        + send("SELECT 15")
                        + send("SET fixture1{b}extra 1")
                        + "{ expect = fixture, node = 7000, within = 1ms }";

        StepReport report =
                SeedRuns.of(read("standalone", steps, "world.version = valkey-9.1.0"), 1).steps();

        assertThat(report.results().getFirst().detail())
                .isEqualTo("Skipped the parts that begin with DELEX, XDELEX, VADD, ARSET.");
        assertThat(report.results().getLast().status()).isEqualTo(StepReport.Status.FAILED);
        assertThat(report.results().getLast().detail())
                .hasLineCount(6)
                .contains(
                        "set-pxat: the expiry time",
                        "the expiry time of field pxat",
                        "of consumer dave of group readers",
                        "library fixture1_restored",
                        "extra in database 15: this string should not exist");
    }

    @Test
    void refused_write_fails_its_step() {
        StepReport report =
                SeedRuns.of(read("standalone", "{ write-fixture = 7001 }", ""), 1).steps();

        assertThat(report.failure().orElseThrow().detail()).contains("failed on 7001: READONLY");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    { expect = fixture, node = 7001 }        | no fixture has been written
                    { write-fixture = 7000, without = PING } | begins no optional part
                    { write-fixture = 7000, tag = "a b" }    | expected letters or digits
                    """)
    void invalid_step_is_refused(String steps, String error) {
        assertThatThrownBy(() -> read("standalone", steps, "")).hasMessageContaining(error);
    }

    private static String send(String command) {
        return "{ send = 7000, command = \"%s\" },".formatted(command);
    }

    private static Scenario read(String world, String steps, String rest) {
        String text =
                """
                include classpath("scenarios/protocol/%s.conf")
                about = test
                world.redis-conf.enable-debug-command = yes
                steps = [%s]
                %s
                """
                        .formatted(world, steps, rest);
        return QuickScenario.read(text, "test.conf", new TreeMap<>());
    }

    private static InvariantResult compare(Scenario scenario) {
        return SeedRuns.of(scenario, 1).verdicts().stream()
                .filter(result -> result.invariant().equals(Invariants.EQUAL_REPLICAS))
                .findFirst()
                .orElseThrow();
    }
}
