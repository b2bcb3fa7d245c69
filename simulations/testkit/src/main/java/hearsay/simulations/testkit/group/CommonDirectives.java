package hearsay.simulations.testkit.group;

/// The settings in which every Redis in a test differs from the defaults.
public final class CommonDirectives {

    public static final String SERVER =
            "enable-debug-command yes\n"
                    // Tests should not wait for more replicas to connect, or ten seconds for a
                    // ping.
                    + "repl-diskless-sync-delay 0\nrepl-ping-replica-period 1\n";

    private static final int STOCK_VALIDITY_FACTOR = 10;

    /// Ten stock node timeouts: for so long, a stock replica without a link may still take over.
    private static final long STOCK_VALIDITY_MILLIS = STOCK_VALIDITY_FACTOR * 15_000L;

    /// Sentinel's `failover-timeout`, as a multiple of `down-after-milliseconds`. A failed failover
    /// is retried after twice this timeout.
    public static final int FAILOVER_TIMEOUT_FACTOR = 10;

    /// The node timeout and the down-after time of a test that sets none.
    public static final int DEFAULT_TIMEOUT_MILLIS = 1000;

    private CommonDirectives() {}

    /// Returns the further lines of a cluster node.
    public static String ofCluster(long nodeTimeoutMillis) {
        return "cluster-replica-validity-factor " + validityFactor(nodeTimeoutMillis) + "\n";
    }

    /// Returns the factor with which a short node timeout gives the stock time span.
    public static long validityFactor(long nodeTimeoutMillis) {
        return Math.max(
                STOCK_VALIDITY_FACTOR, Math.ceilDiv(STOCK_VALIDITY_MILLIS, nodeTimeoutMillis));
    }
}
