package hearsay.simulations.simulator.run.scenario;

import hearsay.simulations.faults.fault.TargetSelector;
import hearsay.simulations.faults.fault.TargetSelectorText;
import hearsay.simulations.faults.syntax.ScenarioSection;
import hearsay.simulations.simulator.world.SentinelPlan;
import hearsay.simulations.simulator.world.WorldPlan;
import java.util.List;
import java.util.Optional;

/// Checks whether a target selector can ever match a node in a world.
public final class TargetSelectorValidator {

    private static final String NO_ZONES =
            "the world has no zones; expected for instance world { zones = 3 }";

    private TargetSelectorValidator() {}

    /// @param hasPreviousTarget whether a triggering event or an earlier fault defines the target
    ///   `it`
    /// @return the reason why the selector matches no node, or empty if it can match
    public static Optional<String> validate(
            TargetSelector target, WorldPlan world, boolean hasPreviousTarget) {
        return switch (target) {
            case TargetSelector.Port port ->
                    isUnknownPort(port.port(), world)
                            ? Optional.of(
                                    "the nodes are "
                                            + world.firstPort()
                                            + " to "
                                            + world.lastPort())
                            : Optional.empty();
            case TargetSelector.Named _ ->
                    Optional.of(
                            "the nodes are %s to %s, and a scenario cannot name them by ID or address; expected %s"
                                    .formatted(
                                            world.firstPort(),
                                            world.lastPort(),
                                            TargetSelectorText.SCENARIO_FORMS));
            case TargetSelector.OnlyMaster _ ->
                    world.masters() == 1
                            ? Optional.empty()
                            : Optional.of(
                                    "there are %s masters; expected 'master of slot N' or 'any master'"
                                            .formatted(world.masters()));
            case TargetSelector.MasterOf _ -> Optional.empty();
            case TargetSelector.ReplicaOf _ -> requireReplicas(world);
            case TargetSelector.Any any -> checkCount(any, world);
            case TargetSelector.All all ->
                    switch (all.role()) {
                        case REPLICA -> requireReplicas(world);
                        case SENTINEL ->
                                world.sentinelPlan().isNone()
                                        ? Optional.of("there are no Sentinels")
                                        : Optional.empty();
                        case MASTER, NODE -> Optional.empty();
                    };
            case TargetSelector.In(var area, String name) -> checkLocation(area, name, world);
            case TargetSelector.AnyPlace(int count, var area) -> {
                int available = locationNames(area, world).size();
                yield available == 0
                        ? Optional.of(NO_ZONES)
                        : count > available
                                ? Optional.of("there are only " + available + " of them")
                                : Optional.empty();
            }
            case TargetSelector.PlaceOf(var area, var nodes) ->
                    locationNames(area, world).isEmpty()
                            ? Optional.of(NO_ZONES)
                            : validate(nodes, world, hasPreviousTarget);
            case TargetSelector.Minority _ ->
                    world.masters() < 3
                            ? Optional.of(
                                    "any one of "
                                            + world.masters()
                                            + " masters is needed for a majority")
                            : Optional.empty();
            case TargetSelector.Majority _ -> Optional.empty();
            case TargetSelector.Link(var left, var right) ->
                    validate(left, world, hasPreviousTarget)
                            .or(() -> validate(right, world, hasPreviousTarget));
            case TargetSelector.WithReplicas with ->
                    validate(with.masters(), world, hasPreviousTarget);
            case TargetSelector.Union union ->
                    union.selectors().stream()
                            .flatMap(selector ->
                                    validate(selector, world, hasPreviousTarget).stream())
                            .findFirst();
            case TargetSelector.It _ ->
                    hasPreviousTarget
                            ? Optional.empty()
                            : Optional.of("no earlier fault or event defines it");
            case TargetSelector.Winner _ -> requireReplicas(world);
        };
    }

    private static Optional<String> checkLocation(
            TargetSelector.Area area, String name, WorldPlan world) {
        List<String> locations = locationNames(area, world);
        if (locations.contains(name)) return Optional.empty();
        if (locations.isEmpty()) return Optional.of(NO_ZONES);
        return Optional.of(
                "the %ss are %s"
                        .formatted(ScenarioSection.keyword(area), String.join(", ", locations)));
    }

    /// Returns the names of the machines or zones that host at least one process.
    static List<String> locationNames(TargetSelector.Area area, WorldPlan world) {
        return world.locations().values().stream()
                .map(location -> location.name(area))
                .filter(name -> !name.isEmpty())
                .distinct()
                .toList();
    }

    private static boolean isUnknownPort(int port, WorldPlan world) {
        boolean node = port >= world.firstPort() && port <= world.lastPort();
        int sentinel = port - SentinelPlan.FIRST_PORT;
        return !node && (sentinel < 0 || sentinel >= world.sentinelPlan().sentinels());
    }

    private static Optional<String> requireReplicas(WorldPlan world) {
        return world.replicas() == 0
                ? Optional.of("the masters have no replicas")
                : Optional.empty();
    }

    private static Optional<String> checkCount(TargetSelector.Any any, WorldPlan world) {
        int available =
                switch (any.role()) {
                    case MASTER -> world.masters();
                    case REPLICA -> world.replicaCount();
                    case NODE -> world.nodeCount();
                    case SENTINEL -> world.sentinelPlan().sentinels();
                };
        return any.count() <= available
                ? Optional.empty()
                : Optional.of("there are only " + available + " of them");
    }
}
