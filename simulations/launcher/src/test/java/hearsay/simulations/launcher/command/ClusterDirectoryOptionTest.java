package hearsay.simulations.launcher.command;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.channels.FileLock;
import java.nio.file.Path;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;

@DisplayName("Two commands that change a cluster concurrently")
class ClusterDirectoryOptionTest {

    @Test
    void rejects_second_lock_in_same_process(@TempDir Path directory) throws Exception {
        ClusterDirectoryOption cluster =
                CommandLine.populateCommand(
                        new ClusterDirectoryOption(), "--dir", directory.toString());
        try (FileLock first = cluster.lock()) {
            assertThat(first.isValid()).isTrue();
            assertThatThrownBy(cluster::lock)
                    .hasMessageContaining("Another hearsay command is changing the cluster");
        }
        try (FileLock next = cluster.lock()) {
            assertThat(next.isValid()).isTrue();
        }
    }
}
