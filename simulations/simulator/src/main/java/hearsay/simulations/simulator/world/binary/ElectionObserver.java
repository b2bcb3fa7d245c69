package hearsay.simulations.simulator.world.binary;

import hearsay.gossip.bus.BusMessage;
import hearsay.gossip.eventlog.ClusterLogEvent;
import hearsay.gossip.model.NodeId;
import hearsay.simulations.observer.serverlog.ClusterLogParser;
import java.util.HashSet;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// Follows the epochs and elections of one process of a real cluster node, through its log and the
/// packets that it sends.
///
/// The invariants about elections read the log. If a new version reworded those lines, they would
/// hold without having seen anything, so each vote and each request must have been logged.
public final class ElectionObserver {

    private static final Pattern LAST_VOTE = Pattern.compile("lastVoteEpoch (\\d+)");

    private final Set<NodeId> replacedPeers = new HashSet<>(); // never iterated
    private long sentEpoch;
    private long lastVoteEpoch;
    private boolean hasLoggedVote;
    private boolean hasLoggedElection;

    ElectionObserver() {}

    /// Returns the highest current epoch in the packets that the process has sent.
    public long sentEpoch() {
        return sentEpoch;
    }

    /// Returns the epoch of the last vote that the process has loaded or logged.
    public long lastVoteEpoch() {
        return lastVoteEpoch;
    }

    /// Returns whether the process has logged that another node answered at a peer's address.
    public boolean hasSeenOtherIdAtAddressOf(NodeId peer) {
        return replacedPeers.contains(peer);
    }

    void onNodesConfLoaded(String text) {
        Matcher vote = LAST_VOTE.matcher(text);
        if (vote.find()) lastVoteEpoch = Long.parseLong(vote.group(1));
    }

    void onLogMessage(String message) {
        ClusterLogParser.findReplacedPeer(message).ifPresent(replacedPeers::add);
    }

    void onLogEvent(ClusterLogEvent event) {
        if (event instanceof ClusterLogEvent.ElectionStarted) hasLoggedElection = true;
        if (event instanceof ClusterLogEvent.VoteGranted vote) {
            hasLoggedVote = true;
            lastVoteEpoch = vote.epoch();
        }
    }

    /// @throws ServerException if the packet is a step of an election that was not seen in the log
    void onSent(BusMessage message) {
        sentEpoch = Math.max(sentEpoch, message.header().currentEpoch());
        if ((message instanceof BusMessage.Vote && !hasLoggedVote)
                || (message instanceof BusMessage.VoteRequest && !hasLoggedElection))
            throw new ServerException(
                    "A server took part in an election without a line in its log that is recognized, so"
                            + " elections cannot be checked. Its version or log format is not supported.");
    }
}
