package hearsay.simulations.answer;

import hearsay.simulations.eventlog.EventLogEntry;
import hearsay.simulations.eventlog.EventNames;
import hearsay.simulations.eventlog.PlatformEvents;
import hearsay.simulations.eventlog.WorldEvent;
import hearsay.simulations.scenario.RunResult;
import hearsay.simulations.text.Durations;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// Explains why no replica took over while a master was down.
///
/// @param reason the reason, in one or two sentences
/// @param remedy a remedy, as a sentence fragment; empty if only persistence would help
record MissedFailover(String reason, String remedy) {

    /// A master that restarted before a majority noticed its failure.
    private record Restart(String node, long downtimeNanos, long restartNanos) {}

    private static final class Analyzer {

        private final RunResult result;
        private final Set<String> masters = new LinkedHashSet<>();
        private final Map<String, Long> downSince = new LinkedHashMap<>();
        private int maxMastersDown;
        private boolean isDetected;
        private boolean isReplaced;
        private @Nullable EventLogEntry deniedVote;
        private @Nullable Restart firstRestart;
        private long servingNanos;

        Analyzer(RunResult result) {
            this.result = result;
            result.eventLog().entries().forEach(this::onEntry);
        }

        private void onEntry(EventLogEntry entry) {
            // A fork or a save is routine, and no reason to expect a failover.
            if (PlatformEvents.detail(entry, PlatformEvents.NANOS, Long.class).isPresent()) return;
            String node = entry.source();
            switch (entry.type()) {
                // Promoted without an election, possibly by an operator.
                case WorldEvent.BECOMES_MASTER ->
                        isReplaced |= masters.add(node) && !downSince.isEmpty();
                case WorldEvent.BECOMES_REPLICA -> masters.remove(node);
                case WorldEvent.CRASH,
                        WorldEvent.POWER_CUT,
                        WorldEvent.EXITED,
                        WorldEvent.PAUSE -> {
                    if (masters.contains(node)) downSince.putIfAbsent(node, entry.nanos());
                    maxMastersDown = Math.max(maxMastersDown, downSince.size());
                }
                case WorldEvent.START, WorldEvent.RESTART, WorldEvent.RESUME -> {
                    Long since = downSince.remove(node);
                    if (since != null && firstRestart == null && !isDetected)
                        firstRestart = new Restart(node, entry.nanos() - since, entry.nanos());
                }
                case EventNames.FAILED -> isDetected = true;
                case EventNames.REFUSES_VOTE -> {
                    if (deniedVote == null && !downSince.isEmpty()) deniedVote = entry;
                }
                case EventNames.STATE_OK -> {
                    if (firstRestart != null && servingNanos == 0 && firstRestart.node.equals(node))
                        servingNanos = entry.nanos();
                }
                default -> {}
            }
        }

        private Optional<MissedFailover> conclude() {
            if (isReplaced) return Optional.empty();
            int masterCount = result.scenario().world().masters();
            if (maxMastersDown > 0 && masterCount - maxMastersDown <= masterCount / 2)
                return explanation(
                        "No replica can take over: %s of %s masters are down, and only a majority of them can elect one."
                                .formatted(maxMastersDown, masterCount),
                        "spreading the masters so that no single failure affects half of them");
            if (deniedVote != null)
                return explanation(
                        "No replica takes over: %s %s."
                                .formatted(
                                        deniedVote.source(),
                                        result.eventLog().names().replaceIds(deniedVote.text())),
                        "an operator's CLUSTER FAILOVER TAKEOVER");
            if (firstRestart != null && servingNanos > firstRestart.restartNanos)
                return explanation(
                        "%s is back after %s, before a majority has detected the failure, and serves %s later: a restarted master waits, because it may have been replaced."
                                .formatted(
                                        firstRestart.node,
                                        Durations.formatNanos(firstRestart.downtimeNanos),
                                        Durations.formatNanos(
                                                servingNanos - firstRestart.restartNanos)),
                        "");
            return Optional.empty();
        }

        private static Optional<MissedFailover> explanation(String reason, String remedy) {
            return Optional.of(new MissedFailover(reason, remedy));
        }
    }

    /// Analyzes a run in which no replica took over. Empty if the event log does not show why.
    static Optional<MissedFailover> of(RunResult result) {
        return result.scenario().world().isCluster()
                ? new Analyzer(result).conclude()
                : Optional.empty();
    }
}
