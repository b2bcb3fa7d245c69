package hearsay.simulations.claims.measure;

import java.util.ArrayList;
import java.util.List;

/// Measures scripts per second. Short scripts that call commands run with 50 clients and pipeline
/// depths of 1, 16 and 64. Long, CPU-bound scripts run with one client.
public final class ScriptMeasurement implements Measurement {

    /// A typical rate limiter script. Its arguments are the rate, the bucket size and the current
    /// time.
    static final String TOKEN_BUCKET =
            """
            local bucket = redis.call('HMGET', KEYS[1], 'tokens', 'at')
            local rate, size, now = tonumber(ARGV[1]), tonumber(ARGV[2]), tonumber(ARGV[3])
            local tokens = tonumber(bucket[1]) or size
            local at = tonumber(bucket[2]) or now
            tokens = math.min(size, tokens + math.max(0, now - at) * rate)
            local allowed = tokens >= 1
            if allowed then tokens = tokens - 1 end
            redis.call('HSET', KEYS[1], 'tokens', tokens, 'at', now)
            redis.call('PEXPIRE', KEYS[1], 60000)
            return {allowed and 1 or 0, tostring(tokens)}
            """;

    /// Number of measured runs per row, after one warm-up run. The median is reported.
    private static final int ROUNDS = 3;

    /// @param callCount number of calls at a pipeline depth of 16
    private record Script(String name, int callCount, String text, String... arguments) {}

    private static final List<Script> SHORT_SCRIPTS =
            List.of(
                    new Script("GET", 200_000, "return redis.call('GET', KEYS[1])"),
                    new Script("token bucket", 100_000, TOKEN_BUCKET, "10", "100", "5"),
                    new Script(
                            "release of a lock",
                            200_000,
                            """
                            if redis.call('GET', KEYS[1]) == ARGV[1] then return redis.call('DEL', KEYS[1]) end
                            return 0
                            """,
                            "token"),
                    new Script(
                            "1,000 calls of INCR",
                            2_000,
                            "for i = 1, 1000 do redis.call('INCR', KEYS[1]) end return 1"));

    private static final List<Script> LONG_SCRIPTS =
            List.of(
                    new Script(
                            "fib(20)",
                            2_000,
                            """
                            local function fib(n)
                              if n < 2 then return n end
                              return fib(n - 1) + fib(n - 2)
                            end
                            return fib(20)
                            """),
                    new Script(
                            "a string of 2,000 parts",
                            2_000,
                            """
                            local parts = {}
                            for i = 1, 2000 do parts[#parts + 1] = 'item' .. i end
                            return #table.concat(parts, ','):gsub('item', 'x')
                            """),
                    new Script(
                            "1,000 numbers sorted",
                            3_000,
                            """
                            local numbers, x = {}, 42
                            for i = 1, 1000 do
                              x = (x * 1103515245 + 12345) % 2147483648
                              numbers[i] = x
                            end
                            table.sort(numbers)
                            return numbers[1]
                            """),
                    new Script(
                            "10 kB of JSON, both ways",
                            3_000,
                            """
                            local users = {}
                            for i = 1, 150 do
                              users[i] = {id = i, name = 'user' .. i, tags = {'a', 'b', 'c'}, score = i * 1.5}
                            end
                            return #cjson.decode(cjson.encode(users))
                            """));

    private static final List<Integer> PIPELINE_DEPTHS = List.of(1, 16, 64);

    private final int scalePercent;

    public ScriptMeasurement(int scalePercent) {
        this.scalePercent = scalePercent;
    }

    @Override
    public String title() {
        return "scripts per second; P: pipeline depth";
    }

    @Override
    public void run(MeasuredNode node, Readings readings) {
        for (var script : SHORT_SCRIPTS) {
            readings.reportStep(script.name());
            node.call("DEL", "key");
            // Warm up first, so that small pipeline depths also measure a node that has been
            // serving for a while.
            benchmark(node, script, 2 * script.callCount(), 50, PIPELINE_DEPTHS.getLast()).run();
            for (int pipelineDepth : PIPELINE_DEPTHS) {
                int callCount = pipelineDepth == 1 ? script.callCount() / 4 : script.callCount();
                readings.add(
                        script.name() + ", P=" + pipelineDepth,
                        measureRate(node, script, callCount, 50, pipelineDepth));
            }
        }
        for (var script : LONG_SCRIPTS) {
            readings.reportStep(script.name());
            readings.add(script.name(), measureRate(node, script, script.callCount(), 1, 1));
        }
    }

    private double measureRate(
            MeasuredNode node, Script script, int callCount, int clientCount, int pipelineDepth) {
        var benchmark = benchmark(node, script, callCount, clientCount, pipelineDepth);
        node.call("DEL", "key");
        benchmark.run();
        return benchmark.medianRate(ROUNDS);
    }

    private RedisBenchmark benchmark(
            MeasuredNode node, Script script, int callCount, int clientCount, int pipelineDepth) {
        var sha1 = node.call("SCRIPT", "LOAD", script.text());
        var args = new ArrayList<>(List.of("evalsha", sha1, "1", "key"));
        args.addAll(List.of(script.arguments()));
        return new RedisBenchmark(
                node.port(), callCount * scalePercent / 100, clientCount, pipelineDepth, args);
    }
}
