package hearsay.simulations.launcher.deployment.input;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import hearsay.simulations.simulator.experiment.runner.SeedRuns;
import hearsay.simulations.simulator.run.scenario.Scenario;
import hearsay.simulations.simulator.run.syntax.ScenarioCatalogue;
import hearsay.simulations.simulator.run.syntax.ScenarioFile;
import hearsay.simulations.simulator.run.syntax.ScenarioFormatter;
import hearsay.simulations.simulator.world.DataPlan;
import hearsay.simulations.simulator.world.DataRates;
import hearsay.simulations.simulator.world.doubt.Doubts;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@DisplayName("A scenario takes its data from a pasted INFO")
class InfoDataReaderTest {

    private static final String INFO =
            """
            # Server
            redis_version:7.2.11
            run_id:97aa2fc8dc89cbfb4ae755632449bdc6885dbce6
            uptime_in_seconds:1000
            # Memory
            used_memory:1010000000
            used_memory_rss:1212000000
            mem_replication_backlog:10000000
            # Persistence
            loading:0
            rdb_last_bgsave_time_sec:10
            rdb_last_cow_size:500000
            # Stats
            instantaneous_output_repl_kbps:0.00
            latest_fork_usec:20000
            # Replication
            role:master
            connected_slaves:2
            master_repl_offset:1024000000
            second_repl_offset:-1
            repl_backlog_size:10000000
            # Commandstats
            cmdstat_get:calls=90000000,usec=1
            cmdstat_set:calls=5000000,usec=1
            # Keyspace
            db0:keys=3000000,expires=0,avg_ttl=0
            db1:keys=1000000,expires=0,avg_ttl=0,subexpiry=0
            db0_distrib_strings_sizes:4=1,256=200000
            """;

    private static final String NODES =
            "a".repeat(40) + " 10.0.0.1:6379@16379 master - 0 0 1 connected 0-16383\n";

    @TempDir private Path directory;

    @Test
    void reads_sizes_keys_and_rates_and_lists_what_it_assumes() throws IOException {
        Scenario scenario = load(INFO, "masters = 5", Map.of());
        DataPlan data = dataOf(scenario);

        assertThat(data.size()).isEqualTo(1_000_000_000);
        assertThat(data.keys()).isEqualTo(4_000_000);
        assertThat(data.writes()).isEqualTo(1_024_000);
        assertThat(data.writeRate()).isEqualTo(5000);
        assertThat(data.fragmentation()).isEqualTo(1.2);
        assertThat(data.rates().fork()).isEqualTo(50_000_000_000L);
        assertThat(data.rates().snapshot()).isEqualTo(100_000_000);
        assertThat(scenario.world().masters()).isEqualTo(5);
        assertThat(scenario.world().directives()).containsEntry("repl-backlog-size", "10000000");
        assertThat(notesOf(scenario))
                .contains("does not show it: written-keys 4,000,000, transfer");
        assertThat(
                        dataOf(
                                ScenarioFile.read(
                                        ScenarioFormatter.of(scenario),
                                        "saved.conf",
                                        new TreeMap<>())))
                .isEqualTo(data);
    }

    @Test
    void the_resident_program_is_no_fragmentation() throws IOException {
        String info = INFO.replace(":1212000000", ":%s\nrss_overhead_bytes:%s");

        assertThat(read(info.formatted(1_017_000_000, 7_000_000)).fragmentation()).isEqualTo(1);
        assertThat(read(info.formatted(2_020_000_000, 1_010_000_000)).fragmentation())
                .isGreaterThan(1.9);
        assertThat(read(info.formatted(2_020_000_000, -5_000_000)).fragmentation()).isEqualTo(2);
    }

    @Test
    void running_save_counts_only_if_it_is_already_slower() throws IOException {
        String slow = INFO.replace("loading:0", "rdb_current_bgsave_time_sec:50");
        String young = INFO.replace("loading:0", "rdb_current_bgsave_time_sec:5");

        assertThat(dataOf(load(slow, "masters = 5", Map.of())).rates().snapshot())
                .isEqualTo(20_000_000);
        assertThat(dataOf(load(young, "masters = 5", Map.of())).rates().snapshot())
                .isEqualTo(100_000_000);
    }

    @Test
    void terminals_and_mail_do_not_change_the_values() throws IOException {
        for (String pasted :
                List.of(
                        INFO.replace("\n", "\r\r\n"),
                        INFO.replace("\n", "^M\n> "),
                        INFO.replace(":", ": "),
                        '"' + INFO.replace("\n", "\\r\\n") + '"',
                        "Our cache\n```\n" + INFO + "```",
                        INFO.replace("# ", "10.0.0.1:6379> info ")))
            assertThat(read(pasted)).as(pasted).isEqualTo(read(INFO));
    }

    @Test
    void missing_writes_are_not_taken_for_zero() throws IOException {
        String memory = "used_memory_human:1.50G\n";

        assertThatThrownBy(() -> read(memory)).hasMessageContaining("world.data.writes=5mb");
        assertThat(notesOf(load(memory, "data.writes = 1mb", Map.of())))
                .contains("size 1.5 GB", "does not show it: keys");
    }

    @Test
    void fork_that_never_ran_or_had_little_data_gives_no_speed() throws IOException {
        for (String time : List.of("-1", "0", "1"))
            assertThat(read(INFO.replaceAll("(time_sec|fork_usec):\\d+", "$1:" + time)).rates())
                    .isEqualTo(DataRates.DEFAULT);
    }

    @Test
    void last_fork_raises_the_copies_but_does_not_lower_them() throws IOException {
        assertThat(read(INFO).shape().copyOnWrite()).isEmpty();
        assertThat(read(INFO.replace("size:500000", "size:900000000")).shape().copyOnWrite())
                .hasValue(900_000_000);
    }

    @Test
    void current_stream_counts_once_for_all_replicas_and_not_during_a_sync() throws IOException {
        String busy = INFO.replace("kbps:0.00", "kbps:6000.00");

        assertThat(read(busy).writes()).isEqualTo(3_072_000);
        assertThat(read(busy).writeRate()).isEqualTo(15_000);
        assertThat(read(busy + "slave0:ip=10.0.0.2,port=6379,state=send_bulk\n"))
                .isEqualTo(read(INFO));
    }

    @Test
    void offset_without_a_backlog_does_not_count_bytes() throws IOException {
        String alone =
                INFO.replace("slaves:2", "slaves:0").replace(":1024000000", ":5000000")
                        + "repl_backlog_active:0\ntotal_net_input_bytes:2000000000\n";

        assertThat(read(alone + "instantaneous_input_kbps:3000.00").writes()).isEqualTo(3_072_000);
        assertThat(read(alone + "instantaneous_input_kbps:1.00").writes()).isEqualTo(2_000_000);
    }

    /// On average, 95,000 commands a second bring 3,000 KB of reads and 1,000 KB of writes.
    @ParameterizedTest
    @CsvSource({
        "95000, 4000, 90000, 1000",
        "190000, 8000, 90000, 2000",
        "95000, 8000, 90000, 5000",
        "95000, 8000, 6000, 3000"
    })
    void current_stream_of_redis_6_follows_from_its_input(
            int commands, int input, int output, long kilobytes) throws IOException {
        String stats =
                """
                total_commands_processed:95000000
                total_net_input_bytes:4096000000
                instantaneous_ops_per_sec:%s
                instantaneous_input_kbps:%s
                instantaneous_output_kbps:%s
                """
                        .formatted(commands, input, output);

        assertThat(read(INFO.replace("instantaneous_output_repl_kbps:0.00\n", stats)).writes())
                .isEqualTo(kilobytes * 1024);
    }

    @Test
    void redis_6_0_has_the_time_only_in_its_lru_clock() throws IOException {
        String changes = "rdb_changes_since_last_save:900000\nrdb_last_save_time:1677721590\n";

        assertThat(read(INFO + changes + "lru_clock:90").writeRate()).isEqualTo(9000);
    }

    @Test
    void newer_versions_have_more_write_commands_and_buffers() throws IOException {
        assertThat(read(INFO.replace("cmdstat_set", "cmdstat_hsetex"))).isEqualTo(read(INFO));
        for (String buffer : List.of("mem_replica_full_sync_buffer", "mem_replicas_repl_buffer"))
            assertThat(read(INFO + buffer + ":100000000").size()).isEqualTo(900_000_000);
    }

    @Test
    void maxclients_is_a_field_and_not_an_address() {
        assertThat(InfoSample.parse(INFO + "maxclients:10000", "info").getFirst().fields())
                .containsKey("maxclients");
    }

    @ParameterizedTest
    @CsvSource({
        "xadd, 0",
        "brpop, 0",
        "hset, 1.5",
        "zadd, 9",
        "unknown, 9",
        "sunionstore, 244.140625"
    })
    void commands_show_how_much_of_a_large_value_changes(String command, double pages)
            throws IOException {
        String info =
                INFO.replaceAll("keys=\\d+", "keys=500").replace("_set:", "_" + command + ":");

        assertThat(read(info).shape().pagesPerWrite()).hasValue(pages);
    }

    @Test
    void size_as_info_prints_it_is_binary() throws IOException {
        assertThat(dataOf(load(INFO, "data = 1.50G", Map.of())).size()).isEqualTo(3L << 29);
    }

    @Test
    void a_smaller_server_may_have_the_most_resident_memory() throws IOException {
        String fragmented =
                INFO.replace(":1010000000", ":900000000").replace(":1212000000", ":3030000000");

        assertThat(read(INFO + fragmented).fragmentation()).isEqualTo(3);
    }

    @Test
    void a_smaller_server_may_have_the_most_expensive_fork() throws IOException {
        String smaller = INFO.replace(":1010000000", ":910000000");

        assertThat(
                        read(INFO + smaller.replace("size:500000", "size:900000000"))
                                .shape()
                                .copyOnWrite())
                .hasValue(900_000_000);
        assertThat(read(INFO + smaller.replace("sec:10", "sec:90")).rates().snapshot())
                .isEqualTo(10_000_000);
        assertThat(read(INFO + smaller.replace("keys=3", "keys=9")).keys()).isEqualTo(10_000_000);
    }

    @Test
    void a_master_that_still_loads_may_be_the_largest() throws IOException {
        String loading =
                INFO.replace(":1010000000", ":110000000").replace("loading:0", "loading:1");

        assertThatThrownBy(() -> read(INFO + loading)).hasMessageContaining("loading:1");
        assertThat(read(INFO + loading.replace(":master", ":slave"))).isEqualTo(read(INFO));
    }

    @Test
    void warns_of_a_full_server_that_may_have_nothing_to_evict() throws IOException {
        String full = INFO + "maxmemory:1010000000\nmaxmemory_policy:";

        assertThat(notesOf(load(full + "volatile-lru", "", Map.of()))).contains("-OOM");
        assertThat(notesOf(load(full + "allkeys-lru", "", Map.of()))).doesNotContain("-OOM");
    }

    @Test
    void inherited_offset_counts_only_by_its_growth() throws IOException {
        String promoted = INFO.replace("offset:-1", "offset:77");
        String later =
                promoted.replace("seconds:1000", "seconds:1010")
                        .replace(":1024000000", ":1025000000");

        assertThat(read(promoted + later).writes()).isEqualTo(100_000);
    }

    @Test
    void write_rate_follows_the_current_commands_if_the_offset_is_inherited() throws IOException {
        String commands = "total_commands_processed:95000000\ninstantaneous_ops_per_sec:190000\n";

        assertThat(read(INFO.replace("offset:-1", "offset:77") + commands).writeRate())
                .isEqualTo(10_000);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    :1010000000  | :1.01E+09      | used_memory is '1.01E+09'
                    :1010000000  | :              | used_memory is ''
                    :1010000000  | :0             | used_memory is '0'
                    keys=3000000 | keys=3,000,000 | db0 is
                    loading:0    | loading:1      | only a part of the data
                    """)
    void refuses_an_unusable_value_by_name(String original, String changed, String message) {
        assertThatThrownBy(() -> read(INFO.replace(original, changed)))
                .hasMessageContaining(message);
    }

    @Test
    void copy_of_a_topology_gets_data_only_on_request() throws IOException {
        Scenario plain = load(NODES + INFO.replace(":1010000000", ":x"), "", Map.of());

        assertThat(plain.world().platform().data()).isEmpty();
        assertThat(notesOf(plain)).contains("ignores the data that INFO shows");
        for (String request : List.of("memory = 4gb", "memory = none", "data {}"))
            assertThat(dataOf(load(NODES + INFO, request, Map.of()))).isEqualTo(read(INFO));
    }

    @Test
    void like_on_the_command_line_replaces_the_file_but_not_other_settings() throws IOException {
        String world = "data { size = ${data}, writes = 2048000 }";

        assertThat(dataOf(load(INFO, world, Map.of())).writeRate()).isEqualTo(10_000);
        assertThat(dataOf(load(INFO, world, Map.of("like", infoFile())))).isEqualTo(read(INFO));
        assertThat(dataOf(load(INFO, world, Map.of("like", infoFile(), "data", "3g"))).keys())
                .isEqualTo(12_000_000);
    }

    @ParameterizedTest
    @CsvSource({
        "noeviction,   0, noeviction",
        "allkeys-lru,  0, allkeys-lru",
        "volatile-lru, 9, volatile-lru",
        "volatile-lru, 0, noeviction"
    })
    void copy_has_the_maxmemory_of_its_server(String policy, int expires, String copied)
            throws IOException {
        String info =
                INFO.replace("expires=0", "expires=" + expires)
                        + "maxmemory:1500000000\nmaxmemory_policy:"
                        + policy;

        assertThat(load(info, "", Map.of()).world().directives())
                .containsEntry("maxmemory", "1500000000")
                .containsEntry("maxmemory-policy", copied);
        assertThat(load(info, "redis-conf.maxmemory = 0", Map.of()).world().directives())
                .containsEntry("maxmemory", "0");
        assertThat(load(info, "data = 3g", Map.of()).world().directives())
                .doesNotContainKey("maxmemory");
    }

    @Test
    void copy_has_an_aof_if_all_servers_have_one() throws IOException {
        String info = INFO + "aof_enabled:1\n";

        assertThat(load(info, "", Map.of()).world().directives())
                .containsEntry("appendonly", "yes");
        assertThat(load(info + INFO + "aof_enabled:0", "", Map.of()).world().directives())
                .doesNotContainKey("appendonly");
    }

    @Test
    void listed_nodes_do_not_make_a_study_keep_its_example_data() throws IOException {
        assertThat(
                        dataOf(
                                load(
                                        NODES + INFO,
                                        "memory = none, data = ${data}",
                                        Map.of("like", infoFile()))))
                .isEqualTo(read(INFO));
    }

    @Test
    void study_keeps_its_data_if_the_info_after_the_nodes_is_unusable() throws IOException {
        Path input =
                Files.writeString(directory.resolve("info.txt"), NODES + "used_memory:1000000\n");
        Scenario scenario =
                ScenarioCatalogue.scenario(
                        "choose-upgrade", new TreeMap<>(Map.of("like", input.toString())));

        assertThat(dataOf(scenario))
                .isEqualTo(dataOf(ScenarioCatalogue.scenario("choose-upgrade")));
        assertThat(notesOf(scenario)).contains("ignores the data", "does not show the writes");
    }

    @Test
    void swept_eviction_policy_applies_to_the_data_in_info() throws IOException {
        assertThat(dataOf(load(NODES + INFO, "", Map.of("maxmemory-policy", "noeviction"))))
                .isEqualTo(read(INFO));
    }

    @Test
    void data_is_described_once_unless_a_saved_copy_was_changed() throws IOException {
        Scenario scenario = load(INFO, "masters = 1, replicas = 0", Map.of("lasts", "1s"));
        Scenario changed =
                ScenarioFile.read(
                        ScenarioFormatter.of(scenario),
                        "saved.conf",
                        new TreeMap<>(Map.of("world.data.size", "3gb")));

        assertThat(SeedRuns.of(scenario, 1).doubts().toString()).contains("250 MB/s");
        assertThat(SeedRuns.of(changed, 1).doubts().toString()).contains("3.0 GB per shard");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "arch_bits:32 | 32-bit",
                "module:name=search,ver=80400\\nmodule:name=vectorset,ver=1 | has modules"
            })
    void build_that_the_model_lacks_is_named(String lines, String warning) throws IOException {
        assertThat(notesOf(load(INFO + lines.replace("\\n", "\n") + "\n", "", Map.of())))
                .contains(warning);
        assertThat(notesOf(load(INFO + "module:name=lua,ver=1\n", "", Map.of())))
                .doesNotContain(warning);
    }

    private DataPlan read(String info) throws IOException {
        return dataOf(load(info, "", Map.of()));
    }

    private Scenario load(String info, String world, Map<String, String> settings)
            throws IOException {
        Files.writeString(directory.resolve("info.txt"), info);
        return ScenarioFile.read(
                "about = test, parameters { data = 2g }, world { like = info.txt\n%s }"
                        .formatted(world),
                directory.resolve("test.conf").toString(),
                new TreeMap<>(settings));
    }

    private String infoFile() {
        return directory.resolve("info.txt").toString();
    }

    private static DataPlan dataOf(Scenario scenario) {
        return scenario.world().platform().data().orElseThrow();
    }

    private static String notesOf(Scenario scenario) {
        return String.join("\n", Doubts.texts(scenario.world().platform().original().notes()));
    }
}
