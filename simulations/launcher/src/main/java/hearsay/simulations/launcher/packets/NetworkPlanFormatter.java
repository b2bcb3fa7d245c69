package hearsay.simulations.launcher.packets;

import hearsay.simulations.faults.fault.Latency;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.Function;

/// Describes the packet loss and latency of a network plan as text.
public final class NetworkPlanFormatter {

    private NetworkPlanFormatter() {}

    /// Returns one sentence per group of links with the same loss or latency, and none for
    /// unaffected links. Partitions are not included.
    public static List<String> describe(NetworkPlan plan) {
        List<String> sentences = new ArrayList<>();
        groupLinksBy(plan, PacketConditions::loss)
                .forEach((loss, links) -> {
                    if (loss > 0)
                        sentences.add(
                                percent(loss)
                                        + " of the packets are dropped"
                                        + describeLinks(links, plan));
                });
        groupLinksBy(plan, PacketConditions::latency)
                .forEach((latency, links) -> {
                    if (!latency.equals(Latency.NONE))
                        sentences.add("Packets take " + latency + describeLinks(links, plan));
                });
        return sentences;
    }

    private static <T> Map<T, SortedSet<DirectedLink>> groupLinksBy(
            NetworkPlan plan, Function<PacketConditions, T> classifier) {
        Map<T, SortedSet<DirectedLink>> groups = new LinkedHashMap<>();
        plan.links()
                .forEach((link, conditions) ->
                        groups.computeIfAbsent(classifier.apply(conditions), _ -> new TreeSet<>())
                                .add(link));
        return groups;
    }

    private static String percent(double fraction) {
        return BigDecimal.valueOf(fraction).movePointRight(2).stripTrailingZeros().toPlainString()
                + "%";
    }

    private static String describeLinks(SortedSet<DirectedLink> links, NetworkPlan plan) {
        SortedSet<Integer> nodes = new TreeSet<>(plan.octets().keySet());
        nodes.removeIf(node -> !links.containsAll(plan.linksOf(List.of(node), false)));
        if (nodes.size() == plan.octets().size()) return ".";
        if (links.equals(plan.linksOf(nodes, false)))
            return " to and from " + DirectedLink.formatPorts(nodes) + ".";
        return " "
                + String.join(
                        ", ", DirectedLink.describe(links, "between %s and %s", "from %s to %s"))
                + ".";
    }
}
