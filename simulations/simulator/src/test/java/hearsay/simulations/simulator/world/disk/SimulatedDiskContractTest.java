package hearsay.simulations.simulator.world.disk;

import hearsay.node.disk.Disk;
import hearsay.simulations.helpers.DiskContract;
import hearsay.simulations.simulator.world.scheduler.EventQueue;
import java.util.SplittableRandom;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@DisplayName("A simulated disk")
class SimulatedDiskContractTest extends DiskContract {

    private final SimulatedDisk disk =
            new SimulatedDisk(new EventQueue(), new SplittableRandom(1))
                    .withDirectory("/data/7000");

    @Override
    protected Disk disk() {
        return disk.newProcess();
    }

    @Test
    void inaccessible_file_is_not_reported_as_missing() {
        disk.makeUnreadable("/data/7000/dump.rdb");
        assertInaccessible("/data/7000/dump.rdb");
    }

    @Override
    protected String directory() {
        return "/data/7000";
    }
}
