package hearsay.sentinel.member;

import hearsay.gossip.version.Difference;
import hearsay.sentinel.hello.Hello;
import hearsay.sentinel.member.InstanceConnections.Purpose;
import hearsay.sentinel.watch.Instance;
import hearsay.sentinel.watch.InstanceLink;
import hearsay.sentinel.watch.Master;
import hearsay.sentinel.watch.MonitoredReplica;
import org.jspecify.annotations.Nullable;

/// Sends the periodic commands to each instance: PING, INFO and hello.
final class PeriodicCommands {

    /// Number of pending commands at which a link is considered stuck.
    private static final int MAX_PENDING_COMMANDS = 100;

    /// INFO period for replicas, in milliseconds, while a failover is likely or in progress.
    private static final long FAST_INFO_PERIOD_MILLIS = 1_000;

    private final SentinelCore core;
    private final InstanceConnections connections;

    PeriodicCommands(SentinelCore core, InstanceConnections connections) {
        this.core = core;
        this.connections = connections;
    }

    void sendDue(Instance instance) {
        var link = instance.link;
        if (link.disconnected || link.pendingCommandCount >= MAX_PENDING_COMMANDS * link.refCount())
            return;
        boolean infoSent =
                switch (instance) {
                    case Master master ->
                            sendInfoIfDue(
                                    master, master.info.lastRefreshMillis, core.periods.info());
                    case MonitoredReplica replica ->
                            sendInfoIfDue(
                                    replica,
                                    replica.info.lastRefreshMillis,
                                    infoPeriodMillis(replica));
                    default -> false;
                };
        if (infoSent && !core.rules.pingsWhileInfoPending()) return;
        long periodMillis = Math.min(Master.of(instance).downAfterMillis, core.periods.ping());
        if (core.now - link.lastPong > periodMillis
                && core.now - link.lastPing > periodMillis / 2) {
            connections.ping(instance);
        }
        if (core.now - instance.lastHelloSentMillis > core.periods.publish()) sendHello(instance);
    }

    /// @return true if an INFO was due
    private boolean sendInfoIfDue(Instance instance, long lastRefreshMillis, long periodMillis) {
        if (lastRefreshMillis != 0 && core.now - lastRefreshMillis <= periodMillis) return false;
        connections.sendRequest(instance, Purpose.INFO, "INFO");
        return true;
    }

    private long infoPeriodMillis(MonitoredReplica replica) {
        var master = replica.master();
        boolean urgent =
                master.isObjectivelyDown()
                        || master.failover.isInProgress()
                        || replica.masterLinkDownMillis != 0;
        return urgent ? FAST_INFO_PERIOD_MILLIS : core.periods.info();
    }

    private void sendHello(Instance instance) {
        if (instance.failingOverSinceMillis != 0
                && core.rules.has(Difference.SENTINEL_SKIPS_HELLO_IN_FAILOVER)) return;
        var master = Master.of(instance);
        String ip = announcedIp(instance.link);
        if (ip == null) return;
        int port =
                core.globalSettings.announcePort() != 0
                        ? core.globalSettings.announcePort()
                        : core.globalSettings.port();
        var masterAddress = master.currentAddress();
        var hello =
                new Hello(
                        ip,
                        port,
                        core.myId(),
                        core.currentEpoch(),
                        master.name(),
                        core.announcedHost(masterAddress),
                        masterAddress.port(),
                        master.configEpoch);
        connections.sendRequest(
                instance, Purpose.HELLO, "PUBLISH", Hello.CHANNEL, hello.toString());
    }

    /// Returns the IP address to announce on this link, or null if it is not known yet.
    private @Nullable String announcedIp(InstanceLink link) {
        String announced = core.globalSettings.announceIp();
        if (announced != null) return announced;
        return link.localIp.isEmpty() ? null : link.localIp;
    }

    /// Makes hellos due at the next tick for all instances of the master, to spread a new
    /// configuration.
    void forceHelloUpdate(Master master) {
        makeHelloDue(master);
        master.sentinels.values().forEach(this::makeHelloDue);
        master.replicas.values().forEach(this::makeHelloDue);
    }

    private void makeHelloDue(Instance instance) {
        instance.lastHelloSentMillis -= core.periods.publish() + 1;
    }
}
