package hearsay.simulations.simulator.command.sim;

import hearsay.simulations.simulator.judge.limit.Criteria;
import hearsay.simulations.simulator.judge.limit.Limit;
import hearsay.simulations.simulator.run.scenario.Scenario;
import hearsay.simulations.simulator.run.scenario.Study;
import hearsay.simulations.simulator.world.doubt.Doubt.Kind;
import hearsay.simulations.syntax.InvalidScenarioException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.function.Supplier;
import picocli.CommandLine.Option;

/// The picocli mixin for the options by which runs are judged.
public final class CriteriaOptions {

    @Option(
            names = "--limit",
            paramLabel = "BOUND",
            description =
                    "Exits with 1 unless every run meets a bound such as \"outage < 8s\"; may be repeated.")
    private List<String> limits = new ArrayList<>();

    @Option(
            names = "--confidence",
            paramLabel = "PERCENT",
            description =
                    "A limit is met only if the seeds establish its percentile with this confidence, such as 95%%.")
    private Optional<String> confidence = Optional.empty();

    @Option(
            names = "--strict",
            description = "Makes an answer with a warning undecided, as HEARSAY_STRICT=true does.")
    private boolean isStrict;

    @Option(
            names = "--accept",
            paramLabel = "WARNING",
            description =
                    "Lets the warnings of one name, such as busy-node, pass --strict; may be repeated.")
    private List<String> accepted = new ArrayList<>();

    /// @throws InvalidScenarioException if an option is invalid
    public Criteria criteria() {
        return new Criteria(
                parse("--limit", () -> limits.stream().map(Limit::parse).toList()),
                parse(
                        "--confidence",
                        () ->
                                confidence
                                        .map(Criteria::parseConfidence)
                                        .orElse(OptionalDouble.empty())),
                isStrict,
                parse("--accept", () -> accepted.stream().map(Kind::parseWarning).toList()));
    }

    /// Adds the options to the scenario, so that its saved copy is judged in the same way.
    public Scenario applyTo(Scenario scenario) {
        return scenario.withCriteria(Study.combine(scenario, criteria()).withRequestedStrictness());
    }

    private static <T> T parse(String option, Supplier<T> parser) {
        try {
            return parser.get();
        } catch (IllegalArgumentException e) {
            throw new InvalidScenarioException(
                    List.of(
                            new InvalidScenarioException.Problem(
                                    option, 0, String.valueOf(e.getMessage()))));
        }
    }
}
