package hearsay.simulations.syntax;

import java.util.Comparator;
import java.util.List;
import java.util.stream.Collectors;

/// Thrown for an invalid scenario. Carries all problems that were found.
public final class InvalidScenarioException extends RuntimeException {

    private static final long serialVersionUID = 1L;

    /// A single problem in a scenario.
    ///
    /// @param where the file or command-line option
    /// @param line the 1-based line number, or 0 if there are no lines
    /// @param text the message, in the form "problem; expected …"
    public record Problem(String where, int line, String text) {
        @Override
        public String toString() {
            return line == 0 ? where + ": " + text : where + ": " + line + ": " + text;
        }
    }

    private final transient List<Problem> problems;

    /// @param problems at least one problem; they are reported in line order
    public InvalidScenarioException(List<Problem> problems) {
        super(
                problems.stream()
                        .sorted(byLocation())
                        .map(Problem::toString)
                        .collect(Collectors.joining("\n")),
                null,
                false,
                false);
        this.problems = problems.stream().sorted(byLocation()).toList();
    }

    /// Returns whether only options are wrong, and the file is not.
    public boolean isAboutOptions() {
        return problems.stream().allMatch(problem -> problem.where.startsWith("--"));
    }

    public List<Problem> problems() {
        return problems;
    }

    /// Returns a copy without line numbers, for single-line input.
    public InvalidScenarioException withoutLines() {
        return new InvalidScenarioException(
                problems.stream()
                        .map(problem -> new Problem(problem.where(), 0, problem.text()))
                        .toList());
    }

    /// Returns the messages, one line per problem.
    public String text() {
        return String.valueOf(getMessage());
    }

    private static Comparator<Problem> byLocation() {
        return Comparator.comparing(Problem::where).thenComparingInt(Problem::line);
    }
}
