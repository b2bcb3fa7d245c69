package hearsay.simulations.serve;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import hearsay.node.fault.ClientFaults;
import hearsay.node.fault.CommandLog;
import hearsay.simulations.faults.fault.ClientFaultSyntax;
import hearsay.simulations.faults.syntax.ImmediateFault;
import hearsay.simulations.serve.http.ApiServer;
import hearsay.tiers.Eventually;
import hearsay.tiers.Soak;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.json.JSONArray;
import org.json.JSONObject;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.exceptions.JedisConnectionException;

@DisplayName("The HTTP API of hearsay serve")
final class ApiIT {

    @AutoClose private static final ApiClient API = new ApiClient();

    @Test
    void the_document_lists_exactly_the_endpoints() {
        var documented = new ArrayList<String>();
        var paths = API.document.getJSONObject("paths");
        for (String path : paths.keySet())
            for (String key : paths.getJSONObject(path).keySet())
                if (!key.equals("parameters"))
                    documented.add(key.toUpperCase(Locale.ROOT) + " " + path);
        assertThat(
                        API.endpoints.stream()
                                .map(endpoint -> endpoint.method() + " " + endpoint.path()))
                .containsExactlyInAnyOrderElementsOf(documented);
    }

    @Test
    void the_document_and_the_typescript_types_list_the_whole_vocabulary() throws IOException {
        var keywords = new TreeSet<>(ImmediateFault.keywords());
        keywords.addAll(ClientFaultSyntax.keywords());
        keywords.addAll(List.of("kill", "partition", "lose-writes"));
        // These are valid only in a scenario.
        keywords.removeAll(
                List.of(
                        "pause-worker",
                        "busy",
                        "delete-pod",
                        "drain",
                        "rolling-update",
                        "slow-lookup",
                        "failed-lookup"));
        var fields = (JSONObject) API.document.query("/components/schemas/FaultRequest/properties");
        assertThat(((JSONArray) fields.query("/fault/enum")).toList())
                .containsExactlyInAnyOrderElementsOf(keywords);
        assertThat(fields.keySet()).containsAll(ClientFaultSyntax.allOptions());
        assertThat(Files.readString(Path.of("../packages/npm/index.d.ts")))
                .contains(keywords.stream().map(keyword -> '"' + keyword + '"').toList());
    }

    @Test
    void the_document_states_the_limits() {
        assertThat(API.document.toString())
                .contains(
                        GroupSpec.MAX_NODES + " nodes in a group",
                        GroupRegistry.MAX_GROUPS
                                + " groups and "
                                + GroupRegistry.MAX_NODES
                                + " nodes",
                        ClientFaults.MAX_RULES + " active client faults",
                        FaultRegistry.MAX_FAULTS + " faults in all",
                        ApiServer.MAX_BODY_BYTES + " bytes",
                        ServedGroup.MAX_REQUESTS + " requests",
                        "\"maximum\":" + CommandLog.MAX_CAPACITY,
                        "\"maximum\":" + Api.MAX_PAGE_SIZE);
    }

    @Test
    void only_programs_with_the_token_are_served() throws IOException {
        String host = "Host: " + URI.create(API.server.url()).getAuthority();
        String token = "Authorization: Bearer " + API.server.token();
        assertThat(statusOf(host, token)).isEqualTo(200);
        assertThat(statusOf(host)).isEqualTo(401);
        assertThat(statusOf(host, token + "0")).isEqualTo(401);
        assertThat(statusOf(host, token, "Origin: null")).isEqualTo(403);
        assertThat(statusOf(host, token, "Origin: " + API.server.url())).isEqualTo(403);
        assertThat(statusOf(host.replace("127.0.0.1", "rebound.example"), token)).isEqualTo(403);
    }

    private static int statusOf(String... headers) throws IOException {
        int port = URI.create(API.server.url()).getPort();
        try (var socket = new Socket(InetAddress.getLoopbackAddress(), port)) {
            String request = "GET /groups HTTP/1.1\r\n" + String.join("\r\n", headers) + "\r\n\r\n";
            socket.getOutputStream().write(request.getBytes(UTF_8));
            return Integer.parseInt(
                    new String(socket.getInputStream().readNBytes(12), UTF_8).substring(9));
        }
    }

    @Test
    void a_lost_reply_shows_in_the_command_log() {
        try (var group = API.create("type: single, commandLog: 10")) {
            int fault = group.inject("fault: drop-reply, command: INCR, key: 'n*', times: 1");
            try (var client = group.connect()) {
                assertThatThrownBy(() -> client.incr("n"))
                        .isInstanceOf(JedisConnectionException.class);
            }
            try (var client = group.connect()) {
                assertThat(client.incr("n")).isEqualTo(2);
                group.await("until: applied, fault: %s", fault);
                assertThat(group.get("/faults/" + fault).getInt("applied")).isEqualTo(1);
                assertThat(group.get("/executions?command=INCR").getInt("executions")).isEqualTo(2);
                var first = group.get("/commands?command=INCR&key=n&limit=1");
                assertThat(first.query("/commands/0/delivery")).isEqualTo("lost");
                assertThat(first.getBoolean("more")).isTrue();
                var second =
                        group.get("/commands?key=n&after=" + first.query("/commands/0/sequence"));
                assertThat(second.query("/commands/0/delivery")).isEqualTo("delivered");
                assertThat(second.getBoolean("more")).isFalse();

                for (int i = 0; i < 10; i++) client.ping();
                assertThat(API.send("GET", group.path() + "/executions", "").status())
                        .isEqualTo(409);
                API.succeed("DELETE", group.path() + "/commands", "");
                assertThat(group.get("/executions").getInt("executions")).isZero();
            }
        }
    }

    @Test
    void removal_reports_the_faults_that_never_matched_even_if_they_have_ended() {
        var group = API.create("type: single");
        group.end(group.inject("fault: drop-reply, command: DECR"));
        group.inject("fault: silence, command: DEL, optional: true");
        int matched = group.inject("fault: delay-reply, command: PING, by: 1ms");
        try (var client = group.connect()) {
            client.ping();
        }
        assertThat(group.end(matched).getInt("applied")).isEqualTo(1);
        assertThat(group.get("/faults").getJSONArray("faults")).hasSize(3);
        assertThat(group.remove())
                .extracting(fault -> ((JSONObject) fault).get("text"))
                .containsExactly("drop-reply, command = DECR");
        assertThat(API.send("GET", group.path(), "").status()).isEqualTo(404);
    }

    @Test
    void a_group_has_the_requested_version_configuration_and_users() {
        String request =
                "type: single, version: valkey-9.0, config: ['maxmemory 10mb'], tls: true,";
        try (var group =
                API.create(request + "users: ['default off', 'app on >secret ~* +@all']")) {
            assertThat(group.call(group.port(), "INFO"))
                    .contains("valkey_version:9.0", "maxmemory:10485760");
            assertThat(group.call(group.port(), "ACL USERS")).contains("\"app\"");
            assertThat(group.get("").getString("url")).startsWith("rediss://");
            assertThat(API.succeed("GET", "/groups", "").toString()).contains("BEGIN CERTIFICATE");
        }
    }

    @Test
    void sentinels_replace_a_crashed_master() {
        try (var group =
                API.create("type: sentinel, replicas: 1, masterName: m, downAfter: 500ms")) {
            group.inject("fault: crash, target: master of slot 0");
            group.await("until: failover");
            try (var sentinel = group.connect()) {
                assertThat(sentinel.sentinelGetMasterAddrByName("m")).contains("" + group.port(1));
            }
        }
    }

    @Test
    void a_managed_primary_keeps_its_address_in_a_failover() {
        try (var group = API.create("type: managed");
                var old = group.connect()) {
            old.set("a", "1");
            group.inject("fault: failover, old-connections: readonly");
            assertThatThrownBy(() -> old.set("a", "2")).hasMessageStartingWith("READONLY");
            try (var fresh = group.connect()) {
                assertThat(fresh.incr("a")).isEqualTo(2);
            }
            assertThat(group.node(group.port(1)).get("role")).isEqualTo("master");
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"managed", "sentinel", "cluster, masters: 1"})
    void only_the_first_wait_after_an_ordered_failover_returns(String type) {
        try (var group = API.create("type: " + type)) {
            group.inject("fault: failover, target: master");
            assertThat(group.await("until: failover").query("/nodes/0/role")).isEqualTo("replica");

            assertThat(
                            API.send(
                                            "POST",
                                            group.path() + "/wait",
                                            "until: failover, timeout: 50ms")
                                    .status())
                    .isEqualTo(504);
        }
    }

    @Test
    void the_url_of_a_sentinel_group_leads_to_its_master() {
        try (var group = API.create("type: sentinel, replicas: 0, sentinels: 1");
                var client = new Jedis(URI.create(group.json().getString("url")), 10_000)) {
            assertThat(client.set("a", "1")).isEqualTo("OK");
            assertThat(group.port()).isEqualTo(group.port(1));
        }
    }

    @Test
    void a_call_without_a_target_follows_redirections() {
        try (var group = API.create("type: cluster, masters: 2, replicas: 0, nodeTimeout: 60s")) {
            var moved = API.succeed("POST", group.path() + "/call", "command: [INCR, a]");
            assertThat(moved.toMap()).isEqualTo(Map.of("node", group.port(1), "reply", 1));
            assertThat(group.call(group.port(0), "GET a")).contains("MOVED");

            String slot = "CLUSTER SETSLOT 3300 ";
            group.call(group.port(1), slot + "IMPORTING " + group.node(group.port(0)).get("id"));
            group.call(group.port(0), slot + "MIGRATING " + group.node(group.port(1)).get("id"));
            var asked = API.succeed("POST", group.path() + "/call", "command: [INCR, b]");
            assertThat(asked.toMap()).isEqualTo(Map.of("node", group.port(1), "reply", 1));
        }
    }

    @Test
    void clocks_need_no_target_and_latency_is_referred_to_client_faults() {
        try (var group = API.create("type: managed")) {
            int jump = group.inject("fault: clock-jump, by: 1s");
            assertThat(group.get("/faults/" + jump).getInt("applied")).isEqualTo(2);
            assertThat(
                            API.send("POST", group.path() + "/faults", "fault: latency")
                                    .json()
                                    .getString("error"))
                    .contains("delay-reply");
        }
    }

    @Test
    void events_stream_until_the_group_is_removed() {
        var group = API.create("type: single");
        group.inject("fault: pause");
        try (var lines = API.lines(group.path() + "/events?after=0")) {
            var events = lines.filter(line -> line.startsWith("data: ")).iterator();
            var first = new JSONObject(events.next().substring("data: ".length()));
            API.validate("#/components/schemas/Event", first);
            assertThat(first.getString("text")).startsWith("pause");
            group.inject("fault: heal");
            while (!events.next().contains("resumed")) assertThat(events).hasNext();
            assertThat(API.text(group.path() + "/log")).contains("resumed");
            group.remove();
            events.forEachRemaining(_ -> {});
        }
    }

    @Test
    void removing_a_group_does_not_drop_its_last_events() {
        var group = API.create("type: single");
        try (var lines = API.lines(group.path() + "/events")) {
            group.inject("fault: pause");
            group.remove();
            assertThat(String.join("\n", lines.toList()))
                    .containsSubsequence("pause", "the group is removed");
        }
    }

    @Test
    void a_wait_ends_with_its_condition_its_timeout_or_its_group() {
        var group = API.create("type: single");
        Supplier<ApiClient.Response> wait =
                () -> API.send("POST", group.path() + "/wait", "until: blocked, clients: 2");
        var pending = CompletableFuture.supplyAsync(wait);
        var timedOut = API.send("POST", group.path() + "/wait", "until: blocked, timeout: 50ms");
        assertThat(timedOut.status()).isEqualTo(504);
        assertThat(timedOut.json().getString("error"))
                .contains("blocked", group.port() + "  master");

        var popped =
                CompletableFuture.supplyAsync(
                        () -> group.call(group.port(), "BLPOP q 0"), Thread::startVirtualThread);
        group.await("until: blocked");
        group.call(group.port(), "RPUSH q job");
        assertThat(popped.join()).isEqualTo("[\"q\",\"job\"]");
        group.remove();
        assertThat(pending.join().status()).isEqualTo(404);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '`',
            textBlock =
                    """
                    POST | /faults                 | fault: drop-replay                   | fault
                    POST | /faults                 | fault: pause-worker                  | fault
                    POST | /faults                 | fault: lose-writes                   | fault
                    POST | /faults                 | fault: drop-reply, comand: GET       | comand
                    POST | /faults                 | fault: drop-reply, command: GTE      | command
                    POST | /faults                 | fault: drop-reply, times: 0          | times
                    POST | /faults                 | fault: delay-reply                   | by
                    POST | /faults                 | fault: clock-jump                    | by
                    POST | /faults                 | fault: clock-jump, by: 5             | by
                    POST | /faults                 | fault: crash, latency: 1s            | latency
                    POST | /faults                 | fault: crash, target: any replica    | target
                    POST | /faults                 | fault: crash, target: ''             | target
                    POST | /faults                 | fault: restart, for: 1s              | for
                    POST | /faults                 | fault: delay, latency: 1s            | fault
                    POST | /faults                 | fault: lose-file, file: dump.rdb     | file
                    POST | /faults?fault=crash     | ``                                   | fault
                    POST | /wait                   | until: ready                         | until
                    POST | /wait                   | until: healthy, timeout: 31s         | timeout
                    POST | /wait                   | until: applied, fault: 99            | fault
                    POST | /call                   | command: PING                        | command
                    GET  | /commands?limit=0       | ``                                   | limit
                    GET  | /executions?cmd=GET     | ``                                   | cmd
                    GET  | /executions?command=GTE | ``                                   | command
                    GET  | /executions?key         | ``                                   | key
                    """)
    void bad_input_gets_400_with_the_field(String method, String path, String body, String field) {
        try (var group = API.create("type: single")) {
            assertInvalid(API.send(method, group.path() + path, body), field);
            assertThat(group.get("/faults").getJSONArray("faults")).isEmpty();
        }
    }

    @Test
    void configuration_that_the_nodes_reject_gets_400() {
        assertInvalid(
                API.send("POST", "/groups", "type: cluster, config: ['maxmemory lots']"), "config");
        assertInvalid(
                API.send("POST", "/groups", "type: single, users: ['app +nothing']"), "users");
        String huge = "type: single, config: ['" + "x".repeat(3 << 20) + "']";
        assertInvalid(API.send("POST", "/groups", huge), "body");
    }

    private static void assertInvalid(ApiClient.Response response, String field) {
        assertThat(response.status()).as("%s", response).isEqualTo(400);
        assertThat(response.json().getString("error")).startsWith(field + ": ");
        assertThat(response.json().get("field")).isEqualTo(field);
    }

    @Test
    void the_training_uses_the_api_correctly() throws IOException {
        ServeTraining.run();
    }

    @Test
    void limits_are_enforced() {
        try (var group = API.create("type: single")) {
            for (int i = 0; i < ClientFaults.MAX_RULES; i++) group.inject("fault: silence");
            assertThat(API.send("POST", group.path() + "/faults", "fault: silence").status())
                    .isEqualTo(409);

            var streams = new ArrayList<Stream<String>>();
            for (int i = 0; i < ServedGroup.MAX_REQUESTS; i++)
                streams.add(API.lines(group.path() + "/events"));
            assertThat(API.send("GET", group.path(), "").status()).isEqualTo(409);
            streams.forEach(Stream::close);
        }
    }

    /// Each node once got a sixtieth of the open files, and refused its replica as one client too
    /// many.
    @Test
    void the_largest_cluster_starts() {
        try (var group = API.create("type: cluster, masters: " + GroupSpec.MAX_NODES / 2)) {
            assertThat(group.call(group.port(0), "INFO replication"))
                    .contains("connected_slaves:1");
        }
    }

    @Test
    @Soak
    void the_largest_sentinel_group_starts_and_fails_over() {
        int sentinels = GroupSpec.MAX_NODES - 2;
        try (var group = API.create("type: sentinel, replicas: 1, sentinels: " + sentinels)) {
            assertThat(group.call(group.port(), "SENTINEL CKQUORUM mymaster"))
                    .contains(sentinels + " usable Sentinels");

            // So many Sentinels often split their first vote, and retry after twice this timeout.
            var ports = IntStream.range(2, GroupSpec.MAX_NODES).map(group::port).toArray();
            for (int port : ports) group.call(port, "SENTINEL SET mymaster failover-timeout 10000");

            group.inject("fault: crash, target: master");

            Eventually.holdsWithin(
                    Duration.ofMinutes(3),
                    () -> {
                        for (int port : ports)
                            assertThat(
                                            group.call(
                                                    port,
                                                    "SENTINEL GET-MASTER-ADDR-BY-NAME mymaster"))
                                    .contains("" + group.port(1));
                    });
        }
    }

    @Test
    void the_log_overflows_with_64_mb_of_arguments() {
        try (var group = API.create("type: single");
                var client = group.connect()) {
            String mebibyte = "k".repeat(1 << 20);
            for (int i = 0; i < 63; i++) client.exists(mebibyte);
            assertThat(API.send("GET", group.path() + "/commands", "").status()).isEqualTo(200);
            client.exists(mebibyte);
            assertThat(API.send("GET", group.path() + "/commands", "").status()).isEqualTo(409);
        }
    }

    @Test
    void unknown_paths_and_methods_are_errors() {
        assertThat(API.send("GET", "/clusters", "").status()).isEqualTo(404);
        assertThat(API.send("PUT", "/groups", "").status()).isEqualTo(405);
    }
}
