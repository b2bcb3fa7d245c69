package hearsay.simulations.explain.align;

import hearsay.simulations.explain.read.Event;
import hearsay.simulations.explain.read.NodeLog;
import hearsay.simulations.explain.read.Signal;
import java.util.ArrayList;
import java.util.List;

/// One log's record of something that several nodes log at nearly the same moment.
///
/// @param key equal in all logs that record the same thing
/// @param isExact true if one message lies between the records, false if a heartbeat does
record Anchor(String key, Event event, boolean isExact) {

    /// A master that returns reads its old messages within this time of learning that it has been
    /// replaced.
    private static final long BACKLOG_MILLIS = 100;

    static List<Anchor> allOf(NodeLog log) {
        var anchors = new ArrayList<Anchor>();
        long nextFollowsMillis = Long.MAX_VALUE;
        for (Event event : log.events().reversed()) {
            long millis = event.line().loggedMillis();
            if (event.is(Signal.FOLLOWS)) nextFollowsMillis = millis;
            if (nextFollowsMillis <= millis + BACKLOG_MILLIS && !event.is(Signal.SYNC_REQUESTED))
                continue;
            for (String key : exactKeysOf(event)) anchors.add(new Anchor(key, event, true));
            if (event.is(Signal.MASTER_DOWN, Signal.MASTER_UP, Signal.CLEARS_FAILURE)
                    || event.is(Signal.REPLICA_DOWN, Signal.REPLICA_UP))
                anchors.add(new Anchor(event.signal() + event.value(0), event, false));
            if (event.is(Signal.DECLARES_FAILED, Signal.HEARS_FAILED))
                anchors.add(new Anchor("failed " + event.value(0), event, false));
            // Both sides of a partition miss each other at the same time.
            if (event.is(Signal.SENTINEL_DOWN, Signal.SENTINEL_UP))
                anchors.add(new Anchor(event.signal().name(), event, false));
        }
        return anchors.reversed();
    }

    long loggedMillis() {
        return event.line().loggedMillis();
    }

    /// Returns whether an anchor of another log, with the same key, can record the same moment.
    boolean canBeSame(Anchor other) {
        if (!isExact) return true;
        // Each node declares a failure in its own time, and one that was down does so much later.
        // Only
        // the records of one FAIL message are simultaneous.
        if (event.is(Signal.HEARS_FAILED)) return other.canBeFrom(event.value(2));
        if (event.is(Signal.DECLARES_FAILED))
            return other.event.is(Signal.HEARS_FAILED) && canBeFrom(other.event.value(2));
        // A key without a value names an order of a Sentinel and its execution by a server.
        return key.contains(" ") || event.log().isSentinel() != other.event.log().isSentinel();
    }

    private boolean canBeFrom(String senderId) {
        return event.is(Signal.HEARS_FAILED)
                ? event.value(2).equals(senderId)
                : event.log().ids().isEmpty() || event.log().ids().contains(senderId);
    }

    private static List<String> exactKeysOf(Event event) {
        return switch (event.signal()) {
            case DECLARES_FAILED, HEARS_FAILED -> List.of("failure " + event.value(0));
            case ELECTION_STARTED -> List.of("election " + event.value(0));
            case VOTES -> List.of("election " + event.value(2));
            case LEADER_VOTE -> List.of("leader " + event.value(1));
            case PROMOTION_SENT, PROMOTED_BY_COMMAND ->
                    isTyped(event) ? List.of() : List.of("promotion");
            case RECONFIGURES, FOLLOWS_BY_COMMAND ->
                    isTyped(event) ? List.of() : List.of("reconfiguration");
            default -> syncKeysOf(event);
        };
    }

    /// Returns whether a command came from a client that is not a Sentinel.
    private static boolean isTyped(Event command) {
        String text = command.line().text();
        return text.contains(" name=") && !text.contains(" name=sentinel-");
    }

    /// Returns the keys that a replica's request for a sync shares with its master's answer.
    static List<String> syncKeysOf(Event event) {
        List<String> keys =
                switch (event.signal()) {
                    case SYNC_REQUESTED ->
                            List.of("history " + event.value(0), "offset " + event.value(1));
                    case UNKNOWN_HISTORY -> List.of("history " + event.value(0));
                    case DIVERGED -> List.of("offset " + event.value(0));
                    case PARTIAL_SYNC_ACCEPTED, BACKLOG_EXCEEDED ->
                            List.of("offset " + event.value(1));
                    default -> List.of();
                };
        // Every new replica asks for this offset.
        return keys.stream().filter(key -> !key.equals("offset 1")).toList();
    }
}
