package hearsay.simulations.serve;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.tiers.ExternalTools;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// A count is doubted if a script may have hidden executions from it, on both kinds of server.
final class ScriptCountsIT {
    private static final ApiClient API = new ApiClient();

    /// A comment that is longer than the part of a script that the log keeps.
    private static final String PREAMBLE = "-- " + "x".repeat(300) + "\n";

    private static final String PUSH = PREAMBLE + "return redis.call('RPUSH', KEYS[1], 'job')";
    private static final String ALIASED = "local run = redis.call; run('INCR', ARGV[1])";

    @AfterAll
    static void stop() {
        API.close();
    }

    private static TestGroup create(String version) {
        return API.create(
                "type: single, server: '%s'"
                        .formatted(
                                version.equals("model")
                                        ? version
                                        : ExternalTools.requireServer(version)));
    }

    @ParameterizedTest
    @ValueSource(strings = {"model", "valkey-9.1"})
    void write_count_does_not_miss_scripts_silently(String version) {
        try (var group = create(version);
                var client = group.connect()) {
            client.eval(PUSH, 1, "sent");
            client.evalsha(client.scriptLoad(PUSH + " "), 1, "loaded");
            client.rpush("mixed", "job");
            client.eval(PUSH, 1, "mixed");
            client.eval(ALIASED, 1, "queue:wait", "queue:7");
            client.functionLoad(
                    "#!lua name=jobs\nredis.register_function('add', function(keys) return redis.call('INCR', keys[1]) end)");
            client.fcall("add", List.of("function"), List.of());

            for (String key : List.of("sent", "loaded", "mixed", "queue:7", "function")) {
                group.get("/executions?command=@write&key=" + key);
                assertThat(group.get("/doubts").toString())
                        .contains("on " + key + " may be too low");
            }
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"model", "valkey-9.1"})
    void count_that_no_script_can_change_is_not_doubted(String version) {
        try (var group = create(version);
                var client = group.connect()) {
            client.set("lock", "alice");
            client.eval("return redis.call('DEL', KEYS[1])", 1, "lock");
            client.incr("orders");
            client.evalsha(client.scriptLoad("return redis.call('GET', KEYS[1])"), 1, "orders");
            client.eval(ALIASED, 1, "queue:wait", "queue:7");

            for (String query :
                    List.of(
                            "SET&key=lock",
                            "@write&key=orders",
                            "@write,@scripting&key=queue:wait",
                            "EVAL&key=queue:wait",
                            "EVALSHA"))
                assertThat(group.get("/executions?command=" + query).getInt("executions"))
                        .as(query)
                        .isOne();
            assertThat(group.get("/doubts").getJSONArray("doubts")).isEmpty();
            assertThat(group.get("/doubts").getJSONArray("warnings")).isEmpty();
        }
    }
}
