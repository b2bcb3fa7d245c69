package hearsay.simulations.simulator.world;

import hearsay.gossip.member.NodesConf;
import hearsay.gossip.model.Address;
import hearsay.gossip.model.NodeId;
import hearsay.gossip.topology.ClusterPlan;
import hearsay.gossip.topology.NodesConfGenerator;
import hearsay.node.disk.AtomicFile;
import hearsay.node.durable.ConfigWriter;
import hearsay.node.fault.ClientFaults;
import hearsay.rules.ProtocolRules;
import hearsay.sentinel.model.Milestone;
import hearsay.simulations.faults.testbed.Fact;
import hearsay.simulations.observer.eventlog.EventLog;
import hearsay.simulations.observer.eventlog.SentinelMilestoneEvent;
import hearsay.simulations.observer.eventlog.WorldEvent;
import hearsay.simulations.observer.protocol.Wiretap;
import hearsay.simulations.simulator.world.binary.ServerException;
import hearsay.simulations.simulator.world.binary.ServerLaunch;
import hearsay.simulations.simulator.world.doubt.Doubt;
import hearsay.simulations.simulator.world.doubt.Doubt.Kind;
import hearsay.simulations.simulator.world.doubt.Doubts;
import hearsay.simulations.simulator.world.memory.MemoryReport;
import hearsay.simulations.simulator.world.network.Dns;
import hearsay.simulations.simulator.world.network.Network;
import hearsay.simulations.simulator.world.scheduler.EventQueue;
import hearsay.simulations.simulator.world.scheduler.Simulation;
import hearsay.simulations.syntax.InvalidScenarioException;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.random.RandomGenerator;
import java.util.random.RandomGeneratorFactory;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/// A whole cluster in one thread, built from a plan and a seed. Every node is the real actor, and
/// everything around it is simulated. The same plan and seed produce the same history, byte for
/// byte.
public final class World implements AutoCloseable {

    private static final long NANOS_PER_MILLI = 1_000_000;
    private static final int BUS_PORT_OFFSET = 10_000;

    /// A milestone reached by a Sentinel.
    ///
    /// @param nanos the time since the world began
    /// @param sentinel the name of its host
    public record MilestoneRecord(long nanos, String sentinel, Milestone milestone) {}

    private final Simulation simulation;
    private final Network network;
    private @Nullable Wiretap wiretap;
    private long interruptNanos = Long.MAX_VALUE;
    private final EventLog eventLog;
    private final WorldPlan plan;
    private final ProcessBehavior behavior;
    private final Aging aging;
    private final Optional<RulesMonitor> rulesMonitor;
    private final InfrastructureSetup infrastructure;
    private final Map<Integer, Host> hosts = new LinkedHashMap<>();
    private final Map<Integer, Host> sentinels = new LinkedHashMap<>();
    private final Map<Integer, ClientProcess> workers = new TreeMap<>();
    private final SortedMap<Integer, Location> locations;
    private final Map<Integer, Address> addresses = new HashMap<>(); // never iterated
    private final List<MilestoneRecord> milestones = new ArrayList<>();
    private final List<MemoryLimiter> memoryLimiters = new ArrayList<>();
    private final CostLedger costLedger;
    private final String directives;
    private final ClientFaults clientFaults;
    private final @Nullable ManagedService managedService;
    private final @Nullable Dns dns;
    private @Nullable ControlPlane controlPlane;
    private int movedCount;

    /// Whether [#beginScenario] has been called.
    private boolean hasBegun;

    private @Nullable ReplicationLag lag;

    private long beginNanos;

    /// Cache of parsed lines, shared by the initial nodes.conf files of all nodes, which are nearly
    /// identical.
    private final Map<String, NodesConf.Entry> parsedLines = new HashMap<>(); // never iterated

    /// The initial nodes.conf contents of a large world, kept as objects because as text they would
    /// be millions of lines.
    private @Nullable NodesConfGenerator initialNodesConfs;

    public World(WorldPlan plan, long seed) {
        this(plan, seed, ProcessBehavior.DEFAULT);
    }

    public World(WorldPlan plan, long seed, ProcessBehavior behavior) {
        this(plan, seed, behavior, LoadScale.FULL, Aging.YOUNG);
    }

    public World(
            WorldPlan plan, long seed, ProcessBehavior behavior, LoadScale scale, Aging aging) {
        this.aging = aging;
        costLedger = new CostLedger(scale);
        plan.requireApplicableRules();
        this.plan = plan;
        this.behavior = behavior;
        simulation = new Simulation(seed);
        costLedger.onOverflow(_ -> simulation.halt());
        rulesMonitor = plan.rules().map(rules -> new RulesMonitor(rules, eventQueue(), seed));
        infrastructure = new InfrastructureSetup(plan);
        network = new Network(simulation.eventQueue(), simulation.nextRandom());
        infrastructure.configureNetwork(network);
        eventLog = new EventLog(simulation.eventQueue()::nanos);
        directives = formatDirectives(plan.directives());
        dns =
                plan.hasNames()
                        ? new Dns(
                                plan.platform().dns(), eventQueue(), new StaleNameLogger(eventLog))
                        : null;
        // Not split from the simulation's generator, which would change the history of every seed.
        clientFaults =
                new ClientFaults(
                        RandomGeneratorFactory.of("L64X128MixRandom").create(~seed),
                        this::commandLogMillis);
        var topology = new ClusterPlan(plan.masters(), plan.replicas(), plan.firstPort(), true);
        if (!isCluster()) createReplicationGroups(topology);
        else if (plan.observedNodes().isEmpty()) createCluster(topology);
        else createFromObservedNodes(plan.observedNodes());
        locations = plan.locations();
        infrastructure.applyPlacement(network, locationsByIp());
        try {
            start(simulation.nextRandom());
        } catch (ServerException | InvalidScenarioException e) {
            close();
            throw e;
        }
        managedService =
                plan.managed()
                        .map(managed ->
                                new ManagedService(
                                        managed,
                                        plan.platform().loopback(),
                                        Login.ofClients(plan),
                                        hosts(),
                                        network,
                                        dns,
                                        eventQueue(),
                                        eventLog))
                        .orElse(null);
        parsedLines.clear();
        initialNodesConfs = null;
    }

    /// Ends the boot, once all nodes are serving. This is time 0 of all output. From now on data
    /// takes time, and Kubernetes supervises the processes.
    public void beginScenario() {
        if (hasBegun) return;
        eventLog.markScenarioStart();
        if (plan.platform().data().isPresent()) hosts.values().forEach(World::saveIfConfigured);
        aging.ageSnapshots(this);
        hasBegun = true;
        if (!plan.platform().hasDataOrKubernetes()) return;
        beginNanos = nanos();
        ActivityLogger.attach(hosts(), eventQueue(), eventLog);
        if (plan.platform().data().isPresent()) lag = ReplicationLag.watch(hosts(), eventQueue());
        if (dns != null && plan.platform().kubernetes().isPresent())
            controlPlane =
                    new ControlPlane(
                            plan, hosts(), sentinels(), network, dns, simulation, eventLog);
    }

    /// The test kit's command log has wall-clock times.
    private long commandLogMillis() {
        return plan.platform().loopback().isPresent()
                ? VirtualClock.START_MILLIS + nanos() / NANOS_PER_MILLI
                : eventLog.clock().millis(nanos());
    }

    /// Starts to sample the nodes' memory and to enforce its limit, if the plan asks for that.
    public void watchMemory() {
        if (!plan.computesMemory()) return;
        for (var host : hosts()) memoryLimiters.add(MemoryLimiter.attach(host, plan, eventQueue()));
    }

    public MemoryReport memoryReport() {
        return MemoryLimiter.report(memoryLimiters);
    }

    /// Lets all further work take no time.
    public void waiveCosts() {
        costLedger.setWaived(true);
    }

    /// Runs for a time in which commands and connections cost nothing.
    public void runWithoutCosts(long nanos) {
        costLedger.setWaived(true);
        runFor(nanos);
        costLedger.setWaived(false);
    }

    public LoadScale loadScale() {
        return costLedger.scale();
    }

    /// Returns whether the real connections behind the simulated ones have exceeded `maxclients`.
    public boolean hasHiddenRejection() {
        return costLedger.hasHiddenRejection();
    }

    /// Returns the overflow that has stopped this world.
    public Optional<QueueOverflow> queueOverflow() {
        return costLedger.overflow();
    }

    public void onQueueOverflow(Consumer<QueueOverflow> listener) {
        costLedger.onOverflow(listener);
    }

    /// Returns each command or script that has a duration and never ran.
    public List<String> unusedDurations() {
        return costLedger.unusedNames();
    }

    /// Returns the time of [#beginScenario] in a world with declared data or Kubernetes.
    public long beginNanos() {
        return beginNanos;
    }

    /// Returns the peaks of the [ReplicationLag]; none without `data` or a modelled replica.
    public List<ReplicationLag.Peak> replicationLagPeaks() {
        return lag == null ? List.of() : lag.peaks();
    }

    /// Declared data is older than the scenario, so a node with save points has saved it.
    private static void saveIfConfigured(Host host) {
        var components = host.components();
        if (components != null && !components.server().settings().storage().savePoints().isEmpty())
            components.storage().save();
    }

    private Map<String, Location> locationsByIp() {
        Map<String, Location> byIp = new LinkedHashMap<>();
        for (var host : processes()) byIp.put(host.ip(), locationOf(host));
        return byIp;
    }

    /// Gives a host an unused address when its process next starts. Connections to the old one then
    /// time out.
    public void moveAtNextStart(Host host) {
        host.beforeNextStart(() -> {
            String address = PodAddresses.freshAddress(++movedCount);
            network.releaseAddress(host.address().ip());
            network.assignAddress(host.ip(), address, port -> port);
            host.setAddress(address);
            host.logEvent(
                    WorldEvent.of(WorldEvent.FAULT, "has the new address " + address)
                            .with(Fact.Kind.ADDRESS_CHANGED));
        });
    }

    /// Returns the machine and zone of a host.
    public Location locationOf(Host host) {
        return Objects.requireNonNull(locations.get(host.port()));
    }

    private void createCluster(ClusterPlan topology) {
        var generator =
                new NodesConfGenerator(
                        topology,
                        planned -> infrastructure.announcedAddress(address(planned.port())),
                        simulation.nextRandom());
        for (var planned : topology.nodes()) {
            var host = addHost(planned.port(), false);
            if (plan.heartbeatMode() == HeartbeatMode.FAST) initialNodesConfs = generator;
            else host.writeFile(Host.NODES_CONF, generator.of(planned.port()).text());
            eventLog.names().put(new NodeId(generator.idOf(planned.port())), host.name());
            randomizeClock(host.clock(), simulation.nextRandom());
        }
    }

    /// Creates the nodes of a real cluster, each with its own nodes.conf.
    private void createFromObservedNodes(List<ObservedNode> nodes) {
        long epoch = nodes.stream().mapToLong(ObservedNode::configEpoch).max().orElse(0);
        for (int i = 0; i < nodes.size(); i++) {
            var entries = new ArrayList<NodesConf.Entry>();
            for (int k = 0; k < nodes.size(); k++) {
                var address = infrastructure.announcedAddress(addressOf(plan.firstPort() + k));
                var shard = nodes.get(ObservedNode.shardOf(k, nodes)).id();
                entries.add(nodes.get(k).toConfEntry(address, shard, k == i));
            }
            var host = addHost(plan.firstPort() + i, false);
            host.writeFile(Host.NODES_CONF, new NodesConf(entries, epoch, 0).text());
            eventLog.names().put(nodes.get(i).id(), host.name());
            randomizeClock(host.clock(), simulation.nextRandom());
        }
    }

    /// Creates masters, their replicas, and any Sentinels, which know only the masters' addresses.
    private void createReplicationGroups(ClusterPlan topology) {
        for (var planned : topology.nodes()) {
            var host = addHost(planned.port(), false);
            var conf = new StringBuilder(directives(host));
            if (plan.platform().loopback().isEmpty()) conf.append(priorityDirective(host));
            planned.masterPort()
                    .map(World::addressOf)
                    .ifPresent(master ->
                            conf.append(
                                    "replicaof %s %s\n"
                                            .formatted(
                                                    infrastructure.configuredHost(master),
                                                    master.port())));
            host.writeFile(Host.REDIS_CONF, conf.toString());
            randomizeClock(host.clock(), simulation.nextRandom());
        }
        var masters = new StringBuilder();
        for (int group = 0; group < plan.masters(); group++) {
            var master = addressOf(plan.firstPort() + group);
            masters.append(
                    plan.sentinelPlan()
                            .monitorConfig(
                                    plan.masterName(group),
                                    infrastructure.configuredHost(master),
                                    master.port()));
        }
        for (int i = 0; i < plan.sentinelPlan().sentinels(); i++) {
            int port = SentinelPlan.FIRST_PORT + i;
            var host = addHost(port, true);
            String conf =
                    SentinelPlan.baseConfig(host.ip(), port)
                            + infrastructure.sentinelAnnounceDirectives(host.address())
                            + masters
                            + sentinelDirectives()
                            + plan.platform().loopback().map(LoopbackPlan::sentinelConf).orElse("");
            host.writeFile(Host.SENTINEL_CONF, conf);
            randomizeClock(host.clock(), simulation.nextRandom());
        }
    }

    /// Returns the line for a node's entry in `priorities`, or for the default priority. It is
    /// empty if `redis-conf` sets the priority and `priorities` does not.
    private String priorityDirective(Host host) {
        int replica = host.port() - plan.firstPort() - plan.masters();
        boolean isListed = replica >= 0 && replica < plan.sentinelPlan().priorities().size();
        var own = plan.directivesOf(host.port());
        if (!isListed && (own.containsKey("replica-priority") || own.containsKey("slave-priority")))
            return "";
        return "replica-priority " + plan.sentinelPlan().priority(replica) + "\n";
    }

    /// Returns the redis-conf directives that also apply to Sentinels.
    private String sentinelDirectives() {
        var parsedLines = new StringBuilder();
        for (String name : List.of("hearsay-version", "hearsay-rules")) {
            String value = plan.directives().get(name);
            if (value == null) continue;
            // Without its name, a further value would be a directive of its own.
            for (String each : WorldPlan.valuesOf(value))
                parsedLines.append(name).append(' ').append(each).append('\n');
        }
        return parsedLines.toString();
    }

    private Host addHost(int port, boolean isSentinel) {
        var rng = simulation.nextRandom();
        var host =
                new Host(
                        address(port),
                        eventQueue(),
                        simulation.nextRandom(),
                        eventLog,
                        launcher(port, isSentinel, rng));
        host.disk()
                .withSpeed(infrastructure.diskSpeed())
                .withFlushDelay(plan.hardware().flush())
                .withFileSystem(plan.hardware().fileSystem());
        infrastructure.configureNat(network, host.address());
        if (dns != null && plan.platform().kubernetes().isPresent())
            dns.register(plan.podName(port), host.ip());
        host.clock().onChange(network::onClockChanged);
        (isSentinel ? sentinels : hosts).put(port, host);
        return host;
    }

    private Host.ProcessLauncher launcher(int port, boolean isSentinel, RandomGenerator rng) {
        var servers = plan.servers();
        var initial = plan.programOf(port);
        if (initial.isEmpty()) return isSentinel ? sentinel(rng) : node(rng);
        var context =
                new BinaryProcess.Context(
                        plan, simulation, network, dns, eventLog, clientFaults, this::reached);
        var loopback = plan.platform().loopback();
        var observation =
                new ServerLaunch.Observation(
                        isSentinel ? List.of() : Login.ofObserver(plan, port).arguments(),
                        loopback.isPresent());
        List<String> masterNames =
                IntStream.range(0, plan.masters()).mapToObj(plan::masterName).toList();
        return host ->
                new BinaryProcess(
                        host,
                        context,
                        new ServerLaunch(
                                host.version()
                                        .flatMap(servers::find)
                                        .or(host::program)
                                        .orElse(initial.get()),
                                host.name(),
                                SimulatedConfigFiles.DATA_DIR,
                                isCluster() ? Optional.of(directives(host)) : Optional.empty(),
                                host.addedDirectives(),
                                isSentinel ? masterNames : List.of(),
                                host.startCount(),
                                rng.nextLong(),
                                observation));
    }

    private Host.ProcessLauncher node(RandomGenerator rng) {
        return host ->
                new SimulatedNode(
                        host,
                        simulation,
                        network,
                        dns,
                        declaredData(host),
                        plan.capacityOf(host.port()),
                        costLedger,
                        clientFaults,
                        plan.heartbeatMode(),
                        behavior,
                        customRulesOf(host),
                        rng,
                        isCluster() ? directives(host) : null,
                        file -> loadNodesConf(host, file));
    }

    private Optional<ProtocolRules> customRulesOf(Host host) {
        if (!plan.followsRules(host.port())) return Optional.empty();
        return rulesMonitor.map(monitor -> monitor.newInstance(host.name()));
    }

    private SimulatedData declaredData(Host host) {
        var data = plan.platform().data().orElse(DataPlan.EMPTY);
        return new SimulatedData(
                data, loadScale().omittedBytesPerSecond(), host, this::hosts, () -> hasBegun);
    }

    private @Nullable NodesConf loadNodesConf(Host host, AtomicFile file)
            throws NodesConf.CorruptFileException, IOException {
        if (initialNodesConfs != null) return initialNodesConfs.of(host.port());
        String text = ConfigWriter.load(file);
        if (text.isEmpty()) return null;
        return NodesConf.parse(text, host.startCount() == 1 ? parsedLines : new HashMap<>());
    }

    private Host.ProcessLauncher sentinel(RandomGenerator rng) {
        return host ->
                new SimulatedSentinel(
                        host,
                        simulation,
                        network,
                        dns,
                        clientFaults,
                        behavior.sentinelRules(),
                        customRulesOf(host),
                        rng,
                        milestone -> reached(host, milestone));
    }

    /// Returns the 0-based index of the master group to which a node initially belonged.
    public int groupOf(Host node) {
        return (node.port() - plan.firstPort()) % plan.masters();
    }

    private boolean isCluster() {
        return plan.isCluster();
    }

    private String formatDirectives(SortedMap<String, String> directives) {
        var text = new StringBuilder();
        directives.forEach((name, values) -> {
            if (ModelledDirectives.isWithheld(name, plan)) return;
            for (String value : WorldPlan.valuesOf(values))
                text.append(name).append(' ').append(value).append('\n');
        });
        return text.toString();
    }

    /// Gives a clock a random offset and drift within the plan's limits.
    private void randomizeClock(VirtualClock clock, RandomGenerator rng) {
        long offset = plan.hardware().clockOffset().toNanos();
        if (offset > 0) clock.jump(rng.nextLong(-offset, offset + 1));
        double drift = plan.hardware().clockDrift() * 1e-6;
        if (drift > 0) clock.drift(rng.nextDouble(-drift, drift));
    }

    private void start(RandomGenerator rng) {
        long spreadNanos = aging.nodeSpreadNanos(plan);
        for (var host : hosts.values()) {
            long startDelayNanos = rng.nextLong(spreadNanos);
            if (shouldStart(host))
                eventQueue().after(startDelayNanos, () -> aging.start(host, this, rng));
        }
        for (var host : sentinels.values()) {
            eventQueue().after(rng.nextLong(aging.sentinelSpreadNanos()), host::start);
        }
        runFor(spreadNanos);
    }

    /// Moves away from the tick at which the world became ready, so that a fault at a fixed time
    /// does not meet the timers in the same phase with every seed.
    public void runToRandomPhase() {
        aging.advance(this);
    }

    /// Returns whether the plan starts a process on the host.
    private boolean shouldStart(Host host) {
        var observedNodes = plan.observedNodes();
        return observedNodes.isEmpty()
                || observedNodes.get(host.port() - plan.firstPort()).isRunning();
    }

    /// Returns an interned address, shared by all views, because addresses are compared by identity
    /// first.
    private Address address(int port) {
        return addresses.computeIfAbsent(port, World::addressOf);
    }

    private static Address addressOf(int number) {
        var ip = "10.%s.%s.%s".formatted(number >> 16, (number >> 8) & 0xff, number & 0xff);
        return new Address(ip, number, 0, number + BUS_PORT_OFFSET, "");
    }

    public EventQueue eventQueue() {
        return simulation.eventQueue();
    }

    public Simulation simulation() {
        return simulation;
    }

    public Network network() {
        return network;
    }

    /// Returns the wiretap between all nodes and Sentinels. It is installed on first use.
    public Wiretap wiretap() {
        if (wiretap != null) return wiretap;
        var created = new Wiretap(this, this::nanos, eventQueue()::after);
        Map<String, Integer> portsByIp = new LinkedHashMap<>();
        for (var host : processes()) portsByIp.put(host.ip(), host.port());
        network.setWiretap(created, portsByIp);
        wiretap = created;
        return created;
    }

    public EventLog eventLog() {
        return eventLog;
    }

    /// Returns the monitor of a user's rules, if the plan has any.
    public Optional<RulesMonitor> rulesMonitor() {
        return rulesMonitor;
    }

    public WorldPlan plan() {
        return plan;
    }

    /// Returns the client faults and the command log of all processes. The log's times are
    /// milliseconds since the scenario's start, or since the epoch with a [LoopbackPlan].
    public ClientFaults clientFaults() {
        return clientFaults;
    }

    /// Returns the service in front of a managed primary; null in other worlds.
    public @Nullable ManagedService managedService() {
        return managedService;
    }

    /// Returns the name service; null if nothing has a name.
    public @Nullable Dns dns() {
        return dns;
    }

    /// Returns the world's Kubernetes; null if it has none, or before [#beginScenario].
    public @Nullable ControlPlane controlPlane() {
        return controlPlane;
    }

    /// Returns the ways in which this run has differed from real servers, or from its input.
    public List<Doubt> doubts() {
        List<Doubt> doubts = new ArrayList<>(PlanDoubts.of(plan));
        queueOverflow().ifPresent(overflow -> doubts.add(Kind.NO_RESULT.of(overflow.describe())));
        rulesMonitor.ifPresent(monitor -> doubts.addAll(monitor.doubts()));
        for (Host host : hosts.values()) doubts.addAll(host.doubts());
        for (String name : unusedDurations())
            doubts.add(
                    Kind.UNUSED_DURATION.about(
                            name,
                            "The duration of '%s' had no effect, because no node with that duration ran it. Check its name."
                                    .formatted(name)));
        return Doubts.ordered(doubts);
    }

    /// Returns whether the longest round of an event loop may or may not cause a failover.
    public boolean cameCloseToFailover() {
        return !plan.isStandalone() && costLedger.cameCloseTo(plan.detectionTimeout());
    }

    /// Returns the declared time of the longest round of any node's event loop.
    public long longestRoundNanos() {
        return costLedger.longestRoundNanos();
    }

    /// Returns the nodes in port order.
    public List<Host> hosts() {
        return List.copyOf(hosts.values());
    }

    /// Returns the Sentinels in port order; empty in a cluster.
    public List<Host> sentinels() {
        return List.copyOf(sentinels.values());
    }

    /// All nodes and Sentinels.
    public List<Host> processes() {
        var all = new ArrayList<>(hosts.values());
        all.addAll(sentinels.values());
        return all;
    }

    /// Returns the client process with the given number, creating it on first use.
    public ClientProcess worker(int number) {
        return workers.computeIfAbsent(number, key -> new ClientProcess(key, simulation, eventLog));
    }

    /// Returns the client processes created so far, ordered by number.
    public List<ClientProcess> workers() {
        return List.copyOf(workers.values());
    }

    /// Returns the Sentinel milestones that invariants check, in order.
    public List<MilestoneRecord> reached() {
        return Collections.unmodifiableList(milestones);
    }

    private void reached(Host host, Milestone milestone) {
        milestones.add(new MilestoneRecord(nanos(), host.name(), milestone));
        eventLog.note(host.name(), new SentinelMilestoneEvent(milestone));
    }

    /// Returns the node or Sentinel on a port.
    ///
    /// @throws IllegalArgumentException if there is none
    public Host host(int port) {
        var host = hosts.getOrDefault(port, sentinels.get(port));
        if (host == null) throw new IllegalArgumentException("no node on port " + port);
        return host;
    }

    /// Nanoseconds since the world began.
    public long nanos() {
        return eventQueue().nanos();
    }

    /// @throws QueueOverflow.StoppedException if a node's queue has passed its limit
    public void runUntil(long nanos) {
        if (nanos >= interruptNanos) {
            simulation.runUntil(interruptNanos);
            interruptNanos = Long.MAX_VALUE;
            throw new InterruptedRunException();
        }
        simulation.runUntil(nanos);
        if (queueOverflow().isPresent())
            throw new QueueOverflow.StoppedException(queueOverflow().get());
    }

    /// Makes [#runUntil] throw an [InterruptedRunException] when it has reached a time.
    public void interruptAt(long nanos) {
        interruptNanos = nanos;
    }

    public void runFor(long nanos) {
        runUntil(nanos() + nanos);
    }

    /// Returns the redis.conf of a node.
    private String directives(Host host) {
        var text = new StringBuilder();
        text.append("port ").append(host.port()).append('\n');
        text.append("bind ").append(host.address().ip()).append('\n');
        text.append("cluster-port ").append(host.address().busPort()).append('\n');
        text.append("protected-mode no\n");
        if (isCluster()) text.append("cluster-enabled yes\n");
        text.append("cluster-node-timeout ").append(plan.nodeTimeout().toMillis()).append('\n');
        text.append(infrastructure.announceDirectives(host.address()));
        text.append(Login.nodeDirectives(plan, host.port()));
        text.append(directives);
        plan.platform().loopback().ifPresent(loopback -> text.append(loopback.redisConf()));
        if (!plan.observedNodes().isEmpty())
            text.append(
                    formatDirectives(
                            plan.observedNodes()
                                    .get(host.port() - plan.firstPort())
                                    .overrides()
                                    .directives()));
        return text.toString();
    }

    @Override
    public void close() {
        for (var host : processes()) {
            var server = host.binary();
            if (server != null) server.kill();
        }
        simulation.close();
    }
}
