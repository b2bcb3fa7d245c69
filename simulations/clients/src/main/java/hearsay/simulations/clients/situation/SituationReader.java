package hearsay.simulations.clients.situation;

import hearsay.simulations.clients.input.InputFiles;
import hearsay.simulations.clients.input.Keywords;
import hearsay.simulations.faults.fault.ClientFaultSyntax;
import hearsay.simulations.faults.fault.Fault;
import hearsay.simulations.faults.fault.InvalidFaultException;
import hearsay.simulations.faults.fault.Quantities;
import hearsay.simulations.faults.fault.ScheduledFault;
import hearsay.simulations.faults.fault.TargetSelector;
import hearsay.simulations.faults.fault.Topology;
import hearsay.simulations.faults.syntax.FaultKeywords;
import hearsay.simulations.faults.syntax.FaultRequest;
import hearsay.simulations.faults.syntax.KeywordAliases;
import hearsay.simulations.faults.syntax.ScenarioSection;
import hearsay.simulations.faults.testbed.RuntimeKind;
import java.time.Duration;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;

/// Parses a situation. Its faults are those of the scenario language.
public final class SituationReader {

    private static final Duration MAX_TIME = Duration.ofMinutes(10);

    /// Long enough that a busy machine causes no failover by itself.
    private static final Duration DEFAULT_TIMEOUT = Duration.ofSeconds(15);

    private static final Duration MIN_TIMEOUT = Duration.ofMillis(500);
    private static final int MAX_NODES = 12;

    private enum Endpoint {
        RELAY,
        DNS
    }

    private record World(Topology topology, boolean usesDns) {}

    private SituationReader() {}

    /// @throws InputException if the text is invalid
    public static Situation read(String name, String source, String text) {
        return InputFiles.read(text, source, file -> read(name, source, file));
    }

    private static Situation read(String name, String source, ScenarioSection file) {
        World world = InputFiles.readAll(file.section("world"), SituationReader::readWorld);
        Topology topology = world.topology();
        var situation =
                new Situation(
                        name,
                        source,
                        file.required("about", "", Function.identity()),
                        file.text("expected", ""),
                        topology,
                        world.usesDns(),
                        InputFiles.readEach(
                                file, "workloads", each -> readWorkload(each, topology)),
                        InputFiles.readEach(file, "faults", each -> readFault(each, topology))
                                .stream()
                                .sorted(Comparator.comparing(TimedFault::at))
                                .toList(),
                        Keywords.parseAll(
                                "requires",
                                file.lines("requires"),
                                List.of(Situation.Requirement.values())),
                        readTime(file, "lasts").orElse(Duration.ZERO),
                        file.flag("real-servers", true));
        file.close();
        require(
                !situation.workloads().isEmpty(),
                "a situation needs a workload, such as workloads = [{ kind = incr }]");
        require(
                !situation.faults().isEmpty(),
                "a situation needs a fault, such as faults = [{ crash = master of slot 0 }]");
        checkPartitionsEnd(situation.faults());
        if (situation.usesDns()) checkFitsDns(situation);
        return situation;
    }

    private static World readWorld(ScenarioSection world) {
        if (world.has("sentinels"))
            return InputFiles.readAll(
                    world.section("sentinels"),
                    sentinels ->
                            new World(
                                    readTopology(Topology.Kind.SENTINEL, world, sentinels), false));
        if (world.has("managed"))
            return InputFiles.readAll(
                    world.section("managed"),
                    managed ->
                            new World(
                                    readTopology(Topology.Kind.MANAGED, world, managed),
                                    managed.enumValue("endpoint", Endpoint.RELAY) == Endpoint.DNS));
        return new World(readTopology(Topology.Kind.CLUSTER, world, world), false);
    }

    private static void checkFitsDns(Situation situation) {
        require(
                situation.faults().stream()
                        .noneMatch(each -> each.fault() instanceof Fault.ManagedFailover),
                "old-connections needs endpoint = relay; with dns, connections stay with the old master");
        require(
                !situation.suitsApplications(),
                "a workload of the kind application needs endpoint = relay, because only drivers can resolve the name");
    }

    /// @param monitor the section of whatever detects a master's failure
    private static Topology readTopology(
            Topology.Kind kind, ScenarioSection world, ScenarioSection monitor) {
        boolean isCluster = kind == Topology.Kind.CLUSTER;
        var topology =
                new Topology(
                        kind,
                        isCluster ? readCount(world, "masters", 3, 1, MAX_NODES) : 1,
                        readCount(world, "replicas", 1, isCluster ? 0 : 1, MAX_NODES),
                        kind == Topology.Kind.SENTINEL
                                ? readCount(monitor, "count", 3, 1, MAX_NODES)
                                : 0,
                        readTime(monitor, isCluster ? "node-timeout" : "down-after")
                                .orElse(DEFAULT_TIMEOUT));
        require(
                topology.nodeCount() <= MAX_NODES,
                "a world has at most %s nodes, but this one has %s"
                        .formatted(MAX_NODES, topology.nodeCount()));
        require(
                topology.timeout().compareTo(MIN_TIMEOUT) >= 0,
                "the timeout must be at least 500ms, but was " + Quantities.of(topology.timeout()));
        return topology;
    }

    private static ClientWorkload readWorkload(ScenarioSection section, Topology topology) {
        return new ClientWorkload(
                Keywords.parse(
                        "kind",
                        section.required("kind", "", Function.identity()),
                        List.of(ClientWorkload.Kind.values())),
                section.flag("overlap", false),
                section.flag("starts-late", false),
                readCount(
                        section,
                        "database",
                        0,
                        0,
                        topology.kind() == Topology.Kind.CLUSTER ? 0 : 15),
                readCount(section, "channels", 1, 1, 2));
    }

    private static TimedFault readFault(ScenarioSection section, Topology topology) {
        var options = new TreeMap<String, String>();
        for (String key : section.keys()) options.put(key, section.verbatim(key));
        List<String> keywords =
                options.keySet().stream()
                        .filter(key ->
                                FaultKeywords.PARSERS.containsKey(KeywordAliases.keywordOf(key)))
                        .toList();
        require(
                keywords.size() == 1,
                "a fault needs exactly one of the keywords "
                        + String.join(", ", FaultKeywords.PARSERS.keySet()));
        String keyword = keywords.getFirst();
        var target = Optional.ofNullable(options.remove(keyword));
        options.keySet().removeAll(List.of("at", "for"));
        boolean sparesNew =
                ClientFaultSyntax.isKeyword(keyword) && options.remove("connections", "existing");
        var request =
                new FaultRequest(
                        keyword,
                        target,
                        Collections.unmodifiableMap(options),
                        readTime(section, "for"));
        try {
            var timed =
                    new TimedFault(
                            readTime(section, "at").orElse(Duration.ZERO),
                            request,
                            request.fault(),
                            sparesNew);
            RuntimeKind.CLIENTS.check(timed.fault());
            checkFitsWorld(timed, topology);
            return timed;
        } catch (InvalidFaultException e) {
            if (e.field().equals("fault")) throw e;
            throw new IllegalArgumentException(e.field() + ": " + e.getMessage(), e);
        }
    }

    private static void checkFitsWorld(TimedFault timed, Topology topology) {
        boolean isCluster = topology.kind() == Topology.Kind.CLUSTER;
        Fault fault = timed.fault();
        require(
                isCluster || !(fault instanceof Fault.Reshard),
                timed.keyword() + " needs a cluster");
        require(
                topology.kind() == Topology.Kind.MANAGED
                        || !(fault instanceof Fault.ManagedFailover),
                "old-connections needs a managed primary");
        if (timed.targetsSubscriber()) return;
        TargetSelector target = timed.request().selector(topology.nodeCount());
        ScheduledFault.checkTarget(fault, target);
        int lastPort = Situation.FIRST_PORT + topology.nodeCount() - 1;
        var _ =
                target.mapPorts(port -> {
                    require(
                            port >= Situation.FIRST_PORT && port <= lastPort,
                            "the world has no node %s; expected %s to %s"
                                    .formatted(port, Situation.FIRST_PORT, lastPort));
                    return port;
                });
    }

    /// The servers would look ready before they have noticed a partition that stays.
    private static void checkPartitionsEnd(List<TimedFault> faults) {
        boolean isCut = false;
        for (TimedFault each : faults) {
            Fault fault = each.fault();
            if (fault instanceof Fault.Heal || fault instanceof Fault.Release) isCut = false;
            if (fault instanceof Fault.Partition || fault instanceof Fault.Hold)
                isCut |= each.request().duration().isEmpty();
        }
        require(
                !isCut,
                "a partition or hold must end, because recovery is timed from then; add 'for', or a later heal");
    }

    private static int readCount(
            ScenarioSection section, String key, int defaultValue, int min, int max) {
        int value = section.integer(key, defaultValue);
        require(
                value >= min && value <= max,
                "%s must be from %s to %s, but was %s".formatted(key, min, max, value));
        return value;
    }

    private static Optional<Duration> readTime(ScenarioSection section, String key) {
        Optional<Duration> time = section.duration(key);
        require(
                time.stream()
                        .allMatch(value -> !value.isNegative() && value.compareTo(MAX_TIME) <= 0),
                "%s must be from 0s to %s, but was %s"
                        .formatted(key, Quantities.of(MAX_TIME), section.text(key, "")));
        return time;
    }

    private static void require(boolean condition, String problem) {
        if (!condition) throw new IllegalArgumentException(problem);
    }
}
