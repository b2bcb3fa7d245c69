package hearsay.simulations.testkit.group;

import hearsay.sentinel.member.Report;
import hearsay.sentinel.member.Sentinel;
import java.util.List;

/// A snapshot of a Sentinel's view of the single master that it monitors.
///
/// @param masterPort the port of the master that it reports to clients
/// @param monitoredPort the port in SENTINEL MASTERS and INFO
/// @param isQuiet whether it does not suspect the master and no failover is in progress
/// @param suspectsMaster whether it flags the master as subjectively down
/// @param replicas the number of healthy replicas
/// @param sentinels the number of other healthy Sentinels
public record SentinelView(
        int masterPort,
        int monitoredPort,
        boolean isQuiet,
        boolean suspectsMaster,
        int replicas,
        int sentinels)
        implements ProcessView {

    /// Takes a snapshot. Must be called on the Sentinel's own thread.
    public static SentinelView of(Sentinel sentinel, String master, long nowMillis) {
        var address = sentinel.masterAddress(master);
        var report = sentinel.master(master, nowMillis);
        return new SentinelView(
                address == null ? 0 : address.port(),
                Integer.parseInt(report.get("port")),
                report.get("flags").equals("master"),
                report.get("flags").contains("s_down"),
                countHealthy(sentinel.replicas(master, nowMillis)),
                sentinel.countHealthySentinels(master));
    }

    private static int countHealthy(List<Report.Instance> replicas) {
        return (int)
                replicas.stream().filter(replica -> replica.get("flags").equals("slave")).count();
    }

    @Override
    public boolean isMaster() {
        return false;
    }

    @Override
    public boolean isInSync() {
        return true;
    }

    @Override
    public long offset() {
        return 0;
    }

    @Override
    public int blockedClients() {
        return 0;
    }

    @Override
    public String toString() {
        return "sentinel: the master is "
                + masterPort
                + (isQuiet ? "" : ", suspected or in failover")
                + ", replicas "
                + replicas
                + ", other sentinels "
                + sentinels;
    }
}
