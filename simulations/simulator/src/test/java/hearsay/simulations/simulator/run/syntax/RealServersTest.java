package hearsay.simulations.simulator.run.syntax;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import hearsay.gossip.version.Release;
import hearsay.node.version.ServerVersion;
import hearsay.simulations.simulator.run.QuickScenario;
import hearsay.simulations.simulator.run.ScenarioFixture;
import hearsay.simulations.simulator.run.scenario.Scenario;
import hearsay.simulations.simulator.world.binary.ServerProcess;
import hearsay.simulations.simulator.world.binary.ServerProgram;
import hearsay.simulations.syntax.InvalidScenarioException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RealServersTest {

    private record Program(Release release) implements ServerProgram {
        @Override
        public Path path() {
            return Path.of(release.number());
        }

        @Override
        public ServerProcess start(Path workspace, List<String> arguments, int pid, long seed) {
            throw new AssertionError("these tests start nothing");
        }
    }

    private static final ServerProgram REDIS = new Program(Release.redis("7.2.11"));
    private static final ServerProgram VALKEY = new Program(Release.valkey("9.0.3"));

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "world { redis-conf { io-threads = 4 } }          | io-threads must be 1",
                "world { redis-conf { hearsay-rules = masters-in-turn } } | is a setting of the model",
                "faults = [{ at = 1s, restart = 7000, version = valkey-9.0 }] | upgrades to valkey-9.0",
                "world { masters = 1, replicas = 0, nodes.7000.version = valkey-9.0 } | none would run this program",
                "world { heartbeats = fast }                      | send every heartbeat",
                "faults = [{ at = 1s, busy = 7000, for = 1s }]    | because it needs long commands",
                "faults = [{ at = 1s, rolling-restart = all, version = valkey-9.0 }] | upgrades to valkey-9.0"
            })
    void refuses_what_real_servers_cannot_do(String text, String reason) {
        Scenario scenario =
                QuickScenario.read(
                        text + "\nabout = test, lasts = 60s", "test.conf", new TreeMap<>());

        assertThatThrownBy(() -> on(scenario, REDIS))
                .isInstanceOf(InvalidScenarioException.class)
                .hasMessageContaining(reason);
    }

    @Test
    void program_does_not_override_the_version_of_one_node() {
        var world =
                on(ScenarioFixture.parse("world.nodes { 7003 { version = valkey-8.0.1 } }"), REDIS)
                        .world();

        assertThat(world.programOf(7003)).isEmpty();
        assertThat(world.describeServers())
                .isEqualTo("Redis 7.2.11 (7003: the model of valkey-8.0.1)");
    }

    @Test
    void nodes_take_the_programs_in_turn() {
        var world = on(ScenarioCatalogue.scenario("kill-master"), REDIS, null, VALKEY).world();

        assertThat(IntStream.range(7000, 7004).mapToObj(port -> world.programOf(port).orElse(null)))
                .containsExactly(REDIS, null, VALKEY, REDIS);
    }

    @Test
    void a_comparison_chooses_the_programs_of_the_versions_that_a_scenario_names() {
        var programs = List.of(REDIS, VALKEY);
        var onValkey = new TreeMap<>(Map.of("version", "valkey-9.0"));

        assertThat(RealServers.choose(ScenarioCatalogue.scenario("kill-master"), programs))
                .containsExactly(REDIS);
        assertThat(
                        RealServers.choose(
                                ScenarioCatalogue.scenario("atomic-migration", onValkey), programs))
                .containsExactly(VALKEY);
        assertThat(
                        RealServers.choose(
                                ScenarioCatalogue.scenario("rolling-upgrade"), programs.reversed()))
                .containsExactly(REDIS, VALKEY);
    }

    @Test
    void program_of_the_upgraded_version_is_kept_for_the_upgrade() {
        var servers =
                on(ScenarioCatalogue.scenario("rolling-upgrade"), VALKEY, REDIS).world().servers();

        assertThat(servers.initial()).containsExactly(Optional.of(REDIS));
        assertThat(servers.find(ServerVersion.VALKEY_9_0_3)).contains(VALKEY);
    }

    @Test
    void invariants_that_need_internals_are_unchecked_only_on_real_servers() {
        Scenario model = ScenarioCatalogue.scenario("sentinel-two-masters");
        Scenario real = on(model, REDIS);

        assertThat(model.uncheckedInvariants()).isEmpty();
        assertThat(real.uncheckedInvariants())
                .containsExactly(
                        "one-leader-per-epoch",
                        "one-sentinel-vote-per-epoch",
                        "configurations-only-advance",
                        "wait-is-true");
        assertThat(real.checkedInvariants())
                .doesNotContainAnyElementsOf(real.uncheckedInvariants());
    }

    /// @param programs null for the model
    private static Scenario on(Scenario scenario, ServerProgram... programs) {
        return RealServers.apply(scenario, Stream.of(programs).map(Optional::ofNullable).toList());
    }
}
