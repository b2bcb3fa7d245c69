package hearsay.gossip.version;

import java.util.Collections;
import java.util.EnumSet;
import java.util.Locale;
import java.util.Set;

/// Every way in which a supported server behaves differently from Redis 7.2.6. Code asks whether
/// the server has a difference, never which version it is.
///
/// A row gives the Redis releases and the Valkey releases that have the difference, in the notation
/// of [Release#isIn], and describes it. Commands, keywords and directives that were merely added
/// are not listed here: their own tables list their first version.
///
/// The Valkey column follows Valkey's source. Redis after 7.2.6 is known only by its behaviour, so
/// a patch number in that column may be later than the release that made the change.
public enum Difference {
    // spotless:off

    // ---- Cluster: membership. ----

    MISSING_INBOUND_LINK_CAUSES_MEET(
            "-",
            "8.1",
            "A node that answers but does not connect back, as after CLUSTER RESET or FORGET, is sent MEET again."),
    LOST_MEET_IS_REPEATED(
            "-",
            "8.0",
            "Every new connection to a node starts with MEET until that node has answered."),
    MEET_GOSSIP_ADDS_NODES(
            "-",
            "8.0",
            "The nodes that a MEET from an unknown node gossips about are added at once."),
    RECONNECTS_ARE_THROTTLED(
            "-",
            "9.0",
            "A node that refuses connections is retried every twentieth of the node timeout, not every 100 ms."),
    GOSSIP_REDIRECTS_REPLICATION(
            "-",
            "8.0",
            "A replica that learns its master's new address from gossip replicates from there."),
    REPLICA_KEEPS_MASTERS_SHARD_ID(
            "-",
            "9.0, 8.0.3, 8.1.1",
            "A shard ID that a replica announces is ignored if it differs from its master's."),
    RESET_REPLICA_LEAVES_SHARD("-", "9.0", "CLUSTER RESET SOFT gives a replica a new shard ID."),

    // ---- Cluster: failure detection. ----

    ONLY_SLOT_OWNERS_REPORT(
            "-",
            "8.0",
            "Only masters that own slots count towards FAIL, including the node that counts."),
    SUSPICION_COUNTS_REPORTS(
            "-",
            "8.1",
            "A master counts the failure reports as soon as it suspects a node, not at the next report."),
    REPLACED_NODE_FAILS(
            "-", "8.1", "A node is flagged FAIL at once if another ID answers at its address."),
    FORMER_MASTERS_WITHDRAW_REPORTS(
            "-", "8.1", "A node can withdraw its failure report after it has lost its slots."),
    FORMER_MASTERS_REPORTS_ARE_DROPPED(
            "-", "8.1.0", "A failure report stops counting when its author loses its slots."),
    NO_REPORTS_AFTER_FAIL(
            "-",
            "9.0",
            "Reports about a node that is flagged FAIL are not recorded, and gossip does not delay pinging it."),
    REPORT_TIMES_ARE_ROUNDED_UP(
            "-",
            "9.0",
            "A failure report is dated at the next full second, so it counts for up to 1 s longer."),

    // ---- Cluster: elections. ----

    WON_ELECTION_IS_CLEARED(
            "-",
            "8.0",
            "A won election leaves no votes behind, so a demoted master can be promoted again at once."),
    NEW_MASTER_RESETS_ELECTION(
            "-",
            "8.0",
            "A replica that changes its master abandons its election, so it can replace the new master at once."),
    EQUAL_OFFSETS_RANK_BY_ID(
            "-",
            "8.0",
            "Of two replicas with the same offset, the one with the smaller ID ranks first."),
    BETTER_RANK_SHORTENS_DELAY(
            "-", "8.0", "A scheduled election moves forward when the replica's rank improves."),
    EMPTY_SHARDS_FAIL_OVER("-", "8.0", "A master without slots is replaced like any other."),
    NO_WAIT_BETWEEN_VOTES(
            "-",
            "8.1",
            "A master votes about the same failed master again without waiting two node timeouts."),
    FAILED_MASTERS_ARE_RANKED(
            "-",
            "8.1",
            "Replicas of masters that failed together request votes one shard after another."),
    OVERTAKEN_ELECTION_RESTARTS(
            "-",
            "8.1, 8.0.5",
            "A candidate restarts its election as soon as another master claims the election's epoch."),
    MANUAL_FAILOVER_RESETS_ELECTION(
            "-",
            "8.1, 8.0.5",
            "CLUSTER FAILOVER abandons an election that is in progress or was lost."),
    FORCED_FAILOVER_STARTS_AT_ONCE(
            "-",
            "8.1, 8.0.5",
            "CLUSTER FAILOVER FORCE requests votes at once, not at the next tick."),
    DENIED_CANDIDATE_IS_UPDATED(
            "-",
            "9.0, 8.0.5, 8.1.2",
            "A voter that denies a candidate with a stale config epoch sends it the current one."),
    ELECTION_IS_SCHEDULED_AT_FAIL(
            "-",
            "9.0",
            "A replica schedules its election when it flags its master FAIL, not at the next tick."),
    ELECTION_DELAY_SCALES(
            "-",
            "9.0",
            "Election delays shrink with a node timeout below 15 s, and a replica at offset 0 waits 500 ms longer."),
    BEST_REPLICA_DOES_NOT_WAIT(
            "-",
            "9.1",
            "The best replica of the first failed shard requests votes once all its siblings have seen the failure."),
    NO_VOTE_AFTER_RESTART(
            "-", "9.1", "A master does not vote during the first 2 s after it starts."),

    // ---- Cluster: roles and slots. ----

    DEMOTED_MASTER_HANDS_OVER_SLOTS(
            "7.4, 7.2.8",
            "9.0",
            "When a master announces that it follows a node of its shard, that node gets its slots."),
    DEMOTED_MASTER_KEEPS_SLOTS(
            "-",
            "8.0.0, 8.1.0",
            "Such an announcement swaps only the roles. The slots stay with the replica until its master claims them."),
    STALE_DEMOTION_IS_IGNORED(
            "-",
            "9.0, 8.0.3, 8.1.1",
            "Such an announcement is dropped if its config epoch is older than that of the node it names."),
    DEMOTION_MUST_MATCH_SENDERS_EPOCH(
            "-", "9.1", "It is also dropped if its config epoch is older than the sender's own."),
    REPLICA_CLAIMS_ARE_IGNORED(
            "-",
            "8.0",
            "The config epoch and slots in a replica's heartbeat are not stored and cause no UPDATE."),
    SUB_REPLICA_FOLLOWS_ROLE_CHANGE(
            "-",
            "8.0",
            "A replica whose master has become a replica moves when it learns that, not at a later slot claim."),
    SHARD_ID_DECIDES_FOLLOWING(
            "-",
            "8.0",
            "Without replica migration, a node follows the new owner of its slots only within its shard."),
    EMPTY_MASTER_KEEPS_KEYS(
            "-",
            "8.0.0",
            "A master whose last slot is claimed by another shard, and that stays a master, does not delete that slot's keys."),
    EMPTY_MASTER_DELETES_KEYS("-", "8.0.5", "Later patches of Valkey 8.0 delete those keys again."),
    SHARD_CHANGE_FORGETS_OFFSET(
            "-",
            "8.0",
            "A replica that moves to another shard reports offset 0 until it has that shard's data."),
    SHARD_CHANGE_ENDS_SUBSCRIPTIONS(
            "7.4",
            "8.0",
            "A replica that moves to another shard unsubscribes its clients from the old shard's channels."),
    REPLICATE_IS_BROADCAST(
            "-",
            "8.0",
            "CLUSTER REPLICATE is announced to all nodes at once, and does nothing if it names the current master."),
    DEMOTION_IS_BROADCAST(
            "-",
            "8.1",
            "A node that follows the new owner of its slots announces that to all nodes at once."),
    EPOCH_BUMP_IS_BROADCAST(
            "-",
            "8.1",
            "A config epoch that a master takes without an election is announced to all nodes at once."),
    REPLICA_MOVE_IS_BROADCAST(
            "-",
            "9.0",
            "A replica that migrates or stops being a sub-replica announces that to all nodes at once."),
    SETSLOT_WAITS_FOR_REPLICAS(
            "-",
            "8.0",
            "Every CLUSTER SETSLOT waits up to 2 s for the replicas that sent `REPLCONF version`."),
    SNAPSHOT_HAS_OPEN_SLOTS(
            "-",
            "8.0",
            "A full sync opens the master's migrating and importing slots on the replica, and closes none."),
    OPEN_SLOTS_FOLLOW_FAILOVER(
            "-",
            "8.0",
            "A slot migration continues with the replica that replaces its source or target."),
    CLAIMS_END_IMPORTS(
            "-",
            "8.0",
            "An import ends when another shard claims the slot, and completes when the source stops claiming it."),
    MIGRATE_STOPS_CONNECTING(
            "7.4",
            "8.0",
            "MIGRATE fails if it cannot connect within its timeout. It does not wait as long again to write."),
    EXPORTS_SLOTS_ATOMICALLY(
            "-", "9.0", "CLUSTER MIGRATESLOTS, sent to the source, moves slots atomically."),
    MIGRATION_FORGETS_DATABASE(
            "-",
            "9.0",
            "During an atomic migration, writes to database 0 reach the target in the last database of the snapshot."),
    IMPORT_CHANGES_REPLICAS_DATABASE(
            "-",
            "9.0",
            "After an atomic migration, the target's replicas apply its own writes to the database that the import selected."),
    SLOT_MIGRATIONS_REPORT_LAG(
            "-", "9.1", "CLUSTER GETSLOTMIGRATIONS has the field `remaining_repl_size`."),
    IMPORTS_SLOTS_ATOMICALLY(
            "8.4",
            "-",
            "CLUSTER MIGRATION IMPORT, sent to the target, moves slots atomically and retries until it succeeds."),
    UNOWNED_KEYS_ARE_DELETED(
            "-",
            "8.0",
            "A master that starts with keys in another node's slot deletes them instead of importing the slot."),
    PROMOTION_CHECKS_KEYS(
            "-",
            "9.0",
            "A promoted replica checks its keys as at a start, and so deletes those in other nodes' slots."),
    SHARDS_FINDS_SLOT_OWNER(
            "-",
            "8.0",
            "CLUSTER SHARDS lists a shard's slots even before its former master is flagged FAIL."),
    SHARDS_SKIPS_FAILED_MASTER(
            "8.0, 7.2.11, 7.4.7",
            "8.0",
            "CLUSTER SHARDS lists a shard's slots while its former master is down."),

    // ---- Persistence. ----

    AOF_REPLAY_IGNORES_ACL(
            "8.6",
            "9.2",
            "A transaction in the AOF is replayed even if the default user may not run its commands."),

    // ---- Cluster: commands. ----

    SETSLOT_REJECTS_MYSELF(
            "-",
            "9.1",
            "CLUSTER SETSLOT refuses to migrate a slot to the node itself, or to import one from it."),
    SHARDS_HAVE_IDS("-", "9.1", "CLUSTER SHARDS has each shard's `id`."),
    CLUSTER_INFO_COUNTS_FAILING_NODES(
            "-",
            "9.0",
            "CLUSTER INFO counts the nodes, and the voting nodes, that are flagged PFAIL or FAIL."),
    SORT_PATTERNS_IN_CLUSTER(
            "7.4",
            "8.0",
            "SORT accepts BY and GET patterns in cluster mode if they stay within the sorted key's slot."),
    WATCH_CLEARS_QUEUE(
            "-",
            "8.0",
            "A change of a watched key discards the queued commands, so EXEC returns null instead of MOVED or READONLY."),
    CLUSTER_DATABASES(
            "-", "9.0", "A cluster has `cluster-databases` databases, and allows SELECT and MOVE."),
    ZONES_ARE_GOSSIPED(
            "-",
            "9.1",
            "Heartbeats carry `availability-zone`, and CLUSTER SHARDS and SLOTS report it."),
    START_SAVES_NODES_CONF(
            "-",
            "8.0",
            "Every start rewrites nodes.conf without an fsync, so a node does not start on a full disk."),
    SHUTDOWN_SAVES_NODES_CONF("-", "8.0", "A graceful shutdown saves nodes.conf."),
    SHUTDOWN_CAN_FAIL_OVER(
            "-",
            "9.0",
            "Replicas send their node ID with REPLCONF, so that SHUTDOWN FAILOVER can promote one."),
    SLOT_STATS("8.2", "8.0", "CLUSTER SLOT-STATS exists."),

    // ---- Replication. ----

    READONLY_WITHOUT_CLUSTER(
            "-",
            "8.0",
            "READONLY and READWRITE work without cluster mode, where a replica can redirect clients."),
    RDB_CHANNEL_REPLICATION(
            "8.0",
            "-",
            "During a diskless sync, the replica buffers the stream up to `replica-full-sync-buffer-limit`."),
    DUAL_CHANNEL_REPLICATION(
            "-",
            "8.0",
            "With `dual-channel-replication-enabled`, a snapshot has its own connection, and the replica buffers the stream meanwhile."),
    DUAL_CHANNEL_FORGETS_DATABASE(
            "-",
            "8.0",
            "After a dual-channel sync from another replica, writes go to database 0 until the master selects a database again."),
    FAILOVER_ACCEPTS_DUAL_CHANNEL(
            "-",
            "9.1",
            "FAILOVER completes if the former master needs a dual-channel sync, instead of leaving two masters."),
    SCRIPTS_WAIT_FOR_CALLERS_WRITES(
            "-",
            "8.0",
            "In a script, WAIT and WAITAOF count the replicas that have the caller's last write."),
    SNAPSHOT_IS_STORED_BEFORE_FLUSH(
            "8.4",
            "8.0",
            "A replica keeps its old data if it cannot sync a received snapshot to its disk."),
    RECEIVED_SNAPSHOT_WAITS_FOR_CRON(
            "-",
            "9.0",
            "A replica loads a snapshot that it has written to disk only at its next replication cron, up to 1 s later."),
    EMPTY_STREAM_GETS_PING(
            "-",
            "9.1",
            "A master at offset 0 pings its replicas within a second, so that they do not delay an election."),
    SMALL_KEY_IS_ONE_ALLOCATION(
            "-",
            "9.1",
            "A key and its string share one allocation of up to 128 bytes, so a write during a snapshot copies fewer pages."),
    OLD_REPLICAS_GET_OLD_RDB(
            "-",
            "9.1",
            "A replica that runs Redis or Valkey 8 gets a diskless snapshot in RDB version 11."),
    BLOCKED_CLIENTS_ARE_REDIRECTED(
            "-",
            "9.0",
            "A demoted master redirects blocked clients instead of disconnecting them; without a cluster, if they support it."),

    // ---- Sentinel. ----

    SENTINEL_PRIMARY_REBOOT_OPTION(
            "-",
            "8.0",
            "`master-reboot-down-after-period` is also called `primary-reboot-down-after-period`."),
    SENTINEL_COUNTS_TILTS("-", "9.0", "INFO has `sentinel_total_tilt`."),
    SENTINEL_ABORTS_STUCK_FAILOVER(
            "-",
            "9.0",
            "A node that is stuck in the FAILOVER command is sent FAILOVER ABORT and reconfigured."),
    SENTINEL_SKIPS_HELLO_IN_FAILOVER(
            "-",
            "9.0",
            "A node that is running the FAILOVER command is sent no hello, which would block the link."),
    SENTINEL_FAILOVER_MARKS_MASTER_DOWN(
            "-",
            "9.0",
            "SENTINEL FAILOVER marks the master as down from that moment, even if it is up or has been down for long."),
    SENTINEL_SWITCHES_AT_ONCE(
            "-", "9.0", "`+switch-master` is published before the next master is handled."),
    SENTINEL_KEEPS_OLD_OPINIONS(
            "-",
            "9.1",
            "Other Sentinels' reports that the master is down do not expire while it is up, so they count in its next outage."),

    // ---- Connections and ACL. ----

    AUTH_CHECKED_FIRST(
            "-",
            "9.0",
            "An unauthenticated client gets NOAUTH even for an unknown or malformed command."),
    ACL_LOAD_KEEPS_CLIENTS(
            "7.4",
            "8.0",
            "ACL LOAD disconnects only clients whose user is gone or has lost a subscribed channel."),
    SELECTORS_JOIN_TEXT_TO_QUOTES(
            "-", "9.0", "In an ACL selector, a word may go on after a closing quote."),
    ACL_LISTS_DATABASES(
            "-", "9.1", "The rules of a user include the allowed databases, by default `alldbs`."),
    HELLO_AVAILABILITY_ZONE("-", "8.1", "HELLO reports the availability zone."),
    PRIMARY_CLIENT_TYPE(
            "-", "8.0", "The client type `master` is called `primary`; both are accepted."),
    CLIENT_LIST_FILTERS("-", "8.1", "CLIENT LIST accepts the filters of CLIENT KILL."),
    CLIENT_FILTER_MULTIPLE_IDS("-", "8.1", "The ID filter of CLIENT KILL takes several IDs."),
    CLIENT_LIST_WATCHES("7.4", "8.0", "CLIENT LIST has the field `watch`."),
    CLIENT_LIST_TRAFFIC("8.0", "8.0", "CLIENT LIST counts each client's bytes and commands."),
    CLIENT_LIST_IO_THREAD("8.0", "-", "CLIENT LIST has the field `io-thread`."),
    CLIENT_LIST_CAPABILITIES("-", "8.1", "CLIENT LIST has the field `capa`."),
    COMMAND_LOG("-", "8.1", "Large requests and replies are recorded for COMMANDLOG."),

    // ---- Keys, strings and bits. ----

    SCAN_CHECKS_CURSOR(
            "7.4",
            "8.0",
            "A cursor must be neither empty nor negative, but may have leading whitespace."),
    SCAN_CHECKS_TYPE("-", "8.0", "SCAN rejects an unknown TYPE."),
    SCAN_KNOWS_NOVALUES(
            "7.4",
            "8.0",
            "The other scan commands reject NOVALUES with an error that names HSCAN."),
    SCAN_KNOWS_NOSCORES(
            "-", "8.0", "The other scan commands reject NOSCORES with an error that names ZSCAN."),
    SET_CONDITIONS_ARE_EXCLUSIVE(
            "-", "8.0", "SET rejects NX and XX after a comparison such as IFEQ."),
    VALKEY_MSETEX("-", "9.1", "MSETEX has Valkey's errors, and publishes `set` before `expire`."),
    GETEX_CHECKS_TIME_FIRST(
            "-", "9.1", "GETEX validates its expiry time before it looks up the key."),
    BITFIELD_TYPE_IS_BINARY_SAFE("-", "9.0", "A zero byte does not end the type in BITFIELD."),
    BIT_RANGE_CHECKED_FIRST(
            "7.4", "8.0", "BITCOUNT and BITPOS validate the range even if the key does not exist."),
    BITCOUNT_END_IS_OPTIONAL("-", "8.0", "BITCOUNT accepts a start without an end."),

    // ---- Lists, sorted sets and SORT. ----

    LREM_CHECKS_RANGE(
            "7.4", "8.0", "LREM rejects the smallest 64-bit count, which has no absolute value."),
    LARGE_LIST_ELEMENTS_ARE_PLAIN(
            "7.4",
            "8.0",
            "A list element that exceeds the size limit of a listpack is stored in a plain node."),
    NEGATIVE_OFFSET_COUNTS_FROM_END(
            "-",
            "8.0",
            "In a skiplist, a negative offset of LIMIT counts from the other end of the range, instead of selecting nothing."),
    ZADD_CONVERTS_FOR_LONGEST_MEMBER(
            "-",
            "8.0",
            "ZADD converts a listpack in advance if any of its members is too long, which preserves a score of -0."),
    SCORE_BOUNDS_ARE_DECIMAL(
            "8.0",
            "9.1",
            "Score ranges and the weights of SORT may neither be hexadecimal nor begin with whitespace."),
    FLOATS_ARE_DECIMAL(
            "-",
            "9.1",
            "Scores, weights and coordinates may not be hexadecimal, and a weight of SORT may not be empty."),
    SORT_WEIGHTS_MAY_OVERFLOW(
            "8.0", "-", "SORT accepts weights that are too large or too small for a double."),
    COORDINATES_ARE_SHORTEST(
            "8.0", "-", "Coordinates are printed like scores, not with 17 decimal places."),
    GEO_ERROR_MENTIONS_POLYGON(
            "-", "9.0", "The error for a geo search without a shape mentions BYPOLYGON."),
    GEO_ERROR_NAMES_MEMBER(
            "-", "9.0", "The error for a missing centre of a geo search names the member."),

    // ---- Hash fields with a TTL. ----

    FIELD_ARGUMENTS_IN_ANY_ORDER(
            "8.4", "-", "HEXPIRE and its variants accept FIELDS and the condition in any order."),
    VALKEY_FIELD_SYNTAX(
            "-",
            "9.0",
            "The field TTL commands have Valkey's grammar and errors, and parse arguments before they check the key."),
    HSETEX_HAS_KEY_CONDITIONS(
            "-", "9.1", "HSETEX accepts NX and XX, which test whether the key exists."),
    FIELD_TTL_HAS_FULL_RANGE(
            "-",
            "9.0",
            "An expiry time may have 63 bits, not just 46, and a negative one gets the usual error."),
    FIELD_TTL_ROUNDS_TO_NEAREST(
            "-", "9.0", "HTTL and HEXPIRETIME round to the nearest second, not up."),
    PAST_FIELD_TTL_IS_EXPIRY(
            "-", "9.0", "An expiry time in the past publishes `hexpired`, not `hdel`."),
    FIELD_TTL_NEEDS_HASH_TABLE(
            "-", "9.0", "A hash with an expiring field is never encoded as a listpack."),
    WRITES_SEE_EXPIRED_FIELDS(
            "7.4",
            "-",
            "HSET, HDEL, HEXPIRE and HSETEX treat an expired field as present until it is removed."),
    READS_REMOVE_EXPIRED_FIELDS(
            "7.4",
            "-",
            "A command that reads an expired field removes it, and HRANDFIELD removes them all."),
    DIGEST_SKIPS_EXPIRED_FIELDS(
            "-", "9.0", "DEBUG DIGEST ignores expired fields that are still stored."),
    DIGEST_COVERS_FIELD_TTL("7.4", "-", "A field's TTL affects DEBUG DIGEST."),

    // ---- Streams. ----

    XREAD_BLOCK_IN_SCRIPTS(
            "7.4", "8.0", "XREAD ignores BLOCK in a script instead of rejecting it."),
    XREADGROUP_KNOWS_PLUS(
            "7.4", "8.0", "XREADGROUP rejects the ID `+` with an error that explains it."),
    XREAD_ERROR_MENTIONS_PLUS(
            "8.0", "-", "The error for an unbalanced list of streams mentions the ID `+`."),
    XREAD_PLUS_USES_LAST_ID(
            "-", "8.0", "XREAD `+` reads nothing if the entry with the last ID was deleted."),
    XREAD_PLUS_REJECTS_UNUSED_STREAM(
            "-", "8.0.0, 8.1.0", "XREAD `+` fails on a stream that never had an entry."),
    GROUP_COUNTER_CHECKS_SKIPPED_ENTRIES(
            "8.0, 7.2.11, 7.4.7",
            "9.0, 8.0.3, 8.1.1",
            "A group's `entries-read` is recomputed, or becomes unknown, if it skips deleted or trimmed entries."),
    GROUP_POSITION_BEFORE_DELETION_IS_UNKNOWN(
            "-",
            "9.0, 8.0.3, 8.1.1",
            "The lag of a group whose last ID precedes a deleted entry is never estimated."),
    GROUP_LAG_IS_LENGTH_AFTER_TRIM(
            "8.0, 7.2.11, 7.4.7",
            "-",
            "A group that has read none of the remaining entries lags by the length of the stream."),
    GROUP_COUNTER_IS_PROPAGATED(
            "7.4",
            "8.0",
            "XREADGROUP propagates the group's `entries-read` after every delivery, not only with NOACK."),
    ENTRIES_READ_IS_CAPPED(
            "8.4", "-", "XGROUP lowers ENTRIESREAD to the number of entries ever added."),
    XREAD_KNOWS_CLAIM("8.4", "-", "XREAD rejects CLAIM with an error that names XREADGROUP."),

    // ---- Scripts. ----

    SCRIPTS_ARE_EVICTED(
            "7.4", "8.0", "Only the 500 most recently used scripts that EVAL loaded stay cached."),
    SCRIPT_LOAD_PREVENTS_EVICTION(
            "-", "8.0", "SCRIPT LOAD also protects a script that EVAL loaded first."),
    SCRIPT_SHOW("-", "8.0", "The text of a script is kept for SCRIPT SHOW."),
    LUA_USES_MURMUR_HASH(
            "-",
            "8.1",
            "Lua hashes strings with MurmurHash3, which changes the order of `pairs` and of `cjson.encode`."),
    SCRIPT_ERRORS_OMIT_NAME(
            "-", "9.1", "An error does not name the script's SHA-1 or the function."),
    SCRIPT_ERROR_NAMES_SUBCOMMAND(
            "-",
            "9.1",
            "A script that calls an unknown subcommand gets the error that a client gets."),
    LUA_SERVER_TABLE(
            "-",
            "8.0",
            "The table `redis` is also called `server`, and holds Valkey's name and version."),

    // ---- Wording of replies. ----

    VALKEY_ERROR_TEXTS(
            "-", "8.0", "Errors name Valkey or no product at all, and a few are shorter."),
    SCRIPT_ERROR_NAMES_VALKEY(
            "-", "9.0", "The error for a command that scripts may not call names Valkey too."),
    LOLWUT_NAMES_VALKEY("-", "9.0", "LOLWUT names Valkey."),
    MULTI_ERROR_NAMES_COMMAND(
            "-",
            "9.0",
            "The error for a command that is not allowed in a transaction names the command."),
    UNKNOWN_COMMAND_OMITS_EMPTY_ARGS(
            "8.4",
            "-",
            "The error for an unknown command without arguments omits `with args beginning with`."),

    // ---- The log. ----

    LOG_STARTS_WITH_ROLE("-", "8.1", "The first log lines show the role `M` or `S`, not `C`."),

    // ---- INFO. ----

    INFO_VALKEY_SERVER(
            "-",
            "8.0",
            "Server has Valkey's name and version, `server_mode` for `redis_mode`, and no `atomicvar_api`."),
    INFO_AVAILABILITY_ZONE("-", "8.0", "Server has `availability_zone`."),
    INFO_RELEASE_STAGE("-", "8.1", "Server has `valkey_release_stage` and `clients_hz`."),
    INFO_WATCHES("7.4", "8.0", "Clients counts watching clients and watched keys."),
    INFO_PAUSES("-", "8.1", "Clients describes the current pause."),
    INFO_REHASHING("7.4", "8.0", "Memory has `allocator_muzzy` and the overhead of rehashing."),
    INFO_PEAK_TIME("8.2", "-", "Memory has the time of the peak."),
    INFO_DISCONNECTIONS(
            "7.4",
            "8.0",
            "Stats counts clients that were disconnected for exceeding a buffer limit."),
    INFO_SUBKEYS(
            "7.4", "-", "Expiring hash fields are counted in `expired_subkeys` and `subexpiry`."),
    INFO_VOLATILE_ITEMS(
            "-",
            "9.0",
            "Expiring hash fields are counted in `expired_fields` and `keys_with_volatile_items`."),
    INFO_FULL_SYNC_BUFFER(
            "8.0",
            "-",
            "Replication has `replica_full_sync_buffer_*` and each replica's `io-thread`."),
    INFO_REPLICAS_BUFFER(
            "-", "8.0", "Replication has `replicas_repl_buffer_*` and each replica's `type`."),
    INFO_SYNC_ATTEMPTS(
            "8.2",
            "-",
            "Replication counts a replica's sync attempts and its time without a master."),
    INFO_THREADS("8.0", "-", "The section Threads exists.");

    // spotless:on

    private final String redisReleases;
    private final String valkeyReleases;
    private final String description;

    Difference(String redisReleases, String valkeyReleases, String description) {
        this.redisReleases = redisReleases;
        this.valkeyReleases = valkeyReleases;
        this.description = description;
    }

    /// Returns the differences that a release has.
    public static Set<Difference> of(Release release) {
        var differences = EnumSet.allOf(Difference.class);
        differences.removeIf(row -> !release.isIn(row.redisReleases, row.valkeyReleases));
        return Collections.unmodifiableSet(differences);
    }

    /// Returns the name for users, such as `no-wait-between-votes`.
    public String id() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    public String description() {
        return description;
    }
}
