package hearsay.simulations.sim;

import hearsay.simulations.doubt.Doubt.Kind;
import hearsay.simulations.doubt.StrictLevel;
import hearsay.simulations.limit.Criteria;
import hearsay.simulations.limit.Limit;
import hearsay.simulations.scenario.Scenario;
import hearsay.simulations.scenario.Study;
import hearsay.simulations.syntax.InvalidScenarioException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.Stack;
import java.util.function.Supplier;
import picocli.CommandLine.IParameterPreprocessor;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;

/// The picocli mixin for the options by which runs are judged.
public final class CriteriaOptions {

    @Option(
            names = "--limit",
            paramLabel = "BOUND",
            description =
                    "Exits with 1 unless the runs meet a bound such as \"worst outage < 8s\"; may be repeated.")
    private List<String> limits = new ArrayList<>();

    @Option(
            names = "--confidence",
            paramLabel = "PERCENT",
            description =
                    "A limit is met only if the seeds establish its percentile with this confidence, such as 95%%.")
    private Optional<String> confidence = Optional.empty();

    @Option(
            names = "--strict",
            arity = "0..1",
            paramLabel = "true|all",
            preprocessor = AttachedLevel.class,
            description =
                    "A limit with a warning does not pass. With --strict=all, no warning does. HEARSAY_STRICT takes the same levels.")
    private String strict = "false";

    @Option(
            names = "--accept",
            paramLabel = "WARNING",
            description =
                    "Lets the warnings of one name, such as no-effect, pass --strict; may be repeated.")
    private List<String> accepted = new ArrayList<>();

    @Option(
            names = "--conclusive",
            paramLabel = "all|any",
            description =
                    "The runs that must be conclusive (default: all in check protocol, otherwise any).")
    private Optional<String> conclusive = Optional.empty();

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
                parse("--strict", () -> StrictLevel.parse(strict)),
                parse("--accept", () -> accepted.stream().map(Kind::parseWarning).toList()),
                parse("--conclusive", () -> conclusive.map(Criteria.Conclusive::parse)));
    }

    /// Adds the options to the scenario, so that its saved copy is judged in the same way.
    public Scenario applyTo(Scenario scenario) {
        return scenario.withCriteria(Study.combine(scenario, criteria()).withRequestedLevel());
    }

    /// Takes a level only after `=`, so that `--strict FILE` leaves the file to the command.
    static final class AttachedLevel implements IParameterPreprocessor {
        @Override
        public boolean preprocess(
                Stack<String> arguments,
                CommandSpec command,
                ArgSpec option,
                Map<String, Object> info) {
            if (!"=".equals(info.get("separator"))) arguments.push("true");
            return false;
        }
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
