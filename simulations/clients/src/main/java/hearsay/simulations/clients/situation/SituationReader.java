package hearsay.simulations.clients.situation;

import hearsay.node.proxy.OldConnections;
import hearsay.simulations.clients.input.Section;
import hearsay.simulations.fault.ClientFaultSyntax;
import hearsay.simulations.fault.LiveTargetResolver;
import hearsay.simulations.fault.Quantities;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/// Parses a situation. Its world and faults are the part of the scenario language that both
/// in-process nodes and real servers can stage.
public final class SituationReader {

    private static final Duration MAX_TIME = Duration.ofMinutes(10);

    /// Long enough that a busy machine causes no failover by itself.
    private static final Duration DEFAULT_TIMEOUT = Duration.ofSeconds(15);

    private static final Duration MIN_TIMEOUT = Duration.ofMillis(500);
    private static final int MAX_NODES = 12;

    /// The faults other than client faults, with their options.
    private static final Map<String, List<String>> NODE_FAULTS =
            new TreeMap<>(
                    Map.of(
                            "crash", List.of(),
                            "pause", List.of(),
                            "failover", List.of("old-connections"),
                            "reshard", List.of("slots"),
                            "send", List.of("command")));

    private SituationReader() {}

    /// @throws InputException if the text is invalid
    public static Situation read(String name, String source, String text) {
        var file = Section.parse(text, source);
        World world = readWorld(file.section("world"));
        var situation =
                new Situation(
                        name,
                        source,
                        file.text("about"),
                        file.text("expected", ""),
                        world,
                        file.sections("workloads").stream()
                                .map(each -> readWorkload(each, world))
                                .toList(),
                        file.sections("faults").stream()
                                .map(each -> readStep(each, world))
                                .sorted(Comparator.comparing(Step::at))
                                .toList(),
                        Set.copyOf(file.choices("requires", Situation.Requirement.class)),
                        file.duration("lasts", MAX_TIME).orElse(Duration.ZERO),
                        file.flag("real-servers", true));
        file.rejectUnknown();
        if (situation.workloads().isEmpty())
            throw file.error("a situation needs a workload, such as workloads = [{ kind = incr }]");
        if (situation.steps().isEmpty())
            throw file.error(
                    "a situation needs a fault, such as faults = [{ crash = master of slot 0 }]");
        return situation;
    }

    private static World readWorld(Section section) {
        Topology topology = Topology.CLUSTER;
        if (section.has("sentinels")) topology = Topology.SENTINEL;
        else if (section.has("managed")) topology = Topology.MANAGED;
        boolean isCluster = topology == Topology.CLUSTER;
        Section monitor =
                isCluster
                        ? section
                        : section.section(topology == Topology.SENTINEL ? "sentinels" : "managed");
        var world =
                new World(
                        topology,
                        isCluster ? section.integer("masters", 3, 1, MAX_NODES) : 1,
                        section.integer("replicas", 1, isCluster ? 0 : 1, MAX_NODES),
                        topology == Topology.SENTINEL
                                ? monitor.integer("count", 3, 1, MAX_NODES)
                                : 0,
                        monitor.duration(isCluster ? "node-timeout" : "down-after", MAX_TIME)
                                .orElse(DEFAULT_TIMEOUT));
        section.rejectUnknown();
        monitor.rejectUnknown();
        if (world.nodeCount() > MAX_NODES)
            throw section.error(
                    "a world has at most %s nodes, but this one has %s"
                            .formatted(MAX_NODES, world.nodeCount()));
        if (world.timeout().compareTo(MIN_TIMEOUT) < 0)
            throw monitor.error(
                    "the timeout must be at least 500ms, but was "
                            + Quantities.of(world.timeout()));
        return world;
    }

    private static Workload readWorkload(Section section, World world) {
        var workload =
                new Workload(
                        section.choice("kind", Workload.Kind.class),
                        section.flag("overlap", false),
                        section.flag("starts-late", false),
                        section.integer(
                                "database", 0, 0, world.topology() == Topology.CLUSTER ? 0 : 15),
                        section.integer("channels", 1, 1, 2));
        section.rejectUnknown();
        return workload;
    }

    private static Step readStep(Section section, World world) {
        Duration at = section.duration("at", MAX_TIME).orElse(Duration.ZERO);
        Optional<Duration> duration = section.duration("for", MAX_TIME);
        Map<String, String> options = section.remaining();
        var keywords = new ArrayList<>(NODE_FAULTS.keySet());
        keywords.addAll(ClientFaultSyntax.keywords());
        var present = keywords.stream().filter(options::containsKey).toList();
        if (present.size() != 1)
            throw section.error(
                    "a fault needs exactly one of the keywords " + String.join(", ", keywords));
        String keyword = present.getFirst();
        String target = Objects.requireNonNull(options.remove(keyword));
        var step = new Step(at, keyword, target, Collections.unmodifiableMap(options), duration);
        if (!target.equals(Step.SUBSCRIBER))
            section.validate(() -> LiveTargetResolver.parse(List.of(target)));
        if (step.isClientFault()) checkClientFault(section, step);
        else checkNodeFault(section, step, world);
        return step;
    }

    private static void checkClientFault(Section section, Step step) {
        section.validate(() -> ClientFaultSyntax.parse(step.keyword(), step.ruleOptions()));
        String connections = step.options().getOrDefault(Step.CONNECTIONS, "existing");
        if (!connections.equals("existing"))
            throw section.error(
                    "connections must be 'existing' or left out, but was '" + connections + "'");
    }

    private static void checkNodeFault(Section section, Step step, World world) {
        String keyword = step.keyword();
        for (String option : step.options().keySet())
            if (!NODE_FAULTS.getOrDefault(keyword, List.of()).contains(option))
                throw section.error("%s has no option '%s'".formatted(keyword, option));
        if (step.duration().isPresent() && !keyword.equals("crash") && !keyword.equals("pause"))
            throw section.error(keyword + " cannot be reverted; leave out 'for'");
        if (keyword.equals("send") && step.options().getOrDefault("command", "").isBlank())
            throw section.error("send needs a command");
        if (keyword.equals("reshard")
                && (world.topology() != Topology.CLUSTER
                        || !"0".equals(step.options().get("slots"))))
            throw section.error(
                    "reshard needs a cluster and slots = 0, the slot of the workload's keys");
        String oldConnections = step.options().get("old-connections");
        if (oldConnections == null) return;
        if (world.topology() != Topology.MANAGED)
            throw section.error("old-connections needs a managed primary");
        section.validate(() -> OldConnections.parse(oldConnections));
    }
}
