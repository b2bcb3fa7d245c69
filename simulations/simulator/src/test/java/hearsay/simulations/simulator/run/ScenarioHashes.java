package hearsay.simulations.simulator.run;

import hearsay.simulations.simulator.experiment.runner.SeedRuns;
import hearsay.simulations.simulator.run.syntax.ScenarioCatalogue;
import java.util.List;

/// Runs scenarios of the catalogue and returns a line for each: `scenario seed hash`.
final class ScenarioHashes {

    private ScenarioHashes() {}

    /// Prints the lines. The arguments are a seed and the names of scenarios.
    public static void main(String[] arguments) {
        var scenarios = List.of(arguments).subList(1, arguments.length);
        of(scenarios, Long.parseLong(arguments[0])).forEach(System.out::println);
    }

    static List<String> of(List<String> scenarios, long seed) {
        return scenarios.stream()
                .map(name ->
                        name
                                + " "
                                + seed
                                + " "
                                + SeedRuns.of(ScenarioCatalogue.scenario(name), seed).hashText())
                .toList();
    }
}
