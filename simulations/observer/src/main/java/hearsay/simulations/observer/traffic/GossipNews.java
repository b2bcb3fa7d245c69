package hearsay.simulations.observer.traffic;

import hearsay.gossip.bus.BusMessage;
import hearsay.gossip.bus.GossipEntry;
import hearsay.gossip.bus.Header;
import hearsay.gossip.model.NodeFlags;
import hearsay.gossip.model.NodeId;
import hearsay.simulations.observer.eventlog.NodeNames;
import hearsay.simulations.observer.traffic.MessageContent.Kind;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// Finds what a heartbeat tells its receiver for the first time.
///
/// It judges by the earlier messages alone, so it works for real servers too. Only a master's
/// suspicion counts towards FAIL, and only until the receiver has that flag itself.
final class GossipNews {
    /// The target of a reshard announces each of its slots. A few of these show as much.
    private static final long SLOT_NEWS_GAP_NANOS = 500_000_000;

    /// @param about the nodes that are reported not to answer
    record News(Kind kind, String text, List<String> about) {}

    /// The part of a sender's view that it has told one receiver.
    private static final class Told {
        final Set<NodeId> suspects = new HashSet<>(0); // never iterated
        @Nullable Header header;
        long slotNewsNanos = -SLOT_NEWS_GAP_NANOS;
    }

    private static final class Receiver {
        final Map<String, Told> bySender = new HashMap<>(); // never iterated
        final Set<NodeId> failed = new HashSet<>(); // never iterated
    }

    private final NodeNames names;
    private final Map<String, Receiver> nodes = new HashMap<>(); // never iterated

    GossipNews(NodeNames names) {
        this.names = names;
    }

    /// Forgets the reports that a node had, as its restart does.
    void onStart(String node) {
        nodes.remove(node);
    }

    void onFail(String from, String to, NodeId failed) {
        node(from).failed.add(failed);
        node(to).failed.add(failed);
    }

    /// Reads a heartbeat that has arrived. Returns null if it has no news.
    @Nullable News read(long nanos, String from, String to, BusMessage.Heartbeat heartbeat) {
        Receiver sender = node(from);
        Receiver receiver = node(to);
        Told told = receiver.bySender.computeIfAbsent(from, _ -> new Told());
        List<String> suspects = new ArrayList<>(0);
        List<String> recovered = new ArrayList<>(0);
        for (GossipEntry entry : heartbeat.gossip()) {
            NodeId id = entry.node();
            if ((entry.flags() & NodeFlags.FAIL) != 0) sender.failed.add(id);
            else if (!sender.failed.isEmpty()) sender.failed.remove(id);
            if (!isMaster(heartbeat.header())) continue;
            if ((entry.flags() & (NodeFlags.PFAIL | NodeFlags.FAIL)) == 0) {
                if (!told.suspects.isEmpty() && told.suspects.remove(id))
                    recovered.add(names.of(id));
            } else if (!receiver.failed.contains(id)
                    && !names.of(id).equals(to)
                    && told.suspects.add(id)) suspects.add(names.of(id));
        }
        List<String> parts = new ArrayList<>(0);
        if (!suspects.isEmpty())
            parts.add(list(suspects) + (suspects.size() == 1 ? " does" : " do") + " not answer");
        if (!recovered.isEmpty())
            parts.add(
                    list(recovered) + (recovered.size() == 1 ? " answers" : " answer") + " again");
        String role = describeChange(nanos, told, heartbeat.header());
        told.header = heartbeat.header();
        if (role != null) parts.add(role);
        return parts.isEmpty()
                ? null
                : new News(
                        suspects.isEmpty() ? Kind.NEWS : Kind.REPORT,
                        String.join("; ", parts),
                        List.copyOf(suspects));
    }

    private @Nullable String describeChange(long nanos, Told told, Header now) {
        Header before = told.header;
        if (before == null) return null;
        if (!isMaster(now)) {
            NodeId master = now.master();
            return master == null || Objects.equals(master, before.master())
                    ? null
                    : "I follow " + names.of(master);
        }
        boolean isNewRole = !isMaster(before) || before.configEpoch() != now.configEpoch();
        if (!isNewRole
                && (nanos - told.slotNewsNanos < SLOT_NEWS_GAP_NANOS
                        || before.slots().equals(now.slots()))) return null;
        told.slotNewsNanos = nanos;
        return "I own %s in epoch %s".formatted(BusReader.describe(now.slots()), now.configEpoch());
    }

    static boolean isMaster(Header header) {
        return (header.flags() & NodeFlags.MASTER) != 0;
    }

    private static String list(List<String> nodes) {
        return nodes.size() > 3 ? nodes.size() + " nodes" : String.join(", ", nodes);
    }

    private Receiver node(String name) {
        return nodes.computeIfAbsent(name, _ -> new Receiver());
    }
}
