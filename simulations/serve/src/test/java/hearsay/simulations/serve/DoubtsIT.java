package hearsay.simulations.serve;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.charset.StandardCharsets;
import java.util.List;
import org.json.JSONObject;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Test;

/// A test that passes without having tested its application is reported.
final class DoubtsIT {
    private static final ApiClient API = new ApiClient();

    @AfterAll
    static void stop() {
        API.close();
    }

    private static String doubts(TestGroup group) {
        return group.get("/doubts").get("doubts").toString();
    }

    private static void write(TestGroup group) {
        try (var client = group.connect()) {
            client.incrBy("count", 1);
        }
    }

    @Test
    void group_and_fault_are_doubted_until_the_application_uses_them() {
        try (var group = API.create("type: single")) {
            group.call(group.port(), "PING");
            assertThat(doubts(group)).contains("No application connected");
            write(group);
            // The node answers this only after it has seen the client leave.
            group.call(group.port(), "PING");
            group.end(group.inject("fault: crash, target: all"));
            assertThat(doubts(group))
                    .contains("during or after 'crash")
                    .doesNotContain("No application");
            write(group);
            assertThat(doubts(group)).isEqualTo("[]");
        }
    }

    @Test
    void request_states_what_its_test_intends() {
        try (var group = API.create("type: managed, downAfter: 1m")) {
            group.inject("fault: failover");
            assertThat(group.get("/doubts?addressGiven=false").query("/doubts/0/hint"))
                    .asString()
                    .contains("accept=no-application");
            group.await("until: failover");
            assertThat(doubts(group)).contains("no-application");
            for (String query : List.of("addressGiven=false", "accept=zero-count,no-application"))
                assertThat(group.get("/doubts?" + query).getJSONArray("doubts")).isEmpty();
            assertThatThrownBy(() -> group.get("/doubts?accept=no-app"))
                    .hasMessageContaining("there is no doubt 'no-app'");
        }
    }

    @Test
    void fault_without_a_matcher_spares_the_handshake() {
        try (var group = API.create("type: single")) {
            int fault = group.inject("fault: error-reply, error: 'OOM full', times: 1");
            try (var client = group.connect()) {
                client.clientSetname("shop");
                assertThatThrownBy(() -> client.set("a", "b")).hasMessageContaining("OOM");
            }

            JSONObject result = group.end(fault);
            assertThat(result.query("/commands/0/command")).isEqualTo("set");
            assertThat(result.getJSONArray("connections"))
                    .containsExactly(result.query("/commands/0/address"));
        }
    }

    @Test
    void crash_names_the_connections_that_it_closed() {
        try (var group = API.create("type: single");
                var client = group.connect()) {
            String info = client.clientInfo();
            assertThat(info)
                    .contains(
                            " addr="
                                    + group.end(group.inject("fault: crash, target: all"))
                                            .query("/connections/0"));
        }
    }

    @Test
    void delay_between_nodes_is_doubted_unless_the_application_waits_for_a_replica() {
        try (var group = API.create("type: managed, downAfter: 1m");
                var client = group.connect()) {
            group.inject("fault: delay, target: all, latency: 5ms");
            client.set("a", "b");
            group.await("until: replicated");
            assertThat(doubts(group)).contains("only the traffic between nodes");
            client.waitReplicas(1, 10_000);
            assertThat(doubts(group)).isEqualTo("[]");
        }
    }

    @Test
    void wrong_name_in_a_count_and_missing_command_are_doubted() {
        try (var group = API.create("type: single");
                var client = group.connect()) {
            write(group);
            group.get("/executions?command=INCRBY&key=other");
            assertThat(doubts(group)).isEqualTo("[]");
            group.get("/executions?command=INCR&key=count");
            assertThatThrownBy(() ->
                            client.sendCommand(
                                    () -> "JSON.GET".getBytes(StandardCharsets.UTF_8), "a"))
                    .hasMessageContaining("unknown command");
            assertThat(doubts(group)).contains("sent INCRBY", "sent JSON.GET");
        }
    }

    @Test
    void call_takes_a_database_and_returns_binary_values_whole() {
        try (var group = API.create("type: single");
                var client = group.connect()) {
            client.select(1);
            client.set(new byte[] {'a'}, new byte[] {-1, 0});
            assertThat(
                            API.succeed(
                                            "POST",
                                            group.path() + "/call",
                                            "command: [GET, a], database: 1")
                                    .query("/reply/base64"))
                    .isEqualTo("/wA=");
            assertThatThrownBy(() -> group.call(group.port(), "SELECT 1"))
                    .hasMessageContaining("would be forgotten");
        }
    }
}
