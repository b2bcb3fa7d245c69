package hearsay.simulations.testkit.embedded;

import hearsay.node.disk.Disk;
import hearsay.simulations.helpers.DiskContract;
import org.junit.jupiter.api.DisplayName;

@DisplayName("The in-memory disk satisfies the disk contract")
final class MemoryDiskTest extends DiskContract {

    private final Disk disk = new MemoryDisk("/data");

    @Override
    protected Disk disk() {
        return disk;
    }

    @Override
    protected String directory() {
        return "/data";
    }
}
