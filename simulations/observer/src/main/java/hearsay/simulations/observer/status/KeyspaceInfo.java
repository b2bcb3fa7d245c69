package hearsay.simulations.observer.status;

import java.util.Map;

/// Reads the lines of INFO keyspace, such as `db0:keys=12,expires=0`.
public final class KeyspaceInfo {
    private KeyspaceInfo() {}

    /// @param info may have the fields of other sections too
    public static long countKeys(Map<String, String> info) {
        return info.entrySet().stream()
                .filter(field -> field.getKey().matches("db\\d+"))
                .mapToLong(field -> Long.parseLong(field.getValue().split("[=,]", -1)[1]))
                .sum();
    }
}
