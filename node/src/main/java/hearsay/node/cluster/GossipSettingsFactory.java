package hearsay.node.cluster;

import hearsay.gossip.member.GossipSettings.Announce;
import hearsay.gossip.member.GossipSettings.PreferredEndpoint;
import hearsay.gossip.model.Address;
import hearsay.node.config.Settings;
import java.util.Locale;

/// Extracts the cluster member's settings from a node's configuration.
public final class GossipSettingsFactory {

    private GossipSettingsFactory() {}

    public static hearsay.gossip.member.GossipSettings of(Settings settings) {
        var cluster = settings.cluster();
        return new hearsay.gossip.member.GossipSettings(
                cluster.nodeTimeoutMillis(),
                cluster.pingIntervalMillis(),
                cluster.replicaValidityFactor(),
                settings.replication().pingPeriodSeconds() * 1000L,
                cluster.migrationBarrier(),
                cluster.requireFullCoverage(),
                cluster.allowReadsWhenDown(),
                cluster.allowPubsubshardWhenDown(),
                cluster.allowReplicaMigration(),
                cluster.replicaNoFailover(),
                PreferredEndpoint.valueOf(
                        cluster.preferredEndpointType().toUpperCase(Locale.ROOT).replace('-', '_')),
                new Announce(
                        cluster.announceIp(),
                        cluster.announcePort() != 0
                                ? cluster.announcePort()
                                : settings.network().port(),
                        cluster.announceTlsPort() != 0
                                ? cluster.announceTlsPort()
                                : settings.tls().port(),
                        cluster.announceBusPort(),
                        cluster.announceHostname(),
                        cluster.announceHumanNodename(),
                        settings.server().availabilityZone()));
    }

    /// Returns the node's listening address: its first bound address, its port and its bus port.
    public static Address listenAddress(Settings settings) {
        var network = settings.network();
        return new Address(
                hostOf(settings),
                network.port(),
                settings.tls().port(),
                settings.cluster().busPort(),
                "");
    }

    /// Returns the address at which peers reach this node's JVM.
    public static String hostOf(Settings settings) {
        var announceIp = settings.cluster().announceIp();
        if (!announceIp.isEmpty()) return announceIp;
        for (var bindAddress : settings.network().bind()) {
            var host = bindAddress.startsWith("-") ? bindAddress.substring(1) : bindAddress;
            if (!host.equals("*") && !host.equals("::*") && !host.equals("0.0.0.0")) return host;
        }
        return "127.0.0.1";
    }
}
