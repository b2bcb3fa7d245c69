package hearsay.simulations.scenario;

import hearsay.node.proxy.OldConnections;
import hearsay.simulations.fault.Latency;
import hearsay.simulations.fault.Quantities;
import hearsay.simulations.scenario.ClusterReader.SentinelGroup;
import hearsay.simulations.syntax.ScenarioSection;
import hearsay.simulations.syntax.VersionParser;
import hearsay.simulations.world.HeartbeatMode;
import hearsay.simulations.world.Layout;
import hearsay.simulations.world.Location;
import hearsay.simulations.world.ManagedPlan;
import hearsay.simulations.world.ObservedNode;
import hearsay.simulations.world.RulesPlan;
import hearsay.simulations.world.SentinelPlan;
import hearsay.simulations.world.WorldPlan;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/// Parses the `world` section of a scenario file.
///
/// ```
/// world {
///   masters = 3, replicas = 1, node-timeout = 2s, first-port = 7000, nat = no
///   machines = 3, zones = a b c        default: one machine per process
///   nodes { 7000 { slots = 0-9999 } }  see NodesReader
///   like = "nodes.txt"                 see ClusterModelReader
///   version = redis-7.2
///   rules = redis                      or a class; see RulesPlan
///   heartbeats = exact                 or fast, the default from 80 nodes
///   redis-conf { appendonly = yes }    see DirectiveReader
///   network {
///     latency = 100us..1ms, between-zones = 2ms
///     loss = 0, duplication = 0, reordering = 0, bandwidth = 0
///   }
///   disk { sync = 1ms, flush = 30s, file-system = ext4 }
///   clocks { offset = 0s, drift = 0 }
///   managed { down-after = 2s, old-connections = close, endpoint = relay }
///   data = 20gb, dns {}, kubernetes {}    see PlatformReader
///   sentinels {
///     count = 0, quorum = 1, down-after = 2s, failover-timeout = 3m, parallel-syncs = 1
///     priorities = "100 100", clients-know = 1, machines = [], zones = []
///     sentinel-conf = []               see DirectiveReader
///   }
/// }
/// ```
final class WorldReader {

    private static final String VERSION_DIRECTIVE = "hearsay-version";

    private WorldReader() {}

    /// @param scenario the scenario's file name
    /// @param clusterReader reads the real cluster that `like` refers to
    static WorldPlan read(ScenarioSection world, String scenario, ClusterReader clusterReader) {
        var defaults = WorldPlan.DEFAULT;
        boolean isStandalone = world.flag("standalone", false);
        int statedMasters =
                world.integer(
                        "masters", isStandalone || world.has("managed") ? 1 : defaults.masters());
        int statedReplicas = world.integer("replicas", defaults.replicas());
        int firstPort = world.integer("first-port", defaults.firstPort());
        boolean nat = world.flag("nat", defaults.nat());
        int machines = world.integer("machines", defaults.layout().machines());
        var model = ClusterModelReader.read(world, scenario, clusterReader, firstPort);
        var nodeTimeout =
                world.duration("node-timeout", model.nodeTimeout().orElse(defaults.nodeTimeout()));
        List<ObservedNode> modelNodes = model.nodes();
        Optional<SentinelGroup> group = model.group();
        int masters = group.isPresent() ? 1 : statedMasters;
        int replicas = group.map(real -> real.priorities().size()).orElse(statedReplicas);
        var zones = world.read("zones", ClusterModelReader.zones(model), WorldReader::parseZones);
        var version = world.read("version", model.version(), VersionParser::parse);
        ScenarioSection nodes = world.section("nodes");
        ScenarioSection redisConf = world.section("redis-conf");
        var statedDirectives = DirectiveReader.readRedisConf(redisConf, version);
        var observedNodes =
                modelNodes.isEmpty()
                        ? NodesReader.read(nodes, masters, replicas, firstPort, version)
                        : NodesReader.readFromModel(
                                model, statedDirectives.keySet(), world, nodes, firstPort, version);
        var directives = ClusterModelReader.override(model.directives(), statedDirectives.keySet());
        directives.putAll(statedDirectives);
        version.ifPresent(serverVersion -> directives.put(VERSION_DIRECTIVE, serverVersion.id()));

        var heartbeats =
                world.read("heartbeats", defaults.heartbeats(), WorldReader::parseHeartbeats);

        ScenarioSection network = world.section("network");
        var latency = network.read("latency", defaults.latency(), Latency::parse);
        var betweenZones =
                network.has("between-zones")
                        ? Optional.of(network.read("between-zones", latency, Latency::parse))
                        : Optional.<Latency>empty();
        double loss = network.fraction("loss", defaults.loss());
        double duplication = network.fraction("duplication", defaults.duplication());
        double reordering = network.fraction("reordering", defaults.reordering());
        long bandwidth = network.read("bandwidth", defaults.bandwidth(), Quantities::parseBytes);
        network.close();

        ScenarioSection disk = world.section("disk");
        var sync = disk.read("sync", defaults.sync(), Latency::parse);
        var flush = disk.duration("flush", defaults.flush());
        var fileSystem = disk.enumValue("file-system", defaults.fileSystem());
        disk.close();

        ScenarioSection clocks = world.section("clocks");
        var offset = clocks.duration("offset", defaults.clockOffset());
        double drift = clocks.number("drift", defaults.clockDrift());
        clocks.close();

        ScenarioSection sentinels = world.section("sentinels");
        var sentinelDefaults = defaults.sentinelPlan();
        int sentinelCount =
                group.map(SentinelGroup::sentinels)
                        .orElse(sentinels.integer("count", sentinelDefaults.sentinels()));
        int quorum =
                sentinels.integer(
                        "quorum",
                        group.map(SentinelGroup::quorum)
                                .orElse(
                                        sentinelCount == 0
                                                ? sentinelDefaults.quorum()
                                                : sentinelCount / 2 + 1));
        var downAfter =
                sentinels.duration(
                        "down-after", group.map(SentinelGroup::downAfter).orElse(nodeTimeout));
        var failoverTimeout =
                sentinels.duration(
                        "failover-timeout",
                        group.map(SentinelGroup::failoverTimeout)
                                .orElse(sentinelDefaults.failoverTimeout()));
        int parallelSyncs = sentinels.integer("parallel-syncs", sentinelDefaults.parallelSyncs());
        var priorities =
                sentinels.read(
                        "priorities",
                        group.map(SentinelGroup::priorities).orElse(sentinelDefaults.priorities()),
                        WorldReader::parsePriorities);
        int sentinelsPerClient = sentinels.integer("clients-know", Math.max(1, sentinelCount));
        var sentinelOptions =
                Stream.concat(
                                group.stream().flatMap(real -> real.options().stream()),
                                DirectiveReader.readSentinelConf(sentinels).stream())
                        .toList();
        var sentinelPlaces =
                sentinels
                        .build(() ->
                                readPlaces(
                                        sentinels,
                                        sentinelCount,
                                        group.map(SentinelGroup::places).orElse(List.of())))
                        .orElse(List.of());
        sentinels.close();
        var sentinelPlan =
                world.build(() ->
                                new SentinelPlan(
                                        sentinelCount,
                                        quorum,
                                        downAfter,
                                        failoverTimeout,
                                        parallelSyncs,
                                        priorities,
                                        sentinelsPerClient,
                                        sentinelOptions))
                        .orElse(SentinelPlan.NONE);
        var managed = readManaged(world, nodeTimeout);
        var layout =
                world.build(() -> new Layout(machines, zones, betweenZones, sentinelPlaces))
                        .orElse(Layout.NONE);
        if (sentinelCount > 0) {
            if (modelNodes.isEmpty() || group.isPresent())
                NodesReader.checkUnderSentinels(nodes, firstPort, masters * (1L + replicas));
            else
                world.errors()
                        .add(
                                world.originOf("like"),
                                "like copies a cluster, so it cannot be combined with sentinels; remove one of them");
        }
        boolean limitsMemory =
                world.has("memory")
                        || observedNodes.stream()
                                .anyMatch(node -> node.overrides().memory().isPresent());
        var data =
                CopiedData.read(
                        world, scenario, redisConf, model, limitsMemory, directives.keySet());
        directives.putAll(data.directives());
        var platform =
                PlatformReader.read(world, data.plan(), sentinelCount == 0 && !world.has("managed"))
                        .withStandalone(isStandalone)
                        .withRules(world.read(RulesPlan.KEY, defaults.rules(), RulesPlan::parse))
                        .copying(
                                ClusterModelReader.originalOf(
                                        model, world, nodeTimeout, statedDirectives, data.notes()));
        world.close();

        Optional<WorldPlan> plan =
                world.build(() ->
                        validatePlacement(
                                new WorldPlan(
                                        observedNodes.isEmpty()
                                                ? masters
                                                : ObservedNode.masterCount(observedNodes),
                                        observedNodes.isEmpty() || sentinelCount > 0
                                                ? replicas
                                                : ObservedNode.replicasPerMaster(observedNodes),
                                        nodeTimeout,
                                        firstPort,
                                        directives,
                                        nat,
                                        latency,
                                        loss,
                                        duplication,
                                        reordering,
                                        bandwidth,
                                        sync,
                                        flush,
                                        fileSystem,
                                        offset,
                                        drift,
                                        sentinelPlan,
                                        observedNodes,
                                        layout,
                                        heartbeats,
                                        managed,
                                        platform)));
        return plan.orElse(defaults);
    }

    /// Reads the machine and the zone of each Sentinel, which replace those of a copied group.
    private static List<Location> readPlaces(
            ScenarioSection sentinels, int count, List<Location> copied) {
        List<String> machines = sentinels.lines("machines");
        List<String> zones = sentinels.lines("zones");
        if (machines.isEmpty() && zones.isEmpty()) return copied;
        if (Stream.of(machines, zones).anyMatch(names -> !names.isEmpty() && names.size() != count))
            throw new IllegalArgumentException(
                    "expected one name for each of the %s Sentinels, as in machines = [db1, db1, db2]"
                            .formatted(count));
        return IntStream.range(0, count)
                .mapToObj(i ->
                        new Location(
                                machines.isEmpty() ? "" : machines.get(i),
                                zones.isEmpty() ? "" : zones.get(i)))
                .toList();
    }

    private static Optional<ManagedPlan> readManaged(ScenarioSection world, Duration nodeTimeout) {
        if (!world.has("managed")) return Optional.empty();
        ScenarioSection section = world.section("managed");
        var downAfter = section.duration("down-after", nodeTimeout);
        var oldConnections = section.enumValue("old-connections", OldConnections.CLOSE);
        boolean usesDns = PlatformReader.isSecond(section, "endpoint", "relay", "dns");
        section.close();
        return section.build(() -> new ManagedPlan(downAfter, oldConnections, usesDns));
    }

    /// @throws IllegalArgumentException if the nodes cannot be placed as specified
    private static WorldPlan validatePlacement(WorldPlan plan) {
        plan.locations();
        PlatformReader.check(plan);
        return plan;
    }

    /// Parses a list of zone names, or a count of zones that are then named 1, 2, 3.
    static List<String> parseZones(String text) {
        List<String> names = new ArrayList<>(List.of(text.strip().split("\\s+")));
        if (names.size() > 1 || !text.strip().matches("[0-9]{1,5}")) {
            for (String name : names)
                if (!name.matches("[A-Za-z0-9_.-]+"))
                    throw new IllegalArgumentException(
                            "'%s' is not a zone; expected a number of zones, or their names separated by spaces"
                                    .formatted(name));
            return names;
        }
        names.clear();
        for (int i = 1; i <= Integer.parseInt(text.strip()); i++) names.add(Integer.toString(i));
        return names;
    }

    private static Optional<HeartbeatMode> parseHeartbeats(String text) {
        return Optional.of(
                ScenarioSection.parseChoice(
                        text, "mode", HeartbeatMode.values(), HeartbeatMode::toString));
    }

    private static List<Integer> parsePriorities(String text) {
        List<Integer> priorities = new ArrayList<>();
        for (String token : text.strip().split("\\s+")) {
            if (!token.matches("[0-9]{1,9}"))
                throw new IllegalArgumentException(
                        "'" + token + "' is not a priority; expected numbers separated by spaces");
            priorities.add(Integer.valueOf(token));
        }
        return List.copyOf(priorities);
    }
}
