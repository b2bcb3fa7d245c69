package hearsay.simulations.serve;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import hearsay.node.fault.ClientFaults;
import hearsay.node.fault.CommandFilter;
import hearsay.node.fault.CommandLog;
import hearsay.node.fault.UncertainCountException;
import hearsay.node.host.FreePorts;
import hearsay.node.host.HostedProxy;
import hearsay.node.proxy.NodeAddress;
import hearsay.simulations.faults.fault.ClientFaultSyntax;
import hearsay.tiers.Eventually;
import hearsay.tiers.ExternalTools;
import hearsay.tiers.Randomized;
import java.io.IOException;
import java.net.URLEncoder;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.Set;
import java.util.SplittableRandom;
import org.json.JSONObject;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import redis.clients.jedis.Jedis;

@Randomized
@DisplayName("The command log's counts, compared with the server's data and MONITOR")
final class CommandLogOracleIT {

    private static final int CONVERSATIONS = Integer.getInteger("hearsay.conversations", 300);
    private static final String HOST = "127.0.0.1";

    @Test
    void serve_counts_everything_exactly() throws IOException {
        try (var api = new ApiClient();
                var oracle = new CountOracle(new ServedNode(api, api.create("type: single")));
                var withoutLog =
                        new CountOracle(
                                new ServedNode(api, api.create("type: single, commandLog: 0")))) {
            run("serve", oracle, withoutLog);
            assertThat(oracle.refused).isZero();
        }
    }

    @Test
    void proxy_counts_exactly_or_refuses(@TempDir Path directory) throws Exception {
        int port = FreePorts.reserve();
        var redis =
                new ProcessBuilder(
                                ExternalTools.require("redis-server").toString(),
                                "--port",
                                Integer.toString(port),
                                "--bind",
                                HOST,
                                "--save",
                                "")
                        .directory(directory.toFile())
                        .redirectOutput(directory.resolve("redis.log").toFile())
                        .start();
        var faults = new ClientFaults(new SplittableRandom(1), () -> 0);
        try (var proxy =
                HostedProxy.start(faults, List.of(new NodeAddress(HOST, port)), HOST, 0, _ -> {})) {
            Eventually.holds(() -> {
                try (var client = new Jedis(HOST, port)) {
                    assertThat(client.ping()).isEqualTo("PONG");
                }
            });
            int front = proxy.ports().values().iterator().next();
            try (var oracle = new CountOracle(new ProxiedServer(faults, front, port))) {
                run("proxy", oracle, oracle);
                assertThat(oracle.refused).isLessThan(oracle.equal / 2);
            }
        } finally {
            redis.destroyForcibly().waitFor();
            FreePorts.release(port);
        }
    }

    private static void run(String name, CountOracle oracle, CountOracle withoutLog)
            throws IOException {
        oracle.run(CONVERSATIONS, withoutLog);
        System.out.printf("%s, %s conversations: %s%n", name, CONVERSATIONS, oracle);
        assertThat(oracle.wrongCounts.stream().limit(5)).isEmpty();
        assertThat(oracle.changedData.stream().limit(5)).isEmpty();
        assertThat(oracle.hits).isGreaterThan(CONVERSATIONS / 10);
    }

    private static final class ServedNode implements CountOracle.Subject {

        private final ApiClient api;
        private final TestGroup group;
        private final List<Integer> faults = new ArrayList<>();

        ServedNode(ApiClient api, TestGroup group) {
            this.api = api;
            this.group = group;
        }

        @Override
        public int port() {
            return group.port();
        }

        @Override
        public int serverPort() {
            return group.port();
        }

        @Override
        public void restartLog() {
            api.succeed("DELETE", group.path() + "/commands", "");
        }

        @Override
        public void inject(String keyword, Map<String, String> options) {
            var body = new JSONObject().put("fault", keyword);
            options.forEach((name, value) -> body.put(name, JSONObject.stringToValue(value)));
            var text = body.toString();
            faults.add(group.inject("%s", text.substring(1, text.length() - 1)));
        }

        @Override
        public long heal() {
            long hits = faults.stream().mapToLong(id -> group.end(id).getLong("applied")).sum();
            faults.clear();
            return hits;
        }

        @Override
        public OptionalInt count(String command, String key) {
            var query =
                    "/executions?command=%s&key=%s"
                            .formatted(command, URLEncoder.encode(key, UTF_8));
            var response = new JSONObject(api.text(group.path() + query));
            return response.has("executions")
                    ? OptionalInt.of(response.getInt("executions"))
                    : OptionalInt.empty();
        }
    }

    private record ProxiedServer(ClientFaults faults, int port, int serverPort)
            implements CountOracle.Subject {

        @Override
        public void restartLog() {
            faults.log().start(CommandLog.DEFAULT_CAPACITY);
        }

        @Override
        public void inject(String keyword, Map<String, String> options) {
            faults.add(ClientFaultSyntax.parse(keyword, options), Set.of());
        }

        @Override
        public long heal() {
            long hits = faults.list().stream().mapToLong(ClientFaults.Status::applied).sum();
            faults.clear();
            return hits;
        }

        @Override
        public OptionalInt count(String command, String key) {
            try {
                return OptionalInt.of(faults.log().executions(CommandFilter.of(command, key)));
            } catch (UncertainCountException _) {
                return OptionalInt.empty();
            }
        }
    }
}
