package hearsay.simulations.simulator.experiment.runner;

import hearsay.node.config.ConfigTokenizer;
import hearsay.simulations.faults.fault.Fault;
import hearsay.simulations.simulator.run.scenario.Scenario;
import hearsay.simulations.simulator.world.WorldPlan;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// Finds a setting that differs between the points of a sweep, until a command of the scenario
/// gives all of them one value.
final class ReplacedSetting {

    /// Matches a command that changes settings. Its group has their names and values.
    private static final Pattern SET_COMMAND =
            Pattern.compile("(?s)\\s*(?:config\\s+set|sentinel\\s+set\\s+\\S+)\\s+(.*)");

    private record Assignment(String name, String value) {}

    private ReplacedSetting() {}

    /// Returns the name of the first such setting.
    static Optional<String> find(List<Scenario> points) {
        List<Assignment> shared = assignmentsOf(points.getFirst());
        points.forEach(point -> shared.retainAll(assignmentsOf(point)));
        return shared.stream()
                .map(Assignment::name)
                .filter(name -> isSwept(name, points))
                .findFirst();
    }

    private static List<Assignment> assignmentsOf(Scenario scenario) {
        List<Assignment> assignments = new ArrayList<>();
        for (var scheduled : scenario.allFaults().toList()) {
            if (!(scheduled.fault() instanceof Fault.Order order)) continue;
            Matcher command = SET_COMMAND.matcher(order.command().toLowerCase(Locale.ROOT));
            List<String> words = command.matches() ? ConfigTokenizer.split(command.group(1)) : null;
            for (int i = 0; words != null && i + 1 < words.size(); i += 2)
                assignments.add(new Assignment(words.get(i), words.get(i + 1)));
        }
        return assignments;
    }

    private static boolean isSwept(String name, List<Scenario> points) {
        return points.stream().map(point -> valueOf(name, point.world())).distinct().count() > 1;
    }

    private static Object valueOf(String name, WorldPlan world) {
        return switch (name) {
            case "cluster-node-timeout", "down-after-milliseconds" -> world.detectionTimeout();
            case "quorum" -> world.sentinelPlan().quorum();
            case "failover-timeout" -> world.sentinelPlan().failoverTimeout();
            case "parallel-syncs" -> world.sentinelPlan().parallelSyncs();
            default ->
                    world.directives().entrySet().stream()
                            .filter(entry -> SweptSetting.isSameDirective(name, entry.getKey()))
                            .map(Map.Entry::getValue)
                            .toList();
        };
    }
}
