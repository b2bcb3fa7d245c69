package hearsay.simulations.launcher.reshard;

import hearsay.gossip.model.Slot;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/// Builds the CLUSTER NODES replies of a test cluster. A node is named by a letter, and its ID is
/// that letter repeated 40 times.
final class TopologyBuilder {

    private final Map<String, String> slots = new LinkedHashMap<>();
    private final Map<String, String> open = new LinkedHashMap<>();
    private final List<String> unresponsive = new ArrayList<>();
    private final List<String> replicas = new ArrayList<>();
    private final Map<String, int[]> keys = new TreeMap<>();

    /// Returns three masters that share all slots, with `a` on port 7000.
    static TopologyBuilder healthy() {
        return new TopologyBuilder()
                .master("a", "0-5460")
                .master("b", "5461-10922")
                .master("c", "10923-16383");
    }

    TopologyBuilder master(String letter, String slots) {
        this.slots.put(letter, slots);
        return this;
    }

    TopologyBuilder replica(String letter, String masterLetter) {
        replicas.add(letter);
        slots.put(letter, masterLetter);
        return this;
    }

    TopologyBuilder unresponsive(String letter) {
        unresponsive.add(letter);
        return this;
    }

    /// Adds an open slot such as `[7->-b]` to a node's own line, with a letter in place of the ID.
    TopologyBuilder openSlot(String letter, int slot, String direction, String other) {
        open.merge(
                letter,
                " [%d-%s-%s]".formatted(slot, direction, id(other)),
                (existing, added) -> existing + added);
        return this;
    }

    TopologyBuilder keys(String letter, int slot, int count) {
        keys.computeIfAbsent(id(letter), _ -> new int[Slot.COUNT])[slot] = count;
        return this;
    }

    static String id(String letter) {
        return letter.repeat(40);
    }

    MergedTopology build() {
        return MergedTopology.of(
                slots.keySet().stream()
                        .filter(letter -> !unresponsive.contains(letter))
                        .map(this::clusterNodesOf)
                        .toList());
    }

    Map<String, int[]> keys() {
        return keys;
    }

    Diagnosis diagnose() {
        return Diagnosis.of(build(), keys);
    }

    private String clusterNodesOf(String observer) {
        var text = new StringBuilder();
        int port = 7000;
        for (String letter : slots.keySet()) {
            boolean isSelf = letter.equals(observer);
            boolean replica = replicas.contains(letter);
            text.append(id(letter))
                    .append(" 127.0.0.1:%d@%d ".formatted(port, port + 10_000))
                    .append(isSelf ? "myself," : "")
                    .append(replica ? "slave " + id(slots.getOrDefault(letter, "")) : "master -")
                    .append(" 0 0 %d connected".formatted(port - 6_999))
                    .append(replica ? "" : " " + slots.getOrDefault(letter, ""))
                    .append(isSelf ? open.getOrDefault(letter, "") : "")
                    .append('\n');
            port++;
        }
        return text.toString();
    }
}
