package hearsay.simulations.simulator.world;

import hearsay.gossip.topology.ClusterPlan;
import hearsay.node.config.ConfigTokenizer;
import hearsay.node.config.SavePoint;
import hearsay.node.config.StockConfig;
import hearsay.node.version.ServerVersion;
import hearsay.simulations.faults.fault.Topology;
import hearsay.simulations.observer.protocol.ProtocolEvents;
import hearsay.simulations.observer.status.Durability;
import hearsay.simulations.observer.status.Observation;
import hearsay.simulations.observer.status.Observer;
import hearsay.simulations.simulator.world.WorldTopology.Cluster;
import hearsay.simulations.simulator.world.WorldTopology.Managed;
import hearsay.simulations.simulator.world.WorldTopology.Monitored;
import hearsay.simulations.simulator.world.WorldTopology.Standalone;
import hearsay.simulations.simulator.world.binary.ServerPlan;
import hearsay.simulations.simulator.world.binary.ServerProgram;
import hearsay.simulations.simulator.world.doubt.Doubt;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.SortedMap;
import java.util.StringJoiner;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/// The initial state of a world: a formed cluster with all nodes up.
///
/// @param nodeTimeout `cluster-node-timeout`
/// @param firstPort the port of the first master; the other nodes follow, masters first
/// @param observedNodes the nodes of a real cluster to copy, on consecutive ports from the first;
///   if there are any, the numbers in `members` are only descriptive
/// @param layout the placement on machines and zones
/// @param heartbeats empty for the default of the cluster's size; see [#heartbeatMode]
public record WorldPlan(
        WorldTopology members,
        Duration nodeTimeout,
        int firstPort,
        WorldConfig config,
        Hardware hardware,
        List<ObservedNode> observedNodes,
        Layout layout,
        Optional<HeartbeatMode> heartbeats,
        Platform platform) {

    private static final int MAX_PORT = 55535;

    /// The pseudo-shard of the Sentinels, so that they are spread apart like copies of the same
    /// data.
    private static final int SENTINEL_SHARD = -1;

    /// The default plan: three masters with a replica each, as `hearsay up` creates them, on a
    /// fault-free local network.
    public static final WorldPlan DEFAULT = of(3, 1, WorldConfig.STOCK_NODE_TIMEOUT);

    public WorldPlan {
        long nodeCount = members.masters() * (1L + members.replicas());
        if (nodeTimeout.toMillis() < 1)
            throw new IllegalArgumentException("the node timeout is at least 1ms");
        if (firstPort < 1 || firstPort + nodeCount - 1 > MAX_PORT)
            throw new IllegalArgumentException(
                    "ports run from 1 to "
                            + MAX_PORT
                            + ", and that of the bus is 10000 higher: "
                            + nodeCount
                            + " nodes from port "
                            + firstPort
                            + " do not fit");

        observedNodes = List.copyOf(observedNodes);
        Objects.requireNonNull(layout);
    }

    /// Returns a cluster on a fault-free local network.
    public static WorldPlan of(int masters, int replicas, Duration nodeTimeout) {
        return of(new Cluster(masters, replicas), nodeTimeout);
    }

    public static WorldPlan of(WorldTopology members, Duration nodeTimeout) {
        return new WorldPlan(
                members,
                nodeTimeout,
                7000,
                WorldConfig.EMPTY,
                Hardware.DEFAULT,
                List.of(),
                Layout.NONE,
                Optional.empty(),
                Platform.NONE);
    }

    /// Returns one master and its replicas, with Sentinels if the plan has any.
    public static WorldPlan ofSentinels(int replicas, SentinelPlan sentinelPlan) {
        return of(
                sentinelPlan.isNone()
                        ? new Standalone(replicas)
                        : new Monitored(1, replicas, sentinelPlan),
                WorldConfig.STOCK_NODE_TIMEOUT);
    }

    /// Returns the nodes of this plan, without their settings and their environment.
    public Topology topology() {
        var kind =
                switch (members) {
                    case Cluster _ -> Topology.Kind.CLUSTER;
                    case Monitored _ -> Topology.Kind.SENTINEL;
                    case Managed _ -> Topology.Kind.MANAGED;
                    case Standalone _ -> Topology.Kind.STANDALONE;
                };
        return new Topology(
                kind, masters(), replicas(), sentinelPlan().sentinels(), detectionTimeout());
    }

    public int masters() {
        return members.masters();
    }

    /// Returns the number of replicas per master.
    public int replicas() {
        return members.replicas();
    }

    /// Returns the Sentinels, or [SentinelPlan#NONE].
    public SentinelPlan sentinelPlan() {
        return members instanceof Monitored monitored ? monitored.sentinels() : SentinelPlan.NONE;
    }

    public Optional<ManagedPlan> managed() {
        return members instanceof Managed managed
                ? Optional.of(managed.service())
                : Optional.empty();
    }

    public boolean isStandalone() {
        return members instanceof Standalone;
    }

    /// See [WorldConfig#directives].
    public SortedMap<String, String> directives() {
        return config.directives();
    }

    /// Returns the settings of a node and of its Sentinels by their current names, apart from its
    /// addresses and from the stock values that nothing sets.
    public SortedMap<String, String> settingsOf(int port) {
        SortedMap<String, String> settings = new TreeMap<>();
        settings.put(WorldConfig.NODE_TIMEOUT, Long.toString(nodeTimeout.toMillis()));
        if (isCluster()) settings.put("cluster-enabled", "yes");
        if (members instanceof Monitored monitored)
            settings.putAll(monitored.sentinels().settings());
        directivesOf(port)
                .forEach((name, value) -> settings.put(StockConfig.canonicalName(name), value));
        return settings;
    }

    /// Returns the origin of a directive or of a Sentinel's option, for the nodes without a value
    /// of their own.
    public Origin originOf(String setting) {
        String name = StockConfig.canonicalName(setting);
        Origin recorded = config.origins().get(name);
        if (recorded != null) return recorded;
        return settingsOf(firstPort).containsKey(name) ? Origin.USER : Origin.STOCK;
    }

    /// Returns the defaults of the [#modelVersion].
    public StockConfig stock() {
        return new StockConfig(ServerVersion.fromId(modelVersion()).orElse(ServerVersion.DEFAULT));
    }

    /// Returns a copy with an additional redis.conf directive.
    public WorldPlan withDirective(String directive, String value) {
        return withConfig(config.with(directive, value));
    }

    public WorldPlan withConfig(WorldConfig newConfig) {
        return new WorldPlan(
                members,
                nodeTimeout,
                firstPort,
                newConfig,
                hardware,
                observedNodes,
                layout,
                heartbeats,
                platform);
    }

    /// Returns the directives of one node: those of all nodes, overridden by its own.
    public SortedMap<String, String> directivesOf(int port) {
        var all = new TreeMap<>(directives());
        if (!observedNodes.isEmpty())
            all.putAll(observedNodes.get(port - firstPort).overrides().directives());
        return all;
    }

    /// Returns the name of the version that modelled nodes have, unless they set their own.
    public String modelVersion() {
        String stated = directives().getOrDefault("hearsay-version", ServerVersion.DEFAULT.id());
        return ServerVersion.fromId(stated).map(ServerVersion::id).orElse(stated);
    }

    /// Names what the nodes run, such as `the model of redis-7.2.11` or `Valkey 9.1.0`.
    public String describeServers() {
        return describePrograms() + describeRules();
    }

    /// Names what several worlds run, and lists the rules of equal servers together.
    public static String describeServers(List<WorldPlan> worlds) {
        Map<String, Set<String>> rulesByPrefix = new LinkedHashMap<>();
        for (WorldPlan world : worlds) {
            String prefix =
                    world.describePrograms()
                            + (world.rules().isPresent() ? " with the rules " : "");
            Set<String> names = rulesByPrefix.computeIfAbsent(prefix, _ -> new LinkedHashSet<>());
            world.rules().ifPresent(rules -> names.add(rules.toString()));
        }
        return rulesByPrefix.entrySet().stream()
                .map(entry -> entry.getKey() + String.join(", ", entry.getValue()))
                .collect(Collectors.joining(" and "));
    }

    private String describePrograms() {
        return String.join(" and ", servers().describe())
                        .replace("the model", "the model of " + modelVersion())
                + describeOwnServers();
    }

    /// Names a user's rules, as in ` with the rules my.Rules`; "" if there are none.
    public String describeRules() {
        return rules().map(rules -> " with the rules " + rules).orElse("");
    }

    public Optional<RulesPlan> rules() {
        return platform.rules();
    }

    /// Returns whether a node or Sentinel follows a user's rules.
    boolean followsRules(int port) {
        if (rules().isEmpty()) return false;
        List<String> targets = rules().get().targets();
        if (targets.isEmpty()) return true;
        if (port < firstPort || port > lastPort()) return rules().get().ports().contains(port);
        int index = port - firstPort;
        boolean isMaster =
                observedNodes.isEmpty() ? index < masters() : observedNodes.get(index).isMaster();
        return !Collections.disjoint(targets, RulesPlan.namesOfNode(port, isMaster));
    }

    /// @throws hearsay.simulations.syntax.InvalidScenarioException if this world would ignore or
    ///   bypass its rules
    public void requireApplicableRules() {
        if (rules().isEmpty()) return;
        RulesPlan rules = rules().get();
        if (servers().hasRealServers())
            throw RulesPlan.error(
                    "%s changes the model, so it cannot run with real servers; remove the rules or the servers"
                            .formatted(rules));
        if (heartbeatMode() == HeartbeatMode.FAST)
            throw RulesPlan.error(
                    "fast heartbeats would bypass %s; set world.heartbeats=exact".formatted(rules));
        for (int port : rules.ports())
            if (!allPorts().contains(port))
                throw RulesPlan.error(
                        "no node or Sentinel has the port %s; expected one of %s"
                                .formatted(port, allPorts()));
    }

    /// Names the nodes that have their own version or server, as in ` (7003: Redis 7.2.11)`.
    String describeOwnServers() {
        var text = new StringJoiner(", ", " (", ")").setEmptyValue("");
        for (int port : allPorts()) {
            NodeOverrides own = overridesOf(port);
            own.version().ifPresent(version -> text.add(port + ": the model of " + version));
            if (own.server().isPresent())
                text.add(port + ": " + programOf(port).orElseThrow().describe());
        }
        return text.toString();
    }

    /// Returns the settings that only this node or Sentinel has.
    public NodeOverrides overridesOf(int port) {
        int index = port - firstPort;
        return index >= 0 && index < observedNodes.size()
                ? observedNodes.get(index).overrides()
                : NodeOverrides.NONE;
    }

    /// Returns the memory limit of a node in bytes.
    public OptionalLong memoryLimitOf(int port) {
        OptionalLong own = overridesOf(port).memory();
        return own.isPresent() ? own : platform.memory().limit();
    }

    /// Returns whether a run in virtual time computes the memory of the nodes.
    public boolean computesMemory() {
        return (platform.data().isPresent() || limitsMemory()) && !servers().hasRealServers();
    }

    /// Returns whether any node has a memory limit.
    public boolean limitsMemory() {
        return IntStream.rangeClosed(firstPort, lastPort())
                .anyMatch(port -> memoryLimitOf(port).isPresent());
    }

    /// Returns the capacity of a node; empty if its work takes no time.
    public Optional<CapacityPlan> capacityOf(int port) {
        return Optional.of(platform.capacity().overriddenBy(overridesOf(port).capacity()))
                .filter(CapacityPlan::hasCosts);
    }

    /// Returns the share of a node's capacity that the declared writes take.
    public double declaredLoadOf(int port) {
        double rate =
                platform.data()
                        .filter(data -> data.writes() > 0)
                        .map(DataPlan::writeRate)
                        .orElse(0.0);
        return capacityOf(port).map(capacity -> capacity.shareOf(rate)).orElse(0.0);
    }

    /// Returns whether any node has a capacity.
    public boolean hasCapacity() {
        return platform.capacity().hasCosts()
                || observedNodes.stream().anyMatch(node -> node.overrides().capacity().hasCosts());
    }

    public WorldPlan withCapacity(CapacityPlan capacity) {
        return withPlatform(platform.withCapacity(capacity));
    }

    /// Returns a copy whose nodes do all declared work this many times as fast.
    public WorldPlan withCapacityTimes(double factor) {
        List<ObservedNode> nodes = new ArrayList<>();
        for (ObservedNode node : observedNodes)
            nodes.add(
                    new ObservedNode(
                            node.id(),
                            node.master(),
                            node.slots(),
                            node.configEpoch(),
                            node.isRunning(),
                            node.overrides().withCapacityTimes(factor)));
        return new WorldPlan(
                        members,
                        nodeTimeout,
                        firstPort,
                        config,
                        hardware,
                        nodes,
                        layout,
                        heartbeats,
                        platform)
                .withCapacity(platform.capacity().times(factor));
    }

    /// Returns whether a restart can change an address, because nothing else manages or assumes it.
    public boolean allowsNewAddresses() {
        return !hardware.nat()
                && managed().isEmpty()
                && platform.kubernetes().isEmpty()
                && platform.loopback().isEmpty()
                && heartbeatMode() == HeartbeatMode.EXACT;
    }

    /// Returns the names of the events that can occur in this world and that an observer sees.
    public List<String> eventNames(Observer observer) {
        var names = new ArrayList<>(ProtocolEvents.names(topology().kind(), observer));
        platform.kubernetes()
                .ifPresent(pods ->
                        names.addAll(
                                ProtocolEvents.podNames(
                                        !pods.probes().isEmpty(), pods.budget().isPresent())));
        return names;
    }

    /// Returns the time after which a silent master counts as failed.
    public Duration detectionTimeout() {
        return switch (members) {
            case Cluster _ -> nodeTimeout;
            case Monitored monitored -> monitored.sentinels().downAfter();
            case Managed managed -> managed.service().downAfter();
            case Standalone _ -> nodeTimeout;
        };
    }

    /// Returns whether some node refuses writes while it has too few replicas.
    boolean requiresReplicas() {
        return IntStream.rangeClosed(firstPort, lastPort())
                .mapToObj(this::directivesOf)
                .anyMatch(own ->
                        Stream.of("min-replicas-to-write", "min-slaves-to-write")
                                .anyMatch(name -> !own.getOrDefault(name, "0").equals("0")));
    }

    public Durability durabilityOf(int port) {
        return Durability.of(directivesOf(port), hardware.flush(), replicaCount() > 0);
    }

    /// Splits the value of a directive into one value for each line of redis.conf.
    public static List<String> valuesOf(String value) {
        return List.of(value.split("\n", -1));
    }

    /// Splits one of the [#valuesOf] a directive as a server does. An unclosed quote stays part of
    /// one word.
    public static List<String> wordsOf(String value) {
        return Objects.requireNonNullElse(ConfigTokenizer.split(value), List.of(value));
    }

    /// Returns a copy that starts at another port.
    public WorldPlan withFirstPort(int port) {
        return new WorldPlan(
                members,
                nodeTimeout,
                port,
                config,
                hardware,
                observedNodes,
                layout,
                heartbeats,
                platform);
    }

    /// Returns a copy with another layout.
    public WorldPlan withLayout(Layout newLayout) {
        return new WorldPlan(
                members,
                nodeTimeout,
                firstPort,
                config,
                hardware,
                observedNodes,
                newLayout,
                heartbeats,
                platform);
    }

    public WorldPlan withHeartbeats(HeartbeatMode mode) {
        return new WorldPlan(
                members,
                nodeTimeout,
                firstPort,
                config,
                hardware,
                observedNodes,
                layout,
                Optional.of(mode),
                platform);
    }

    /// Returns a copy that simulates a group of the test kit.
    public WorldPlan onLoopback(LoopbackPlan loopback) {
        return withHeartbeats(HeartbeatMode.EXACT).withPlatform(platform.onLoopback(loopback));
    }

    /// Returns a copy in which real servers run.
    public WorldPlan withServers(ServerPlan servers) {
        return withPlatform(platform.withServers(servers));
    }

    public WorldPlan withRules(Optional<RulesPlan> rules) {
        return withPlatform(platform.withRules(rules));
    }

    public WorldPlan withData(DataPlan data) {
        return withPlatform(platform.withData(Optional.of(data)));
    }

    public WorldPlan withoutData() {
        return withPlatform(platform.withData(Optional.empty()));
    }

    public WorldPlan withoutNotesAbout(String subject) {
        Original old = platform.original();
        return withPlatform(
                platform.copying(
                        old.withNotes(
                                old.notes().stream()
                                        .filter(note -> !note.subject().equals(subject))
                                        .toList())));
    }

    public WorldPlan withNotes(List<Doubt> moreNotes) {
        Original old = platform.original();
        List<Doubt> notes = Stream.concat(old.notes().stream(), moreNotes.stream()).toList();
        return withPlatform(platform.copying(old.withNotes(notes)));
    }

    private WorldPlan withPlatform(Platform newPlatform) {
        return new WorldPlan(
                members,
                nodeTimeout,
                firstPort,
                config,
                hardware,
                observedNodes,
                layout,
                heartbeats,
                newPlatform);
    }

    /// Returns what can be seen of this world in virtual time.
    public Set<Observation> observations() {
        return (servers().hasRealServers() ? Observer.SIMULATED_SERVERS : Observer.MODEL)
                .observations(masters());
    }

    public ServerPlan servers() {
        return platform.servers();
    }

    /// Returns the real server with which a node or Sentinel starts; empty if it is modelled.
    public Optional<ServerProgram> programOf(int port) {
        NodeOverrides own = overridesOf(port);
        if (own.choosesServer())
            return own.server()
                    .map(name -> Objects.requireNonNull(servers().named().get(name), name));
        boolean isSentinel = port < firstPort || port > lastPort();
        return servers().programOf(port - (isSentinel ? SentinelPlan.FIRST_PORT : firstPort));
    }

    /// Returns whether the nodes run in cluster mode, rather than standalone, under Sentinels or
    /// behind a managed service.
    public boolean isCluster() {
        return members instanceof Cluster;
    }

    /// Returns the name under which Sentinels monitor a master.
    ///
    /// @param group the 0-based index of the master and its replicas
    public String masterName(int group) {
        return platform.loopback()
                .map(LoopbackPlan::masterName)
                .orElseGet(() -> SentinelPlan.masterName(group));
    }

    /// Returns the mode in effect. Without a cluster there are no heartbeats to approximate. Fast
    /// heartbeats assume fixed addresses and modelled nodes.
    public HeartbeatMode heartbeatMode() {
        if (!isCluster() || platform.kubernetes().isPresent() || servers().hasRealServers())
            return HeartbeatMode.EXACT;
        if (hasCapacity()) return HeartbeatMode.EXACT;
        return heartbeats.orElse(HeartbeatMode.defaultFor(nodeCount()));
    }

    /// Returns the location of each node and Sentinel, by port.
    public SortedMap<Integer, Location> locations() {
        List<Integer> ports = new ArrayList<>();
        List<Integer> shards = new ArrayList<>();
        for (int i = 0; i < nodeCount(); i++) {
            ports.add(firstPort + i);
            shards.add(shardIndexOf(firstPort + i));
        }
        for (int i = 0; i < sentinelPlan().sentinels(); i++) {
            ports.add(SentinelPlan.FIRST_PORT + i);
            shards.add(SENTINEL_SHARD);
        }
        List<Location> stated = new ArrayList<>();
        for (ObservedNode node : observedNodes)
            stated.add(new Location(node.overrides().machine(), node.overrides().zone()));
        while (stated.size() < nodeCount()) stated.add(new Location("", ""));
        stated.addAll(layout.sentinels());
        List<Location> assigned = layout.of(shards, stated);
        SortedMap<Integer, Location> locations = new TreeMap<>();
        for (int i = 0; i < ports.size(); i++) locations.put(ports.get(i), assigned.get(i));
        return locations;
    }

    /// Returns the index of a node's initial master, which is equal for the nodes of one shard.
    public int shardIndexOf(int port) {
        int index = port - firstPort;
        return observedNodes.isEmpty()
                ? index % masters()
                : ObservedNode.shardOf(index, observedNodes);
    }

    /// Returns the name of the pod of a node or Sentinel.
    ///
    /// @throws java.util.NoSuchElementException if the world has no Kubernetes
    public String podName(int port) {
        boolean isSentinel = port < firstPort || port > lastPort();
        int ordinal = port - (isSentinel ? SentinelPlan.FIRST_PORT : firstPort);
        return platform.kubernetes().orElseThrow().podName(ordinal, isSentinel);
    }

    /// Returns whether anything in the world has a name to resolve.
    public boolean hasNames() {
        return platform.kubernetes().isPresent()
                || managed().map(ManagedPlan::usesDns).orElse(false);
    }

    /// Returns the total number of replicas.
    public int replicaCount() {
        if (observedNodes.isEmpty()) return masters() * replicas();
        return (int) observedNodes.stream().filter(node -> !node.isMaster()).count();
    }

    /// Returns the first slot of the shard that initially serves the given slot.
    public int shardOf(int slot) {
        if (isCluster())
            for (var node : observedNodes)
                if (node.slots().contains(slot)) return node.slots().next(0);
        int first = 0;
        if (observedNodes.isEmpty() || !isCluster())
            for (var slotRange : ClusterPlan.splitSlots(masters()))
                if (slotRange.first() <= slot) first = slotRange.first();
        return first;
    }

    /// Returns the total number of nodes.
    public int nodeCount() {
        return observedNodes.isEmpty() ? masters() * (1 + replicas()) : observedNodes.size();
    }

    public int lastPort() {
        return firstPort + nodeCount() - 1;
    }

    /// Returns the ports of the nodes and Sentinels in virtual time.
    public List<Integer> allPorts() {
        return IntStream.concat(
                        IntStream.rangeClosed(firstPort, lastPort()),
                        IntStream.range(0, sentinelPlan().sentinels())
                                .map(index -> SentinelPlan.FIRST_PORT + index))
                .boxed()
                .toList();
    }

    /// Returns the highest value among the nodes of a directive whose unit is seconds.
    public Duration longestSeconds(String directive, int stockSeconds) {
        return Duration.ofSeconds(
                IntStream.rangeClosed(firstPort(), lastPort())
                        .mapToObj(port ->
                                directivesOf(port).getOrDefault(directive, "" + stockSeconds))
                        .mapToLong(Long::parseLong)
                        .max()
                        .orElseThrow());
    }

    public List<SavePoint> savePointsOf(int port) {
        String lines = settingsOf(port).getOrDefault("save", stock().get("save").orElseThrow());
        return SavePoint.parse(valuesOf(lines).stream().map(WorldPlan::wordsOf).toList());
    }
}
