package hearsay.node.command.server;

import static hearsay.node.dispatch.Command.command;
import static hearsay.node.dispatch.Command.container;

import hearsay.node.dispatch.Call;
import hearsay.node.dispatch.Command;
import hearsay.node.resp.Arguments;
import java.util.ArrayList;
import java.util.List;

/// The CLUSTER command. [ClusterChangeCommands] implements the subcommands that modify state, and
/// [ClusterQueries] the read-only ones. The cluster member checks preconditions and supplies the
/// reply and error texts.
public final class ClusterCommands {

    private static final String CHANGE_FLAGS = "NO_ASYNC_LOADING ADMIN STALE";

    // spotless:off
    public static final List<Command> TABLE = List.of(
            container("CLUSTER", -2, "",
                    command("ADDSLOTS",             -3, CHANGE_FLAGS,          "", ClusterChangeCommands::addSlots),
                    command("ADDSLOTSRANGE",        -4, CHANGE_FLAGS,          "", ClusterChangeCommands::addSlotsRange),
                    command("BUMPEPOCH",             2, CHANGE_FLAGS,          "", ClusterChangeCommands::bumpEpoch),
                    command("CANCELSLOTMIGRATIONS",  2, CHANGE_FLAGS,          "", SlotMigrationCommands::cancelSlotMigrations).since("-", "9.0"),
                    command("COUNT-FAILURE-REPORTS", 3, "ADMIN STALE",   "", ClusterQueries::countFailureReports),
                    command("COUNTKEYSINSLOT",       3, "STALE",         "", ClusterQueries::countKeysInSlot),
                    command("DELSLOTS",             -3, CHANGE_FLAGS,          "", ClusterChangeCommands::delSlots),
                    command("DELSLOTSRANGE",        -4, CHANGE_FLAGS,          "", ClusterChangeCommands::delSlotsRange),
                    command("FAILOVER",             -2, CHANGE_FLAGS,          "", ClusterChangeCommands::failover),
                    command("FLUSHSLOT",            -3, "WRITE NO_ASYNC_LOADING ADMIN", "", ClusterChangeCommands::flushSlot).acl("KEYSPACE").since("-", "9.0"),
                    command("FLUSHSLOTS",            2, CHANGE_FLAGS,          "", ClusterChangeCommands::flushSlots),
                    command("FORGET",                3, CHANGE_FLAGS,          "", ClusterChangeCommands::forget),
                    command("GETKEYSINSLOT",         4, "STALE",         "", ClusterQueries::getKeysInSlot),
                    command("GETSLOTMIGRATIONS",     2, CHANGE_FLAGS,          "", SlotMigrationCommands::getSlotMigrations).since("-", "9.0"),
                    command("HELP",                  2, "LOADING STALE", "", ClusterCommands::help),
                    command("INFO",                  2, "STALE",         "", ClusterQueries::info)
                            .flagsSince("LOADING", "-", "8.0"),
                    command("KEYSLOT",               3, "STALE",         "", ClusterQueries::keySlot),
                    command("LINKS",                 2, "STALE",         "", ClusterQueries::links),
                    command("MEET",                 -4, CHANGE_FLAGS,          "", ClusterChangeCommands::meet),
                    command("MIGRATESLOTS",         -4, CHANGE_FLAGS,          "", SlotMigrationCommands::migrateSlots).since("-", "9.0"),
                    command("MIGRATION",            -4, CHANGE_FLAGS,          "", ClusterMigrationCommand::migration).since("8.4", "-"),
                    command("MYID",                  2, "STALE",         "", ClusterQueries::myId)
                            .flagsSince("LOADING", "-", "8.0"),
                    command("MYSHARDID",             2, "STALE",         "", ClusterQueries::myShardId)
                            .flagsSince("LOADING", "-", "8.0"),
                    command("NODES",                 2, "STALE",         "", ClusterQueries::nodes)
                            .flagsSince("LOADING", "-", "8.0"),
                    command("REPLICAS",              3, "ADMIN STALE",   "", ClusterQueries::replicas),
                    command("REPLICATE",             3, CHANGE_FLAGS,          "", ClusterChangeCommands::replicate)
                            .aritySince(-3, "-", "9.0").keywordsSince("NO ONE", "-", "9.0"),
                    command("RESET",                -2, "ADMIN STALE NOSCRIPT", "", ClusterChangeCommands::reset),
                    command("SAVECONFIG",            2, CHANGE_FLAGS,          "", ClusterChangeCommands::saveConfig),
                    command("SET-CONFIG-EPOCH",      3, CHANGE_FLAGS,          "", ClusterChangeCommands::setConfigEpoch),
                    command("SETSLOT",              -4, CHANGE_FLAGS,          "", ClusterChangeCommands::setSlot),
                    command("SHARDS",                2, "LOADING STALE", "", ClusterQueries::shards),
                    command("SLAVES",                3, "ADMIN STALE",   "", ClusterQueries::replicas),
                    command("SLOT-STATS",           -4, "LOADING STALE", "", SlotStatsCommand::slotStats).since("8.2", "8.0"),
                    command("SLOTS",                 2, "LOADING STALE", "", ClusterQueries::slots),
                    command("SYNCSLOTS",            -3, CHANGE_FLAGS + " MAY_REPLICATE", "", SlotMigrationCommands::syncSlots).since("8.4", "9.0")));
    // spotless:on

    /// A heading, then two lines for each subcommand: its usage and its description.
    private static final List<String> HELP =
            List.of(
                    "CLUSTER <subcommand> [<arg> [value] [opt] ...]. Subcommands are:",
                    "ADDSLOTS <slot> [<slot> ...]",
                    "    Assign these hash slots to this node.",
                    "ADDSLOTSRANGE <first slot> <last slot> [<first slot> <last slot> ...]",
                    "    Assign these ranges of hash slots to this node.",
                    "BUMPEPOCH",
                    "    Give this node a config epoch greater than all others.",
                    "CANCELSLOTMIGRATIONS",
                    "    Cancel the atomic slot migrations that leave this node.",
                    "COUNT-FAILURE-REPORTS <node-id>",
                    "    Return the number of failure reports for the node.",
                    "COUNTKEYSINSLOT <slot>",
                    "    Return the number of local keys in the slot.",
                    "DELSLOTS <slot> [<slot> ...]",
                    "    Mark these hash slots as unassigned.",
                    "DELSLOTSRANGE <first slot> <last slot> [<first slot> <last slot> ...]",
                    "    Mark these ranges of hash slots as unassigned.",
                    "FAILOVER [FORCE|TAKEOVER]",
                    "    Promote this replica to master.",
                    "FLUSHSLOT <slot> [ASYNC|SYNC]",
                    "    Delete all keys in the slot.",
                    "FLUSHSLOTS",
                    "    Delete all slot assignments of this node.",
                    "FORGET <node-id>",
                    "    Remove a node from this node's table.",
                    "GETKEYSINSLOT <slot> <count>",
                    "    Return key names in the slot.",
                    "GETSLOTMIGRATIONS",
                    "    List running and recent atomic slot migrations.",
                    "INFO",
                    "    Return the state of the cluster.",
                    "KEYSLOT <key>",
                    "    Return the hash slot of a key.",
                    "LINKS",
                    "    List the links of the cluster bus.",
                    "MEET <ip> <port> [<bus-port>]",
                    "    Connect this node to the node at that address.",
                    "MIGRATESLOTS SLOTSRANGE <first slot> <last slot> [...] NODE <node-id> [...]",
                    "    Move these slots and their keys to that node, atomically.",
                    "MIGRATION (IMPORT <first slot> <last slot> [...]|STATUS (ID <id>|ALL)|CANCEL (ID <id>|ALL))",
                    "    Start, list or cancel atomic slot migrations to this node.",
                    "MYID",
                    "    Return this node's ID.",
                    "MYSHARDID",
                    "    Return the ID of this node's shard.",
                    "NODES",
                    "    Return this node's view of the cluster.",
                    "REPLICAS <node-id>",
                    "    List the replicas of a master.",
                    "REPLICATE <node-id>",
                    "    Make this node a replica of that master.",
                    "RESET [HARD|SOFT]",
                    "    Forget the cluster; HARD also changes the id and the epochs.",
                    "SAVECONFIG",
                    "    Write nodes.conf now.",
                    "SET-CONFIG-EPOCH <epoch>",
                    "    Set the config epoch of a node that has no peers.",
                    "SETSLOT <slot> (IMPORTING <node-id>|MIGRATING <node-id>|NODE <node-id>|STABLE)",
                    "    Set the migration state or the owner of a slot.",
                    "SHARDS",
                    "    List slot ranges with all nodes of each shard.",
                    "SLOT-STATS (SLOTSRANGE <first slot> <last slot>|ORDERBY KEY-COUNT [LIMIT <count>] [ASC|DESC])",
                    "    Return key counts for the slots of this shard.",
                    "SLOTS",
                    "    List slot ranges with the nodes that serve them.",
                    "HELP",
                    "    Print this help.");

    private ClusterCommands() {}

    private static void help(Call call) {
        ClusterAccess.of(call);
        var lines = new ArrayList<>(List.of(HELP.getFirst()));
        for (int i = 1; i < HELP.size(); i += 2) {
            var name = HELP.get(i).split(" ", -1)[0];
            if (call.table().lookup(Arguments.of("CLUSTER", name)) != null)
                lines.addAll(HELP.subList(i, i + 2));
        }
        call.reply().array(lines.size());
        for (var line : lines) call.reply().status(line);
    }
}
