package hearsay.simulations.explain.read;

import hearsay.gossip.eventlog.ClusterLogEvent;
import hearsay.gossip.eventlog.LoggedNodeName;
import hearsay.simulations.observer.serverlog.ClusterLogParser;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/// Converts the events of the cluster protocol to signals.
final class ClusterMessages {

    private static final Pattern NAME = Pattern.compile("\\((\\S*)\\)");

    private ClusterMessages() {}

    /// Returns the meaning of a message; null if it is unknown.
    static @Nullable Message parse(String text) {
        return ClusterLogParser.parse(text).map(event -> convert(event, text)).orElse(null);
    }

    private static Message convert(ClusterLogEvent event, String text) {
        return switch (event) {
            case ClusterLogEvent.IdentityCreated(var id) ->
                    Message.of(Signal.OWN_ID, id.toString());
            case ClusterLogEvent.IdentityLoaded(var id) -> Message.of(Signal.OWN_ID, id.toString());
            case ClusterLogEvent.IdentityReset(var id) -> Message.of(Signal.OWN_ID, id.toString());
            case ClusterLogEvent.OwnAddressLearned(var ip) -> Message.of(Signal.OWN_IP, ip);
            case ClusterLogEvent.Suspected(var id) -> {
                Matcher name = NAME.matcher(text);
                yield Message.of(Signal.SUSPECTS, id.toString(), name.find() ? name.group(1) : "");
            }
            case ClusterLogEvent.MarkedFailed(var node) -> about(Signal.DECLARES_FAILED, node, "");
            case ClusterLogEvent.FailHeard(var sender, var failed) ->
                    about(Signal.HEARS_FAILED, failed, sender.id().toString());
            case ClusterLogEvent.FailCleared(var node, var why) ->
                    about(Signal.CLEARS_FAILURE, node, why.name());
            case ClusterLogEvent.ElectionScheduled _ -> Message.of(Signal.ELECTION_PLANNED);
            case ClusterLogEvent.ElectionStarted(long epoch) ->
                    Message.of(Signal.ELECTION_STARTED, Long.toString(epoch));
            case ClusterLogEvent.ElectionStalled(var reason) ->
                    switch (reason) {
                        case DATA_AGE -> Message.of(Signal.DATA_TOO_OLD);
                        case EXPIRED -> Message.of(Signal.ELECTION_EXPIRED);
                        case WAITING_DELAY, WAITING_VOTES -> Message.ROUTINE;
                    };
            case ClusterLogEvent.VotesMissing(int needed, int received) ->
                    Message.of(
                            Signal.VOTES_MISSING,
                            Integer.toString(needed),
                            Integer.toString(received));
            case ClusterLogEvent.ElectionWon _ -> Message.of(Signal.ELECTION_WON);
            case ClusterLogEvent.VoteGranted(var candidate, long epoch) ->
                    about(Signal.VOTES, candidate, Long.toString(epoch));
            case ClusterLogEvent.VoteDenied(var candidate, var reason) ->
                    about(Signal.REFUSES_VOTE, candidate, reason);
            case ClusterLogEvent.Follows(var master) -> about(Signal.FOLLOWS, master, "");
            case ClusterLogEvent.StateChanged(var state) ->
                    Message.of(
                            state == ClusterLogEvent.State.OK
                                    ? Signal.CLUSTER_OK
                                    : Signal.CLUSTER_DOWN);
            case ClusterLogEvent.ManualFailoverAccepted _ -> Message.of(Signal.MANUAL_FAILOVER);
            case ClusterLogEvent.ForcedFailoverAccepted _ -> Message.of(Signal.FORCED_FAILOVER);
            case ClusterLogEvent.TakeoverAccepted _ -> Message.of(Signal.TAKEOVER);
            case ClusterLogEvent.CaughtUp _ -> Message.of(Signal.CAUGHT_UP);
            case ClusterLogEvent.ManualFailoverTimedOut _ ->
                    Message.of(Signal.MANUAL_FAILOVER_TIMED_OUT);
            default -> Message.ROUTINE;
        };
    }

    private static Message about(Signal signal, LoggedNodeName node, String detail) {
        return Message.of(signal, node.id().toString(), node.nodename(), detail);
    }
}
