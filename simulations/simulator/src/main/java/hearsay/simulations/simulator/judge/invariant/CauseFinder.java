package hearsay.simulations.simulator.judge.invariant;

import hearsay.client.demonstration.Breach;
import hearsay.client.demonstration.Disturbance;
import hearsay.client.demonstration.Entry;
import hearsay.simulations.faults.testbed.Fact;
import hearsay.simulations.observer.eventlog.EventLog;
import hearsay.simulations.observer.eventlog.EventLogEntry;
import hearsay.simulations.observer.eventlog.EventNames;
import hearsay.simulations.observer.eventlog.WorldEvent;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;

/// Finds the likely cause of a violated guarantee: a paused worker, a failover, or a clock change.
public final class CauseFinder {

    private static final List<String> ORDINALS = List.of("the first", "the second", "the third");

    /// A worker records a result when the reply arrives. The server may have decided it up to this
    /// much earlier.
    private static final long MAX_REPLY_DELAY_NANOS = 2_000_000_000;

    private final List<EventLogEntry> events = new ArrayList<>();
    private final Set<String> restarting = new HashSet<>(); // never iterated
    private final List<EventLogEntry> clientFaultHits = new ArrayList<>();

    public static CauseFinder of(EventLog eventLog) {
        var finder = new CauseFinder();
        for (var entry : eventLog.entries()) finder.onLogEntry(entry);
        return finder;
    }

    void onLogEntry(EventLogEntry entry) {
        if (entry.is(WorldEvent.CLIENT_FAULT)) clientFaultHits.add(entry);
        if (entry.is(WorldEvent.START)) restarting.add(entry.source());
        boolean isRelevant =
                switch (entry.type()) {
                    // A restarted node rejects clients for a while, and only afterwards do they see
                    // that it has lost its data.
                    case EventNames.STATE_OK -> restarting.remove(entry.source());
                    case WorldEvent.FAULT -> entry.is(Fact.Kind.CLOCK_CHANGED);
                    case WorldEvent.WORKER_PAUSES,
                            WorldEvent.WORKER_RESUMES,
                            WorldEvent.START,
                            EventNames.ELECTED,
                            EventNames.FOLLOWS,
                            WorldEvent.BECOMES_MASTER ->
                            true;
                    default -> false;
                };
        if (isRelevant) events.add(entry);
    }

    /// Returns the cause as a sentence fragment: `the first had been paused for 12.0 s`.
    public Optional<String> findCause(Breach violation) {
        return findCause(violation, EnumSet.allOf(Disturbance.class))
                .or(() -> describeClientFault(violation));
    }

    /// Describes the last client fault before the violation. It never excuses one.
    private Optional<String> describeClientFault(Breach violation) {
        long fromNanos = violation.involved().getFirst().fromNanos() - MAX_REPLY_DELAY_NANOS;
        return clientFaultHits.reversed().stream()
                .filter(hit -> hit.nanos() >= fromNanos && hit.nanos() <= detectedNanos(violation))
                .findFirst()
                .map(hit -> hit.text().replaceFirst(" hits ", " had hit ") + " on " + hit.source());
    }

    /// Returns the cause, considering only the given kinds.
    public Optional<String> findCause(Breach violation, Set<Disturbance> kinds) {
        return describePause(violation, kinds)
                .or(() -> describeChange(violation, kinds))
                .or(() -> describeStaleMaster(violation, kinds));
    }

    /// Describes the longest pause among the workers involved in the violation.
    private Optional<String> describePause(Breach violation, Set<Disturbance> kinds) {
        if (!kinds.contains(Disturbance.PAUSE)) return Optional.empty();
        long longest = 0;
        String subject = "";
        for (int i = 0; i < violation.involved().size(); i++) {
            long nanos = longestPauseNanos(violation.involved().get(i), violation);
            if (nanos <= longest) continue;
            longest = nanos;
            subject = violation.involved().size() == 1 ? "it" : ORDINALS.get(Math.min(i, 2));
        }
        return longest == 0
                ? Optional.empty()
                : Optional.of(
                        String.format(
                                Locale.ROOT,
                                "%s had been paused for %.1f s",
                                subject,
                                longest / 1e9));
    }

    /// Returns the time of the last entry that led to the violation. Later events cannot be its
    /// cause.
    private static long detectedNanos(Breach violation) {
        return Math.max(violation.involved().getLast().fromNanos(), violation.fromNanos());
    }

    private long longestPauseNanos(Entry entry, Breach violation) {
        // The worker may have paused before it recorded its reply.
        long fromNanos = Math.min(entry.fromNanos(), violation.fromNanos()) - MAX_REPLY_DELAY_NANOS;
        long untilNanos = detectedNanos(violation);
        String name = "worker " + entry.worker();
        long longest = 0;
        long pausedSinceNanos = -1;
        for (var event : events) {
            if (!event.source().equals(name)) continue;
            if (event.nanos() > untilNanos) break;
            if (event.is(WorldEvent.WORKER_PAUSES) && pausedSinceNanos < 0)
                pausedSinceNanos = event.nanos();
            if (event.is(WorldEvent.WORKER_RESUMES) && pausedSinceNanos >= 0) {
                if (event.nanos() >= fromNanos)
                    longest = Math.max(longest, event.nanos() - pausedSinceNanos);
                pausedSinceNanos = -1;
            }
        }
        return pausedSinceNanos < 0 ? longest : Math.max(longest, untilNanos - pausedSinceNanos);
    }

    /// Describes the last failover, restart or clock change before the violation.
    private Optional<String> describeChange(Breach violation, Set<Disturbance> kinds) {
        long firstNanos = violation.involved().getFirst().fromNanos();
        long fromNanos = Math.min(firstNanos, violation.fromNanos()) - MAX_REPLY_DELAY_NANOS;
        long untilNanos = detectedNanos(violation);
        Optional<String> last = Optional.empty();
        for (var event : events) {
            var kind = kindOf(event);
            if (event.nanos() < fromNanos || kind == Disturbance.PAUSE || !kinds.contains(kind))
                continue;
            if (event.nanos() > untilNanos) break;
            last = Optional.of(describe(event));
        }
        return last;
    }

    /// Detects a stale master: after a pause or partition, it keeps replying until it learns that
    /// it was replaced.
    private Optional<String> describeStaleMaster(Breach violation, Set<Disturbance> kinds) {
        if (!kinds.contains(Disturbance.FAILOVER)) return Optional.empty();
        boolean isReplaced = false;
        for (var event : events) {
            boolean isElection =
                    event.is(EventNames.ELECTED)
                            || (event.is(WorldEvent.BECOMES_MASTER) && !startsAsMaster(event));
            if (event.nanos() <= detectedNanos(violation)) isReplaced |= isElection;
            else if (isElection) break; // Later events belong to this election.
            else if (isReplaced && event.is(EventNames.FOLLOWS))
                return Optional.of(describe(event));
        }
        return Optional.empty();
    }

    /// Without cluster mode every node starts as a master, even a replica for a moment.
    private static boolean startsAsMaster(EventLogEntry entry) {
        return entry.is(WorldEvent.BECOMES_MASTER) && entry.is(Fact.Kind.INITIAL_ROLE);
    }

    private static Disturbance kindOf(EventLogEntry entry) {
        if (startsAsMaster(entry)) return Disturbance.RESTART;
        return switch (entry.type()) {
            case WorldEvent.WORKER_PAUSES, WorldEvent.WORKER_RESUMES -> Disturbance.PAUSE;
            case WorldEvent.START, EventNames.STATE_OK -> Disturbance.RESTART;
            case WorldEvent.FAULT -> Disturbance.CLOCK;
            default -> Disturbance.FAILOVER;
        };
    }

    private static String describe(EventLogEntry entry) {
        String node = entry.source();
        if (startsAsMaster(entry)) return node + " had restarted";
        return switch (entry.type()) {
            case EventNames.FOLLOWS -> node + " had been replaced, and did not know it yet";
            case WorldEvent.START, EventNames.STATE_OK -> node + " had restarted";
            case WorldEvent.FAULT ->
                    entry.text().replace("the clock is", "the clock of " + node + " had been");
            default -> node + " had taken over";
        };
    }
}
