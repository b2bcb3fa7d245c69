package hearsay.gossip.migration;

/// Guards a migration key by key in a cluster with `cluster-databases` above 1. It moves the keys
/// of database 0 only, and the source would delete the others along with the slot.
public final class OtherDatabases {

    /// Why a source with such keys is refused.
    public static final String REFUSAL =
            "it has keys outside database 0, which only an atomic migration moves";

    private OtherDatabases() {}

    /// @param keyspaceInfo the source's reply to INFO keyspace
    public static boolean haveKeys(String keyspaceInfo) {
        return keyspaceInfo.lines().anyMatch(line -> line.matches("db[1-9]\\d*:.*"));
    }
}
