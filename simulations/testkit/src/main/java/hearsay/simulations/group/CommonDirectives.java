package hearsay.simulations.group;

/// The settings in which every Redis in a test differs from the defaults.
public final class CommonDirectives {

    public static final String SERVER =
            "save \"\"\nrdb-del-sync-files yes\nenable-debug-command yes\n"
                    // Tests should not wait for more replicas to connect, or ten seconds for a
                    // ping.
                    + "repl-diskless-sync-delay 0\nrepl-ping-replica-period 1\n";

    public static final String CLUSTER =
            // A replica's data is never too old for a failover, however long a developer debugs a
            // test.
            "cluster-replica-validity-factor 0\n"
                    // Allow back-to-back failovers, where Redis would wait for 4 node timeouts.
                    + "hearsay-separate-elections yes\n";

    /// Sentinel's `failover-timeout`, as a multiple of `down-after-milliseconds`. A failed failover
    /// is retried after twice this timeout.
    public static final int FAILOVER_TIMEOUT_FACTOR = 10;

    /// The node timeout and the down-after time of a test that sets none.
    public static final int DEFAULT_TIMEOUT_MILLIS = 1000;

    private CommonDirectives() {}
}
