package hearsay.simulations.simulator.judge.recovery;

import java.util.List;

/// The load on each shard of a run, and the findings on it, in the same order.
public record LoadReport(List<ShardLoad> shards, RecoverySummary summary) {}
