package hearsay.simulations.generated;

import static java.lang.Double.POSITIVE_INFINITY;

import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;

/// Checks that the statements of one answer agree: exit code, text, limits and metrics.
final class Agreement {

    private static final Map<String, Integer> EXIT_CODES =
            Map.of(Answer.MET, 0, Answer.EXCEEDED, 1, Answer.UNDECIDED, 4);
    private static final Map<String, String> LIMIT_WORDS =
            Map.of(Answer.MET, "met", Answer.EXCEEDED, "EXCEEDED", Answer.UNDECIDED, "undecided");

    /// No metric in one of these lists can exceed the next.
    private static final List<List<String>> ASCENDING =
            List.of(
                    List.of("latency median", "latency p99", "latency longest"),
                    List.of("first failover", "failover"),
                    List.of("failover", "time to first write"),
                    List.of("needless failovers", "failovers"),
                    List.of("unfinished full syncs", "full syncs"),
                    List.of("refused operations", "operations"),
                    List.of(
                            "lost although WAIT confirmed them",
                            "lost acknowledged writes",
                            "acknowledged writes"),
                    List.of(
                            "acknowledged after the failover by the old master",
                            "lost acknowledged writes"),
                    List.of(
                            "lost before the failover, median",
                            "lost before the failover, at most"),
                    List.of("keys not linearizable", "keys checked for linearizability"));

    private Agreement() {}

    static void check(Answer answer, Findings findings) {
        findings.requireEqual(
                "exit code and outcome",
                EXIT_CODES.get(answer.result().getString("outcome")),
                answer.exitCode());
        for (Rung limit : answer.limits()) checkLimit(answer, limit, findings);
        for (List<String> metrics : ASCENDING)
            for (int i = 1; i < metrics.size(); i++)
                if (answer.figure(metrics.get(i - 1)) > answer.figure(metrics.get(i)))
                    findings.report(
                            metrics.get(i - 1) + " above " + metrics.get(i),
                            answer.metrics().toString());
        checkLosses(answer, findings);
        new TextAgreement(answer, findings).check();
        int failovers = Answer.objects(answer.json().getJSONObject("shards"), "failovers").size();
        findings.checkValue(answer, new Range("failovers", failovers, failovers));
        if (failovers > 0 && answer.json().getString("failoverState").equals("not needed"))
            findings.report("failoverState denies a failover", failovers + " failovers");
        if (answer.result().getBoolean("endsInOutage"))
            findings.checkLimits(answer, Range.atLeast("outage", POSITIVE_INFINITY));
    }

    private static void checkLimit(Answer answer, Rung limit, Findings findings) {
        String outcome = answer.outcomeOf(limit);
        double figure = answer.figure(limit.metric());
        if (outcome.equals(Answer.MET) && !Double.isNaN(figure) && !limit.holds(figure))
            findings.report(
                    "limit and value of " + limit.metric(),
                    answer.describe(limit) + " at " + figure);
        String row =
                "(?m)^%s +%s( |$)"
                        .formatted(Pattern.quote(limit.toString()), LIMIT_WORDS.get(outcome));
        if (!Pattern.compile(row).matcher(answer.text()).find())
            findings.report("limit in text and JSON", answer.describe(limit));
        if (outcome.equals(Answer.EXCEEDED))
            findings.requireEqual("exit code and limit", 1, answer.exitCode());
        if (!outcome.equals(Answer.MET)) return;
        for (Rung looser : answer.limitsOn(limit.metric()))
            if (looser.holds(limit.bound()) && !answer.outcomeOf(looser).equals(Answer.MET))
                findings.report(
                        "ladder of " + limit.metric(),
                        answer.describe(limit) + ", but " + answer.describe(looser));
    }

    private static void checkLosses(Answer answer, Findings findings) {
        double lost = answer.figure(LossRecount.LOST);
        if (Double.isNaN(lost)) return;
        double byCause =
                answer.metrics().keySet().stream()
                        .filter(name -> name.startsWith("lost by "))
                        .mapToDouble(answer::figure)
                        .sum();
        if (answer.violatedInvariants().isEmpty())
            findings.requireEqual("losses and their causes", lost, byCause);
    }
}
