package hearsay.simulations.observer.traffic;

import hearsay.gossip.bus.BusMessage;
import hearsay.gossip.bus.GossipEntry;
import hearsay.gossip.bus.Header;
import hearsay.gossip.model.NodeFlags;
import hearsay.gossip.model.NodeId;
import hearsay.gossip.model.SlotSet;
import hearsay.simulations.observer.eventlog.NodeNames;
import hearsay.simulations.observer.traffic.MessageContent.Kind;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Describes the messages of the cluster bus.
public final class BusReader {
    /// Longer lists differ in nearly every heartbeat, and would fill a page.
    private static final int MAX_LISTED_PEERS = 4;

    private static final int MAX_LISTED_RANGES = 3;

    private final NodeNames names;
    private final GossipNews news;

    public BusReader(NodeNames names) {
        this.names = names;
        news = new GossipNews(names);
    }

    public void onStart(String node) {
        news.onStart(node);
    }

    /// Adds a message to the traffic, unless it carries a user's data.
    public void read(
            long sentNanos,
            long arrivedNanos,
            String from,
            String to,
            BusMessage message,
            Traffic traffic) {
        boolean hasArrived = arrivedNanos != RecordedMessage.NEVER;
        if (hasArrived && message instanceof BusMessage.Fail fail)
            news.onFail(from, to, fail.failing());
        MessageContent content;
        if (message instanceof BusMessage.Heartbeat heartbeat
                && !(message instanceof BusMessage.Meet)) {
            var found = hasArrived ? news.read(arrivedNanos, from, to, heartbeat) : null;
            if (found == null && !traffic.wantsRoutine(sentNanos)) return;
            content = describe(heartbeat, found);
        } else content = describe(message, to);
        if (content != null) traffic.add(sentNanos, arrivedNanos, from, to, content);
    }

    /// Returns the content of a heartbeat that `heartbeats = fast` has exchanged without a packet.
    public static MessageContent repetition(boolean isPong) {
        return new MessageContent(
                isPong ? Kind.ROUTINE_REPLY : Kind.ROUTINE,
                isPong ? "PONG" : "PING",
                List.of(),
                List.of("The sender has not changed, so the simulator built no packet."));
    }

    private MessageContent describe(
            BusMessage.Heartbeat heartbeat, GossipNews.@Nullable News found) {
        boolean isPong = heartbeat instanceof BusMessage.Pong;
        String type = isPong ? "PONG" : "PING";
        List<String> details = List.of(describe(heartbeat.header()), describeGossip(heartbeat));
        return found == null
                ? new MessageContent(
                        isPong ? Kind.ROUTINE_REPLY : Kind.ROUTINE, type, List.of(), details)
                : new MessageContent(
                        found.kind(), type + ": " + found.text(), found.about(), details);
    }

    private @Nullable MessageContent describe(BusMessage message, String to) {
        Header header = message.header();
        List<String> details = List.of(describe(header));
        return switch (message) {
            case BusMessage.Fail fail -> {
                String failed = names.of(fail.failing());
                yield new MessageContent(
                        Kind.FAIL, "FAIL about " + failed, List.of(failed), details);
            }
            case BusMessage.VoteRequest _ ->
                    new MessageContent(
                            Kind.VOTE_REQUEST,
                            "FAILOVER_AUTH_REQUEST in epoch " + header.currentEpoch(),
                            List.of(),
                            List.of(
                                    describe(header),
                                    "It asks for %s, at replication offset %s."
                                            .formatted(describe(header.slots()), header.offset())));
            case BusMessage.Vote _ ->
                    new MessageContent(
                            Kind.VOTE,
                            "FAILOVER_AUTH_ACK in epoch " + header.currentEpoch(),
                            List.of(to),
                            details);
            case BusMessage.Update update ->
                    new MessageContent(
                            Kind.NEWS,
                            "UPDATE: %s owns %s in epoch %s"
                                    .formatted(
                                            names.of(update.node()),
                                            describe(update.slots()),
                                            update.configEpoch()),
                            List.of(),
                            details);
            case BusMessage.ManualFailoverStart _ ->
                    new MessageContent(Kind.REQUEST, "MFSTART", List.of(), details);
            case BusMessage.Heartbeat _ ->
                    new MessageContent(Kind.REQUEST, "MEET", List.of(), details);
            case BusMessage.Publish _ -> null;
            case BusMessage.PublishShard _ -> null;
            case BusMessage.Module _ -> null;
        };
    }

    private String describe(Header header) {
        NodeId master = header.master();
        return "Sender: %s, config epoch %s, current epoch %s, cluster_state:%s"
                .formatted(
                        GossipNews.isMaster(header)
                                ? "master"
                                : master == null ? "replica" : "replica of " + names.of(master),
                        header.configEpoch(),
                        header.currentEpoch(),
                        header.stateOk() ? "ok" : "fail");
    }

    private String describeGossip(BusMessage.Heartbeat heartbeat) {
        boolean listsAll = heartbeat.gossip().size() <= MAX_LISTED_PEERS;
        List<String> peers = new ArrayList<>();
        for (GossipEntry entry : heartbeat.gossip()) {
            String health =
                    (entry.flags() & NodeFlags.FAIL) != 0
                            ? " FAIL"
                            : (entry.flags() & NodeFlags.PFAIL) != 0 ? " PFAIL" : "";
            if ((listsAll || !health.isEmpty()) && peers.size() < MAX_LISTED_PEERS)
                peers.add(names.of(entry.node()) + health);
        }
        peers.sort(null);
        int others = heartbeat.gossip().size() - peers.size();
        if (others > 0) peers.add(others + (peers.isEmpty() ? " nodes" : " others"));
        return peers.isEmpty() ? "No gossip" : "Gossip about " + String.join(", ", peers);
    }

    static String describe(SlotSet slots) {
        var ranges = slots.ranges();
        if (ranges.isEmpty()) return "no slots";
        return ranges.size() > MAX_LISTED_RANGES
                ? slots.size() + " slots"
                : String.join(", ", ranges.stream().map(Object::toString).toList());
    }
}
