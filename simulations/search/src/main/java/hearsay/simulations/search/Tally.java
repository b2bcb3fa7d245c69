package hearsay.simulations.search;

import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// The findings of a search so far, over all its interruptions.
final class Tally {

    /// The runs with one symptom that one trigger explains.
    ///
    /// @param number counts the findings of the symptom from 1, and names the folder of this one
    /// @param firstMillis the search's running time at the first of these runs
    record Finding(Symptom symptom, int number, Trigger trigger, long runCount, long firstMillis) {

        private Finding withAnotherRun() {
            return new Finding(symptom, number, trigger, runCount + 1, firstMillis);
        }
    }

    private final Map<Symptom, List<Finding>> symptoms = new LinkedHashMap<>();
    private long runCount;
    private long millis;

    /// Counts a line, and returns the finding that its run belongs to, if it had a symptom.
    Optional<Finding> add(Journal.Line line) {
        runCount = line.runCount();
        millis = line.millis();
        return line.symptom()
                .flatMap(symptom -> line.trial().map(trial -> count(symptom, Trigger.of(trial))));
    }

    private Finding count(Symptom symptom, Trigger trigger) {
        List<Finding> findings = symptoms.computeIfAbsent(symptom, _ -> new ArrayList<>());
        for (int i = 0; i < findings.size(); i++) {
            if (!findings.get(i).trigger().explains(trigger)) continue;
            findings.set(i, findings.get(i).withAnotherRun());
            return findings.get(i);
        }
        findings.add(new Finding(symptom, findings.size() + 1, trigger, 1, millis));
        return findings.getLast();
    }

    long runCount() {
        return runCount;
    }

    long millis() {
        return millis;
    }

    /// Returns the findings of each symptom, both in the order of their discovery.
    Map<Symptom, List<Finding>> symptoms() {
        return Collections.unmodifiableMap(symptoms);
    }

    /// Returns the numbers of findings and symptoms, in words.
    String describe() {
        int findingCount = symptoms.values().stream().mapToInt(List::size).sum();
        if (findingCount == 0) return "no finding";
        if (findingCount == 1) return "1 finding";
        return "%s findings with %s"
                .formatted(
                        findingCount,
                        symptoms.size() == 1 ? "1 symptom" : symptoms.size() + " symptoms");
    }
}
