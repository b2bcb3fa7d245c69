package hearsay.simulations.answer;
import hearsay.simulations.serverlog.IncompatibleSnapshotMatcher;

import hearsay.node.version.ServerVersion;
import hearsay.simulations.eventlog.EventLogEntry;
import hearsay.simulations.eventlog.LogLine;
import hearsay.simulations.eventlog.WorldEvent;
import hearsay.simulations.scenario.OperationResult;
import hearsay.simulations.scenario.RunResult;
import hearsay.simulations.serverlog.ServerEvent;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeSet;

/// The outcome of upgrading nodes to another version.
///
/// @param description the outcome, as a sentence that starts in lower case
/// @param aborted true if the upgraded nodes did not work with the others
/// @param nanos its duration; 0 if it was aborted, and in the journals of 8fc7ff73a and earlier
record UpgradeOutcome(String description, boolean aborted, long nanos) {

    static Optional<UpgradeOutcome> of(RunResult result) {
        var upgraded = new TreeSet<String>();
        Map<String, String> reasons = new LinkedHashMap<>();
        String version = "";
        for (EventLogEntry entry : result.eventLog().entries()) {
            if (entry.is(WorldEvent.UPGRADE)) {
                upgraded.add(entry.source());
                version = detail(entry, WorldEvent.VERSION);
                reasons.clear();
            } else if (entry.is(LogLine.TYPE)) {
                IncompatibleSnapshotMatcher.find(entry.text())
                        .ifPresent(reason -> reasons.putIfAbsent(entry.source(), reason));
            } else if (entry.is(WorldEvent.UPGRADE_STOPS)) {
                return Optional.of(abortedOutcome(result, entry, version, upgraded, reasons));
            }
        }
        if (upgraded.isEmpty()
                || !result.operations().stream().allMatch(OperationResult::isCompleted))
            return Optional.empty();
        String prefix = upgraded.size() == nodeCount(result) ? "all " : "";
        String nodes = upgraded.size() == 1 ? " node runs" : " nodes run";
        return Optional.of(
                new UpgradeOutcome(
                        prefix + upgraded.size() + nodes + " " + version + " now.",
                        false,
                        durationNanos(result.eventLog().entries())));
    }

    /// Measures from the first step until the last node is back, and in sync if it has a peer.
    private static long durationNanos(List<EventLogEntry> entries) {
        long startNanos = Long.MAX_VALUE;
        long endNanos = 0;
        boolean awaitsSync = false;
        for (EventLogEntry entry : entries) {
            boolean isStart = entry.is(WorldEvent.START) || entry.is(WorldEvent.RESTART);
            boolean isSynced =
                    entry.serverEvent() == ServerEvent.FULL_SYNC_LOADED
                            || entry.serverEvent() == ServerEvent.PARTIAL_SYNC_ACCEPTED;
            if (entry.is(WorldEvent.UPGRADE) || NodeStatuses.isExit(entry))
                startNanos = Math.min(startNanos, entry.nanos());
            if (isStart || (awaitsSync && isSynced)) {
                endNanos = entry.nanos();
                awaitsSync = isStart;
            }
        }
        return endNanos - startNanos;
    }

    private static UpgradeOutcome abortedOutcome(
            RunResult result,
            EventLogEntry entry,
            String version,
            TreeSet<String> upgraded,
            Map<String, String> reasons) {
        String rolledBackText = detail(entry, WorldEvent.NODES);
        List<String> rolledBack = List.of(rolledBackText.split(" "));
        String reason = reasons.get(entry.source());
        String log =
                reason == null
                        ? entry.source() + " " + entry.text().replaceFirst(":.*", "")
                        : "%s logs \"%s\"".formatted(entry.source(), reason);
        return new UpgradeOutcome(
                "the upgrade to %s stops after %s of %s nodes, and %s %s back to %s: %s."
                        .formatted(
                                version,
                                upgraded.size() - rolledBack.size(),
                                nodeCount(result),
                                String.join(", ", rolledBack),
                                rolledBack.size() == 1 ? "goes" : "go",
                                result.scenario()
                                        .world()
                                        .directives()
                                        .getOrDefault(
                                                "hearsay-version", ServerVersion.DEFAULT.id()),
                                log),
                true,
                0);
    }

    private static int nodeCount(RunResult result) {
        var world = result.scenario().world();
        return world.observedNodes().isEmpty()
                ? world.masters() * (1 + world.replicas())
                : world.observedNodes().size();
    }

    private static String detail(EventLogEntry entry, String name) {
        return entry.details().stream()
                .filter(detail -> detail.name().equals(name))
                .map(detail -> String.valueOf(detail.value()))
                .findFirst()
                .orElse("");
    }
}
