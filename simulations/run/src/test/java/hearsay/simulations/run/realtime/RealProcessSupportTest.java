package hearsay.simulations.run.realtime;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.simulations.faults.fault.Fault;
import hearsay.simulations.simulator.run.scenario.Scenario;
import hearsay.simulations.simulator.run.syntax.ScenarioCatalogue;
import hearsay.simulations.simulator.run.syntax.ScenarioFile;
import java.util.List;
import java.util.TreeMap;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

@DisplayName("A scenario on real processes")
class RealProcessSupportTest {

    @ParameterizedTest
    @EnumSource(names = "VIRTUAL", mode = EnumSource.Mode.EXCLUDE)
    void refuses_the_command_log_and_managed_primaries(WorldKind kind) {
        assertThat(unsupported("lost-reply", kind)).containsExactly("the command log");
        assertThat(unsupported("managed-failover", kind)).contains("a managed primary");
    }

    @ParameterizedTest
    @EnumSource(names = "VIRTUAL", mode = EnumSource.Mode.EXCLUDE)
    void refuses_client_faults_only_with_redis_server(WorldKind kind) {
        var refusals =
                RealProcessSupport.refusedFaults(ScenarioCatalogue.scenario("lost-reply"), kind);
        if (kind.usesRedisServer())
            assertThat(refusals)
                    .singleElement()
                    .asString()
                    .contains("drop-reply does not work with redis-server", "--on jvms");
        else assertThat(refusals).isEmpty();
    }

    @Test
    void commands_follow_their_nodes_to_other_ports() {
        Scenario scenario =
                read(
                        "faults = [{ at = 1s, send = 7000, command = \"X id-of:7001 7 host-of:7002 7003 2\" }]");

        assertThat(scenario.withFirstPort(8000).faults().getFirst().fault())
                .isEqualTo(new Fault.Order("X id-of:8001 7 host-of:8002 8003 2"));
        assertThat(RealProcessSupport.unsupportedFeatures(scenario, WorldKind.REDIS_SERVER))
                .isEmpty();
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "faults = [{ at = 1s, send = 7003, command = \"REPLICAOF 10.0.0.1 1\" }] | commands with IP addresses",
                "world.nodes { 7006 { replica-of = 7003 } } | nodes with individual settings",
                "world.nodes { 7003 { redis-conf { appendonly = yes } } } | nodes with individual settings"
            })
    void refuses_what_it_would_launch_differently(String text, String feature) {
        assertThat(RealProcessSupport.unsupportedFeatures(read(text), WorldKind.REDIS_SERVER))
                .containsExactly(feature);
    }

    private static Scenario read(String text) {
        return ScenarioFile.read(text + "\nabout = test, lasts = 5s", "test.conf", new TreeMap<>());
    }

    private static List<String> unsupported(String name, WorldKind kind) {
        return RealProcessSupport.unsupportedFeatures(ScenarioCatalogue.scenario(name), kind);
    }
}
