package hearsay.simulations.generated;

import java.util.List;
import org.json.JSONObject;

/// The outcome of each limit of a scenario, saved as a line of JSON for comparison with a later
/// build.
record SavedOutcomes(JSONObject json) {

    static SavedOutcomes of(Run run) {
        Answer answer = run.answer();
        var outcomes = new JSONObject();
        for (Rung limit : answer.limits()) outcomes.put(limit.toString(), answer.outcomeOf(limit));
        return new SavedOutcomes(
                new JSONObject()
                        .put("seed", run.draft().seed())
                        .put("entries", run.draft().entries())
                        .put("hash", answer.hash())
                        .put("figures", answer.metrics())
                        .put("outcomes", outcomes));
    }

    Draft draft() {
        return new Draft(
                json.getLong("seed"),
                json.getJSONArray("entries").toList().stream().map(String::valueOf).toList());
    }

    /// Returns the limits that were met, and no longer are.
    List<Rung> lostPasses(Answer now) {
        JSONObject outcomes = json.getJSONObject("outcomes");
        return now.limits().stream()
                .filter(limit ->
                        outcomes.optString(limit.toString()).equals(Answer.MET)
                                && !now.outcomeOf(limit).equals(Answer.MET))
                .toList();
    }
}
