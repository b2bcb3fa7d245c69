package hearsay.simulations.serverlog;

import hearsay.sentinel.model.InstanceAddress;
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
    private static final String ABORTED = "-failover-abort-";
    private static final Pattern PEER_VOTE =
            Pattern.compile("(\\w{40}) voted for (\\w{40}) (\\d+)");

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
        try {
            if (vote.matches()) recordVote(vote.group(1), vote.group(2), vote.group(3));
            return Optional.ofNullable(parseEvent(message.split(" ", -1)));
        } catch (IndexOutOfBoundsException | NumberFormatException truncated) {
            return Optional.empty();
        }
    }

    /// Parses an event about a master, `+try-failover master NAME IP PORT`, or about a replica,
    /// `+promoted-slave slave IP:PORT IP PORT @ NAME IP PORT`.
    private @Nullable Milestone parseEvent(String[] words) {
        switch (words[0]) {
            case "+monitor" -> quorums.put(words[2], Integer.parseInt(words[6]));
            case "+new-epoch" -> currentEpoch = Long.parseLong(words[1]);
            case "+try-failover" -> beginFailover(words[2]);
            case "+vote-for-leader" -> recordVote(ownId, words[1], words[2]);
            default -> {}
        }
        return switch (words[0]) {
            case "+vote-for-leader" ->
                    quorums.size() == 1
                            ? new Milestone.Voted(
                                    quorums.firstKey(), Long.parseLong(words[2]), words[1])
                            : null;
            case "+elected-leader" -> elected(words[2]);
            case "+failover-state-wait-promotion" ->
                    new Milestone.PromotionRequested(
                            words[6], epochOf(words[6]), address(words, 3));
            case "+promoted-slave" ->
                    new Milestone.Promoted(words[6], epochOf(words[6]), address(words, 3));
            case "+switch-master" ->
                    new Milestone.Switched(
                            words[1], currentEpoch, address(words, 2), address(words, 4));
            case String type when type.startsWith(ABORTED) ->
                    new Milestone.Aborted(
                            words[2], epochOf(words[2]), type.substring(ABORTED.length()));
            default -> null;
        };
    }

    private void beginFailover(String master) {
        failoverEpochs.put(master, currentEpoch);
        if (isNextFailoverForced) forcedMasters.add(master);
        else forcedMasters.remove(master);
        isNextFailoverForced = false;
    }

    private void recordVote(String voter, String leader, String epoch) {
        voters.computeIfAbsent(new Ballot(leader, Long.parseLong(epoch)), key -> new HashSet<>())
                .add(voter);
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

    private static InstanceAddress address(String[] words, int first) {
        return InstanceAddress.of(words[first], Integer.parseInt(words[first + 1]));
    }
}
