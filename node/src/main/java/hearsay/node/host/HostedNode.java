package hearsay.node.host;

import static java.nio.charset.StandardCharsets.UTF_8;

import akka.actor.typed.ActorRef;
import hearsay.gossip.member.NodesConf;
import hearsay.node.actor.NodeActor;
import hearsay.node.bus.Bus;
import hearsay.node.bus.BusListener;
import hearsay.node.cluster.GossipSettingsFactory;
import hearsay.node.command.Commands;
import hearsay.node.config.ByteStrings;
import hearsay.node.config.ConfigException;
import hearsay.node.config.LoadedConfig;
import hearsay.node.config.Settings;
import hearsay.node.disk.AtomicFile;
import hearsay.node.disk.FileDisk;
import hearsay.node.disk.FileNames;
import hearsay.node.durable.ConfigRecovery;
import hearsay.node.durable.ConfigWriter;
import hearsay.node.durable.NodesConfLock;
import hearsay.node.link.LinkListener;
import hearsay.node.link.Links;
import hearsay.node.log.NodeLog;
import hearsay.node.machine.LocalMachine;
import hearsay.node.net.EventLoops;
import hearsay.node.net.TcpBus;
import hearsay.node.net.TcpLinks;
import hearsay.node.partition.Partition;
import hearsay.node.partition.PartitionedBus;
import hearsay.node.partition.PartitionedLinks;
import hearsay.node.parts.NodeComponents;
import hearsay.node.port.Environment;
import hearsay.node.remote.Jvm;
import hearsay.node.server.DeclaredUsers;
import java.io.IOException;
import java.nio.file.InvalidPathException;
import java.time.InstantSource;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/// A node in this JVM together with its resources: log, files, event loop and ports.
public final class HostedNode implements NodeActor.Owner {

    /// The system property with which a launcher says that the whole cluster is new.
    public static final String NEW_CLUSTER_PROPERTY = "hearsay.new-cluster";

    /// Redis' CLUSTER_WRITABLE_DELAY.
    private static final long WRITABLE_DELAY_MILLIS = 2_000;

    private final LoadedConfig config;
    private final NodeLog log;
    private final String name;
    private final int busPort;
    private final @Nullable NodesConfLock lock;
    private final HostedProcess process;
    private final FileDisk dataDisk = new FileDisk();

    /// A separate disk with its own threads, so that a vote never waits behind the sync of a
    /// snapshot.
    private final FileDisk nodesConfDisk = new FileDisk();

    private final Partition partition = new Partition();
    private final BusTap busTap = new BusTap();
    private final CompletableFuture<LinkListener> ready = new CompletableFuture<>();
    private final CompletableFuture<Void> loaded = new CompletableFuture<>();

    /// Completes with the node's actor once clients are accepted.
    private final CompletableFuture<ActorRef<NodeActor.Message>> serving =
            new CompletableFuture<>();

    private @Nullable NodesConf nodesConf;
    private @Nullable TcpBus bus;

    /// Accessed only on the node's own thread.
    private @Nullable NodeComponents components;

    private HostedNode(
            LoadedConfig config,
            NodeLog log,
            String name,
            int busPort,
            @Nullable NodesConfLock lock) {
        this.config = config;
        this.log = log;
        this.name = name;
        this.busPort = busPort;
        this.lock = lock;
        process = new HostedProcess(name, "node", config.settings(), log);
    }

    /// Opens the log and, in cluster mode, locks nodes.conf.
    ///
    /// @param busPort the node's cluster bus port
    static HostedNode prepare(LoadedConfig config, int busPort) throws StartupException {
        var settings = config.settings();
        var name = "node-" + settings.mainPort();
        var log = NodeLog.of(settings);
        logStartup(config, log);
        for (var warning : config.warnings()) log.warning(ByteStrings.toText(warning));
        checkUsers(settings, log);
        if (!settings.cluster().enabled()) return new HostedNode(config, log, name, busPort, null);
        var file = nodesConfPath(settings);
        try {
            var lock = NodesConfLock.of(FileNames.toPath(file));
            return new HostedNode(config, log, name, busPort, lock);
        } catch (IOException failed) {
            log.close();
            throw new StartupException(String.valueOf(failed.getMessage()));
        } catch (InvalidPathException _) {
            log.close();
            throw new StartupException(
                    "cluster-config-file must be ASCII when no locale is set: start the"
                            + " node with LC_ALL=C.UTF-8.");
        }
    }

    private static void checkUsers(Settings settings, NodeLog log) throws StartupException {
        try {
            DeclaredUsers.load(
                    settings, Commands.aclTable(settings.server().version()), new FileDisk());
        } catch (ConfigException error) {
            log.close();
            throw new StartupException(ByteStrings.toText(error.text()));
        }
    }

    /// Logs Redis' own startup lines, which tools look for.
    private static void logStartup(LoadedConfig config, NodeLog log) {
        var version = config.settings().server().version();
        log.notice("oO0OoO0OoO0Oo %s is starting oO0OoO0OoO0Oo".formatted(version.productName()));
        log.notice(
                "%s version=%s, bits=64, commit=00000000, modified=0, pid=%s, just started"
                        .formatted(
                                version.productName(),
                                version.number(),
                                ProcessHandle.current().pid()));
        if (config.file().isPresent()) {
            log.notice("Configuration loaded");
        } else {
            log.warning(
                    "Warning: no config file specified, using the default config. In order to specify"
                            + " a config file use ./hearsay node /path/to/redis.conf");
        }
    }

    /// Recovers nodes.conf, in cluster mode. Must be called before [#start].
    void recover(Jvm jvm) throws StartupException {
        var settings = config.settings();
        if (!settings.cluster().enabled()) return;
        var file = nodesConfPath(settings);
        try {
            byte[] content = ConfigRecovery.recover(jvm, new AtomicFile(nodesConfDisk, file));
            if (content.length == 0) return;
            var conf = NodesConf.parse(new String(content, UTF_8));
            nodesConf =
                    settings.cluster().usesAkka() ? conf : LegacyBusPorts.migrate(conf, busPort);
        } catch (IOException e) {
            throw new StartupException(String.valueOf(e.getMessage()));
        } catch (NodesConf.CorruptFileException corrupt) {
            throw new StartupException(
                    "Unrecoverable error: corrupted cluster config file \""
                            + ByteStrings.toText(file)
                            + "\": "
                            + corrupt.getMessage());
        }
    }

    /// @param nodesInJvm number of nodes that share the JVM, including this one
    void start(Jvm jvm, int nodesInJvm) throws StartupException {
        var settings = config.settings();
        boolean clustered = settings.cluster().enabled();
        var network = settings.network();
        log.logRunningMode(clustered ? "cluster" : "standalone", settings);
        process.superviseLoop();
        var tlsManager = process.tlsManager();
        var tcp = newTcpLinks(tlsManager::forReplication);
        var links = withPartitioning(tcp);
        var migrations = withPartitioning(newTcpLinks(tlsManager::forMigrations));
        partition.configureFrom(settings);
        var random = RandomGenerator.of("L64X128MixRandom");
        var environment =
                new Environment(
                        InstantSource.system(),
                        System::nanoTime,
                        random,
                        links,
                        migrations,
                        log,
                        new LocalMachine(EventLoops.multiplexingApi(), nodesInJvm),
                        dataDisk);
        // Bind first: if the port is taken, we must not touch the files of the node that has it.
        process.bind(tcp);
        process.writePidFile();
        log.setRole(settings.replication().master().isPresent() ? 'S' : 'M');
        log.notice("Server initialized");
        var behavior =
                NodeActor.create(environment, config, createClusterDependencies(jvm, random), this);
        var node = jvm.spawn(behavior, name, Jvm.loopDispatcher(name));
        process.superviseActor(jvm, node);
        process.accept(ready.join());
        serving.complete(node);
        var tcpBus = bus;
        if (tcpBus != null) {
            process.bindBus(busPort, address -> tcpBus.listen(address, network.tcpBacklog()));
        }
        var _ = loaded.thenRun(process::logReady);
    }

    private TcpLinks newTcpLinks(Supplier<TcpLinks.TransportLayer> transport) {
        return new TcpLinks(
                EventLoops.getOrCreate(name),
                transport,
                () -> SourceAddress.forReplication(config.settings().network()));
    }

    private Links withPartitioning(TcpLinks tcp) {
        var links =
                new PartitionedLinks(
                        tcp, partition::isPartitioned, EventLoops.getOrCreate(name).next());
        partition.onChange(links::applyPartition);
        return ClientFaultSupport.outbound(links);
    }

    /// Completes when the node's loop or actor has failed; see [HostedProcess#fatalError].
    public CompletableFuture<Void> fatalError() {
        return process.fatalError();
    }

    private NodeActor.@Nullable ClusterDependencies createClusterDependencies(
            Jvm jvm, RandomGenerator random) {
        var settings = config.settings();
        if (!settings.cluster().enabled()) return null;
        var address = GossipSettingsFactory.listenAddress(settings);
        var file = new AtomicFile(nodesConfDisk, nodesConfPath(settings).toString());
        if (!settings.cluster().usesAkka()) {
            // Like redis-server, the node learns its own IP address from its peers.
            return new NodeActor.ClusterDependencies(
                    address.withIp("").withBusPort(busPort),
                    nodesConf,
                    listener -> withPartitioning(busTap.around(listener), this::startBus),
                    file,
                    ConfigWriter.of(file));
        }
        int announcedPort = settings.cluster().announcePort();
        int port = announcedPort != 0 ? announcedPort : address.mainPort();
        return new NodeActor.ClusterDependencies(
                address,
                nodesConf,
                listener ->
                        withPartitioning(
                                busTap.around(listener),
                                delegate -> jvm.startBus(port, random, delegate)),
                file,
                ConfigWriter.of(file));
    }

    private Bus withPartitioning(BusListener listener, Function<BusListener, Bus> bus) {
        return new PartitionedBus(partition, EventLoops.getOrCreate(name).next(), listener, bus);
    }

    private Bus startBus(BusListener listener) {
        var tcpBus =
                new TcpBus(
                        EventLoops.getOrCreate(name),
                        listener,
                        () -> SourceAddress.forBus(config.settings().network()),
                        process.tlsManager()::forBus,
                        log::warning,
                        System::nanoTime);
        bus = tcpBus;
        return tcpBus;
    }

    @Override
    public void onCreated(NodeComponents newComponents) {
        components = newComponents;
        if (Boolean.getBoolean(NEW_CLUSTER_PROPERTY)) skipWritableDelay(newComponents);
    }

    /// A master serves only two seconds after it first evaluated the cluster state, so that it can
    /// learn what happened in its absence. Nothing has happened in a new cluster, so the first
    /// evaluation is backdated.
    private static void skipWritableDelay(NodeComponents components) {
        var membership = components.membership();
        if (membership == null) return;
        var server = components.server();
        var settings = GossipSettingsFactory.of(server.settings());
        membership.applyEffects(
                membership
                        .member()
                        .configure(settings, server.nowMillis() - WRITABLE_DELAY_MILLIS));
    }

    /// Initializes the node's scripting, on the node's own thread.
    void prepareScripts() {
        EventLoops.getOrCreate(name)
                .next()
                .execute(() -> {
                    if (components != null) components.scripts().prepare();
                });
    }

    @Override
    public void onReady(LinkListener clients) {
        var server = Objects.requireNonNull(components).server();
        ready.complete(ClientFaultSupport.inbound(server, clients, name, busTap));
    }

    @Override
    public void onLoaded() {
        loaded.complete(null);
    }

    @Override
    public void onExit(boolean failed) {
        closePorts();
        disconnect();
        process.markTerminated(failed);
    }

    /// Closes all connections. Other nodes may keep the process alive, and clients must not hang on
    /// this one.
    private void disconnect() {
        if (components == null) return;
        components.replication().disconnectFromMaster();
        var server = components.server();
        for (var session : server.sessions().all()) server.close(session, false);
    }

    /// Completes when the node has stopped itself, with true if it stopped because of a failure.
    public CompletableFuture<Boolean> terminated() {
        return process.terminated();
    }

    /// Asks the node to shut down, as SIGTERM does for redis-server; see [#terminated]. A node that
    /// is still starting shuts down once it has started.
    public void terminate() {
        sendSignal(NodeActor.Signal.TERMINATE);
    }

    /// Asks the node to shut down, as on Ctrl-C; see [#terminated].
    public void interrupt() {
        sendSignal(NodeActor.Signal.INTERRUPT);
    }

    private void sendSignal(NodeActor.Signal signal) {
        var _ = serving.thenAccept(actor -> actor.tell(signal));
    }

    String name() {
        return name;
    }

    AkkaMember.LocalActor asLocalActor() {
        return new AkkaMember.LocalActor(
                name,
                config.settings(),
                log,
                partition,
                action ->
                        EventLoops.getOrCreate(name)
                                .execute(() ->
                                        action.accept(Objects.requireNonNull(components).server())),
                terminated());
    }

    /// Returns the `ip:port` of each peer's bus in the recovered nodes.conf.
    List<String> savedBusAddresses() {
        if (nodesConf == null) return List.of();
        return nodesConf.nodes().stream()
                .filter(entry -> !entry.isMyself())
                .map(NodesConf.Entry::address)
                .filter(address -> !address.ip().isEmpty())
                .map(address -> address.ip() + ":" + address.busPort())
                .toList();
    }

    public NodeLog log() {
        return log;
    }

    void closePorts() {
        process.closePorts();
        if (bus != null) bus.stop();
    }

    /// Releases the event loop and files after the actor has stopped.
    void release() {
        process.release();
        dataDisk.shutdown();
        nodesConfDisk.shutdown();
        try {
            if (lock != null) lock.close();
        } catch (IOException failed) {
            log.warning("Could not unlock nodes.conf: " + failed.getMessage());
        }
        log.close();
    }

    private static String nodesConfPath(Settings settings) {
        return settings.server().resolveInDir(settings.cluster().configFile());
    }
}
