package hearsay.simulations.launcher.reshard;

import hearsay.gossip.model.SlotSet;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;

/// A parsed line of CLUSTER NODES or nodes.conf: one node's view of a cluster member.
///
/// @param host the announced host; empty if unknown
/// @param masterId the ID of its master; empty for a master
/// @param busPort 0 if the line has none
/// @param hasAnswered whether the link to it is connected, and a PONG has arrived
/// @param slots the slots that it serves, including migrating ones
/// @param migrating the target of each migrating slot; present only in a node's line about itself
/// @param importing the source of each importing slot; also only in a node's own line
/// @see <a href="https://redis.io/docs/latest/commands/cluster-nodes/">CLUSTER NODES</a>
public record ClusterNodesLine(
        String id,
        String host,
        int port,
        List<String> flags,
        String masterId,
        long configEpoch,
        int busPort,
        boolean hasAnswered,
        SlotSet slots,
        SortedMap<Integer, String> migrating,
        SortedMap<Integer, String> importing) {

    private static final int FIXED_FIELDS = 8;

    public ClusterNodesLine {
        flags = List.copyOf(flags);
        migrating = Collections.unmodifiableSortedMap(new TreeMap<>(migrating));
        importing = Collections.unmodifiableSortedMap(new TreeMap<>(importing));
    }

    /// Parses all node lines, skipping others such as `vars` in nodes.conf.
    public static List<ClusterNodesLine> parseAll(String clusterNodes) {
        List<ClusterNodesLine> nodes = new ArrayList<>();
        for (String line : clusterNodes.lines().toList()) {
            String[] fields = line.strip().split(" ", -1);
            if (fields.length >= FIXED_FIELDS) nodes.add(of(fields));
        }
        return nodes;
    }

    private static ClusterNodesLine of(String[] fields) {
        var slots = new SlotSet.Builder();
        var migrating = new TreeMap<Integer, String>();
        var importing = new TreeMap<Integer, String>();
        for (int i = FIXED_FIELDS; i < fields.length; i++) {
            String field = fields[i];
            if (field.isEmpty()) continue;
            if (field.startsWith("[")) parseOpenSlot(field, migrating, importing);
            else parseRange(field, slots);
        }
        String address = fields[1].split("[@,]", -1)[0];
        int colon = address.lastIndexOf(':');
        String port = address.substring(colon + 1);
        return new ClusterNodesLine(
                fields[0],
                colon < 0 ? "" : address.substring(0, colon),
                port.isEmpty() ? 0 : Integer.parseInt(port),
                List.of(fields[2].split(",", -1)),
                fields[3].equals("-") ? "" : fields[3],
                Long.parseLong(fields[6]),
                parseBusPort(fields[1]),
                !fields[5].equals("0") && fields[7].equals("connected"),
                slots.build(),
                migrating,
                importing);
    }

    private static int parseBusPort(String address) {
        int at = address.indexOf('@');
        return at < 0 ? 0 : Integer.parseInt(address.substring(at + 1).split(",", -1)[0]);
    }

    /// Adds the slots of a field such as `0-5460` or `93`.
    public static void parseRange(String field, SlotSet.Builder slots) {
        String[] bounds = field.split("-", -1);
        int last = Integer.parseInt(bounds[bounds.length - 1]);
        for (int slot = Integer.parseInt(bounds[0]); slot <= last; slot++) slots.add(slot);
    }

    /// Parses an open slot: `[93->-id]` is migrating, `[93-<-id]` is importing.
    private static void parseOpenSlot(
            String field, TreeMap<Integer, String> migrating, TreeMap<Integer, String> importing) {
        int dash = field.indexOf('-');
        int slot = Integer.parseInt(field.substring(1, dash));
        String id = field.substring(dash + 3, field.length() - 1);
        (field.charAt(dash + 1) == '>' ? migrating : importing).put(slot, id);
    }

    /// Returns a copy without the given slots.
    ClusterNodesLine without(SlotSet removed) {
        return new ClusterNodesLine(
                id,
                host,
                port,
                flags,
                masterId,
                configEpoch,
                busPort,
                hasAnswered,
                slots.minus(removed),
                migrating,
                importing);
    }

    public boolean isMyself() {
        return flags.contains("myself");
    }

    public boolean isMaster() {
        return flags.contains("master");
    }

    /// Returns whether the handshake is complete and the node has an address.
    public boolean isKnown() {
        return !flags.contains("handshake") && !flags.contains("noaddr") && port > 0;
    }

    /// Returns whether the node is flagged PFAIL or FAIL.
    public boolean isSuspected() {
        return isFailing() || flags.contains("fail?");
    }

    public boolean isFailing() {
        return flags.contains("fail");
    }

    /// Returns host and port, such as `127.0.0.1:7000`.
    public String address() {
        return host + ":" + port;
    }
}
