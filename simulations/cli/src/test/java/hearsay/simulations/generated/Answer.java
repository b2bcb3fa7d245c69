package hearsay.simulations.generated;

import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.json.JSONArray;
import org.json.JSONObject;

/// The output of `sim` for a scenario with these limits.
record Answer(int exitCode, JSONObject json, String text, List<Rung> limits) {

    static final String MET = "passed";
    static final String EXCEEDED = "violated";
    static final String UNDECIDED = "undecided";

    JSONObject result() {
        return json.getJSONObject("result");
    }

    String hash() {
        return json.getString("hash");
    }

    /// Returns the time in seconds at which the window ended.
    double windowEnd() {
        return json.getJSONObject("service").getLong("untilNanos") / 1e9;
    }

    boolean endsInOutage() {
        return result().getBoolean("endsInOutage");
    }

    Map<String, Object> metrics() {
        return new TreeMap<>(json.getJSONObject("figures").toMap());
    }

    /// Returns NaN if the answer lacks the metric.
    double figure(String metric) {
        JSONObject figures = json.getJSONObject("figures");
        return Stream.of("", " ms", " %", " MB")
                .map(metric::concat)
                .filter(figures::has)
                .map(figures::getDouble)
                .findFirst()
                .orElse(Double.NaN);
    }

    List<Rung> limitsOn(String metric) {
        return limits.stream().filter(limit -> limit.metric().equals(metric)).toList();
    }

    String outcomeOf(Rung limit) {
        return resultOf(limit).getString("outcome");
    }

    String describe(Rung limit) {
        return "'%s' is %s (%s)"
                .formatted(limit, outcomeOf(limit), resultOf(limit).getString("detail"));
    }

    /// Returns the verdict on an invariant, with the node and the text of its violation.
    String describe(String invariant) {
        return objects(json, "verdicts").stream()
                .filter(verdict -> verdict.getString("invariant").equals(invariant))
                .toList()
                .toString();
    }

    boolean haveAllFaultsHit() {
        return objects(result(), "faults").stream().allMatch(fault -> fault.optLong("hits") > 0);
    }

    boolean hasGap() {
        return objects(result(), "doubts").stream()
                .anyMatch(doubt ->
                        doubt.getString("kind")
                                .matches(
                                        "no-result|missing-(fault|load)|rejected-command|unexercised-invariant|unused-rules"));
    }

    /// Returns the duration of the first failover, which only a run with several reports by itself.
    double firstFailover() {
        return Double.isNaN(figure("first failover"))
                ? figure("failover")
                : figure("first failover");
    }

    List<String> violatedInvariants() {
        return result().getJSONArray("violated").toList().stream().map(String::valueOf).toList();
    }

    static List<JSONObject> objects(JSONObject parent, String key) {
        JSONArray array = parent.optJSONArray(key, new JSONArray());
        return IntStream.range(0, array.length()).mapToObj(array::getJSONObject).toList();
    }

    private JSONObject resultOf(Rung limit) {
        String wanted = limit.toString();
        for (Object each : json.getJSONArray("limits"))
            if (each instanceof JSONObject result && result.getString("limit").equals(wanted))
                return result;
        throw new IllegalStateException("The answer lacks the limit " + limit);
    }
}
