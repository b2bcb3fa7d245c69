package hearsay.sentinel.member;

import hearsay.sentinel.member.Report.CachedInfo;
import hearsay.sentinel.member.Report.Field;
import hearsay.sentinel.member.Report.InfoCache;
import hearsay.sentinel.member.Report.InfoMaster;
import hearsay.sentinel.watch.Instance;
import hearsay.sentinel.watch.LastInfoReply;
import hearsay.sentinel.watch.Master;
import hearsay.sentinel.watch.MonitoredReplica;
import hearsay.sentinel.watch.PeerSentinel;
import hearsay.sentinel.watch.Reconfiguration;
import hearsay.sentinel.watch.Tilt.Tilted;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;

/// Builds the results of Sentinel queries.
final class SentinelReports {

    private final SentinelCore core;

    SentinelReports(SentinelCore core) {
        this.core = core;
    }

    Report.Instance describeInstance(Instance instance, long now) {
        return new InstanceReportBuilder(now).of(instance);
    }

    /// The fields of one instance, in Redis' order.
    private final class InstanceReportBuilder {

        private final long now;
        private final List<Field> fields = new ArrayList<>();

        InstanceReportBuilder(long now) {
            this.now = now;
        }

        Report.Instance of(Instance instance) {
            addCommonFields(instance);
            switch (instance) {
                case Master master -> {
                    info(master.info);
                    addMasterFields(master);
                }
                case MonitoredReplica replica -> {
                    info(replica.info);
                    addReplicaFields(replica);
                }
                default -> sentinel((PeerSentinel) instance);
            }
            return new Report.Instance(fields);
        }

        private void addCommonFields(Instance instance) {
            var link = instance.link;
            add("name", instance.name());
            add("ip", core.announcedHost(instance.address));
            add("port", instance.address.port());
            add("runid", instance.runId == null ? "" : instance.runId);
            add("flags", formatFlags(instance));
            add("link-pending-commands", link.pendingCommandCount);
            add("link-refcount", link.refCount());
            if (instance instanceof Master master && master.failover.isInProgress()) {
                add("failover-state", master.failover.stateName());
            }
            add("last-ping-sent", link.pingPendingSince == 0 ? 0 : now - link.pingPendingSince);
            add("last-ok-ping-reply", now - link.lastAvailable);
            add("last-ping-reply", now - link.lastPong);
            if (instance.isDown()) add("s-down-time", now - instance.downSinceMillis());
            if (instance instanceof Master master && master.isObjectivelyDown()) {
                add("o-down-time", now - master.objectivelyDownSinceMillis());
            }
            add("down-after-milliseconds", Master.of(instance).downAfterMillis);
        }

        private void info(LastInfoReply info) {
            add("info-refresh", info.lastRefreshMillis == 0 ? 0 : now - info.lastRefreshMillis);
            add("role-reported", info.role().wireName());
            add("role-reported-time", now - info.roleSinceMillis());
        }

        private void addMasterFields(Master master) {
            add("config-epoch", master.configEpoch);
            add("num-slaves", master.replicas.size());
            add("num-other-sentinels", master.sentinels.size());
            add("quorum", master.quorum);
            add("failover-timeout", master.failoverTimeoutMillis);
            add("parallel-syncs", master.parallelSyncs);
            if (master.notificationScript != null) {
                add("notification-script", master.notificationScript);
            }
            if (master.clientReconfigScript != null) {
                add("client-reconfig-script", master.clientReconfigScript);
            }
        }

        private void addReplicaFields(MonitoredReplica replica) {
            add("master-link-down-time", replica.masterLinkDownMillis);
            add("master-link-status", replica.masterLinkUp ? "ok" : "err");
            add("master-host", replica.masterHost == null ? "?" : replica.masterHost);
            add("master-port", replica.masterPort);
            add("slave-priority", replica.priority);
            add("slave-repl-offset", replica.offset);
            add("replica-announced", replica.announced ? 1 : 0);
        }

        private void sentinel(PeerSentinel sentinel) {
            add("last-hello-message", now - sentinel.lastHelloMillis);
            add("voted-leader", sentinel.vote == null ? "?" : sentinel.vote.leader());
            add("voted-leader-epoch", sentinel.lastVoteEpoch);
        }

        private void add(String name, String value) {
            fields.add(new Field(name, value));
        }

        private void add(String name, long value) {
            add(name, Long.toString(value));
        }
    }

    private static String formatFlags(Instance instance) {
        var flags = new ArrayList<String>();
        var master = instance instanceof Master typed ? typed : null;
        var replica = instance instanceof MonitoredReplica typed ? typed : null;
        if (instance.isDown()) flags.add("s_down");
        if (master != null && master.isObjectivelyDown()) flags.add("o_down");
        flags.add(instance.kind());
        if (instance.link.disconnected) flags.add("disconnected");
        if (instance instanceof PeerSentinel peer && peer.reportsMasterDown) {
            flags.add("master_down");
        }
        var attempt = master == null ? null : master.failover.current();
        if (attempt != null) flags.add("failover_in_progress");
        if (replica != null && replica.isPromoted()) flags.add("promoted");
        if (replica != null) {
            switch (replica.reconfiguration) {
                case Reconfiguration.NotSent _ -> {}
                case Reconfiguration.Sent _ -> flags.add("reconf_sent");
                case Reconfiguration.TimedOut _ ->
                        flags.addAll(List.of("reconf_sent", "reconf_done"));
                case Reconfiguration.InProgress _ -> flags.add("reconf_inprog");
                case Reconfiguration.Done _ -> flags.add("reconf_done");
            }
        }
        if (attempt != null && attempt.forced()) flags.add("force_failover");
        if (instance.scriptKillSent) flags.add("script_kill_sent");
        if (master != null && master.rebootSinceMillis != 0) flags.add("master_reboot");
        return String.join(",", flags);
    }

    /// @throws SentinelException if too few Sentinels are usable
    static String checkQuorum(Master master) {
        int usableCount = 1;
        for (var peer : master.sentinels.values()) if (!peer.isDown()) usableCount++;
        boolean hasQuorum = usableCount >= master.quorum;
        boolean hasMajority = usableCount >= master.voterCount() / 2 + 1;
        if (hasQuorum && hasMajority) {
            return "OK "
                    + usableCount
                    + " usable Sentinels. Quorum and failover authorization can be reached";
        }
        var problems = new ArrayList<String>();
        if (!hasQuorum) {
            problems.add(
                    "Not enough available Sentinels to reach the specified quorum for this"
                            + " master");
        }
        if (!hasMajority) {
            problems.add(
                    "Not enough available Sentinels to reach the majority and authorize a"
                            + " failover");
        }
        throw new SentinelException(
                "NOQUORUM " + usableCount + " usable Sentinels. " + String.join(". ", problems));
    }

    List<InfoCache> infoCache(List<String> names, long now) {
        var selected = names.isEmpty() ? core.masters.keySet() : new LinkedHashSet<>(names);
        var caches = new ArrayList<InfoCache>();
        for (var name : selected) {
            var master = core.masters.get(name);
            if (master == null) continue;
            var entries = new ArrayList<CachedInfo>();
            entries.add(toCachedInfo(master.info, now));
            for (var replica : master.replicas.values())
                entries.add(toCachedInfo(replica.info, now));
            caches.add(new InfoCache(name, entries));
        }
        return caches;
    }

    private static CachedInfo toCachedInfo(LastInfoReply info, long now) {
        return new CachedInfo(
                info.lastRefreshMillis == 0 ? 0 : now - info.lastRefreshMillis, info.text);
    }

    Report.Info info(long now) {
        var masters = new ArrayList<InfoMaster>();
        for (var master : core.masters.values()) {
            String status = master.isObjectivelyDown() ? "odown" : master.isDown() ? "sdown" : "ok";
            masters.add(
                    new InfoMaster(
                            master.name(),
                            status,
                            core.announcedHost(master.address),
                            master.address.port(),
                            master.replicas.size(),
                            master.voterCount()));
        }
        long tiltSeconds =
                core.tilt instanceof Tilted(long sinceMillis) ? (now - sinceMillis) / 1_000 : -1;
        return new Report.Info(
                core.tilt.isTilted(),
                tiltSeconds,
                core.totalTilts,
                core.simulatedFailures.flags(),
                masters);
    }
}
