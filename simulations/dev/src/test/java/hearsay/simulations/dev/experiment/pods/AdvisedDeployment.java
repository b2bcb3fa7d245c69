package hearsay.simulations.dev.experiment.pods;

import static hearsay.simulations.dev.experiment.pods.PlainDeployment.GROUP;
import static hearsay.simulations.dev.experiment.pods.PlainDeployment.HOST;

import hearsay.node.host.FreePorts;
import hearsay.simulations.claims.plain.ServerProcess;
import hearsay.simulations.simulator.run.scenario.Study;
import hearsay.tiers.ExternalTools;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Semaphore;
import java.util.function.Function;
import java.util.stream.IntStream;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.exceptions.JedisMovedDataException;

/// The plain servers of an [AdviceSetting], numbered from 0: masters, replicas, and then Sentinels.
/// The data and the faults are in the shard of server 0.
final class AdvisedDeployment implements AutoCloseable {

    /// A hash tag in the first third of the slots.
    static final String TAG = "{b}";

    private static final int MAX_SERVERS = 6;
    private static final int SENTINELS = 3;

    /// The servers that all deployments may run at once.
    private static final Semaphore SERVER_BUDGET =
            new Semaphore(Math.max(MAX_SERVERS, Integer.getInteger("hearsay.advice.servers", 10)));

    private final AdviceSetting setting;
    private final Map<String, List<String>> advice;
    private final Path directory;
    private final int firstPort = FreePorts.reserveRangeWithBuses(MAX_SERVERS);
    private final Map<Integer, ServerProcess> servers = new ConcurrentHashMap<>();
    private final CuttableLink link = new CuttableLink(firstPort);

    /// @param advice the lines to append to each file
    AdvisedDeployment(AdviceSetting setting, Map<String, List<String>> advice, Path directory)
            throws IOException {
        this.setting = setting;
        this.advice = advice;
        this.directory = directory;
        SERVER_BUDGET.acquireUninterruptibly(serverCount());
    }

    void start() throws IOException, InterruptedException {
        for (int index = 0; index < nodeCount(); index++)
            startNode(index, setting.version()).awaitLoaded();
        if (setting.isCluster()) PlainDeployment.formCluster(servers, 3, firstPort);
        for (int index = setting.isCluster() ? 3 : 1; index < nodeCount(); index++) {
            var replica = server(index);
            replica.await("sync", () -> replica.info("master_link_status").equals("up"));
        }
        if (!setting.isCluster()) startSentinels();
    }

    int nodeCount() {
        return setting.isCluster() ? MAX_SERVERS : 1 + setting.replicas();
    }

    ServerProcess server(int index) {
        return Objects.requireNonNull(servers.get(index));
    }

    ServerProcess startNode(int index, String version) throws IOException {
        var lines = new ArrayList<>(setting.changes());
        if (setting.isCluster())
            lines.addAll(
                    List.of(
                            "cluster-enabled yes",
                            "cluster-node-timeout " + setting.timeoutSeconds() * 1000));
        else if (index > 0) lines.add("replicaof " + HOST + " " + announcedPort());
        lines.addAll(advice.getOrDefault("redis.conf", List.of()));
        return launch(ExternalTools.requireServer(version).toString(), index, lines);
    }

    /// Cuts server 0 off from its replicas and Sentinels.
    void isolateFirstMaster() {
        link.cut();
    }

    /// Returns the master of the data, as a server that no fault hits names it.
    int master() {
        int port =
                setting.isCluster()
                        ? at(2, 1000, AdvisedDeployment::redirectedPort)
                        : Integer.parseInt(
                                at(
                                                nodeCount(),
                                                1000,
                                                sentinel ->
                                                        sentinel.sentinelGetMasterAddrByName(GROUP))
                                        .get(1));
        return port == link.port() ? 0 : port - firstPort;
    }

    <T> T at(int index, int timeoutMillis, Function<Jedis, T> command) {
        return FixedRateWriter.at(firstPort + index, timeoutMillis, command);
    }

    /// Returns the replies that an operator would paste, with redis-cli's prompts.
    String paste() throws IOException {
        var text = new StringBuilder();
        if (setting.isCluster()) text.append(ask(0, "cluster nodes"));
        else
            for (String subject : List.of("master", "replicas", "sentinels"))
                text.append(ask(nodeCount(), "sentinel " + subject + " " + GROUP));
        for (int index = 0; index < nodeCount(); index++) text.append(ask(index, "config get *"));
        // The link stands for the network, so the operator would not see its port.
        return (text + ask(0, "info all")).replaceAll("\\b" + link.port() + "\\b", "" + firstPort);
    }

    private String ask(int index, String command) throws IOException {
        var words =
                new ArrayList<>(
                        List.of(
                                program("cli"),
                                "--no-raw",
                                "-h",
                                HOST,
                                "-p",
                                "" + (firstPort + index)));
        words.addAll(List.of(command.split(" ")));
        try (var reply = new ProcessBuilder(words).start().inputReader()) {
            return "%s:%s> %s\n%s\n"
                    .formatted(
                            HOST,
                            firstPort + index,
                            command,
                            String.join("\n", reply.lines().toList()));
        }
    }

    private static int redirectedPort(Jedis other) {
        try {
            throw new AssertionError("Another shard has answered with " + other.exists(TAG));
        } catch (JedisMovedDataException moved) {
            return moved.getTargetNode().getPort();
        }
    }

    private int serverCount() {
        return nodeCount() + (setting.isCluster() ? 0 : SENTINELS);
    }

    private int announcedPort() {
        return setting.study() == Study.MIN_REPLICAS ? link.port() : firstPort;
    }

    private void startSentinels() throws IOException, InterruptedException {
        var lines =
                new ArrayList<>(
                        List.of(
                                "sentinel monitor %s %s %s 2"
                                        .formatted(GROUP, HOST, announcedPort()),
                                "sentinel down-after-milliseconds %s %s"
                                        .formatted(GROUP, setting.timeoutSeconds() * 1000)));
        lines.addAll(advice.getOrDefault("sentinel.conf", List.of()));
        var sentinels = new ArrayList<ServerProcess>();
        for (int i = 0; i < SENTINELS; i++)
            sentinels.add(launch(program("sentinel"), nodeCount() + i, lines));
        for (var sentinel : sentinels)
            sentinel.await(
                    "find its group",
                    () ->
                            sentinel.info("master0")
                                    .endsWith("slaves=" + setting.replicas() + ",sentinels=3"));
    }

    private String program(String suffix) {
        return ExternalTools.requireServer(setting.version())
                .toString()
                .replaceFirst("server$", suffix);
    }

    private ServerProcess launch(String program, int index, List<String> directives)
            throws IOException {
        var lines = new ArrayList<>(List.of("bind " + HOST, "port " + (firstPort + index)));
        lines.addAll(directives);
        var server = new ServerProcess(program, directory.resolve("" + index), lines);
        servers.put(index, server);
        return server;
    }

    @Override
    public void close() throws IOException {
        servers.values().forEach(ServerProcess::close);
        SERVER_BUDGET.release(serverCount());
        link.close();
        IntStream.range(firstPort, firstPort + MAX_SERVERS).forEach(FreePorts::releaseWithBuses);
    }
}
