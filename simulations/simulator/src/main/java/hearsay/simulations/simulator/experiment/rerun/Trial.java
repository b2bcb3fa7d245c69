package hearsay.simulations.simulator.experiment.rerun;

import hearsay.simulations.console.ShellQuoting;
import hearsay.simulations.simulator.experiment.runner.SeedResult;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.function.Function;
import java.util.stream.Collectors;

/// A change of a scenario, and what to learn from running it.
///
/// @param settings as `--set` takes them
/// @param runs the first runs whose seeds it repeats, as far as the budget allows
/// @param minSeeds the seeds without which it is not worth running
/// @param cost that of one of its runs, as a multiple of a first run
record Trial(
        Purpose purpose,
        SortedMap<String, String> settings,
        List<SeedResult> runs,
        int minSeeds,
        int cost,
        Function<Comparison, Finding> judge) {
    enum Purpose {
        LIBRARY,
        ASSUMPTION,
        DURATION,
        FIX,
        REMEDY;

        boolean settles() {
            return this == LIBRARY;
        }
    }

    /// @param matters whether the answer shows it without `--all`
    /// @param gain orders the remedies: by the harm that they reduce, and then by how much; 0 if it
    ///   is no remedy
    record Finding(boolean matters, String sentence, double gain) {
        Finding(boolean matters, String sentence) {
            this(matters, sentence, 0);
        }
    }

    static String describe(Map<String, String> settings) {
        return settings.entrySet().stream()
                .map(entry ->
                        "--set " + ShellQuoting.quote(entry.getKey() + "=" + entry.getValue()))
                .collect(Collectors.joining(" "));
    }
}
