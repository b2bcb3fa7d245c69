package hearsay.node.config;

import hearsay.gossip.model.Address;
import hearsay.gossip.rules.RuleName;
import java.util.List;

/// The node's cluster settings.
///
/// @param databases the number of databases in cluster mode
/// @param usesAkka true to use Akka remoting for the cluster bus, false to use Redis' protocol
/// @param busPort `cluster-port`, or the port + [#busPortOffset]
/// @param pingIntervalMillis 0 for the default interval
/// @param replicaValidityFactor maximum age of a replica's data, in node timeouts, for it to be
///   elected; 0 for no limit
/// @param announceIp if unset, peers use the address they see; likewise the other announced values
/// @param linkSendbufLimit in bytes, unsigned; 0 for no limit
/// @param seedNodes Akka nodes to join
/// @param authorityDirectory directory of the certificate authority for those nodes; empty for the
///   current user's default
/// @param rules the rule set that nodes and Sentinels follow
/// @param blockedPeers peers separated from this node by a deliberate partition
public record ClusterSettings(
        boolean enabled,
        int databases,
        String configFile,
        boolean usesAkka,
        int busPort,
        long nodeTimeoutMillis,
        long pingIntervalMillis,
        boolean requireFullCoverage,
        boolean allowReadsWhenDown,
        boolean allowPubsubshardWhenDown,
        boolean replicaNoFailover,
        int replicaValidityFactor,
        int migrationBarrier,
        boolean allowReplicaMigration,
        String announceIp,
        String announceHostname,
        String announceHumanNodename,
        int announcePort,
        int announceBusPort,
        int announceTlsPort,
        String preferredEndpointType,
        long linkSendbufLimit,
        List<HostPort> seedNodes,
        String authorityDirectory,
        RuleName rules,
        List<BlockedPeer> blockedPeers) {

    /// Offset of the Akka remoting port from the port of the JVM's first node.
    public static final int AKKA_PORT_OFFSET = 20_000;

    /// Returns the default offset of a node's bus port from its client port.
    public int busPortOffset() {
        return busPortOffset(usesAkka);
    }

    private static int busPortOffset(boolean usesAkka) {
        return usesAkka ? AKKA_PORT_OFFSET : Address.BUS_PORT_OFFSET;
    }

    /// Returns the bus port. It defaults to an offset from `tls-port` if `tls-cluster` is on, and
    /// from `port` otherwise.
    static int busPort(DirectiveValues values) {
        int configured = values.getInt("cluster-port");
        if (configured != 0) return configured;
        int port = values.getInt(values.getBoolean("tls-cluster") ? "tls-port" : "port");
        return port + busPortOffset(isAkkaBus(values));
    }

    private static boolean isAkkaBus(DirectiveValues values) {
        return values.getString("hearsay-cluster-bus").equals("akka");
    }

    static ClusterSettings of(DirectiveValues values) {
        return new ClusterSettings(
                values.getBoolean("cluster-enabled"),
                values.getInt("cluster-databases"),
                values.getString("cluster-config-file"),
                isAkkaBus(values),
                busPort(values),
                values.getLong("cluster-node-timeout"),
                values.getLong("cluster-ping-interval"),
                values.getBoolean("cluster-require-full-coverage"),
                values.getBoolean("cluster-allow-reads-when-down"),
                values.getBoolean("cluster-allow-pubsubshard-when-down"),
                values.getBoolean("cluster-replica-no-failover"),
                values.getInt("cluster-replica-validity-factor"),
                values.getInt("cluster-migration-barrier"),
                values.getBoolean("cluster-allow-replica-migration"),
                values.getString("cluster-announce-ip"),
                values.getString("cluster-announce-hostname"),
                values.getString("cluster-announce-human-nodename"),
                values.getInt("cluster-announce-port"),
                values.getInt("cluster-announce-bus-port"),
                values.getInt("cluster-announce-tls-port"),
                values.getString("cluster-preferred-endpoint-type"),
                values.getLong("cluster-link-sendbuf-limit"),
                values.value("hearsay-seed-nodes"),
                values.getString("hearsay-authority"),
                RuleName.of(values.getString("hearsay-rules")),
                values.value("hearsay-cut-off"));
    }
}
