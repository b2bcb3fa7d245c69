package hearsay.sentinel.host;

import akka.actor.typed.ActorRef;
import hearsay.node.config.ByteStrings;
import hearsay.node.config.CommandLine;
import hearsay.node.config.ConfigFiles;
import hearsay.node.config.LoadedConfig;
import hearsay.node.config.RedisConf;
import hearsay.node.disk.AtomicFile;
import hearsay.node.disk.FileDisk;
import hearsay.node.disk.FileNames;
import hearsay.node.durable.ConfigWriter;
import hearsay.node.host.AkkaMember;
import hearsay.node.host.ClientFaultSupport;
import hearsay.node.host.HostedProcess;
import hearsay.node.host.StartupException;
import hearsay.node.link.LinkListener;
import hearsay.node.log.NodeLog;
import hearsay.node.machine.LocalMachine;
import hearsay.node.net.EventLoops;
import hearsay.node.net.TcpLinks;
import hearsay.node.partition.Partition;
import hearsay.node.partition.PartitionedLinks;
import hearsay.node.parts.NodeComponents;
import hearsay.node.port.Environment;
import hearsay.node.remote.Jvm;
import hearsay.node.server.DeclaredUsers;
import hearsay.node.server.Server;
import hearsay.sentinel.actor.SentinelActor;
import hearsay.sentinel.actor.SentinelListener;
import hearsay.sentinel.actor.SentinelWorld;
import hearsay.sentinel.command.SentinelCommands;
import hearsay.sentinel.config.SentinelConf;
import hearsay.sentinel.member.Sentinel;
import hearsay.sentinel.member.SentinelSettings;
import hearsay.sentinel.rules.SentinelRules;
import hearsay.sentinel.script.LocalProgramRunner;
import java.nio.file.Files;
import java.time.InstantSource;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/// Hosts one Sentinel in this JVM, with its log, files, event loop and ports.
public final class SentinelHost implements SentinelListener {

    /// Counter for naming the event loops, which are created before the port is known.
    private static final AtomicInteger HOST_COUNT = new AtomicInteger();

    private final LoadedConfig config;
    private final NodeLog log;
    private final String name;
    private final HostedProcess process;
    private final CompletableFuture<LinkListener> ready = new CompletableFuture<>();
    private final FileDisk disk;
    private final Jvm jvm;
    private final Partition partition = new Partition();
    private final AkkaMember member;
    private @Nullable ActorRef<SentinelActor.Message> actor;

    /// Accessed only on the Sentinel's own thread.
    private @Nullable Server server;

    private SentinelHost(LoadedConfig config, String name, Jvm jvm, FileDisk disk) {
        this.config = config;
        this.name = name;
        this.jvm = jvm;
        this.disk = disk;
        log = NodeLog.of(config.settings());
        process = new HostedProcess(name, "Sentinel", config.settings(), log);
        member =
                new AkkaMember(
                        List.of(
                                new AkkaMember.LocalActor(
                                        "sentinel-" + config.settings().mainPort(),
                                        config.settings(),
                                        log,
                                        partition,
                                        action ->
                                                EventLoops.getOrCreate(name)
                                                        .execute(() ->
                                                                action.accept(
                                                                        Objects.requireNonNull(
                                                                                server))),
                                        process.terminated())));
    }

    /// Recovers a Sentinel's configuration, starts it and returns once it is serving. No port or
    /// thread is leaked on failure.
    ///
    /// @throws hearsay.node.config.ConfigException if the configuration is unreadable or invalid
    /// @throws StartupException if startup fails; the reason has been logged
    public static SentinelHost start(CommandLine commandLine, ConfigFiles files)
            throws StartupException {
        var name = "sentinel-" + HOST_COUNT.incrementAndGet();
        var jvm = Jvm.start(Jvm.Options.standalone().withLoops(List.of(name)));
        var disk = new FileDisk();
        LoadedConfig config;
        LocalSentinelMachine machine;
        SentinelSettings settings;
        try {
            var recovered = new RecoveredConfigFiles(files, jvm, disk);
            config = RedisConf.readSentinel(commandLine, recovered, SentinelCommands::isCommand);
            machine = new LocalSentinelMachine(config.settings().server());
            settings = SentinelConf.read(config, machine);
            var commands = SentinelCommands.aclCommands(config.settings().server().version());
            DeclaredUsers.load(config.settings(), commands, disk);
        } catch (RuntimeException invalid) {
            var _ = jvm.stop().toCompletableFuture().join();
            EventLoops.close(name);
            disk.shutdown();
            throw invalid;
        }
        var host = new SentinelHost(config, name, jvm, disk);
        try {
            host.start(settings, machine);
            return host;
        } catch (StartupException failed) {
            host.log.warning(failed.getMessage());
            host.stop();
            throw failed;
        }
    }

    /// Logs Redis' startup lines, which tools look for.
    private static void logStartup(LoadedConfig config, NodeLog log) {
        log.setRole('X');
        log.notice("oO0OoO0OoO0Oo Redis is starting oO0OoO0OoO0Oo");
        log.notice(
                "Redis version=%s, bits=64, commit=00000000, modified=0, pid=%s, just started"
                        .formatted(RedisConf.REDIS_VERSION, ProcessHandle.current().pid()));
        if (config.file().isPresent()) log.notice("Configuration loaded");
    }

    /// Returns the config file after checking that it is writable. A Sentinel that cannot persist
    /// its state is unsafe.
    private static String requireWritable(LoadedConfig config) throws StartupException {
        if (config.file().isEmpty()) {
            throw new StartupException(
                    "Sentinel needs config file on disk to save state. Exiting...");
        }
        var file = config.file().get();
        boolean exists = Files.exists(FileNames.toPath(file));
        if (!exists || !Files.isWritable(FileNames.toPath(file))) {
            throw new StartupException(
                    "Sentinel config file %s is not writable: %s. Exiting..."
                            .formatted(
                                    ByteStrings.toText(file),
                                    exists ? "Permission denied" : "No such file or directory"));
        }
        return file;
    }

    private void start(SentinelSettings settings, LocalSentinelMachine machine)
            throws StartupException {
        logStartup(config, log);
        for (var warning : config.warnings()) log.warning(ByteStrings.toText(warning));
        var configPath = requireWritable(config);
        log.logRunningMode("sentinel", config.settings());
        ElectionWarmup.run(config.settings(), machine);
        process.superviseLoop();
        var tcp =
                new TcpLinks(
                        EventLoops.getOrCreate(name),
                        process.tlsManager()::forReplication,
                        Optional::empty);
        process.bind(tcp);

        var links =
                new PartitionedLinks(
                        tcp, partition::isPartitioned, EventLoops.getOrCreate(name).next());
        partition.onChange(links::applyPartition);
        partition.configureFrom(config.settings());
        var file = new AtomicFile(disk, configPath, true);
        var environment =
                new Environment(
                        InstantSource.system(),
                        System::nanoTime,
                        RandomGenerator.of("L64X128MixRandom"),
                        ClientFaultSupport.outbound(links),
                        log,
                        new LocalMachine(EventLoops.multiplexingApi(), 1),
                        disk);
        var world =
                new SentinelWorld(
                        environment,
                        machine,
                        new LocalProgramRunner(FileNames.toPath(config.settings().server().dir())),
                        file,
                        () -> ConfigWriter.of(file),
                        SentinelRules.REDIS);
        var behavior = SentinelActor.create(world, config, settings, this);
        var actorRef = jvm.spawn(behavior, name, Jvm.loopDispatcher(name));
        actor = actorRef;
        process.superviseActor(jvm, actorRef);
        var _ = CompletableFuture.anyOf(ready, process.terminated()).join();
        if (!ready.isDone()) throw new StartupException("The Sentinel has not started.");
        process.accept(ready.join());
        process.writePidFile();
        log.markStarted();
        if (!config.settings().cluster().seedNodes().isEmpty()) member.rejoinSeparately();
    }

    @Override
    public void onCreated(NodeComponents components, Sentinel sentinel) {
        server = components.server();
    }

    @Override
    public void onReady(LinkListener clients) {
        ready.complete(ClientFaultSupport.inbound(Objects.requireNonNull(server), clients, name));
    }

    @Override
    public void onStopped(boolean failed) {
        process.markTerminated(failed);
    }

    /// Halts as Redis does, without closing files or notifying peers.
    @Override
    public void onCrash(int exitStatus) {
        Runtime.getRuntime().halt(exitStatus);
    }

    /// Completes when the Sentinel has stopped by itself, with true if it failed.
    public CompletableFuture<Boolean> termination() {
        return process.terminated();
    }

    /// Completes when the Sentinel has failed fatally; see [HostedProcess#fatalError].
    public CompletableFuture<Void> fatalError() {
        return process.fatalError();
    }

    /// Requests termination, like a signal to redis-sentinel; see [#termination].
    public void terminate() {
        if (actor != null) actor.tell(SentinelActor.Signal.TERMINATE);
    }

    public NodeLog log() {
        return log;
    }

    /// Closes the ports and stops the actors, with a timeout. Anything that does not stop in time
    /// dies with the process.
    public void stop() {
        process.closePorts();
        member.stop();
        AkkaMember.stop(jvm, log);
        process.release();
        disk.shutdown();
        log.close();
    }
}
