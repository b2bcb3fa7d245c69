package hearsay.simulations.observer.traffic;

import hearsay.gossip.eventlog.ClusterLogEvent;
import hearsay.gossip.model.NodeId;
import hearsay.sentinel.model.Milestone;
import hearsay.simulations.observer.eventlog.EventLogEntry;
import hearsay.simulations.observer.eventlog.MemberEvent;
import hearsay.simulations.observer.eventlog.NodeNames;
import hearsay.simulations.observer.eventlog.SentinelMilestoneEvent;
import hearsay.simulations.observer.traffic.MessageContent.Kind;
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

    private static final String SOURCE =
            "The logs of both ends report this message. Its times are those of their lines.";

    private final NodeNames names;
    private final List<RecordedMessage> messages = new ArrayList<>();

    /// Time of the last vote request, by epoch and candidate name.
    private final Map<String, Long> requestNanos = new LinkedHashMap<>();

    private final Map<String, List<GrantedVote>> votes = new LinkedHashMap<>();

    /// Time at which a node declared another failed, by both names.
    private final Map<String, Long> failNanos = new LinkedHashMap<>();

    private InferredMessages(NodeNames names) {
        this.names = names;
    }

    static List<RecordedMessage> infer(List<EventLogEntry> entries, NodeNames names) {
        var inference = new InferredMessages(names);
        for (EventLogEntry entry : entries) {
            if (entry.content() instanceof MemberEvent(ClusterLogEvent event))
                inference.onEvent(entry, event);
            if (entry.content() instanceof SentinelMilestoneEvent(Milestone step))
                inference.onMilestone(entry, step);
        }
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
                    add(
                            candidate,
                            nanos,
                            entry,
                            Kind.VOTE_REQUEST,
                            "FAILOVER_AUTH_REQUEST in epoch " + e.epoch(),
                            candidate);
                votes.computeIfAbsent(candidate, _ -> new ArrayList<>())
                        .add(new GrantedVote(entry.source(), entry.nanos(), e.epoch()));
            }
            case ClusterLogEvent.ElectionWon _ -> {
                List<GrantedVote> granted = votes.remove(entry.source());
                if (granted == null) return;
                for (GrantedVote vote : granted)
                    add(
                            vote.voter(),
                            vote.nanos(),
                            entry,
                            Kind.VOTE,
                            "FAILOVER_AUTH_ACK in epoch " + vote.epoch(),
                            entry.source());
            }
            case ClusterLogEvent.MarkedFailed e ->
                    failNanos.put(entry.source() + " " + of(e.node().id()), entry.nanos());
            case ClusterLogEvent.FailHeard e -> {
                String from = of(e.from().id());
                Long nanos = failNanos.get(from + " " + of(e.about().id()));
                if (nanos != null)
                    add(
                            from,
                            nanos,
                            entry,
                            Kind.FAIL,
                            "FAIL about " + of(e.about().id()),
                            of(e.about().id()));
            }
            default -> {}
        }
    }

    /// A Sentinel votes for another one only at its request.
    private void onMilestone(EventLogEntry entry, Milestone milestone) {
        switch (milestone) {
            case Milestone.Voted vote -> {
                String leader = names.replaceIds(vote.leader());
                String key = vote.epoch() + " " + leader;
                if (entry.isFrom(leader)) {
                    requestNanos.put(key, entry.nanos());
                    votes.remove(leader);
                    return;
                }
                Long nanos = requestNanos.get(key);
                if (nanos == null) return;
                add(
                        leader,
                        nanos,
                        entry,
                        Kind.VOTE_REQUEST,
                        "is-master-down-by-addr: vote for me in epoch " + vote.epoch(),
                        leader);
                votes.computeIfAbsent(leader, _ -> new ArrayList<>())
                        .add(new GrantedVote(entry.source(), entry.nanos(), vote.epoch()));
            }
            case Milestone.Elected _ -> {
                for (GrantedVote vote : votes.getOrDefault(entry.source(), List.of()))
                    add(
                            vote.voter(),
                            vote.nanos(),
                            entry,
                            Kind.VOTE,
                            "reply: I vote for %s in epoch %s"
                                    .formatted(entry.source(), vote.epoch()),
                            entry.source());
                votes.remove(entry.source());
            }
            default -> {}
        }
    }

    private String of(NodeId id) {
        return names.of(id);
    }

    private void add(
            String from, long nanos, EventLogEntry to, Kind kind, String text, String about) {
        var content = new MessageContent(kind, text, List.of(about), List.of(SOURCE));
        messages.add(new RecordedMessage(nanos, to.nanos(), from, to.source(), content));
    }
}
