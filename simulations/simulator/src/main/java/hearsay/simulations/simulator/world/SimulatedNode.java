package hearsay.simulations.simulator.world;

import static java.nio.charset.StandardCharsets.UTF_8;

import akka.actor.typed.ActorRef;
import akka.actor.typed.javadsl.Behaviors;
import hearsay.gossip.member.Effect;
import hearsay.gossip.member.FastPath;
import hearsay.gossip.member.FastPathAccess;
import hearsay.gossip.member.Member;
import hearsay.gossip.member.NodesConf;
import hearsay.gossip.rules.CustomRules;
import hearsay.gossip.rules.RuleVariants;
import hearsay.gossip.rules.Rules;
import hearsay.node.actor.NodeActor;
import hearsay.node.bus.Bus;
import hearsay.node.bus.BusListener;
import hearsay.node.cluster.Membership;
import hearsay.node.command.Commands;
import hearsay.node.config.CommandLine;
import hearsay.node.config.LoadedConfig;
import hearsay.node.config.RedisConf;
import hearsay.node.disk.AtomicFile;
import hearsay.node.dispatch.Dispatcher;
import hearsay.node.durable.ConfigWriter;
import hearsay.node.fault.ClientFaults;
import hearsay.node.link.LinkListener;
import hearsay.node.parts.NodeComponents;
import hearsay.node.port.Environment;
import hearsay.node.server.Conditions;
import hearsay.rules.ProtocolRules;
import hearsay.simulations.observer.eventlog.PlatformEvents;
import hearsay.simulations.observer.eventlog.WorldEvent;
import hearsay.simulations.simulator.world.disk.ProcessDisk;
import hearsay.simulations.simulator.world.doubt.Doubt;
import hearsay.simulations.simulator.world.network.ByteCount;
import hearsay.simulations.simulator.world.network.Dns;
import hearsay.simulations.simulator.world.network.FastHeartbeats;
import hearsay.simulations.simulator.world.network.Network;
import hearsay.simulations.simulator.world.network.NetworkEndpoint;
import hearsay.simulations.simulator.world.scheduler.Simulation;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.function.Consumer;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/// A Redis process from start to exit: the real actor on simulated ports. When it exits, all its
/// pending work stops.
final class SimulatedNode implements SimulatedProcess, NodeActor.Owner {

    /// A shorter DEBUG SLEEP is only a slow reply, and not a pause in the event log.
    private static final long MIN_LOGGED_SLEEP_MICROS = 500_000;

    /// Loads the cluster state that the node has persisted.
    interface NodesConfLoader {

        /// @return the persisted state, or null on the first start
        @Nullable NodesConf load(AtomicFile nodesConf)
                throws NodesConf.CorruptFileException, IOException;
    }

    private final Host host;
    private final boolean bypassesMailbox;
    private final Simulation simulation;
    private final ProcessDisk disk;
    private final NetworkEndpoint endpoint;
    private final ClientGate clientGate;
    private final ProcessLoop<NodeActor.Message> loop;
    private final SimulatedData data;
    private final Optional<CapacityPlan> capacity;
    private final CostLedger ledger;
    private final @Nullable FastHeartbeats fastHeartbeats;
    private final PausableMailbox<NodeActor.Message> pausableMailbox =
            new PausableMailbox<>(NodeActor.Message.class, NodeActor.Signal.CRON);
    private final ActorRef<NodeActor.Message> actor;
    private @Nullable Consumer<NodeActor.Message> sender;
    private @Nullable NodeComponents parts;
    private @Nullable Membership membership;
    private @Nullable Member member;
    private @Nullable SimulatedCpu cpu;
    private boolean exited;

    /// @param directives the redis.conf of a cluster member; null for a server that reads it from
    ///   disk
    /// @throws NodesConf.CorruptFileException if nodes.conf is corrupt; the process exits at once,
    ///   as redis-server does
    /// @throws IOException if a file cannot be read; the process also exits at once
    SimulatedNode(
            Host host,
            Simulation simulation,
            Network network,
            @Nullable Dns dns,
            SimulatedData data,
            Optional<CapacityPlan> capacity,
            CostLedger ledger,
            ClientFaults clientFaults,
            HeartbeatMode heartbeatMode,
            ProcessBehavior behavior,
            Optional<ProtocolRules> customRules,
            RandomGenerator rng,
            @Nullable String directives,
            NodesConfLoader loader)
            throws NodesConf.CorruptFileException, IOException {
        this.host = host;
        this.simulation = simulation;
        this.data = data;
        this.capacity = capacity;
        this.ledger = ledger;
        bypassesMailbox = behavior.bypassesMailbox();
        disk = host.disk().newProcess();
        var nodesConf = new AtomicFile(disk, Host.NODES_CONF);
        var parsed = loader.load(nodesConf);
        endpoint = network.attach(host.ip());
        clientGate = new ClientGate(clientFaults, simulation.eventQueue());
        fastHeartbeats =
                heartbeatMode == HeartbeatMode.FAST
                        ? endpoint.fastHeartbeats(
                                new FastProcess(), new SplittableRandom(rng.nextLong()))
                        : null;
        loop =
                new ProcessLoop<>(
                        simulation.eventQueue(),
                        pausableMailbox,
                        this::send,
                        disk,
                        endpoint,
                        clientGate,
                        host.refusals());
        loop.startCron(
                NodeActor.Signal.CRON,
                fastHeartbeats == null ? new SplittableRandom(rng.nextLong()) : null);
        if (fastPath().writesNodesConfOnExit()) host.deleteFile("nodes.conf");
        var config = loadConfig(directives);
        var environment =
                new Environment(
                        host.clock(),
                        host.clock()::nanos,
                        rng,
                        endpoint.links(dns, loop::blockFor),
                        endpoint.forBlockingCalls().links(dns, loop::blockFor),
                        host.log(),
                        new SimulatedMachine(
                                1000 + host.startCount(),
                                this::pauseFor,
                                loop::blockOnSockets,
                                data,
                                host::dataObserver),
                        behavior.disk().apply(disk));
        var clustered =
                new NodeActor.ClusterDependencies(
                        host.address(),
                        parsed,
                        this::createBus,
                        nodesConf,
                        ConfigWriter.of(nodesConf, disk),
                        customRules
                                .map(custom -> rulesOf(config, custom))
                                .orElse(behavior.rules()));
        var node =
                NodeActor.create(environment, config, directives == null ? null : clustered, this);
        actor =
                simulation.spawn(
                        Behaviors.intercept(() -> pausableMailbox, node),
                        "node-" + host.name() + "-" + host.startCount());
    }

    private static Rules rulesOf(LoadedConfig config, ProtocolRules custom) {
        var settings = config.settings();
        var standard =
                RuleVariants.of(
                        settings.cluster().rules(), settings.server().version().differences());
        return new CustomRules(standard, custom);
    }

    private void send(NodeActor.Message message) {
        if (sender != null) sender.accept(message);
    }

    @Override
    public boolean simulatesEventLoop() {
        return true;
    }

    @Override
    public boolean isWaitingForDisk() {
        return loop.isBlocked();
    }

    private Bus createBus(BusListener listener) {
        return fastHeartbeats == null
                ? endpoint.createBus(host.address(), listener)
                : fastHeartbeats.createBus(host.address(), listener);
    }

    private LoadedConfig loadConfig(@Nullable String directives) {
        String last = host.lastDirectives();
        var line =
                directives == null
                        ? new CommandLine(Optional.of(Host.REDIS_CONF), false, last)
                        : new CommandLine(Optional.empty(), false, directives + last);
        return RedisConf.read(line, new SimulatedConfigFiles(disk), Commands::isKnown);
    }

    @Override
    public @Nullable NodeComponents components() {
        return parts;
    }

    @Override
    public @Nullable Member member() {
        return member;
    }

    @Override
    public Consumer<NodeActor.Message> messageSink(
            ActorRef<NodeActor.Message> mailbox, Consumer<NodeActor.Message> handler) {
        sender =
                bypassesMailbox
                        ? new MailboxBypass<>(
                                simulation,
                                pausableMailbox,
                                message -> {
                                    handler.accept(message);
                                    observe();
                                },
                                () -> mailbox.tell(NodeActor.Signal.CRON))
                        : message -> {
                            observe();
                            mailbox.tell(message);
                        };
        return sender;
    }

    private void observe() {
        if (parts != null && !exited) host.refusals().onTurn(parts);
    }

    @Override
    public FastPath fastPath() {
        return fastHeartbeats == null ? FastPath.NONE : fastHeartbeats;
    }

    @Override
    public void onCreated(NodeComponents components) {
        parts = components;
        if (capacity.isPresent() && !exited) cpu = attachCpu(capacity.get(), components);
        components.server().eviction().beforeEviction(host::onEviction);
        membership = components.membership();
        if (membership == null) return;
        member = membership.member();
        host.registerNodeId(membership.member().myId());
    }

    private SimulatedCpu attachCpu(CapacityPlan plan, NodeComponents components) {
        var created =
                new SimulatedCpu(
                        host.name(),
                        plan,
                        data::writesPerSecond,
                        components,
                        simulation.eventQueue(),
                        ledger,
                        host.refusals(),
                        task -> send(new NodeActor.TaskCompleted(task)));
        components.server().setCosts(created);
        components.server().add(created);
        endpoint.useTimedLoop(created.loop());
        return created;
    }

    /// See [Host#declareDuration].
    void declareDuration(String clientAddress, Duration duration) {
        if (parts == null) return;
        if (cpu == null) cpu = attachCpu(CapacityPlan.NONE, parts);
        cpu.declareDuration(clientAddress, duration);
    }

    /// See [Host#deliveryTo].
    ByteCount deliveryTo(String clientAddress) {
        return endpoint.deliveryTo(clientAddress);
    }

    boolean isMissingTimers() {
        return cpu != null && cpu.isMissingTimers();
    }

    boolean isSaturated() {
        return cpu != null && cpu.isSaturated();
    }

    NodeLoad load() {
        return cpu == null ? NodeLoad.NONE : cpu.load();
    }

    @Override
    public void onReady(LinkListener clients) {
        if (exited) return;
        if (parts != null && parts.server().runner() instanceof Dispatcher dispatcher)
            dispatcher.interceptCalls(host::execute);
        endpoint.listen(
                host.port(),
                clientGate.intercept(host.port(), Objects.requireNonNull(parts), clients));
    }

    @Override
    public void onExit(boolean failed) {
        // The final save has been written, but its time has yet to pass.
        if (!exited && host.isStalled()) host.stall(0, () -> exitAfterStall(failed));
        else loop.exitWhenUnblocked(() -> exit(failed));
    }

    /// The kernel has held back the node's last output, such as the handover to a replica.
    private void exitAfterStall(boolean failed) {
        endpoint.resume();
        exit(failed);
    }

    private void exit(boolean failed) {
        if (exited) return;
        host.logEvent(
                failed
                        ? WorldEvent.of(WorldEvent.FATAL_ERROR, "the process gave up")
                        : WorldEvent.of(WorldEvent.EXITED, "the process was shut down"));
        if (cpu != null) cpu.loop().flush();
        kill(false);
        host.onProcessExit(this);
    }

    @Override
    public void kill(boolean abruptly) {
        if (!exited && fastPath().writesNodesConfOnExit() && member != null)
            host.disk().putFile(Host.NODES_CONF, member.conf().text().getBytes(UTF_8));
        host.recordModelDifferences(this);
        if (!exited) host.recordFinalLoad(load());
        exited = true;
        host.refusals().onExit();
        data.onKilled();
        loop.kill(abruptly);
        actor.tell(NodeActor.Signal.CRON); // Any message makes the killed actor stop.
    }

    void sendWhileStalled(Runnable send) {
        endpoint.resume();
        if (cpu == null) send.run();
        else cpu.loop().sendAtOnce(send);
        endpoint.pause();
    }

    void killChild() {
        if (parts != null) send(new NodeActor.TaskCompleted(parts.storage()::killChild));
    }

    /// See [Host#setBusy].
    void setBusy(boolean isBusy) {
        if (parts == null || sender == null) return;
        var server = parts.server();
        server.conditions().set(Conditions.Condition.BUSY, isBusy);
        observe();
        if (!isBusy)
            sender.accept(new NodeActor.TaskCompleted(server.blockedClients()::releasePaused));
    }

    /// Returns the ways in which this node has acted unlike a real server.
    List<Doubt> modelDifferences() {
        if (member == null || !member.hasSeenReplicaCycle()) return List.of();
        return List.of(
                Doubt.Kind.IGNORED_DIRECTIVE.of(
                        "Two nodes were replicas of each other. A real server can then loop forever (valkey#651), which the model does not do; check with --server."));
    }

    @Override
    public void terminate() {
        endpoint.runTimer(() -> actor.tell(NodeActor.Signal.TERMINATE));
    }

    @Override
    public void pause() {
        loop.pause();
    }

    @Override
    public void resume() {
        loop.resume();
    }

    private void pauseFor(long micros) {
        if (cpu != null) {
            cpu.addDuration(micros * 1000);
            return;
        }
        if (exited || host.isPaused()) return;
        boolean isLogged = micros >= MIN_LOGGED_SLEEP_MICROS;
        if (isLogged)
            host.logEvent(
                    WorldEvent.of(WorldEvent.PAUSE, "runs a long command")
                            .withDetail(PlatformEvents.CAUSE, PlatformEvents.Cause.COMMAND));
        host.pause();
        simulation.eventQueue().after(micros * 1000, () -> wakeUp(isLogged));
    }

    private void wakeUp(boolean isLogged) {
        if (exited || !host.isPaused()) return;
        if (isLogged) host.logEvent(WorldEvent.of(WorldEvent.RESUME, "continues"));
        host.resume();
    }

    private final class FastProcess implements FastHeartbeats.Process {

        @Override
        public FastPathAccess member() {
            return Objects.requireNonNull(membership).fastPathAccess();
        }

        @Override
        public boolean isReady() {
            return !exited && membership != null && membership.isIdle();
        }

        @Override
        public boolean hasExactClock() {
            return host.clock().skewNanos() == 0;
        }

        @Override
        public long nowMillis() {
            return host.clock().millis();
        }

        @Override
        public void applyLater(List<Effect> effects) {
            Runnable apply = () -> Objects.requireNonNull(membership).applyEffects(effects);
            Objects.requireNonNull(sender).accept(new NodeActor.TaskCompleted(apply));
        }
    }
}
