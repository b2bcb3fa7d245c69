package hearsay.simulations.generated;

import static java.lang.Double.POSITIVE_INFINITY;

import hearsay.gossip.routing.HashSlot;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/// Bounds the outage from the saved history and event log.
final class OutageRecount {

    /// Failures that are further apart may belong to separate outages.
    private static final double MAX_GAP_SECONDS = 0.6;

    /// A client notices a recovery late, because it has to reconnect or to find the new master.
    private static final double CLIENT_DELAY_SECONDS = 1;

    /// A write with a faster reply was served. This is the default timeout of a workload.
    private static final double SERVED_SECONDS = 2;

    private static final Pattern MOVED_SLOTS = Pattern.compile("slots = (\\d+)-(\\d+)");

    private OutageRecount() {}

    static void check(Run run, Findings findings) {
        checkFailures(run.answer(), run, run.requests(), run.end(), findings);
        findings.checkLimits(run.answer(), Range.atLeast("outage", absentMillis(run)));
        if (run.answer().endsInOutage() && isServedAfterWindow(run))
            findings.report("endless outage that ended", "every key was written after the window");
        if (endsUnserved(run)) findings.addEstimate(Range.atLeast("outage", POSITIVE_INFINITY));
        // A served write has still failed if its WAIT does not confirm it.
        if (run.draft().has("wait.replicas")) return;
        double most = mostMillis(run) + millisAfterEnd(run);
        if (run.answer().figure("outage") > most)
            findings.report(
                    "outage while writes succeeded",
                    run.answer().figure("outage") + ", but the oracle has at most " + most);
    }

    static void checkFailures(
            Answer answer, Run run, List<Call> requests, double lastStart, Findings findings) {
        findings.addEstimate(
                Range.atLeast("outage", failingMillis(run, requests, lastStart, List.of())));
        double failingMillis = failingMillis(run, requests, lastStart, run.requests());
        findings.checkLimits(
                answer, Range.atLeast("outage", failingMillis - 1000 * CLIENT_DELAY_SECONDS));
    }

    /// Returns the longest time for which the first master was down, paused or in the state `fail`
    /// before any failover.
    private static double absentMillis(Run run) {
        double until =
                run.promotions().stream().mapToDouble(Event::time).reduce(run.end(), Math::min);
        Set<String> obstacles = new TreeSet<>();
        double since = 0;
        double longest = 0;
        for (Event event : run.events(".*")) {
            if (!event.node().equals("7000") || event.time() >= until) continue;
            if (obstacles.isEmpty()) since = event.time();
            longest = Math.max(longest, event.time() - since);
            switch (event.word()) {
                case "crash", "power-cut", "ended", "gave-up", "pause", "state-fail" ->
                        obstacles.add(event.word());
                case "resume" -> obstacles.remove("pause");
                case "state-ok" -> obstacles.remove("state-fail");
                case "start", "restart" -> obstacles.clear();
                default -> {}
            }
        }
        return Math.floor(1000 * Math.max(longest, obstacles.isEmpty() ? 0 : until - since));
    }

    /// Returns whether the last two writes to some key had not succeeded by the end.
    private static boolean endsUnserved(Run run) {
        double end = run.healed();
        return writesByKey(run.requests()).stream()
                .filter(writes -> writes.size() > 1)
                .anyMatch(writes ->
                        writes.reversed().stream()
                                .limit(2)
                                .noneMatch(write -> write.isServed() && write.end() <= end));
    }

    /// Returns whether the last write to each key was a probe that succeeded, if the keys cover all
    /// shards.
    private static boolean isServedAfterWindow(Run run) {
        var keys = writesByKey(run.requests());
        return keys.size() >= 6
                && !run.draft().has("slots|wait.replicas|capacity")
                && keys.stream()
                        .map(List::getLast)
                        .allMatch(last ->
                                last.isOk()
                                        && last.start() > run.end()
                                        && !isOnDeposedMaster(last, run));
    }

    /// Returns the longest time between successful writes to a key, if the keys cover all shards.
    private static double mostMillis(Run run) {
        var keys = writesByKey(run.requests());

        if (keys.size() < 6 || run.draft().has("slots") || run.draft().mayEndEarly())
            return POSITIVE_INFINITY;
        List<Event> resumes = run.events("resume");
        double longest = 0;
        for (List<Call> writes : keys) {
            double previous = 0;
            for (Call write : writes) {
                // A late reply may have slipped through between two obstacles.
                if (!write.isOk()
                        || write.end() - write.start() > 0.1
                        || endsAtResume(write, resumes)) continue;
                if (isOnDeposedMaster(write, run) || !run.lastCallOf(write).isOk()) continue;
                longest = Math.max(longest, write.end() - previous);
                previous = write.start();
            }
            longest = Math.max(longest, run.healed() - previous);
        }
        return 1000 * (longest + CLIENT_DELAY_SECONDS);
    }

    /// An outage goes on until its fault ends, even if the clients have stopped by then.
    private static double millisAfterEnd(Run run) {
        double lastChange =
                run
                        .events(
                                "fault|heal|resume|start|state-ok|serving|promoted|sentinel-switches")
                        .stream()
                        .mapToDouble(Event::time)
                        .max()
                        .orElse(0);
        return 1000 * Math.max(0, lastChange - run.end());
    }

    private static boolean endsAtResume(Call write, List<Event> resumes) {
        return resumes.stream()
                .anyMatch(resume -> write.start() < resume.time() && resume.time() <= write.end());
    }

    /// A master that has been replaced does not serve the slot. It is later demoted or promoted.
    private static boolean isOnDeposedMaster(Call write, Run run) {
        return run.promotions().stream()
                        .anyMatch(event ->
                                event.time() < write.end() && !event.node().equals(write.node()))
                && run.events("becomes-replica|sentinel-sees-promotion|promoted").stream()
                        .anyMatch(event ->
                                event.time() > write.end()
                                        && (event.node().equals(write.node())
                                                || event.text()
                                                        .contains(":" + write.node() + " is the")));
    }

    /// Returns the longest time in which frequent writes to one key all failed.
    ///
    /// @param lastStart outages that begin after this time are ignored
    /// @param witnesses a successful write among these ends the outage of all keys of its node
    private static double failingMillis(
            Run run, List<Call> requests, double lastStart, List<Call> witnesses) {
        // A fault on the names of keys leaves the other keys of their slots served.
        if (run.draft().has(", key =")) return 0;
        double longest = 0;
        Predicate<Call> isMoved = isInMovedSlot(run.draft());
        for (List<Call> writes : writesByKey(requests)) {
            var successes =
                    new TreeSet<>(writes.stream().filter(Call::isServed).map(Call::end).toList());
            var nodes = new TreeSet<>(writes.stream().map(Call::node).toList());
            // Clients that stay with a replaced master fail while others succeed at its successor.
            if (run.draft().has("world.masters = 1$|managed"))
                run.promotions().forEach(promotion -> nodes.add(promotion.node()));
            for (Call other : witnesses)
                if (other.isWrite()
                        && other.isOk()
                        && nodes.contains(other.node())
                        && isMoved.test(other) == isMoved.test(writes.getFirst()))
                    successes.add(other.end());
            double first = -1;
            double previous = -1;
            for (Call write : writes) {
                if (write.isServed() && write.end() - write.start() < SERVED_SECONDS) continue;
                if (write.start() - previous > MAX_GAP_SECONDS
                        || !successes.subSet(previous, write.start()).isEmpty())
                    first = write.start();
                previous = write.start();
                if (first <= lastStart) longest = Math.max(longest, previous - first);
            }
        }
        return 1000 * longest;
    }

    /// A slot that moves can be out of service while both of its masters serve their other slots.
    private static Predicate<Call> isInMovedSlot(Draft draft) {
        var moves = MOVED_SLOTS.matcher(draft.values("fault").toString()).results().toList();
        return call ->
                moves.stream()
                        .anyMatch(move ->
                                HashSlot.of(call.key()) >= Integer.parseInt(move.group(1))
                                        && HashSlot.of(call.key())
                                                <= Integer.parseInt(move.group(2)));
    }

    private static Collection<List<Call>> writesByKey(List<Call> requests) {
        return requests.stream()
                .filter(Call::isWrite)
                .sorted(Comparator.comparingDouble(Call::start))
                .collect(Collectors.groupingBy(Call::key))
                .values();
    }
}
