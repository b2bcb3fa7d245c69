package hearsay.simulations.simulator.judge.recovery;

import hearsay.simulations.console.JsonObject;
import java.util.Collections;
import java.util.List;
import java.util.Optional;

/// The findings on one run in a world with a capacity.
///
/// @param required whether the run passes only if it shows that the service recovers
/// @param margin empty without reruns, or if the run cannot tell
/// @param scale the real requests for each simulated one
public record RecoverySummary(
        List<Recovery> shards,
        Backlog backlog,
        boolean required,
        Optional<Reruns> reruns,
        Optional<Margin> margin,
        int scale) {

    /// The worst shard of the same scenario and seed, at other capacities.
    public record Reruns(Recovery atHalf, Recovery atTwice) {}

    public RecoverySummary withReruns(Reruns newReruns, Optional<Margin> newMargin) {
        return new RecoverySummary(
                shards, backlog, required, Optional.of(newReruns), newMargin, scale);
    }

    /// Returns a copy that cannot tell for the shards in the worst state.
    public RecoverySummary undecided(String reason) {
        Recovery.State worst = worst().state();
        List<Recovery> findings =
                shards.stream()
                        .map(shard ->
                                shard.state() == worst
                                        ? new Recovery(
                                                shard.slot(), Recovery.State.CANNOT_TELL, 0, reason)
                                        : shard)
                        .toList();
        return new RecoverySummary(findings, backlog, required, reruns, margin, scale);
    }

    public Recovery worst() {
        return Collections.max(shards, Recovery.BY_SEVERITY);
    }

    public long downCount() {
        return shards.stream().filter(Recovery::staysDown).count();
    }

    public JsonObject toJson() {
        JsonObject json =
                worst().toJson()
                        .put("shards", shards.stream().map(Recovery::toJson).toList())
                        .put("backlog", backlog.toJson())
                        .put("scale", scale);
        reruns.ifPresent(other ->
                json.put("atHalfCapacity", other.atHalf.toJson())
                        .put("atTwiceCapacity", other.atTwice.toJson()));
        return json;
    }
}
