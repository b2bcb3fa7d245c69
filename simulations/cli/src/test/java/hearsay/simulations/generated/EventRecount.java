package hearsay.simulations.generated;

import java.util.ArrayList;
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

        Range completed = count("failovers", completedFailovers(run), run);
        // Sentinels can promote a former master that they have not demoted yet.
        double most = Math.max(completed.high(), run.events("becomes-master").size());
        findings.checkValue(answer, new Range("failovers", completed.low(), most));

        checkNeedless(run, findings);
        checkFailoverTime(run, findings);
        checkFailoverStart(run, findings);
        checkFirstWrite(run, findings);
        estimateAgreement(run, findings);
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

    /// Two leaders of the Sentinels may promote the same replica, which replaces only one master.
    private static List<Event> completedFailovers(Run run) {
        List<Event> completed = new ArrayList<>();
        String previous = "";
        for (Event event : run.events("elected|promoted|sentinel-sees-promotion")) {
            String result = event.text().replaceFirst(" in epoch .*", "");
            if (!event.word().startsWith("sentinel") || !result.equals(previous))
                completed.add(event);
            previous = result;
        }
        return completed;
    }

    /// The cause of a failover is certain if the scenario has only one fault.
    private static void checkNeedless(Run run, Findings findings) {
        Draft draft = run.draft();
        Answer answer = run.answer();
        if (draft.values("fault").size() != 1
                || answer.figure("failovers") != 1
                || draft.has("steps|kubernetes|memory|capacity|random")) return;
        if (draft.has(
                "(pause|busy|isolate|mute|deaf|hold|halves|delay|loss) = .*for =|takes =|DEBUG SLEEP"))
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
                || !run.events(Run.EXITS).equals(crashes)
                || run.promotions().size() != 1
                || !run.draft().has("managed.down-after = 2s")
                || run.draft().has("failover")) return;
        Event crash = crashes.getFirst();
        // Clients find the new master only when the address has moved.
        double moved =
                run.events("promoted").stream()
                        .mapToDouble(Event::time)
                        .findFirst()
                        .orElse(run.promotions().getFirst().time());
        double millis = 1000 * (moved - crash.time());
        boolean wasServing =
                run.calls().stream()
                        .anyMatch(call ->
                                call.isWrite()
                                        && call.node().equals(crash.node())
                                        && Math.abs(call.end() - crash.time()) < 0.3);
        double figure = run.answer().firstFailover();
        if (wasServing && millis > 1900 && Math.abs(figure - millis) > 500)
            findings.report("wrong value of failover", figure + ", but the oracle has " + millis);
    }

    /// If the only other fault cuts one link between two nodes, the failover starts with the crash.
    private static void checkFailoverStart(Run run, Findings findings) {
        List<Event> crashes = run.events("crash");
        if (run.draft().values("fault").size() != 2
                || !run.draft().has("isolate = (7000|master of slot 0) from")
                || crashes.size() != 1
                || run.promotions().size() != 1) return;
        double millis = 1000 * (run.promotions().getFirst().time() - crashes.getFirst().time());
        double figure = run.answer().firstFailover();
        if (millis > 0 && Double.isFinite(figure) && figure > millis + 1500)
            findings.report("wrong start of failover", figure + ", but the oracle has " + millis);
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

    /// A sync lasts until its replica succeeds, exits, reconnects or is promoted, or until the end.
    private static double longestSyncMillis(Run run) {
        Map<String, Double> starts = new TreeMap<>();
        double end = run.end();
        double longest = 0;
        for (Event event : run.events(Run.EXITS + "|log|becomes-master")) {
            if (event.text().startsWith("Full resync from")) starts.put(event.node(), event.time());
            else if (starts.containsKey(event.node()) && endsSync(event))
                longest = Math.max(longest, event.time() - starts.remove(event.node()));
        }
        for (double start : starts.values()) longest = Math.max(longest, end - start);
        return 1000 * longest;
    }

    private static boolean endsSync(Event event) {
        return !event.word().equals("log")
                || event.text().endsWith("sync: Finished with success")
                || event.text().startsWith("Connecting to MASTER");
    }

    /// The first write after a failover has not come if no promoted node has acknowledged one.
    private static void checkFirstWrite(Run run, Findings findings) {
        var promoted = run.promotions().stream().map(Event::node).toList();
        if (run.answer().figure("failovers") > 0
                && run.calls().stream()
                        .noneMatch(call -> call.isWrite() && promoted.contains(call.node())))
            findings.checkLimits(
                    run.answer(), Range.atLeast("time to first write", Double.POSITIVE_INFINITY));
    }

    /// The nodes do not agree for good before the last full sync has begun.
    private static void estimateAgreement(Run run, Findings findings) {
        for (Event sync : logLines(run, "Full resync from"))
            findings.addEstimate(
                    Range.atLeast(
                            "views agree after the last fault healed",
                            1000 * (sync.time() - run.end())));
    }

    private static List<Event> logLines(Run run, String part) {
        return run.events("log").stream().filter(line -> line.text().contains(part)).toList();
    }
}
