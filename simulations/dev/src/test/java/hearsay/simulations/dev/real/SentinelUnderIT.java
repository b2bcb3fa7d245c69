package hearsay.simulations.dev.real;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.node.config.CommandLine;
import hearsay.node.config.DiskConfigFiles;
import hearsay.node.host.FreePorts;
import hearsay.sentinel.host.SentinelHost;
import hearsay.tiers.Eventually;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;

/// A Sentinel that monitors one master, with access to its log: either a Hearsay Sentinel in this
/// JVM or a redis-sentinel.
final class SentinelUnderIT implements AutoCloseable {

    static final String MASTER_NAME = "mymaster";

    private final Path directory;
    private final int port;
    private final AutoCloseable stopAction;

    private SentinelUnderIT(Path directory, int port, AutoCloseable stopAction) {
        this.directory = directory;
        this.port = port;
        this.stopAction = stopAction;
    }

    /// @param settings per-master settings, such as `auth-pass secret`
    static SentinelUnderIT start(
            SentinelDeployment.Kind kind, int masterPort, int quorum, String... settings)
            throws Exception {
        return start(kind, masterPort, quorum, List.of(), settings);
    }

    /// @param extraLines extra lines for its sentinel.conf
    static SentinelUnderIT start(
            SentinelDeployment.Kind kind,
            int masterPort,
            int quorum,
            List<String> extraLines,
            String... settings)
            throws Exception {
        var directory = RealNode.createTempDirectory();
        int port = FreePorts.reserveWithBuses();
        var lines = new ArrayList<String>();
        lines.add("port " + port);
        lines.add("bind 127.0.0.1");
        lines.add("dir " + directory);
        lines.add("logfile " + directory.resolve("log"));
        lines.addAll(extraLines);
        lines.add("sentinel monitor %s 127.0.0.1 %d %d".formatted(MASTER_NAME, masterPort, quorum));
        for (var setting : settings) {
            lines.add("sentinel " + setting.replaceFirst(" ", " " + MASTER_NAME + " "));
        }
        var conf = directory.resolve("sentinel.conf");
        Files.write(conf, lines);
        var stopAction =
                kind == SentinelDeployment.Kind.OURS
                        ? startHearsaySentinel(conf)
                        : startRedisSentinel(conf);
        var sentinel = new SentinelUnderIT(directory, port, stopAction);
        Eventually.holds(() -> assertThat(sentinel.call("PING")).isEqualTo("PONG"));
        // Keep a busy machine from triggering 30 seconds of TILT.
        sentinel.call("SENTINEL DEBUG tilt-trigger 60000");
        sentinel.call("SENTINEL DEBUG tilt-period 10");
        return sentinel;
    }

    private static AutoCloseable startHearsaySentinel(Path conf) throws Exception {
        var host =
                SentinelHost.start(
                        CommandLine.parse(List.of(conf.toString())),
                        new DiskConfigFiles(Path.of(""), System.in));
        return host::stop;
    }

    private static AutoCloseable startRedisSentinel(Path conf) throws Exception {
        RedisTools.run("redis-sentinel", "--version");
        var process =
                new ProcessBuilder("redis-sentinel", conf.toString())
                        .redirectOutput(ProcessBuilder.Redirect.DISCARD)
                        .start();
        return () -> {
            process.destroyForcibly();
            assertThat(process.waitFor(60, TimeUnit.SECONDS)).isTrue();
        };
    }

    int port() {
        return port;
    }

    /// Sends a command and returns the reply as text, without quotes.
    String call(String command) throws Exception {
        try (var client = BlockingClient.to("127.0.0.1", port)) {
            return client.callForText(command);
        }
    }

    /// Changes a per-master setting with SENTINEL SET.
    void set(String option, int value) throws Exception {
        var command = "SENTINEL SET %s %s %d".formatted(MASTER_NAME, option, value);
        assertThat(call(command)).isEqualTo("OK");
    }

    String callForPretty(String command) throws Exception {
        try (var client = BlockingClient.to("127.0.0.1", port)) {
            return client.callForPretty(command);
        }
    }

    /// Publishes another Sentinel's hello message, with its address and current epoch.
    void publishHello(String runId, int peerPort, long epoch, int masterPort) throws Exception {
        String hello =
                "127.0.0.1,%d,%s,%d,%s,127.0.0.1,%d,0"
                        .formatted(peerPort, runId, epoch, MASTER_NAME, masterPort);
        assertThat(call("PUBLISH __sentinel__:hello " + hello)).isEqualTo("1");
    }

    /// Returns the events in the log, such as `+sdown`, in order.
    List<String> events() throws Exception {
        var events = new ArrayList<String>();
        for (var line : Files.readAllLines(directory.resolve("log"))) {
            for (var token : line.split(" ", -1)) {
                if (!token.matches("[+-][a-z]+(-[a-z]+)*")) continue;
                events.add(token);
                break;
            }
        }
        return events;
    }

    @Override
    public void close() throws Exception {
        stopAction.close();
        RealNode.deleteRecursively(directory);
    }
}
