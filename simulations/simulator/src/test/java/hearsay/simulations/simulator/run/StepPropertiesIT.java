package hearsay.simulations.simulator.run;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.simulations.simulator.experiment.runner.SeedRuns;
import hearsay.tiers.ComputeOnly;
import java.util.List;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/// Properties of `expect` and `never`, for each fault with each pattern, in a drawn window.
@ComputeOnly
class StepPropertiesIT {
    private static final int DRAWS = Integer.getInteger("hearsay.draws", 54);
    private static final List<String> FAULTS =
            List.of(
                    "crash = 7000",
                    "pause = 7001, for = 3s",
                    "isolate = 7002",
                    "crash = 7004",
                    "failover = 7003",
                    "wait = 1s");
    private static final List<String> PATTERNS =
            List.of(
                    "state-fail, node = %s",
                    "elected, node = %s",
                    "suspects, node = %s",
                    "auth-req, to = %s",
                    "pong, from = %s",
                    "ping, to = %s, with { role = master }",
                    "view, node = %s, with { state = fail }",
                    "view, node = %s, of = 7000, with { flags = pfail }",
                    "view, node = 7002, of = %s, with { role = replica }");

    private record Draw(long seed, String fault, String pattern, int millis) {
        static Draw of(long seed) {
            var random = new SplittableRandom(seed);
            return new Draw(
                    seed,
                    FAULTS.get((int) (seed % FAULTS.size())),
                    PATTERNS.get((int) (seed / FAULTS.size() % PATTERNS.size())),
                    random.nextInt(200, 6000));
        }

        boolean expects(String nodes) {
            return passes("expect = %s, within = %sms".formatted(pattern.formatted(nodes), millis));
        }

        boolean excludes(String nodes) {
            return passes("never = %s, for = %sms".formatted(pattern.formatted(nodes), millis));
        }

        private boolean passes(String step) {
            var scenario =
                    StepEvidenceTest.read("cluster", "{ %s }, { %s }".formatted(fault, step));
            return SeedRuns.of(scenario.with(List.<String>of()), seed).steps().failure().isEmpty();
        }
    }

    @Test
    void quantifiers_agree_with_single_nodes_and_exclude_never() {
        Set<Long> counts = new TreeSet<>();
        for (long seed = 1; seed <= DRAWS; seed++) {
            Draw draw = Draw.of(seed);
            long count = Stream.of("7003", "7004", "7005").filter(draw::expects).count();
            counts.add(count);
            assertThat(draw.expects("all replicas")).as("all: %s", draw).isEqualTo(count == 3);
            assertThat(draw.expects("any replica")).as("any: %s", draw).isEqualTo(count > 0);
            if (count > 0)
                assertThat(draw.excludes(seed % 2 == 0 ? "any replica" : "all replicas"))
                        .as("never: %s", draw)
                        .isFalse();
        }
        assertThat(counts).as("the draws have each number of matching nodes").hasSize(4);
    }
}
