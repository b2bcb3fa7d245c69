package hearsay.simulations.simulator.judge.invariant;

import hearsay.gossip.bus.BusMessage;
import hearsay.gossip.model.NodeFlags;
import hearsay.gossip.model.NodeId;
import hearsay.simulations.observer.status.InspectedNode;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/// Checks that a master that does not hear from a majority of the masters, even indirectly, stops
/// serving within 2 T + 1 s (T is the node timeout). It pings each peer within T / 2, misses the
/// reply after T, and checks every 100 ms.
///
/// Messages that arrive while it writes nodes.conf count as received when the write completes.
///
/// A slow command or fsync that delays its timers counts as a pause.
///
/// A master that can receive but not send keeps serving. So does one whose clock was set back, for
/// the length of the jump. Redis behaves the same way.
///
/// Source: Redis Cluster specification, "Availability".
final class MinorityStopsServing extends InvariantCheck {

    static final Invariant INVARIANT =
            new Invariant(
                    "minority-stops",
                    "A master that cannot reach a majority of the masters reports cluster_state:fail"
                            + " within two node timeouts and one second.");

    private static final long SLACK_NANOS = 1_000_000_000;
    private static final long CLOCK_JUMP_THRESHOLD_NANOS = 50_000_000;
    private static final long NOT_BLOCKED = Long.MAX_VALUE;
    private static final int SMALL_SEARCH_LIMIT = 4;
    private static final int LARGE_SEARCH_LIMIT = 16;

    private final List<? extends InspectedNode> nodes;
    private final Map<String, Integer> nodeIndexByIp = new HashMap<>(); // never iterated
    private final long windowNanos;

    /// For each node, the time since which it has run without a restart, pause or clock jump.
    private final long[] stableSinceNanos;

    private long lastTickNanos;

    /// For each node, the time at or just before which it blocked on its disk; [#NOT_BLOCKED] if it
    /// is not blocked.
    private final long[] blockedSinceNanos;

    private final int[] startCounts;
    private final long[] clockErrorNanos;

    // Senders are numbered in the order of their first message.
    private final Map<NodeId, Integer> senders = new HashMap<>(); // never iterated
    private final long[][] receivedNanos;
    private int[] hostBySender = new int[8];

    /// The sender number of each host; -1 before its first message.
    private final int[] senderByHost;

    private boolean[] isVoter = new boolean[8];
    private int voterCount;

    /// For each node, the time until which it has a majority even without further messages, so that
    /// it need not be counted again.
    private final long[] majorityUntilNanos;

    MinorityStopsServing(InvariantContext context) {
        super(INVARIANT, EventKind.BUS, EventKind.TIME);
        nodes = context.nodes();
        windowNanos = 2 * context.nodeTimeoutNanos() + SLACK_NANOS;
        stableSinceNanos = new long[nodes.size()];
        blockedSinceNanos = new long[nodes.size()];
        Arrays.fill(blockedSinceNanos, NOT_BLOCKED);
        startCounts = new int[nodes.size()];
        clockErrorNanos = new long[nodes.size()];
        receivedNanos = new long[nodes.size()][8];
        majorityUntilNanos = new long[nodes.size()];
        senderByHost = new int[nodes.size()];
        Arrays.fill(senderByHost, -1);
        for (int i = 0; i < nodes.size(); i++) {
            nodeIndexByIp.put(nodes.get(i).ip(), i);
            stableSinceNanos[i] = context.nanos();
        }
    }

    @Override
    void onBusMessage(
            long sentNanos, long arrivedNanos, String fromIp, String toIp, BusMessage message) {
        if (arrivedNanos == Long.MAX_VALUE) return;
        Integer to = nodeIndexByIp.get(toIp);
        Integer from = nodeIndexByIp.get(fromIp);
        if (to == null || from == null) return;
        var header = message.header();
        int sender = senderIndex(header.sender());
        hostBySender[sender] = from;
        senderByHost[from] = sender;
        boolean voter = (header.flags() & NodeFlags.MASTER) != 0 && !header.slots().isEmpty();
        if (voter != isVoter[sender]) {
            isVoter[sender] = voter;
            voterCount += voter ? 1 : -1;
            Arrays.fill(majorityUntilNanos, 0);
        }
        recordReceipt(to, sender, arrivedNanos);
    }

    @Override
    void onRepeatedHeartbeat(long arrivedNanos, String fromIp, String toIp) {
        Integer to = nodeIndexByIp.get(toIp);
        Integer from = nodeIndexByIp.get(fromIp);
        if (to != null && from != null && senderByHost[from] >= 0)
            recordReceipt(to, senderByHost[from], arrivedNanos);
    }

    private void recordReceipt(int to, int sender, long arrivedNanos) {
        if (receivedNanos[to].length <= sender) {
            receivedNanos[to] = Arrays.copyOf(receivedNanos[to], isVoter.length);
        }
        receivedNanos[to][sender] = arrivedNanos;
    }

    private int senderIndex(NodeId sender) {
        Integer existingIndex = senders.get(sender);
        if (existingIndex != null) return existingIndex;
        int index = senders.size();
        senders.put(sender, index);
        if (index == isVoter.length) {
            isVoter = Arrays.copyOf(isVoter, index * 2);
            hostBySender = Arrays.copyOf(hostBySender, index * 2);
        }
        return index;
    }

    @Override
    void onTick(long nanos) {
        for (int i = 0; i < nodes.size(); i++) {
            var node = nodes.get(i);
            stableSinceNanos[i] = Math.max(stableSinceNanos[i], silenceStartNanos(i, node, nanos));
            deferReceipts(i, node, nanos);
            if (nanos - stableSinceNanos[i] < windowNanos || !node.isMaster()) continue;
            if (!node.isOk()) {
                // The node counts itself too.
                if (countRecentVoters(i, nanos) < voterCount / 2 && !reachesMajority(i, nanos))
                    examined();
                continue;
            }
            if (nanos <= majorityUntilNanos[i]) continue;
            long horizonNanos = nanos + windowNanos / 8;
            if (countRecentVoters(i, horizonNanos) > voterCount / 2
                    || reachesMajority(i, horizonNanos)) majorityUntilNanos[i] = horizonNanos;
            else if (countRecentVoters(i, nanos) <= voterCount / 2) checkMajority(i, node, nanos);
        }
        lastTickNanos = nanos;
    }

    private void deferReceipts(int i, InspectedNode node, long nanos) {
        boolean blocked = node.isRunning() && node.isSaving();
        if (blocked) blockedSinceNanos[i] = Math.min(blockedSinceNanos[i], lastTickNanos);
        var received = receivedNanos[i];
        for (int s = 0; s < received.length && blockedSinceNanos[i] != NOT_BLOCKED; s++) {
            if (received[s] >= blockedSinceNanos[i] && received[s] < nanos) received[s] = nanos;
        }
        if (!blocked) blockedSinceNanos[i] = NOT_BLOCKED;
    }

    /// Returns the earliest time from which the node's silence counts. A restart resets it. After a
    /// clock was set back, all earlier messages seem to lie in the future until the clock has
    /// caught up.
    private long silenceStartNanos(int i, InspectedNode node, long nanos) {
        long jumpNanos = node.clockErrorNanos() - clockErrorNanos[i];
        boolean restarted = !node.isRunning() || node.startCount() != startCounts[i];
        startCounts[i] = node.startCount();
        clockErrorNanos[i] += jumpNanos;
        if (jumpNanos < -CLOCK_JUMP_THRESHOLD_NANOS) return nanos - jumpNanos;
        boolean isStalled =
                node.isMissingTimers() || nanos - blockedSinceNanos[i] > SLACK_NANOS / 2;
        return restarted || isStalled || jumpNanos > CLOCK_JUMP_THRESHOLD_NANOS ? nanos : 0;
    }

    private int countRecentVoters(int i, long nanos) {
        int count = 0;
        var received = receivedNanos[i];
        for (int s = 0; s < received.length; s++) {
            if (isVoter[s] && received[s] > 0 && nanos - received[s] <= windowNanos) count++;
        }
        return count;
    }

    /// Counts again, including masters heard indirectly and using the node's own view of who the
    /// masters are.
    private void checkMajority(int i, InspectedNode node, long nanos) {
        var masters = node.slotOwners().keySet();
        var reachable = reachable(i, nanos, nodes.size());
        int reachableCount = 0;
        for (var master : masters) {
            Integer sender = senders.get(master);
            boolean myself = master.equals(node.id());
            if (myself || (sender != null && reachable[hostBySender[sender]])) reachableCount++;
        }
        if (reachableCount > masters.size() / 2 || masters.isEmpty()) return;
        reportViolation(
                nanos,
                node.name(),
                String.format(
                        Locale.ROOT,
                        "%s serves requests, but for %.1f s has heard from only %s of %s masters, itself included",
                        node.name(),
                        windowNanos / 1e9,
                        reachableCount,
                        masters.size()));
    }

    /// In a large cluster, a master never hears directly from most others. It is then enough to
    /// check a few of its direct peers and the nodes that they hear from.
    private boolean reachesMajority(int i, long nanos) {
        return reachesMajority(i, nanos, SMALL_SEARCH_LIMIT)
                || reachesMajority(i, nanos, LARGE_SEARCH_LIMIT);
    }

    private boolean reachesMajority(int i, long nanos, int maxExpanded) {
        var reachable = reachable(i, nanos, maxExpanded);
        int reachableCount = 0;
        for (int s = 0; s < senders.size(); s++)
            if (isVoter[s] && reachable[hostBySender[s]]) reachableCount++;
        return reachableCount > voterCount / 2;
    }

    /// Returns the nodes that this node hears from, directly or transitively.
    ///
    /// @param maxExpanded maximum number of nodes to expand in the search
    private boolean[] reachable(int start, long nanos, int maxExpanded) {
        var reachable = new boolean[nodes.size()];
        var queue = new int[nodes.size()];
        int end = 0;
        queue[end++] = start;
        reachable[start] = true;
        for (int at = 0; at < Math.min(end, maxExpanded); at++) {
            var received = receivedNanos[queue[at]];
            for (int s = 0; s < received.length; s++) {
                if (received[s] == 0
                        || nanos - received[s] > windowNanos
                        || reachable[hostBySender[s]]) continue;
                reachable[hostBySender[s]] = true;
                queue[end++] = hostBySender[s];
            }
        }
        return reachable;
    }
}
