package hearsay.simulations.junit;

import hearsay.simulations.hosting.Experiments.Answer;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// The results of an [Experiment]. Their `toString` is the report that the command prints.
public final class Results {

    private final Answer answer;

    Results(Answer answer) {
        this.answer = answer;
    }

    /// Returns the judgement of all runs. A sweep meets its limits if one of its points does, and
    /// any other problem counts at every point.
    public Verdict verdict() {
        return Verdict.valueOf(answer.outcome());
    }

    /// Prints the [#warnings()] to standard error if the experiment has passed.
    ///
    /// @throws AssertionError with the report, if it has not
    public void assertPassed() {
        if (verdict() != Verdict.PASSED) throw new AssertionError(toString());
        warnings().forEach(System.err::println);
    }

    /// Returns the reasons why a pass may mean less than it seems to.
    public List<String> warnings() {
        return answer.warnings();
    }

    /// Returns all doubts, each with its level and name: the reasons for an inconclusive or
    /// undecided verdict, the warnings, and the assumptions.
    public List<String> doubts() {
        return answer.doubts();
    }

    /// Returns the points of a sweep that have this value, with a verdict of their own. It passes
    /// only if each of them does.
    ///
    /// @throws IllegalArgumentException if there are none
    public Results at(String name, String value) {
        return new Results(answer.at(name, value));
    }

    /// Returns the swept settings of each point that has passed.
    public List<Map<String, String>> passingSettings() {
        return answer.passingSettings();
    }

    /// Returns the values of a metric in all runs.
    ///
    /// @throws IllegalStateException if these are the results of several points, or some run has
    ///   not measured it, or shows only a range that is wide or leaves a limit undecided
    public <T> Distribution<T> metric(Metric<T> metric) {
        return new Distribution<>(metric, answer);
    }

    /// Writes a page that needs no other file.
    public void writeReport(Path file) {
        try {
            answer.writeReport(file);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    Optional<String> knownFailure() {
        return answer.knownFailure();
    }

    @Override
    public String toString() {
        return answer.text();
    }
}
