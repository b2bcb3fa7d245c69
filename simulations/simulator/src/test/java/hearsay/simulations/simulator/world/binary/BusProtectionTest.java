package hearsay.simulations.simulator.world.binary;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class BusProtectionTest {

    @Test
    void directive_is_found_across_the_end_of_a_chunk(@TempDir Path directory) throws IOException {
        String text = "x".repeat(2 * BusProtection.CHUNK_BYTES - 5) + BusProtection.DIRECTIVE;

        assertThat(
                        BusProtection.isKnownTo(
                                Files.writeString(directory.resolve("new"), text + "\0")))
                .isTrue();
        assertThat(
                        BusProtection.isKnownTo(
                                Files.writeString(directory.resolve("old"), text + "s\0")))
                .isFalse();
    }
}
