package hearsay.simulations.simulator.answer;

import java.util.Collections;
import java.util.SortedMap;
import java.util.TreeMap;

/// Settings that might reduce the harm of a run. An answer names them only after trying them.
///
/// @param settings as `--set` takes them
/// @param study the built-in study that shows what they cost under other faults; "" if none does
public record Suggestion(SortedMap<String, String> settings, String study) {
    public Suggestion {
        settings = Collections.unmodifiableSortedMap(new TreeMap<>(settings));
    }

    /// @param settings each as `name=value`
    public static Suggestion of(String... settings) {
        SortedMap<String, String> values = new TreeMap<>();
        for (String setting : settings) {
            int end = setting.indexOf('=');
            values.put(setting.substring(0, end), setting.substring(end + 1));
        }
        return new Suggestion(values, "");
    }

    Suggestion pricedBy(String newStudy) {
        return new Suggestion(settings, newStudy);
    }
}
