package hearsay.node.fault;

import java.util.regex.Pattern;

/// The commands and ACL categories that real servers or their usual modules have, and our nodes do
/// not.
public final class ForeignCommands {
    /// Source: COMMAND LIST of Redis 8.8 and Valkey 9.1.
    private static final Pattern NAMES =
            Pattern.compile(
                    "v(add|card|dim|emb|getattr|info|ismember|links|randmember|range|rem|setattr|sim)"
                            + "|ar(count|del|delrange|get|getrange|grep|info|insert|lastitems|len|mget|mset|next|op|ring|scan|seek|set)"
                            + "|hotkeys|increx|trimslots|xcfgset|xidmprecord|xnack"
                            + "|@(array|json|search|timeseries|bloom|cuckoo|cms|topk|tdigest)");

    private ForeignCommands() {}

    /// @param name in lower case; by convention, a module's command has a dot
    public static boolean contains(String name) {
        return name.contains(".") || NAMES.matcher(name).matches();
    }
}
