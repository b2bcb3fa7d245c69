package hearsay.simulations.realtime;

import hearsay.simulations.fault.Fault;
import hearsay.simulations.fault.ScheduledFault;
import hearsay.simulations.scenario.Scenario;
import hearsay.simulations.testbed.RuntimeKind;
import hearsay.simulations.world.WorldPlan;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// Checks whether a scenario can run on real processes on one machine.
public final class RealProcessSupport {

    /// Matches an IP address, which in a scenario is that of a simulated machine.
    private static final Pattern VIRTUAL_ONLY = Pattern.compile("\\d+(\\.\\d+){3}");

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
        return scenario.faults().stream()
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
                        fault instanceof Fault.Order(String command)
                                && VIRTUAL_ONLY.matcher(command).find()))
            unsupported.add("commands with IP addresses");
        if (!scenario.programs().isEmpty()) unsupported.add("workers that run user code");
        WorldPlan world = scenario.world();
        boolean hasSentinels = !world.sentinelPlan().isNone();
        if (hasSentinels && (hasPrivateNetwork || kind == WorldKind.MIXED))
            unsupported.add("Sentinels, which run with --on jvms or --on redis-server");
        // A Hearsay directive that is set to `no` asks for what Redis does anyway.
        world.directives()
                .forEach((name, value) -> {
                    if (kind.usesRedisServer() && isHearsayDirective(name) && !value.equals("no"))
                        unsupported.add("Hearsay nodes, because of %s %s".formatted(name, value));
                });
        if (world.directives().containsKey("rename-command")
                || world.directives().containsKey("user")
                || world.directives().values().stream()
                        .anyMatch(value -> WorldPlan.valuesOf(value).size() > 1))
            unsupported.add("rename-command, user and directives with several values");
        if (!world.sentinelPlan().options().isEmpty()) unsupported.add("sentinel-conf");
        if (!world.observedNodes().isEmpty() && !NodeListWriter.canLaunch(world))
            unsupported.add("nodes with individual settings");
        if (world.managed().isPresent()) unsupported.add("a managed primary");
        if (world.platform().data().isPresent()) unsupported.add("a declared data size");
        if (world.platform().kubernetes().isPresent()) unsupported.add("Kubernetes");
        if (scenario.commandLog().isOn()) unsupported.add("the command log");
        if (world.nat()) unsupported.add("address translation");
        if (world.layout().betweenZones().isPresent())
            unsupported.add("a slow network between zones");
        if (!hasPrivateNetwork && world.loss() > 0)
            unsupported.add("a network that loses messages");
        if (world.duplication() + world.reordering() > 0)
            unsupported.add("a network that duplicates or reorders messages");
        return unsupported;
    }
}
