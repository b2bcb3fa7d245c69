package hearsay.simulations.run.realtime;

import hearsay.simulations.faults.fault.Fault;
import hearsay.simulations.faults.fault.ScheduledFault;
import hearsay.simulations.faults.testbed.RuntimeKind;
import hearsay.simulations.observer.status.Observer;
import hearsay.simulations.simulator.run.scenario.Scenario;
import hearsay.simulations.simulator.run.scenario.Schedule;
import hearsay.simulations.simulator.run.syntax.ScenarioKeys;
import hearsay.simulations.simulator.world.HeartbeatMode;
import hearsay.simulations.simulator.world.WorldPlan;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// Checks whether a scenario can run on real processes on one machine.
public final class RealProcessSupport {

    /// Matches an IP address, which in a scenario is that of a simulated machine.
    private static final Pattern VIRTUAL_ONLY = Pattern.compile("\\d+(\\.\\d+){3}");

    /// The keys and sections that real processes apply. Any other is refused, including a new one.
    private static final List<String> APPLIED_KEYS =
            List.of(
                    "about",
                    "lasts",
                    "settles",
                    Schedule.ENDS_WHEN_HEALTHY,

                    // Real processes have the age that they have.
                    Schedule.AGE,
                    "seed",
                    "workloads",
                    "faults",
                    "steps",
                    "invariants",
                    "world.masters",
                    "world.replicas",
                    "world.node-timeout",
                    "world.first-port",
                    "world.machines",
                    "world.zones",
                    "world.nodes",
                    "world.notes",
                    "world.redis-conf",
                    "world.sentinels.count",
                    "world.sentinels.quorum",
                    "world.sentinels.down-after",
                    "world.sentinels.failover-timeout",
                    "world.sentinels.parallel-syncs",
                    "world.sentinels.priorities",
                    "world.sentinels.clients-know");

    private static final List<String> PRIVATE_NETWORK_KEYS =
            List.of("world.network.latency", "world.network.loss");

    /// Words for the keys and sections whose path would say little.
    private static final Map<String, String> FEATURES =
            Map.of(
                    "world.managed",
                    "a managed primary",
                    "world.data",
                    "a declared data size",
                    "world.kubernetes",
                    "Kubernetes",
                    "command-log",
                    "the command log",
                    "world.nat",
                    "address translation",
                    "world.network.between-zones",
                    "a slow network between zones",
                    "world.network.latency",
                    "a network with latency, as --on network has",
                    "world.network.loss",
                    "a network that loses messages",
                    "world.network.duplication",
                    "a network that duplicates or reorders messages",
                    "world.network.reordering",
                    "a network that duplicates or reorders messages");

    private RealProcessSupport() {}

    /// Returns true if the directive is specific to Hearsay.
    static boolean isHearsayDirective(String directive) {
        return directive.startsWith("hearsay-");
    }

    /// Returns an explanation for each kind of fault that cannot be applied.
    static List<String> refusedFaults(Scenario scenario, WorldKind kind) {
        var runtime = RuntimeKind.ofProcesses(kind.usesRedisServer(), kind.hasPrivateNetwork());
        return faultsOf(scenario)
                .flatMap(fault -> runtime.refusal(fault).stream())
                .distinct()
                .toList();
    }

    private static Stream<Fault> faultsOf(Scenario scenario) {
        return scenario.allFaults()
                .map(ScheduledFault::fault)
                .flatMap(fault ->
                        fault instanceof Fault.Random(var choices)
                                ? choices.stream().map(Fault.Random.Choice::fault)
                                : Stream.of(fault));
    }

    /// Returns a description of each unsupported requirement, apart from the [#refusedFaults].
    static List<String> unsupportedFeatures(Scenario scenario, WorldKind kind) {
        boolean hasPrivateNetwork = kind.hasPrivateNetwork();
        List<String> unsupported = new ArrayList<>();
        if (faultsOf(scenario)
                .anyMatch(fault ->
                        fault instanceof Fault.Order order
                                && VIRTUAL_ONLY.matcher(order.command()).find()))
            unsupported.add("commands with IP addresses");
        if (!scenario.programs().isEmpty()) unsupported.add("workers that run user code");
        if (scenario.waitsForMessages()) unsupported.add("a fault that a message triggers");
        if (scenario.silencesEvents())
            unsupported.add("a 'never' of an event together with a raised loglevel");
        if (!scenario.expectations().requirements().isEmpty())
            unsupported.add("the step 'requires'");
        WorldPlan world = scenario.world();
        unsupported.addAll(scenario.expectations().findUnobservable(world, Observer.REAL_SERVERS));
        boolean hasSentinels = !world.sentinelPlan().isNone();
        if (hasSentinels && (hasPrivateNetwork || kind == WorldKind.MIXED))
            unsupported.add("Sentinels, which run with --on jvms or --on redis-server");
        // A Hearsay directive that is set to `no` asks for what Redis does anyway.
        world.directives()
                .forEach((name, value) -> {
                    if (kind.usesRedisServer() && isHearsayDirective(name) && !value.equals("no"))
                        unsupported.add("Hearsay nodes, because of %s %s".formatted(name, value));
                });

        if (!world.observedNodes().isEmpty() && !NodeListWriter.canLaunch(world))
            unsupported.add("nodes with individual settings");
        if (world.hasCapacity()) unsupported.add("a declared capacity");
        if (world.limitsMemory()) unsupported.add("a memory limit");
        ScenarioKeys.of(scenario.withoutCriteria()).stream()
                .filter(key -> !key.matches("world\\.(memory|oom-kills|capacity.*)"))
                .filter(key -> !isApplied(key, world, kind))
                .map(RealProcessSupport::describe)
                .distinct()
                .forEach(unsupported::add);
        return unsupported;
    }

    private static boolean isApplied(String key, WorldPlan world, WorldKind kind) {
        if (key.equals("world.heartbeats"))
            return world.heartbeats().equals(Optional.of(HeartbeatMode.EXACT));
        return APPLIED_KEYS.stream().anyMatch(section -> ScenarioKeys.isWithin(key, section))
                || (kind.hasPrivateNetwork() && PRIVATE_NETWORK_KEYS.contains(key));
    }

    private static String describe(String key) {
        return FEATURES.entrySet().stream()
                .filter(feature -> ScenarioKeys.isWithin(key, feature.getKey()))
                .map(Map.Entry::getValue)
                .findAny()
                .orElse(key);
    }
}
