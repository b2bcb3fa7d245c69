package hearsay.simulations.junit;

import hearsay.rules.ProtocolRules;
import hearsay.simulations.testkit.hosting.Experiments.Answer;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/// The results of an [Experiment]. Their `toString` is the report that the command prints.
public final class Results {

    private final Answer answer;

    /// The warnings about replaced values, which the experiment has already printed.
    private final List<String> replacements;

    Results(Answer answer, List<String> replacements) {
        this.replacements = replacements;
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
        answer.warnings().forEach(System.err::println);
    }

    /// Returns the reasons why a pass may mean less than it seems to.
    public List<String> warnings() {
        return Stream.concat(replacements.stream(), answer.warnings().stream()).toList();
    }

    /// Returns all doubts, each with its level and name: the reasons for an undecided verdict, the
    /// warnings, and the assumptions.
    public List<String> doubts() {
        return answer.doubts();
    }

    /// Returns the points of a sweep that have this value, with a verdict of their own. It passes
    /// only if each of them does.
    ///
    /// @throws IllegalArgumentException if there are none
    public Results at(String name, String value) {
        return new Results(answer.at(name, value), replacements);
    }

    /// Like [#at(String, String)], for a sweep of times.
    public Results at(String name, Duration value) {
        return at(name, SettingValues.format(value));
    }

    /// Like [#at(String, String)], for a sweep of numbers.
    public Results at(String name, Number value) {
        return at(name, SettingValues.format(value));
    }

    /// Like [#at(String, String)], for [Experiment#sweepRules].
    public Results at(Class<? extends ProtocolRules> rules) {
        return at(SettingValues.RULES, SettingValues.format(rules));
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
        var text = new StringBuilder(answer.text());
        for (String warning : replacements) text.append("Warning: ").append(warning).append('\n');
        return text.toString();
    }
}
