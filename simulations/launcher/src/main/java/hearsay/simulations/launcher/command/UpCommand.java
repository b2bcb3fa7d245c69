package hearsay.simulations.launcher.command;

import hearsay.gossip.topology.ClusterPlan;
import hearsay.node.host.HeapSize;
import hearsay.simulations.console.CommandFailedException;
import hearsay.simulations.console.CommandOptions;
import hearsay.simulations.console.JsonOption;
import hearsay.simulations.console.JsonReport;
import hearsay.simulations.console.PasswordPrompt;
import hearsay.simulations.console.ProgramName;
import hearsay.simulations.console.ShellQuoting;
import hearsay.simulations.console.TimeOption;
import hearsay.simulations.faults.fault.Topology;
import hearsay.simulations.faults.syntax.ServerFiles;
import hearsay.simulations.faults.testbed.OwnDefaults;
import hearsay.simulations.faults.text.ByteSizes;
import hearsay.simulations.launcher.deployment.ReportedVersion;
import hearsay.simulations.launcher.process.ClusterConditions;
import hearsay.simulations.launcher.process.ClusterJournal;
import hearsay.simulations.launcher.process.ClusterOverview;
import hearsay.simulations.launcher.process.ClusterPhase;
import hearsay.simulations.launcher.process.FailoverBaseline;
import hearsay.simulations.launcher.process.LaunchRegistry;
import hearsay.simulations.launcher.process.LaunchedMember;
import hearsay.simulations.launcher.process.NodeStatus;
import hearsay.simulations.launcher.process.PendingLaunch;
import hearsay.simulations.launcher.process.PrimaryProcess;
import hearsay.simulations.launcher.process.PrivateNetwork;
import hearsay.simulations.launcher.process.RedirectCheck;
import hearsay.simulations.launcher.process.StateFile;
import hearsay.simulations.launcher.program.NodeAccess;
import hearsay.simulations.launcher.program.NodeKind;
import hearsay.simulations.simulator.world.binary.ServerException;
import hearsay.simulations.simulator.world.preload.ServerExecutable;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.channels.FileLock;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;
import picocli.CommandLine.Unmatched;

/// `hearsay up`: launches a cluster and waits until it serves every slot and its replicas are in
/// sync.
@Command(
        name = "up",
        sortOptions = false,
        customSynopsis =
                "${ROOT-COMMAND-NAME} up [FILE...] [--masters N] [--replicas N] [--port PORT] [--dir DIR] [...] [[--] --DIRECTIVE VALUE...]",
        description = {
            "Launches a real cluster, one JVM per node (see --jvms), and returns when every"
                    + " node reports cluster_state:ok and every replica is in sync.",
            "After down, up starts the same cluster again, with its data.",
            "",
            "Directives of redis.conf are passed to every node: ${ROOT-COMMAND-NAME} up --cluster-node-timeout 2000",
            "A FILE is your redis.conf or sentinel.conf. It decides the kind of group and the settings, unless an option does.",
            ""
        },
        footer = {
            "",
            "Examples:",
            "  ${ROOT-COMMAND-NAME} up --masters 3 --replicas 2 --cluster-node-timeout 2s",
            "  ${ROOT-COMMAND-NAME} up --cluster-bus akka",
            "  ${ROOT-COMMAND-NAME} up --sentinels 3 --down-after 2s",
            "  ${ROOT-COMMAND-NAME} up redis.conf sentinel.conf --on valkey-server",
            "",
            "Environment (for all commands):",
            "  HEARSAY_JAVA_HOME      the JDK to use; otherwise 25, or else the newest after it, in",
            "                         JAVA_HOME, the PATH, then the usual directories",
            "  HEARSAY_JAVA_OPTS      options for the JVMs of nodes and of sim, added after the defaults:",
            "                         -Xmx256m",
            "  HEARSAY_TRAINING_PORT  the port of the two nodes that run briefly to record an AOT cache,",
            "                         once for each JDK (default: the first free port from 11000); 0: record none",
            "  XDG_CACHE_HOME         the directory for these caches, under hearsay/ (default: ~/.cache)",
            "",
            "Files:",
            "  .hearsay/              the cluster that up launched from here: one directory for each",
            "                         node, with redis.conf, dump.rdb and node.log (other commands: --dir)"
        })
public final class UpCommand implements Callable<Integer> {

    private static final String MIXED = "mixed";

    @Spec private CommandSpec spec = CommandSpec.create();

    @Mixin JsonOption jsonOption = new JsonOption();

    @Mixin private ClusterDirectoryOption clusterOption = new ClusterDirectoryOption();

    @Mixin private VersionOption version = new VersionOption();

    @Option(
            names = "--masters",
            paramLabel = "N",
            description = "The number of masters (default: 3; 1 without cluster mode).")
    private Optional<Integer> masterCount = Optional.empty();

    @Option(
            names = "--replicas",
            paramLabel = "N",
            defaultValue = "1",
            description = "The number of replicas per master (default: ${DEFAULT-VALUE}).")
    private int replicasPerMaster;

    @Mixin private LikeOption likeOption = new LikeOption();

    @Mixin private FileOptions files = new FileOptions();

    @Option(
            names = "--port",
            paramLabel = "PORT",
            defaultValue = "7000",
            description =
                    "The first node's port; the others follow. 0 chooses free ports (default:"
                            + " ${DEFAULT-VALUE}).")
    private int requestedPort;

    @Option(
            names = "--bind",
            paramLabel = "ADDRESS",
            defaultValue = LaunchPlan.LOOPBACK,
            description = "The address of all nodes (default: ${DEFAULT-VALUE}).")
    private String bindAddress = LaunchPlan.LOOPBACK;

    @Option(
            names = "--own-network",
            description =
                    "Gives each node its own address and network namespace, so that partition, loss"
                            + " and delay act on packets, also for redis-server. Requires root on Linux.")
    private boolean ownNetwork;

    @Option(
            names = "--cluster",
            paramLabel = "yes|no",
            description =
                    "With no, launches one master and its replicas without cluster mode (default:"
                            + " yes; no with --sentinels).")
    private Optional<String> clusterMode = Optional.empty();

    @Option(
            names = "--on",
            paramLabel = "KIND",
            defaultValue = "hearsay",
            description =
                    "What to launch. hearsay: Hearsay nodes; redis-server: real Redis processes;"
                            + " mixed: both in each shard; hosts: Hearsay nodes, spread over all machines that"
                            + " run an agent. Any other value is the name or path of a real server (default: hearsay).")
    private String kind = "hearsay";

    @Option(
            names = "--real-ports",
            paramLabel = "PORT",
            split = ",",
            description =
                    "Runs these nodes as redis-server, among Hearsay nodes: --real-ports 7001,7004.")
    private List<Integer> redisServerPorts = new ArrayList<>();

    @Option(
            names = "--heap",
            paramLabel = "SIZE",
            description =
                    "The heap of each JVM, such as 256m (default: grows with the data, up to the"
                            + " JVM's share of the machine).")
    private String heapSize = "";

    @Option(
            names = "--tls",
            description =
                    "Uses TLS for nodes, Sentinels and clients, with certificates generated in the cluster's directory.")
    private boolean tls;

    @Option(
            names = "--askpass",
            description =
                    "Prompts for the password of the default user. Unlike --requirepass, this hides"
                            + " it from other users of this machine.")
    private boolean askPassword;

    @Option(
            names = "--timeout",
            paramLabel = "TIME",
            converter = TimeOption.Seconds.class,
            defaultValue = "60s",
            description = "The timeout of each step of the launch (default: ${DEFAULT-VALUE}).")
    private int timeoutSeconds;

    @Option(
            names = "--jvms",
            paramLabel = "N",
            description =
                    "Spreads the nodes over N JVMs; if N > 1, a replica never shares its master's JVM"
                            + " (default: one JVM per node). Nodes in one JVM are paused and killed together.")
    private Optional<Integer> jvmCount = Optional.empty();

    @Option(
            names = "--cluster-bus",
            paramLabel = "redis|akka",
            description =
                    "With akka, the JVMs form an Akka cluster, which status and watch show, and cluster nodes"
                            + " gossip by actor messages. Real servers can join only Redis' bus (default: redis).")
    private List<String> clusterBus = new ArrayList<>();

    @Option(
            names = "--sentinels",
            paramLabel = "N",
            description = {
                "Launches one master and its replicas instead of a cluster, and N Sentinels that"
                        + " monitor them (default: none)."
            })
    private int sentinelCount;

    @Option(
            names = "--master-name",
            paramLabel = "NAME",
            description =
                    "The name under which the Sentinels monitor the master (default: mymaster).")
    private Optional<String> masterName = Optional.empty();

    @Option(
            names = "--quorum",
            paramLabel = "N",
            description = "The Sentinels' quorum (default: a majority).")
    private Optional<Integer> quorum = Optional.empty();

    @Mixin private ManagedOptions managed = new ManagedOptions();

    @Option(
            names = "--sentinel-port",
            paramLabel = "PORT",
            description =
                    "The first Sentinel's port; 0 chooses free ports (default: --port plus 19379, so"
                            + " 26379 for 7000).")
    private Optional<Integer> sentinelPort = Optional.empty();

    @Option(
            names = "--down-after",
            paramLabel = "TIME",
            converter = TimeOption.Millis.class,
            defaultValue = LaunchDefaults.DOWN_AFTER_SECONDS + "s",
            description =
                    "The time without an answer after which the Sentinels or --managed replace the"
                            + " master (default: ${DEFAULT-VALUE}).")
    private long downAfterMillis;

    @Option(
            names = "--failover-timeout",
            paramLabel = "TIME",
            converter = TimeOption.Millis.class,
            defaultValue = LaunchDefaults.FAILOVER_TIMEOUT_SECONDS + "s",
            description = "The Sentinels' failover-timeout (default: ${DEFAULT-VALUE}).")
    private long failoverTimeoutMillis;

    @Option(names = "--record", paramLabel = "FILE", hidden = true)
    private String aotCacheFile = "";

    /// Options that do not configure a new cluster, and so may be used to resume an existing one.
    private static final List<String> RESUME_OPTIONS =
            List.of("--dir", "--timeout", JsonOption.NAME);

    private static final List<String> LOCAL_ONLY_OPTIONS =
            List.of(
                    "--dir",
                    "--bind",
                    "--own-network",
                    "--real-ports",
                    "--jvms",
                    "--sentinels",
                    "--managed");

    private static final String VERSION_DIRECTIVE = "hearsay-version";

    private static final long POLL_MILLIS = 100;

    @Unmatched private List<String> rest = new ArrayList<>();

    @Override
    public Integer call() throws IOException, InterruptedException {
        if (version.printProgramVersionIfRequested(spec)) return 0;
        PrintWriter out = spec.commandLine().getOut();
        files.read(rest);
        files.monitor().ifPresent(this::adoptSentinels);
        managed.validate(spec.commandLine().getParseResult(), downAfterMillis);
        LaunchPlan plan = buildPlan();
        ClusterPlan nodes = plan.nodes();
        NodeKind nodeKind = plan.program;
        if (askPassword) rest.addAll(List.of("--requirepass", PasswordPrompt.prompt()));
        plan.directives.addAll(
                files.mergeWith(UpDirectives.parse(rest), nodeKind, version.directive(), out));
        addBusDirective(plan);
        addVersionDirective(plan.directives, nodeKind, out);
        checkAnnouncedPorts(nodes, plan.directives);
        var options = LaunchOptions.of(plan, kind);
        if (kind.equals(LaunchedCluster.HOSTS)) return launchOnHosts(plan, options, out);
        var launcher = new ProcessLauncher(plan, clusterOption);
        JvmAssignment assignment = launcher.assignment();
        try (FileLock lock = clusterOption.lock()) {
            assert lock.isValid();
            Optional<StateFile> stoppedCluster = findStoppedCluster(options, out);
            if (stoppedCluster.isPresent()) return resume(stoppedCluster.get(), out);
            checkNoCluster();
            ClusterPhase.LAUNCHING.enter(clusterOption.directory());
            options.write(clusterOption.directory());
            PendingLaunch.setServerProgram(
                    clusterOption.directory(), serverProgram().map(Path::toString));
            LaunchRegistry.add(clusterOption.directory());
            launcher.launch(new LaunchProgress(out));
            ClusterPhase.UP.enter(clusterOption.directory());
        }
        ClusterOverview overview = overview();
        out.println();
        finishLaunch(overview, out);
        if (likeOption.isPresent())
            out.println(likeOption.describeKillCommands(clusterOption.dirOption()));
        files.printChanges(launcher.directives(), out);
        printDifferences(plan, out);
        PortChecker.ephemeralWarning(assignment).ifPresent(out::println);
        var redisCli = new RedisCliCommand(clusterOption, launcher::hostOf);
        out.println(
                "Connect:     "
                        + redisCli.forNodes(
                                plan.entryPort(), nodes.cluster(), launcher.directives()));
        if (sentinelCount > 0)
            out.println(
                    "Sentinel:    %s SENTINEL get-master-addr-by-name %s"
                            .formatted(
                                    redisCli.forSentinel(
                                            launcher.firstSentinelPort(), plan.sentinelDirectives),
                                    ShellQuoting.quote(plan.masterName)));
        out.println("Watch it:    " + ProgramName.NAME + " watch" + clusterOption.dirOption());
        out.println("End it:      " + ProgramName.NAME + " down" + clusterOption.dirOption());
        if (nodeKind == NodeKind.HEARSAY && heapSize.isEmpty())
            out.println(memorySummary(assignment.jvmCount()));
        if (nodeKind == NodeKind.HEARSAY && aotCacheFile.isEmpty())
            AotTraining.begin(out, plan.isOverAkka());
        return 0;
    }

    /// Takes the Sentinels' settings from their file, unless an option gives them.
    private void adoptSentinels(ServerFiles.Monitor monitor) {
        var options = spec.commandLine().getParseResult();
        int needed = quorum.orElse(monitor.quorum());
        quorum = Optional.of(needed);
        masterName = masterName.or(() -> Optional.of(monitor.name()));
        if (!options.hasMatchedOption("--sentinels"))
            sentinelCount = Math.max(ServerFiles.USUAL_SENTINELS, needed);
        if (!options.hasMatchedOption("--down-after"))
            downAfterMillis = monitor.downAfter().toMillis();
        if (!options.hasMatchedOption("--failover-timeout"))
            failoverTimeoutMillis = monitor.failoverTimeout().toMillis();
    }

    /// Returns the real server that `--on` names, unless it names a kind of launch.
    private Optional<Path> serverProgram() {
        if (kind.matches("hearsay|jvms|redis-server|%s|%s".formatted(MIXED, LaunchedCluster.HOSTS)))
            return Optional.empty();
        try {
            Path program = ServerExecutable.find(kind).toAbsolutePath();
            var _ = ServerExecutable.releaseOf(program);
            return Optional.of(program);
        } catch (ServerException | IOException e) {
            throw CommandFailedException.usage(
                    "--on must be hearsay, redis-server, mixed, hosts or a real server: "
                            + e.getMessage());
        }
    }

    private NodeKind nodeKind() {
        if (serverProgram().isPresent()) return NodeKind.REDIS_SERVER;
        return kind.equals(LaunchedCluster.HOSTS) || kind.equals(MIXED)
                ? NodeKind.HEARSAY
                : NodeKind.fromLabel(kind);
    }

    private void configureSentinels(LaunchPlan plan) {
        if (sentinelCount <= 0) return;
        if (quorum.filter(count -> count < 1 || count > sentinelCount).isPresent())
            throw CommandFailedException.usage(
                    "The quorum must be from 1 to the %s Sentinels, but was %s. Change --quorum or --sentinels."
                            .formatted(sentinelCount, quorum.get()));
        if (masterName.filter(name -> !name.matches("[!-~&&[^,]]+")).isPresent())
            throw CommandFailedException.usage(
                    "The master's name must be one word without a comma, but was '%s'."
                            .formatted(masterName.get()));
        quorum.ifPresent(plan::quorum);
        masterName.ifPresent(plan::masterName);
        files.addSentinelsTo(plan);
    }

    private int launchOnHosts(LaunchPlan plan, LaunchOptions options, PrintWriter out)
            throws IOException, InterruptedException {
        for (String name : LOCAL_ONLY_OPTIONS)
            if (spec.commandLine().getParseResult().hasMatchedOption(name))
                throw CommandFailedException.usage(
                        "%s cannot be used with --on hosts. Remove it.".formatted(name));
        if (!plan.nodes().cluster())
            throw CommandFailedException.usage(
                    "--on hosts supports only clusters. Remove --cluster.");
        if (resumeOnHosts(options, out)) return 0;
        Optional<NodeAccess> launcherAccess = LauncherUser.addTo(plan.directives);
        new MultiHostUpAction(plan.nodes(), plan.directives, out)
                .run(options, launcherAccess, tls, plan.heapOptions(), timeoutSeconds);
        if (likeOption.isPresent()) out.println(likeOption.describeKillCommands(" --on hosts"));
        files.printChanges(plan.directives, out);
        printDifferences(plan, out);
        return 0;
    }

    private void printDifferences(LaunchPlan plan, PrintWriter out) {
        var options = spec.commandLine().getParseResult();
        List<String> chosen = new ArrayList<>();
        boolean hasFile = files.monitor().isPresent();
        if (hasFile || options.hasMatchedOption("--down-after")) chosen.add(OwnDefaults.DOWN_AFTER);
        if (hasFile || options.hasMatchedOption("--failover-timeout"))
            chosen.add(OwnDefaults.FAILOVER_TIMEOUT);
        OwnDefaults defaults =
                sentinelCount > 0 ? LaunchDefaults.withSentinels() : LaunchDefaults.ofNodes();
        LaunchDefaults.describe(defaults.without(chosen), plan.directives, likeOption.settings())
                .ifPresent(out::println);
    }

    private void addBusDirective(LaunchPlan plan) {
        if (clusterBus.isEmpty()) return;
        switch (clusterBus.getLast().toLowerCase(Locale.ROOT)) {
            case "akka" -> plan.directive("cluster-bus", "akka");
            case "redis" -> {}
            default ->
                    throw CommandFailedException.usage(
                            "--cluster-bus must be redis or akka, but was '%s'."
                                    .formatted(clusterBus.getLast()));
        }
    }

    private void addVersionDirective(
            List<List<String>> extraDirectives, NodeKind nodeKind, PrintWriter out) {
        Optional<List<String>> directive = version.directive();
        boolean hasRedisServer =
                nodeKind != NodeKind.HEARSAY || kind.equals(MIXED) || !redisServerPorts.isEmpty();
        if (directive.isEmpty()) {
            boolean isSpecified =
                    extraDirectives.stream()
                            .anyMatch(entry -> entry.getFirst().equals(VERSION_DIRECTIVE));
            if (hasRedisServer || isSpecified || likeOption.version().isEmpty()) return;
            ReportedVersion reported = likeOption.version().get();
            extraDirectives.add(List.of(VERSION_DIRECTIVE, reported.nearest().id()));
            out.println("The nodes emulate " + reported.describe() + ".");
            return;
        }
        if (hasRedisServer)
            throw CommandFailedException.usage(
                    "--version does not apply to redis-server. Remove --version, or --on and --real-ports.");
        extraDirectives.add(directive.get());
    }

    private static String memorySummary(int jvmCount) {
        double bytes = HeapSize.maxHeapBytes(jvmCount);
        String total =
                jvmCount == 1
                        ? ""
                        : " per JVM, " + ByteSizes.format(bytes * jvmCount) + " in total";
        return "Memory:      grows with the data, up to %s%s (--heap sets another limit)"
                .formatted(ByteSizes.format(bytes), total);
    }

    private LaunchPlan buildPlan() {
        var plan =
                new LaunchPlan(topology(), Optional.of(likeOption).filter(LikeOption::isPresent))
                        .program(nodeKind())
                        .mixed(kind.equals(MIXED))
                        .firstPort(requestedPort)
                        .timeoutSeconds(timeoutSeconds)
                        .ownNetwork(ownNetwork)
                        .tls(tls)
                        .heap(heapSize)
                        .failoverTimeout(Duration.ofMillis(failoverTimeoutMillis));
        if (!redisServerPorts.isEmpty() && plan.program != NodeKind.HEARSAY)
            throw CommandFailedException.usage(
                    "With --on " + kind + " all nodes are redis-servers. Remove --real-ports.");
        sentinelPort.ifPresent(plan::firstSentinelPort);
        configureSentinels(plan);
        plan.redisServerPorts.addAll(redisServerPorts);
        plan.withSavePoints();
        plan.jvmCount = jvmCount;
        plan.bindAddress = bindAddress;
        plan.aotCacheFile = aotCacheFile;
        plan.oldConnections = managed.oldConnections();
        return plan;
    }

    private Topology topology() {
        boolean hasSentinels = sentinelCount > 0;
        if (sentinelCount == 0)
            CommandOptions.refuse(
                    spec,
                    "a launch without --sentinels",
                    "--sentinel-port",
                    "--failover-timeout",
                    "--quorum",
                    "--master-name");
        if (sentinelCount == 0 && !managed.isPresent())
            CommandOptions.refuse(
                    spec, "a launch without --sentinels or --managed", "--down-after");
        if (likeOption.isPresent()) CommandOptions.refuse(spec, "--like", "--replicas");
        else CommandOptions.refuse(spec, "a launch without --like", "--places");
        if (likeOption.isPresent()) {
            if (hasSentinels || masterCount.isPresent() || clusterMode.equals(Optional.of("no")))
                throw CommandFailedException.usage(
                        "--like determines the masters and replicas. Remove --masters, --sentinels and --cluster.");
        }
        if (hasSentinels && clusterMode.equals(Optional.of("yes")))
            throw CommandFailedException.usage(
                    "Sentinels monitor a master without cluster mode. Remove --cluster.");
        if (hasSentinels && jvmCount.isPresent())
            throw CommandFailedException.usage(
                    "--sentinels runs each node in its own process. Remove --jvms.");
        boolean clustered = parseYesNo(clusterMode.orElse(isClusterByDefault() ? "yes" : "no"));
        int masters = masterCount.orElse(clustered ? 3 : 1);
        if (!clustered && masters > 1)
            throw CommandFailedException.usage(
                    "Without a cluster there is one master: use --masters 1.");
        Topology.Kind shape = clustered ? Topology.Kind.CLUSTER : Topology.Kind.STANDALONE;
        if (hasSentinels) shape = Topology.Kind.SENTINEL;
        if (managed.isPresent()) shape = Topology.Kind.MANAGED;
        return new Topology(
                shape,
                masters,
                replicasPerMaster,
                sentinelCount,
                Duration.ofMillis(downAfterMillis));
    }

    private boolean isClusterByDefault() {
        if (sentinelCount > 0 || managed.isPresent()) return false;
        return !files.lackClusterMode() || likeOption.isPresent() || masterCount.orElse(1) > 1;
    }

    private static void checkAnnouncedPorts(ClusterPlan plan, List<List<String>> extraDirectives) {
        if (plan.size() == 1) return;
        for (List<String> directive : extraDirectives) {
            String name = directive.getFirst();
            if (name.startsWith("cluster-announce-") && name.endsWith("port"))
                throw CommandFailedException.usage(
                        "'--%s' would be the same for all %s nodes, and no two can announce one port. Set it for each: redis-cli -p PORT CONFIG SET %s ..."
                                .formatted(name, plan.size(), name));
        }
    }

    private static boolean parseYesNo(String value) {
        return switch (value) {
            case "yes" -> true;
            case "no" -> false;
            default ->
                    throw CommandFailedException.usage(
                            "--cluster must be yes or no, but was '" + value + "'.");
        };
    }

    /// Returns whether the command line says what to launch, and not only where.
    private boolean configuresCluster() {
        return !rest.isEmpty()
                || files.arePresent()
                || spec.commandLine().getParseResult().matchedOptions().stream()
                        .map(OptionSpec::longestName)
                        .filter(name -> !name.equals("--on") || !kind.equals(LaunchedCluster.HOSTS))
                        .anyMatch(name -> !RESUME_OPTIONS.contains(name));
    }

    /// Returns the stopped cluster that this command is to start again. It first completes the work
    /// of a command that was killed, and deletes a cluster of another shape that has no data.
    ///
    /// @throws CommandFailedException if a cluster of another shape has data
    private Optional<StateFile> findStoppedCluster(LaunchOptions options, PrintWriter out)
            throws IOException, InterruptedException {
        Optional<StateFile> found = StateFile.read(clusterOption.directory());
        if (found.isEmpty()) return found;
        StateFile state = found.get();
        ClusterPhase phase = ClusterPhase.of(clusterOption.directory());
        boolean isRunning = state.members().stream().anyMatch(m -> m.process().isPresent());
        if (phase == ClusterPhase.UP && isRunning) return Optional.empty();
        var stopper = new ClusterStopper(clusterOption, out);
        if (phase != ClusterPhase.PURGING) {
            if (isRunning) out.println("Stopping the nodes that an unfinished command has left.");
            var _ = stopper.stop(state);
            Optional<CommandFailedException> conflict =
                    configuresCluster()
                            ? options.findConflict(clusterOption, state.members())
                            : Optional.empty();
            boolean hasData = stopper.hasData(state);
            if (conflict.isPresent() && hasData) throw conflict.get();
            if (conflict.isEmpty() && (hasData || phase != ClusterPhase.LAUNCHING)) return found;
        }
        stopper.purge(state.members(), false);
        return Optional.empty();
    }

    private int resume(StateFile state, PrintWriter out) throws IOException, InterruptedException {
        var progress = new LaunchProgress(out);
        requirePortsFree(state);
        LaunchRegistry.add(clusterOption.directory());
        NodeRestarter.renewCertificates(clusterOption, out);
        progress.step(
                "Starting %s in %s again"
                        .formatted(describeNodes(state), clusterOption.displayPath()),
                () ->
                        NodeRestarter.restart(
                                clusterOption,
                                NodeRestarter.groupByProcess(state.members()),
                                timeoutSeconds));
        ManagedOptions.startIfStopped(clusterOption, out);
        ClusterPhase.UP.enter(clusterOption.directory());
        progress.step(
                "Waiting until all nodes are healthy",
                () -> awaitHealth(this::overview, clusterOption));
        if (state.isClusterMode())
            new RedirectCheck(state.members(), node -> node.access(clusterOption.directory()))
                    .await(timeoutSeconds);
        out.println();
        finishLaunch(overview(), out);
        out.println("Watch it:    " + ProgramName.NAME + " watch" + clusterOption.dirOption());
        out.println("End it:      " + ProgramName.NAME + " down" + clusterOption.dirOption());
        return 0;
    }

    private static String describeNodes(StateFile state) {
        int count = state.members().size();
        return count == 1 ? "the node" : "the %s nodes".formatted(count);
    }

    /// Another cluster may have taken the ports since this one stopped, and would answer for it.
    private void requirePortsFree(StateFile state) {
        if (PrivateNetwork.of(clusterOption.directory()).isPresent()) return;
        for (LaunchedMember member : state.members())
            if (!PortInspector.isFree(member.host(), member.port()))
                throw new CommandFailedException(
                        "The cluster in %s needs port %s, which is taken by %s. Stop that process first."
                                .formatted(
                                        clusterOption.displayPath(),
                                        member.port(),
                                        PortInspector.describeOwner(member.port())));
    }

    /// Starts a stopped cluster on the hosts again, and returns whether there is one.
    private boolean resumeOnHosts(LaunchOptions options, PrintWriter out)
            throws IOException, InterruptedException {
        var cluster = LaunchedCluster.onHosts();
        Optional<StateFile> found = cluster.view().state();
        if (found.isEmpty()) return false;
        StateFile state = found.get();
        if (cluster.overview(state).rows().stream()
                .anyMatch(row -> row.condition() != NodeStatus.Condition.GONE)) return false;
        if (configuresCluster()) {
            Optional<CommandFailedException> conflict =
                    options.findConflict(cluster, state.members());
            if (conflict.isPresent()) throw conflict.get();
        }
        var progress = new LaunchProgress(out);
        progress.step(
                "Starting %s on the hosts again".formatted(describeNodes(state)),
                () -> new MultiHostRestart(cluster, out).start(state, timeoutSeconds));
        Supplier<ClusterOverview> probe = () -> cluster.overview(cluster.state());
        progress.step("Waiting until all nodes are healthy", () -> awaitHealth(probe, cluster));
        NodeAccess access = cluster.hostedCluster().orElseThrow().access();
        new RedirectCheck(state.members(), _ -> access).await(timeoutSeconds);
        ClusterOverview overview = probe.get();
        out.println();
        out.print(overview.table());
        ClusterJson.printAkka(out, overview);
        ClusterJson.putNodes(out, overview);
        cluster.view().journal().recordRoles(overview);
        return true;
    }

    private void finishLaunch(ClusterOverview overview, PrintWriter out) {
        out.print(overview.table());
        ClusterJson.printAkka(out, overview);
        var _ = ManagedOptions.printStatus(clusterOption, out);
        out.println();
        JsonReport.put(out, "directory", clusterOption.directory());
        ClusterJson.putNodes(out, overview);
        FailoverBaseline.reset(clusterOption.directory(), overview);
        new ClusterJournal(clusterOption.directory()).recordRoles(overview);
    }

    /// The time in which a replica copies its master does not count, because it depends on the
    /// data.
    private void awaitHealth(Supplier<ClusterOverview> probe, ClusterDirectoryOption cluster)
            throws InterruptedException {
        long sinceNanos = System.nanoTime();
        for (var overview = probe.get(); !isHealthy(overview, cluster); overview = probe.get()) {
            if (overview.rows().stream()
                    .flatMap(row -> row.report().stream())
                    .anyMatch(NodeStatus.NodeReport::isSyncing)) sinceNanos = System.nanoTime();
            if (System.nanoTime() - sinceNanos > TimeUnit.SECONDS.toNanos(timeoutSeconds))
                throw new CommandFailedException(
                        "Not all nodes are healthy after %s s. See %s status%s"
                                .formatted(timeoutSeconds, ProgramName.NAME, cluster.dirOption()));
            Thread.sleep(POLL_MILLIS);
        }
    }

    private static boolean isHealthy(ClusterOverview overview, ClusterDirectoryOption cluster) {
        var conditions =
                new ClusterConditions(overview, Set.of(), PrimaryProcess.of(cluster.directory()));
        return overview.isHealthy()
                && overview.haveAllHeardEachOther()
                && conditions.whyPrimaryIsNotServing().isEmpty();
    }

    private ClusterOverview overview() {
        return ClusterOverview.of(
                NodeStatus.probeAll(clusterOption.directory(), clusterOption.state()));
    }

    private void checkNoCluster() {
        var state = StateFile.read(clusterOption.directory());
        if (state.isEmpty()) {
            clusterOption.requireNoAbandonedNodes();
            return;
        }
        List<LaunchedMember> members = state.get().members();
        long runningCount = members.stream().filter(m -> m.process().isPresent()).count();
        String summary =
                "There is a cluster in %s already: %s of %s nodes are running, on ports %s to %s."
                        .formatted(
                                clusterOption.displayPath(),
                                runningCount,
                                members.size(),
                                members.getFirst().port(),
                                members.getLast().port());
        throw new CommandFailedException(
                """
                %s
                  %5$s status%3$s        shows its nodes
                  %5$s %2$s%3$s   starts them again
                  %5$s down%3$s          stops it, and keeps its data
                To launch a second one: %5$s up --dir OTHER --port %4$s\
                """
                        .formatted(
                                summary,
                                "restart all",
                                clusterOption.dirOption(),
                                members.getLast().port() + 1,
                                ProgramName.NAME));
    }
}
