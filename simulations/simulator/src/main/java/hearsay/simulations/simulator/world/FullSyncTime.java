package hearsay.simulations.simulator.world;

import java.time.Duration;

/// Estimates the time for which a master buffers writes during a full sync of the declared data.
public final class FullSyncTime {

    private FullSyncTime() {}

    /// Assumes that the replica frees its old data and then loads from a file, which is the slowest
    /// way.
    public static Duration of(WorldPlan world) {
        DataPlan data = world.platform().data().orElse(DataPlan.EMPTY);
        DataRates rates = data.rates();
        long link =
                world.hardware().bandwidth() == 0
                        ? rates.transfer()
                        : Math.min(rates.transfer(), world.hardware().bandwidth());
        Duration sending =
                "no".equalsIgnoreCase(world.directives().get("repl-diskless-sync"))
                        ? data.snapshotTime().plus(DataPlan.time(data.size(), link))
                        : DataPlan.time(data.size(), Math.min(rates.snapshot(), link));
        return sending.plus(DataPlan.time(data.size(), rates.free())).plus(data.loadTime());
    }
}
