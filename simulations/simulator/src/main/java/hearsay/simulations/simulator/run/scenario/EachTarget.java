package hearsay.simulations.simulator.run.scenario;

import hearsay.gossip.topology.ClusterPlan;
import hearsay.simulations.faults.fault.TargetSelector;
import hearsay.simulations.simulator.world.WorldPlan;
import java.util.List;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/// Resolves the targets of one scenario that need more than their text: the user's own names, and
/// `each zone`, `each machine` and `each master`.
///
/// The key `each` chooses one of the cases. Without it, the first case is a placeholder, and the
/// scenario cannot run before a sweep has expanded it.
public final class EachTarget {

    private static final Pattern EACH = Pattern.compile("(?i)\\beach +(zone|machine|master)\\b");

    private final WorldPlan world;
    private final String choice;
    private List<String> cases = List.of();

    /// @param choice empty if none was made
    public EachTarget(WorldPlan world, String choice) {
        this.world = world;
        this.choice = choice;
    }

    public String resolve(String target) {
        String chosen =
                EACH.matcher(target)
                        .replaceAll(match ->
                                Matcher.quoteReplacement(
                                        choose(match.group(1).toLowerCase(Locale.ROOT))));
        return world.platform().original().resolve(chosen);
    }

    /// Returns the cases that remain to be tried; empty if the scenario can run.
    public List<String> openCases() {
        if (!choice.isEmpty() && cases.isEmpty())
            throw new IllegalArgumentException(
                    "each is set, but no target is 'each zone', 'each machine' or 'each master'");
        return choice.isEmpty() ? cases : List.of();
    }

    private String choose(String kind) {
        List<String> found = kind.equals("master") ? masters() : places(kind);
        if (found.isEmpty())
            throw new IllegalArgumentException(
                    "the world has no zones; expected for instance world { zones = 3 }");
        if (!cases.isEmpty() && !cases.equals(found))
            throw new IllegalArgumentException(
                    "a scenario can try each zone, each machine or each master, but only one of these");
        cases = found;
        if (choice.isEmpty()) return cases.getFirst();
        if (cases.contains(choice)) return choice;
        throw new IllegalArgumentException(
                "each is '%s'; expected one of %s".formatted(choice, String.join(", ", cases)));
    }

    private List<String> masters() {
        if (!world.isCluster() && world.masters() == 1) return List.of("master");
        if (!world.isCluster())
            return IntStream.range(0, world.masters())
                    .mapToObj(index -> Integer.toString(world.firstPort() + index))
                    .toList();
        Stream<Integer> firstSlots =
                world.observedNodes().isEmpty()
                        ? ClusterPlan.splitSlots(world.masters()).stream()
                                .map(range -> range.first())
                        : world.observedNodes().stream()
                                .filter(node -> !node.slots().isEmpty())
                                .map(node -> node.slots().next(0));
        return firstSlots.sorted().map(slot -> "master of slot " + slot).toList();
    }

    private List<String> places(String kind) {
        var area = kind.equals("zone") ? TargetSelector.Area.ZONE : TargetSelector.Area.MACHINE;
        return TargetSelectorValidator.locationNames(area, world).stream()
                .map(name -> kind + " " + name)
                .toList();
    }
}
