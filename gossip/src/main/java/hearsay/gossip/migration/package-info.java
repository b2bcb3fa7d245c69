/// Atomic slot migration: the state machines of the source and the target.
///
/// The source copies the keys of some slots to the target while it keeps serving them, and then
/// streams their writes. Clients see no redirect until the slots change owner, all at once.
///
/// ```
///   source (ExportJob)                      target (ImportJob)
///        ── ESTABLISH ─────────────────────────▶   hides the slots' keys, tells its replicas
///        ◀──────────────────────────────── +OK
///        ── ACK, keys, SNAPSHOT-EOF, writes ───▶
///        ◀────────────────────── REQUEST-PAUSE
///   pauses all writes ── PAUSED ───────────────▶
///        ◀─────────────────── REQUEST-FAILOVER
///        ── FAILOVER-GRANTED ──────────────────▶   takes an epoch without a vote, claims the slots
///        ◀╌╌╌╌╌╌╌╌╌╌╌╌╌╌╌╌╌╌╌╌╌ PONG on the bus
///   deletes the keys, resumes writes
/// ```
///
/// The handover is not atomic with a failover of either shard, because it takes no vote. If the
/// source does not hear the claim before its pause ends, it accepts writes that are lost later.
///
/// Source: Valkey 9, `cluster_migrateslots.c`. The messages are subcommands of CLUSTER SYNCSLOTS on
/// the client port.
@org.jspecify.annotations.NullMarked
package hearsay.gossip.migration;
