package hearsay.simulations.simulator.answer;

import java.util.ArrayList;
import java.util.List;

/// Summarizes the harm in several runs.
public final class Harms {
    private Harms() {}

    /// Returns the worst harm of each kind, the most serious first.
    public static List<Harm> worstIn(List<RunSummary> runs) {
        List<Harm> all = Harm.worstOfEach(runs.stream().flatMap(run -> run.harms().stream()));
        List<Harm> serious = all.stream().filter(harm -> harm.kind().isSerious()).toList();
        // Beside greater harm, a mechanism is only its cause.
        boolean namesMechanism = serious.stream().allMatch(Harm::isSlight);
        return all.stream().limit(serious.size() + (namesMechanism ? 1 : 0)).toList();
    }

    /// Counts the runs with harm like this.
    public static long count(Harm harm, List<RunSummary> runs) {
        return runs.stream().filter(run -> run.harms().stream().anyMatch(harm::isLike)).count();
    }

    public static double largestSize(Harm.Kind kind, List<RunSummary> runs) {
        return runs.stream()
                .flatMap(run -> run.harms().stream())
                .filter(harm -> harm.kind() == kind)
                .mapToDouble(Harm::size)
                .max()
                .orElse(0);
    }

    /// Returns the clause for the worst harm of its kind.
    public static String describeWorst(Harm harm, List<RunSummary> runs) {
        return (harm.size() > 1 && count(harm, runs) > 1 ? "up to " : "") + harm.clause();
    }

    /// Describes all harm as one clause; "" if there is none.
    static String describe(List<RunSummary> runs) {
        List<String> clauses = new ArrayList<>();
        for (Harm harm : worstIn(runs)) {
            String share =
                    runs.size() == 1
                            ? ""
                            : " in %s of %s runs".formatted(count(harm, runs), runs.size());
            clauses.add(describeWorst(harm, runs) + share);
        }
        return Harm.join(clauses);
    }
}
