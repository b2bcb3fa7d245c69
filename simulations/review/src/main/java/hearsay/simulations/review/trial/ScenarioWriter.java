package hearsay.simulations.review.trial;

import com.typesafe.config.ConfigUtil;
import hearsay.gossip.model.SlotSet;
import hearsay.node.version.ServerVersion;
import hearsay.simulations.faults.fault.Quantities;
import hearsay.simulations.launcher.deployment.Deployment;
import hearsay.simulations.launcher.deployment.Member;
import hearsay.simulations.launcher.deployment.MonitorSettings;
import hearsay.simulations.launcher.deployment.OpenSlot;
import hearsay.simulations.launcher.deployment.ReportedVersion;
import hearsay.simulations.launcher.deployment.Setting;
import hearsay.simulations.launcher.deployment.input.CopiedDirectives;
import hearsay.simulations.review.analysis.OperatorCommand;
import hearsay.simulations.simulator.world.SentinelPlan;
import hearsay.simulations.simulator.world.binary.ServerProgram;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Writes scenarios whose world is a copy of a deployment, including its existing problems.
///
/// Servers that have failed, or that follow no master, are left out. Failed Sentinels are included
/// and crash at the start, because they still count toward the majority.
public final class ScenarioWriter {

    /// Few clients, so that a replay shows the outage and a trial stays cheap.
    private static final String LIGHT_WORKLOAD =
            "{ kind = counters, clients = 3, rate = 3, keys = 60 }";

    private static final int FIRST_PORT = 7000;

    /// A master pings its replicas every ten seconds, and Sentinels ask for INFO as often. After
    /// that, a replica with a broken link is visibly behind.
    private static final Duration STALENESS_DELAY = Duration.ofSeconds(12);

    /// Maximum number of open slots that are copied. More would not change the outcome of a
    /// failure.
    private static final int MAX_OPEN_SLOTS = 8;

    private final Deployment deployment;
    private final List<Member> servers;
    private final Map<String, Integer> portsById = new LinkedHashMap<>();
    private final List<String> setupFaults = new ArrayList<>();
    private final ServerVersion version;
    private final CopiedDirectives directives;
    private final String worldSection;
    private List<Optional<ServerProgram>> programs = List.of();

    /// @param deployment a deployment whose slots all have a running master
    public ScenarioWriter(Deployment deployment) {
        this(deployment, Comparator.comparing(Member::role), "");
    }

    /// @param order the order in which servers get their ports; with Sentinels, masters come first
    /// @param worldLines further content of `world {}`
    public ScenarioWriter(Deployment deployment, Comparator<Member> order, String worldLines) {
        this.deployment = deployment;
        servers =
                deployment.members().stream()
                        .sorted(order)
                        .filter(member -> member.isUp() && !member.isSentinel())
                        .filter(member ->
                                member.isMaster() || deployment.masterOf(member).isPresent())
                        .toList();
        for (Member server : servers) portsById.put(server.id(), FIRST_PORT + portsById.size());
        for (Member sentinel : deployment.sentinels())
            portsById.put(
                    sentinel.id(), SentinelPlan.FIRST_PORT + portsById.size() - servers.size());
        version = deployment.version().map(ReportedVersion::nearest).orElse(ServerVersion.DEFAULT);
        directives = new CopiedDirectives(deployment, servers, version);
        worldSection =
                legend()
                        + "world {\n"
                        + (deployment.isCluster() ? formatClusterWorld() : formatSentinelWorld())
                        + formatSettings()
                        + worldLines
                        + "}\n";
    }

    /// Lets the scenarios run on real servers, and returns this writer.
    public ScenarioWriter on(List<Optional<ServerProgram>> realServers) {
        programs = realServers;
        return this;
    }

    /// Returns the server that has a port in the copy.
    Member serverAt(int port) {
        return servers.get(port - FIRST_PORT);
    }

    public Deployment deployment() {
        return deployment;
    }

    public int port(Member member) {
        return Objects.requireNonNull(portsById.get(member.id()));
    }

    /// Returns the time after which the deployment's existing problems have taken effect in the
    /// copy.
    public Duration warmUp() {
        boolean breaksLink =
                !deployment.isCluster() && servers.stream().anyMatch(ScenarioWriter::hasBrokenLink);
        return breaksLink ? STALENESS_DELAY : Duration.ofSeconds(1);
    }

    /// Returns a fault that targets those of the given members that are in the world, or an empty
    /// list if none is.
    ///
    /// @param options further fields, each with a comma before it
    public List<String> fault(
            Duration at, String kind, Collection<String> memberIds, String options) {
        String ports =
                memberIds.stream()
                        .filter(portsById::containsKey)
                        .map(id -> "" + portsById.get(id))
                        .collect(Collectors.joining(", "));
        return ports.isEmpty()
                ? List.of()
                : List.of(
                        "{ at = %s, %s = \"%s\"%s }"
                                .formatted(Quantities.of(at), kind, ports, options));
    }

    public List<String> commandFaults(Duration at, OperatorCommand command) {
        List<String> args = new ArrayList<>(command.args());
        if (args.getFirst().equals("SENTINEL")) args.set(2, SentinelPlan.MASTER_NAME);
        command.idArgument().ifPresent(master -> args.add("id-of:" + port(master)));
        return commandFault(at, command.target(), String.join(" ", args));
    }

    public TrialScenario scenario(String title, List<String> faults, Duration duration, long seed) {
        return scenario(title, faults, duration, seed, LIGHT_WORKLOAD);
    }

    public TrialScenario scenario(
            String title, List<String> faults, Duration duration, long seed, String workload) {
        String prefix = deployment.monitor().map(monitor -> monitor.name() + ": ").orElse("");
        String name =
                (prefix + title).replaceAll("[^A-Za-z0-9.]+", "-").replaceAll("^[-.]+|-$", "");
        var text =
                new StringBuilder("about = ")
                        .append(ConfigUtil.quoteString(prefix + title))
                        .append('\n');
        text.append("seed = %s\nlasts = %s\n".formatted(seed, Quantities.of(duration)))
                .append(worldSection);
        text.append("workloads = [").append(workload).append("]\nfaults = [\n");
        Stream.concat(setupFaults.stream(), faults.stream())
                .forEach(fault -> text.append("  ").append(fault).append('\n'));
        return new TrialScenario(
                name.substring(0, Math.min(name.length(), 100)),
                text.append("]\n").toString(),
                programs);
    }

    private String legend() {
        var legend = new StringBuilder();
        portsById.forEach((id, port) -> {
            Member member = deployment.member(id);
            String zone = member.place().zone().map(", zone "::concat).orElse("");
            String line =
                    "%s is %s, machine %s%s"
                            .formatted(port, member.name(), member.place().machine(), zone);
            legend.append("# ").append(line.replaceAll("\\p{Cc}", "?")).append('\n');
        });
        return legend.toString();
    }

    private String formatClusterWorld() {
        var text = new StringBuilder("  masters = 1, replicas = 0\n");
        text.append("  node-timeout = ")
                .append(Quantities.of(deployment.detectionTimeout()))
                .append("\n  nodes {\n");
        for (Member server : servers) {
            String role =
                    server.isMaster()
                            ? "slots = \"%s\"".formatted(formatSlots(server.slots()))
                            : "replica-of = " + port(deployment.member(server.masterId()));
            String own = directives.formatOwn(server, hasBrokenLink(server));
            String conf = own.isEmpty() ? "" : ", redis-conf { " + own + " }";
            text.append("    %s { %s%s }\n".formatted(port(server), role, conf));
        }
        deployment.openSlots().stream().limit(MAX_OPEN_SLOTS).forEach(this::addOpenSlot);
        return text.append("  }\n").toString();
    }

    private void addOpenSlot(OpenSlot slot) {
        if (!portsById.containsKey(slot.sourceId()) || !portsById.containsKey(slot.targetId()))
            return;
        Member source = deployment.member(slot.sourceId());
        Member target = deployment.member(slot.targetId());
        setupFaults.addAll(
                commandFault(
                        Duration.ZERO,
                        target,
                        "CLUSTER SETSLOT %s IMPORTING id-of:%s"
                                .formatted(slot.slot(), port(source))));
        setupFaults.addAll(
                commandFault(
                        Duration.ZERO,
                        source,
                        "CLUSTER SETSLOT %s MIGRATING id-of:%s"
                                .formatted(slot.slot(), port(target))));
    }

    private String formatSentinelWorld() {
        MonitorSettings monitor = deployment.monitor().orElseThrow();
        int sentinelCount = deployment.sentinels().size();
        for (Member sentinel : deployment.sentinels()) {
            if (!sentinel.isUp())
                setupFaults.addAll(fault(Duration.ZERO, "crash", List.of(sentinel.id()), ""));
            else if (monitor.quorum() > sentinelCount)
                setupFaults.addAll(
                        commandFault(
                                Duration.ZERO,
                                sentinel,
                                "SENTINEL SET %s quorum %s"
                                        .formatted(SentinelPlan.MASTER_NAME, monitor.quorum())));
        }
        // Sentinels learn of a replica from its master, so its link has to break after the start.
        for (Member server : servers) {
            if (!hasBrokenLink(server)) continue;
            setupFaults.addAll(commandFault(Duration.ZERO, server, "CONFIG SET masterauth wrong"));
            setupFaults.addAll(
                    commandFault(Duration.ofMillis(100), server, "CLIENT KILL TYPE master"));
        }
        String priorities =
                servers.stream()
                        .filter(Member::isReplica)
                        .map(replica -> "" + replica.priority())
                        .collect(Collectors.joining(" "));
        var nodes = new StringBuilder();
        for (Member server : servers) {
            String own = directives.formatOwn(server, false);
            if (!own.isEmpty())
                nodes.append("  nodes { %s { redis-conf { %s } } }\n".formatted(port(server), own));
        }
        return "  masters = 1, replicas = %s\n  sentinels { count = %s, quorum = %s, down-after = %s, failover-timeout = %s%s%s }\n%s"
                .formatted(
                        servers.size() - 1,
                        sentinelCount,
                        Math.min(monitor.quorum(), sentinelCount),
                        Quantities.of(monitor.downAfter()),
                        Quantities.of(monitor.failoverTimeout()),
                        priorities.isEmpty() ? "" : ", priorities = \"" + priorities + "\"",
                        directives.formatSentinels(),
                        nodes);
    }

    private String formatSettings() {
        var text = new StringBuilder(directives.formatCommon());
        // A scenario with Sentinels starts without waiting for the first sync, so it must be quick.
        if (!deployment.isCluster()) text.append("  redis-conf { repl-diskless-sync-delay = 0 }\n");
        text.append("  version = ").append(version.id()).append('\n');
        for (Setting setting : Setting.values()) {
            if (setting == Setting.PRIORITY || !setting.appliesTo(deployment.isCluster())) continue;
            String commonValue = deployment.settings().get(setting);
            if (setting != Setting.NODE_TIMEOUT && !commonValue.equals(setting.defaultValue()))
                text.append(
                        "  redis-conf { %s = \"%s\" }\n"
                                .formatted(setting.directive(), commonValue));
            for (Member server : servers) {
                String serverValue = server.settings().get(setting);
                if (!serverValue.equals(commonValue))
                    setupFaults.addAll(
                            commandFault(
                                    Duration.ZERO,
                                    server,
                                    "CONFIG SET " + setting.directive() + " " + serverValue));
            }
        }
        return text.toString();
    }

    private List<String> commandFault(Duration at, Member target, String command) {
        return fault(
                at, "send", List.of(target.id()), ", command = " + ConfigUtil.quoteString(command));
    }

    private static boolean hasBrokenLink(Member server) {
        return server.isReplica() && !server.isReplicating();
    }

    private static String formatSlots(SlotSet slots) {
        if (slots.isEmpty()) return "none";
        return slots.ranges().stream()
                .map(range -> range.first() + "-" + range.last())
                .collect(Collectors.joining(","));
    }
}
