package hearsay.simulations.observer.traffic;

import hearsay.simulations.observer.eventlog.DeliveredMessage;
import hearsay.simulations.observer.eventlog.EventLog;
import hearsay.simulations.observer.traffic.MessageContent.Kind;
import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;

/// The recorded messages of a run, in the order in which they arrived or were lost.
///
/// A page must stay small, so the frequent kinds have limits. Routine messages are kept for one
/// period, which ends when their limit is reached.
public final class Traffic {
    public static final long REDIRECT_BUCKET_NANOS = 100_000_000;

    private static final int ROUTINE_PER_NODE = 1_200;
    private static final int MAX_ROUTINE = 100_000;
    private static final int NEWS_PER_NODE = 200;
    private static final int MAX_OF_CLIENTS = 500;

    private final int nodeCount;
    private final long routineFromNanos;
    private final List<RecordedMessage> notable = new ArrayList<>();
    private final List<RecordedMessage> routine = new ArrayList<>();
    private final Map<MessageContent, MessageContent> contents = new HashMap<>(); // never iterated
    private final Map<Kind, Integer> counts = new EnumMap<>(Kind.class);
    private final SortedMap<String, SortedMap<Long, Integer>> redirects = new TreeMap<>();
    private long routineUntilNanos = Long.MAX_VALUE;
    private int omittedCount;

    /// @param routineFromNanos the start of the period with routine messages
    public Traffic(int nodeCount, long routineFromNanos) {
        this.nodeCount = nodeCount;
        this.routineFromNanos = routineFromNanos;
    }

    /// Returns the traffic of processes whose messages cannot be seen.
    public static Traffic unseen() {
        return new Traffic(0, 0);
    }

    /// Returns this traffic if it was seen, and otherwise the messages that an event log reports.
    public Traffic orInferredFrom(EventLog eventLog) {
        if (isSeen()) return this;
        Traffic inferred = unseen();
        inferred.notable.addAll(InferredMessages.infer(eventLog.entries(), eventLog.names()));
        return inferred;
    }

    public boolean isSeen() {
        return nodeCount > 0;
    }

    /// Returns whether a routine message of this time would be kept, and so is worth describing.
    public boolean wantsRoutine(long sentNanos) {
        return routineFromNanos <= sentNanos && sentNanos < routineUntilNanos;
    }

    public void add(
            long sentNanos, long arrivedNanos, String from, String to, MessageContent content) {
        Kind kind = content.kind();
        if (kind.isRoutine() && !wantsRoutine(sentNanos)) return;
        if (kind == Kind.REDIRECT && arrivedNanos != RecordedMessage.NEVER)
            redirects
                    .computeIfAbsent(content.text().split(" ", 2)[0], _ -> new TreeMap<>())
                    .merge(arrivedNanos - arrivedNanos % REDIRECT_BUCKET_NANOS, 1, Integer::sum);
        if (counts.merge(kind, 1, Integer::sum) > limitOf(kind)) {
            omittedCount++;
            return;
        }
        MessageContent shared = contents.computeIfAbsent(content, same -> same);
        (kind.isRoutine() ? routine : notable)
                .add(new RecordedMessage(sentNanos, arrivedNanos, from, to, shared));
        if (routine.size() >= Math.min(MAX_ROUTINE, ROUTINE_PER_NODE * nodeCount))
            routineUntilNanos = Math.min(routineUntilNanos, sentNanos);
    }

    private int limitOf(Kind kind) {
        return switch (kind) {
            case REPORT, NEWS -> NEWS_PER_NODE * nodeCount;
            case KEYS, REDIRECT, ASKING -> MAX_OF_CLIENTS;
            case ROUTINE, ROUTINE_REPLY, FAIL, VOTE_REQUEST, VOTE, REQUEST -> Integer.MAX_VALUE;
        };
    }

    public List<RecordedMessage> notable() {
        return Collections.unmodifiableList(notable);
    }

    public List<RecordedMessage> routine() {
        return Collections.unmodifiableList(routine);
    }

    public long routineFromNanos() {
        return routineFromNanos;
    }

    public long routineUntilNanos() {
        return routineUntilNanos;
    }

    /// Returns the number of notable messages that were over their limit.
    public int omittedCount() {
        return omittedCount;
    }

    /// Counts all redirects that clients have received, by their code and the start of their
    /// bucket.
    public SortedMap<String, SortedMap<Long, Integer>> redirects() {
        return Collections.unmodifiableSortedMap(redirects);
    }

    /// Returns the notable messages that went from one node to another.
    public List<DeliveredMessage> deliveredBetweenNodes() {
        return notable.stream()
                .filter(each -> !each.isLost())
                .filter(each ->
                        !each.from().equals(RecordedMessage.CLIENT)
                                && !each.to().equals(RecordedMessage.CLIENT))
                .map(each ->
                        new DeliveredMessage(
                                each.from(),
                                each.sentNanos(),
                                each.to(),
                                each.arrivedNanos(),
                                each.content().text()))
                .toList();
    }
}
