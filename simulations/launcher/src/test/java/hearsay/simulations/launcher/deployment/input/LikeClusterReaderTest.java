package hearsay.simulations.launcher.deployment.input;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import hearsay.gossip.member.Member;
import hearsay.simulations.faults.fault.TargetSelector;
import hearsay.simulations.simulator.answer.Answer;
import hearsay.simulations.simulator.experiment.runner.SeedRuns;
import hearsay.simulations.simulator.run.scenario.Scenario;
import hearsay.simulations.simulator.run.syntax.ScenarioCatalogue;
import hearsay.simulations.simulator.run.syntax.ScenarioFile;
import hearsay.simulations.simulator.run.syntax.ScenarioFormatter;
import hearsay.simulations.simulator.world.World;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.TreeMap;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@DisplayName("A scenario's world copies the topology of a real cluster")
class LikeClusterReaderTest {

    private static final String REPLICA_ID = "c".repeat(40);

    /// The replica is listed before its master, and shares a zone with it.
    private static final String NODES =
            """
            %s 10.0.0.3:6379@16379 slave %s 0 0 2 connected
            %s 10.0.0.1:6379@16379 master - 0 0 1 connected 0-99
            %s 10.0.0.2:6379@16379 master - 0 0 2 connected 100-16383
            """
                    .formatted(REPLICA_ID, "b".repeat(40), "a".repeat(40), "b".repeat(40));

    @TempDir private Path directory;

    @BeforeEach
    void writeCluster() throws IOException {
        write("nodes.txt", NODES);
        write("places.txt", "10.0.0.1 m1 a\n10.0.0.2 m2 b\n10.0.0.3 m3 b\n");
    }

    @Test
    void an_include_among_the_members_is_followed() throws IOException {
        write("site.conf", "hz 20\ncluster-node-timeout 4321\n");
        write("all.txt", NODES + "port 6379\ninclude /absent/site.conf\n");

        assertThat(loadScenario("like = all.txt").world().nodeTimeout().toMillis()).isEqualTo(4321);
    }

    @Test
    void a_pasted_include_that_matches_nothing_is_not_dropped() throws IOException {
        write("all.txt", NODES + "port 6379\ninclude *.inc\n");

        assertThat(ScenarioFormatter.of(loadScenario("like = all.txt")))
                .contains("that is included");
    }

    @Test
    void orders_masters_first_and_applies_places_file() throws IOException {
        Scenario scenario = loadScenario("like = nodes.txt, places = places.txt");

        assertThat(scenario.world().layout().zones()).containsExactly("a", "b");
        try (var world = new World(scenario.world(), 1)) {
            world.runFor(6_000_000_000L);

            assertThat(member(world, 7000).mySlots().size()).isEqualTo(100);
            assertThat(member(world, 7001).mySlots().size()).isEqualTo(16_284);
            assertThat(member(world, 7002).master()).isEqualTo(member(world, 7001).myId());
            assertThat(world.locationOf(world.host(7002)).machine()).isEqualTo("m3");
            assertThat(world.locationOf(world.host(7002)).zone()).isEqualTo("b");
            assertThat(world.hosts()).allMatch(host -> member(world, host.port()).isOk());
        }
    }

    @Test
    void emulates_reported_version_unless_overridden() throws IOException {
        write("nodes.txt", NODES + "redis_version:7.2.4\nvalkey_version:9.0.1\n");

        assertThat(loadScenario("like = nodes.txt").world().directives())
                .containsEntry("hearsay-version", "valkey-9.0.3");
        assertThat(loadScenario("like = nodes.txt, version = redis-7.4").world().directives())
                .containsEntry("hearsay-version", "redis-7.4.7");
    }

    @Test
    void treats_each_address_as_machine_without_places_file() throws IOException {
        Scenario scenario =
                loadScenario(
                        "like = nodes.txt, nodes { 7002 { replica-of = 7000 } }",
                        "faults = [{ at = 5s, crash = machine 10.0.0.3 }]");

        assertThat(scenario.world().locations().values())
                .extracting(place -> place.machine())
                .containsExactly("10.0.0.1", "10.0.0.2", "10.0.0.3");
        var nodes = scenario.world().observedNodes();
        assertThat(nodes.get(2).master()).isEqualTo(nodes.get(0).id());
    }

    @Test
    void serialized_scenario_round_trips_without_input_files() throws IOException {
        Scenario scenario = loadScenario("like = nodes.txt, places = places.txt");

        var reparsed =
                ScenarioFile.read(ScenarioFormatter.of(scenario), "again.conf", new TreeMap<>());

        // The saved faults have the ports of the copy, so the names of the original are not kept.
        assertThat(reparsed.world())
                .usingRecursiveComparison()
                .ignoringFields("platform.original.targets", "platform.original.refusals")
                .isEqualTo(scenario.world());
    }

    @Test
    void rejects_input_that_is_not_a_complete_cluster() throws IOException {
        write("nodes.txt", NODES.lines().findFirst().orElseThrow());

        assertThatThrownBy(() ->
                        loadScenario("like = nodes.txt", "faults = [{ at = 5s, crash = 7009 }]"))
                .hasMessage(
                        "%1$s/scenario.conf: 2: like: %1$s/nodes.txt: 10.0.0.3:6379 replicates the node with the id %2$s, which the input does not list. Provide all of CLUSTER NODES, with full ids."
                                .formatted(directory, "b".repeat(40)));

        assertThatThrownBy(() -> loadScenario("like = missing.txt"))
                .hasMessage(
                        "%1$s/scenario.conf: 2: like: %1$s/missing.txt: there is no such file"
                                .formatted(directory));
    }

    @Test
    void rejects_conflicting_or_incomplete_like_options() {
        assertThatThrownBy(() -> loadScenario("like = nodes.txt, masters = 5"))
                .hasMessage(
                        directory
                                + "/scenario.conf: 2: 'masters' is taken from the real cluster; remove it, and use nodes { … } for what differs");
        assertThatThrownBy(() -> loadScenario("places = places.txt"))
                .hasMessage(
                        directory
                                + "/scenario.conf: 2: places needs a cluster; expected also like = FILE");
    }

    @Test
    void rejects_partially_assigned_zones() throws IOException {
        write("places.txt", "10.0.0.1 m1 a\n10.0.0.2 m2 b\n");

        assertThatThrownBy(() -> loadScenario("like = nodes.txt, places = places.txt"))
                .hasMessage(
                        directory
                                + "/scenario.conf: 2: like: only 2 of 3 nodes have a zone; expected one for machine"
                                + " 10.0.0.3 too");
    }

    @ParameterizedTest
    @CsvSource({
        "8.8.0, redis-7.4, RDB version 14",
        "9.0.0, redis-8.4, format of Redis 9.0.0 is unknown",
        "7.0.15, redis-7.4, ''"
    })
    void change_of_version_from_a_stand_in_is_judged_by_the_snapshot_format(
            String release, String next, String reason) throws IOException {
        write("nodes.txt", NODES + "\n# Server\nredis_version:" + release + "\n");
        Scenario scenario =
                loadScenario(
                        "like = nodes.txt",
                        "lasts = 1s",
                        "faults = [{ at = 0s, restart = any replica, version = %s }]"
                                .formatted(next));

        Answer answer = Answer.of(SeedRuns.of(scenario, 1));

        assertThat(answer.premises().toString())
                .contains("a stand-in runs for your Redis " + release);
        assertThat(answer.verdict().limits())
                .hasSize(reason.isEmpty() ? 0 : 1)
                .allMatch(limit -> limit.detail().contains(reason));
    }

    private Scenario loadScenario(String world, String... extraLines) throws IOException {
        write(
                "scenario.conf",
                "about = x\nworld { " + world + " }\n" + String.join("\n", extraLines) + "\n");
        return ScenarioCatalogue.find(
                directory.resolve("scenario.conf").toString(), new TreeMap<>());
    }

    private void write(String name, String text) throws IOException {
        Files.writeString(directory.resolve(name), text);
    }

    private static Member member(World world, int port) {
        return Objects.requireNonNull(world.host(port).member());
    }

    @Test
    void copies_a_sentinel_group_but_keeps_the_timeouts_of_the_scenario() throws IOException {
        write(
                "sentinel.conf",
                "sentinel monitor m 10.0.0.1 6379 1\nsentinel known-replica m 10.0.0.2 6379\nsentinel known-sentinel m 10.0.0.2 26379 "
                        + REPLICA_ID);

        var world = loadScenario("like = sentinel.conf, sentinels.down-after = 7s").world();

        assertThat(world.replicas()).isEqualTo(1);
        assertThat(world.sentinelPlan().sentinels()).isEqualTo(2);
        assertThat(world.sentinelPlan().quorum()).isEqualTo(1);
        assertThat(world.sentinelPlan().downAfter()).hasSeconds(7);
        assertThatThrownBy(() -> loadScenario("like = sentinel.conf, sentinels.count = 5"))
                .hasMessageContaining("the number of Sentinels is that of your deployment, 2");
    }

    private TargetSelector targetOf(String name) throws IOException {
        return loadScenario(
                        "like = nodes.txt",
                        "faults = [{ at = 1s, crash = \"%s\" }]".formatted(name))
                .faults()
                .getFirst()
                .target();
    }

    @Test
    void nodes_answer_to_their_own_addresses_and_to_unambiguous_ports() throws IOException {
        assertThat(List.of(targetOf("10.0.0.3:6379"), targetOf("10.0.0.3"), targetOf("7002")))
                .containsOnly(new TargetSelector.Port(7002));
        assertThatThrownBy(() -> targetOf("6379")).hasMessageContaining("may be any of");
        assertThat(targetOf("master of slot 6379")).isEqualTo(new TargetSelector.MasterOf(6379));

        write("nodes.txt", NODES.replace("10.0.0.3:6379", "10.0.0.3:7000"));

        assertThat(targetOf("10.0.0.3")).isEqualTo(new TargetSelector.Port(7000));
        assertThatThrownBy(() -> targetOf("7000"))
                .hasMessageContaining("may be any of 10.0.0.3:7000, 10.0.0.1:6379");
        assertThat(loadScenario("like = nodes.txt").world().observedNodes().getFirst().isMaster())
                .isFalse();
    }

    @Test
    void copies_flags_and_directives_unless_the_scenario_sets_them() throws IOException {
        write(
                "nodes.txt",
                NODES.replace("slave", "slave,nofailover")
                        + "cluster-node-timeout 7000\ncluster-require-full-coverage no\n");

        var copy = loadScenario("like = nodes.txt").world();
        var changed =
                loadScenario("like = nodes.txt, redis-conf.cluster-slave-no-failover = no").world();

        assertThat(copy.nodeTimeout()).hasSeconds(7);
        assertThat(copy.directivesOf(7002))
                .containsEntry("cluster-replica-no-failover", "yes")
                .containsEntry("cluster-require-full-coverage", "no");
        assertThat(changed.directivesOf(7002)).doesNotContainKey("cluster-replica-no-failover");
    }

    @Test
    void failed_replica_is_not_revived() throws IOException {
        write("nodes.txt", NODES.replace("slave", "slave,fail"));

        assertThat(loadScenario("like = nodes.txt").world().replicaCount()).isZero();
        assertThatThrownBy(() -> targetOf("10.0.0.3")).hasMessageContaining("out of service");
    }

    @Test
    void sentinels_keep_the_machines_that_they_share_with_servers() throws IOException {
        write(
                "sentinel.conf",
                "sentinel monitor m 10.0.0.1 6379 1\nsentinel known-replica m 10.0.0.2 6379\nsentinel known-sentinel m 10.0.0.1 26379 "
                        + "a".repeat(40)
                        + "\nsentinel announce-ip 10.0.0.2\n");

        var scenario = loadScenario("like = sentinel.conf");
        var saved =
                ScenarioFile.read(ScenarioFormatter.of(scenario), "saved.conf", new TreeMap<>());

        assertThat(scenario.world().locations().values())
                .extracting(place -> place.machine())
                .containsExactlyInAnyOrder("10.0.0.1", "10.0.0.1", "10.0.0.2", "10.0.0.2");
        assertThat(saved.world().locations()).isEqualTo(scenario.world().locations());
        assertThat(
                        scenario.world()
                                .platform()
                                .original()
                                .resolveInCommand("REPLICAOF host-of:10.0.0.2:6379 6379"))
                .isEqualTo("REPLICAOF host-of:7001 7001");
    }
}
