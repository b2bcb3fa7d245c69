package hearsay.simulations.simulator.run;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.gossip.member.Member;
import hearsay.simulations.simulator.judge.history.LostWrites;
import hearsay.simulations.simulator.run.scenario.Scenario;
import hearsay.simulations.simulator.run.syntax.ScenarioFormatter;
import hearsay.simulations.simulator.world.World;
import java.util.Objects;
import java.util.TreeMap;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@DisplayName("Per-node settings in a scenario")
class NodeOverridesTest {

    private static final String UNEVEN_SCENARIO =
            """
            about = "One large master with two replicas, a replica of a replica, and a master without slots."
            world {
              zones = a b
              nodes {
                7000 { slots = 0-9999 }
                7003 { machine = db1, zone = b, redis-conf { repl-backlog-size = 2mb } }
                7006 { replica-of = 7000 }
                7007 { replica-of = 7006 }
                7008 {}
              }
            }
            """;

    private final Scenario scenario =
            QuickScenario.read(UNEVEN_SCENARIO, "uneven.conf", new TreeMap<>());

    @Test
    void node_overrides_round_trip_through_text() {
        var reparsed =
                QuickScenario.read(ScenarioFormatter.of(scenario), "uneven.conf", new TreeMap<>());

        assertThat(reparsed.world()).isEqualTo(scenario.world());
    }

    @Test
    void node_without_an_aof_is_not_held_to_the_durability_of_the_others() {
        var result =
                ScenarioFixture.run(
                        """
                        world {
                          masters = 2, replicas = 0, node-timeout = 500ms
                          redis-conf { appendonly = yes, appendfsync = always }
                          nodes.7000.redis-conf.appendonly = no
                        }
                        workloads = [{ kind = sets, clients = 2, rate = 20 }]
                        faults = [{ at = 1s, restart = 7000 }]
                        lasts = 2s, settles = 4s
                        """);

        assertThat(LostWrites.of(result.history())).isNotEmpty();
        assertThat(ScenarioFixture.failedInvariants(result)).isEmpty();
    }

    @Test
    void cluster_starts_with_configured_topology() {
        try (var world = new World(scenario.world(), 1)) {
            world.runFor(6_000_000_000L);

            assertThat(member(world, 7000).mySlots().size()).isEqualTo(10_000);
            assertThat(member(world, 7001).mySlots().size()).isEqualTo(3_192);
            assertThat(member(world, 7008).mySlots().isEmpty()).isTrue();
            assertThat(member(world, 7006).master()).isEqualTo(member(world, 7000).myId());
            // As in Redis 7.2, a sub-replica stays until slots change their owner.
            assertThat(member(world, 7007).master()).isEqualTo(member(world, 7006).myId());
            assertThat(world.locationOf(world.host(7003)).machine()).isEqualTo("db1");
            assertThat(world.hosts()).allMatch(host -> member(world, host.port()).isOk());
        }
    }

    private static Member member(World world, int port) {
        return Objects.requireNonNull(world.host(port).member());
    }
}
