package hearsay.simulations.scenario;

import hearsay.simulations.doubt.Doubt;
import hearsay.simulations.fault.ScheduledFault;
import hearsay.simulations.fault.When;
import hearsay.simulations.limit.Criteria;
import hearsay.simulations.story.BadStory;
import hearsay.simulations.syntax.ScenarioSection;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// A built-in scenario that helps to choose a setting. Its faults follow one another in a single
/// run, which can be saved, branched and replayed like any other.
public enum Study {
    NODE_TIMEOUT("cluster-node-timeout"),
    DOWN_AFTER("down-after-milliseconds", "failover-timeout"),
    MIN_REPLICAS("min-replicas-to-write", "min-replicas-max-lag"),
    MEMORY("client-output-buffer-limit"),
    RETRIES,
    UPGRADE;

    @SuppressWarnings("ImmutableEnumChecker")
    private final List<String> directives;

    Study(String... directives) {
        this.directives = List.of(directives);
    }

    public static Optional<Study> of(Scenario scenario) {
        return find(scenario.name(), scenario.description());
    }

    /// A user's file may have the name of a study, so the description must match too.
    static Optional<Study> find(String name, String description) {
        return Stream.of(values())
                .filter(study -> name.equals("choose-" + ScenarioSection.keyword(study)))
                .filter(study ->
                        BuiltInSources.find(name).orElseThrow().contains('"' + description + '"'))
                .findFirst();
    }

    /// Returns the directives of redis.conf or sentinel.conf that the study is about.
    public List<String> directives() {
        return directives;
    }

    /// Returns the criteria of any scenario together with those of a command line or a test.
    ///
    /// The limits of the memory study only say that its sync took place. Those of the others are
    /// defaults.
    public static Criteria combine(Scenario scenario, Criteria user) {
        boolean hasDefaults = of(scenario).filter(study -> study != MEMORY).isPresent();
        return hasDefaults
                ? user.withDefaults(scenario.criteria())
                : scenario.criteria().with(user);
    }

    /// Leaves out the faults for which the user's `lasts` has no room, and warns of that.
    static Scenario fitToDuration(Scenario study) {
        List<ScheduledFault> fitting =
                study.faults().stream()
                        .filter(fault -> latestStartOf(fault).compareTo(study.duration()) < 0)
                        .toList();
        if (fitting.size() == study.faults().size()) return study;
        if (fitting.isEmpty())
            throw new BadStory(
                    List.of(
                            new BadStory.Mistake(
                                    "--set lasts",
                                    0,
                                    "the run would end before the first fault; expected a longer time")));
        return study.with(study.workloads(), fitting)
                .withNotes(
                        List.of(
                                Doubt.Kind.UNOBSERVED_FAULT.of(
                                        "The run has time for only %s of the study's %s faults. Do not set lasts."
                                                .formatted(
                                                        fitting.size(), study.faults().size()))));
    }

    private static Duration latestStartOf(ScheduledFault fault) {
        return switch (fault.when()) {
            case When.At(Duration time) -> time;
            case When.Between between -> between.until();
            default -> Duration.ZERO;
        };
    }
}
