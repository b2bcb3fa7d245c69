package hearsay.simulations.launcher.command;

import hearsay.node.host.FreePorts;
import hearsay.simulations.console.CommandFailedException;
import hearsay.simulations.faults.fault.Topology;
import hearsay.simulations.launcher.process.AkkaOverview;
import hearsay.simulations.launcher.process.ClusterOverview;
import hearsay.simulations.launcher.process.LaunchedMember;
import hearsay.simulations.launcher.process.NodeStatus;
import hearsay.simulations.launcher.process.ProcessDirectory;
import hearsay.simulations.launcher.process.StateFile;
import hearsay.simulations.launcher.program.LocalSystem;
import hearsay.simulations.launcher.program.NodeKind;
import hearsay.simulations.launcher.program.RespConnection;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/// Records AOT caches. A JVM saves the classes that it loaded and linked while it ran a workload,
/// and reuses them on later starts. There is one cache for nodes and one for the launcher, and one
/// for each kind in [#OPTIONAL_CACHES] whose JVM options the `hearsay` script passes.
///
/// The recorded node starts as a replica, and changes roles with its master three times before it
/// serves requests, so that the cache covers both sides of replication and of an election.
///
/// An interrupted training run kills all of its processes.
@Command(name = "train", hidden = true)
public final class TrainCommand implements Callable<Integer> {

    /// A generous timeout, because no user is waiting and training runs at the lowest CPU priority.
    private static final int TIMEOUT_SECONDS = 300;

    private static final int WORKLOAD_ROUNDS = 200;

    /// Six seconds of polling, after which a node has given up a manual failover.
    private static final int POLLS_PER_FAILOVER = 300;

    private static final List<String> OPTIONAL_CACHES = List.of("simulator", "serve");

    /// The prefix of the properties with those caches' JVM options, separated by tabs.
    private static final String OPTIONS_PROPERTY = "hearsay.training.";

    /// The main class with the workloads. It is in the module that knows all commands.
    private static final String WORKLOADS_CLASS = "hearsay.simulations.AotWorkloads";

    /// A script that adds the Lua engine to the cache. Without it, a node's first script would take
    /// 100 ms.
    private static final String SCRIPT =
            """
            local found, seen = redis.call('GET', KEYS[1]), {}
            for i, each in ipairs({found, ARGV[1]}) do seen[i] = each .. '#' .. string.len(each) end
            if tonumber(redis.call('INCR', 'scripts')) > 0 then
              return cjson.encode(seen) .. #seen
            end
            return redis.pcall('TTL', KEYS[1])
            """;

    /// A script with a hot function, which adds the Lua compiler to the cache. Without it,
    /// compiling the first hot function would take 100 ms.
    private static final String HOT_SCRIPT =
            "local function twice(n) return 2 * n end for i = 1, 20000 do twice(i) end";

    /// The first port tried. It is below the ephemeral range, with room for the bus ports above it.
    private static final int FIRST_PORT = 11_000;

    private static final int PORT_RANGE_SIZE = 900;

    @Parameters(paramLabel = "NAME", description = "The path prefix of the cache files.")
    private String cachePrefix = "";

    @Option(names = "--beside", paramLabel = "PID", description = "Exits when this process exits.")
    private Optional<Long> parentPid = Optional.empty();

    @Option(names = "--without-nodes", description = "Records no cache for nodes and the launcher.")
    private boolean withoutNodes;

    @Option(
            names = "--akka",
            description = "Also records the cache for members of an Akka cluster.")
    private boolean withAkka;

    private @Nullable Path directory;
    private @Nullable Process launcher;
    private boolean cleanedUp;

    @Override
    public Integer call() throws IOException, InterruptedException {
        parentPid.ifPresent(TrainCommand::exitWithProcess);
        Path cacheDirectory = Path.of(cachePrefix).toAbsolutePath().resolveSibling("").normalize();
        Files.createDirectories(cacheDirectory);
        Path lockFile = Path.of(cachePrefix + ".lock");
        try (var file =
                        FileChannel.open(
                                lockFile, StandardOpenOption.CREATE, StandardOpenOption.WRITE);
                var fileLock = file.lock()) {
            assert fileLock.isValid();
            if (missingCaches().isEmpty()) return 0;
            AotCacheCleaner.removeStale(cacheDirectory);
            recordCaches();
        }
        return 0;
    }

    private List<String> missingCaches() {
        List<String> caches = new ArrayList<>();
        if (!withoutNodes) caches.add("node");
        if (withAkka) caches.add("akka");
        for (String cache : OPTIONAL_CACHES)
            if (System.getProperty(OPTIONS_PROPERTY + cache) != null) caches.add(cache);
        caches.removeIf(cache -> Files.exists(Path.of(cachePrefix + "-" + cache + ".aot")));
        return caches;
    }

    private void recordCaches() throws IOException, InterruptedException {
        directory = Files.createTempDirectory("hearsay-training");
        Runtime.getRuntime().addShutdownHook(new Thread(this::cleanUp));
        List<String> failures = new ArrayList<>();
        try {
            for (String cache : missingCaches())
                tryRecord(cache, directory.resolve(cache)).ifPresent(failures::add);
        } finally {
            cleanUp();
        }
        if (!failures.isEmpty()) throw new CommandFailedException(String.join("\n", failures));
    }

    /// Returns the reason if the recording fails. The `hearsay` script then skips this cache for an
    /// hour.
    private Optional<String> tryRecord(String cache, Path cluster)
            throws IOException, InterruptedException {
        if (isInterrupted()) throw CommandFailedException.interrupted();
        System.out.printf("Recording the AOT cache '%s'.%n", cache);
        try {
            switch (cache) {
                case "node" -> recordNodeAndLauncher(cluster);
                case "akka" -> recordAkkaMember(cluster);
                default -> recordOptionalCache(cache);
            }
            return Optional.empty();
        } catch (IOException | CommandFailedException e) {
            if (!isInterrupted())
                Files.writeString(
                        Path.of(cachePrefix + "-" + cache + ".failed"), e.getMessage() + "\n");
            return Optional.of(String.valueOf(e.getMessage()));
        }
    }

    private void recordAkkaMember(Path cluster) throws IOException, InterruptedException {
        var plan =
                LaunchPlan.of(Topology.cluster(1, 1, Duration.ofSeconds(15)))
                        .firstPort(reserveFreePort(true))
                        .timeoutSeconds(TIMEOUT_SECONDS)
                        .directive("cluster-bus", "akka");
        plan.aotCacheFile = draftOf("akka").toAbsolutePath().toString();
        var launched = new ClusterDirectoryOption();
        launched.setDirectory(Files.createDirectories(cluster));
        new ProcessLauncher(plan, launched)
                .launch(
                        new LaunchProgress(
                                new PrintWriter(System.out, true, StandardCharsets.UTF_8)));
        exerciseAkkaMember(cluster);
        publish("akka");
    }

    /// Runs the workload on a master and its recorded replica, until the replica has written its
    /// cache.
    static void exerciseNode(Path cluster) throws IOException, InterruptedException {
        promote(StateFile.read(cluster).orElseThrow().members().getLast(), "CLUSTER", "FAILOVER");
        finishRecording(cluster);
    }

    /// Like [#exerciseNode], with the Akka bus.
    static void exerciseAkkaMember(Path cluster) throws IOException, InterruptedException {
        var members = StateFile.read(cluster).orElseThrow().members();
        promote(members.getLast(), "CLUSTER", "FAILOVER");
        // The recorded JVM sees a peer exit, becomes Akka's leader, and accepts a join.
        ClusterCommandRunner.forDirectory(cluster)
                .run(
                        List.of(
                                "restart",
                                "" + members.getFirst().port(),
                                "--timeout=" + TIMEOUT_SECONDS));
        long deadlineNanos = System.nanoTime() + TimeUnit.SECONDS.toNanos(TIMEOUT_SECONDS);
        while (!knowAllActors(cluster, StateFile.read(cluster).orElseThrow())
                && System.nanoTime() < deadlineNanos) Thread.sleep(200);
        finishRecording(cluster);
    }

    private static boolean knowAllActors(Path cluster, StateFile state) {
        var akka = AkkaOverview.of(ClusterOverview.of(NodeStatus.probeAll(cluster, state)));
        return akka.isConverged()
                && akka.views().stream()
                        .flatMap(view -> view.members().stream())
                        .noneMatch(member -> member.actors().isEmpty());
    }

    private static void exitWithProcess(long pid) {
        var watcher =
                new Thread(
                        () -> {
                            ProcessHandle.of(pid).ifPresent(process -> process.onExit().join());
                            System.exit(1);
                        },
                        "beside " + pid);
        watcher.setDaemon(true);
        watcher.start();
    }

    private void recordNodeAndLauncher(Path directory) throws IOException, InterruptedException {
        runWorkloadJvm(
                AotTraining.jvmOptions(),
                "launcher",
                directory.toString(),
                Integer.toString(reserveFreePort(false)),
                Integer.toString(TIMEOUT_SECONDS),
                draftOf("node").toAbsolutePath().toString());
        finishRecording(directory);
        publish("launcher");
        publish("node");
    }

    /// Changes the roles twice more, serves requests and ends the recorded node, which must be the
    /// master.
    private static void finishRecording(Path directory) throws IOException, InterruptedException {
        List<LaunchedMember> members = StateFile.read(directory).orElseThrow().members();
        LaunchedMember recordedNode = members.getLast();

        promote(members.getFirst(), "CLUSTER", "FAILOVER");
        // As in Redis 7.2, a recent winner would reuse its old votes and epoch, and be demoted
        // again.
        promote(recordedNode, "CLUSTER", "FAILOVER", "TAKEOVER");
        runWorkload(recordedNode);
        shutDown(recordedNode);
    }

    private void recordOptionalCache(String cache) throws IOException, InterruptedException {
        runWorkloadJvm(
                List.of(System.getProperty(OPTIONS_PROPERTY + cache, "").split("\t")), cache);
        publish(cache);
    }

    private Path outputOf(String cache) {
        return Path.of(draftOf(cache) + ".log");
    }

    private Path draftOf(String cache) {
        return Path.of(cachePrefix + "-" + cache + ".new");
    }

    private void publish(String cache) throws IOException {
        if (!Files.exists(draftOf(cache)))
            throw new CommandFailedException("The JVM wrote no AOT cache for the " + cache + ".");
        Files.move(
                draftOf(cache),
                Path.of(cachePrefix + "-" + cache + ".aot"),
                StandardCopyOption.ATOMIC_MOVE);
    }

    /// Runs the workload of a cache in a JVM that records it.
    private void runWorkloadJvm(List<String> jvmOptions, String cache, String... arguments)
            throws IOException, InterruptedException {
        List<String> command = new ArrayList<>(List.of(LocalSystem.javaExecutable()));
        command.addAll(jvmOptions);
        command.addAll(AotTraining.recordingOptions(draftOf(cache).toString()));
        command.addAll(List.of("-cp", System.getProperty("java.class.path", "")));
        command.addAll(List.of(WORKLOADS_CLASS, cache));
        command.addAll(List.of(arguments));
        // A recording JVM warns of every class that it skips, which matters only if it fails.
        Path output = outputOf(cache);
        Process process;
        synchronized (this) {
            if (cleanedUp) throw new CommandFailedException("Interrupted.");
            process =
                    new ProcessBuilder(command)
                            .redirectErrorStream(true)
                            .redirectOutput(output.toFile())
                            .start();
            launcher = process;
        }
        if (process.waitFor() != 0)
            throw new CommandFailedException(
                    "The workload of the "
                            + cache
                            + " failed:\n"
                            + new String(Files.readAllBytes(output), StandardCharsets.UTF_8)
                                    .strip());
    }

    /// Repeats CLUSTER FAILOVER until it succeeds, because a new replica refuses it or times out.
    private static void promote(LaunchedMember member, String... command)
            throws IOException, InterruptedException {
        long deadlineNanos = System.nanoTime() + TimeUnit.SECONDS.toNanos(TIMEOUT_SECONDS);
        try (var node = RespConnection.to(member.host(), member.port(), 30_000)) {
            awaitField(node, "replication", "master_link_status", "up");
            for (int poll = 0; !"master".equals(role(node)); poll++) {
                if (System.nanoTime() > deadlineNanos)
                    throw new CommandFailedException("No failover happened.");
                if (poll % POLLS_PER_FAILOVER == 0) requestFailover(node, command);
                Thread.sleep(20);
            }
        }
    }

    private static void requestFailover(RespConnection node, String... command) throws IOException {
        try {
            node.call(command);
        } catch (RespConnection.ErrorReplyException _) {
            // The node has just become the master, or its link is down; the caller tries again.
        }
    }

    private static @Nullable String role(RespConnection node) throws IOException {
        return node.callForFields("INFO", "replication").get("role");
    }

    private static void runWorkload(LaunchedMember member)
            throws IOException, InterruptedException {
        try (var node = RespConnection.to(member.host(), member.port(), 30_000)) {
            for (int i = 0; i < WORKLOAD_ROUNDS; i++) {
                node.call("SET", "key:" + i, "value", "EX", "100");
                node.call("GET", "key:" + i);
                node.call("INCR", "counter");
                node.call("EVAL", SCRIPT, "1", "key:" + i, "ab");
                // A reshard sends this thousands of times, and each one rewrites nodes.conf.
                node.call("CLUSTER", "SETSLOT", "" + i, "STABLE");
            }
            node.call("EVAL", HOT_SCRIPT, "0");
            node.call("INFO");
            node.call("CLUSTER", "NODES");
            exercisePersistence(node);
        }
    }

    /// Adds the snapshot code to the cache. Without it, the first snapshot would block clients for
    /// 30 ms.
    private static void exercisePersistence(RespConnection node)
            throws IOException, InterruptedException {
        node.call("HSET", "hash", "field", "value");
        node.call("RPUSH", "list", "element");
        node.call("SADD", "set", "member", "1");
        node.call("ZADD", "ranking", "1", "member");
        node.call("XADD", "stream", "1-1", "field", "value");
        node.call("BGSAVE");
        awaitZero(node, "rdb_bgsave_in_progress");
        node.call("CONFIG", "SET", "appendonly", "yes");
        awaitZero(node, "aof_rewrite_in_progress");
        node.call("BGREWRITEAOF");
        awaitZero(node, "aof_rewrite_in_progress");
    }

    private static void awaitZero(RespConnection node, String field)
            throws IOException, InterruptedException {
        awaitField(node, "persistence", field, "0");
    }

    private static void awaitField(RespConnection node, String section, String field, String value)
            throws IOException, InterruptedException {
        long deadlineNanos = System.nanoTime() + TimeUnit.SECONDS.toNanos(TIMEOUT_SECONDS);
        while (!value.equals(node.callForFields("INFO", section).get(field))) {
            if (System.nanoTime() > deadlineNanos)
                throw new CommandFailedException(
                        "Timed out waiting for " + field + ":" + value + ".");
            Thread.sleep(20);
        }
    }

    /// Shuts the node down and waits for it to exit, which takes a while because it writes the
    /// cache.
    private static void shutDown(LaunchedMember member) throws IOException, InterruptedException {
        var process =
                member.process().orElseThrow(() -> new CommandFailedException("The node exited."));
        try (var node = RespConnection.to(member.host(), member.port(), 5_000)) {
            node.call("SHUTDOWN", "NOSAVE", "NOW");
        } catch (java.io.EOFException _) {
            // SHUTDOWN has no reply; the connection just closes.
        }
        try {
            process.onExit().get(TIMEOUT_SECONDS, TimeUnit.SECONDS);
        } catch (java.util.concurrent.ExecutionException
                | java.util.concurrent.TimeoutException _) {
            throw new CommandFailedException("Timed out waiting for the recording.");
        }
    }

    private synchronized boolean isInterrupted() {
        return cleanedUp;
    }

    /// Kills the remaining processes and deletes temporary files. Only the first call has an
    /// effect.
    private synchronized void cleanUp() {
        if (cleanedUp) return;
        cleanedUp = true;
        if (launcher != null && launcher.isAlive()) AotTraining.kill(launcher.toHandle());
        Path cluster = directory;
        if (cluster == null) return;
        Stream.of("node", "akka")
                .flatMap(cache -> StateFile.read(cluster.resolve(cache)).stream())
                .flatMap(state -> state.members().stream())
                .flatMap(member -> member.process().stream())
                .forEach(AotTraining::kill);
        try {
            new ProcessDirectory(cluster).clear(true);
            for (String cache : List.of("node", "akka", "launcher", "simulator", "serve")) {
                Files.deleteIfExists(draftOf(cache));
                Files.deleteIfExists(outputOf(cache));
                // The JVM writes this intermediate file first.
                Files.deleteIfExists(Path.of(draftOf(cache) + ".config"));
            }
        } catch (IOException _) {
            // Leftovers are in the system's temporary directory.
        }
    }

    private static int reserveFreePort(boolean overAkka) {
        int first =
                Optional.ofNullable(System.getenv("HEARSAY_TRAINING_PORT"))
                        .map(Integer::parseInt)
                        // 0 disables only the automatic recording, and is no port.
                        .filter(port -> port != 0)
                        .orElse(FIRST_PORT);
        for (int port = first; port < first + PORT_RANGE_SIZE; port += 2) {
            boolean free = true;
            for (int nodePort : new int[] {port, port + 1})
                for (int needed : NodeKind.portsOf(nodePort, overAkka))
                    free &= FreePorts.tryReserve(needed);
            if (free) return port;
        }
        throw new CommandFailedException("No free port for the training run.");
    }
}
