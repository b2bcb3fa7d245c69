package hearsay.simulations.simulator.run.testbed;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.gossip.model.Slot;
import hearsay.simulations.faults.nemesis.FaultScheduler;
import hearsay.simulations.simulator.run.scenario.Scenario;
import hearsay.simulations.simulator.run.syntax.ScenarioCatalogue;
import hearsay.simulations.simulator.world.World;
import java.util.SortedMap;
import java.util.SplittableRandom;
import java.util.TreeMap;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@DisplayName("Random faults, without clients")
class RandomFaultsTest {

    @ParameterizedTest(name = "seed {0}")
    @ValueSource(longs = {1})
    void run_is_deterministic_per_seed(long seed) {
        assertThat(fingerprints(seed))
                .isEqualTo(fingerprints(seed))
                .isNotEqualTo(fingerprints(seed + 100));
    }

    @ParameterizedTest(name = "seed {0}")
    @ValueSource(longs = {2, 3})
    void nodes_agree_on_slot_owners_after_healing(long seed) {
        try (var world = runWithFaults(seed)) {
            for (int slot = 0; slot < Slot.COUNT; slot += 1000) {
                var owners = new TreeMap<String, Integer>();
                for (var host : world.hosts()) {
                    var member = host.member();
                    if (member != null) owners.merge("" + member.ownerOf(slot), 1, Integer::sum);
                }
                assertThat(owners).as("slot " + slot).hasSize(1).containsValue(6);
            }
            assertThat(world.hosts())
                    .allMatch(host -> {
                        var member = host.member();
                        return member != null && member.isOk();
                    });
        }
    }

    private static SortedMap<String, Long> fingerprints(long seed) {
        try (var world = runWithFaults(seed)) {
            var hashes = new TreeMap<String, Long>();
            hashes.put("event log", world.eventLog().hash());
            hashes.put("network", world.network().fingerprint());
            hashes.put("appointments", world.eventQueue().executedCount());
            return hashes;
        }
    }

    private static World runWithFaults(long seed) {
        Scenario scenario = ScenarioCatalogue.scenario("random-faults");
        var world = new World(scenario.world(), seed);
        var nemesis = new FaultScheduler(new SimulatedTestbed(world), new SplittableRandom(seed));
        nemesis.begin(scenario.faults());
        world.runFor(scenario.duration().toNanos());
        nemesis.heal();
        world.runFor(scenario.settleTime().toNanos());
        assertThat(nemesis.injected().size()).isPositive();
        return world;
    }
}
