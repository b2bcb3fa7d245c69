package hearsay.simulations.explain.align;

import hearsay.simulations.explain.read.NodeLog;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/// Corrects the clocks of logs by the events that they share.
///
/// Each pair of equal [anchors][Anchor] in two logs proposes a difference of their clocks. A node
/// that was cut off logs an event late, and events repeat, so the difference that most pairs agree
/// on wins. The logs are then joined along the best supported differences, as in Prim's algorithm.
/// Drift is ignored.
final class ClockAligner {

    private static final long EXACT_SPREAD_MILLIS = 150;
    private static final long LOOSE_SPREAD_MILLIS = 1200;

    /// A smaller difference is latency, not skew.
    private static final long LATENCY_MILLIS = 20;

    /// All time zones differ by a multiple of this.
    private static final long ZONE_STEP_MILLIS = 15 * 60_000;

    /// The latest anchors of a key are compared, and no more, which keeps the time linear.
    private static final int MAX_ANCHORS_PER_KEY = 12;

    private static final int MAX_KEYS = 500;

    /// A single pair of lines that lie further apart is more likely two different events.
    private static final long MAX_UNSURE_MILLIS = 60_000;

    /// @param millis what is added to the second log's time to get the first's
    private record Difference(long millis, int support, boolean isExact) {

        /// Clocks usually agree, so a difference that a time zone explains counts for more.
        double score() {
            return (support + (isZoneOnly() ? 1.5 : 0)) * (isExact ? 1 : 0.3);
        }

        long spreadMillis() {
            return isExact ? EXACT_SPREAD_MILLIS : LOOSE_SPREAD_MILLIS;
        }

        long zoneMillis() {
            return Math.round((double) millis / ZONE_STEP_MILLIS) * ZONE_STEP_MILLIS;
        }

        boolean isZoneOnly() {
            return Math.abs(millis - zoneMillis()) <= spreadMillis();
        }

        boolean isSure() {
            return (isZoneOnly() && Math.abs(millis) <= Duration.ofHours(26).toMillis())
                    || support > (isExact ? 1 : 2);
        }

        long correctionMillis() {
            long noise = isExact ? LATENCY_MILLIS : LOOSE_SPREAD_MILLIS;
            return Math.abs(millis - zoneMillis()) <= noise ? zoneMillis() : millis;
        }
    }

    private record Link(Alignment from, Difference difference) {}

    private final Map<NodeLog, Map<String, List<Anchor>>> anchors =
            new HashMap<>(); // never iterated
    private final Map<NodeLog, Alignment> alignments = new LinkedHashMap<>();
    private final Map<NodeLog, Link> bestLinks = new LinkedHashMap<>();

    private ClockAligner(List<NodeLog> logs) {
        for (NodeLog log : logs) {
            var byKey = new LinkedHashMap<String, List<Anchor>>();
            for (Anchor anchor : Anchor.allOf(log).reversed()) {
                if (byKey.size() == MAX_KEYS && !byKey.containsKey(anchor.key())) continue;
                var equal = byKey.computeIfAbsent(anchor.key(), _ -> new ArrayList<>());
                if (equal.size() < MAX_ANCHORS_PER_KEY) equal.add(anchor);
            }
            anchors.put(log, byKey);
        }
    }

    /// Sets the clock correction of each log. The common clock is the one that most logs have.
    static Map<NodeLog, Alignment> align(List<NodeLog> logs) {
        var aligner = new ClockAligner(logs);
        int groupCount = 0;
        for (NodeLog log : logs)
            if (!aligner.alignments.containsKey(log)) aligner.alignGroup(log, groupCount++, logs);
        aligner.alignments.forEach(
                (log, alignment) -> log.setClockCorrection(alignment.correctionMillis()));
        return aligner.alignments;
    }

    private void alignGroup(NodeLog first, int group, List<NodeLog> logs) {
        var members = new LinkedHashMap<NodeLog, Alignment>();
        NodeLog next = first;
        var alignment = new Alignment(group, 0, 0, 0, true);
        while (true) {
            members.put(next, alignment);
            for (NodeLog other : logs)
                if (!members.containsKey(other) && !alignments.containsKey(other))
                    offerLink(next, alignment, other);
            var best =
                    bestLinks.entrySet().stream()
                            .max(
                                    Comparator.comparingDouble(
                                            entry -> entry.getValue().difference().score()));
            if (best.isEmpty()) break;
            next = best.get().getKey();
            alignment = extend(best.get().getValue());
            bestLinks.remove(next);
        }
        long common = mostCommonCorrection(members);
        members.forEach((log, old) ->
                alignments.put(
                        log,
                        new Alignment(
                                group,
                                old.correctionMillis() - common,
                                old.sharedEventCount(),
                                old.errorMillis(),
                                old.isSure())));
    }

    private void offerLink(NodeLog from, Alignment alignment, NodeLog to) {
        for (boolean isExact : List.of(true, false)) {
            Difference difference = compare(from, to, isExact);
            if (difference == null
                    || (!difference.isSure()
                            && (!isExact || Math.abs(difference.millis()) > MAX_UNSURE_MILLIS)))
                continue;
            bestLinks.merge(
                    to,
                    new Link(alignment, difference),
                    (old, offered) ->
                            difference.score() > old.difference().score() ? offered : old);
        }
    }

    private static Alignment extend(Link link) {
        Difference difference = link.difference();
        return new Alignment(
                link.from().group(),
                link.from().correctionMillis() + difference.correctionMillis(),
                difference.support(),
                Math.max(link.from().errorMillis(), difference.spreadMillis()),
                link.from().isSure() && difference.isSure());
    }

    private static long mostCommonCorrection(Map<NodeLog, Alignment> members) {
        Map<Long, Long> counts =
                members.values().stream()
                        .collect(
                                Collectors.groupingBy(
                                        Alignment::correctionMillis,
                                        LinkedHashMap::new,
                                        Collectors.counting()));
        return counts.entrySet().stream().max(Map.Entry.comparingByValue()).orElseThrow().getKey();
    }

    /// Returns the best supported difference of two clocks; null if the logs share no event.
    private @Nullable Difference compare(NodeLog first, NodeLog second, boolean isExact) {
        Map<String, List<Anchor>> others = anchors.getOrDefault(second, Map.of());
        long[] proposals =
                anchors.getOrDefault(first, Map.of()).values().stream()
                        .flatMap(List::stream)
                        .filter(anchor -> anchor.isExact() == isExact)
                        .flatMapToLong(anchor ->
                                others.getOrDefault(anchor.key(), List.of()).stream()
                                        .filter(anchor::canBeSame)
                                        .mapToLong(other ->
                                                anchor.loggedMillis() - other.loggedMillis()))
                        .toArray();
        Arrays.sort(proposals);
        long spread = isExact ? EXACT_SPREAD_MILLIS : LOOSE_SPREAD_MILLIS;
        Difference best = null;
        for (int from = 0, to = 0; from < proposals.length; from++) {
            while (to < proposals.length && proposals[to] - proposals[from] <= spread) to++;
            var candidate = new Difference(proposals[(from + to) / 2], to - from, isExact);
            if (best == null || candidate.score() > best.score()) best = candidate;
        }
        return best;
    }
}
