package hearsay.simulations.generated;

import java.util.Locale;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.json.JSONObject;

/// Checks the headline and the sentences of an answer against its JSON. A fact in the JSON demands
/// its sentence, so a new wording fails here instead of escaping the check.
record TextAgreement(Answer answer, Findings findings) {

    private static final Map<String, Integer> EXIT_CODES =
            Map.ofEntries(
                    Map.entry("PASSED", 0),
                    Map.entry("PASSED WITH A WARNING", 0),
                    Map.entry("PASSED WITH HARM", 0),
                    Map.entry("", 0),
                    Map.entry("SERIOUS HARM", 0),
                    Map.entry("WENT WRONG", 0),
                    Map.entry("LIMIT EXCEEDED", 1),
                    Map.entry("INVARIANT VIOLATED", 1),
                    Map.entry("STEP FAILED", 1),
                    Map.entry("UNDECIDED", 4));
    private static final Pattern HEADLINE =
            Pattern.compile("(?m)^(" + String.join("|", EXIT_CODES.keySet()) + "): .*");

    /// Without a limit and without harm, the headline has no label.
    private static final Pattern PLAIN_HEADLINE =
            Pattern.compile(
                    "(?m)^().*([Tt]he longest outage is|No invariant was violated|In a run|was stopped|was unfinished|had to skip).*");

    private static final String TIME = "([0-9.]+) (m?s)";

    void check() {
        Matcher headline = HEADLINE.matcher(answer.text());
        if (!headline.find()) {
            headline = PLAIN_HEADLINE.matcher(answer.text());
            if (answer.json().has("limits") || !headline.find()) {
                findings.report("no headline", answer.text());
                return;
            }
        }
        findings.requireEqual(
                "headline and exit code",
                answer.exitCode(),
                EXIT_CODES.getOrDefault(headline.group(1), -1));
        checkHarm(headline.group(1), headline.group().toLowerCase(Locale.ROOT));
        for (JSONObject doubt : Answer.objects(answer.result(), "doubts"))
            if (doubt.getString("level").equals("warning"))
                require(
                        "warning in text and JSON",
                        answer.text().contains(doubt.getString("text"))
                                && !headline.group(1).equals("PASSED"));
        checkLosses();
        // Of a run that has not done what was asked, only the harm is described.
        if (answer.hasGap() && answer.violatedInvariants().isEmpty()) return;
        checkOutage();
        checkFailovers();
        checkRequests();
    }

    private void checkHarm(String label, String headline) {
        findings.requireEqual(
                "losses in headline and JSON",
                count(LossRecount.LOST),
                number(
                        "([0-9,]+) acknowledged (?:write was|writes were|writes are) lost",
                        headline));
        boolean isEndless =
                answer.result().getBoolean("endsInOutage") || count("shards that stay down") > 0;
        require(
                "endless outage in headline and JSON",
                isEndless
                        == (headline.contains("an outage lasts until the end")
                                || headline.contains("stays down under its load")));
        require(
                "sync loop in headline and text",
                headline.contains("into a full-sync loop")
                        == answer.text().contains(" in a full-sync loop"));
        require(
                "kill in headline and JSON",
                headline.contains("ran out of memory") == (count("oom kills") > 0));
        if (answer.exitCode() == 0 && (isEndless || count(LossRecount.LOST) > 0))
            require("harm without its label", label.endsWith("HARM"));
    }

    private void checkLosses() {
        if (answer.text().contains("Nothing that was acknowledged was lost.")
                || answer.text().contains("no acknowledged write was lost"))
            require(
                    "text denies a loss",
                    count(LossRecount.LOST) + count("shards that lost their declared data") == 0
                            && !answer.json().getJSONObject("ranges").has(LossRecount.LOST));
    }

    private void checkOutage() {
        boolean isEndless = answer.result().getBoolean("endsInOutage");
        if (answer.text().contains("has not recovered"))
            require("text invents an endless outage", isEndless);
        checkTime("outage", "[Tt]he longest outage is (?:at least )?" + TIME + "[,.]", false);
        boolean isPlain = !HEADLINE.matcher(answer.text()).find();
        if (isPlain && count("outage") >= 500)
            require("headline omits the outage", answer.text().contains("longest outage is "));
        if (!isEndless)
            checkTime(
                    "outage",
                    "(?:(?<!shards )refuses writes|cannot write to the [\\w ]+) for (?:at least )?"
                            + TIME,
                    !isPlain && count("outage") >= 500);
    }

    private void checkFailovers() {
        boolean hasSentence =
                Pattern.compile("[Aa] replica takes over").matcher(answer.text()).find();
        boolean isInTimeline =
                Pattern.compile("replaced \\d+ as master|became a master")
                        .matcher(answer.text())
                        .find();
        require(
                "failover in text and JSON",
                count("failovers") > 0 ? hasSentence || isInTimeline : !hasSentence);
        checkTime("failover", "\\d replaced \\d+ after " + TIME, false);
        checkTime("failover", "[Aa] replica takes over after " + TIME, false);
        if (count("failovers") > 1)
            findings.requireEqual(
                    "failovers in text and JSON",
                    count("failovers"),
                    number("The run has ([0-9,]+) failovers", answer.text()));
    }

    private void checkRequests() {
        double failed = number("([0-9,]+) of [0-9,]+ requests failed", answer.text());
        require(
                "failed requests in text and JSON",
                failed >= count("refused operations") + count("operations without answer"));
        if (failed > 0)
            require(
                    "failed requests and availability",
                    count("availability") < 100 && !answer.text().contains("No request fails"));
    }

    private void checkTime(String metric, String sentence, boolean isRequired) {
        Matcher time = Pattern.compile(sentence).matcher(answer.text());
        if (!time.find()) {
            require("text omits the " + metric, !isRequired);
            return;
        }
        boolean isSeconds = time.group(2).equals("s");
        double millis = Double.parseDouble(time.group(1)) * (isSeconds ? 1000 : 1);
        double expected =
                time.group().contains("at least")
                        ? answer.json()
                                .getJSONObject("ranges")
                                .getJSONObject(metric + " ms")
                                .getDouble("low")
                        : answer.figure(metric);
        require(metric + " in text and JSON", Math.abs(millis - expected) <= (isSeconds ? 51 : 1));
    }

    private double count(String metric) {
        return Double.isNaN(answer.figure(metric)) ? 0 : answer.figure(metric);
    }

    /// Returns 0 if the text lacks the sentence.
    private static double number(String sentence, String text) {
        Matcher match = Pattern.compile(sentence).matcher(text);
        return match.find() ? Double.parseDouble(match.group(1).replace(",", "")) : 0;
    }

    private void require(String kind, boolean holds) {
        if (!holds)
            findings.report(
                    kind,
                    answer.text()
                            .lines()
                            .filter(line -> line.matches("[A-Z0-9].*"))
                            .collect(Collectors.joining(" ")));
    }
}
