package hearsay.simulations.launcher.deployment.input;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/// Resolves node ids that a user has shortened, as in `07c37dfe...` or `07c3...a6c1`.
final class NodeIdResolver {

    private static final int MIN_PREFIX = 3;

    private final Set<String> ids;
    private final Map<String, String> resolved = new HashMap<>();

    /// @param ids the node IDs as written in the first column
    NodeIdResolver(Set<String> ids) {
        this.ids = ids;
    }

    /// Returns the only id that the reference can mean, or the reference itself.
    String resolve(String reference) {
        if (reference.isEmpty() || ids.contains(reference)) return reference;
        return resolved.computeIfAbsent(reference, this::search);
    }

    private String search(String reference) {
        String prefix = prefix(reference);
        List<String> matches =
                ids.stream()
                        .filter(id -> {
                            String other = prefix(id);
                            return Math.min(prefix.length(), other.length()) >= MIN_PREFIX
                                    && (prefix.startsWith(other) || other.startsWith(prefix));
                        })
                        .toList();
        return matches.size() == 1 ? matches.getFirst() : reference;
    }

    private static String prefix(String id) {
        int end = 0;
        while (end < id.length() && id.charAt(end) != '.' && id.charAt(end) != '*') end++;
        return id.substring(0, end);
    }
}
