package hearsay.simulations.simulator.world.disk;

import hearsay.node.disk.Disk;
import hearsay.node.disk.FileDisk;
import hearsay.simulations.helpers.DiskContract;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@DisplayName("The real file system")
class FileDiskTest extends DiskContract {

    @TempDir Path tempDir;

    @Override
    protected Disk disk() {
        return new FileDisk();
    }

    @Override
    protected String directory() {
        return tempDir.toString();
    }

    @Test
    void inaccessible_file_is_not_reported_as_missing() throws IOException {
        var symlinkLoop = tempDir.resolve("dump.rdb");
        Files.createSymbolicLink(symlinkLoop, symlinkLoop);
        assertInaccessible(symlinkLoop.toString());
    }
}
