package hearsay.simulations.generated;

import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.TreeMap;
import java.util.stream.Collectors;

/// Examines the scenarios of some seeds, and summarizes the results.
final class Draw {

    static final String MAIN_METRICS = "outage|availability|" + LossRecount.LOST;

    private static final int MAX_ATTEMPTS = 10;
    private static final int PROGRESS_PERIOD = 100;

    private final Cli cli;
    private final List<Failure> failures = new ArrayList<>();
    private final UndecidedShare undecided = new UndecidedShare();
    private final WarningShare warnings = new WarningShare();
    private int scenarioCount;
    private int refusedCount;

    Draw(Cli cli) {
        this.cli = cli;
    }

    /// Examines the first valid scenario of a seed.
    Examination examine(long seed) {
        var generator = new Generator(seed);
        for (int attempt = 1; ; attempt++) {
            try {
                return examine(generator.next());
            } catch (Cli.RefusedException e) {
                if (attempt == MAX_ATTEMPTS) throw e;
                refusedCount++;
            }
        }
    }

    private Examination examine(Draft draft) {
        var examination = Examination.of(draft, List.of(Oracle.values()), cli);
        scenarioCount++;
        addFailures(examination);
        try {
            examination.run().ifPresent(undecided::add);
            examination
                    .run()
                    .ifPresent(run -> warnings.addWithoutLimits(draft.seed(), run.answer()));
        } catch (RuntimeException | AssertionError e) {
            addFailures(Examination.ofError(draft, e));
        }
        if (scenarioCount % PROGRESS_PERIOD == 0)
            System.out.printf(
                    "PROGRESS: %d scenarios had %d failures.%n", scenarioCount, failures.size());
        return examination;
    }

    private void addFailures(Examination examination) {
        failures.addAll(examination.failures());
        examination.failures().forEach(System.out::println);
    }

    WarningShare warnings() {
        return warnings;
    }

    List<Failure> failures() {
        return List.copyOf(failures);
    }

    /// Prints the failures by oracle and kind, each kind with its smallest scenario.
    void printSummary(boolean shrinks) {
        var groups =
                failures.stream()
                        .collect(
                                Collectors.groupingBy(
                                        Failure::title, TreeMap::new, Collectors.toList()));
        System.out.printf(
                "%nSUMMARY: %d scenarios had %d kinds of failure. %d invalid ones were drawn again.%n%s%n",
                scenarioCount, groups.size(), refusedCount, undecided);
        System.out.println(warnings);
        for (List<Failure> group : groups.values()) {
            Failure smallest =
                    Collections.min(
                            group, Comparator.comparingInt(each -> each.draft().entries().size()));
            if (shrinks && !smallest.isKnown()) smallest = Shrinker.shrink(smallest, cli);
            System.out.println(smallest);
            System.out.println(
                    "    seeds: " + group.stream().map(each -> each.draft().seed()).toList());
        }
    }
}
