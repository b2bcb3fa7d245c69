package hearsay.simulations.actors;

import static java.util.Objects.requireNonNull;

import hearsay.client.actor.NodeView;
import hearsay.gossip.member.Member;
import hearsay.gossip.model.NodeFlags;
import hearsay.gossip.model.SlotSet;
import hearsay.node.parts.NodeComponents;
import hearsay.sentinel.member.Sentinel;
import hearsay.simulations.testkit.group.ServerView;
import java.util.ArrayList;
import java.util.OptionalInt;
import java.util.TreeMap;
import java.util.TreeSet;

/// Computes the views of nodes. Call its methods only in the node's own turn.
final class Views {

    private Views() {}

    static NodeView ofNode(NodeComponents components) {
        var membership = components.membership();
        if (membership != null) return ofMember(membership.member());
        var view = ServerView.of(components);
        var master = view.isMaster() ? OptionalInt.empty() : OptionalInt.of(view.masterPort());
        return new NodeView.Server(master, view.isInSync(), view.offset());
    }

    private static NodeView ofMember(Member member) {
        var conf = member.conf();
        var master = OptionalInt.empty();
        var slots = new TreeMap<Integer, SlotSet>();
        var suspected = new TreeSet<Integer>();
        for (var node : conf.nodes()) {
            int port = node.address().port();
            if (node.id().equals(member.master())) master = OptionalInt.of(port);
            if (!node.slots().isEmpty()) slots.put(port, node.slots());
            if ((node.flags() & NodeFlags.FAILING) != 0) suspected.add(port);
        }
        return new NodeView.Member(master, member.isOk(), conf.currentEpoch(), slots, suspected);
    }

    static NodeView ofSentinel(Sentinel sentinel, long nowMillis) {
        var masters = new TreeMap<String, Integer>();
        var instances = new ArrayList<>(sentinel.masters(nowMillis));
        for (String name : sentinel.masterNames()) {
            masters.put(name, requireNonNull(sentinel.masterAddress(name)).port());
            instances.addAll(sentinel.replicas(name, nowMillis));
            instances.addAll(sentinel.sentinels(name, nowMillis));
        }
        var suspected = new TreeSet<Integer>();
        for (var instance : instances) {
            if (instance.get("flags").contains("s_down"))
                suspected.add(Integer.valueOf(instance.get("port")));
        }
        return new NodeView.Sentinel(masters, suspected);
    }
}
