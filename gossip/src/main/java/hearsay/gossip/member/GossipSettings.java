package hearsay.gossip.member;

/// The redis.conf directives that apply to a member. They can be replaced at run time.
///
/// @param nodeTimeoutMillis `cluster-node-timeout`, T: a node that is silent for this long is
///   suspected
/// @param pingIntervalMillis the debugging option `cluster-ping-interval`; 0 means T / 2
/// @param replicaValidityFactor `cluster-replica-validity-factor`; 0 means that data is never too
///   old
/// @param replPingPeriodMillis `repl-ping-replica-period`
/// @param migrationBarrier `cluster-migration-barrier`
/// @param requireFullCoverage `cluster-require-full-coverage`
/// @param allowReadsWhenDown `cluster-allow-reads-when-down`
/// @param allowPubSubShardWhenDown `cluster-allow-pubsubshard-when-down`
/// @param allowReplicaMigration `cluster-allow-replica-migration`
/// @param replicaNoFailover `cluster-replica-no-failover`
/// @param preferredEndpoint `cluster-preferred-endpoint-type`
/// @param announce `cluster-announce-…`
public record GossipSettings(
        long nodeTimeoutMillis,
        long pingIntervalMillis,
        int replicaValidityFactor,
        long replPingPeriodMillis,
        int migrationBarrier,
        boolean requireFullCoverage,
        boolean allowReadsWhenDown,
        boolean allowPubSubShardWhenDown,
        boolean allowReplicaMigration,
        boolean replicaNoFailover,
        PreferredEndpoint preferredEndpoint,
        Announce announce) {

    /// The kind of endpoint that is announced to clients.
    public enum PreferredEndpoint {
        IP,
        HOSTNAME,
        UNKNOWN_ENDPOINT
    }

    /// Overrides for the address that this node announces; "" and 0 mean the actual value.
    public record Announce(
            String ip,
            int port,
            int tlsPort,
            int busPort,
            String hostname,
            String nodename,
            String zone) {

        /// Creates the overrides of a node without an availability zone.
        public Announce(
                String ip, int port, int tlsPort, int busPort, String hostname, String nodename) {
            this(ip, port, tlsPort, busPort, hostname, nodename, "");
        }

        public static final Announce NONE = new Announce("", 0, 0, 0, "", "");
    }

    /// The Redis defaults.
    public static final GossipSettings DEFAULT =
            new GossipSettings(
                    15_000,
                    0,
                    10,
                    10_000,
                    1,
                    true,
                    false,
                    true,
                    true,
                    false,
                    PreferredEndpoint.IP,
                    Announce.NONE);

    public GossipSettings withNodeTimeoutMillis(long millis) {
        return new GossipSettings(
                millis,
                pingIntervalMillis,
                replicaValidityFactor,
                replPingPeriodMillis,
                migrationBarrier,
                requireFullCoverage,
                allowReadsWhenDown,
                allowPubSubShardWhenDown,
                allowReplicaMigration,
                replicaNoFailover,
                preferredEndpoint,
                announce);
    }

    /// Returns a copy with the settings for incomplete slot coverage:
    /// `cluster-require-full-coverage` and `cluster-allow-reads-when-down`.
    public GossipSettings withCoverage(boolean required, boolean readsWhenDown) {
        return new GossipSettings(
                nodeTimeoutMillis,
                pingIntervalMillis,
                replicaValidityFactor,
                replPingPeriodMillis,
                migrationBarrier,
                required,
                readsWhenDown,
                allowPubSubShardWhenDown,
                allowReplicaMigration,
                replicaNoFailover,
                preferredEndpoint,
                announce);
    }

    /// Returns a copy with the settings for automatic replica actions:
    /// `cluster-replica-no-failover`, `cluster-replica-validity-factor`,
    /// `cluster-allow-replica-migration`.
    public GossipSettings withReplicaPolicy(
            boolean noFailover, int validityFactor, boolean mayMigrate) {
        return new GossipSettings(
                nodeTimeoutMillis,
                pingIntervalMillis,
                validityFactor,
                replPingPeriodMillis,
                migrationBarrier,
                requireFullCoverage,
                allowReadsWhenDown,
                allowPubSubShardWhenDown,
                mayMigrate,
                noFailover,
                preferredEndpoint,
                announce);
    }

    public GossipSettings withAnnounce(PreferredEndpoint endpoint, Announce newAnnounce) {
        return new GossipSettings(
                nodeTimeoutMillis,
                pingIntervalMillis,
                replicaValidityFactor,
                replPingPeriodMillis,
                migrationBarrier,
                requireFullCoverage,
                allowReadsWhenDown,
                allowPubSubShardWhenDown,
                allowReplicaMigration,
                replicaNoFailover,
                endpoint,
                newAnnounce);
    }

    /// Returns the age of the last PONG at which a node is pinged again.
    long pingAfterMillis() {
        return pingIntervalMillis > 0 ? pingIntervalMillis : nodeTimeoutMillis / 2;
    }

    /// Returns the handshake timeout: one node timeout, but at least 1 s to allow for a round trip.
    long handshakeTimeoutMillis() {
        return Math.max(nodeTimeoutMillis, 1_000);
    }

    long maxDataAgeMillis() {
        if (replicaValidityFactor == 0) return Long.MAX_VALUE;
        return replPingPeriodMillis + nodeTimeoutMillis * replicaValidityFactor;
    }
}
