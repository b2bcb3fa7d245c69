package hearsay.simulations.simulator.output.page;

import hearsay.simulations.simulator.world.WorldPlan;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// The pod names by which the page of a Kubernetes run refers to nodes. The event log and the
/// answer use ports.
///
/// @param byPort the pod's name for each port; empty without Kubernetes
record PodNames(Map<String, String> byPort) {

    static final PodNames NONE = new PodNames(Map.of());

    /// Matches a number that can name a node. It is not part of an address, a range or a longer
    /// number, and no word next to it makes it a quantity.
    private static final Pattern PORT =
            Pattern.compile(
                    "(?<![\\w:.,=-]|(?:slots?|offset|epoch|port) )\\d{4,5}"
                            + "(?![\\w-]|[.,]\\d| (?:ms|s|bytes|keys|writes)\\b)");

    static PodNames of(WorldPlan world) {
        if (world.platform().kubernetes().isEmpty()) return NONE;
        Map<String, String> names = new TreeMap<>();
        for (int port : world.locations().keySet())
            names.put(Integer.toString(port), world.podName(port));
        return new PodNames(names);
    }

    Optional<String> find(String port) {
        return Optional.ofNullable(byPort.get(port));
    }

    String replacePorts(String text) {
        if (byPort.isEmpty()) return text;
        return PORT.matcher(text)
                .replaceAll(port ->
                        Matcher.quoteReplacement(byPort.getOrDefault(port.group(), port.group())));
    }

    List<String> replacePorts(List<String> sentences) {
        return sentences.stream().map(this::replacePorts).toList();
    }
}
