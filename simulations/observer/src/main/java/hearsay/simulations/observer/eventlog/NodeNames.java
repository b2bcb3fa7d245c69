package hearsay.simulations.observer.eventlog;

import hearsay.gossip.model.NodeId;
import java.util.Map;
import java.util.TreeMap;

/// Maps 40-character node IDs to readable names such as `7000`.
public final class NodeNames {

    private final Map<String, String> names = new TreeMap<>();

    /// Registers a node's current ID. If the node gets a new ID, for example through CLUSTER RESET
    /// HARD, both map to the name.
    public void put(NodeId id, String name) {
        names.put(id.hex(), name);
    }

    /// Copies all names from another instance.
    public void putAll(NodeNames other) {
        names.putAll(other.names);
    }

    /// Returns the node's name, or the first eight characters of an unknown ID.
    public String of(NodeId id) {
        return of(id.hex());
    }

    /// Replaces the node IDs in a text with names.
    public String replaceIds(String text) {
        StringBuilder result = null;
        int copiedUpTo = 0;
        int from = 0;
        for (int at = 0; at <= text.length(); at++) {
            if (at < text.length() && isIdChar(text.charAt(at))) continue;
            if (at - from == NodeId.LENGTH) {
                if (result == null) result = new StringBuilder();
                result.append(text, copiedUpTo, from).append(of(text.substring(from, at)));
                copiedUpTo = at;
            }
            from = at + 1;
        }
        return result == null ? text : result.append(text, copiedUpTo, text.length()).toString();
    }

    private String of(String hex) {
        String name = names.get(hex);
        return name == null ? hex.substring(0, 8) : name;
    }

    /// Matches any ASCII letter or digit, because a node ID may contain any of them. A longer word
    /// is therefore not taken for an ID.
    private static boolean isIdChar(char c) {
        return (c >= '0' && c <= '9') || (c >= 'a' && c <= 'z') || (c >= 'A' && c <= 'Z');
    }
}
