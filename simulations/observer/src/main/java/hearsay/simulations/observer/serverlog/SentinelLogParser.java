package hearsay.simulations.observer.serverlog;

import hearsay.gossip.model.NodeId;
import hearsay.sentinel.model.Milestone;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.ToIntFunction;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/// Recognizes the milestones of failovers in the log of one Sentinel. It needs the messages in
/// order, because most of them do not repeat the epoch.
///
/// The log does not say for which master a vote was cast, so votes are reported only while the
/// Sentinel monitors one master. It does not give the epoch of a new configuration either, so a
/// switch is reported with the Sentinel's current epoch.
public final class SentinelLogParser {

    private static final String OWN_ID = "Sentinel ID is ";
    private static final String FORCED = "Executing user requested FAILOVER of ";

    private static final Pattern PEER_VOTE =
            Pattern.compile("(\\w{40}) voted for (\\w{40}) (\\d{1,18})");

    private record Ballot(String leader, long epoch) {}

    private final ToIntFunction<String> sentinelCount;
    private final SortedMap<String, Integer> quorums = new TreeMap<>();
    private final Map<String, Long> failoverEpochs = new HashMap<>(); // never iterated
    private final Map<Ballot, Set<String>> voters = new HashMap<>(); // never iterated
    private final Set<String> forcedMasters = new HashSet<>(); // never iterated
    private String ownId = "";
    private long currentEpoch;
    private boolean isNextFailoverForced;

    /// @param sentinelCount returns how many Sentinels this one knows for a master, itself included
    public SentinelLogParser(ToIntFunction<String> sentinelCount) {
        this.sentinelCount = sentinelCount;
    }

    /// Returns the milestone that a message reports; empty if it reports none.
    ///
    /// @param message the [text][LoggedLine#text] of a line
    public Optional<Milestone> parse(String message) {
        if (message.startsWith(OWN_ID)) ownId = message.substring(OWN_ID.length());
        if (message.startsWith(FORCED)) isNextFailoverForced = true;
        Matcher vote = PEER_VOTE.matcher(message);
        if (vote.matches()) recordVote(vote.group(1), vote.group(2), Long.parseLong(vote.group(3)));
        return SentinelLine.read(message, this::parseEvent);
    }

    /// Returns the ID with which a Sentinel introduces itself in a message.
    public static Optional<NodeId> ownIdIn(String message) {
        if (!message.startsWith(OWN_ID)) return Optional.empty();
        return Optional.of(message.substring(OWN_ID.length()))
                .filter(NodeId::isValid)
                .map(NodeId::new);
    }

    /// Names what [#parse] remembers of a message that is no event; empty if it remembers nothing.
    public static Optional<String> contextOf(String message) {
        if (message.startsWith(OWN_ID)) return Optional.of("sentinel-id");
        if (message.startsWith(FORCED)) return Optional.of("requested-failover");
        return PEER_VOTE.matcher(message).matches() ? Optional.of("peer-vote") : Optional.empty();
    }

    private @Nullable Milestone parseEvent(SentinelLine line) {
        switch (line.type()) {
            case "+monitor" -> quorums.put(line.masterName(), line.quorum());
            case "+set" -> {
                if (line.option().equalsIgnoreCase("quorum"))
                    quorums.put(line.masterName(), line.quorum());
            }
            case "-monitor" -> quorums.remove(line.masterName());
            case "+new-epoch" -> currentEpoch = line.epoch();
            case "+try-failover" -> beginFailover(line.masterName());
            case "+vote-for-leader" -> recordVote(ownId, line.leader(), line.epoch());
            default -> {}
        }
        return switch (line.type()) {
            case "+vote-for-leader" ->
                    quorums.size() == 1
                            ? new Milestone.Voted(quorums.firstKey(), line.epoch(), line.leader())
                            : null;
            case "+elected-leader" -> elected(line.masterName());
            case "+failover-state-wait-promotion" ->
                    new Milestone.PromotionRequested(
                            line.masterName(), epochOf(line.masterName()), line.instance());
            case "+promoted-slave" ->
                    new Milestone.Promoted(
                            line.masterName(), epochOf(line.masterName()), line.instance());
            case "+switch-master" ->
                    new Milestone.Switched(
                            line.masterName(), currentEpoch, line.master(), line.instance());
            default ->
                    line.isAbort()
                            ? new Milestone.Aborted(
                                    line.masterName(),
                                    epochOf(line.masterName()),
                                    line.abortReason())
                            : null;
        };
    }

    private void beginFailover(String master) {
        failoverEpochs.put(master, currentEpoch);
        if (isNextFailoverForced) forcedMasters.add(master);
        else forcedMasters.remove(master);
        isNextFailoverForced = false;
    }

    private void recordVote(String voter, String leader, long epoch) {
        voters.computeIfAbsent(new Ballot(leader, epoch), _ -> new HashSet<>()).add(voter);
    }

    private Milestone elected(String master) {
        long epoch = epochOf(master);
        return new Milestone.Elected(
                master,
                epoch,
                forcedMasters.contains(master),
                voters.getOrDefault(new Ballot(ownId, epoch), Set.of()).size(),
                sentinelCount.applyAsInt(master),
                quorums.getOrDefault(master, 1));
    }

    private long epochOf(String master) {
        return failoverEpochs.getOrDefault(master, currentEpoch);
    }
}
