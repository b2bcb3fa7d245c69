package hearsay.node.report;

import hearsay.gossip.version.Difference;
import hearsay.node.parts.NodeComponents;
import hearsay.node.server.Server;

/// Registers a server's INFO sections, in Redis' order.
public final class InfoRegistration {

    private InfoRegistration() {}

    /// Registers all sections of a data node. Commandstats and Latencystats are placeholders that
    /// [CommandsInfo] replaces later.
    public static void registerForNode(NodeComponents components) {
        var server = components.server();
        var info = server.info();
        var process = new ProcessInfo(components);
        var data = newDataInfo(server);
        info.register("Server", true, process::writeServer);
        info.register("Clients", true, new ClientsInfo(server)::write);
        var version = server.settings().server().version();
        info.register(
                "Memory",
                true,
                UnsupportedInfoFields.appendTo(
                        version, "Memory", new MemoryInfo(components)::write));
        info.register(
                "Persistence",
                true,
                UnsupportedInfoFields.appendTo(
                        version, "Persistence", components.storage()::writeInfo));
        if (version.has(Difference.INFO_THREADS))
            info.register("Threads", true, data::writeThreads);
        info.register(
                "Stats", true, UnsupportedInfoFields.appendTo(version, "Stats", data::writeStats));
        info.register(
                "Replication",
                true,
                UnsupportedInfoFields.appendTo(
                        version, "Replication", components.replication()::describe));
        info.register("CPU", true, process::writeCpu);
        info.register("Modules", true, _ -> {});
        info.register("Commandstats", false, _ -> {});
        info.register("Errorstats", true, data::writeErrorStats);
        info.register("Latencystats", false, _ -> {});
        info.register(
                "Cluster", true, text -> text.line("cluster_enabled", server.isClusterEnabled()));
        info.register("Keyspace", true, data::writeKeyspace);
    }

    /// Registers the sections that a Sentinel shares with a data node.
    public static void registerForSentinel(NodeComponents components) {
        var server = components.server();
        var process = new ProcessInfo(components);
        server.info().register("Server", true, process::writeServer);
        server.info().register("Clients", true, new ClientsInfo(server)::write);
        server.info().register("Stats", true, newDataInfo(server)::writeStats);
        server.info().register("CPU", true, process::writeCpu);
    }

    private static DataInfo newDataInfo(Server server) {
        return new DataInfo(
                server.sessions(),
                server.statistics(),
                server.commandStatistics(),
                server.keyspaces(),
                server.activeExpiry(),
                server.eviction(),
                server.clientEviction(),
                server.settings().server().version());
    }
}
