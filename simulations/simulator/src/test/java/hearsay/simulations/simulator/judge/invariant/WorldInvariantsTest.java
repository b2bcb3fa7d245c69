package hearsay.simulations.simulator.judge.invariant;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import hearsay.simulations.simulator.judge.history.History;
import hearsay.simulations.simulator.world.World;
import hearsay.simulations.simulator.world.WorldPlan;
import java.time.Duration;
import java.util.List;
import java.util.function.Consumer;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@DisplayName("In a simulated world")
class WorldInvariantsTest {

    /// All but `runs-once`, which is undecided unless a scenario chooses commands for it.
    private static final List<String> INVARIANTS =
            Invariants.names().stream()
                    .filter(name -> !name.equals(Invariants.RUNS_ONCE.name()))
                    .toList();

    private static final long SECOND = 1_000_000_000;
    private static final long SETTLE_NANOS = 30 * SECOND;

    private static CheckResults run(WorldPlan plan, long seed, Consumer<World> scenario) {
        try (var world = new World(plan, seed)) {
            var monitor = InvariantMonitor.of(world, INVARIANTS, SETTLE_NANOS);
            world.network().setTap(monitor.tap());
            world.runFor(5 * SECOND);
            scenario.accept(world);
            monitor.onHealed();
            world.runFor(SETTLE_NANOS);
            return monitor.finish(new History());
        }
    }

    private static void assertAllHold(CheckResults results) {
        assertTrue(
                results.verdicts().stream().noneMatch(InvariantResult::isFailure),
                results::toString);
        assertEquals(INVARIANTS.size(), results.verdicts().size());
    }

    @Test
    void invariants_hold_without_faults() {
        assertAllHold(
                run(
                        WorldPlan.of(3, 1, Duration.ofSeconds(2)),
                        1,
                        world -> world.runFor(20 * SECOND)));
    }

    @Test
    void invariants_hold_when_master_crashes_and_restarts() {
        for (int seed = 0; seed < 5; seed++) {
            assertAllHold(
                    run(
                            WorldPlan.of(3, 1, Duration.ofSeconds(2)),
                            seed,
                            world -> {
                                world.host(7000).crash();
                                world.runFor(15 * SECOND);
                                world.host(7000).start();
                            }));
        }
    }

    @Test
    void invariants_hold_when_master_is_temporarily_isolated() {
        for (int seed = 0; seed < 5; seed++) {
            assertAllHold(
                    run(
                            WorldPlan.of(3, 1, Duration.ofSeconds(2)),
                            seed,
                            world -> {
                                var cut = world.network().isolate(List.of(world.host(7001).ip()));
                                world.runFor(20 * SECOND);
                                cut.end();
                            }));
        }
    }

    @ParameterizedTest
    @CsvSource({"1, Unknown", "30, Violated"})
    void members_that_have_agreed_are_judged_only_when_their_time_is_up(
            int seconds, String verdict) {
        try (var world = new World(WorldPlan.of(3, 1, Duration.ofSeconds(2)), 1)) {
            var monitor = InvariantMonitor.of(world, List.of("members-agree"), SETTLE_NANOS);
            monitor.onHealed();
            world.runFor(10 * SECOND);
            world.host(7003).crash();
            world.runFor(seconds * SECOND);

            assertEquals(
                    verdict,
                    monitor.finish(new History()).verdicts().getFirst().getClass().getSimpleName());
        }
    }

    @Test
    void convergence_fails_when_crashed_master_has_no_replica() {
        var plan = WorldPlan.of(3, 0, Duration.ofSeconds(2));
        var results = run(plan, 1, world -> world.host(7000).crash());
        assertEquals(
                List.of(Convergence.INVARIANT, MembersAgree.INVARIANT),
                results.verdicts().stream()
                        .filter(InvariantResult.Violated.class::isInstance)
                        .map(InvariantResult::invariant)
                        .toList());
    }
}
