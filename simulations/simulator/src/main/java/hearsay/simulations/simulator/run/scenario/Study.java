package hearsay.simulations.simulator.run.scenario;

import hearsay.simulations.faults.fault.ScheduledFault;
import hearsay.simulations.faults.fault.TargetSelector;
import hearsay.simulations.faults.fault.When;
import hearsay.simulations.faults.syntax.ScenarioSection;
import hearsay.simulations.simulator.judge.limit.Criteria;
import hearsay.simulations.simulator.judge.limit.Limit;
import hearsay.simulations.simulator.judge.metric.MetricId;
import hearsay.simulations.simulator.world.ObservedNode;
import hearsay.simulations.simulator.world.doubt.Doubt;
import hearsay.simulations.syntax.InvalidScenarioException;
import java.time.Duration;
import java.util.ArrayList;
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

    public static final String PREFIX = "choose-";

    /// The writes that the cut-off client of [#MIN_REPLICAS] spreads over all shards in 4.5 s.
    private static final int CUT_OFF_WRITES = 90;

    @SuppressWarnings("ImmutableEnumChecker")
    private final List<String> directives;

    Study(String... directives) {
        this.directives = List.of(directives);
    }

    public static Optional<Study> of(Scenario scenario) {
        return find(scenario.name(), scenario.description());
    }

    /// A user's file may have the name of a study, so the description must match too.
    public static Optional<Study> find(String name, String description) {
        return Stream.of(values())
                .filter(study -> name.equals(study.scenarioName()) && study.quotes(description))
                .findFirst();
    }

    /// Returns the directives of redis.conf or sentinel.conf that the study is about.
    public List<String> directives() {
        return directives;
    }

    /// Returns the criteria of any scenario together with those of a command line or a test.
    ///
    /// Any limit of the user replaces all goals of a study, and its limit on the same metric.
    public static Criteria combine(Scenario scenario, Criteria user) {
        Optional<Study> study = of(scenario);
        if (study.isEmpty()) return scenario.criteria().with(user);
        Criteria all = scenario.criteria().with(user);
        List<Limit> own = new ArrayList<>(user.withoutReplaced(scenario.criteria().limits()));
        if (!user.limits().isEmpty()) own.removeAll(study.get().goals(scenario));
        return all.withLimits(
                Stream.concat(user.limits().stream(), own.stream()).distinct().toList());
    }

    /// Returns the criteria for one limit of any scenario. No number of seeds establishes a worst
    /// case, so the confidence that a user asks of a percentile does not apply to the limits of a
    /// study.
    public static Criteria criteriaFor(Limit limit, Scenario scenario) {
        Criteria all = scenario.criteria();
        boolean isOwn =
                of(scenario)
                        .filter(study ->
                                study.quotes(limit.text()) || study.goals(scenario).contains(limit))
                        .isPresent();
        return isOwn && all.limits().stream().anyMatch(each -> each.allowedShare().isPresent())
                ? all.withoutConfidence()
                : all;
    }

    /// Returns the goals on whose metrics the scenario has no limit.
    public List<Limit> unlimitedGoals(Scenario scenario) {
        return scenario.criteria().withoutReplaced(goals(scenario));
    }

    /// Returns the bounds on harm that an operator may accept as a price. They are limits, unless
    /// the user gives others.
    private List<Limit> goals(Scenario scenario) {
        Stream<String> goals =
                switch (this) {
                    case NODE_TIMEOUT, DOWN_AFTER -> Stream.of("worst needless failovers < 1");
                    case MIN_REPLICAS ->
                            Stream.of(
                                    "worst lost writes < "
                                            + Math.ceilDiv(
                                                    CUT_OFF_WRITES, scenario.world().masters()));
                    case UPGRADE -> Stream.of("worst outage < 5s", "worst lost writes < 1");
                    case MEMORY, RETRIES -> Stream.empty();
                };
        return goals.map(Limit::parse).toList();
    }

    private String scenarioName() {
        return PREFIX + ScenarioSection.keyword(this);
    }

    private boolean quotes(String text) {
        return BuiltInSources.find(scenarioName()).orElseThrow().contains('"' + text + '"');
    }

    /// Adapts the faults and limits of a study to the user's settings and copy.
    ///
    /// @param isSaved whether the study already has the limits with which it was run
    public Scenario fitToSettings(Scenario study, boolean isSaved) {
        boolean hasData =
                study.world().platform().data().filter(data -> data.size() > 0).isPresent();
        List<Limit> measurable =
                Stream.concat(
                                study.criteria().limits().stream(),
                                isSaved ? Stream.empty() : goals(study).stream())
                        .filter(limit -> hasData || !limit.metric().equals(MetricId.EMPTIED_SHARDS))
                        .toList();
        return fitToDuration(
                targetLoneMaster(study).withCriteria(study.criteria().withLimits(measurable)));
    }

    /// Aims the final crash at a copied master without a replica, which a random choice could miss.
    private static Scenario targetLoneMaster(Scenario study) {
        List<ObservedNode> nodes = study.world().observedNodes();
        Optional<ObservedNode> lone =
                nodes.stream()
                        .filter(node -> !node.slots().isEmpty() && !hasReplica(node, nodes))
                        .findFirst();
        if (lone.isEmpty() || study.faults().isEmpty()) return study;
        List<ScheduledFault> faults = new ArrayList<>(study.faults());
        ScheduledFault last = faults.removeLast();
        if (!(last.target() instanceof TargetSelector.Any) || last.duration().isPresent())
            return study;
        var target = new TargetSelector.MasterOf(lone.get().slots().next(0));
        faults.add(
                new ScheduledFault(
                        last.when(), last.fault(), target, last.duration(), last.isOptional()));
        return study.with(study.workloads(), faults);
    }

    private static boolean hasReplica(ObservedNode master, List<ObservedNode> nodes) {
        return nodes.stream()
                .anyMatch(node -> node.isRunning() && master.id().equals(node.master()));
    }

    /// Leaves out the faults for which the user's `lasts` has no room. The study is then undecided.
    private static Scenario fitToDuration(Scenario study) {
        List<ScheduledFault> fitting =
                study.faults().stream()
                        .filter(fault -> latestStartOf(fault).compareTo(study.duration()) < 0)
                        .toList();
        if (fitting.size() == study.faults().size()) return study;
        if (fitting.isEmpty())
            throw new InvalidScenarioException(
                    List.of(
                            new InvalidScenarioException.Problem(
                                    "--set lasts",
                                    0,
                                    "the run would end before the first fault; expected a longer time")));
        return study.with(study.workloads(), fitting)
                .withNotes(
                        List.of(
                                Doubt.Kind.UNDECIDED_CHECK.of(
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
