package hearsay.node.command.server;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.node.RespText;
import hearsay.node.TestNode;
import hearsay.node.TranscriptRunner;
import hearsay.node.info.InfoText;
import java.nio.charset.StandardCharsets;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

class InfoCommandsTest {

    /// Fields of a real Redis 7.0 that we do not print, and why.
    static final Map<String, String> OMITTED_FIELDS = new TreeMap<>();

    /// Fields that we print but Redis 7.2 does not, and why.
    static final Map<String, String> EXTRA_FIELDS = new TreeMap<>();

    static {
        OMITTED_FIELDS.put("expire_cycle_cpu_milliseconds", "not measured");
        OMITTED_FIELDS.put("eventloop_duration_sum", "not measured");
        OMITTED_FIELDS.put("instantaneous_eventloop_duration_usec", "not measured");
        OMITTED_FIELDS.put("reply_buffer_shrinks", "our buffers come from a pool");
        OMITTED_FIELDS.put("reply_buffer_expands", "our buffers come from a pool");
        OMITTED_FIELDS.put("gcc_version", "no C compiler was at work");
        EXTRA_FIELDS.put("hearsay_version", "who we really are");
        EXTRA_FIELDS.put("hearsay_heap_limit", "the bound that the JVM sets");
    }

    @Test
    void ignores_section_name_case_and_skips_unknown_sections() {
        TranscriptRunner.assertTranscript(
                """
                > INFO Cluster
                "# Cluster\\r\\ncluster_enabled:0\\r\\n"
                > SET color red
                OK
                > INFO keyspace CLUSTER nothing
                "# Cluster\\r\\ncluster_enabled:0\\r\\n\\r\\n# Keyspace\\r\\ndb0:keys=1,expires=0,avg_ttl=0\\r\\n"
                > INFO nothing
                ""
                """);
    }

    @Test
    void default_sections_omit_commandstats_and_latencystats() {
        assertThat(querySections("INFO"))
                .containsExactly(
                        "Server",
                        "Clients",
                        "Memory",
                        "Persistence",
                        "Stats",
                        "Replication",
                        "CPU",
                        "Modules",
                        "Errorstats",
                        "Cluster",
                        "Keyspace");
        assertThat(querySections("INFO", "everything"))
                .isEqualTo(querySections("INFO", "ALL"))
                .contains("Commandstats", "Latencystats");
        assertThat(querySections("INFO", "default", "commandstats"))
                .contains("Commandstats", "Server");
    }

    @Test
    void reports_redis_and_hearsay_versions() {
        var fields = queryFields(new TestNode("--port", "7001"), "INFO", "server");
        assertThat(fields)
                .containsEntry("redis_version", "7.2.11")
                .containsEntry("redis_mode", "standalone")
                .containsEntry("tcp_port", "7001")
                .containsEntry("process_id", "4242")
                .containsEntry("executable", "/opt/hearsay/node")
                .containsEntry("config_file", "")
                .containsEntry("listener0", "name=tcp,bind=127.0.0.1,port=7001");
        assertThat(fields.get("run_id")).matches("[0-9a-f]{40}");
        assertThat(fields.get("hearsay_version")).isNotEmpty();
    }

    @Test
    void reports_uptime_and_command_statistics() {
        var node = new TestNode();
        var client = node.connect();
        client.request("GET", "nothing");
        client.request("INCR", "a");
        client.request("INCR");
        node.advance(90_000);
        client.take();
        var fields = queryFields(node, "INFO", "everything");
        assertThat(fields)
                .containsEntry("uptime_in_seconds", "90")
                .containsEntry("total_connections_received", "2")
                .containsEntry("total_commands_processed", "2")
                .containsEntry("keyspace_misses", "1")
                .containsEntry("keyspace_hits", "0")
                .containsEntry("total_error_replies", "1")
                .containsEntry("errorstat_ERR", "count=1")
                .containsEntry("connected_clients", "2")
                .containsEntry("rdb_changes_since_last_save", "1")
                .containsEntry("used_cpu_user", "12.345678")
                .containsEntry("allocator_allocated", "2000000")
                .containsEntry("total_system_memory_human", "4.00G");
        assertThat(fields.get("cmdstat_incr"))
                .startsWith("calls=1,usec=")
                .endsWith("rejected_calls=1,failed_calls=0");
        assertThat(fields.get("cmdstat_get")).startsWith("calls=1,");
    }

    @Test
    void exec_counts_as_failed_if_last_command_is_denied() {
        var node = new TestNode();
        var client = node.connect();
        client.request("ACL", "SETUSER", "ann", "on", "nopass", "+@all");
        client.request("AUTH", "ann", "any");
        client.request("MULTI");
        client.request("ACL", "SETUSER", "ann", "reset");
        client.request("ECHO", "a");
        client.request("EXEC");
        assertThat(queryFields(node, "INFO", "commandstats").get("cmdstat_exec"))
                .endsWith("rejected_calls=0,failed_calls=1");
    }

    @Test
    void latencystats_reports_percentiles() {
        var node = new TestNode("--enable-debug-command", "yes");
        var client = node.connect();
        for (int i = 0; i < 9; i++) client.request("DEBUG", "SLEEP", "0.001");
        client.request("DEBUG", "SLEEP", "0.5");
        var latencyStats = queryFields(node, "INFO", "latencystats");
        assertThat(latencyStats)
                .containsEntry(
                        "latency_percentiles_usec_debug",
                        "p50=1003.519,p99=501219.327,p99.9=501219.327");
        client.request("CONFIG", "SET", "latency-tracking", "no");
        client.request("CONFIG", "RESETSTAT");
        client.request("PING");
        assertThat(queryFields(node, "INFO", "latencystats")).isEmpty();
    }

    @Test
    void includes_registered_sections_and_gauges() {
        var node = new TestNode();
        node.server().info().replace("Replication", text -> text.line("role", "slave"));
        node.server().info().registerGauge("cluster_connections", () -> 12);
        assertThat(queryFields(node, "INFO"))
                .containsEntry("role", "slave")
                .containsEntry("cluster_connections", "12")
                .doesNotContainKey("connected_slaves");
    }

    @Test
    void formats_bytes_in_largest_unit() {
        assertThat(
                        List.of(0L, 1023L, 1024L, 1536L, 1L << 20, 5L << 30).stream()
                                .map(InfoText::formatBytes))
                .containsExactly("0B", "1023B", "1.00K", "1.50K", "1.00M", "5.00G");
    }

    @Test
    void returns_verbatim_string_in_resp3() {
        var client = new TestNode().connect();
        client.session().replies().protocol(3);
        client.request("INFO", "cluster");
        assertThat(new String(client.take(), StandardCharsets.UTF_8))
                .isEqualTo("=34\r\ntxt:# Cluster\r\ncluster_enabled:0\r\n\r\n");
    }

    static List<String> querySections(String... args) {
        return querySections(new TestNode(), args);
    }

    static List<String> querySections(TestNode node, String... args) {
        return parseHeadings(infoText(node, args));
    }

    static List<String> parseHeadings(String info) {
        return info.lines()
                .filter(line -> line.startsWith("# "))
                .map(line -> line.substring(2))
                .toList();
    }

    static Map<String, String> queryFields(TestNode node, String... args) {
        return parseFields(infoText(node, args));
    }

    static Map<String, String> parseFields(String info) {
        var fields = new LinkedHashMap<String, String>();
        info.lines()
                .filter(line -> line.contains(":") && !line.startsWith("#"))
                .map(line -> line.split(":", 2))
                .forEach(nameAndValue -> fields.put(nameAndValue[0], nameAndValue[1]));
        return fields;
    }

    private static String infoText(TestNode node, String... args) {
        var client = node.connect();
        client.request(args);
        var quoted = RespText.of(client.take());
        return quoted.substring(1, quoted.length() - 2)
                .replace("\\r\\n", "\n")
                .replace("\\\"", "\"");
    }
}
