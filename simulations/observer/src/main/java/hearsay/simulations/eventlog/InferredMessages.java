package hearsay.simulations.eventlog;

import hearsay.gossip.eventlog.ClusterLogEvent;
import hearsay.gossip.model.NodeId;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/// Infers messages between nodes from the event log when the bus could not be recorded, as with
/// separate processes, whose logs are the only source.
///
/// ```
///   7003 asks for votes in epoch 7  ->  7001 votes for 7003 in epoch 7  ->  7003 is elected
///   7002 declares 7000 failed       ->  7003 hears from 7002 that 7000 has failed
/// ```
final class InferredMessages {

    /// A granted vote whose election has not been won yet.
    private record GrantedVote(String voter, long nanos, long epoch) {}

    private final NodeNames names;
    private final List<DeliveredMessage> messages = new ArrayList<>();

    /// Time of the last vote request, by epoch and candidate name.
    private final Map<String, Long> requestNanos = new LinkedHashMap<>();

    private final Map<String, List<GrantedVote>> votes = new LinkedHashMap<>();

    /// Time at which a node declared another failed, by both names.
    private final Map<String, Long> failNanos = new LinkedHashMap<>();

    private InferredMessages(NodeNames names) {
        this.names = names;
    }

    static List<DeliveredMessage> infer(List<EventLogEntry> entries, NodeNames names) {
        var inference = new InferredMessages(names);
        for (EventLogEntry entry : entries)
            if (entry.content() instanceof MemberEvent(ClusterLogEvent event))
                inference.onEvent(entry, event);
        return inference.messages;
    }

    private void onEvent(EventLogEntry entry, ClusterLogEvent event) {
        switch (event) {
            case ClusterLogEvent.ElectionStarted e -> {
                votes.remove(entry.source());
                requestNanos.put(e.epoch() + " " + entry.source(), entry.nanos());
            }
            case ClusterLogEvent.VoteGranted e -> {
                String candidate = of(e.candidate().id());
                Long nanos = requestNanos.get(e.epoch() + " " + candidate);
                if (nanos != null)
                    add(candidate, nanos, entry, "FAILOVER_AUTH_REQUEST in epoch " + e.epoch());
                votes.computeIfAbsent(candidate, key -> new ArrayList<>())
                        .add(new GrantedVote(entry.source(), entry.nanos(), e.epoch()));
            }
            case ClusterLogEvent.ElectionWon e -> {
                List<GrantedVote> granted = votes.remove(entry.source());
                if (granted == null) return;
                for (GrantedVote vote : granted)
                    add(
                            vote.voter(),
                            vote.nanos(),
                            entry,
                            "FAILOVER_AUTH_ACK in epoch " + vote.epoch());
            }
            case ClusterLogEvent.MarkedFailed e ->
                    failNanos.put(entry.source() + " " + of(e.node().id()), entry.nanos());
            case ClusterLogEvent.FailHeard e -> {
                String from = of(e.from().id());
                Long nanos = failNanos.get(from + " " + of(e.about().id()));
                if (nanos != null) add(from, nanos, entry, "FAIL about " + of(e.about().id()));
            }
            default -> {}
        }
    }

    private String of(NodeId id) {
        return names.of(id);
    }

    private void add(String from, long nanos, EventLogEntry to, String text) {
        messages.add(new DeliveredMessage(from, nanos, to.source(), to.nanos(), text));
    }
}
