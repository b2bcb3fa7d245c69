package hearsay.simulations.sim;

import hearsay.simulations.limit.Criteria;
import hearsay.simulations.limit.Limit;
import hearsay.simulations.scenario.Scenario;
import hearsay.simulations.story.BadStory;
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
            description = "A limit with a warning does not pass, as with HEARSAY_STRICT=true.")
    private boolean isStrict;

    @Option(
            names = "--conclusive",
            paramLabel = "all|any",
            description =
                    "The runs that must be conclusive (default: all in check protocol, otherwise any).")
    private Optional<String> conclusive = Optional.empty();

    /// @throws BadStory if an option is invalid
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
                parse("--conclusive", () -> conclusive.map(Criteria.Conclusive::parse)));
    }

    /// Adds the options to the scenario, so that its saved copy is judged in the same way.
    public Scenario applyTo(Scenario scenario) {
        return scenario.withCriteria(scenario.criteria().with(criteria()));
    }

    private static <T> T parse(String option, Supplier<T> parser) {
        try {
            return parser.get();
        } catch (IllegalArgumentException e) {
            throw new BadStory(
                    List.of(new BadStory.Mistake(option, 0, String.valueOf(e.getMessage()))));
        }
    }
}
