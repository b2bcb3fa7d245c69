package hearsay.simulations.simulator.run;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.simulations.simulator.judge.history.LostWrites;
import hearsay.simulations.simulator.judge.history.Operation;
import hearsay.simulations.simulator.judge.metric.MetricId;
import hearsay.simulations.simulator.judge.metric.Reading;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class LostWritesTest {

    private static RunResult run(String kind, String faults) {
        return ScenarioFixture.run(
                """
                world { standalone = yes, replicas = 0 }
                lasts = 3s, settles = 1s
                workloads = [{ kind = %s, rate = 40, keys = 2 }]
                faults = [%s]
                """
                        .formatted(kind, faults));
    }

    private static Reading lost(RunResult result) {
        return MetricId.LOST_WRITES.read(result.metrics());
    }

    private static long nanosOf(String type, RunResult result) {
        return result.eventLog().entries().stream()
                .filter(entry -> entry.is(type))
                .findFirst()
                .orElseThrow()
                .nanos();
    }

    private static Stream<Operation> writesBetween(
            long fromNanos, long untilNanos, RunResult result) {
        return IntStream.range(0, result.history().size())
                .mapToObj(result.history()::get)
                .filter(each ->
                        each.isOk()
                                && each.call()
                                        .name()
                                        .matches("SET|GETSET|INCR|RPUSH|SADD|XADD|TRANSFER"))
                .filter(each ->
                        each.completedNanos() > fromNanos && each.completedNanos() < untilNanos);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {"registers", "counters", "lists", "sets", "streams", "transfers", "scripts"})
    void an_empty_restart_loses_the_writes_since_the_scenario_flushed_its_keys(String kind) {
        var result =
                run(
                        kind,
                        "{ at = 1s, send = 7000, command = FLUSHALL }, { at = 2s, kill = 7000, for = 100ms }");

        // A write that overlaps FLUSHALL may have come before it.
        long flushed = nanosOf("fault", result);
        var possible =
                writesBetween(flushed - 2_000_000, nanosOf("crash", result), result).toList();
        long certain = possible.stream().filter(write -> write.invokedNanos() > flushed).count();
        assertThat(certain).isPositive();
        assertThat(lost(result)).isEqualTo(Reading.exact(lost(result).seen()));
        assertThat(LostWrites.of(result.history())).hasSizeBetween((int) certain, possible.size());
        assertThat(lost(result).seen())
                .isGreaterThan((double) LostWrites.of(result.history()).size());
        assertThat(ScenarioFixture.failedInvariants(result)).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"registers", "counters", "transfers"})
    void the_writes_of_a_cut_off_master_are_lost_although_they_are_overwritten(String kind) {
        var result =
                ScenarioFixture.run(
                        """
                        lasts = 10s
                        workloads = [{ kind = %s, rate = 60, keys = 6, arrivals = independent }]
                        faults = [{ at = 1s, isolate = 7000, clients = both-sides, for = 6s }]
                        """
                                .formatted(kind));

        var expected =
                writesBetween(nanosOf("partition", result), Operation.NEVER, result)
                        .filter(write -> write.node().equals("7000"))
                        .toList();
        assertThat(LostWrites.of(result.history()))
                .isNotEmpty()
                .containsExactlyInAnyOrderElementsOf(expected);
        assertThat(lost(result)).isEqualTo(Reading.exact(expected.size()));
        assertThat(ScenarioFixture.failedInvariants(result)).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({
        "counters, FLUSHALL ASYNC",
        "counters, SET counter:0 5000",
        "counters, PEXPIRE counter:0 500",
        "registers, FLUSHDB",
        "sets, SWAPDB 0 1",
        "sets, DEL set:0",
        "lists, LTRIM list:0 0 1",
        "streams, XTRIM stream:0 MAXLEN 1",
        "transfers, UNLINK {accounts:0}1"
    })
    void what_the_scenario_removes_is_not_lost(String kind, String command) {
        var result = run(kind, "{ at = 2s, send = 7000, command = \"%s\" }".formatted(command));

        assertThat(lost(result)).isEqualTo(Reading.exact(0));
        assertThat(ScenarioFixture.failedInvariants(result)).isEmpty();
    }
}
