package hearsay.simulations.review.kubernetes;

import hearsay.simulations.faults.text.ByteSizes;
import hearsay.simulations.simulator.world.DataInputs;
import hearsay.simulations.simulator.world.DataPlan;
import hearsay.simulations.simulator.world.DataRates;
import hearsay.simulations.simulator.world.doubt.Doubts;
import hearsay.simulations.simulator.world.memory.DataShape;
import java.util.List;
import java.util.OptionalLong;

/// The user's figures for the largest shard.
///
/// @param size its `used_memory`
/// @param writes its peak replication traffic, in bytes per second
/// @param isCalibrated whether all rates were measured on the user's machines
/// @param isPeakUnknown whether `writes` comes from INFO, which may have been taken at a quiet time
/// @param backlog the `repl-backlog-size` in INFO, which applies if the manifests set none
/// @param maxMemory the "maxmemory" in INFO, which applies if the manifests set none
/// @param notes sentences about the values that were read from INFO
public record DataProfile(
        OptionalLong size,
        OptionalLong writes,
        DataRates rates,
        boolean isCalibrated,
        DataShape shape,
        boolean isPeakUnknown,
        OptionalLong backlog,
        OptionalLong maxMemory,
        List<String> notes) {

    public DataProfile(
            OptionalLong size, OptionalLong writes, DataRates rates, boolean isCalibrated) {
        this(
                size,
                writes,
                rates,
                isCalibrated,
                DataShape.UNKNOWN,
                false,
                OptionalLong.empty(),
                OptionalLong.empty(),
                List.of());
    }

    /// Returns this profile with the values that INFO adds to it.
    public DataProfile completedBy(DataInputs inputs) {
        DataPlan plan = inputs.plan();
        return new DataProfile(
                OptionalLong.of(plan.size()),
                inputs.hasTraffic() ? OptionalLong.of(plan.writes()) : OptionalLong.empty(),
                plan.rates(),
                isCalibrated,
                plan.shape(),
                writes.isEmpty() && inputs.hasTraffic(),
                inputs.reported().backlog(),
                inputs.reported().maxMemory(),
                Doubts.texts(inputs.notes()));
    }

    public DataProfile withNote(String note) {
        return new DataProfile(
                size,
                writes,
                rates,
                isCalibrated,
                shape,
                isPeakUnknown,
                backlog,
                maxMemory,
                List.of(note));
    }

    /// The factor by which real times may exceed the predictions. At ten times the calibrated size,
    /// loading took 1.5 times and freeing 1.6 times as long as predicted. Other machines and other
    /// values differ more.
    double margin() {
        return isCalibrated ? 1.75 : 2;
    }

    String describeSize() {
        return ByteSizes.format(size.orElse(0));
    }
}
