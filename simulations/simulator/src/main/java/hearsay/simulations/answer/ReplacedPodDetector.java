package hearsay.simulations.answer;

import hearsay.gossip.eventlog.ClusterLogEvent;
import hearsay.simulations.eventlog.EventLogEntry;
import hearsay.simulations.eventlog.LogLine;
import hearsay.simulations.eventlog.MemberEvent;
import hearsay.simulations.eventlog.PlatformEvents;
import hearsay.simulations.scenario.RunResult;
import hearsay.simulations.serverlog.ServerEvent;
import hearsay.simulations.world.SentinelPlan;
import hearsay.simulations.world.WorldPlan;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;

/// Finds the consequences of a pod that returns with another address or without its volume.
final class ReplacedPodDetector implements MechanismDetector {

    /// A node that has run for less at the end may yet be found.
    private static final long MIN_UPTIME_NANOS = 10_000_000_000L;

    private static final String MEET_REMEDY =
            "a CLUSTER MEET with the other pods at each start, or a stable address for each pod";

    private final RunResult result;
    private final WorldPlan world;
    private final NodeStatuses nodes;
    private final Map<Mechanism.Kind, Mechanism> found = new EnumMap<>(Mechanism.Kind.class);

    /// The nodes whose new address no other node is known to have learned.
    private final Set<String> moved = new TreeSet<>();

    /// The nodes that got an empty volume, and have not synced since.
    private final Set<String> emptied = new TreeSet<>();

    private final Map<String, String> ownerByAddress = new HashMap<>(); // never iterated
    private final Map<String, String> masterOf = new HashMap<>(); // never iterated

    /// The last reuse of an address in each shard that it concerns, as the start of a sentence.
    private final Map<Integer, String> reuses = new HashMap<>(); // never iterated

    /// The node that got each node's former address.
    private final Map<String, String> successors = new HashMap<>(); // never iterated

    ReplacedPodDetector(RunResult result, NodeStatuses nodes) {
        this.result = result;
        this.nodes = nodes;
        world = result.scenario().world();
    }

    @Override
    public void onEntry(EventLogEntry entry) {
        var node = nodes.get(entry.source());
        if (node == null) return;
        if (entry.is(PlatformEvents.POD_CREATED)) onCreated(node, entry);
        if (entry.content() instanceof MemberEvent(ClusterLogEvent.AddressChanged change))
            moved.remove(Integer.toString(change.port()));
        if (world.isCluster() || !entry.is(LogLine.TYPE)) return;
        NodeStatuses.connectedMaster(entry)
                .map(to -> ownerByAddress.getOrDefault(to.host(), Integer.toString(to.port())))
                .ifPresent(master -> masterOf.put(node.name, master));
        if (entry.serverEvent() == ServerEvent.FULL_SYNC_LOADED) onFullSync(node);
    }

    private void onCreated(NodeStatuses.Status node, EventLogEntry entry) {
        if (entry.has(PlatformEvents.HAS_NEW_ADDRESS, true)) moved.add(node.name);
        if (entry.has(PlatformEvents.HAS_EMPTY_VOLUME, true))
            emptied.add(node.name);
        ownerByAddress.put(
                entry.detail(PlatformEvents.ADDRESS, String.class).orElseThrow(),
                node.name);
        entry.detail(PlatformEvents.FORMER_OWNER, Integer.class)
                .map(port -> nodes.get(port.toString()))
                .ifPresent(former -> {
                    String text = node.name + " got the former address of " + former.name;
                    reuses.put(node.shard, text);
                    reuses.put(former.shard, text);
                    if (former != node) successors.put(former.name, node.name);
                });
    }

    private void onFullSync(NodeStatuses.Status replica) {
        var master = nodes.get(masterOf.getOrDefault(replica.name, ""));
        if (master == null) return;
        boolean wasEmpty = emptied.remove(replica.name);
        String reuse = reuses.get(replica.shard);
        if (master.shard != replica.shard && reuse != null)
            add(
                    Mechanism.Kind.ADDRESS_REUSED,
                    "%s and was taken for it. So %s of %s replaced its data with that of %s of %s."
                            .formatted(
                                    reuse,
                                    replica.name,
                                    SentinelPlan.masterName(replica.shard),
                                    master.name,
                                    SentinelPlan.masterName(master.shard)),
                    "host names in place of addresses, and a password for each installation");
        else if (emptied.contains(master.name) && !wasEmpty)
            add(
                    Mechanism.Kind.RETURNED_EMPTY,
                    "%s came back as a master with an empty volume, and %s copied its empty data set."
                            .formatted(master.name, replica.name),
                    "a persistent volume");
    }

    @Override
    public List<Mechanism> mechanisms() {
        if (world.isCluster()) {
            // Without its nodes.conf a node is a stranger, whatever its address.
            moved.removeAll(emptied);
            addStrangers();
        }
        moved.removeIf(name -> !isLost(Objects.requireNonNull(nodes.get(name))));
        if (!moved.isEmpty()) addStaleAddresses();
        if (world.isCluster())
            moved.stream().filter(successors::containsKey).findFirst().ifPresent(this::addReuse);
        return List.copyOf(found.values());
    }

    /// In a cluster, node IDs keep the data apart. A reuse does harm only until the node is found.
    private void addReuse(String lost) {
        add(
                Mechanism.Kind.ADDRESS_REUSED,
                "%s got the former address of %s. A node that finds another ID there marks %2$s as noaddr, and stops pinging it."
                        .formatted(successors.get(lost), lost),
                MEET_REMEDY);
    }

    private void addStrangers() {
        var strangers =
                nodes.all().stream()
                        .filter(node ->
                                emptied.contains(node.name) && !node.hasSyncedAt(result.nanos()))
                        .map(node -> node.name)
                        .toList();
        if (strangers.isEmpty()) return;
        add(
                Mechanism.Kind.RETURNED_EMPTY,
                "%s came back with an empty volume. A node without its nodes.conf has a new ID, and neither slots nor a master."
                        .formatted(Words.list(strangers)),
                "a persistent volume for nodes.conf");
    }

    private boolean isLost(NodeStatuses.Status node) {
        if (!node.isUp
                || node.isLoadingAt(result.nanos())
                || result.nanos() - node.startNanos < MIN_UPTIME_NANOS) return false;
        if (world.isCluster()) return world.nodeCount() > 1;
        return !node.hasSyncedAt(result.nanos())
                && node.lastFullSyncNanos(result.nanos()).isEmpty()
                && !world.platform().kubernetes().orElseThrow().announcesHostnames();
    }

    private void addStaleAddresses() {
        String subject =
                moved.size() == world.nodeCount()
                        ? "All " + moved.size() + " nodes"
                        : Words.list(moved);
        subject +=
                moved.size() == 1 ? " came back at a new address" : " came back at new addresses";
        if (world.isCluster() && moved.size() < world.nodeCount())
            add(Mechanism.Kind.STALE_ADDRESSES, subject + " that no other node learned.", "");
        else if (world.isCluster())
            add(
                    Mechanism.Kind.STALE_ADDRESSES,
                    subject
                            + " that no other node learned: nodes.conf lists only the old addresses, so no node reaches another.",
                    MEET_REMEDY);
        else
            add(
                    Mechanism.Kind.STALE_ADDRESSES,
                    subject
                            + " and did not rejoin: Sentinels and replicas know only the old addresses.",
                    "host names in place of addresses, or a stable address for each pod");
    }

    private void add(Mechanism.Kind kind, String sentence, String remedy) {
        found.putIfAbsent(kind, new Mechanism(kind, sentence, remedy));
    }
}
