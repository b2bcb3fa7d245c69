package hearsay.simulations.simulator.run;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import hearsay.tiers.ComputeOnly;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;

/// Compares the history of every built-in scenario with `hashes.txt`. No other test depends on a
/// hash. `-Dhearsay.write=hashes` rewrites the file, which belongs in a commit that says why the
/// histories change.
@ComputeOnly
class StoredHashesIT {
    private static final Path FILE =
            Path.of("src/test/resources/hearsay/simulations/simulator/run/hashes.txt");

    @Test
    void seed_keeps_its_history_from_one_commit_to_the_next() throws IOException {
        List<String> lines =
                BuiltInRun.names().map(name -> name + " " + BuiltInRun.of(name).hash()).toList();
        if ("hashes".equals(System.getProperty("hearsay.write"))) Files.write(FILE, lines, UTF_8);

        assertThat(lines)
                .as("CONTRIBUTING.md has the command that regenerates %s", FILE)
                .containsExactlyInAnyOrderElementsOf(Files.readAllLines(FILE, UTF_8));
    }
}
