package hearsay.simulations.simulator.run.syntax;

import hearsay.node.proxy.OldConnections;
import hearsay.simulations.faults.fault.Latency;
import hearsay.simulations.faults.fault.Quantities;
import hearsay.simulations.faults.fault.Topology;
import hearsay.simulations.faults.syntax.ScenarioSection;
import hearsay.simulations.faults.syntax.VersionParser;
import hearsay.simulations.simulator.run.syntax.ClusterReader.SentinelGroup;
import hearsay.simulations.simulator.world.Hardware;
import hearsay.simulations.simulator.world.HeartbeatMode;
import hearsay.simulations.simulator.world.Layout;
import hearsay.simulations.simulator.world.Location;
import hearsay.simulations.simulator.world.ManagedPlan;
import hearsay.simulations.simulator.world.NodeOverrides;
import hearsay.simulations.simulator.world.ObservedNode;
import hearsay.simulations.simulator.world.Origin;
import hearsay.simulations.simulator.world.RulesPlan;
import hearsay.simulations.simulator.world.SentinelPlan;
import hearsay.simulations.simulator.world.WorldConfig;
import hearsay.simulations.simulator.world.WorldPlan;
import hearsay.simulations.simulator.world.WorldTopology;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/// Parses the `world` section of a scenario file.
///
/// ```
/// world {
///   masters = 3, replicas = 1, node-timeout = 15s, first-port = 7000, nat = no
///   machines = 3, zones = a b c        default: one machine per process
///   nodes { 7000 { slots = 0-9999 } }  see NodesReader
///   like = "nodes.txt"                 see ClusterModelReader
///   version = redis-7.2.11
///   rules = redis                      or a class; see RulesPlan
///   heartbeats = exact                 or fast, the default from 80 nodes
///   redis-conf { appendonly = yes }    see DirectiveReader
///   network {
///     latency = 100us..1ms, between-zones = 2ms
///     loss = 0, duplication = 0, reordering = 0, bandwidth = 0
///   }
///   disk { sync = 1ms, flush = 30s, file-system = ext4 }
///   clocks { offset = 0s, drift = 0 }
///   managed { down-after = 30s, old-connections = close, endpoint = relay }
///   data = 20gb, dns {}, kubernetes {}    see PlatformReader
///   sentinels {
///     count = 0, quorum = 1, down-after = 30s, failover-timeout = 3m, parallel-syncs = 1
///     priorities = [100, 100], clients-know = 1, machines = [], zones = []
///     sentinel-conf = []               see DirectiveReader
///   }
/// }
/// ```
final class WorldReader {

    private static final String MANAGED_CONFLICT =
            "managed cannot be combined with sentinels, nodes, like or nat; remove one of them";
    private static final String STANDALONE_CONFLICT =
            "standalone cannot be combined with sentinels, managed, kubernetes, nodes, like or nat; remove one of them";

    private WorldReader() {}

    /// @param scenario the scenario's file name
    /// @param clusterReader reads the real cluster that `like` refers to
    /// @param fileOrigin that of the values in the scenario's file
    static WorldPlan read(
            ScenarioSection world,
            String scenario,
            Origin fileOrigin,
            ClusterReader clusterReader) {
        var defaults = WorldPlan.DEFAULT;
        int firstPort = world.integer("first-port", defaults.firstPort());
        var model = ClusterModelReader.read(world, scenario, clusterReader, firstPort);
        boolean isStandalone =
                world.flag(
                        "standalone",
                        model.kindOfFiles().equals(Optional.of(Topology.Kind.STANDALONE))
                                && Stream.of(
                                                "masters",
                                                "sentinels",
                                                "managed",
                                                "nodes",
                                                "kubernetes")
                                        .noneMatch(world::has));
        int statedMasters =
                world.integer(
                        "masters", isStandalone || world.has("managed") ? 1 : defaults.masters());
        int statedReplicas = world.integer("replicas", defaults.replicas());
        int machines = world.integer("machines", defaults.layout().machines());
        var settings = new SettingResolver(world, fileOrigin, model);
        Duration nodeTimeout = settings.nodeTimeout(world);
        List<ObservedNode> modelNodes = model.nodes();
        Optional<SentinelGroup> group = model.group();
        int masters = group.isPresent() ? 1 : statedMasters;
        Optional<SentinelGroup> listed = group.filter(_ -> !model.listsNoMembers());
        int replicas = listed.map(real -> real.priorities().size()).orElse(statedReplicas);
        var zones = world.read("zones", ClusterModelReader.zones(model), WorldReader::parseZones);
        var version =
                settings.choose(
                                NodeOverrides.VERSION_DIRECTIVE,
                                world,
                                "version",
                                VersionParser::parse,
                                model.version().map(Optional::of))
                        .orElse(Optional.empty());
        ScenarioSection nodes = world.section("nodes");
        ScenarioSection redisConf = world.section("redis-conf");
        var statedDirectives = settings.statedDirectives(redisConf, version);
        var directives = settings.directives(statedDirectives, version);
        var observedNodes =
                modelNodes.isEmpty()
                        ? NodesReader.read(nodes, masters, replicas, firstPort, version, directives)
                        : NodesReader.readFromModel(
                                model,
                                statedDirectives,
                                world,
                                nodes,
                                firstPort,
                                version,
                                directives);

        var heartbeats =
                world.read("heartbeats", defaults.heartbeats(), WorldReader::parseHeartbeats);

        ScenarioSection network = world.section("network");
        var betweenZones =
                network.read(
                        "between-zones",
                        Optional.<Latency>empty(),
                        text -> Optional.of(Latency.parse(text)));
        Hardware hardware = readHardware(world, network);

        Duration downAfter = settings.defaultDownAfter(nodeTimeout);
        ScenarioSection sentinels = world.section("sentinels");
        int sentinelCount =
                listed.map(SentinelGroup::sentinels)
                        .orElse(
                                sentinels.integer(
                                        "count", group.map(SentinelGroup::sentinels).orElse(0)));
        var sentinelPlan =
                world.build(() ->
                                readSentinels(sentinels, sentinelCount, downAfter, group, settings))
                        .orElse(SentinelPlan.NONE);
        var copiedPlaces = group.map(SentinelGroup::places).orElse(List.of());
        var sentinelPlaces =
                sentinels
                        .build(() -> readPlaces(sentinels, sentinelCount, copiedPlaces))
                        .orElse(List.of());
        sentinels.close();
        var managed = readManaged(world, downAfter);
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
                        world,
                        scenario,
                        fileOrigin,
                        redisConf,
                        model,
                        limitsMemory,
                        settings.settledAmong(directives.keySet()));
        directives.putAll(data.directives());
        settings.markCopied(data.directives().keySet());
        settings.checkCount("replicas", world, "replicas", replicas);
        settings.checkCount("Sentinels", sentinels, "count", sentinelCount);
        var platform =
                PlatformReader.read(world, data.plan(), sentinelCount == 0 && !world.has("managed"))
                        .withRules(world.read(RulesPlan.KEY, defaults.rules(), RulesPlan::parse))
                        .copying(ClusterModelReader.originalOf(model, world, data.notes()));
        world.close();

        int masterCount =
                observedNodes.isEmpty() ? masters : ObservedNode.masterCount(observedNodes);
        var config = new WorldConfig(directives, new TreeMap<>(), new TreeMap<>());
        Optional<WorldPlan> plan =
                world.build(() -> {
                    int replicaCount =
                            observedNodes.isEmpty() || sentinelCount > 0
                                    ? replicas
                                    : ObservedNode.replicasPerMaster(observedNodes);
                    var members =
                            topologyOf(
                                    masterCount, replicaCount, sentinelPlan, managed, isStandalone);
                    return validate(
                            new WorldPlan(
                                    members,
                                    nodeTimeout,
                                    firstPort,
                                    config,
                                    hardware,
                                    observedNodes,
                                    layout,
                                    heartbeats,
                                    platform));
                });
        return plan.map(settings::annotate).orElse(defaults);
    }

    private static WorldTopology topologyOf(
            int masters,
            int replicas,
            SentinelPlan sentinels,
            Optional<ManagedPlan> managed,
            boolean isStandalone) {
        if (managed.isPresent()) {
            require(masters == 1, "a managed primary has one master, but masters is " + masters);
            require(sentinels.isNone(), MANAGED_CONFLICT);
            require(!isStandalone, STANDALONE_CONFLICT);
            return new WorldTopology.Managed(replicas, managed.get());
        }
        if (isStandalone) {
            require(masters == 1, "a standalone world has one master, but masters is " + masters);
            require(sentinels.isNone(), STANDALONE_CONFLICT);
            return new WorldTopology.Standalone(replicas);
        }
        require(
                masters <= 1 || sentinels.priorities().isEmpty(),
                "priorities are for the replicas of one master");
        return sentinels.isNone()
                ? new WorldTopology.Cluster(masters, replicas)
                : new WorldTopology.Monitored(masters, replicas, sentinels);
    }

    private static Hardware readHardware(ScenarioSection world, ScenarioSection network) {
        var defaults = Hardware.DEFAULT;
        boolean nat = world.flag("nat", defaults.nat());
        var latency = network.read("latency", defaults.latency(), Latency::parse);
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
        return world.build(() ->
                        new Hardware(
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
                                drift))
                .orElse(defaults);
    }

    private static SentinelPlan readSentinels(
            ScenarioSection section,
            int count,
            Duration defaultDownAfter,
            Optional<SentinelGroup> copy,
            SettingResolver settings) {
        var stock = SentinelPlan.NONE;
        Optional<Integer> quorum =
                settings.choose(
                        WorldConfig.QUORUM,
                        section,
                        "quorum",
                        ScenarioSection::integer,
                        copy.map(SentinelGroup::quorum));
        Optional<Duration> downAfter =
                settings.choose(
                        WorldConfig.DOWN_AFTER,
                        section,
                        "down-after",
                        Quantities::parseDuration,
                        copy.map(SentinelGroup::downAfter));
        Optional<Duration> failoverTimeout =
                settings.choose(
                        WorldConfig.FAILOVER_TIMEOUT,
                        section,
                        "failover-timeout",
                        Quantities::parseDuration,
                        copy.map(SentinelGroup::failoverTimeout));
        Optional<Integer> parallelSyncs =
                settings.choose(
                        WorldConfig.PARALLEL_SYNCS,
                        section,
                        "parallel-syncs",
                        ScenarioSection::integer,
                        copy.map(SentinelGroup::parallelSyncs));
        List<Integer> priorities =
                section.readWords(
                        "priorities",
                        copy.map(SentinelGroup::priorities).orElse(List.of()),
                        WorldReader::parsePriorities);
        List<String> options = new ArrayList<>(copy.map(SentinelGroup::options).orElse(List.of()));
        options.addAll(DirectiveReader.readSentinelConf(section));
        return new SentinelPlan(
                count,
                quorum.orElse(count / 2 + 1),
                downAfter.orElse(defaultDownAfter),
                failoverTimeout.orElse(stock.failoverTimeout()),
                parallelSyncs.orElse(stock.parallelSyncs()),
                priorities,
                section.integer("clients-know", Math.max(1, count)),
                options);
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

    private static Optional<ManagedPlan> readManaged(
            ScenarioSection world, Duration defaultDownAfter) {
        if (!world.has("managed")) return Optional.empty();
        ScenarioSection section = world.section("managed");
        var downAfter = section.duration("down-after", defaultDownAfter);
        var oldConnections = section.enumValue("old-connections", OldConnections.CLOSE);
        boolean usesDns = PlatformReader.isSecond(section, "endpoint", "relay", "dns");
        section.close();
        return section.build(() -> new ManagedPlan(downAfter, oldConnections, usesDns));
    }

    private static void require(boolean condition, String error) {
        if (!condition) throw new IllegalArgumentException(error);
    }

    /// @throws IllegalArgumentException if the parts of the world do not fit together
    private static WorldPlan validate(WorldPlan plan) {
        boolean isPlain = plan.observedNodes().isEmpty() && !plan.hardware().nat();
        boolean hasPods = plan.platform().kubernetes().isPresent();
        require(plan.managed().isEmpty() || isPlain, MANAGED_CONFLICT);
        require(
                !hasPods || (plan.managed().isEmpty() && !plan.hardware().nat()),
                "kubernetes cannot be combined with managed or nat; remove one of them");
        require(!plan.isStandalone() || (isPlain && !hasPods), STANDALONE_CONFLICT);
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
        for (String token : text.replaceAll("[\\[\\],]", " ").strip().split("\\s+")) {
            if (!token.matches("[0-9]{1,9}"))
                throw new IllegalArgumentException(
                        "'" + token + "' is not a priority; expected numbers separated by spaces");
            priorities.add(Integer.valueOf(token));
        }
        return List.copyOf(priorities);
    }
}
