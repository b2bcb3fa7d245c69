package hearsay.simulations.simulator.run;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.params.provider.Arguments.arguments;

import hearsay.simulations.simulator.experiment.runner.SeedRuns;
import hearsay.simulations.simulator.run.scenario.Scenario;
import hearsay.simulations.syntax.InvalidScenarioException;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/// Each of these inputs once exhausted the heap or the stack, or never ended.
class SizeLimitsTest {

    static Stream<Arguments> oversized() {
        String deep = "nested more than 100 levels";
        return Stream.of(
                arguments("keys must be at most", workload("keys = 2000000000")),
                arguments("clients must be at most", workload("clients = 50000000")),
                arguments("pipeline must be at most", workload("pipeline = 2000000000")),
                arguments("machines must be at most", "world.machines = 2000000000"),
                arguments("count must be at most", "world.sentinels.count = 20000"),
                arguments("24 days", "world.sentinels { count = 1, down-after = 25d }"),
                arguments("databases must be below", "world.redis-conf.databases = 2000000000"),
                arguments("lasts must be at most 365d", "lasts = 366d"),
                arguments("at most 10000000 times", "faults = [{ every = 1ns, crash = 7000 }]"),
                arguments("length of a number", "lasts = " + "1".repeat(2_000) + "s"),
                arguments(deep, "x = " + "[".repeat(20_000)),
                arguments(deep, "x {".repeat(20_000)),
                arguments(deep, "x.".repeat(20_000) + "x = 1"),
                arguments(deep, "x = ${" + "x.".repeat(20_000) + "x}"),
                arguments("no opening bracket", "]".repeat(20_000)),
                arguments("unknown word", "x ".repeat(10_000) + "= 1"),
                arguments("an unquoted text", "x = " + "x ".repeat(200_000)),
                arguments("expand to more than 16 MB", parameters(40, "${a%1$s}${a%1$s}")),
                arguments("depend on each other", parameters(5_000, "${a%s}")));
    }

    @ParameterizedTest(name = "{index}: {0}")
    @MethodSource("oversized")
    void oversized_input_is_refused(String message, String text) {
        assertThatThrownBy(() -> read(text))
                .isInstanceOf(InvalidScenarioException.class)
                .hasMessageContaining(message);
    }

    @Test
    void brackets_in_strings_and_comments_are_no_nesting() {
        String brackets = "[{.".repeat(200);

        assertThat(read("# %1$s\nparameters.a = \"%1$s\"".formatted(brackets)).parameters())
                .containsEntry("a", brackets);
    }

    @Test
    void run_that_may_end_early_may_have_any_duration() {
        assertThat(read("lasts = 9999d, ends-when-healthy = 1s").duration()).hasDays(9999);
    }

    @Test
    void unused_keys_take_no_memory() {
        Scenario scenario = read("lasts = 1s, settles = 1s\n" + workload("keys = 1000000000"));

        assertThat(SeedRuns.of(scenario, 1).history().keys()).isNotEmpty();
    }

    private static String workload(String field) {
        return "workloads = [{ kind = counters, %s }]".formatted(field);
    }

    /// Returns parameters of which each refers to the previous one.
    private static String parameters(int count, String value) {
        return IntStream.range(0, count)
                .mapToObj(i -> "a" + (i + 1) + " = " + value.formatted(i))
                .collect(Collectors.joining("\n", "parameters {\na0 = xx\n", "\n}"));
    }

    private static Scenario read(String text) {
        return QuickScenario.read("about = test\n" + text, "test.conf", new TreeMap<>());
    }
}
