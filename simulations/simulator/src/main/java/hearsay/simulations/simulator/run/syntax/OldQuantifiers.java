package hearsay.simulations.simulator.run.syntax;

import com.typesafe.config.ConfigException;
import com.typesafe.config.ConfigFactory;
import hearsay.simulations.faults.fault.Fault;
import hearsay.simulations.faults.fault.ScheduledFault;
import hearsay.simulations.faults.fault.TargetSelector;
import hearsay.simulations.faults.fault.TargetSelector.Role;
import hearsay.simulations.faults.fault.When;
import hearsay.simulations.simulator.run.scenario.Scenario;
import hearsay.simulations.simulator.run.step.NodeFilter;
import hearsay.simulations.simulator.run.step.OccurrencePattern;
import hearsay.simulations.simulator.run.step.Step;
import hearsay.simulations.simulator.world.WorldPlan;
import java.io.File;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/// Keeps the tests that 6e5424234 saved working.
///
/// In that release, one node of `all replicas` met an `expect` of an event or a message, and `any
/// replica` was saved as `all replicas`. Since then, each node must match, and 8fc7ff73a saves that
/// with the very same bytes. The newer meaning is the stricter one, so it stays unless there is
/// evidence for the older:
///
/// - The result folder of the file records the release.
/// - A step cannot be met by each node, whatever correct servers do. No passing test of a later
///   release has such a step.
final class OldQuantifiers {

    /// The `hashFormat` of the first release in which each node must match.
    private static final int FIRST_HASH_FORMAT_WITH_EACH = 4;

    /// Matches words that 6e5424234 never saved.
    private static final Pattern LATER_WORDS =
            Pattern.compile(
                    "(?m)^(confidence|conclusive|strict) = |\\{ requires = |\\{ send = .*, client = "
                            + "|\\{ (expect|never) = .*, (node|from|to|of) = \"(any |[^\"]* (and|or) (?!its|their))");

    /// The events that only the promoted replica of a failover has.
    private static final Set<String> WINNER_EVENTS =
            Set.of("elected", "becomes-master", "takes-epoch", "takes-slots");

    /// The events that only the leading Sentinel of a failover has.
    private static final Set<String> LEADER_EVENTS =
            Set.of(
                    "+elected-leader",
                    "+selected-slave",
                    "+promoted-slave",
                    "+failover-end",
                    "sentinel-elected",
                    "sentinel-orders-promotion",
                    "sentinel-sees-promotion");

    /// The events and messages that come only from the replicas of a failed master.
    private static final Set<String> CANDIDATE_OCCURRENCES =
            Set.of("plans-election", "asks-for-votes", "auth-request");

    private static final Pattern DISRUPTIVE_COMMAND =
            Pattern.compile("(?i)\\b(failover|replicaof|slaveof|shutdown|debug|reset|pause)\\b");

    private final Scenario scenario;
    private final WorldPlan world;
    private final List<Step> steps;

    private OldQuantifiers(Scenario scenario) {
        this.scenario = scenario;
        world = scenario.world();
        steps = scenario.expectations().steps();
    }

    /// Returns the scenario with `any` where its author meant that.
    static Scenario convert(Scenario scenario, String text, String file) {
        return scenario.hasSteps() && ScenarioFormat.isSavedLayout(text)
                ? new OldQuantifiers(scenario).convert(text, new File(file))
                : scenario;
    }

    private Scenario convert(String text, File file) {
        List<Step> converted = steps.stream().map(Step::withAnyForAll).toList();
        if (converted.equals(steps)) return scenario;
        Optional<Integer> recorded = recordedHashFormat(file);
        if (recorded.isPresent())
            return recorded.get() < FIRST_HASH_FORMAT_WITH_EACH
                    ? scenario.withSteps(converted)
                    : scenario;
        boolean isOld =
                !LATER_WORDS.matcher(text).find()
                        && IntStream.range(0, steps.size()).anyMatch(this::cannotBeMetByEach);
        return isOld ? scenario.withSteps(converted) : scenario;
    }

    private static Optional<Integer> recordedHashFormat(File file) {
        var figures = new File(file.getParentFile(), "figures.json");
        if (!file.getName().equals("story.conf") || !figures.isFile()) return Optional.empty();
        try {
            return Optional.of(ConfigFactory.parseFile(figures).getInt("hashFormat"));
        } catch (ConfigException _) {
            return Optional.empty();
        }
    }

    private boolean cannotBeMetByEach(int index) {
        return steps.get(index)
                .flatten()
                .filter(step -> !step.withAnyForAll().equals(step))
                .flatMap(step -> step.pattern().stream())
                .anyMatch(pattern ->
                        needsTwoWinnersInShard(pattern, index)
                                || needsTwoFailovers(pattern, index)
                                || needsCrashedMaster(pattern, index));
    }

    private boolean needsTwoWinnersInShard(OccurrencePattern pattern, int index) {
        return WINNER_EVENTS.contains(pattern.name())
                && pattern.nodes().target() instanceof TargetSelector.ReplicaOf
                && (world.replicas() > 1 || !world.observedNodes().isEmpty())
                && hasOneFailover(index);
    }

    private boolean needsTwoFailovers(OccurrencePattern pattern, int index) {
        if (!hasOneFailover(index)) return false;
        String name = pattern.name();
        if (LEADER_EVENTS.contains(name))
            return isAll(pattern.nodes(), Role.SENTINEL) && world.sentinelPlan().sentinels() > 1;
        if (WINNER_EVENTS.contains(name))
            return isAll(pattern.nodes(), Role.REPLICA) && world.lastPort() - world.firstPort() > 1;
        NodeFilter candidates =
                name.equals("auth-ack")
                        ? pattern.others().orElse(NodeFilter.ANY)
                        : CANDIDATE_OCCURRENCES.contains(name) ? pattern.nodes() : NodeFilter.ANY;
        return isAll(candidates, Role.REPLICA) && world.masters() > 1;
    }

    /// Returns whether the step waits for a master that the step before it has crashed for good.
    private boolean needsCrashedMaster(OccurrencePattern pattern, int index) {
        return isAll(pattern.nodes(), Role.MASTER)
                && hasOneFailover(index)
                && index > 0
                && steps.get(index - 1).action() instanceof Step.Inject inject
                && inject.fault().fault() instanceof Fault.Crash
                && inject.fault().duration().isEmpty()
                && isInitialMaster(inject.fault().target());
    }

    private boolean isInitialMaster(TargetSelector target) {
        return target instanceof TargetSelector.MasterOf
                || (target instanceof TargetSelector.Port node
                        && world.isCluster()
                        && world.observedNodes().isEmpty()
                        && node.port() < world.firstPort() + world.masters());
    }

    private static boolean isAll(NodeFilter filter, Role role) {
        return !filter.isNegated() && filter.target().equals(new TargetSelector.All(role));
    }

    /// Returns whether only one node is disrupted, and only once, up to the end of a step.
    private boolean hasOneFailover(int index) {
        List<ScheduledFault> causes =
                scenario.withSteps(steps.subList(0, index))
                        .allFaults()
                        .filter(each -> mayCauseFailover(each.fault()))
                        .toList();
        return causes.size() == 1
                && isOnce(causes.getFirst().when())
                && isOneNode(causes.getFirst().target());
    }

    private static boolean mayCauseFailover(Fault fault) {
        return switch (fault) {
            case Fault.Order order -> DISRUPTIVE_COMMAND.matcher(order.command()).find();
            case Fault.HoldMessages hold ->
                    hold.type().filter(type -> !type.keyword().matches("ping|pong")).isEmpty();
            default ->
                    !(fault instanceof Fault.Heal
                            || fault instanceof Fault.Release
                            || fault instanceof Fault.ReleaseMessages);
        };
    }

    private static boolean isOnce(When when) {
        return when instanceof When.At || (when instanceof When.On on && on.times() == 1);
    }

    private static boolean isOneNode(TargetSelector target) {
        return switch (target) {
            case TargetSelector.Any any -> any.count() == 1;
            case TargetSelector.ReplicaOf replica ->
                    replica.rank() != TargetSelector.ReplicaOf.Rank.EVERY;
            default ->
                    target instanceof TargetSelector.Port
                            || target instanceof TargetSelector.MasterOf
                            || target instanceof TargetSelector.OnlyMaster;
        };
    }
}
