package hearsay.simulations.generated;

import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Predicate;

/// Recounts failovers, syncs and the actions of Kubernetes from the saved event log.
final class EventRecount {

    private static final Map<String, String> WORDS_BY_METRIC =
            Map.of(
                    "elections", "asks-for-votes|sentinel-elected",
                    "refused votes", "refuses-vote",
                    "kills by probes", "probe-kill",
                    "kills after the grace period", "grace-period-over",
                    "container restarts", "container-restarted",
                    "refused evictions", "eviction-refused");

    private EventRecount() {}

    static void check(Run run, Findings findings) {
        Answer answer = run.answer();
        WORDS_BY_METRIC.forEach((metric, words) ->
                findings.checkValue(answer, count(metric, run.events(words), run)));

        Range completed =
                count("failovers", run.events("elected|promoted|sentinel-sees-promotion"), run);
        findings.checkValue(
                answer,
                new Range("failovers", completed.low(), run.events("becomes-master").size()));

        checkNeedless(run, findings);
        checkFailoverTime(run, findings);
        findings.addEstimate(Range.atLeast("needless failovers", countReturns(run)));

        Range syncs = count("full syncs", logLines(run, "Full resync from"), run);
        findings.checkValue(answer, syncs);
        int finished = logLines(run, "sync: Finished with success").size();
        findings.checkValue(
                answer,
                new Range(
                        "unfinished full syncs",
                        Math.max(0, syncs.low() - finished),
                        syncs.high()));
        findings.checkLimits(answer, Range.atLeast("longest full sync", longestSyncMillis(run)));
    }

    /// The cause of a failover is certain if the scenario has only one fault.
    private static void checkNeedless(Run run, Findings findings) {
        Draft draft = run.draft();
        Answer answer = run.answer();
        if (draft.values("fault").size() != 1
                || answer.figure("failovers") != 1
                || draft.has("steps|kubernetes|memory|random")) return;
        if (draft.has("(pause|busy|isolate|mute|deaf|hold|halves|delay|loss) = .*for =|takes ="))
            findings.checkValue(answer, new Range("needless failovers", 1, 1));
        else if (draft.has(
                "^fault.*, (pause|busy|isolate|mute|deaf|hold|halves|crash|stop|power-cut|failover) ="))
            findings.checkValue(answer, new Range("needless failovers", 0, 0));
    }

    /// If a managed master serves until it crashes, and the timeout then passes, the failover
    /// starts with the crash.
    private static void checkFailoverTime(Run run, Findings findings) {
        List<Event> crashes = run.events("crash|power-cut");
        if (crashes.size() != 1
                || run.promotions().size() != 1
                || !run.draft().has("managed.down-after = 2s")
                || run.draft().has("failover")) return;
        Event crash = crashes.getFirst();
        double millis = 1000 * (run.promotions().getFirst().time() - crash.time());
        boolean wasServing =
                run.calls().stream()
                        .anyMatch(call ->
                                call.isWrite()
                                        && call.node().equals(crash.node())
                                        && Math.abs(call.end() - crash.time()) < 0.3);
        double figure = run.answer().figure("failover");
        if (wasServing && millis > 1900 && Math.abs(figure - millis) > 500)
            findings.report("wrong value of failover", figure + ", but the oracle has " + millis);
    }

    /// Counts the masters of a managed service that answered again before the end without a
    /// restart, and were then demoted.
    private static int countReturns(Run run) {
        if (!run.draft().has("managed") || run.draft().has("failover")) return 0;
        double end = run.end();
        List<Event> starts = run.events("start|restart");
        Predicate<Event> followsStart =
                event ->
                        starts.stream()
                                .anyMatch(start ->
                                        start.node().equals(event.node())
                                                && start.time() <= event.time());
        return (int)
                run.events("becomes-replica").stream()
                        .filter(event -> event.time() < end)
                        .filter(followsStart.negate())
                        .count();
    }

    /// Events after the final healing may count or not.
    private static Range count(String metric, List<Event> events, Run run) {
        double end = run.end();
        return new Range(
                metric,
                (double) events.stream().filter(event -> event.time() < end).count(),
                events.size());
    }

    /// A sync that never finished took at least until the end.
    private static double longestSyncMillis(Run run) {
        Map<String, Double> starts = new TreeMap<>();
        double end = run.end();
        double longest = 0;
        for (Event line : run.events("log")) {
            if (line.text().startsWith("Full resync from")) starts.put(line.node(), line.time());
            else if (line.text().endsWith("sync: Finished with success")
                    && starts.containsKey(line.node()))
                longest =
                        Math.max(longest, Math.min(end, line.time()) - starts.remove(line.node()));
        }
        for (double start : starts.values()) longest = Math.max(longest, end - start);
        return 1000 * longest;
    }

    private static List<Event> logLines(Run run, String part) {
        return run.events("log").stream().filter(line -> line.text().contains(part)).toList();
    }
}
