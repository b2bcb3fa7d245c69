package hearsay.sentinel.command;

import hearsay.gossip.version.Difference;
import hearsay.node.info.InfoText;
import hearsay.node.server.Server;
import hearsay.sentinel.member.Report.InfoMaster;

/// The section `# Sentinel` of INFO.
///
/// Source: Redis documentation of INFO and of Sentinel.
final class SentinelInfo {

    private SentinelInfo() {}

    static void write(SentinelApi api, Server server, InfoText text) {
        var info = api.sentinel().info(server.nowMillis());
        text.line("sentinel_masters", info.masters().size());
        text.line("sentinel_tilt", info.tilt());
        text.line("sentinel_tilt_since_seconds", info.tiltSinceSeconds());
        if (server.settings().server().version().has(Difference.SENTINEL_COUNTS_TILTS))
            text.line("sentinel_total_tilt", info.totalTilts());
        text.line("sentinel_running_scripts", api.scripts().runningCount());
        text.line("sentinel_scripts_queue_length", api.scripts().length());
        text.line("sentinel_simulate_failure_flags", info.simulateFailureFlags());
        int index = 0;
        for (var master : info.masters()) text.line("master" + index++, formatMaster(master));
    }

    private static String formatMaster(InfoMaster master) {
        return ("name=" + master.name())
                + (",status=" + master.status())
                + (",address=" + master.host() + ":" + master.port())
                + (",slaves=" + master.replicaCount())
                + (",sentinels=" + master.sentinelCount());
    }
}
