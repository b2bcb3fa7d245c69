package hearsay.node.command;

import hearsay.node.acl.AclCommandTable;
import hearsay.node.command.collection.FieldExpiryCommands;
import hearsay.node.command.collection.FieldGetSetCommands;
import hearsay.node.command.collection.GeoCommands;
import hearsay.node.command.collection.HashCommands;
import hearsay.node.command.collection.ListCommands;
import hearsay.node.command.collection.ListMoveCommands;
import hearsay.node.command.collection.SetCommands;
import hearsay.node.command.collection.SortedSetCommands;
import hearsay.node.command.key.ClusterScanCommand;
import hearsay.node.command.key.DumpCommands;
import hearsay.node.command.key.KeyCommands;
import hearsay.node.command.key.MigrateCommand;
import hearsay.node.command.server.AclCommands;
import hearsay.node.command.server.ClientCommands;
import hearsay.node.command.server.ClusterCommands;
import hearsay.node.command.server.CommandCommands;
import hearsay.node.command.server.CommandLogCommands;
import hearsay.node.command.server.ConfigCommands;
import hearsay.node.command.server.ConnectionCommands;
import hearsay.node.command.server.DebugCommands;
import hearsay.node.command.server.FunctionCommands;
import hearsay.node.command.server.InfoCommands;
import hearsay.node.command.server.MemoryCommands;
import hearsay.node.command.server.ModuleCommands;
import hearsay.node.command.server.MonitoringCommands;
import hearsay.node.command.server.PubSubCommands;
import hearsay.node.command.server.ReplicationCommands;
import hearsay.node.command.server.ScriptCommands;
import hearsay.node.command.server.ServerCommands;
import hearsay.node.command.server.StorageCommands;
import hearsay.node.command.server.TransactionCommands;
import hearsay.node.command.sort.SortCommand;
import hearsay.node.command.stream.StreamCommands;
import hearsay.node.command.string.BitCommands;
import hearsay.node.command.string.ConditionalStringCommands;
import hearsay.node.command.string.HyperLogLogCommands;
import hearsay.node.command.string.StringCommands;
import hearsay.node.config.LoadedConfig;
import hearsay.node.dispatch.Command;
import hearsay.node.dispatch.CommandTable;
import hearsay.node.dispatch.Dispatcher;
import hearsay.node.parts.NodeComponents;
import hearsay.node.report.CommandsInfo;
import hearsay.node.report.InfoRegistration;
import hearsay.node.version.ServerVersion;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/// The registry of a node's commands, with one line per group. To add a command, add a line to its
/// group's table and a method next to it.
public final class Commands {

    private static final CommandTable ALL_VERSIONS = allVersions();

    /// Tables shared by all nodes that rename no commands.
    private static final Map<ServerVersion, CommandTable> DEFAULT_TABLES =
            new ConcurrentHashMap<>();

    private static final Map<ServerVersion, AclCommandTable> ACL_TABLES = new ConcurrentHashMap<>();

    private Commands() {}

    /// Returns the commands of the default version, under their original names.
    public static CommandTable table() {
        return ALL_VERSIONS.of(ServerVersion.DEFAULT);
    }

    /// Returns the commands of all versions, for tests and for code that must find the keys of any
    /// request. No single node has them all.
    public static CommandTable allVersions() {
        var table = new CommandTable();
        table.addAll("string", "STRING", StringCommands.TABLE);
        table.addAll("string", "STRING", ConditionalStringCommands.TABLE);
        table.addAll("list", "LIST", ListCommands.TABLE);
        table.addAll("list", "LIST", ListMoveCommands.TABLE);
        table.addAll("hash", "HASH", HashCommands.TABLE);
        table.addAll("hash", "HASH", FieldExpiryCommands.TABLE);
        table.addAll("hash", "HASH", FieldGetSetCommands.TABLE);
        table.addAll("set", "SET", SetCommands.TABLE);
        table.addAll("sorted_set", "SORTEDSET", SortedSetCommands.TABLE);
        table.addAll("geo", "GEO", GeoCommands.TABLE);
        table.addAll("bitmap", "BITMAP", BitCommands.TABLE);
        table.addAll("hyperloglog", "HYPERLOGLOG", HyperLogLogCommands.TABLE);
        table.addAll("stream", "STREAM", StreamCommands.TABLE);
        table.addAll("generic", "KEYSPACE", KeyCommands.TABLE);
        table.addAll("generic", "", SortCommand.TABLE);
        table.addAll("generic", "KEYSPACE DANGEROUS", MigrateCommand.TABLE);
        table.addAll("server", "KEYSPACE DANGEROUS", DumpCommands.RESTORE_ASKING);
        table.addAll("connection", "CONNECTION", ConnectionCommands.TABLE);
        table.addAll("server", "", ServerCommands.TABLE);
        table.addAll("server", "", InfoCommands.TABLE);
        table.addAll("server", "", MonitoringCommands.TABLE);
        table.addAll("server", "", CommandLogCommands.TABLE);
        table.addAll("server", "", ConfigCommands.TABLE);
        table.addAll("server", "", AclCommands.TABLE);
        table.addAll("server", "", CommandCommands.TABLE);
        table.addAll("server", "", DebugCommands.TABLE);
        table.addAll("server", "", MemoryCommands.TABLE);
        table.addAll("server", "", ModuleCommands.TABLE);
        table.addAll("cluster", "CONNECTION", ConnectionCommands.CLUSTER_TABLE);
        table.addAll("cluster", "", ClusterCommands.TABLE);
        table.addAll("cluster", "", ClusterScanCommand.TABLE);
        table.addAll("connection", "CONNECTION", ClientCommands.TABLE);
        table.addAll("server", "", ReplicationCommands.TABLE);
        table.addAll("generic", "CONNECTION", ReplicationCommands.WAIT_TABLE);
        table.addAll("server", "", StorageCommands.TABLE);
        table.addAll("generic", "CONNECTION", StorageCommands.WAIT_TABLE);
        table.addAll("transactions", "TRANSACTION", TransactionCommands.TABLE);
        table.addAll("pubsub", "", PubSubCommands.TABLE);
        table.addAll("scripting", "SCRIPTING", ScriptCommands.TABLE);
        table.addAll("scripting", "SCRIPTING", FunctionCommands.TABLE);

        return table;
    }

    /// Returns a node's commands: those of its version, with `rename-command` applied.
    public static CommandTable table(LoadedConfig config) {
        var version = config.settings().server().version();
        return config.renames().isEmpty()
                ? table(version)
                : applyRenames(ALL_VERSIONS.of(version), config.renames());
    }

    /// Returns the commands of a version, under their original names.
    public static CommandTable table(ServerVersion version) {
        return DEFAULT_TABLES.computeIfAbsent(version, ALL_VERSIONS::of);
    }

    /// Returns whether a version has a command with this name. Used to validate `rename-command`.
    public static boolean isKnown(ServerVersion version, String name) {
        return table(version).find(name) != null;
    }

    /// Returns a Sentinel's commands: its own, and the node commands flagged for Sentinel.
    public static CommandTable sentinelTable(
            ServerVersion version,
            List<LoadedConfig.Rename> renames,
            List<Command> sentinelCommands) {
        return applyRenames(CommandTable.forSentinel(table(version), sentinelCommands), renames);
    }

    private static CommandTable applyRenames(
            CommandTable table, List<LoadedConfig.Rename> renames) {
        for (var rename : renames) table.rename(rename.command(), rename.newName());
        return table;
    }

    /// Returns the commands that ACL rules can name in a version.
    public static AclCommandTable aclTable(ServerVersion version) {
        return ACL_TABLES.computeIfAbsent(version, key -> table(key).aclView());
    }

    private static AclCommandTable aclTable(CommandTable table) {
        return table.commandCount() == ALL_VERSIONS.commandCount()
                ? aclTable(table.version())
                : table.aclView();
    }

    /// Registers the INFO sections and starts a dispatcher that serves requests with these
    /// components.
    public static Dispatcher startDispatcher(NodeComponents components, CommandTable table) {
        if (components.isSentinel()) {
            InfoRegistration.registerForSentinel(components);
        } else {
            InfoRegistration.registerForNode(components);
            var server = components.server();
            CommandsInfo.registerSections(
                    server.info(), table, server.commandStatistics(), server.settings());
        }
        components.server().authenticator().begin(aclTable(table));
        return Dispatcher.start(components, table);
    }
}
