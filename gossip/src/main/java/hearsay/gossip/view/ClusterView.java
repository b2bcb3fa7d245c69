package hearsay.gossip.view;

import hearsay.gossip.model.Health;
import hearsay.gossip.model.NodeId;
import hearsay.gossip.model.Role;
import hearsay.gossip.model.SlotSet;
import hearsay.gossip.rules.Rules;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// All that one node believes about its cluster.
///
/// Source: Redis Cluster specification, "Configuration handling, propagation, and failovers".
public final class ClusterView {

    public final KnownNodes nodes = new KnownNodes();
    public final SlotTable slots = new SlotTable();
    public final OpenSlots open = new OpenSlots();
    public final Blacklist blacklist = new Blacklist();
    public final Rules rules;
    private final Node self;

    /// The greatest epoch that I have heard of.
    public long currentEpoch;

    /// The epoch of the last vote that I gave.
    public long lastVoteEpoch;

    /// Masters with at least one slot, failed ones too: those whose majority decides.
    public int size;

    /// Whether the cluster works, as far as I can tell.
    public boolean ok;

    /// How many nodes follow one that I know.
    private int followers;

    public ClusterView(Node self) {
        this(self, Rules.REDIS);
    }

    public ClusterView(Node self, Rules rules) {
        this.self = self;
        this.rules = rules;
        nodes.add(self);
    }

    public Node self() {
        return self;
    }

    public @Nullable Node node(NodeId id) {
        return nodes.get(id);
    }

    /// Looks up what a client wrote; null as well if that is no id at all.
    public @Nullable Node node(String id) {
        return NodeId.isValid(id) ? nodes.get(new NodeId(id)) : null;
    }

    /// Brought up to date.
    public Census census() {
        return nodes.census(rules);
    }

    public long maxEpoch() {
        long max = currentEpoch;
        for (Node node : nodes) max = Math.max(max, node.configEpoch());
        return max;
    }

    /// Returns whether that was news.
    public boolean setMaster(Node node) {
        if (node.isMaster()) return false;
        var master = node.master;
        if (master != null) {
            removeReplica(master, node);
            if (!node.isMyself() && rules.areHeirsGivenReplicas()) node.setMigrateTo(true);
        }
        node.setRole(Role.MASTER);
        node.setMaster(null);
        return true;
    }

    /// A master says it is a replica now: what it owned has no owner. Returns whether that was
    /// news.
    public boolean setReplica(Node node) {
        if (node.isReplica()) return false;
        if (node.isMaster()) {
            slots.unbind(node.slots);
            node.setMigrateTo(false);
        }
        node.setRole(Role.REPLICA);
        return true;
    }

    public void setMasterOf(Node replica, Node master) {
        var former = replica.master;
        if (former == master) return;
        if (former != null) removeReplica(former, replica);
        replica.setMaster(master);
        master.replicas = with(master.replicas, replica);
        followers++;
        master.setMigrateTo(true);
    }

    private static List<Node> with(List<Node> replicas, Node another) {
        if (replicas.isEmpty()) return List.of(another);
        var all = new ArrayList<>(replicas);
        all.add(another);
        return List.copyOf(all);
    }

    private void removeReplica(Node master, Node replica) {
        var others = new ArrayList<>(master.replicas);
        if (others.remove(replica)) followers--;
        master.replicas = List.copyOf(others);
        if (master.replicas.isEmpty()) master.setMigrateTo(false);
    }

    public void bind(Node owner, SlotSet claimed) {
        if (claimed.isEmpty()) return;
        slots.bind(owner, claimed, rules.areHeirsGivenReplicas() && mastersHaveReplicas());
    }

    private boolean mastersHaveReplicas() {
        if (followers == 0) return false;
        for (Node node : nodes) if (!node.isReplica() && !node.replicas.isEmpty()) return true;
        return false;
    }

    /// Forgets a node and all that was believed because of it.
    public void remove(Node node) {
        open.forget(node);
        slots.unbind(node.slots);
        for (Node replica : node.replicas) replica.setMaster(null);
        followers -= node.replicas.size();
        node.replicas = List.of();
        var master = node.master;
        if (master != null) removeReplica(master, node);
        node.setMaster(null);
        nodes.remove(node);
    }

    /// Replicas of `master` that the cluster does not think dead.
    public static int workingReplicas(Node master) {
        int count = 0;
        for (Node replica : master.replicas) if (replica.health() != Health.FAIL) count++;
        return count;
    }
}
