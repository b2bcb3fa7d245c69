package hearsay.simulations.simulator.run.syntax;

import com.typesafe.config.ConfigUtil;
import hearsay.simulations.faults.fault.Quantities;
import hearsay.simulations.faults.syntax.FaultFormatter;
import hearsay.simulations.faults.syntax.ScenarioSection;
import hearsay.simulations.simulator.judge.invariant.Invariants;
import hearsay.simulations.simulator.load.workload.Workload;
import hearsay.simulations.simulator.run.scenario.Scenario;
import hearsay.simulations.simulator.run.step.StepFormatter;
import hearsay.simulations.simulator.world.Layout;
import hearsay.simulations.simulator.world.Location;
import hearsay.simulations.simulator.world.ManagedPlan;
import hearsay.simulations.simulator.world.NodeOverrides;
import hearsay.simulations.simulator.world.SentinelPlan;
import hearsay.simulations.simulator.world.WorldPlan;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Formats a [Scenario] as HOCON that [ScenarioFile] can parse, with all parameters substituted.
public final class ScenarioFormatter {

    private final StringBuilder out = new StringBuilder();

    private ScenarioFormatter() {}

    public static String of(Scenario scenario) {
        return ScenarioFormat.KEY
                + " = "
                + ScenarioFormat.CURRENT
                + "\n"
                + contentOf(scenario)
                + OriginSyntax.format(scenario.world().config());
    }

    /// Returns the text by which stored results identify their scenario. It lacks the format number
    /// and the origins, which do not change a run.
    public static String contentOf(Scenario scenario) {
        var text = new ScenarioFormatter();
        text.appendLine("about = " + quote(scenario.description()));
        text.appendLine("lasts = " + Quantities.of(scenario.duration()));
        text.appendLine("settles = " + Quantities.of(scenario.settleTime()));
        scenario.schedule().toLines().forEach(text::appendLine);
        scenario.seed().ifPresent(seed -> text.appendLine("seed = " + seed));
        text.appendWorld(scenario.world());
        text.appendList(
                "workloads",
                Stream.concat(
                        scenario.workloads().stream().map(item -> of(item, scenario.duration())),
                        scenario.programs().stream()
                                .map(item -> ProgramReader.format(item, scenario.duration()))));
        text.appendList("faults", scenario.faults().stream().map(FaultFormatter::of));
        if (scenario.hasSteps())
            text.appendList(
                    "steps", scenario.expectations().steps().stream().map(StepFormatter::of));
        if (!scenario.criteria().limits().isEmpty())
            text.appendList(
                    "limits",
                    scenario.criteria().limits().stream().map(limit -> quote(limit.text())));
        scenario.criteria()
                .options()
                .forEach((name, value) -> text.appendLine(name + " = " + value));
        if (scenario.commandLog().isOn())
            text.appendLine(CommandLogReader.formatCapacity(scenario.commandLog()));
        text.appendInvariants(scenario);
        return text.out.toString();
    }

    private void appendInvariants(Scenario scenario) {
        List<String> entries = new ArrayList<>();
        for (String invariant : Invariants.names()) {
            boolean isOn = scenario.invariants().contains(invariant);
            if (!invariant.equals(CommandLogReader.RUNS_ONCE)) {
                if (scenario.requiredInvariants().contains(invariant))
                    entries.add(invariant + " = on");
                else if (isOn && !scenario.monitoredInvariants().contains(invariant))
                    entries.add(invariant + " = " + ScenarioFile.IF_SYNCED);
                else if (isOn != Invariants.isOnByDefault(invariant))
                    entries.add(invariant + (isOn ? " = on" : " = off"));
            } else if (isOn) {
                entries.add(CommandLogReader.formatRunsOnce(scenario.commandLog()));
            }
        }
        if (!entries.isEmpty()) appendLine("invariants { " + String.join(", ", entries) + " }");
    }

    private void appendWorld(WorldPlan world) {
        var defaults = WorldPlan.DEFAULT;
        appendLine("world {");
        if (world.observedNodes().isEmpty() || !world.isCluster())
            appendLine("  masters = " + world.masters() + ", replicas = " + world.replicas());
        else appendLine("  masters = 1, replicas = 0");
        if (!world.observedNodes().isEmpty()) appendNodes(world);
        appendLine("  node-timeout = " + Quantities.of(world.nodeTimeout()));
        if (world.firstPort() != defaults.firstPort())
            appendLine("  first-port = " + world.firstPort());
        world.heartbeats().ifPresent(mode -> appendLine("  heartbeats = " + mode));
        if (world.hardware().nat()) appendLine("  nat = yes");
        appendLayout(world.layout());
        if (!world.directives().isEmpty()) {
            appendLine("  redis-conf {");
            world.directives()
                    .forEach((name, value) ->
                            appendLine(
                                    "    "
                                            + quote(name)
                                            + " = "
                                            + formatLines(WorldPlan.valuesOf(value))));
            appendLine("  }");
        }
        appendLine(
                "  network { latency = %s%s, loss = %s, duplication = %s, reordering = %s, bandwidth = %s }"
                        .formatted(
                                quote(world.hardware().latency().toString()),
                                world.layout()
                                        .betweenZones()
                                        .map(latency ->
                                                ", between-zones = " + quote(latency.toString()))
                                        .orElse(""),
                                world.hardware().loss(),
                                world.hardware().duplication(),
                                world.hardware().reordering(),
                                world.hardware().bandwidth()));
        appendLine(
                "  disk { sync = %s, flush = %s%s }"
                        .formatted(
                                quote(world.hardware().sync().toString()),
                                Quantities.of(world.hardware().flush()),
                                world.hardware().fileSystem() == defaults.hardware().fileSystem()
                                        ? ""
                                        : ", file-system = "
                                                + ScenarioSection.keyword(
                                                        world.hardware().fileSystem())));
        appendLine(
                "  clocks { offset = "
                        + Quantities.of(world.hardware().clockOffset())
                        + ", drift = "
                        + world.hardware().clockDrift()
                        + " }");
        if (!world.sentinelPlan().isNone()) appendLine(formatSentinels(world.sentinelPlan()));
        List<Location> places = world.layout().sentinels();
        if (!places.isEmpty())
            appendLine(
                    "  sentinels { machines = %s, zones = %s }"
                            .formatted(
                                    formatLines(places.stream().map(Location::machine).toList()),
                                    formatLines(places.stream().map(Location::zone).toList())));
        world.managed().ifPresent(managed -> appendLine(formatManaged(managed)));
        if (world.isStandalone()) appendLine("  standalone = yes");
        PlatformFormatter.lines(world.platform()).forEach(line -> appendLine("  " + line));
        appendLine("}");
    }

    /// Writes every node explicitly. A cluster's nodes include their slots and masters.
    private void appendNodes(WorldPlan world) {
        appendLine("  nodes {");
        for (int i = 0; i < world.observedNodes().size(); i++) {
            var node = world.observedNodes().get(i);
            List<String> fields = new ArrayList<>();
            if (node.isMaster() && world.isCluster())
                fields.add("slots = " + quote(NodesReader.formatSlots(node.slots())));
            for (int k = 0; k < world.observedNodes().size(); k++)
                if (world.isCluster() && world.observedNodes().get(k).id().equals(node.master()))
                    fields.add("replica-of = " + (world.firstPort() + k));
            if (!node.overrides().machine().isEmpty())
                fields.add("machine = " + quote(node.overrides().machine()));
            if (!node.overrides().zone().isEmpty())
                fields.add("zone = " + quote(node.overrides().zone()));
            node.overrides()
                    .memory()
                    .ifPresent(limit -> fields.add("memory = " + PlatformFormatter.size(limit)));
            CapacitySyntax.format(node.overrides().capacity()).ifPresent(fields::add);
            node.overrides().server().ifPresent(name -> fields.add("server = " + quote(name)));
            node.overrides().version().ifPresent(name -> fields.add("version = " + quote(name)));
            String directives =
                    node.overrides().directives().entrySet().stream()
                            .filter(item -> !item.getKey().equals(NodeOverrides.VERSION_DIRECTIVE))
                            .map(item ->
                                    quote(item.getKey())
                                            + " = "
                                            + formatLines(WorldPlan.valuesOf(item.getValue())))
                            .collect(Collectors.joining(", "));
            if (!directives.isEmpty()) fields.add("redis-conf { " + directives + " }");
            appendLine("    %s { %s }".formatted(world.firstPort() + i, String.join(", ", fields)));
        }
        appendLine("  }");
    }

    private void appendLayout(Layout layout) {
        if (layout.machines() > 0) appendLine("  machines = " + layout.machines());
        if (!layout.zones().isEmpty())
            appendLine("  zones = " + quote(String.join(" ", layout.zones())));
    }

    private static String formatManaged(ManagedPlan plan) {
        return "  managed { down-after = %s, old-connections = %s%s }"
                .formatted(
                        Quantities.of(plan.downAfter()),
                        plan.oldConnections().keyword(),
                        plan.usesDns() ? ", endpoint = dns" : "");
    }

    private static String formatSentinels(SentinelPlan plan) {
        String priorities =
                plan.priorities().stream()
                        .map(priority -> Integer.toString(priority))
                        .collect(Collectors.joining(" "));
        return "  sentinels { count = %s, quorum = %s, down-after = %s, failover-timeout = %s, parallel-syncs = %s%s, clients-know = %s%s }"
                .formatted(
                        plan.sentinels(),
                        plan.quorum(),
                        Quantities.of(plan.downAfter()),
                        Quantities.of(plan.failoverTimeout()),
                        plan.parallelSyncs(),
                        priorities.isEmpty() ? "" : ", priorities = " + quote(priorities),
                        plan.sentinelsPerClient(),
                        plan.options().isEmpty()
                                ? ""
                                : ", sentinel-conf = " + formatLines(plan.options()));
    }

    /// Formats one value as a string, and several as a list.
    private static String formatLines(List<String> values) {
        if (values.size() == 1) return quote(values.getFirst());
        return values.stream()
                .map(value -> quote(value))
                .collect(Collectors.joining(", ", "[", "]"));
    }

    private static String of(Workload workload, Duration scenarioDuration) {
        var text =
                new StringBuilder("{ kind = ")
                        .append(ScenarioSection.keyword(workload.kind()))
                        .append(", clients = ")
                        .append(workload.clients())
                        .append(", rate = ")
                        .append(workload.rate())
                        .append(", keys = ")
                        .append(workload.keys())
                        .append(", distribution = ")
                        .append(WorkloadReader.formatDistribution(workload.distribution()))
                        .append(", pipeline = ")
                        .append(workload.pipeline())
                        .append(", reads = ")
                        .append(workload.reads())
                        .append(", wait { replicas = ")
                        .append(workload.waitReplicas())
                        .append(", timeout = ")
                        .append(Quantities.of(workload.waitTimeout()))
                        .append(" }, timeout = ")
                        .append(Quantities.of(workload.timeout()))
                        .append(", value-size = ")
                        .append(workload.valueSize());
        text.append(WorkloadReader.formatArrivals(workload));
        if (!workload.start().isZero())
            text.append(", from = ").append(Quantities.of(workload.start()));
        if (workload.end().compareTo(scenarioDuration) < 0)
            text.append(", until = ").append(Quantities.of(workload.end()));
        if (workload.retry().isEmpty()) text.append(ConnectionReader.format(workload.connection()));
        else
            text.append(RetryReader.format(workload.retry().get()))
                    .append(ConnectionReader.formatInFull(workload.connection()));
        return text.append(" }").toString();
    }

    private void appendList(String name, Stream<String> items) {
        appendLine(name + " = [");
        items.forEach(item -> appendLine("  " + item));
        appendLine("]");
    }

    private void appendLine(String line) {
        out.append(line).append('\n');
    }

    private static String quote(String text) {
        return ConfigUtil.quoteString(text);
    }
}
