package hearsay.simulations.launcher.deployment.input;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import hearsay.simulations.faults.fault.TargetSelector;
import hearsay.simulations.simulator.run.scenario.Scenario;
import hearsay.simulations.simulator.run.syntax.RealServers;
import hearsay.simulations.simulator.run.syntax.ScenarioCatalogue;
import hearsay.simulations.simulator.run.syntax.ScenarioFile;
import hearsay.simulations.simulator.run.syntax.ScenarioFormatter;
import hearsay.simulations.simulator.world.ModelledDirectives;
import hearsay.simulations.simulator.world.Origin;
import hearsay.simulations.simulator.world.SettingDoubts;
import hearsay.simulations.simulator.world.doubt.Doubt;
import hearsay.simulations.simulator.world.doubt.Doubt.Kind;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SettingPrecedenceTest {
    private static final String NODES =
            "%s 10.0.0.1:6379@16379 master - 0 0 1 connected 0-16383\n%s 10.0.0.2:6379@16379 slave %1$s 0 0 1 connected\n"
                    .formatted("a".repeat(40), "b".repeat(40));
    private static final String GROUP =
            "sentinel monitor m 10.0.0.1 6379 1\nsentinel known-replica m 10.0.0.2 6379\n";
    private static final String LIMIT = "client-output-buffer-limit";

    @TempDir private Path directory;

    @Test
    void a_study_and_its_parameters_yield_to_the_copy() throws IOException {
        var study =
                load(
                        "choose-upgrade",
                        NODES + "cluster-node-timeout 7000\nsave 900 1\nredis_version:8.8.0",
                        Map.of());

        assertThat(study.parameters())
                .containsEntry("from", "redis-8.4.0")
                .containsEntry("timeout", "7s");
        assertThat(study.world().directives()).containsEntry("save", "900 1");
        assertThat(study.world().originOf("save")).isEqualTo(Origin.COPY);
        assertThat(subjects(study, Kind.UNLIKE_COPY))
                .containsExactly("a stand-in runs for your Redis 8.8.0");
    }

    @Test
    void the_users_value_wins_and_is_named_also_in_a_replay() throws IOException {
        var study =
                load(
                        "choose-node-timeout",
                        NODES + "cluster-node-timeout 7000",
                        Map.of("timeout", "3s"));
        var saved = ScenarioFile.read(ScenarioFormatter.of(study), "saved.conf", new TreeMap<>());

        assertThat(study.world().nodeTimeout()).hasSeconds(3);
        assertThat(subjects(study, Kind.UNLIKE_COPY)).containsExactly("cluster-node-timeout");
        assertThat(saved.world().config()).isEqualTo(study.world().config());
    }

    @Test
    void another_built_in_scenario_yields_to_the_copy() throws IOException {
        var scenario = load("atomic-migration-race", NODES + "cluster-node-timeout 7000", Map.of());

        assertThat(scenario.world().nodeTimeout()).hasSeconds(7);
        assertThat(subjects(scenario, Kind.UNLIKE_COPY)).isEmpty();
    }

    @Test
    void a_parameter_of_a_built_in_scenario_follows_the_copy() throws IOException {
        var scenario = load("kill-and-restart", NODES + "cluster-node-timeout 7000", Map.of());

        assertThat(scenario.parameters()).containsEntry("timeout", "7s");
    }

    @Test
    void one_part_of_a_directive_keeps_the_others() throws IOException {
        String input = NODES + LIMIT + " replica 512mb 128mb 90\n" + LIMIT + " pubsub 8mb 2mb 10";

        for (var setting : List.of(Map.of("buffer", "2gb"), Map.of(LIMIT, "replica 2gb")))
            assertThat(load("choose-memory", input, setting).world().directives())
                    .containsEntry(LIMIT, "replica 2gb 128mb 90\npubsub 8mb 2mb 10");
    }

    @Test
    void a_whole_file_implies_stock_values_but_an_excerpt_does_not() throws IOException {
        var whole = load("choose-retries", NODES + "port 6379\ncluster-enabled yes", Map.of());
        var excerpt = load("choose-retries", NODES + "rdb-del-sync-files no", Map.of());

        assertThat(whole.world().nodeTimeout()).hasSeconds(15);
        assertThat(subjects(whole, Kind.UNLIKE_COPY)).isEmpty();
        assertThat(excerpt.world().nodeTimeout()).hasSeconds(2);
    }

    @Test
    void a_copy_that_shows_no_timeout_has_the_stock_one() throws IOException {
        var scenario = read("", Map.of("like", write(NODES + "port 6379")));

        assertThat(scenario.world().nodeTimeout()).hasSeconds(15);
    }

    @Test
    void the_command_line_keeps_the_other_parts_of_the_files_directive() {
        String file =
                "world.redis-conf.%s = [replica 1gb 2mb 9, pubsub 8mb 2mb 10]".formatted(LIMIT);

        assertThat(read(file, Map.of(LIMIT, "replica 2gb")).world().directives())
                .containsEntry(LIMIT, "replica 2gb 2mb 9\npubsub 8mb 2mb 10");
    }

    @Test
    void the_command_line_wins_over_the_files_alias() {
        var scenario =
                read(
                        "world.redis-conf.min-slaves-to-write = 1",
                        Map.of("min-replicas-to-write", "0"));

        assertThat(scenario.world().settingsOf(7000)).containsEntry("min-replicas-to-write", "0");
    }

    @Test
    void a_count_that_the_copied_group_would_replace_is_refused() {
        assertThatThrownBy(() -> load("choose-down-after", GROUP, Map.of("world.replicas", "3")))
                .hasMessageContaining("the number of replicas is that of your deployment, 1");
    }

    @Test
    void a_study_takes_the_data_of_the_nodes_unless_they_are_real() throws IOException {
        String info =
                "uptime_in_seconds:1000\nused_memory:4294967296\nrole:master\nmaster_repl_offset:1024000";
        var study = load("choose-node-timeout", NODES + info, Map.of());

        assertThat(study.world().platform().data()).isPresent();
        assertThat(RealServers.withoutOptionalData(study).world().platform().data()).isEmpty();
    }

    @Test
    void a_study_adds_the_members_that_a_hand_written_sentinel_conf_lacks() throws IOException {
        String input =
                "sentinel monitor m 10.0.0.1 6379 2\nsentinel down-after-milliseconds m 5000";
        var world = load("choose-down-after", input, Map.of()).world();

        assertThat(world.detectionTimeout()).hasSeconds(5);
        assertThat(world.allPorts()).hasSize(6);
        assertThat(world.platform().original().notes())
                .map(Doubt::kind)
                .contains(Kind.INCOMPLETE_COPY);
    }

    @Test
    void an_unreadable_input_is_not_taken_for_a_cluster() {
        assertThatThrownBy(() -> load("choose-down-after", "hello", Map.of()))
                .hasMessageContaining("input.txt")
                .hasMessageNotContaining("taken from the real cluster");
    }

    @Test
    void a_copied_lazy_flush_is_not_called_ignored() throws IOException {
        var study = load("choose-memory", NODES + "replica-lazy-flush yes", Map.of());

        assertThat(ModelledDirectives.doubts(study.world())).isEmpty();
    }

    @Test
    void the_options_of_sentinels_win_over_a_study() throws IOException {
        String input =
                GROUP
                        + "sentinel parallel-syncs m 2\nsentinel master-reboot-down-after-period m 900";
        var sentinels = load("choose-down-after", input, Map.of()).world().sentinelPlan();

        assertThat(sentinels.downAfter()).hasSeconds(30);
        assertThat(sentinels.failoverTimeout()).hasMinutes(3);
        assertThat(sentinels.parallelSyncs()).isEqualTo(2);
        assertThat(sentinels.options()).containsExactly("master-reboot-down-after-period 900");
    }

    @Test
    void a_path_on_the_command_line_is_relative_to_the_shell() throws IOException {
        Path folder = Files.createDirectories(directory.resolve("a/".repeat(20)));
        Path input = Files.writeString(folder.resolve("nodes.txt"), NODES);
        String fromShell = Path.of("").toAbsolutePath().relativize(input).toString();

        var scenario =
                ScenarioFile.read(
                        "about = x",
                        folder.resolve("s.conf").toString(),
                        new TreeMap<>(Map.of("like", fromShell)));

        assertThat(scenario.world().nodeCount()).isEqualTo(2);
    }

    @Test
    void a_timeout_study_crashes_the_master_that_has_no_replica() throws IOException {
        String input =
                NODES.replace("16383", "15999")
                        + "c".repeat(40)
                        + " 10.0.0.3:6379@16379 master - 0 0 2 connected 16000-16383";

        assertThat(load("choose-node-timeout", input, Map.of()).faults().getLast().target())
                .isEqualTo(new TargetSelector.MasterOf(16000));
    }

    @Test
    void a_copy_that_is_larger_than_the_studys_memory_has_no_limit() throws IOException {
        String info =
                "uptime_in_seconds:1000\nused_memory:20000000000\nrole:master\nmaster_repl_offset:1024000";

        assertThat(load("choose-memory", NODES + info, Map.of()).world().limitsMemory()).isFalse();
    }

    private Scenario load(String name, String input, Map<String, String> more) throws IOException {
        var settings = new TreeMap<>(more);
        settings.put("like", write(input));
        return ScenarioCatalogue.scenario(name, settings);
    }

    private String write(String input) throws IOException {
        return Files.writeString(directory.resolve("input.txt"), input + "\n").toString();
    }

    private static Scenario read(String text, Map<String, String> settings) {
        return ScenarioFile.read("about = x\n" + text, "s.conf", new TreeMap<>(settings));
    }

    private static List<String> subjects(Scenario scenario, Kind kind) {
        return SettingDoubts.of(scenario.world()).stream()
                .filter(doubt -> doubt.kind() == kind)
                .map(Doubt::subject)
                .toList();
    }
}
