package hearsay.simulations.testkit.embedded;

import static java.nio.charset.StandardCharsets.UTF_8;

import akka.actor.typed.Behavior;
import hearsay.gossip.member.NodesConf;
import hearsay.gossip.model.Address;
import hearsay.node.actor.NodeActor;
import hearsay.node.bus.Bus;
import hearsay.node.bus.BusListener;
import hearsay.node.cluster.GossipSettingsFactory;
import hearsay.node.command.Commands;
import hearsay.node.config.CommandLine;
import hearsay.node.config.ConfigFileDecoder;
import hearsay.node.config.RedisConf;
import hearsay.node.disk.AtomicFile;
import hearsay.node.link.Links;
import hearsay.node.machine.LocalMachine;
import hearsay.node.parts.NodeComponents;
import hearsay.node.port.Environment;
import hearsay.node.port.Log;
import hearsay.sentinel.actor.SentinelActor;
import hearsay.sentinel.actor.SentinelListener;
import hearsay.sentinel.actor.SentinelWorld;
import hearsay.sentinel.command.SentinelCommands;
import hearsay.sentinel.config.SentinelConf;
import hearsay.sentinel.member.SentinelMachine;
import hearsay.sentinel.rules.SentinelRules;
import hearsay.sentinel.script.ProgramRunner;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.random.RandomGenerator;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/// The kit's in-memory disk and bus for one process that runs in somebody else's actor system. The
/// disk survives the process.
public final class MemoryMachine {

    private final NodeHome home;
    private final BusExchange exchange;
    private final int machineCount;
    private final StartupClock clock;
    private volatile BusExchange.@Nullable Endpoint endpoint;
    private volatile boolean hasStarted;

    private MemoryMachine(int port, BusExchange exchange, int machineCount) {
        home = new NodeHome(port);
        clock = new StartupClock(home.clock());
        this.exchange = exchange;
        this.machineCount = machineCount;
    }

    /// Creates machines with consecutive ports on a bus of their own.
    public static List<MemoryMachine> onOneBus(int firstPort, int count) {
        // Only a fault would start the timer's thread, so nothing has to be closed.
        var exchange =
                new BusExchange(new PartitionTable(), new Timer("hearsay-bus"), System::nanoTime);
        return IntStream.range(firstPort, firstPort + count)
                .mapToObj(port -> new MemoryMachine(port, exchange, count))
                .toList();
    }

    public Address address() {
        return home.address(false);
    }

    /// Writes redis.conf or sentinel.conf, with the machine's address before the given lines.
    public void writeConfig(String lines) {
        String text =
                "port %s\nbind %s\ndir %s\n%s\n"
                        .formatted(home.port(), NodeHome.HOST, NodeHome.DIRECTORY, lines);
        home.write(NodeHome.REDIS_CONF, ConfigFileDecoder.of(text.getBytes(UTF_8)));
    }

    public void writeNodesConf(NodesConf conf) {
        home.write(NodeHome.NODES_CONF, conf.text());
    }

    /// Returns a node, which is in cluster mode if the disk has a nodes.conf. Its owner must call
    /// [#skipStartupDelay] when it is created, and [#detachFromBus] when it has stopped.
    public Behavior<NodeActor.Message> node(Links links, Log log, NodeActor.Owner owner) {
        var config = RedisConf.read(commandLine(), new MemoryFiles(home.disk()), Commands::isKnown);
        var cluster = clusterDependencies();
        if (cluster == null) clock.set();
        return NodeActor.create(environment(links, log), config, cluster, owner);
    }

    private NodeActor.@Nullable ClusterDependencies clusterDependencies() {
        var file = new AtomicFile(home.disk(), NodeHome.NODES_CONF);
        String text = InMemoryConfigWriter.load(file);
        if (text.isEmpty()) return null;
        try {
            return new NodeActor.ClusterDependencies(
                    address(),
                    NodesConf.parse(text),
                    this::attachToBus,
                    file,
                    InMemoryConfigWriter.of(file));
        } catch (NodesConf.CorruptFileException e) {
            throw new IllegalStateException(e);
        }
    }

    private Bus attachToBus(BusListener listener) {
        var attached = exchange.attach(home.port(), home.busPort(), listener);
        endpoint = attached;
        return attached;
    }

    /// Lets a cluster node serve at once, unless it has restarted; see [StartupClock].
    public void skipStartupDelay(NodeComponents components) {
        var membership = components.membership();
        if (membership == null || hasStarted) return;
        hasStarted = true;
        var server = components.server();
        var settings = GossipSettingsFactory.of(server.settings());
        membership.applyEffects(membership.member().configure(settings, server.nowMillis()));
        clock.set();
    }

    public void detachFromBus() {
        var attached = endpoint;
        if (attached != null) attached.detach();
    }

    public Behavior<SentinelActor.Message> sentinel(
            Links links, Log log, SentinelListener listener) {
        clock.set();
        var config =
                RedisConf.readSentinel(
                        commandLine(), new MemoryFiles(home.disk()), SentinelCommands::isCommand);
        var file = new AtomicFile(home.disk(), NodeHome.REDIS_CONF);
        ProgramRunner noPrograms =
                (_, _) -> {
                    throw new IOException("No such file or directory");
                };
        var world =
                new SentinelWorld(
                        environment(links, log),
                        SentinelMachine.NONE,
                        noPrograms,
                        file,
                        () -> InMemoryConfigWriter.of(file),
                        SentinelRules.REDIS);
        return SentinelActor.create(
                world, config, SentinelConf.read(config, SentinelMachine.NONE), listener);
    }

    private static CommandLine commandLine() {
        return new CommandLine(Optional.of(NodeHome.REDIS_CONF), false, "");
    }

    private Environment environment(Links links, Log log) {
        return new Environment(
                clock,
                System::nanoTime,
                RandomGenerator.of("L64X128MixRandom"),
                links,
                log,
                new LocalMachine("akka", machineCount, false),
                home.disk());
    }
}
