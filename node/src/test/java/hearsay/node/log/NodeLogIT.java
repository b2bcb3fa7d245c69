package hearsay.node.log;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.node.OurNode;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// The cases of [NodeLogTest] that need a real server.
class NodeLogIT {

    @TempDir private Path folder = Path.of("");

    @Test
    void config_set_loglevel_applies_to_the_next_line() throws Exception {
        try (var node = new OurNode(folder, "--logfile", "node.log")) {
            node.ask("RESTORE", "quiet", "0", "damaged");
            assertThat(node.ask("CONFIG", "SET", "loglevel", "verbose")).isEqualTo("+OK\r\n");
            node.ask("RESTORE", "told", "0", "damaged");
        }
        assertThat(Files.readString(folder.resolve("node.log"))).containsOnlyOnce("checksum");
    }
}
