package hearsay.simulations.explain.cause;

import hearsay.simulations.explain.align.Timeline;
import hearsay.simulations.explain.read.Event;
import hearsay.simulations.explain.read.Signal;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/// Counts the votes that a Sentinel has logged in an election that it lost.
final class SentinelVotes {

    /// An election lasts at most 10 s, but TILT delays its end by 30 s.
    private static final long ELECTION_MILLIS = 60_000;

    private SentinelVotes() {}

    /// Returns one line for each voter; none if the log lacks the start of the election.
    static List<Event> before(Event abort, Timeline timeline) {
        Event epoch = findEpoch(abort, timeline).orElse(null);
        if (epoch == null) return List.of();
        var voters = new HashSet<String>();
        return timeline.in(
                        abort.log(),
                        epoch.millis(),
                        abort.millis(),
                        Signal.LEADER_VOTE,
                        Signal.PEER_VOTE)
                .filter(vote -> vote.value(1).equals(epoch.value(0)))
                .filter(vote -> voters.add(vote.is(Signal.PEER_VOTE) ? vote.value(2) : ""))
                .toList();
    }

    static String describe(List<Event> votes, Timeline timeline) {
        var counts = new LinkedHashMap<String, Integer>();
        for (Event vote : votes) counts.merge(timeline.subjectOf(vote).name(), 1, Integer::sum);
        String tally =
                counts.entrySet().stream()
                        .map(count -> count.getValue() + " for " + count.getKey())
                        .collect(Collectors.joining(", "));
        return "It logged these votes in epoch %s: %s.".formatted(votes.getFirst().value(1), tally);
    }

    /// A vote names no master, but each attempt directly follows the line with its own epoch.
    private static Optional<Event> findEpoch(Event abort, Timeline timeline) {
        List<Event> lines =
                timeline.in(abort.log(), abort.millis() - ELECTION_MILLIS, abort.millis()).toList();
        for (int i = lines.indexOf(abort); i > 0; i--)
            if (lines.get(i).is(Signal.FAILOVER_TRIED)
                    && lines.get(i).value(1).equals(abort.value(1)))
                return Optional.of(lines.get(i - 1)).filter(line -> line.is(Signal.NEW_EPOCH));
        return Optional.empty();
    }
}
