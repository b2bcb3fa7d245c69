package hearsay.simulations.launcher.deployment.input;

import hearsay.gossip.model.SlotSet;
import hearsay.simulations.launcher.deployment.Address;
import hearsay.simulations.launcher.deployment.Deployment;
import hearsay.simulations.launcher.deployment.Health;
import hearsay.simulations.launcher.deployment.Member;
import hearsay.simulations.launcher.deployment.Notices;
import hearsay.simulations.launcher.deployment.OpenSlot;
import hearsay.simulations.launcher.deployment.input.ClusterView.Flag;
import hearsay.simulations.launcher.deployment.input.ClusterView.Format;
import hearsay.simulations.launcher.deployment.input.ClusterView.Node;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;

/// Combines the views of a cluster into one deployment.
///
/// A node's entry about itself wins, then the entry with the greatest epoch. Views that contradict
/// each other rule out the verdict "safe", because a failover depends on each voter's view.
final class ClusterAssembler {

    private record Report(ClusterView view, Node node) {}

    private final ParsedInput input;
    private final Notices notices;
    private final Map<String, List<Report>> reportsById = new LinkedHashMap<>();
    private final Set<String> inHandshake = new TreeSet<>();
    private final List<String> disagreements = new ArrayList<>();
    private final NodeIdResolver idResolver;

    private ClusterAssembler(ParsedInput input) {
        this.input = input;
        notices = input.notices;
        for (ClusterView view : input.clusterViews)
            for (Node node : view.nodes()) {
                if (node.has(Flag.HANDSHAKE)) inHandshake.add(node.member().name());
                else
                    reportsById
                            .computeIfAbsent(node.member().id(), _ -> new ArrayList<>())
                            .add(new Report(view, node));
            }
        input.checkSize(reportsById.size());
        idResolver = new NodeIdResolver(reportsById.keySet());
    }

    static Deployment assemble(ParsedInput input) {
        return new ClusterAssembler(input).assemble();
    }

    private Deployment assemble() {
        List<Member> members = reportsById.values().stream().map(this::merge).toList();
        var cluster = Deployment.cluster(withOwnHost(withSingleOwners(members)), List.of());
        checkMembership(cluster);
        checkAddresses(cluster);
        checkMasters(cluster);
        if (!disagreements.isEmpty())
            notices.doubt(
                    "The nodes do not agree: %s. Wait for them to agree, or run redis-cli --cluster check.",
                    Member.abbreviate(disagreements));
        if (!inHandshake.isEmpty())
            notices.warning(
                    "In handshake, and not members of the cluster: %s. A node that returns after CLUSTER"
                            + " FORGET is still known somewhere; send FORGET to all nodes within a minute.",
                    Member.abbreviate(List.copyOf(inHandshake)));
        addAssumptions();
        return Deployment.cluster(cluster.members(), openSlots(cluster));
    }

    private Member merge(List<Report> reports) {
        Report best = bestReport(reports);
        Member member = resolveMasterId(best.node().member());
        boolean hasOwnReport = best.node().has(Flag.MYSELF);
        Health health = member.health();
        for (Report report : reports) {
            Member other = resolveMasterId(report.node().member());
            health = health.merge(other.health());
            member = member.with(member.settings().withFallback(other.settings()));
            if (other.place().zone().isPresent()) member = member.with(other.place());
            if (member.address().host().isEmpty()) member = member.with(other.address());
        }
        if (hasOwnReport && health.state() != Health.State.UP) {
            disagreements.add(member.name() + " answers, but others flag it as failing");
            health = health.with(Health.State.UP);
        }
        member = member.with(health);
        if (member.isUp()) checkReports(member, reports, hasOwnReport);
        return member;
    }

    private static Report bestReport(List<Report> reports) {
        return reports.stream()
                .max(
                        Comparator.comparing((Report report) -> report.node().has(Flag.MYSELF))
                                .thenComparingLong(report -> report.node().epoch()))
                .orElseThrow();
    }

    private Member resolveMasterId(Member member) {
        return member.isReplica()
                ? member.asReplicaOf(idResolver.resolve(member.masterId()))
                : member;
    }

    private void checkReports(Member member, List<Report> reports, boolean hasOwnReport) {
        for (Report report : reports) {
            Member other = resolveMasterId(report.node().member());
            if (other.role() != member.role() || !other.masterId().equals(member.masterId())) {
                disagreements.add("the views differ in the role of " + member.name());
                break;
            }
            if (!other.slots().equals(member.slots())) {
                disagreements.add("the views differ in the slots of " + member.name());
                break;
            }
        }
        // A nodes.conf is often written while the links are still being opened.
        boolean isDisconnected =
                reports.stream()
                        .anyMatch(report ->
                                report.view().format() == Format.NODES
                                        && report.node().has(Flag.DISCONNECTED));
        if (isDisconnected && !hasOwnReport)
            notices.doubt(
                    "%s is disconnected but not flagged as failed, so it may have just crashed. Check"
                            + " again after the node timeout.",
                    member.name());
    }

    /// Assigns each slot that several masters claim to a running master, and among those to the one
    /// with the greatest epoch.
    private List<Member> withSingleOwners(List<Member> members) {
        Comparator<Member> precedence =
                Comparator.comparing(Member::isUp)
                        .thenComparingLong(member -> bestReport(reportsOf(member)).node().epoch())
                        .thenComparing(Member::id)
                        .reversed();
        Map<String, Member> changed = new HashMap<>();
        SlotSet assignedSlots = SlotSet.EMPTY;
        for (Member master :
                members.stream().filter(Member::hasSlots).sorted(precedence).toList()) {
            SlotSet contested = master.slots().intersection(assignedSlots);
            if (!contested.isEmpty()) {
                if (master.isUp())
                    disagreements.add(
                            "%s and another master both claim slot %s"
                                    .formatted(master.name(), contested.next(0)));
                changed.put(master.id(), master.asMaster(master.slots().minus(assignedSlots)));
            }
            assignedSlots = assignedSlots.union(master.slots());
        }
        return members.stream().map(member -> changed.getOrDefault(member.id(), member)).toList();
    }

    private List<Report> reportsOf(Member member) {
        return reportsById.getOrDefault(member.id(), List.of());
    }

    /// Fills in the host of a node that does not know its own address. If all other nodes share one
    /// host, it is assumed to be there too.
    private List<Member> withOwnHost(List<Member> members) {
        Set<String> hosts = new TreeSet<>();
        for (Member member : members) hosts.add(member.address().host());
        hosts.remove("");
        return members.stream()
                .map(member -> {
                    if (!member.address().host().isEmpty() || !member.isUp()) return member;
                    Optional<String> queriedHost =
                            bestReport(reportsOf(member))
                                    .view()
                                    .prompt()
                                    .server()
                                    .map(Address::host);
                    if (hosts.isEmpty() && queriedHost.isPresent())
                        return withHost(member, queriedHost.get());
                    return hosts.size() == 1 ? withHost(member, hosts.iterator().next()) : member;
                })
                .toList();
    }

    private static Member withHost(Member member, String host) {
        return member.with(member.address().withHost(host));
    }

    private void checkMembership(Deployment cluster) {
        long fullViewCount = input.clusterViews.stream().filter(ClusterView::listsAllNodes).count();
        Set<ClusterView> fullViews = Collections.newSetFromMap(new IdentityHashMap<>());
        input.clusterViews.stream().filter(ClusterView::listsAllNodes).forEach(fullViews::add);
        for (Member member : cluster.members(Member::isUp))
            if (reportsOf(member).stream().map(Report::view).filter(fullViews::contains).count()
                    < fullViewCount)
                disagreements.add(member.name() + " is not known to all nodes");
        for (ParsedInput.Info info : input.infos) {
            String knownNodes = info.get("cluster_known_nodes");
            boolean omitsNodes = hasOnly(Format.SLOTS, Format.CHECK);
            int listedNodeCount = reportsById.size() + inHandshake.size();
            if (knownNodes.matches("\\d{1,9}")
                    && Integer.parseInt(knownNodes) > listedNodeCount
                    && !omitsNodes)
                notices.incomplete(
                        "CLUSTER INFO counts %s nodes, but the input lists %s. Provide all of CLUSTER NODES.",
                        knownNodes, listedNodeCount);
        }
    }

    private void checkAddresses(Deployment cluster) {
        Set<String> seen = new HashSet<>();
        Set<String> maskedHosts = new HashSet<>();
        for (Member member : cluster.members(Member::isUp)) {
            String host = member.address().host();
            boolean isMasked = host.contains("*") || host.contains("xx") || host.contains(".x");
            boolean isRepeated = !seen.add(member.name() + member.address().hostname());
            if (isRepeated || (isMasked && !maskedHosts.add(host)))
                notices.opaque(
                        "Several nodes have the address %s, so it does not show which nodes share a"
                                + " machine. If you masked the addresses, give each machine its own name.",
                        isRepeated ? member.name() : host);
        }
    }

    /// Reports replicas whose master is not listed. Complete `--cluster check` output omits failed
    /// masters; in any other input, a missing master means that the input was truncated.
    private void checkMasters(Deployment cluster) {
        if (input.isCheckComplete) return;
        for (Member replica : cluster.members(member -> member.isReplica() && member.isUp())) {
            if (replica.masterId().isEmpty() || cluster.find(replica.masterId()).isPresent())
                continue;
            notices.incomplete(
                    "%s replicates the node with the id %s, which the input does not list. Provide all of"
                            + " CLUSTER NODES, with full ids.",
                    replica.name(), replica.masterId());
            return;
        }
        if (hasOnly(Format.CHECK))
            notices.doubt(
                    "The output of --cluster check stops before its results. Provide it up to the line"
                            + " about the coverage of slots.");
    }

    private List<OpenSlot> openSlots(Deployment cluster) {
        SortedMap<Integer, OpenSlot> open = new TreeMap<>();
        for (ParsedInput.OpenSlotWarning warning : input.openSlotWarnings) {
            String id = idOf(cluster, member -> member.address().matches(warning.node()));
            String owner = idOf(cluster, member -> member.slots().contains(warning.slot()));
            if (warning.isImporting())
                open.put(warning.slot(), new OpenSlot(warning.slot(), owner, id));
            else open.putIfAbsent(warning.slot(), new OpenSlot(warning.slot(), id, ""));
        }
        for (ClusterView view : input.clusterViews)
            for (Node node : view.nodes()) {
                // Valkey's replicas repeat the open slots of their master.
                String self = node.member().id();
                String master =
                        node.member().isReplica()
                                ? idResolver.resolve(node.member().masterId())
                                : self;
                UnaryOperator<String> resolve =
                        id -> id.equals(self) ? master : idResolver.resolve(id);
                for (OpenSlot slot : node.openSlots())
                    open.put(
                            slot.slot(),
                            new OpenSlot(
                                    slot.slot(),
                                    resolve.apply(slot.sourceId()),
                                    resolve.apply(slot.targetId())));
            }
        return List.copyOf(open.values());
    }

    private static String idOf(Deployment cluster, Predicate<Member> condition) {
        return cluster.members().stream().filter(condition).map(Member::id).findFirst().orElse("");
    }

    private void addAssumptions() {
        if (hasOnly(Format.SLOTS))
            notices.assumption(
                    "CLUSTER SLOTS does not show whether a master has failed, and omits replicas that"
                            + " have failed or have no data yet.");
        if (hasOnly(Format.NODES_CONF))
            notices.assumption(
                    "A nodes.conf shows the cluster as it was when the file was last written.");
        if (hasOnly(Format.SLOTS, Format.SHARDS))
            notices.assumption(
                    "This input does not show cluster-replica-no-failover. Every replica is assumed to be"
                            + " allowed to take over.");
        long unqueriedCount =
                reportsById.values().stream()
                        .map(reports -> bestReport(reports).node())
                        .filter(node -> node.member().hasSlots() && !node.has(Flag.MYSELF))
                        .count();
        if (unqueriedCount > 0 && !input.isCheckComplete)
            notices.assumption(
                    "A master shows open slots only in its own CLUSTER NODES. The masters whose output is"
                            + " not in the input are assumed to have none.");
    }

    private boolean hasOnly(Format... formats) {
        return input.clusterViews.stream()
                .allMatch(view -> List.of(formats).contains(view.format()));
    }
}
